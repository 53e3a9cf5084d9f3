import { present } from "../../base/present.js";
import type { Datum } from "../../engine/datum.js";
import type { TimeSliced } from "../../engine/time-slices.js";
import { InterpretedWalker } from "../../search/walk/interpreted-walker.js";
import { Walk } from "../../search/walk/random-walk.js";
import { magnitudeOf } from "../growth.js";
import { greatestNumberIn, listParts, valuesOfPart } from "./parts.js";
import { valuesOfWalker } from "./survey.js";
import type { Walkers } from "./walks.js";

/*
 * Evidence that a spec has no end, if there is no proof. Near its start, a finite model grows like an endless one. So
 * a long random run has to outgrow each number that the spec has, and still gain. Everything else must return to an
 * earlier value meanwhile. A counter of the remaining steps never does.
 */

/** The steps before a run is first examined. Then it is examined whenever they have doubled. */
const MIN_STEPS = 1000;

/** A part has outgrown the spec at this size, and at this multiple of its greatest number. */
const OUTGROWN = { size: 100, factor: 2 };

/** What such a part must have gained in the second half of the run. */
const MIN_GAIN = 1.25;

/** The successive states among which the rest has to return. */
const WINDOW = 64;

/** The share of the work for one run. Some fill a mailbox, so that each step costs more than the last. */
const SHARE_OF_RUN = 1 / 8;

type State = readonly Datum[];

/** Takes random runs for this much `Walk.work`. Returns true if one of them seems to go on for ever. */
export function* seekEndlessRun(walkers: Walkers, work: number, stop: () => boolean): TimeSliced<boolean> {
  const { engine, compiled, code } = walkers;
  const interpreted = new InterpretedWalker(engine.system);
  const values = valuesOfWalker(engine, interpreted, compiled, code);
  const settings = { seed: work, length: Infinity, maxWalkWork: SHARE_OF_RUN * work, isMixed: true };
  for (let spent = 0, start = 0; spent < work && !stop(); ) {
    const walk = new Walk(compiled ?? interpreted, settings, start);
    try {
      if (yield* growsForEver(walkers, walk, values, stop)) return true;
    } catch (error) {
      if (compiled === undefined) throw error;
      compiled.recoverFrom(error);
      return false;
    }
    spent += 1 + walk.work;
    start += walk.draws;
  }
  return false;
}

function* growsForEver(
  { model, engine }: Walkers,
  walk: Walk,
  values: () => State,
  stop: () => boolean,
): TimeSliced<boolean> {
  const isOver = (): boolean => walk.ending !== undefined || stop();
  const next = (): State[] => {
    walk.advance(1);
    return isOver() ? [] : [values()];
  };
  const [initial] = next();
  if (initial === undefined) return false;
  const parts = listParts(engine, initial);
  const measure = (state: State): number[] => parts.map((part) => magnitudeOf(valuesOfPart(part, state)));
  const limit = Math.max(OUTGROWN.size, OUTGROWN.factor * greatestNumberIn(model));
  let halfway: readonly number[] | undefined;
  for (let steps = MIN_STEPS / 2; ; steps *= 2) {
    while (walk.draws < steps && !isOver()) {
      walk.advance(WINDOW);
      yield undefined;
    }
    const states = Array.from({ length: halfway ? WINDOW : 1 }, next).flat();
    if (isOver()) return false;
    const sizes = measure(present(states[0]));
    const isGrowing = sizes.map((size, at) => size > limit && size > MIN_GAIN * (halfway?.[at] ?? Infinity));
    const textOf = (state: State, isOfGrowing: boolean): string =>
      JSON.stringify(parts.filter((_, at) => isGrowing[at] === isOfGrowing).map((part) => valuesOfPart(part, state)));
    const restOf = (state: State): string =>
      JSON.stringify(state.filter((_, slot) => parts.every((part) => part.slot !== slot))) + textOf(state, false);
    const rests = new Set(states.map(restOf));
    // Two states have the same rest, and differ in what grows.
    if (isGrowing.includes(true) && new Set(states.map((each) => restOf(each) + textOf(each, true))).size > rests.size)
      return true;
    halfway = sizes;
  }
}
