import {
  correcting,
  type Diagnostic,
  didYouMean,
  error,
  type Hint,
  joinCode,
  suggestionHint,
} from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import type { Span } from "../../base/source.js";
import { builtins } from "../names/builtin-names.js";
import {
  type AnySymbol,
  declarationNote,
  describeKind,
  firstNote,
  type LabelName,
  type LocalSymbol,
  type MacroSymbol,
  type ProcessSymbol,
  type Routine,
} from "../names/symbols.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { INSTEAD_OF_STRINGS } from "../syntax/errors.js";
import { callText, lemmaUse, mailboxUse, processUse } from "./suggested-uses.js";
import { actionHint } from "./taken.js";

/* E02xx: names. */

export const UNKNOWN_NAME = "E0203";

/** `second`: what the name declares here. */
export function declaredTwice(name: ast.Name, first: AnySymbol, second: AnySymbol): Diagnostic {
  const variant = [first, second].find((each) => each.kind === "variant");
  const kinds = [first.kind, second.kind];
  return error("E0201", name.span, `\`${name.text}\` is declared twice`, {
    notes: declarationNote(first),
    hint: kinds.every((kind) => kind === "variant")
      ? "a variant belongs to one type: choose another name, or use one type for both"
      : variant?.declaration.fields.length === 0 && kinds.includes("type")
        ? `types cannot be united: wrap each one in a variant, as in \`As${name.text}(value: ${name.text})\``
        : "choose another name: all declarations and variants of a spec need different names",
  });
}

/** For models, shows and parameters, whose names are separate from those of declarations. */
export function repeatedName(what: string, name: ast.Name, first: Span): Diagnostic {
  return error("E0201", name.span, `there are two ${what}s called \`${name.text}\``, { notes: firstNote(first) });
}

interface Shadowing {
  /** True if the name is a part of a pattern that selects, where `== b` was probably meant. */
  readonly mayCompare?: boolean;
  /** True if a `forall` or an `exists` binds the other name. */
  readonly isQuantified?: boolean;
}

export function nameShadows(
  span: Span,
  other: AnySymbol | LabelName,
  { mayCompare, isQuantified }: Shadowing = {},
): Diagnostic {
  const kind = other.kind === "binding" ? "in use here" : describeKind(other);
  return error("E0202", span, `\`${other.name}\` is already ${kind}`, {
    notes: declarationNote(other),
    hint: mayCompare
      ? `to match its value, write \`== ${other.name}\`; to bind a new name, choose another one`
      : isQuantified
        ? "choose another name, or put the first quantifier in parentheses: it reaches as far to the right as possible"
        : "choose another name: a name cannot shadow another",
  });
}

/** `advice`: the meaning of this name in other languages, and its equivalent here. */
export function unknownName(span: Span, name: string, suggestion: string | undefined, advice?: Hint): Diagnostic {
  return error(UNKNOWN_NAME, span, `\`${name}\` is not declared here`, {
    hint: advice ?? didYouMean(suggestion, name),
  });
}

/** `isAlone`: the declaration of a type consists of this name only, so it may be meant as an enumeration. */
export function unknownType(name: ast.Name, suggestion: string | undefined, isAlone: boolean): Diagnostic {
  if (/^(string|str|text|char)$/i.test(name.text) && suggestion === undefined)
    return error("E0204", name.span, `there is no type \`${name.text}\``, { hint: INSTEAD_OF_STRINGS });
  if (["fifo", "lossy", "duplicating"].includes(name.text))
    return error("E0204", name.span, `\`${name.text}\` is an option of a channel, not a type`, {
      hint: `write it after the type of the messages: \`channel c of T, ${name.text}\``,
    });
  const enumeration = `for one variant, write \`| ${name.text}\`; for more, \`${name.text} | other\``;
  const declare = `declare it with its values, as in \`type ${name.text} = 1..2\` or \`type ${name.text} = a | b\``;
  return error("E0204", name.span, `there is no type \`${name.text}\``, {
    hint: didYouMean(suggestion, name.text) ?? (isAlone ? enumeration : declare),
  });
}

export function notAType(name: ast.Name, symbol: AnySymbol): Diagnostic {
  return error("E0204", name.span, `\`${name.text}\` is ${describeKind(symbol)}, not a type`, {
    notes: declarationNote(symbol),
    hint: isSet(symbol)
      ? `declare it as a type, which is also the set of its values: \`type ${name.text} = 1..3\``
      : symbol.kind === "const"
        ? `for the numbers up to it, write \`1..${name.text}\``
        : symbol.kind === "variant"
          ? `its type is \`${symbol.type.name.text}\``
          : undefined,
  });
}

