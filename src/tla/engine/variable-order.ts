import type { Expr } from "../core.js";
import { is, part, type Term } from "../evaluate/index.js";
import { placeOf, resolve } from "../evaluate/unfold.js";
import type { Machine } from "./machine.js";
import { openBodyOf } from "./vacuity/constant-flow.js";

/*
 * The order in which the variables of a state select its representative (orbits.ts). Any order gives the same orbits.
 * But if a set of messages comes first, nearly each step selects another permutation, and so builds an image of that
 * set. Small variables seldom change the permutation. So those that `Init` leaves empty come last.
 */

/** Definitions that use each other can have exponentially many conjuncts. */
const MAX_VISITED = 1000;

/**
 * Returns the indices of all variables, or undefined if they keep the order of their declarations.
 *
 * @param stored that of a stored search: see `RepresentativeChoice`
 */
export function variableOrderOf(machine: Machine, stored?: readonly number[]): readonly number[] | undefined {
  // The key of a view has an order of its own.
  if (machine.spec.view !== undefined) return undefined;
  const order = stored ?? byEmptiness(machine);
  const isDeclared = order.length !== machine.spec.variables.length || order.every((variable, at) => variable === at);
  return isDeclared ? undefined : order;
}

function byEmptiness({ spec, behaviour, evaluator }: Machine): readonly number[] {
  const context = evaluator.plainContext();
  const late = new Set<number>();
  let visited = 0;
  const visit = (given: Term): void => {
    if (++visited > MAX_VISITED) return;
    const term = resolve(given, context);
    const { expr } = term;
    if (expr.kind === "and") for (const item of expr.items) visit(part(term, item));
    if (is(term, "exists")) visit(openBodyOf(term));
    if (expr.kind !== "binary" || expr.operator !== "equal") return;
    const place = placeOf(resolve(part(term, expr.left), context), context);
    if (place !== undefined && isEmpty(resolve(part(term, expr.right), context).expr)) late.add(place.index);
  };
  for (const term of behaviour?.initial ?? []) visit(term);
  return [...spec.variables.keys()].sort((a, b) => Number(late.has(a)) - Number(late.has(b)));
}

function isEmpty(value: Expr): boolean {
  if (value.kind === "function") return value.binders.some(({ set }) => set !== undefined && isEmpty(set));
  return (value.kind === "set" || value.kind === "tuple") && value.items.length === 0;
}
