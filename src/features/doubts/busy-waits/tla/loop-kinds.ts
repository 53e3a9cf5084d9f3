/* Finds which processes of an algorithm touch a variable, and so which of them can open the exit of a loop. */
import { closureOf } from "../../../../core/base/closure.js";
import type { Declaration, Expr, Spec } from "../../../../tla/core.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import type { Branch } from "../../../../tla/reduce/branch-tree.js";
import type { ControlFlow } from "../../../../tla/reduce/control-flow.js";
import { variablesIn } from "../../../../tla/reduce/patterns.js";
import { Uses } from "../../../../tla/reduce/uses.js";
import type { Edge } from "./wait-loops.js";

export function assignmentsOf({ conjuncts }: Branch) {
  return conjuncts.flatMap((each) => (each.kind === "assign" ? [each] : []));
}

/** Leaves out assertions, and the test of the label. */
function testsOf({ conjuncts }: Edge): Expr[] {
  const isAssertion = (expr: Expr): boolean => expr.kind === "call" && expr.target.name === "Assert";
  return conjuncts.slice(1).flatMap((each) => (each.kind === "test" && !isAssertion(each.expr) ? each.expr : []));
}

/** Returns the variables that the expressions depend on, also through the assignments of the edges. */
function sliceOf(exprs: readonly Expr[], edges: readonly Edge[]): ReadonlySet<Declaration> {
  const assignments = edges.flatMap(assignmentsOf);
  return closureOf(variablesIn(exprs), (read) =>
    variablesIn(assignments.flatMap(({ variable, value }) => (variable === read ? value : []))),
  );
}

/** Returns the variables that the edges compute from their old values. */
function countsIn(edges: readonly Edge[]): readonly Declaration[] {
  return edges.flatMap(assignmentsOf).flatMap(({ variable, value }) => {
    const isSum = (expr: Expr): boolean =>
      expr.kind === "call" &&
      variablesIn(expr.args).includes(variable) &&
      [...reachedFrom([expr])].some((each) => each.kind === "call" && ["+", "-"].includes(each.target.name));
    return [...reachedFrom([value])].some(isSum) ? variable : [];
  });
}

/** Returns the variables of which an edge uses more than the entry of its process. */
function foreignTo(edge: Edge, { variables }: Spec): ReadonlySet<Declaration> {
  return new Uses(edge, { ...edge.action, members: edge.action.key }, variables).shared;
}

/** Returns the globals that are statistics, or of which only one process touches each entry. */
export function unsharedGlobalsOf(
  shared: readonly Declaration[],
  edges: readonly Edge[],
  { others }: ControlFlow,
  spec: Spec,
): readonly Declaration[] {
  const exprsOf = ({ conjuncts }: Branch): Expr[] => conjuncts.flatMap((each) => ("expr" in each ? each.expr : []));
  const outside = [...others.values()].flat().flatMap(exprsOf);
  const properties = spec.properties.map(({ expr }) => expr);
  const steering = sliceOf([...edges.flatMap(testsOf), ...outside, ...properties], edges);
  const statistics = countsIn(edges).filter((variable) => !steering.has(variable));
  const uses = edges.map((edge) => ({ edge, all: variablesIn(exprsOf(edge)), foreign: foreignTo(edge, spec) }));
  const isOwn = (variable: Declaration): boolean => {
    const users = uses.filter(({ all }) => all.includes(variable));
    const isSingle = users.every(({ edge }) => !edge.action.members && edge.routine === users[0]?.edge.routine);
    return (
      !variablesIn(outside).includes(variable) && (isSingle || !users.some(({ foreign }) => foreign.has(variable)))
    );
  };
  const assigned = new Set(edges.flatMap(assignmentsOf).map(({ variable }) => variable));
  return shared.filter((each) => assigned.has(each) && (statistics.includes(each) || isOwn(each)));
}

export interface LoopKind {
  /** The edges that stay in the loop, and those of the procedures that they call. */
  readonly rounds: readonly Edge[];
  readonly counts: boolean;
  /** True if the exit depends on a count of the loop. */
  readonly isOpenedByCount: boolean;
  /** True if the exit depends on something that another process or member changes. */
  readonly isOpenedByOther: boolean;
}

export function kindOfLoop(
  { routine, rounds, exits }: Pick<Edge, "routine"> & Record<"rounds" | "exits", readonly Edge[]>,
  edges: readonly Edge[],
  spec: Spec,
): LoopKind {
  const code = [...rounds, ...exits];
  const slice = sliceOf(exits.flatMap(testsOf), code);
  const counts = countsIn(rounds);
  // If the loop sets its own flag, as in `got := TRUE`, each of its tests may decide whether it gets there.
  const setsFlag = rounds
    .flatMap(assignmentsOf)
    .some(({ variable }) => slice.has(variable) && !counts.includes(variable));
  const read = setsFlag ? sliceOf(code.flatMap(testsOf), code) : slice;
  const isOfOther = (edge: Edge, variable: Declaration): boolean =>
    (edge.routine !== routine || edge.action.members !== undefined) &&
    [edge, ...code].some((each) => foreignTo(each, spec).has(variable));
  return {
    rounds,
    counts: counts.length > 0,
    isOpenedByCount: counts.some((variable) => slice.has(variable)),
    isOpenedByOther: edges.some((edge) =>
      assignmentsOf(edge).some(({ variable }) => read.has(variable) && isOfOther(edge, variable)),
    ),
  };
}
