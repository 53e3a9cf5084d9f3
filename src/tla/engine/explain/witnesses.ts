import type { Datum } from "../../../engine/datum.js";
import type { NamedValue } from "../../../engine/result.js";
import type { Expr } from "../../core.js";
import { Level } from "../../evaluate/index.js";
import { attempt, namedValues } from "./parts.js";
import { oneLine } from "./text.js";
import type { Node } from "./walk.js";

/** Definitions and conjunctions of a guard are followed down to this depth. */
const MAX_DEPTH = 8;
/** Cases of a `\A` or elements of a set, such as the members of a quorum. */
const MAX_CASES = 8;

/** Returns the records that true guards have found by `\in`, `\E` or a filter. A diagram shows them as received. */
export function witnessesOf(guards: readonly Node[]): readonly NamedValue[] {
  const found = guards.flatMap((guard) => attempt(() => foundBy(guard, 0)) ?? []);
  return found.flatMap(({ name, value }) => recordsOf(value).map((record) => ({ name, value: record })));
}

function recordsOf(value: Datum): readonly Datum[] {
  if (typeof value !== "object" || value === null) return [];
  if ("set" in value) return value.set.slice(0, MAX_CASES).flatMap(recordsOf);
  return "record" in value ? [value] : [];
}

function foundBy(guard: Node, depth: number): readonly NamedValue[] {
  if (depth > MAX_DEPTH || guard.level === Level.constant) return [];
  const { evaluator, term } = guard;
  const { expr } = term;
  const within = (inner: Node | undefined) => (inner === undefined ? [] : foundBy(inner, depth + 1));
  const isOfState = (set: Expr | undefined): set is Expr => set !== undefined && guard.part(set).level === Level.state;
  switch (expr.kind) {
    case "and":
      return expr.items.flatMap((item) => within(guard.part(item)));
    case "or":
      return within(expr.items.map((item) => guard.part(item)).find((item) => item.truth()));
    case "exists": {
      const [first] = guard.cases(1, true);
      const set = expr.binders.map((binder) => binder.set).find(isOfState);
      const own = set && first?.bindings.map(({ value }) => ({ name: oneLine(evaluator, set), value }));
      return [...namedValues(evaluator, own ?? []), ...within(first?.node)];
    }
    case "forall":
      return guard.cases(MAX_CASES).flatMap(({ node }) => within(node));
    case "binary":
      if (expr.operator !== "in" || !isOfState(expr.right)) return filteredIn(guard, 0);
      return namedValues(evaluator, [{ name: oneLine(evaluator, expr.right), value: guard.part(expr.left).value() }]);
    default:
      return guard.inner() === undefined ? filteredIn(guard, 0) : within(guard.inner());
  }
}

/** Returns the values of the filters that a comparison counts, as in `Cardinality({m \in msgs : …}) >= 2`. */
function filteredIn(node: Node, depth: number): readonly NamedValue[] {
  if (depth > MAX_DEPTH || node.level === Level.constant) return [];
  const { evaluator, term } = node;
  const { expr } = term;
  if (expr.kind === "filter") {
    const { set } = expr.binder;
    if (set === undefined || !isStored(node.part(set))) return [];
    return namedValues(evaluator, [{ name: oneLine(evaluator, set), value: node.value() }]);
  }
  const inner = node.inner();
  if (inner !== undefined) return filteredIn(inner, depth + 1);
  return countedOperandsOf(expr).flatMap((each) => filteredIn(node.part(each), depth + 1));
}

/** Omits the smaller side of a comparison: a step does not receive the messages whose number it limits. */
function countedOperandsOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "binary") return expr.operator === "implies" ? [] : [expr.left, expr.right];
  if (expr.kind !== "call") return [];
  if (["<", "<="].includes(expr.target.name)) return expr.args.slice(1);
  return [">", ">="].includes(expr.target.name) ? expr.args.slice(0, 1) : expr.args;
}

/** True for a variable or a part of one. Another set can be too large to list. */
function isStored(set: Node): boolean {
  const { expr } = set.term;
  if (expr.kind === "apply") return isStored(set.part(expr.function));
  return expr.kind === "call" && expr.target.kind === "variable";
}
