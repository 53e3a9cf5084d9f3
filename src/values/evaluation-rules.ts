import type { Binder, Expr, Model, Pattern } from "../model/ir.js";
import { eachBinding, eachChild } from "../model/visit.js";
import { hasCollections } from "./domain.js";
import { cached, present } from "./value.js";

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

interface Summary {
  /** Numbers of the names from outside; undefined if the expression depends on the state. */
  readonly free: ReadonlySet<number> | undefined;
  /** Least number of nodes that are evaluated, with one iteration for each loop. */
  readonly nodes: number;
  readonly hasSites: boolean;
}

const NONE: ReadonlySet<number> = new Set();
const summaries = new WeakMap<Expr, Summary>();

/** True if the value of the expression is cached. An expression that only names another one is never cached itself. */
export function isEvaluatedOnce(expr: Expr, model: Model): boolean {
  switch (expr.kind) {
    case "call":
    case "builtin":
    case "set":
    case "seq":
    case "quantifier":
    case "the":
    case "filter":
    case "map":
    case "function":
    case "fold": {
      const { free, nodes } = summaryOf(expr, model);
      return free?.size === 0 && nodes >= MIN_CACHED_NODES;
    }
    default:
      return false;
  }
}

/** Returns the cache key of an expression: the same for all uses of a definition without parameters. */
export function sharedKey(expr: Expr, model: Model): Expr {
  if (expr.kind !== "call" || expr.arguments.length > 0) return expr;
  return sharedKey(present(model.definitions[expr.definition]).body, model);
}

/** True if evaluating the expression counts implications or quantifiers of claims (`Model.sites`). */
export function isCounted(expr: Expr, model: Model): boolean {
  return summaryOf(expr, model).hasSites;
}

/** Returns the numbers of the free names of an expression; undefined if it depends on the state. */
export function freeIn(expr: Expr, model: Model): ReadonlySet<number> | undefined {
  return summaryOf(expr, model).free;
}

function summaryOf(expr: Expr, model: Model): Summary {
  return cached(summaries, expr, () => summarise(expr, model));
}

function summarise(expr: Expr, model: Model): Summary {
  let free: Set<number> | undefined = new Set();
  let nodes = 1 + ownNodes(expr);
  let hasSites = (expr.kind === "quantifier" || expr.kind === "implies") && expr.site !== undefined;
  const include = (part: Summary): void => {
    nodes += part.nodes;
    hasSites ||= part.hasSites;
    if (part.free === undefined) free = undefined;
    else for (const number of part.free) free?.add(number);
  };
  if (isStateDependent(expr)) free = undefined;
  if (expr.kind === "binding") free?.add(expr.binding.number);
  eachChild(expr, (child) => include(summaryOf(child, model)));
  if (expr.kind === "call") {
    const { parameters, body } = present(model.definitions[expr.definition]);
    const inner = summaryOf(body, model);
    const own = new Set(parameters.map(({ number }) => number));
    include({ ...inner, free: inner.free && new Set([...inner.free].filter((number) => !own.has(number))) });
  }
  for (const number of namesBoundBy(expr)) free?.delete(number);
  return { free: free?.size === 0 ? NONE : free, nodes, hasSites };
}

function isStateDependent({ kind }: Expr): boolean {
  switch (kind) {
    case "variable":
    case "at":
    case "enabled":
    case "prime":
    case "always":
    case "eventually":
    case "until":
    case "leadsTo":
      return true;
    default:
      return false;
  }
}

function ownNodes(expr: Expr): number {
  switch (expr.kind) {
    case "quantifier":
    case "the":
    case "filter":
    case "map":
    case "function":
    case "fold":
      return LOOP_NODES;
    case "builtin":
      return expr.name === "powerset" || expr.name === "sum" ? LOOP_NODES : 0;
    default:
      return 0;
  }
}

/** Returns the numbers of the names that an expression binds for its parts. No number is bound twice. */
function namesBoundBy(expr: Expr): readonly number[] {
  const numbers: number[] = [];
  const add = (pattern: Pattern): void => eachBinding(pattern, ({ number }) => numbers.push(number));
  const addAll = (binders: readonly Binder[]): void => {
    for (const { patterns } of binders) for (const pattern of patterns) add(pattern);
  };
  switch (expr.kind) {
    case "let":
      add(expr.pattern);
      break;
    case "match":
      for (const { pattern } of expr.arms) add(pattern);
      break;
    case "quantifier":
    case "map":
    case "function":
      addAll(expr.binders);
      break;
    case "the":
    case "filter":
      addAll([expr.binder]);
      break;
    case "fold":
      addAll([expr.binder]);
      numbers.push(expr.accumulator.number);
      break;
    default:
  }
  return numbers;
}
