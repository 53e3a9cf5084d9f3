import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { resultOrFault } from "../../../core/contracts/transition-system.js";
import { buildersAt } from "../../builders.js";
import type { Declaration } from "../../core.js";
import { type Evaluator, is, part, type Term, variableOf } from "../../evaluate/index.js";
import { type Heap, isStorable, type Value } from "../../values/index.js";
import { ANY_KEY, type Key } from "./parts.js";

const MAX_UNITS = 1 << 12;

/** A variable, or a part of it such as `log[n].term`. It may be primed. */
export interface Path {
  readonly variable: Declaration;
  readonly keys: readonly Term[];
}

export function pathOf(given: Term, evaluator: Evaluator): Path | undefined {
  const term = evaluator.resolve(given);
  if (is(term, "unary") && term.expr.operator === "prime") return pathOf(part(term, term.expr.operand), evaluator);
  if (!is(term, "apply")) {
    const variable = variableOf(term.expr);
    return variable && { variable, keys: [] };
  }
  const whole = pathOf(part(term, term.expr.function), evaluator);
  return whole && { ...whole, keys: [...whole.keys, part(term, term.expr.key)] };
}

/** Returns the value of a constant term. Equal values have one id. */
export function constantOf(term: Term, { evaluator, heap }: { evaluator: Evaluator; heap: Heap }): Key {
  const value = cheapValueOf(term, evaluator);
  return value !== undefined && isStorable(heap, value) ? value : ANY_KEY;
}

/** Returns undefined for a term that is not constant, fails or takes much work. The search may never evaluate it. */
export function cheapValueOf(term: Term, evaluator: Evaluator): Value | undefined {
  if (!evaluator.isFixed(term)) return undefined;
  const value = unlessThrown([OutOfWork], () => withinUnits(MAX_UNITS, () => resultOrFault(evaluator.value(term))));
  return typeof value === "number" ? value : undefined;
}

/** Returns the term `whole[key]`, whose operands may have different scopes. */
export function entryOf(whole: Term, key: Term): Term {
  const { parameter, use, entry } = buildersAt(whole.expr.span);
  const [f, k] = [parameter("f"), parameter("k")];
  const scope = whole.scope.with([
    [f, { kind: "term", term: whole }],
    [k, { kind: "term", term: key }],
  ]);
  return { expr: entry(use(f), use(k)), scope };
}
