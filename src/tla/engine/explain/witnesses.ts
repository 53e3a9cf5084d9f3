import type { Datum } from "../../../core/contracts/datum.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import type { Expr, ExprNode } from "../../core.js";
import { Level, setsOf } from "../../evaluate/index.js";
import { attempt, namedValues } from "./parts.js";
import { oneLine } from "./text.js";
import type { Node } from "./walk.js";

/** Definitions and conjunctions of a guard are followed down to this depth. */
const MAX_DEPTH = 16;
/** Cases of a `\A` or elements of a set, such as the members of a quorum. */
const MAX_CASES = 8;
/** A quantifier counts as this many levels, because each of its cases is followed. */
const QUANTIFIER_DEPTH = 4;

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
      return guard.cases(MAX_CASES).flatMap(({ node }) => foundBy(node, depth + QUANTIFIER_DEPTH));
    case "binary": {
      if (expr.operator === "implies") return guard.part(expr.left).truth() ? within(guard.part(expr.right)) : [];
      const isMember = expr.operator === "in" && isOfState(expr.right);
      const isSubset = expr.operator === "subsetEq" && isStored(guard.part(expr.right));
      if (!isMember && !isSubset) return filteredIn(guard, depth);
      return namedValues(evaluator, [{ name: oneLine(evaluator, expr.right), value: guard.part(expr.left).value() }]);
    }
    default:
      return guard.inner() === undefined ? filteredIn(guard, depth) : within(guard.inner());
  }
}

/** Returns the values of the filters that a comparison counts, as in `Cardinality({m \in msgs : …}) >= 2`. */
function filteredIn(node: Node, depth: number): readonly NamedValue[] {
  if (depth > MAX_DEPTH || node.level === Level.constant) return [];
  const { evaluator, term } = node;
  const { expr } = term;
  if (expr.kind === "filter") {
    const { set } = expr.binder;
    if (set === undefined) return [];
    if (isStored(node.part(set)))
      return namedValues(evaluator, [{ name: oneLine(evaluator, set), value: node.value() }]);
    // `{n \in Node : HasVoted(n)}` counts what its condition finds.
    const members = node.part(quantifiers.getOrInsertComputed(expr, asQuantifier)).cases(MAX_CASES, true);
    return members.flatMap((member) => foundBy(member.node, depth + QUANTIFIER_DEPTH));
  }
  const inner = node.inner();
  if (inner !== undefined) return filteredIn(inner, depth + 1);
  return countedOperandsOf(expr).flatMap((each) => filteredIn(node.part(each), depth + 1));
}

const quantifiers = new WeakMap<ExprNode<"filter">, Expr>();

function asQuantifier({ binder, body, span }: ExprNode<"filter">): Expr {
  return { kind: "exists", binders: [binder], body, span };
}

/** Omits the smaller side of a comparison: a step does not receive the messages whose number it limits. */
function countedOperandsOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "image") return setsOf(expr.binders);
  if (expr.kind === "binary" && expr.operator === "subsetEq") return [expr.right];
  if (expr.kind === "binary") return ["implies", "notIn"].includes(expr.operator) ? [] : [expr.left, expr.right];
  if (expr.kind !== "call") return [];
  if (["<", "<="].includes(expr.target.name)) return expr.args.slice(1);
  return [">", ">="].includes(expr.target.name) ? expr.args.slice(0, 1) : expr.args;
}

/** True for a variable, a part of one, or a selection of its elements. Another set can be too large to list. */
function isStored(set: Node): boolean {
  const { expr } = set.term;
  if (expr.kind === "apply") return isStored(set.part(expr.function));
  if (expr.kind === "filter") return expr.binder.set !== undefined && isStored(set.part(expr.binder.set));
  if (expr.kind === "unary" && expr.operator === "domain") return isStored(set.part(expr.operand));
  const inner = set.level === Level.state ? set.inner() : undefined;
  if (inner !== undefined) return isStored(inner);
  return expr.kind === "call" && expr.target.kind === "variable";
}
