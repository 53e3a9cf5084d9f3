/* Two processes of PlusCal with one identifier share their `pc`, so the second never runs. */
import { error } from "../../core/base/diagnostic.js";
import { isInside, type Span } from "../../core/base/source.js";
import type { Expr } from "../core.js";
import { type Evaluator, part, type Term } from "../evaluate/index.js";
import { elementsOf, explicit, force, show, type Value } from "../values/index.js";
import { attempt } from "./explain/parts.js";
import type { Machine } from "./machine.js";
import { constantCases, isConstant, MAX_DEPTH, Refusal, unfolded } from "./terms.js";

const MAX_CASES = 1000;

/**
 * @param translations the places of the translations that match their algorithms
 * @throws Refusal
 */
export function refuseSharedIdentifiers({ evaluator, behaviour }: Machine, translations: readonly Span[]): void {
  const visit = (given: Term, depth: number): void => {
    const term = unfolded(evaluator, given);
    const { expr } = term;
    if (depth > MAX_DEPTH) return;
    const [first] = (expr.kind === "exists" && constantCases(evaluator, term, MAX_CASES)) || [];
    if (first !== undefined) visit(first.term, depth + 1);
    if (expr.kind !== "and" && expr.kind !== "or") return;
    const last = expr.items.at(-1);
    if (last && translations.some((place) => isInside(expr.span, place))) compareArms(evaluator, part(term, last));
    else for (const item of expr.items) visit(part(term, item), depth + 1);
  };
  if (translations.length > 0) for (const term of behaviour?.initial ?? []) visit(term, 0);
}

/** `Init` ends with `pc = [self \in ProcSet |-> CASE self \in S -> "a" [] self = 0 -> "b"]`. */
function compareArms(evaluator: Evaluator, term: Term): void {
  const { expr } = term;
  if (expr.kind !== "binary" || expr.left.kind !== "call" || expr.left.target.name !== "pc") return;
  if (expr.right.kind !== "function" || expr.right.body.kind !== "case") return;
  const owners = new Map<Value, Expr>();
  for (const { guard } of expr.right.body.arms) {
    if (guard.kind !== "binary") continue;
    for (const id of identifiersOf(evaluator, part(term, guard.right), guard.operator === "in")) {
      const other = owners.get(id);
      if (other !== undefined) throw sharedIdentifier(guard.right.span, other.span, show(evaluator.heap, id));
      owners.set(id, guard.right);
    }
  }
}

function identifiersOf(evaluator: Evaluator, term: Term, isSet: boolean): readonly Value[] {
  const { heap } = evaluator;
  const evaluate = (): readonly Value[] => {
    const value = evaluator.value(term)();
    return isSet ? [...elementsOf(heap, explicit(heap, value))] : [force(heap, value)];
  };
  return (isConstant(evaluator, term) && attempt(evaluate)) || [];
}

function sharedIdentifier(span: Span, other: Span, id: string): Refusal {
  const notes = [{ message: "the other process", span: other }];
  const hint = "only the first would run: give each process its own identifier";
  return new Refusal(error("E1409", span, `two processes have the identifier \`${id}\``, { notes, hint }));
}
