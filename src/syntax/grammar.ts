import { limits } from "../limits.js";
import grammar from "./generated/everystep.ohm-bundle.js";
import type { Token } from "./tokens.js";

/* The grammar, with two rules that it cannot express itself: a limit of nesting, and which names are macros. */

export default grammar;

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

/*
 * A name by itself is a statement only if the text declares it with statements: `def Crash(s) { … }`. Any other name
 * there is a mistake that recovery explains, such as a misspelt `when` or the `await` of PlusCal.
 */

/** Undefined if every name is taken. */
let declared: ReadonlySet<string> | undefined;

intercept("macroName", ({ inputStream }, match) => {
  const start = inputStream.pos;
  return match() && (declared?.has(inputStream.source.slice(start, inputStream.pos).normalize()) ?? true);
});

/** Runs `parse`, in which these macros are known. */
export function withMacros<T>(macros: ReadonlySet<string>, parse: () => T): T {
  const outer = declared;
  declared = macros;
  try {
    return parse();
  } finally {
    declared = outer;
  }
}

/** Words before a name that may be declared with statements. Recovery replaces those of other languages. */
const DECLARING: ReadonlySet<string> = new Set(["def", "macro", "procedure", "inline"]);

/** Returns the names that a `{` follows, directly or after their parameters. */
export function macrosIn(tokens: readonly Token[]): ReadonlySet<string> {
  const macros = new Set<string>();
  let name: string | undefined;
  let depth = 0;
  let before = "";
  for (const { kind, text } of tokens) {
    if (kind === "word" && DECLARING.has(before)) {
      // The name itself may be one of these words.
      [name, depth, before] = [text, 0, ""];
      continue;
    }
    if (text === "(") depth += 1;
    else if (text === ")") depth -= 1;
    else if (name !== undefined && depth === 0) {
      if (text === "{") macros.add(name.normalize());
      name = undefined;
    }
    before = text;
  }
  return macros;
}
