/*
 * The number of integers x that satisfy a condition. It is a call of a function with a definition: its arguments are
 * the ends of a range, and then the parts of the condition without x. Conditions of one shape share their function.
 * So a count is finite for all arguments, and substitution, printing and congruence need no new case.
 * A sum is a count in which each x has a weight.
 */

import { present } from "../../../core/base/present.js";
import type { FunctionSymbol, Term, TermNode, Variable } from "./term.js";
import {
  add,
  and,
  apply,
  functionSymbol,
  isNode,
  ite,
  le,
  max,
  min,
  mul,
  nodesOf,
  not,
  rebuild,
  replace,
  sortOf,
  sub,
} from "./term.js";

/** The most nested cases. Further conditions without x become arguments. */
const MAX_SPLITS = 10;

export const hasCount = (term: Term): boolean => isNode(term) && term.hasCount;
export const lengthOf = (low: Term, high: Term): Term => max(0, add(sub(high, low), 1));

/** Replaces a closed part. Unlike `substitute`, it leaves the bounds of a variable to the caller. */
export function put(term: Term, old: Term, value: Term): Term {
  return isNode(old) ? replace(term, new Map([[old, value]]), (node) => node.id > old.id) : term;
}

/** True of the parts of a term that depend neither on the counted variable nor on a quantifier. */
type IsFixed = (part: Term) => boolean;

function fixedIn(terms: readonly Term[], x: Variable): IsFixed {
  const open = new Set<Term>([x]);
  for (const node of nodesOf(terms)) if (node.operands.some((part) => open.has(part))) open.add(node);
  return (part) => !isNode(part) || (!open.has(part) && part.loose.length === 0);
}

/** `x` has no bounds of its own. Calls `refuse` unless the text of the condition confines x to a range. */
export function countOf(x: Variable, condition: Term, refuse: () => never, weight: Term = 1, splits = 0): Term {
  if (condition === false) return 0;
  const isFixed = fixedIn([condition, weight], x);
  const nodes = nodesOf([condition, weight], (node) => !isFixed(node));

  // A step changes a set at one point. Taking the point out leaves the count of the state before the step.
  const point = nodes.find(
    ({ operator, operands }) => operator === "=" && operands.includes(x) && operands.some(isFixed),
  );
  if (point !== undefined) {
    const [rest, at] = [put(condition, point, false), present(point.operands.find(isFixed))];
    const elsewhere = put(weight, point, false);
    const share = (test: Term, own: Term): Term => ite(put(test, x, at), put(own, x, at), 0);
    return add(countOf(x, rest, refuse, elsewhere, splits), sub(share(condition, weight), share(rest, elsewhere)));
  }
  const parts = [condition, ...nodes.flatMap(({ operands }) => operands)].filter(isNode);
  const test = parts.find((part) => part.sort === "Bool" && isFixed(part));
  if (test !== undefined && splits < MAX_SPLITS) {
    const atom = test.operator === "not" ? present(test.operands[0]) : test;
    const countIf = (truth: boolean): Term =>
      countOf(x, put(condition, atom, truth), refuse, put(weight, atom, truth), splits + 1);
    return ite(atom, countIf(true), countIf(false));
  }
  const [low, high] = [endOf(condition, LOW, x, isFixed) ?? refuse(), endOf(condition, HIGH, x, isFixed) ?? refuse()];
  const inside = (term: Term): Term => {
    const within = put(put(term, le(low, x), true), le(x, high), true);
    return put(put(within, le(add(high, 1), x), false), le(x, add(low, -1)), false);
  };
  if (weight === 1) return countWithin(low, high, x, inside(condition));
  return sumWithin(low, high, x, inside(condition), inside(weight));
}

/** Parts with a fixed weight become counts, about which the solver knows more. */
function sumWithin(low: Term, high: Term, x: Variable, condition: Term, weight: Term): Term {
  if (!isNode(weight) || fixedIn([weight], x)(weight)) return mul(weight, countWithin(low, high, x, condition));
  const [a, b, c] = weight.operands as [Term, Term, Term];
  const sumOf = (part: Term, test: Term = true): Term => sumWithin(low, high, x, and(condition, test), part);
  if (weight.operator === "+" || weight.operator === "-") return rebuild(weight, [sumOf(a), sumOf(b)]);
  if (weight.operator === "ite") return add(sumOf(b, a), sumOf(c, not(a)));
  return countWithin(low, high, x, ite(condition, weight, 0));
}

