import { isStackOverflow } from "../../../core/base/limits.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Declaration } from "../../core.js";
import { OutOfCredit } from "../../values/heap.js";
import { TRUE, UNSET } from "../../values/index.js";
import { action, type Goal } from "../actions.js";
import { UNASKED_WARNING } from "../calls/arguments.js";
import { conjunctsOf } from "../conjuncts.js";
import { type Context, deferred, type Step } from "../context.js";
import type { Term } from "../scope.js";
import { Trait } from "../summary.js";

/*
 * Tests each condition of `Init` as soon as its variables have values: see docs/internals/tla-evaluation.md. The
 * conjuncts still run in their order. A false early test only skips those before it, and only if they have run without
 * an error on the values that they read. So the states, errors and warnings are those of TLC's order.
 *
 * Position p lies before conjunct p. In `Init == a \in S /\ b \in T /\ P(a)`, the variable `a` has a value from
 * position 1 on, which is its *source*. That of `b` is 2. The *home* of a conjunct is the last source of its variables.
 * So `P(a)` has the home 1, and can be tested there, before the loop over `T`.
 *
 * A *pass* is one arrival at a position: position 1 has one for each value of `a`. Passes are numbered, because a
 * scratch heap reuses the ids of values.
 */

/** Nothing is tested early before this many passes. */
const PLAIN_PASSES = 1000;
/** The most `Heap.effort` of an early test. The conjuncts before it may be there to keep it short. */
const MAX_EFFORT = 10_000;
/** All runs of a test together may exceed that by this much, as when they evaluate a constant. */
const SPARE_EFFORT = 300_000;

interface Conjunct {
  readonly term: Term;
  /** For each of its variables, the position after the first conjunct that names it. */
  readonly sources: readonly number[];
  /** The last of those. From there on, it is only a test. */
  readonly home: number;
  readonly test: () => boolean | undefined;
  /** The result of `test`, and the pass of `home` that it belongs to. */
  truth?: boolean | undefined;
  testedIn?: number;
}

/** A test at an earlier position. */
interface EarlyTest {
  readonly conjunct: Conjunct;
  /** The last position before which the skipped conjuncts read a variable. */
  readonly source: number;
  /** The pass of `source` in which they have run without an error. */
  clearedIn?: number;
}

/** Compiles a conjunction of `Init`. Undefined if it has no condition that can be tested earlier. */
export function withEarlyTests(terms: readonly Term[], context: Context, goal: Goal, last: Step): Step | undefined {
  const { analysis, indices } = context.run;
  const { isListing, state } = goal;
  if (isListing === undefined) return undefined;
  const sourceOf = new Map<Declaration, number>();
  const conjuncts = terms
    .flatMap((term) => conjunctsOf(term, context, 0))
    .map((term, at): Conjunct => {
      const test = earlyTest(term, context, goal, sourceOf.size === indices.size);
      const variables = analysis.variablesOf(term);
      for (const variable of variables) sourceOf.getOrInsert(variable, at + 1);
      const sources = [...variables].map((variable) => sourceOf.get(variable) ?? 0);
      return { term, sources, home: Math.max(0, ...sources), test };
    });
  const isSource = (at: number): boolean => at === 0 || conjuncts[at - 1]?.home === at;
  const tests = conjuncts.map((_, at) => (isSource(at) ? testsAt(at, conjuncts, context) : []));
  if (tests.every(({ length }) => length === 0) || isSwitchedOff("early-tests")) return undefined;

  const passes = conjuncts.map(() => 0);
  let count = 0;
  /** True once a conjunct has named a variable without giving it a value. */
  let isIrregular = false;
  const firstFalse = (own: readonly EarlyTest[]): EarlyTest | undefined => {
    for (const each of own) {
      const { conjunct } = each;
      if (conjunct.testedIn !== passes[conjunct.home]) conjunct.truth = conjunct.test();
      conjunct.testedIn = passes[conjunct.home] as number;
      if (conjunct.truth !== true) return conjunct.truth === false ? each : undefined;
    }
    return undefined;
  };
  return conjuncts.reduceRight((later, { term }, at): Step => {
    const rest = action(term, context, goal, later);
    if (!isSource(at)) return rest;
    const named = [...sourceOf].flatMap(([variable, source]) => (source === at ? (indices.get(variable) ?? []) : []));
    return () => {
      passes[at] = ++count;
      for (const index of named) isIrregular ||= state.values[index] === UNSET;
      const isPlain = isIrregular || count <= PLAIN_PASSES || !isListing();
      const failed = isPlain ? undefined : firstFalse(tests[at] as EarlyTest[]);
      if (failed === undefined) return rest();
      const pass = passes[failed.source] as number;
      if (failed.clearedIn !== pass && !rest()) return false;
      failed.clearedIn = pass;
      return true;
    };
  }, last);
}

/** Returns the conjuncts that can be tested at a position, if one of them comes after a conjunct that cannot. */
function testsAt(at: number, conjuncts: readonly Conjunct[], { run: { analysis } }: Context): readonly EarlyTest[] {
  const tests: EarlyTest[] = [];
  let source: number | undefined;
  let count = 0;
  for (const conjunct of conjuncts.slice(at)) {
    const { term, sources, home } = conjunct;
    if (analysis.hasEffect(term) || (analysis.facts(term).traits & Trait.ownData) !== 0) break;
    if (home > at) source = Math.max(source ?? 0, ...sources.filter((each) => each <= at));
    else tests.push({ conjunct, source: source ?? 0 });
    if (source !== undefined) count = tests.length;
  }
  return tests.slice(0, count);
}

/**
 * Returns code for the truth of a conjunct: undefined after an error, a warning or too much effort.
 *
 * @param isSolved true if all variables have values at its own place. Otherwise it branches there, and so it does here.
 */
function earlyTest(term: Term, context: Context, { level, countsWitnesses }: Goal, isSolved: boolean) {
  const { run } = context;
  const { heap } = run;
  const state = { id: -1, values: Int32Array.of(isSolved ? TRUE : UNSET) };
  let solutions = 0;
  let isTooLong = false;
  let spare = SPARE_EFFORT;
  const code = deferred(() => action(term, context, { state, level, countsWitnesses }, () => ++solutions > 0));
  return (): boolean | undefined => {
    if (isTooLong) return undefined;
    const { effort, maxEffort } = heap;
    heap.maxEffort = Math.min(maxEffort, effort + MAX_EFFORT + spare);
    run.unasked += 1;
    solutions = 0;
    try {
      code();
      return solutions > 0;
    } catch (error) {
      const isOwnLimit = error instanceof OutOfCredit && heap.effort > heap.maxEffort && heap.maxEffort < maxEffort;
      isTooLong = isOwnLimit || (isStackOverflow(error) && heap.regions === undefined);
      if (isTooLong || error instanceof EvaluationFault || error === UNASKED_WARNING) return undefined;
      throw error;
    } finally {
      run.unasked -= 1;
      heap.maxEffort = maxEffort;
      spare -= Math.max(0, heap.effort - effort - MAX_EFFORT);
    }
  };
}
