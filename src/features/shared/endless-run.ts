import type { Walkers } from "../../check/agenda/walks.js";
import { sizeOfPart } from "../../check/growth/growth.js";
import { type Limit, limitsOf } from "../../check/growth/limits.js";
import { lastNameOf, listParts, type VariablePart, valuesOfPart } from "../../check/growth/parts.js";
import { valuesOfWalker } from "../../check/growth/survey.js";
import { closureOf } from "../../core/base/closure.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { InterpretedWalker } from "../../speed/search/walk/interpreted-walker.js";
import { omitting } from "../../speed/search/walk/policies.js";
import { Random, Walk } from "../../speed/search/walk/random-walk.js";
import { takeSteps } from "../../speed/search/walk/take-steps.js";

/*
 * Evidence that a spec has no end, if there is no proof. Near its start, a finite model grows like an endless one. So
 * a random run has to grow for as long as its work lasts, and beyond what a guard may allow. At its end, everything
 * else must return to an earlier value. A counter of the remaining steps never does.
 */

/** A run is measured after this many steps, and again whenever they have doubled. */
const FIRST_STEPS = 128;

/** A part grows if it gains this factor, this many times in a row. A run in which nothing gains is given up. */
const MIN_GAIN = 1.25;
const MIN_GAINS = 3;

/** A smaller part may be a mailbox that fills by chance. Each step copies a larger collection, so the run ends. */
const SIZE = { least: 100, mostElements: 1000 };

/** A greater constant stands for infinity, unless a limit has it. */
const MAX_REACHABLE = 10_000_000;

/** The successive states among which the rest has to return. */
const WINDOW = 64;

/** The share of the work for one run. */
const SHARE_OF_RUN = 1 / 4;

type State = readonly Datum[];

interface Size extends ReturnType<typeof sizeOfPart> {
  readonly part: Pick<VariablePart, "name" | "path" | "initial">;
}

interface Run {
  readonly walk: Walk;
  readonly maxWork: number;
  readonly firstSteps: number;
  /** Takes some steps. Returns false if the run has ended, or has to. */
  advance(steps: number): boolean;
  values(): State;
}

/** In `Walk.work`. */
export interface Effort {
  /** A run gets a share of this, which is also the seed. */
  readonly work: number;
  /** No further run begins once those that have ended, or stopped growing, have done this much. */
  readonly vain: number;
  /** Replaces `FIRST_STEPS`. With fewer, a set of large messages can gain often enough before it ends its run. */
  readonly firstSteps?: number;
  /** See `WalkSettings`. */
  readonly unitsPerWork?: number;
}

/** `endless`: a run seems to go on for ever. `ending`: all runs have ended, so further ones would add little. */
export type Outlook = "endless" | "ending" | "open";

export function* seekEndlessRun(walkers: Walkers, effort: Effort, stop: () => boolean): TimeSliced<Outlook> {
  const { work, vain, firstSteps = FIRST_STEPS, unitsPerWork } = effort;
  const { engine, compiled, code } = walkers;
  const interpreted = new InterpretedWalker(engine.system);
  const values = valuesOfWalker(engine, interpreted, compiled, code);
  const random = new Random(work);
  const settings = { seed: work, length: Infinity, maxWalkWork: 2 * SHARE_OF_RUN * work, unitsPerWork };
  let outlook: Outlook = "ending";
  for (let spent = 0, start = 0; spent < vain && !stop();) {
    const walk = new Walk(compiled ?? interpreted, settings, start);
    // Some steps lead to where nothing grows, and others make each later step more costly.
    const policy = omitting(random);
    const advance = (steps: number): boolean => takeSteps(walk, policy, steps) === steps && !walk.ending && !stop();
    try {
      walk.advance(1);
      const run = { walk, maxWork: SHARE_OF_RUN * work, firstSteps, advance, values };
      if (walk.ending === undefined && (yield* growsForEver(run, walkers))) return "endless";
    } catch (error) {
      if (compiled === undefined) throw error;
      compiled.recoverFrom(error);
      return outlook;
    }
    if (walk.ending === undefined) outlook = "open";
    spent += FIRST_STEPS + walk.work;
    start += walk.draws;
  }
  return outlook;
}