/** The position of a bound of x among the operands of `<=`. */
const [LOW, HIGH] = [0, 1];

/** Returns a bound of all x that satisfy the term. */
function endOf(term: Term, side: number, x: Variable, isFixed: IsFixed): Term | undefined {
  if (!isNode(term)) return undefined;
  const { operator, operands } = term;
  if (operator === "<=") return operands[1 - side] === x ? operands.find(isFixed) : undefined;
  if (operator === "not") {
    const negated = operands[0] as TermNode;
    const end = negated.operator === "<=" ? endOf(negated, 1 - side, x, isFixed) : undefined;
    return end === undefined ? undefined : add(end, side === LOW ? 1 : -1);
  }
  if (operator !== "and" && operator !== "or") return undefined;
  const ends = operands.flatMap((part) => endOf(part, side, x, isFixed) ?? []);
  if (operator === "and") return ends[0];
  return ends.length === operands.length ? ends.reduce(side === LOW ? min : max) : undefined;
}

/** The counting functions, by the youngest function in their shape, so that they are freed with it. */
const symbols = new WeakMap<object, Map<string, FunctionSymbol>>();

/** `term` is a condition, or a summand that is 0 or depends on x. */
function countWithin(low: Term, high: Term, x: Variable, term: Term): Term {
  if (!isNode(term)) return term ? lengthOf(low, high) : 0;
  const isFixed = fixedIn([term], x);
  const { text, parts, build } = shapeOf(term, [x], isFixed);
  const used = nodesOf([term], (node) => !isFixed(node)).flatMap(({ symbol }) => symbol ?? []);
  const byShape = symbols.getOrInsertComputed(used.sort((a, b) => b.id - a.id)[0] ?? symbols, () => new Map());
  const symbol = byShape.getOrInsertComputed(text, (): FunctionSymbol => {
    const parameters = [low, high, ...parts].map(sortOf);
    if (term.sort === "Int")
      return { ...functionSymbol("sum", parameters, "Int"), summand: (all, element) => build(all.slice(2), element) };
    return {
      ...functionSymbol("count", parameters, "Int", 0),
      member: ([from, to, ...rest], element) =>
        and(le(present(from), element), le(element, present(to)), build(rest, element)),
    };
  });
  return apply(symbol, [low, high, ...parts]);
}

interface Shape {
  /** Equal only for conditions that are equivalent if their parts are equal. */
  readonly text: string;
  readonly parts: readonly Term[];
  /** Takes its parts from the front of the list. */
  build(parts: Term[], element: Term): Term;
}

/** `names`: the counted variable, then the variables of the quantifiers around the term. */
function shapeOf(term: Term, names: readonly Term[], isFixed: IsFixed): Shape {
  if (!isNode(term) || isFixed(term))
    return { text: sortOf(term), parts: [term], build: (parts) => present(parts.shift()) };
  const index = names.lastIndexOf(term);
  if (index >= 0) return { text: `${term.sort}${index}`, parts: [], build: (_, element) => (index ? term : element) };
  const { operator, operands, symbol } = term;
  const isJunction = operator === "and" || operator === "or";
  const flat = (part: Term): Term[] =>
    isNode(part) && part.operator === operator && !isFixed(part) ? part.operands.flatMap(flat) : [part];
  const inner = operator === "forall" ? [...names, ...operands.slice(1)] : names;
  const shapes = (isJunction ? [...new Set(flat(term))] : operands).map((part) => shapeOf(part, inner, isFixed));
  if (isJunction || operator === "=") shapes.sort((a, b) => (a.text < b.text ? -1 : Number(a.text > b.text)));
  if (isJunction && shapes.length === 1) return present(shapes[0]);
  // With padding, the order of texts does not depend on how many terms earlier proofs have made.
  const head = symbol === undefined ? operator : String(symbol.id).padStart(16, "0");
  return {
    text: `(${head} ${shapes.map(({ text }) => text).join(" ")})`,
    parts: shapes.flatMap(({ parts }) => parts),
    build: (parts, element) =>
      rebuild(
        term,
        shapes.map(({ build }) => build(parts, element)),
      ),
  };
}
