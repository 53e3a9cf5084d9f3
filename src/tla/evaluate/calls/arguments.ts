import { present } from "../../../core/base/present.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { bindersOf, childrenOf, setsOf } from "../../expressions.js";
import { cardinality, FALSE, type Heap, isExplicit, UNSET, type Value } from "../../values/index.js";
import { INTERVAL, SET, TAG } from "../../values/nodes.js";
import { keyPattern } from "../binders.js";
import { traverse } from "../children.js";
import { lazy, value } from "../compile.js";
import { Cell, type Code, type Context, deferred, Frame } from "../context.js";
import type { Analysis } from "../facts.js";
import { formulaOf } from "../functions.js";
import { withParts } from "../membership/membership.js";
import { operatorOf } from "../membership/origins.js";
import { is, part, type Term, type TermOf } from "../scope.js";
import { maySite, valueSite } from "../sites.js";
import { bindingOf, isRecursiveCall, resolve } from "../unfold.js";

/*
 * The values of arguments, for pure-calls.ts. Passed by name, most are evaluated in full at their first use. But a
 * function constructor is evaluated key by key. It is built only if that is cheap and leaves no trace.
 */

/** The most keys or elements that are built although the operator may not use them. */
const MAX_UNASKED = 64;
/** Bounds the nodes of an argument that are looked at. */
const MAX_VISITED = 256;

/** Is thrown instead of a warning, so that no site keeps a result without its warning. */
export const UNASKED_WARNING = Symbol("unasked warning");

const CONTAINERS: ReadonlySet<Expr["kind"]> = new Set(["apply", "tuple", "record"]);
/** These sets can be far larger than their operands. */
const LARGE_SETS = new Set(["subsets", "functionSet", "product", "recordSet"]);
const BASIC_MODULES = new Set(["Naturals", "Integers", "Sequences", "FiniteSets"]);

/** Returns the number of nested loops that a node stands for. */
export function loopsOf(expr: Expr, analysis: Analysis): number {
  const isRecursive = expr.kind === "call" && expr.target.kind === "definition" && analysis.isRecursive(expr.target);
  if (isRecursive || LARGE_SETS.has(operatorOf(expr))) return Number.POSITIVE_INFINITY;
  return expr.kind === "lambda" ? 1 : bindersOf(expr).length;
}

/** False for constants, variables and bound names, and for their parts and tuples. Sites are keyed by these anyway. */
export function isComputed(given: Term, context: Context, budget = { left: MAX_VISITED }): boolean {
  if (budget.left-- <= 0 || context.run.analysis.isFixed(given)) return false;
  const term = resolve(given, context);
  if (is(term, "call")) return isRecursiveCall(term, context.run);
  if (!CONTAINERS.has(term.expr.kind)) return true;
  return childrenOf(term.expr).some((each) => isComputed(part(term, each), context, budget));
}

export function mayPass(argument: Term, context: Context): boolean {
  if (is(argument, "lambda") || context.run.analysis.isFixed(argument)) return false;
  const term = resolve(argument, context);
  if (is(term, "call") && bindingOf(term)?.kind === "cell") return false;
  const formula = formulaOf(argument, context);
  return formula === undefined || (maySite(argument, context) && intervalsOfCheapBody(formula, context) !== undefined);
}

/**
 * Returns the intervals in the body of a constructor, if it has at most one loop. They are constants.
 * If they are small, the time of the body is linear in the values that it reads.
 */
function intervalsOfCheapBody(formula: TermOf<"function">, context: Context): Term[] | undefined {
  const { run } = context;
  const { scope } = keyPattern(formula, { ...context, frame: new Frame() });
  const intervals: Term[] = [];
  let visited = 0;
  let loops = 0;
  let isCheap = true;
  traverse({ expr: formula.expr.body, scope }, run, (term) => {
    const { expr } = term;
    loops += isRecursiveCall(term, run) ? Number.POSITIVE_INFINITY : loopsOf(expr, run.analysis);
    // Each can double a length.
    if (operatorOf(expr) === "\\o") loops += 1;
    if (operatorOf(expr) === "..") intervals.push(term);
    const isBasic = expr.kind !== "native" || BASIC_MODULES.has(expr.module);
    isCheap &&= ++visited <= MAX_VISITED && isBasic && loops <= 1;
    return isCheap;
  });
  return isCheap && intervals.every((each) => run.analysis.isFixed(each)) ? intervals : undefined;
}

function listedSize(heap: Heap, set: Value): number {
  const tag = heap.header(set) & TAG;
  return tag === SET || tag === INTERVAL ? cardinality(heap, set) : Number.POSITIVE_INFINITY;
}

/** The code returns `FALSE` if the function is large, warns, may break symmetry, or demands an outer argument. */
function builtUnasked(argument: Term, formula: TermOf<"function">, context: Context): Code {
  const { run } = context;
  const { heap, watch, analysis } = run;
  const { memo } = present(context.memo);
  const ranges = setsOf(formula.expr.binders).map((set) => lazy(part(formula, set), context));
  const intervals = present(intervalsOfCheapBody(formula, context)).map((each) => deferred(() => lazy(each, context)));
  // An infinite function in a bound name hides its body.
  const inputs = [...analysis.cellsOf([argument])];
  const isSmall = (): boolean =>
    ranges.reduce((size, set) => size * listedSize(heap, set()), 1) <= MAX_UNASKED &&
    intervals.every((set) => listedSize(heap, set()) <= MAX_UNASKED);
  const code = deferred(() => value(argument, context));
  return () => {
    const [events, cause] = [watch?.events, watch?.cause];
    run.unasked += 1;
    try {
      const found = memo.arePlain(inputs) && isSmall() ? code() : FALSE;
      return watch?.events === events ? found : FALSE;
    } catch (thrown) {
      if (thrown instanceof Cell || thrown === UNASKED_WARNING) return FALSE;
      throw thrown;
    } finally {
      run.unasked -= 1;
      if (watch !== undefined) Object.assign(watch, { events, cause });
    }
  };
}

/** Makes `builtUnasked` one read. Otherwise a tree would evaluate its entries in other states, with their warnings. */
function asOneRead(argument: Term, formula: TermOf<"function">, context: Context): Code {
  const { memo } = present(context.memo);
  const site = valueSite(argument, context, (_, own) => builtUnasked(argument, formula, own), true);
  return () => {
    const found = memo.valueOf(site);
    return found === FALSE ? UNSET : found;
  };
}

/** Compiles an argument that the operator is about to use. The code returns `UNSET` if it has to pass by name. */
export function wholeValue(argument: Term, context: Context): Code {
  const { heap } = context.run;
  const formula = formulaOf(argument, context);
  const code = formula === undefined ? lazy(argument, context) : asOneRead(argument, formula, context);
  return () => {
    try {
      const found = code();
      return isExplicit(heap, found) ? found : UNSET;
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

/**
 * If a set is an argument that `\in` tests part by part, returns code that throws its binding. The call then passes it
 * by name: the whole set could be huge, and would not have the same errors.
 */
export function demandingName(set: Term, context: Context): (() => never) | undefined {
  const term = resolve(set, context);
  const binding = is(term, "call") ? bindingOf(term) : undefined;
  const argument = binding?.kind === "cell" ? binding.argument : undefined;
  if (argument === undefined || withParts(argument, context, true) === undefined) return undefined;
  return () => {
    throw binding;
  };
}
