import type { Mutant } from "../../core/base/mutant.js";
import { LINE_END } from "../../core/base/source.js";
import type { Expression, ExpressionOf } from "../syntax/ast.js";
import { isOperator } from "../syntax/operators.js";
import type { Edits } from "./edits.js";
import { operatorOf, subexpressions } from "./subexpressions.js";
import type { Target } from "./targets.js";

export interface Context extends Pick<Target, "actions" | "assertions"> {
  readonly edits: Edits;
  /** The constants whose values are integers. */
  readonly integers: ReadonlySet<string>;
}

/** The conjuncts of `start` give variables their first values, and only a `step` updates them. */
export type Role = "start" | "step" | "value";

/** Two shifts of each ordering in opposite directions: another operator, and a number to add to the right side. */
const ORDERINGS: ReadonlyMap<string, readonly [string, number]> = new Map([
  ["<", ["<=", -1]],
  ["<=", ["<", 1]],
  [">", [">=", 1]],
  [">=", [">", -1]],
]);
const ARITHMETIC = ["+", "-", "*", "\\div", "%", "Len", "Cardinality"];
/** Operators that restrict no step, or that the user's model needs as they are. */
const KEPT = ["TRUE", "UNCHANGED", "Print", "PrintT", "TLCSet"];
/** Operators that only test a primed variable. */
const TESTS = [...ORDERINGS.keys(), "#", "\\notin", "~"];

/** Returns the mutants of an expression and of all its parts. */
export function expressionMutants(e: Expression, role: Role, context: Context, parent?: Expression): Mutant[] {
  if (isKept(e, context) || e.kind === "fairness") return [];
  const isConjunct = operatorOf(parent) === "/\\" && role !== "start";
  return [
    ...(isConjunct ? droppedConjunct(e, role, context) : []),
    ...(role === "step" ? droppedUpdate(e, context) : []),
    ...ownMutants(e, role, context, parent),
    ...subexpressions(e).flatMap((part) => expressionMutants(part, roleOf(part, e, role), context, e)),
  ];
}

function roleOf(part: Expression, whole: Expression, role: Role): Role {
  switch (whole.kind) {
    case "action":
      return "step";
    case "if":
      return part === whole.condition ? "value" : role;
    case "case":
      return whole.arms.some(({ condition }) => condition === part) ? "value" : role;
    case "quantifier":
      return part === whole.body ? role : "value";
    case "let":
    case "label":
    case "lambda":
      return role;
    default: {
      const operator = operatorOf(whole);
      const isConclusion = operator === "=>" && part === subexpressions(whole)[1];
      const isArgument = operator !== "" && !isOperator(operator);
      return isConclusion || isArgument || operator === "/\\" || operator === "\\/" ? role : "value";
    }
  }
}

/** Writes `TRUE` for a condition. A conjunction has a mutant for each conjunct instead. */
export function droppedGuard(e: Expression, context: Context): Mutant[] {
  return operatorOf(e) === "/\\" || isKept(e, context) ? [] : [context.edits.drop(e.span, "TRUE")];
}

export function fixedConditions(e: Expression, { edits }: Context, ...values: readonly string[]): Mutant[] {
  return ["TRUE", "FALSE"].includes(operatorOf(e)) ? [] : values.map((value) => edits.replace(e.span, value));
}

/** True also for an assertion with the conditions around it, like `x > 3 => Assert(FALSE, "")`. */
function isKept(e: Expression, context: Context): boolean {
  const operator = operatorOf(e);
  if (KEPT.includes(operator) || context.assertions.has(operator)) return true;
  const parts = subexpressions(e);
  if (e.kind === "if") {
    const branches = parts.slice(1);
    return !isAction(e, context) && branches.every((branch) => isKept(branch, context));
  }
  const last = e.kind === "quantifier" || operator === "=>" || operator === "\\/" ? parts.at(-1) : undefined;
  return last !== undefined && operatorOf(last) !== "TRUE" && isKept(last, context) && !isAction(e, context);
}

function droppedConjunct(e: Expression, role: Role, context: Context): Mutant[] {
  if (role === "value" || TESTS.includes(operatorOf(e)) || !isAction(e, context)) return droppedGuard(e, context);
  const assigned = context.actions.get(operatorOf(e)) ?? [];
  if (assigned.length === 0) return [];
  return [
    context.edits.drop(e.span, `UNCHANGED ${assigned.length === 1 ? assigned[0] : `<<${assigned.join(", ")}>>`}`),
  ];
}

