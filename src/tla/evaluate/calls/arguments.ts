import { EvaluationFault } from "../../../engine/transition-system.js";
import type { Expr } from "../../core.js";
import { cardinality, type Heap, isExplicit, UNSET, type Value } from "../../values/index.js";
import { INTERVAL, SET, TAG } from "../../values/nodes.js";
import { childrenOf, setsOf, traverse } from "../children.js";
import { lazy, value } from "../compile.js";
import { Cell, type Code, type Context, deferred, guarded } from "../context.js";
import type { Analysis } from "../facts.js";
import { formulaOf } from "../functions.js";
import { withParts } from "../membership/membership.js";
import { operatorOf } from "../membership/origins.js";
import { is, part, type Term } from "../scope.js";
import { bindingOf, isRecursiveCall, resolve } from "../unfold.js";

/*
 * The values of arguments, for pure-calls.ts. Passed by name, most are evaluated in full at their first use. But a
 * function constructor is evaluated key by key, and some sets only test elements. These are built only if that is
 * cheap and leaves no trace.
 */

/** The most keys or elements that are built although the operator may not use them. */
const MAX_UNASKED = 64;

const CONTAINERS: ReadonlySet<Expr["kind"]> = new Set(["apply", "tuple", "record"]);
/** These sets can be far larger than their operands. */
const LARGE_SETS = new Set(["subsets", "functionSet", "product", "recordSet"]);
const BASIC_MODULES = new Set(["Naturals", "Integers", "Sequences", "FiniteSets"]);

/** Returns the number of nested loops that a node stands for. */
export function loopsOf(expr: Expr, analysis: Analysis): number {
  const isRecursive = expr.kind === "call" && expr.target.kind === "definition" && analysis.isRecursive(expr.target);
  if (isRecursive || LARGE_SETS.has(operatorOf(expr))) return Number.POSITIVE_INFINITY;
  if ("binders" in expr) return expr.binders.length;
  return "binder" in expr || expr.kind === "lambda" ? 1 : 0;
}

/** False for constants, variables and bound names, and for their parts and tuples. Sites are keyed by these anyway. */
export function isComputed(given: Term, context: Context): boolean {
  if (context.run.analysis.isFixed(given)) return false;
  const term = resolve(given, context);
  if (is(term, "call")) return isRecursiveCall(term, context.run);
  return !CONTAINERS.has(term.expr.kind) || childrenOf(term.expr).some((each) => isComputed(part(term, each), context));
}

export function mayPass(argument: Term, context: Context): boolean {
  if (is(argument, "lambda") || context.run.analysis.isFixed(argument)) return false;
  const term = resolve(argument, context);
  if (is(term, "call") && bindingOf(term)?.kind === "cell") return false;
  const formula = formulaOf(argument, context);
  return formula === undefined || intervalsOfCheapBody(formula, context) !== undefined;
}

/**
 * Returns the intervals in the body of a constructor or a filter, if it has at most one loop and cannot warn. They are
 * constants. If they are small, the time of the body is linear in the values that it reads.
 */
function intervalsOfCheapBody(whole: Term, { run }: Context): Term[] | undefined {
  const { analysis } = run;
  const ranges = childrenOf(whole.expr).slice(0, -1);
  const intervals: Term[] = [];
  let loops = 0;
  let isCheap = true;
  traverse(whole, run, (term, mayEnter) => {
    const { expr } = term;
    if (term === whole || (term.scope.outer === whole.scope && ranges.includes(expr))) return term === whole;
    loops += isRecursiveCall(term, run) ? Number.POSITIVE_INFINITY : loopsOf(expr, analysis);
    if (operatorOf(expr) === "..") intervals.push(term);
    const isBasic = expr.kind === "native" ? BASIC_MODULES.has(expr.module) : expr.kind !== "except";
    isCheap &&= mayEnter && isBasic && loops <= 1;
    return isCheap;
  });
  return isCheap && intervals.every((each) => analysis.isFixed(each)) ? intervals : undefined;
}

/**
 * Returns lists of sets. If the product of each list is small, so is the work of building the term. Undefined if no
 * sets bound that work.
 */
function boundsOf(term: Term, context: Context): Term[][] | undefined {
  const whole = formulaOf(term, context) ?? withParts(term, context, true);
  if (whole === undefined) return [[term]];
  const { expr } = whole;
  if (operatorOf(expr) === "functionSet") return undefined;
  const sets = expr.kind === "binary" ? childrenOf(expr) : setsOf("binder" in expr ? [expr.binder] : expr.binders);
  const operands = sets.map((set) => part(whole, set));
  const ofOperands = expr.kind === "function" ? [[operands]] : operands.map((each) => boundsOf(each, context));
  const intervals = expr.kind === "binary" ? [] : intervalsOfCheapBody(whole, context);
  const all = [...ofOperands, intervals?.map((each) => [each])];
  return all.every((each) => each !== undefined) ? all.flat() : undefined;
}

function listedSize(heap: Heap, set: Value): number {
  const tag = heap.header(set) & TAG;
  return tag === SET || tag === INTERVAL ? cardinality(heap, set) : Number.POSITIVE_INFINITY;
}

/** The code returns `UNSET` if the term is large, may break symmetry, or needs an argument of an outer call. */
function builtUnasked(term: Term, context: Context): Code {
  const { heap, watch } = context.run;
  const bounds = boundsOf(term, context)?.map((sets) => sets.map((set) => lazy(set, context)));
  if (bounds === undefined) return () => UNSET;
  const isSmall = (sets: readonly Code[]): boolean =>
    sets.reduce((size, set) => size * listedSize(heap, set()), 1) <= MAX_UNASKED;
  const code = value(term, context);
  return () => {
    const [events, cause] = [watch?.events, watch?.cause];
    try {
      const found = bounds.every(isSmall) ? code() : UNSET;
      return watch?.events === events ? found : UNSET;
    } catch (thrown) {
      if (thrown instanceof Cell) return UNSET;
      throw thrown;
    } finally {
      if (watch !== undefined && watch.events !== events) {
        Object.assign(watch, { events, cause });
        // The reads so far would repeat the event.
        context.memo?.memo.spoil();
      }
    }
  };
}

/** Compiles an argument that the operator is about to use. The code returns `UNSET` if it has to pass by name. */
export function wholeValue(argument: Term, context: Context): Code {
  const { run } = context;
  const isUsedInPart = (formulaOf(argument, context) ?? withParts(argument, context, true)) !== undefined;
  const described = isUsedInPart ? undefined : lazy(argument, context);
  const built = deferred(() => guarded(run, argument.expr.span, builtUnasked(argument, context)));
  return () => {
    try {
      const found = described?.();
      return found !== undefined && isExplicit(run.heap, found) ? found : built();
    } catch (error) {
      // The failing part may be unused, or the operator may catch the error.
      if (error instanceof EvaluationFault) return UNSET;
      throw error;
    }
  };
}

/** Throws the cell if it is empty. */
export function demanding(cell: Cell): Code {
  return () => {
    if (cell.value === UNSET) throw cell;
    return cell.value;
  };
}