/** True for a constant or a definition whose text is a set, as in `const Node = {1, 2}`. */
function isSet(symbol: AnySymbol): boolean {
  if (symbol.kind !== "const" && symbol.kind !== "definition") return false;
  const value = symbol.kind === "const" ? symbol.declaration.value : symbol.declaration.body;
  return value.kind === "binary" ? value.operator === ".." : ["set", "filter", "typeSet"].includes(value.kind);
}

export function unknownLabel(label: ast.Name, process: Routine, owner: Routine | undefined): Diagnostic {
  const hint = owner === undefined ? labelsHint(label, process) : `\`${label.text}\` is a label of \`${owner.name}\``;
  return error("E0205", label.span, `\`${label.text}\` is not a label of \`${process.name}\``, { hint });
}

function labelsHint(label: ast.Name, process: Routine): Hint | undefined {
  if (/^(crash(ed)?|down|dead)$/.test(label.text))
    return "give a crashed process a label, as in `on crash { …  down: goto L }`, and use `down` here";
  const labels = [...process.labels.map(({ text }) => text), ...(process.kind === "process" ? ["done"] : [])];
  return suggestionHint(label.text, labels) ?? (labels.length > 9 ? undefined : `its labels are ${joinCode(labels)}`);
}

/** `instance`: the process as the spec writes it. */
export function unknownLocal(
  name: ast.Name,
  process: ProcessSymbol,
  suggestion: string | undefined,
  instance = processUse(process),
): Diagnostic {
  const isLabel = process.labelIndices.has(name.text) || name.text === "done";
  return error("E0206", name.span, `\`${process.name}\` has no local variable \`${name.text}\``, {
    hint: isLabel
      ? `\`${name.text}\` is a label: write \`${instance} at ${name.text}\``
      : PROGRAM_COUNTER_NAMES.includes(name.text)
        ? `to test where it is, use \`at\`: \`${instance} at label\``
        : didYouMean(suggestion, name.text),
  });
}

/** Names of the program counter in other languages. */
const PROGRAM_COUNTER_NAMES: readonly string[] = ["at", "pc", "label", "state"];

export function notAValue(span: Span, symbol: AnySymbol): Diagnostic {
  return error("E0207", span, `\`${symbol.name}\` is ${describeKind(symbol)}, not a value`, {
    notes: declarationNote(symbol),
    hint: valueHint(symbol),
  });
}

function valueHint(symbol: AnySymbol): string | undefined {
  switch (symbol.kind) {
    case "process": {
      const use = processUse(symbol);
      return `write \`${use} at …\` for where it is, or \`${use}.…\` for a local variable`;
    }
    case "action":
      return actionHint(symbol);
    case "claim":
    case "constraint":
      if (symbol.declaration.kind === "linearizable") return "it is about whole histories, so only a model can name it";
      return `move its expression into a \`def\`, and use that in both places${lemmaUse(symbol)}`;
    case "builtin":
      return `it needs arguments: \`${symbol.name}(…)\``;
    default:
      return undefined;
  }
}

/** `P(i) == cs` for `P(i) at cs`. */
export function comparedProcess(
  span: Span,
  process: ProcessSymbol,
  instance: string,
  label: string | undefined,
  isNegated: boolean,
): Diagnostic {
  return error("E0207", span, `\`${process.name}\` is a process: to test where it is, use \`at\``, {
    hint: `write \`${isNegated ? "not " : ""}${instance} at ${label ?? "label"}\``,
  });
}

export function labelAsValue(span: Span, label: string, process: ProcessSymbol): Diagnostic {
  return error("E0207", span, `\`${label}\` is a label of \`${process.name}\`, not a value`, {
    hint: `write \`${processUse(process)} at ${label}\``,
  });
}

export function notCallable(name: ast.Name, symbol: AnySymbol): Diagnostic {
  return error("E0208", name.span, `\`${name.text}\` is ${describeKind(symbol)} and takes no arguments`, {
    notes: declarationNote(symbol),
    hint: callHint(symbol),
  });
}

function callHint(symbol: AnySymbol): string | undefined {
  switch (symbol.kind) {
    case "variable":
    case "local":
    case "const":
    case "binding":
    case "channel":
      return `for its value at a key, write \`${symbol.name}[…]\``;
    case "type":
      return `to test whether a value belongs to the type, write \`x in ${symbol.name}\``;
    default:
      return valueHint(symbol);
  }
}

export function stepCalled(name: ast.Name, symbol: AnySymbol): Diagnostic {
  const message = `\`${name.text}\` is ${describeKind(symbol)}: it takes steps by itself and cannot be called`;
  return error("E0208", name.span, message, {
    notes: declarationNote(symbol),
    hint: symbol.kind === "action" ? `${actionHint(symbol)}; two actions can share a \`def\`` : valueHint(symbol),
  });
}

