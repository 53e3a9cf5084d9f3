import { present } from "../../base/present.js";
import { type Component, callGraphOf } from "../analysis/call-graph.js";
import { ownLevelOf } from "../analysis/levels.js";
import { BUILTIN_TRAITS } from "../builtin-traits.js";
import type { Binding, Expr, Model } from "../ir.js";
import { allParts, childrenOf, hasPart, namesBoundBy } from "../visit.js";
import { hasCollections } from "./domain.js";

/*
 * Rules for when, and how often, an expression is evaluated. They decide which error is found first, so both engines
 * follow them.
 */

/** True if the elements of a set are produced one by one, and not all evaluated before the first is used. */
export function isLazy(set: Expr, model: Model): boolean {
  switch (set.kind) {
    case "domain":
      return hasCollections(set.of);
    case "builtin":
      return set.name === "powerset";
    case "filter":
      return isLazy(set.binder.set, model);
    case "call":
      return isLazy(present(model.definitions[set.definition]).body, model);
    default:
      return false;
  }
}

/*
 * An expression that depends neither on the state nor on a name from outside has one value, or one error. Both engines
 * evaluate it when it is first reached and cache the result, if that saves more than the look-up costs.
 */

/** Evaluating fewer nodes than this is cheaper than a cache look-up. */
const MIN_CACHED_NODES = 12;
/** Number of nodes that a loop counts for, in addition to those in it. */
const LOOP_NODES = MIN_CACHED_NODES;

/** Facts about an expression, with definitions expanded. The first three give its level, as in TLA+. */
export interface Summary {
  /** True if the value depends on the state or the step. */
  readonly isFlexible: boolean;
  /** True if the value depends on the state after a step. */
  readonly isStep: boolean;
  readonly isTemporal: boolean;
  /** Numbers of the names from outside; undefined if the expression depends on the state. */
  readonly free: ReadonlySet<number> | undefined;
  /** Least number of nodes that are evaluated, with one iteration for each loop. */
  readonly nodes: number;
  /** True if evaluation counts implications or quantifiers of claims (`Model.sites`). */
  readonly hasSites: boolean;
  /** True if evaluation may reach a `recursiveCall`. */
  readonly hasRecursion: boolean;
}

const LOOPS = new Set<Expr["kind"]>(["quantifier", "the", "filter", "map", "function", "fold"]);
const CACHEABLE = new Set<Expr["kind"]>(["call", "builtin", "set", "seq", "entries", ...LOOPS]);

const NONE: ReadonlySet<number> = new Set();
const summaries = new WeakMap<Expr, Summary>();

/** True if the value of the expression is cached. An expression that only names another one is never cached itself. */
export function isEvaluatedOnce(expr: Expr, model: Model): boolean {
  if (!CACHEABLE.has(expr.kind)) return false;
  const { free, nodes, hasRecursion } = summaryOf(expr, model);
  // Whether a recursive call exceeds the limit depends on the calls that are in progress around it.
  if (hasRecursion && callGraphOf(model).belowRecursion.has(expr)) return false;
  return free?.size === 0 && nodes >= MIN_CACHED_NODES;
}

/** Returns the cache key of an expression: the same for all uses of a definition without parameters. */
export function sharedKey(expr: Expr, model: Model): Expr {
  if (expr.kind !== "call" || expr.arguments.length > 0) return expr;
  return sharedKey(present(model.definitions[expr.definition]).body, model);
}

export function summaryOf(expr: Expr, model: Model): Summary {
  return summaries.get(expr) ?? summaries.getOrInsertComputed(expr, () => summarise(expr, model));
}

export function isLoop(expr: Expr): boolean {
  return LOOPS.has(expr.kind) || (expr.kind === "builtin" && BUILTIN_TRAITS[expr.name].isLoop);
}

function summarise(expr: Expr, model: Model): Summary {
  const called = expr.kind === "call" ? present(model.definitions[expr.definition]) : undefined;
  const parts = childrenOf(expr).map((child) => summaryOf(child, model));
  if (called !== undefined) parts.push(summaryOf(called.body, model));
  if (expr.kind === "recursiveCall") parts.push(summaryOfComponent(expr.definition, model));
  // The outcome is the last part.
  const ofOwnStep = expr.kind === "enabled" && expr.outcome ? parts.slice(0, -1) : parts;
  const level = ownLevelOf(expr);
  const isFlexible = level === "state" || level === "step" || parts.some((part) => part.isFlexible);
  const isTemporal = level === "temporal" || parts.some((part) => part.isTemporal);
  const free = new Set(parts.flatMap((part) => [...(part.free ?? [])]));
  if (expr.kind === "binding") free.add(expr.binding.number);
  for (const { number } of called?.parameters ?? namesBoundBy(expr)) free.delete(number);
  return {
    isFlexible,
    isTemporal,
    isStep: level === "step" || ofOwnStep.some((part) => part.isStep),
    free: isFlexible || isTemporal ? undefined : free.size === 0 ? NONE : free,
    nodes: parts.reduce((sum, part) => sum + part.nodes, isLoop(expr) ? 1 + LOOP_NODES : 1),
    hasSites: ("site" in expr && expr.site !== undefined) || parts.some((part) => part.hasSites),
    hasRecursion: parts.some((part) => part.hasRecursion),
  };
}

const componentSummaries = new WeakMap<Component, Summary>();

/** Summarises all that a recursive call may evaluate. It counts as a loop. */
function summaryOfComponent(definition: number, model: Model): Summary {
  return componentSummaries.getOrInsertComputed(present(callGraphOf(model).componentOf.get(definition)), () => {
    const has = (isSought: (part: Expr) => boolean): boolean =>
      hasPart(present(model.definitions[definition]).body, model.definitions, isSought);
    const isFlexible = has((part) => ownLevelOf(part) !== "constant");
    const hasSites = has((part) => "site" in part && part.site !== undefined);
    const free = isFlexible ? undefined : NONE;
    return { isFlexible, isStep: false, isTemporal: false, free, nodes: LOOP_NODES, hasSites, hasRecursion: true };
  });
}

/** Returns the names that occur in an expression, without those in definitions. */
export function namesIn(expr: Expr): readonly Binding[] {
  return [...new Set(allParts(expr, []).flatMap((part) => (part.kind === "binding" ? part.binding : [])))];
}

/** Returns the names that occur in an expression and are bound outside it. */
export function freeNamesIn(expr: Expr): readonly Binding[] {
  const bound = allParts(expr, []).flatMap(namesBoundBy);
  const inner = new Set(bound.map(({ number }) => number));
  return namesIn(expr).filter(({ number }) => !inner.has(number));
}
