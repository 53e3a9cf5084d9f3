import { type Diagnostic, didYouMean, error, warning } from "../../base/diagnostic.js";
import { limits } from "../../base/limits.js";
import { characterAt, type Span } from "../../base/source.js";
import { suggest } from "../../base/suggest.js";
import {
  type AnySymbol,
  type Call,
  declarationNote,
  type ProcedureSymbol,
  type ProcessSymbol,
  type Routine,
} from "../names/symbols.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { statementsIn } from "../syntax/visit.js";
import { ATOMIC_STEPS } from "./steps.js";
import { callText, processUse } from "./suggested-uses.js";

/* Procedures, their calls, and the names of their labels and locals. */

export function usageOf({ name, declaration }: ProcedureSymbol): string {
  return `${name}(${declaration.parameters.map((parameter) => parameter.name.text).join(", ")})`;
}

export function callWithoutParentheses({ name, procedure }: Pick<Call, "name" | "procedure">): Diagnostic {
  return error("E0515", name.span, "the call of a procedure always has parentheses", {
    hint: `write \`${usageOf(procedure)}\``,
  });
}

/** `where`: "an action". */
export function callInSingleStep({ name }: Call, where: string): Diagnostic {
  return error("E0516", name.span, `${where} runs within one step, but \`${name.text}\` has steps of its own`, {
    hint: where.startsWith("a `def`")
      ? "make this `def` a `procedure` too. Its head and its calls always have parentheses"
      : "call the procedure from a `process`. If you make it a `def`, the real system must run all of it atomically",
  });
}

export function procedureWithoutLabel({ name, parameters, result, body }: ast.ProcedureDeclaration): Diagnostic {
  const kinds = statementsIn(body).map(({ kind }) => kind);
  const parentheses = parameters.length === 0 ? ", and leave out each `()`" : "";
  const [first] = body.statements;
  const value = first?.kind === "return" && first.value !== undefined ? lineOf(first.value) : "…";
  const names = parameters.map((parameter) => parameter.name.text);
  const form = result ? `\`def ${callText(name.text, names)} = ${value}\`` : "`def` in place of `procedure`";
  const fitsDef = result
    ? kinds.every((kind) => ["return", "if", "let", "match"].includes(kind))
    : kinds.every((kind) => !["return", "while", "goto"].includes(kind));
  const within = fitsDef ? `. If the real call is atomic with the caller's step, write ${form}${parentheses}` : "";
  return error("E0517", name.span, `the procedure \`${name.text}\` has no label, so it takes no step`, {
    hint: `put a label before its first statement, after any locals. ${ATOMIC_STEPS}${within}`,
  });
}

export function pathWithoutLabel({ name, body }: ast.ProcedureDeclaration, path: Span | undefined): Diagnostic {
  const isLoop = body.statements.some(({ kind, span }) => kind === "while" && span === path);
  const message = isLoop ? "it reaches none if this condition is false at once" : "this path has none";
  return error("E0517", name.span, `a path through the procedure \`${name.text}\` reaches no label`, {
    notes: path === undefined ? [] : [{ message, span: path }],
    hint: `put a label before its first statement, after any locals. ${ATOMIC_STEPS}`,
  });
}

export function missingReturn({ name, body }: ast.ProcedureDeclaration | ast.MacroDeclaration): Diagnostic {
  return error("E0518", characterAt(body.span.end - 1), `\`${name.text}\` can reach its end without a result`, {
    hint: "end each path with `return` and a value",
  });
}

export function noResult({ name, procedure }: Pick<Call, "name" | "procedure">): Diagnostic {
  return error("E0518", name.span, `the procedure \`${name.text}\` has no result`, {
    notes: declarationNote(procedure),
    hint: `call it as a statement, or declare the type of its result: \`procedure ${name.text}(…): T\``,
  });
}

export interface CallersName {
  readonly owner: Routine;
  readonly symbol: AnySymbol;
  /** The type that a parameter for it has to declare. */
  readonly type: string | undefined;
}

/** A name of a caller, in the text or the narration of a procedure. */
export function nameOfCaller(
  name: ast.Name,
  { owner, symbol, type }: CallersName,
  procedure: ProcedureSymbol,
  isAssigned: boolean,
): Diagnostic {
  const { text } = name;
  const parameter = type === undefined ? text : `${isAssigned ? "var " : ""}${text}: ${type}`;
  return error(
    "E0215",
    name.span,
    `\`${text}\` belongs to \`${owner.name}\`: a procedure sees no names of its caller`,
    {
      notes: declarationNote(symbol),
      hint: `add the parameter \`${parameter}\` to \`${procedure.name}\`, and pass \`${text}\` in each call`,
    },
  );
}