function* growsForEver(run: Run, { model, engine }: Walkers): TimeSliced<boolean> {
  const { walk, maxWork, firstSteps, advance, values } = run;
  const initial = values();
  const parts = listParts(engine, initial);
  const measure = (state: State) => parts.map((part) => ({ part, ...sizeOfPart(part, state) }));
  let sizes = measure(initial);
  let peaks: readonly number[] = [];
  /** How often in a row each part has exceeded its peak. A counter that wraps around soon stops. */
  let gains = parts.map(() => 0);
  for (let steps = firstSteps; 2 * walk.work < maxWork && sizes.every(isSmall); steps *= 2) {
    while (walk.draws < steps && walk.work < maxWork) {
      if (!advance(Math.min(WINDOW, firstSteps))) return false;
      yield undefined;
    }
    peaks = sizes.map(({ magnitude }, at) => Math.max(magnitude, peaks[at] ?? 0));
    sizes = measure(values());
    const hasGrown = (at: number) => present(sizes[at]).magnitude > MIN_GAIN * present(peaks[at]);
    gains = gains.map((count, at) => (hasGrown(at) ? count + 1 : 0));
    if (gains.every((count) => count === 0)) return false;
  }
  const growing = sizes.filter((_, at) => present(gains[at]) >= MIN_GAINS);
  const { limits, numbers } = limitsOf(model);
  // A guard may compare a number with any other.
  const resting = sizes.filter((size) => !growing.includes(size));
  const others = resting.map(({ magnitude }) => magnitude);
  // A run without a growing collection is cheap enough to pass each constant of the steps.
  if (growing.every(({ part }) => typeof part.initial === "number"))
    others.push(numbers.reduce((most, each) => (each > most && each <= MAX_REACHABLE ? each : most), 0));
  const held = [...resting, ...measureFinite(values(), parts, engine.variables)];
  const rising = listUnlimited(growing, held, limits).flatMap(({ part, magnitude }) =>
    magnitude > Math.max(SIZE.least, ...(typeof part.initial === "number" ? others : [])) ? part : [],
  );
  if (rising.length === 0) return false;
  const window = Array.from({ length: WINDOW }, () => (advance(1) ? [values()] : [])).flat();
  return window.length === WINDOW && hasPump(window, parts, rising);
}

/** Returns the growing parts that have passed their limits, and are compared with no growing part that has not. */
function listUnlimited<S extends Size>(growing: readonly S[], held: readonly Size[], limits: readonly Limit[]): S[] {
  const reads = ({ names }: Limit, { part }: Size): boolean => names.has(lastNameOf(part));
  const limitsOn = (size: Size) => limits.filter((limit) => limit.mayReadAny || reads(limit, size));
  const isWithin = (limit: Limit, size: Size): boolean => {
    // The numbers in a long list say nothing about a limit on its length.
    const reached = size.elements > SIZE.least && !limit.mayReadAny ? size.extent : size.magnitude;
    return reached <= Math.max(limit.reach, ...held.flatMap((each) => (reads(limit, each) ? each.magnitude : [])));
  };
  const limited = closureOf(
    growing.filter((size) => limitsOn(size).some((limit) => isWithin(limit, size))),
    (size) => growing.filter((other) => limitsOn(other).some((limit) => reads(limit, size))),
  );
  return growing.filter((size) => !limited.has(size));
}

/** Measures the variables that have no parts. They may hold a limit too. */
function measureFinite(state: State, parts: readonly VariablePart[], variables: readonly { name: string }[]): Size[] {
  return variables.flatMap(({ name }, slot) => {
    const part = { name, slot, path: [], initial: null };
    return parts.some((each) => each.slot === slot) ? [] : { part, ...sizeOfPart(part, state) };
  });
}

function isSmall({ elements }: { readonly elements: number }): boolean {
  return elements < SIZE.mostElements;
}

/** True if two of the states differ in the rising parts, and in nothing else. */
function hasPump(states: readonly State[], parts: readonly VariablePart[], rising: readonly VariablePart[]): boolean {
  const others = parts.filter((part) => !rising.includes(part));
  const restOf = (state: State) => [
    state.filter((_, slot) => parts.every((part) => part.slot !== slot)),
    others.map((part) => valuesOfPart(part, state)),
  ];
  const countDifferent = (values: readonly unknown[]): number =>
    new Set(values.map((each) => JSON.stringify(each))).size;
  return countDifferent(states.map(restOf)) < countDifferent(states);
}
