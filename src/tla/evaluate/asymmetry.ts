import type { Span } from "../../core/base/source.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import type { ExprNode } from "../core.js";
import type { Native } from "../library/index.js";
import { isPlainFunction } from "../values/drafts.js";
import { domainOf, type Heap, indexIn, isStorable, UNSET, type Value, valueAt } from "../values/index.js";
import { INHERITED, INTERVAL, TAG } from "../values/nodes.js";
import type { Code, Runtime } from "./context.js";
import type { Term } from "./scope.js";

/* Counts the events by which an evaluation may tell permuted model values apart: see engine/checked-machine.ts. */

export interface AsymmetryWatch {
  /** Uses of a permuted model value by its name, and results that depend on the order of such values. */
  events: number;
  /** The expression of the latest event that no kept result has repeated. */
  cause: Span | undefined;
  /** How many times the evaluation in progress is being repeated, in other orders or images. */
  repeats: number;
  readonly permutations: number;
  /** Returns the elements of a storable set in each other order in which their images are sorted. */
  otherOrders(set: Value): readonly (readonly Value[])[];
  /** True if some permutation changes the storable value. */
  isMoved(value: Value): boolean;
  /** True if `(CHOOSE …).f` is no event as long as all candidates have the same `f`. */
  readonly comparesFields: boolean;
}

export function countEvent(watch: AsymmetryWatch, cause: Span): void {
  watch.events += 1;
  watch.cause = cause;
}

export function mayHaveModelValues(heap: Heap, value: Value): boolean {
  const header = heap.header(value);
  return (header & INHERITED) !== 0 && (header & TAG) !== INTERVAL;
}

/** The native operators whose results do not depend on the order or the names of model values. */
const SYMMETRIC_MODULES = new Set(["Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "Relation"]);
const SYMMETRIC_OPERATORS = new Set(
  `:> @@ Permutations SortSeq Assert TLCEval Range IsInjective kSubset SetToSeqs SeqOf Contains IsPrefix FoldLeft
   FoldRight LongestCommonPrefix SelectInSubSeq SelectLastInSubSeq ApaFoldSeqLeft IndexFirstSubSeq
   ReplaceFirstSubSeq ReplaceAllSubSeqs SimplePath AreConnectedIn IsStronglyConnected ConnectedComponents`.split(/\s+/),
);

export function isSymmetricNative(module: string, name: string): boolean {
  return SYMMETRIC_MODULES.has(module) || SYMMETRIC_OPERATORS.has(name);
}

/** Any other operator counts an event if it receives or returns a model value. */
export function watchedNative(
  { module, name, span }: ExprNode<"native">,
  found: Native,
  { watch, heap }: Runtime,
): Native {
  if (watch === undefined || isSymmetricNative(module, name)) return found;
  const isSuspect = (value: unknown): boolean => typeof value === "number" && mayHaveModelValues(heap, value);
  return {
    ...found,
    run: (context, ...args) => {
      const result = found.run(context, ...args);
      if (isSuspect(result) || args.some(isSuspect)) countEvent(watch, span);
      return result;
    },
  };
}

/** True if the text of a constant term alone gives its value. Otherwise an image of the state has another one there. */
export function isClosed({ expr, scope }: Term, { analysis }: Runtime): boolean {
  return !analysis.hasFree(expr, "parameter") && scope.module === scope.module.root;
}

/** Like `folded`. Each use repeats the events, unless no permutation changes the term or its value. */
export function watchedConstant(term: Term, code: Code, run: Runtime, watch: AsymmetryWatch): Code {
  let known = UNSET;
  let hasEvent = false;
  return () => {
    if (known === UNSET) {
      const { events: before, cause } = watch;
      known = code();
      const isHarmless =
        watch.events === before || (isClosed(term, run) && isStorable(run.heap, known) && !watch.isMoved(known));
      hasEvent = !isHarmless;
      watch.events = before;
      watch.cause = cause;
    }
    if (hasEvent) countEvent(watch, term.expr.span);
    return known;
  };
}

/** Returns the field of a finite record, or `UNSET` if there is none. */
export function fieldOf(heap: Heap, record: Value, name: Value): Value {
  const index = isPlainFunction(heap, record) ? indexIn(heap, domainOf(heap, record), name) : -1;
  return index < 0 ? UNSET : valueAt(heap, record, index);
}

/**
 * Returns a test of whether a `CHOOSE` has several candidates, and a permutation changes one of them.
 *
 * @param search visits each element of the set that satisfies the condition, until `visit` returns false
 * @param partOf returns all that is used of a candidate, or `UNSET`. Candidates with the same part count as one.
 */
export function watchedChoice(
  heap: Heap,
  watch: AsymmetryWatch,
  search: (visit: (found: Value) => boolean) => () => boolean,
  partOf: (found: Value) => Value,
) {
  let count = 0;
  let last = UNSET;
  let isAnyMoved = false;
  let since = heap.now;
  const isUnambiguous = search((found) => {
    isAnyMoved ||= watch.isMoved(found);
    const part = partOf(found);
    if (part === UNSET || part !== last) count += 1;
    last = heap.held(part, since);
    return count < 2 || !isAnyMoved;
  });
  const onFault = (): boolean => false;
  return (): boolean => {
    // The condition may call this `CHOOSE` again.
    const outerCount = count;
    const wasAnyMoved = isAnyMoved;
    const outerLast = last;
    const outerSince = since;
    since = heap.now;
    count = 0;
    last = UNSET;
    isAnyMoved = false;
    const isAmbiguous = !catchFault(isUnambiguous, onFault);
    count = outerCount;
    last = outerLast;
    since = outerSince;
    isAnyMoved = wasAnyMoved;
    return isAmbiguous;
  };
}
