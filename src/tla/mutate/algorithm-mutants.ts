import type { Mutant } from "../../core/base/mutant.js";
import type { Span } from "../../core/base/source.js";
import {
  type Assignment,
  allStatements,
  type Formula,
  hasInnerLabel,
  type Program,
  type Statement,
} from "../pluscal/tree.js";
import type { Expression, Unit } from "../syntax/ast.js";
import { parseExpression, parseModules } from "../syntax/parse.js";
import type { Edits } from "./edits.js";
import {
  type Context,
  droppedExclusion,
  droppedGuard,
  expressionMutants,
  fixedConditions,
} from "./expression-mutants.js";
import type { Target } from "./targets.js";

/** The mutants of a definition, a label or a macro. */
export interface Group extends Pick<Target, "isOfStart" | "isShared"> {
  readonly name: string;
  readonly mutants: readonly Mutant[];
}

/** A statement after the expansion of macros, with the definition that its step is translated to. */
interface Placed {
  readonly statement: Statement;
  readonly label: string;
  readonly target: Target | undefined;
}

const WITHOUT_EFFECT = ["assert", "print", "skip", "if", "either"];

/** Returns the mutants of the declarations and statements of an algorithm. `targets` are those of its module. */
export function algorithmMutants(program: Program, targets: ReadonlyMap<string, Target>, context: Context): Group[] {
  const routines = [...program.procedures, ...program.threads];
  // Without `pc`, a step has the name of its process.
  const placed = routines.flatMap(({ name, body }) =>
    place(body, "", (label) => targets.get(label) ?? targets.get(name || "Next")),
  );
  const inRoutines = placed.flatMap(({ statement, label, target }) =>
    groupOf(label, [target], statementMutants(statement, placed, context)),
  );
  const inMacros = program.macros.flatMap(({ name, body }) => {
    const own = place(body, name, () => undefined);
    return own.flatMap(({ statement }) => {
      const copies = placed.filter((each) => each.statement.spans.at(-1) === statement.spans.at(-1));
      const users = copies.map(({ target }) => target);
      return groupOf(name, users, statementMutants(statement, own, context));
    });
  });
  const variables = [...program.variables, ...routines.flatMap((routine) => routine.variables)];
  const inValues = variables.flatMap(({ name, value }) =>
    groupOf(name, [targets.get("Init")], valueMutants(spanOf(value), context)),
  );
  return [...inValues, ...inMacros, ...inRoutines];
}

/** Returns the definitions of `define`. */
export function definitionsOf({ definitions }: Program, edits: Edits): readonly Unit[] {
  const span = spanOf(definitions);
  if (span === undefined) return [];
  const head = `---- MODULE Define ----\n${indentationOf(span, edits)}`;
  return parseModules(`${head}${edits.source.slice(span)}\n====`, span.start - head.length).modules[0]?.units ?? [];
}

function place(block: readonly Statement[], outer: string, targetOf: (label: string) => Target | undefined): Placed[] {
  let label = outer;
  return block.flatMap((statement) => {
    label = statement.label || label;
    return [
      { statement, label, target: targetOf(label) },
      ...statement.blocks.flatMap((b) => place(b, label, targetOf)),
    ];
  });
}

function groupOf(name: string, users: readonly (Target | undefined)[], mutants: readonly Mutant[]): Group[] {
  const used = users.find((each) => each?.isShared) ?? users.find((each) => each !== undefined);
  return used === undefined ? [] : [{ ...used, name, mutants }];
}

function statementMutants(statement: Statement, neighbours: readonly Placed[], context: Context): readonly Mutant[] {
  const { kind, formulas, assignments, spans, macroCall } = statement;
  if (macroCall !== undefined) {
    const expansion = neighbours.map((each) => each.statement).filter((each) => each.macroCall === macroCall);
    return statement === expansion[0] ? callMutants(macroCall, expansion, context) : [];
  }
  const expressions = formulas.flatMap((formula) => parse(spanOf(formula), context.edits));
  const inner = expressions.flatMap((e) => expressionMutants(e, "value", context));
  if (hasNoEffect([statement])) return [];
  switch (kind) {
    case "assignment":
      return assignmentMutants(assignments, context);
    case "when":
      return [...expressions.flatMap((e) => droppedGuard(e, context)), ...inner];
    case "if":
      return [...expressions.flatMap((e) => fixedConditions(e, context, "TRUE", "FALSE")), ...inner];
    case "while":
      return [...expressions.flatMap((e) => fixedConditions(e, context, "FALSE")), ...inner];
    case "with":
      return [...expressions.flatMap((e) => droppedExclusion(e, context)), ...inner];
    case "call":
    case "goto":
      return [...spans.slice(-1).map((own) => context.edits.drop(own, "skip")), ...inner];
    default:
      return inner;
  }
}

/** A call of a macro with an assertion stays as it is, since its arguments may say what is asserted. */
function callMutants(call: Span, expansion: readonly Statement[], context: Context): readonly Mutant[] {
  const mutants = [context.edits.drop(call, "skip"), ...valueMutants(call, context)];
  return expansion.some(({ kind }) => kind === "assert") || hasNoEffect(expansion) ? [] : mutants;
}

/** True for `if (x > 3) assert FALSE` and the like. A label inside is an effect, since a claim can read `pc`. */
function hasNoEffect(statements: readonly Statement[]): boolean {
  return (
    !statements.some(hasInnerLabel) && allStatements(statements).every(({ kind }) => WITHOUT_EFFECT.includes(kind))
  );
}

function assignmentMutants(assignments: readonly Assignment[], context: Context): readonly Mutant[] {
  const { edits } = context;
  const spans = assignments.flatMap(({ span, value }) => {
    const end = spanOf(value)?.end;
    return span === undefined || end === undefined ? [] : { start: span.start, end };
  });
  const dropped = spans.map((span, at) => {
    const [previous, next] = [spans[at - 1], spans[at + 1]];
    if (next !== undefined) return edits.drop(span, "", { ...span, end: next.start });
    return previous === undefined ? edits.drop(span, "skip") : edits.drop(span, "", { ...span, start: previous.end });
  });
  return [...dropped, ...assignments.flatMap(({ value }) => valueMutants(spanOf(value), context))];
}

function valueMutants(span: Span | undefined, context: Context): readonly Mutant[] {
  return parse(span, context.edits).flatMap((e) => expressionMutants(e, "value", context));
}

/** Returns undefined for a formula that is not in the text. */
function spanOf(formula: Formula): Span | undefined {
  const words = formula.flat();
  const [first, last] = [words[0]?.span, words.at(-1)?.span];
  return first && last && { start: first.start, end: last.end };
}

/** Returns the expression at a place of the algorithm, if it is one. */
function parse(span: Span | undefined, edits: Edits): readonly Expression[] {
  if (span === undefined) return [];
  const indentation = indentationOf(span, edits);
  const { expression } = parseExpression(indentation + edits.source.slice(span), span.start - indentation.length);
  if (expression === undefined) return [];
  edits.recordLists(expression);
  return [expression];
}

function indentationOf({ start }: Span, edits: Edits): string {
  return edits.lineBefore(start).replace(/[^\t]/g, " ");
}
