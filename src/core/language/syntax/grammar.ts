import { limits } from "../../base/limits.js";
import { addFastPaths } from "./fast-paths.js";
import grammar from "./generated/everystep.ohm-bundle.js";
import { referencesAmong } from "./references.js";
import { KEYWORD_NAMES, type Token } from "./tokens.js";

/* The grammar, with rules that it cannot express itself: a limit of nesting, and which names are macros or aliases. */

export default grammar;

addFastPaths(grammar);

/**
 * The part of Ohm's parsing expressions and of their state that its types leave out (ohm-js 17.5.0, pexprs-eval.js).
 */
interface ParsingExpression {
  eval(state: State): boolean;
}

interface State {
  readonly inputStream: { readonly pos: number; readonly source: string };
}

function isParsingExpression(body: object): body is ParsingExpression {
  return "eval" in body && typeof body.eval === "function";
}

/** Replaces how a rule is matched. `match` matches it as the grammar says. */
function intercept(rule: string, replacement: (state: State, match: () => boolean) => boolean): void {
  const body: object | undefined = grammar.rules[rule]?.body;
  if (body === undefined || !isParsingExpression(body)) throw new Error(`the grammar has no rule ${rule}`);
  const evaluate = body.eval;
  body.eval = function (state) {
    return replacement(state, () => evaluate.call(this, state));
  };
}

/**
 * The parser is recursive. These rules count its depth: each phrase that can contain another of its kind passes through
 * one of them once a level. The count makes the result for a text independent of the size of the stack.
 */
const NESTING_RULES = ["Expr", "Block", "Pattern", "AtomType", "PrefixType_set", "PrefixType_seq", "FunctionTail"];

/** Ends a match whose text is nested deeper than the limit. */
export class TooDeep extends RangeError {
  /** @param offset start of the first phrase beyond the limit */
  constructor(readonly offset: number) {
    super("nested too deeply");
    this.name = "TooDeep";
  }
}

let depth = 0;

for (const name of NESTING_RULES) {
  intercept(name, ({ inputStream }, match) => {
    if (depth > limits.nesting.value) throw new TooDeep(inputStream.pos);
    depth += 1;
    try {
      return match();
    } finally {
      depth -= 1;
    }
  });
}

/** Returns a function that is true while one of the rules is being matched. */
function within(...outer: readonly string[]): () => boolean {
  let open = 0;
  for (const name of outer) {
    intercept(name, (_, match) => {
      open += 1;
      try {
        return match();
      } finally {
        open -= 1;
      }
    });
  }
  return () => open > 0;
}

/** Lets a rule match only within one of the `outer` rules. */
function confine(rule: string, ...outer: readonly string[]): void {
  const isWithin = within(...outer);
  intercept(rule, (_, match) => isWithin() && match());
}

// Among statements, `taken L:` is the name `taken` before a label. In `let b = taken A: b`, it is not.
confine("StatementStart", "Block", "Process");
// Likewise, `taken` is a name in `taken helpful:` and `taken returns` only where a line or a clause can follow.
confine("ProgressLineHead", "Progress");
confine("armWord", "Linearizable");

/* The expressions of a run are about single states. So `until` begins the next line, and `taken` is a name. */

const [isInRun, isInDeclaration] = [within("RunLines"), within("Declaration")];

intercept(
  "infix",
  ({ inputStream: { source, pos } }, match) => !(isInRun() && source.startsWith("until", pos)) && match(),
);
intercept("Taken", (_, match) => !isInRun() && match());
// Outside a run, only a query can name `Node#1`. The set of macros then has `Node#`.
intercept("symmetricValue", ({ inputStream: { source, pos } }, match) => {
  if (isInDeclaration() && !isInRun()) return false;
  return match() && (isInRun() || declared?.has(source.slice(pos, source.indexOf("#", pos) + 1).normalize()) === true);
});
intercept("afterBlank", ({ inputStream: { source, pos } }, match) => /\s/.test(source.charAt(pos - 1)) && match());

/*
 * A name by itself is a statement only if the text declares it with statements: `def Crash(s) { … }`. Any other name
 * there is a mistake that recovery explains, such as a misspelt `when` or the `await` of PlusCal.
 */

/** Undefined if every name is taken. */
let declared: ReadonlySet<string> | undefined;

intercept("macroName", ({ inputStream }, match) => {
  const start = inputStream.pos;
  if (!match()) return false;
  const name = inputStream.source.slice(start, inputStream.pos).normalize();
  if (declared === undefined || declared.has(name)) return true;
  AFTER_MACRO.lastIndex = inputStream.pos;
  return (name.includes(".") || declared.has(ANY_IMPORTED)) && AFTER_MACRO.test(inputStream.source);
});

/* The set of macros has `f()` for `procedure f`. */

intercept("procedureName", ({ inputStream }, match) => {
  const start = inputStream.pos;
  if (!match()) return false;
  const name = inputStream.source.slice(start, inputStream.pos).normalize();
  if (declared?.has(`${name}()`)) return true;
  // With arguments, the call of an imported procedure is parsed like the use of a macro.
  NO_ARGUMENTS.lastIndex = inputStream.pos;
  const mayBeImported = declared === undefined || name.includes(".") || declared.has(ANY_IMPORTED);
  return mayBeImported && NO_ARGUMENTS.test(inputStream.source);
});

const NO_ARGUMENTS = /\s*\(\s*\)/y;

intercept("loopExit", ({ inputStream }, match) => {
  const start = inputStream.pos;
  return match() && !declared?.has(inputStream.source.slice(start, inputStream.pos));
});