export function cycle(kind: "type" | "const" | "def" | "macro" | "procedure", names: readonly ast.Name[]): Diagnostic {
  const first = names[0];
  if (first === undefined) throw new Error("a cycle has at least one name");
  const chain = [...names, first].map((name) => `\`${name.text}\``).join(" → ");
  const hints = {
    type: "types cannot be recursive: keep the nodes in a function, and refer to them by their keys",
    const: "give one of them a value that does not depend on the others",
    def: "a recursive `def` needs a parameter that changes, and no constant or type may lie on its cycle",
    macro: "a `def` with statements cannot be recursive: repeat them with `for x in S { … }`, or use a `process`",
    procedure: "a procedure cannot be recursive: repeat its steps with `while`, and keep pending work in a sequence",
  };
  return error("E0209", first.span, `\`${first.text}\` uses itself: ${chain}`, { hint: hints[kind] });
}

/** @param name of the first declaration beyond the limit */
export function chainTooLong(name: ast.Name): Diagnostic {
  const chain = `a chain of more than ${limits.definitions.value} declarations, each of which uses the next`;
  return error("E0223", name.span, `\`${name.text}\` starts ${chain}`, {
    hint: "use `fold` over a set or a range, or a function of all the values",
  });
}

export function secondDeclaration(span: Span, what: "init" | "done when", first: Span): Diagnostic {
  return error("E0210", span, `a spec can have only one \`${what}\``, {
    notes: firstNote(first),
    hint: what === "init" ? "put the statements into one block" : "join the conditions with `or`",
  });
}

export function usedTooEarly(span: Span, what: string, variable: string, via: AnySymbol | undefined): Diagnostic {
  return error("E0211", span, `the initial value of \`${variable}\` can only use what is declared above it: ${what}`, {
    notes: declarationNote(via),
    hint: "move the declaration down, or assign the value in `init`",
  });
}

/** `where`: "the value of a constant", "the set of a process". `what`: "`x` is a variable". */
export function notConstant(
  span: Span,
  where: string,
  what: string,
  via: AnySymbol | undefined,
  hint: string | undefined,
): Diagnostic {
  return error("E0212", span, `${where} can only use constants: ${what}`, {
    notes: declarationNote(via),
    hint,
  });
}

export function notAssignable(span: Span, symbol: AnySymbol): Diagnostic {
  return error("E0213", span, `\`${symbol.name}\` is ${describeKind(symbol)} and cannot be assigned`, {
    notes: declarationNote(symbol),
    hint: assignHint(symbol),
  });
}

function assignHint(symbol: AnySymbol): Hint | undefined {
  switch (symbol.kind) {
    case "const":
      return `to change it, declare it as a variable: \`var ${symbol.name}: T = …\``;
    case "channel":
      return `\`send … to ${mailboxUse(symbol)}\` and \`receive … from ${mailboxUse(symbol)}\` change a channel`;
    case "definition":
      return "a definition is computed from variables: assign those";
    case "binding":
      return correcting(
        `to change it, write \`var ${symbol.name} = …\` in place of \`let\`, or copy it to a new \`var\``,
        "var",
      );
    case "macro":
      return "it is used as a statement, and changes the variables that it assigns";
    case "type":
      return `a variable of this type is declared \`var x: ${symbol.name} = …\``;
    default:
      return undefined;
  }
}

export function targetNotAssignable(span: Span): Diagnostic {
  return error("E0213", span, "only a variable can be assigned, or a part of one: `x`, `m[k]`, `r.f`");
}

export function assignedFromOutside(span: Span, process: ProcessSymbol, local: string, isOwn: boolean): Diagnostic {
  return error("E0213", span, `only \`${process.name}\` itself can assign its local variables`, {
    hint: isOwn
      ? `inside the process, write just \`${local}\``
      : "if several processes write it, declare it as a `var` of the spec",
  });
}

export function notAProcess(span: Span, text: string, suggestion: Hint | undefined): Diagnostic {
  return error("E0214", span, `\`at\` needs a process on its left, and ${text} is not one`, {
    hint:
      suggestion === undefined ? "for a process declared as `process P(i in S)`, write `P(i) at label`" : suggestion,
  });
}

/** A local variable without its process, outside that process. */
export function bareLocal(span: Span, local: LocalSymbol, owner: ProcessSymbol): Diagnostic {
  return error("E0215", span, `\`${local.name}\` is ${describeKind(local)}, and its plain name works only there`, {
    notes: declarationNote(local),
    hint: `outside the process, write \`${processUse(owner)}.${local.name}\``,
  });
}

