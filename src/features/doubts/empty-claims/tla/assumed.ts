import { valueIn } from "../../../../tla/engine/explain/parts.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { isConstant, MAX_DEPTH } from "../../../../tla/engine/terms.js";
import { type Evaluator, part, type Term } from "../../../../tla/evaluate/index.js";
import { Meanings } from "../../../shared/doubts/tla/meanings.js";

/** True if each conjunct of a property is a temporal conjunct of the specification, under any name. */
export function isAssumed({ claims, evaluator, behaviour }: Machine, name: string): boolean {
  const parts = claims.filter((claim) => claim.name === name);
  if (parts.length === 0 || parts.some(({ part }) => part !== "liveness")) return false;
  const meanings = new Meanings(evaluator, (term) =>
    isValue(term) && isConstant(evaluator, term) ? valueIn(evaluator, term) : undefined,
  );
  const keysOf = (term: Term): string[] => {
    const { expr } = term;
    if (expr.kind !== "fairness") return [`${meanings.of(term)}`];
    const subscript = meanings.of(part(term, expr.subscript));
    const actions = spellingsOf(part(term, expr.action), evaluator);
    return actions.map((action) => `${expr.strength} ${subscript} ${meanings.ofText(action)}`);
  };
  const conjuncts = parts.flatMap((part) => part.conjuncts);
  const kinds = new Set(conjuncts.map(({ term }) => term.expr.kind));
  const assumed = new Set(behaviour?.temporal.flatMap(({ term }) => (kinds.has(term.expr.kind) ? keysOf(term) : [])));
  return conjuncts.every(({ term }) => keysOf(term).some((key) => assumed.has(key)));
}

function isValue({ expr, scope }: Term): boolean {
  if (expr.kind !== "call") return expr.kind === "integer" || expr.kind === "string";
  if (expr.target.kind === "parameter") return scope.find(expr.target)?.kind === "value";
  return expr.target.kind === "constant" && expr.target.arity === 0;
}

/** Returns a term and its unfoldings. The last alone is not enough, because each use of a `LET` has its own number. */
function spellingsOf(term: Term, evaluator: Evaluator, depth = 0): readonly Term[] {
  const inner = depth < MAX_DEPTH ? evaluator.unfold(term) : undefined;
  return inner === undefined ? [term] : [term, ...spellingsOf(inner, evaluator, depth + 1)];
}