/** The rule of the `return` that the surrounding procedure or macro takes. */
let returnRule: string | undefined;

for (const rule of ["Statement_result", "Statement_return"])
  intercept(rule, (_, match) => returnRule === rule && match());

for (const [body, statement] of [
  ["ProcedureBody_result", "Statement_result"],
  ["ProcedureBody_plain", "Statement_return"],
  ["MacroBody", "Statement_result"],
] as const) {
  intercept(body, (_, match) => {
    const outer = returnRule;
    returnRule = body === "MacroBody" && declared?.has("return") ? undefined : statement;
    try {
      return match();
    } finally {
      returnRule = outer;
    }
  });
}

/*
 * A text is parsed without the files that it imports. So the set of its macros also has `Q.` for `import … as Q`, and
 * ANY_IMPORTED for an import without an alias. A name that may be imported is a macro if it looks like a statement.
 * An `include` and a `part of` count as such an import.
 */

const ANY_IMPORTED = "*";
const AFTER_MACRO = /[ \t]*(?:[(;}\r\n]|\/\/|$)/y;

/** Returns what an import adds to the set of macros. */
export function importedMacros(alias: string | undefined): string {
  return alias === undefined ? ANY_IMPORTED : `${alias}.`;
}

intercept("qualifiedName", ({ inputStream }, match) => {
  if (!hasAliases) return false;
  const start = inputStream.pos;
  if (!match()) return false;
  return (
    declared?.has(inputStream.source.slice(start, inputStream.source.indexOf(".", start) + 1).normalize()) ?? false
  );
});

intercept("qualifiedType", (_, match) => (hasAliases || declared?.has(ANY_IMPORTED) === true) && match());

let hasAliases = false;

/* After `const step = 2`, `0..step invariant I: p` has an upper bound. The set of macros then has `=step`. */

for (const rule of ["undeclaredWord", "undeclaredAtomic", "undeclaredIs"]) {
  intercept(rule, ({ inputStream }, match) => {
    const start = inputStream.pos;
    if (declared?.has(ANY_IMPORTED) || !match()) return false;
    return !declared?.has(`=${inputStream.source.slice(start, inputStream.pos)}`);
  });
}

/** The declarations whose names can follow `0..` or `taken`, and so may be `atomic` or `is`. */
const BEFORE_OWN_NAME = ["const", "def", "action", "process"];

/* After `invariant no: p`, `proved no deadlock` is two expectations. The set of macros then has CLAIM_NO. */

const CLAIM_NO = "no:";
const BEFORE_CLAIM = ["invariant", "property", "reachable", "possible", "refines", "linearizable"];

intercept("NoDeadlock", (_, match) => !declared?.has(CLAIM_NO) && match());

/** Runs `parse`, in which these macros are known. */
export function withMacros<T>(macros: ReadonlySet<string>, parse: () => T): T {
  const outer = [declared, hasAliases] as const;
  declared = macros;
  hasAliases = [...macros].some((name) => name.endsWith("."));
  try {
    return parse();
  } finally {
    [declared, hasAliases] = outer;
  }
}

/** After these, a `{` begins a type and no block. */
export const BEFORE_RECORD_TYPE: readonly string[] = [":", "->", "of", "returns"];

/** Words before a name that may be declared with statements. Recovery replaces those of other languages. */
const DECLARING: ReadonlySet<string> = new Set(["def", "macro", "inline"]);

/** Returns the names that a `{` follows, after any parameters and result, and those of procedures and imports. */
export function macrosIn(tokens: readonly Token[]): ReadonlySet<string> {
  const imports = referencesAmong(tokens).filter(({ kind }) => kind !== "refines");
  const macros = new Set(imports.map(({ alias }) => importedMacros(alias)));
  for (const [at, { text }] of tokens.entries())
    if (KEYWORD_NAMES.has(text) && ["const", "def"].includes(tokens[at - 1]?.text ?? "")) macros.add(`=${text}`);
  for (const word of ["atomic", "is"])
    if (tokens.some(({ text }, at) => text === word && BEFORE_OWN_NAME.includes(tokens[at - 1]?.text ?? "")))
      macros.add(`=${word}`);
  if (tokens.some(({ text }, at) => text === "no" && BEFORE_CLAIM.includes(tokens[at - 1]?.text ?? "")))
    macros.add(CLAIM_NO);
  for (const name of proceduresIn(tokens)) macros.add(`${name}()`);
  let name: string | undefined;
  let depth = 0;
  let before = "";
  let isInResult = false;
  for (const { kind, text } of tokens) {
    if (kind === "word" && DECLARING.has(before)) {
      // The name itself may be one of these words.
      [name, depth, before, isInResult] = [text, 0, "", false];
      continue;
    }
    if (text === "(" || (text === "{" && (depth > 0 || BEFORE_RECORD_TYPE.includes(before)))) depth += 1;
    else if (text === ")" || text === "}") depth -= 1;
    else if (name !== undefined && depth === 0) {
      if (text === "{") macros.add(name.normalize());
      isInResult ||= text === ":";
      if (!isInResult || text === "{" || text === "=") name = undefined;
    }
    before = text;
  }
  return macros;
}

/** A macro that is used after one named `procedure` is among them. Its uses get the same trees either way. */
function proceduresIn(tokens: readonly Token[]): readonly string[] {
  return tokens.flatMap(({ kind, text }, at) => {
    const isHead = kind === "word" && tokens[at - 1]?.text === "procedure" && tokens[at + 1]?.text === "(";
    return isHead ? [text.normalize()] : [];
  });
}