/** `text`: the quoted expression. */
export function notAChannel(
  span: Span,
  text: string,
  symbol: AnySymbol | undefined,
  suggestion: string | undefined,
): Diagnostic {
  const is = symbol === undefined ? "is not a channel" : `is ${describeKind(symbol)}, not a channel`;
  return error("E0217", span, `${text} ${is}`, {
    notes: declarationNote(symbol),
    hint:
      didYouMean(suggestion, text.replaceAll("`", "")) ??
      (symbol?.kind === "variable"
        ? `declare it as a channel: \`channel ${symbol.name} of T\`, or with keys \`channel ${symbol.name}: K of T\``
        : symbol?.kind === "binding"
          ? "a channel cannot be passed or renamed: write its own name, and pass the key of the mailbox"
          : "messages go through a channel: declare `channel c of T`, and write `c` here"),
  });
}

export function unknownStep(name: ast.Name, suggestion: string | undefined, symbol: AnySymbol | undefined): Diagnostic {
  const what = symbol === undefined ? "" : `: it is ${describeKind(symbol)}`;
  return error("E0218", name.span, `\`${name.text}\` is not an action or process${what}`, {
    hint:
      symbol?.kind === "procedure"
        ? `its steps are those of the process that calls it: name that process. \`P at ${name.text}\` tests for a call`
        : didYouMean(suggestion, name.text),
  });
}

/** An unused new name that is more likely a misspelt variant. */
export function almostVariant(span: Span, name: string, variant: string): Diagnostic {
  return error("E0222", span, `\`${name}\` is not a variant, so it would match every value`, {
    hint: correcting(`did you mean \`${variant}\`? For any value write \`_\``, "respell", variant),
  });
}

export function repeatedField(name: ast.Name, first: Span): Diagnostic {
  return error("E0219", name.span, `the field \`${name.text}\` appears twice`, { notes: firstNote(first) });
}

/**
 * `P(i) at cs` for a process without parameter, `P at cs` for one with a parameter, `A(x)` with too few or too many
 * arguments.
 *
 * @param allowsAny true if `_` can stand for an argument there
 */
export function stepArguments(
  span: Span,
  symbol: AnySymbol,
  parameters: readonly string[],
  given: number,
  allowsAny = false,
): Diagnostic {
  const use = callText(symbol.name, parameters);
  const wildcards = parameters.map(() => "_");
  const orAny =
    allowsAny && parameters.length > 0 ? `, or \`${callText(symbol.name, wildcards)}\` for any of these steps` : "";
  const names = joinCode(parameters);
  const has =
    parameters.length === 0 ? "has no parameter" : `has the parameter${parameters.length === 1 ? "" : "s"} ${names}`;
  const but = given === 0 ? "none is given" : `${given} ${given === 1 ? "is" : "are"} given`;
  return error("E0220", span, `\`${symbol.name}\` ${has}, but ${but}`, {
    notes: declarationNote(symbol),
    hint: `write \`${use}\`${orAny}`,
  });
}

export function argumentCount(span: Span, symbol: AnySymbol, use: string, expected: string, given: number): Diagnostic {
  const hides = symbol.kind !== "builtin" && symbol.kind !== "macro" && builtins.has(symbol.name);
  const isBare = symbol.kind === "variant" && given === 0;
  const test = isBare ? `; to test whether m is one, \`m is ${symbol.name}\`` : "";
  return error(
    "E0221",
    span,
    `\`${symbol.name}\` takes ${expected}, and ${given === 0 ? "none" : given} ${given === 1 ? "is" : "are"} given`,
    {
      notes: declarationNote(symbol),
      hint: `write \`${use}\`${hides ? "; to call the built-in function, give yours another name" : test}`,
    },
  );
}

/* Uses of a `def` with statements. */

/** The use of a macro without a result as an expression. */
export function macroAsValue(span: Span, symbol: MacroSymbol): Diagnostic {
  const parameters = symbol.declaration.parameters.map(({ name }) => name.text);
  return error("E0224", span, `\`${symbol.name}\` is a macro: it stands for statements and has no value`, {
    notes: declarationNote(symbol),
    hint:
      "use it as a statement, or end it with `return e`; " +
      `a definition with a value is \`def ${callText(symbol.name, parameters)} = e\``,
  });
}

export function misplacedMacro(use: ast.Expr, symbol: MacroSymbol): Diagnostic {
  const parameters = symbol.declaration.parameters.map(({ name }) => name.text);
  return error("E0224", use.span, `the macro \`${symbol.name}\` runs statements, so its result cannot be used here`, {
    hint:
      `in a step, write \`let result = ${lineOf(use)}\` where it should run, and use \`result\` here; ` +
      `a value that changes nothing is \`def ${callText(symbol.name, parameters)} = e\``,
  });
}

/** `name`: that of the first use beyond the limit. */
export function tooManyExpansions(name: ast.Name): Diagnostic {
  const max = limits.expansions.value.toLocaleString("en-US");
  return error("E0225", name.span, `macros are used more than ${max} times, counting uses inside other macros`, {
    hint: "to run statements for each element, write `for x in S { … }`",
  });
}