export const LOST_NAME = "E0511";

export function temporaryPassed(root: ast.Name, symbol: AnySymbol, { name }: Call): Diagnostic {
  const message = `\`${root.text}\` ends with its step, but \`${name.text}\` needs it in later ones`;
  return error(LOST_NAME, root.span, message, { notes: declarationNote(symbol) });
}

export function storedWithoutType({ name }: ast.Parameter, argument: ast.Expr, type: string): Diagnostic {
  return error("E0521", name.span, `\`${name.text}\` is stored during the call, so it needs a declared type`, {
    notes: [{ message: "this argument is not constant", span: argument.span }],
    hint: `write \`${name.text}: ${type}\``,
  });
}

export function memberWithoutType(name: ast.Name, binders: readonly ast.Node[]): Diagnostic {
  return error("E0521", name.span, `\`${name.text}\` has no single declared type, so only its own body can read it`, {
    notes: binders.map(({ span }) => ({ message: `\`${name.text}\` is bound here`, span })),
    hint: binders.some((binder) => "isVariable" in binder)
      ? "declare the type of the parameter, or copy the value to a local"
      : "copy the value to a local with a declared type, and read that",
  });
}

export function callsTooDeep(span: Span): Diagnostic {
  return error("E0523", span, `this call leads to more than ${limits.callDepth.value} nested calls`, {
    hint: "replace the chain of procedures by a loop",
  });
}

export function tooManyCopies(span: Span, limit: "copiedLabels" | "copiedStatements"): Diagnostic {
  const { value } = limits[limit];
  const unit = limit === "copiedLabels" ? "labels" : "statements";
  return error("E0523", span, `calls and jumps expand to more than ${value.toLocaleString("en-US")} ${unit}`, {
    hint:
      limit === "copiedLabels"
        ? "each call in the text has its own copy of the procedure: replace repeated calls by one call in a loop"
        : "each `return` or `break` copies the code up to the next label: put a label after the call or loop",
  });
}

export function unknownMember(
  { name }: ast.ExprNode<"field">,
  process: ast.Expr,
  procedure: ProcedureSymbol,
  members: readonly string[],
): Diagnostic {
  const isProcedure = `.${procedure.name}`.endsWith(`.${name.text}`);
  const message = isProcedure
    ? `\`${procedure.name}\` is a procedure, not a local variable`
    : `\`${procedure.name}\` has no local variable or value parameter \`${name.text}\``;
  const path = isProcedure ? procedure.name : `${procedure.name}.${name.text}`;
  const similar = suggest(name.text, members);
  const isPlace = isProcedure || procedure.labelIndices.has(name.text);
  return error("E0206", name.span, message, {
    hint: isPlace ? `write \`${lineOf(process)} at ${path}\`` : didYouMean(similar),
  });
}

export function memberAfterPath(
  { name, span }: ast.ExprNode<"field">,
  process: ast.Expr,
  owner: ProcedureSymbol,
): Diagnostic {
  return error("E0206", span, `\`${name.text}\` belongs to \`${owner.name}\`, and has one name in all of its calls`, {
    hint: `write \`${lineOf(process)}.${owner.name}.${name.text}\``,
  });
}

/** `rest`: the text to write after the process. */
export function procedureAsProcess(
  span: Span,
  { name }: ProcedureSymbol,
  caller: ProcessSymbol | undefined,
  rest: string,
): Diagnostic {
  return error("E0214", span, `\`${name}\` is a procedure: its labels and locals belong to the process that calls it`, {
    hint: `write \`${caller === undefined ? "P" : processUse(caller)}${rest}\``,
  });
}

export function unknownPath(path: ast.Name, process: ProcessSymbol, called: readonly ProcedureSymbol[]): Diagnostic {
  const inCalls = called.flatMap(({ name, labels }) => [name, ...labels.map(({ text }) => `${name}.${text}`)]);
  const last = path.text.replace(/.*\./, "");
  const similar =
    inCalls.find((each) => `.${each}`.endsWith(`.${last}`)) ??
    suggest(path.text, [...process.labels.map(({ text }) => text), ...inCalls]);
  return error("E0205", path.span, `\`${path.text}\` is neither a label nor a call of \`${process.name}\``, {
    hint: didYouMean(similar),
  });
}

export function labelBeforeCall({ text, span }: ast.Name, { name, procedure }: Call): Diagnostic {
  return warning("W0112", span, `\`at ${text}\` is false while \`${name.text}\` runs`, {
    notes: [{ message: "the call leaves the label", span: name.span }],
    hint:
      `to include it, write \`{${text}, ${text}.${procedure.name}}\`. ` +
      "If the claim may ignore the call, put `skip` before it",
  });
}