function isAction(e: Expression, context: Context): boolean {
  const operator = operatorOf(e);
  if (operator === "'" || operator === "UNCHANGED" || context.actions.has(operator)) return true;
  return operator !== "ENABLED" && subexpressions(e).some((part) => isAction(part, context));
}

/** Returns the `x` of `x' = e` or `x' \in S`. */
function updatedBy(e: Expression | undefined): string | undefined {
  const [left] = e && ["=", "\\in"].includes(operatorOf(e)) ? subexpressions(e) : [];
  const [variable] = left && operatorOf(left) === "'" ? subexpressions(left) : [];
  return variable?.kind === "apply" && variable.operands.length === 0 ? variable.name.text : undefined;
}

function droppedUpdate(e: Expression, { edits }: Context): Mutant[] {
  const variable = updatedBy(e);
  if (variable === undefined || operatorOf(subexpressions(e)[1]) === variable) return [];
  return [edits.drop(e.span, `UNCHANGED ${variable}`)];
}

function ownMutants(e: Expression, role: Role, context: Context, parent: Expression | undefined): Mutant[] {
  switch (e.kind) {
    case "if":
      return fixedConditions(e.condition, context, "TRUE", "FALSE");
    case "filter":
      return droppedGuard(e.body, context);
    case "except": {
      const isWholeUpdate = e.updates.length === 1 && updatedBy(parent) === operatorOf(e.target);
      return isWholeUpdate ? [] : droppedClauses(e, context);
    }
    case "apply": {
      const isAssignment = role === "start" ? e.name.text === "=" : updatedBy(e) !== undefined;
      const isDomain = e.name.text === ".." && (parent?.kind === "function" || parent?.kind === "functions");
      return isAssignment || isDomain ? [] : operatorMutants(e, context, parent);
    }
    default:
      return [];
  }
}

function droppedClauses({ updates }: ExpressionOf<"except">, { edits }: Context): Mutant[] {
  return updates.flatMap(({ path: [key], value }) => {
    const { text } = edits.source;
    const path = { start: text.lastIndexOf("!", key?.span.start), end: text.lastIndexOf("=", value.span.start) };
    const description = `drop the update of ${edits.quote(path)}`;
    return value.kind === "at" ? [] : { ...edits.drop(path, "@", value.span), description };
  });
}

function operatorMutants(e: ExpressionOf<"apply">, context: Context, parent: Expression | undefined): Mutant[] {
  const { edits } = context;
  const { name, operands } = e;
  const [left, right] = operands;
  if (left === undefined || right === undefined) return [];
  const ordering = ORDERINGS.get(name.text);
  if (ordering !== undefined) return [edits.replace(name.span, ordering[0]), ...shifted(right, ordering[1], context)];
  if (name.text === "..") return operands.flatMap((bound) => [-1, 1].flatMap((by) => shifted(bound, by, context)));
  // In `\E q \in Procs \ {p}`, the difference is a guard.
  if (name.text === "\\" && parent?.kind === "quantifier") return droppedExclusion(e, context);
  // For a counter, `x <= 0` is `x = 0`, and `x >= 0` is a dropped guard.
  const hasZero = operands.some((side) => side.kind === "number" && side.value === 0);
  const isOrdered = name.text === "=" && !hasZero && operands.some((side) => isInteger(side, context));
  return isOrdered ? ["<=", ">="].map((other) => edits.replace(name.span, other)) : [];
}

/** Writes `S \ {}` for `S \ T`. */
export function droppedExclusion(set: Expression, { edits }: Context): Mutant[] {
  const excluded = operatorOf(set) === "\\" ? subexpressions(set)[1] : undefined;
  return excluded === undefined ? [] : [edits.replace(excluded.span, "{}")];
}

function isInteger(e: Expression, { integers }: Context): boolean {
  return e.kind === "number" || ARITHMETIC.includes(operatorOf(e)) || integers.has(operatorOf(e));
}

/** Adds 1 or -1 to an operand of an ordering or of `..`. */
function shifted(e: Expression, by: number, { edits }: Context): Mutant[] {
  // Only the module `Integers` has the sign of `-1`.
  if (e.kind === "number" && e.value + by >= 0) return [edits.replace(e.span, String(e.value + by))];
  const text = edits.source.slice(e.span);
  if (LINE_END.test(text)) return [];
  const operator = operatorOf(e);
  const isTight = operator === "" ? ["number", "index", "field", "at"].includes(e.kind) : !isOperator(operator);
  const operand = isTight || ["+", "-", "*", "\\div", "'"].includes(operator) ? text : `(${text})`;
  return [edits.replace(e.span, `${operand} ${by < 0 ? "-" : "+"} 1`)];
}
