/* Explains errors and blocked branches by what the branch did before. The evaluator must have its values. */
import type { Fault } from "../../../core/contracts/transition-system.js";
import { type Evaluator, part, type Term } from "../../evaluate/index.js";
import { truthOf } from "./parts.js";
import { decidingParts } from "./predicate.js";
import { type Trail, variablesIn } from "./walk.js";

/** `trail` is the branch that has ended in the fault. */
export function explainFault(evaluator: Evaluator, fault: Fault, { evaluations }: Trail): Fault {
  const last = evaluations.at(-1);
  if (last === undefined) return fault;
  const { term, isCondition } = last;
  const { expr } = term;
  if (fault.kind === "unassigned" && isCondition) {
    const hint = "the condition of an `IF` only tests, so give the variable its value before this `IF`";
    return { ...fault, span: expr.span, message: `${fault.message.split(";")[0]}; ${hint}` };
  }
  const [asserted] = expr.kind === "call" && expr.target.name === "Assert" ? expr.args : [];
  const condition = asserted && part(term, asserted);
  if (fault.kind !== "assert" || condition === undefined || truthOf(evaluator, condition) !== false) return fault;
  const added = decidingParts(evaluator, condition).filter(({ text }) => fault.parts.every((old) => old.text !== text));
  return { ...fault, parts: [...fault.parts, ...added] };
}

/** Returns a variable that makes a guard false because the branch both changes it and has it under `UNCHANGED`. */
export function contradictedVariable(evaluator: Evaluator, trail: Trail, guard: Term): string | undefined {
  const { spec, now, next } = evaluator;
  const keptBy = (term: Term): readonly number[] =>
    term.expr.kind === "unary" && term.expr.operator === "unchanged"
      ? variablesIn(evaluator, part(term, term.expr.operand))
      : [];
  const { expr } = guard;
  if (expr.kind !== "binary") {
    const kept = keptBy(guard);
    return spec.variables.find((_, slot) => kept.includes(slot) && now[slot] !== next[slot])?.name;
  }
  if (expr.operator !== "equal" || expr.left.kind !== "unary" || expr.left.operator !== "prime") return undefined;
  const kept = trail.guards.flatMap(({ term }) => keptBy(term));
  const assigned = variablesIn(evaluator, part(guard, expr.left.operand));
  return spec.variables.find((_, slot) => kept.includes(slot) && assigned.includes(slot))?.name;
}
