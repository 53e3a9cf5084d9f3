import { type Bounds, leastEnough, listAxes, withBound } from "../../core/base/bounds.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Trace } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";

/** See `RunVerdict.bounds`. The trace is that of the whole run. */
export function listLeastBounds(model: Outline, trace: Trace): readonly Bounds[] | undefined {
  const language = languageOf(model);
  const rungs = language.bounding?.rungs(model);
  if (rungs === undefined || listAxes(rungs.lowest).length === 0) return undefined;
  const engine = language.engine(model, []);
  const states = trace.states.map(({ values }) => engine.stateOf(values));
  // A search also checks the first state outside a constraint.
  const isCut = (_: unknown, at: number) =>
    states.slice(0, -1).some((each) => engine.system.constraint(at, each) !== true);
  if (model.constraints.some(isCut)) return [];

  const isWithin = (bounds: Bounds): boolean => {
    const rung = rungs.within(bounds, { base: model, watched: [], probed: [] });
    const { system } = language.engine(rung.model, []);
    const limits = rung.limits.map((_, at) => model.constraints.length + at);
    return states.every((state) => limits.every((at) => system.constraint(at, state) === true));
  };
  const { counters, ...dimensions } = rungs.lowest;
  let bounds: Bounds = {};
  for (const axis of listAxes(dimensions)) bounds = { ...bounds, [axis]: findLeast((n) => isWithin({ [axis]: n })) };
  // Counters can share a variable, so each falls only as far as the others allow.
  const axes = listAxes({ counters });
  for (const axis of axes.length > 1 ? axes : []) {
    const ofNumbers = { numbers: bounds.numbers, counters: bounds.counters };
    const least = findLeast((n) => isWithin(withBound(ofNumbers, axis, n)));
    bounds = withBound(bounds, axis, least);
  }
  const hasEvents = !model.time && language.bounding?.splitSteps(model, model, []) !== undefined;
  return [withLeastNumbers(bounds), ...(hasEvents ? [boundsByEvents(trace)] : [])];
}

/** Names only the counters that need more than `numbers`, as a report does. */
function withLeastNumbers({ counters, ...others }: Bounds): Bounds {
  if (counters === undefined) return others;
  const numbers = Math.min(...Object.values(counters));
  const greater = Object.entries(counters).filter(([, most]) => most > numbers);
  return { ...others, numbers, ...(greater.length > 0 && { counters: Object.fromEntries(greater) }) };
}

/** Returns the least natural number that is enough. Each greater one has to be enough too. */
function findLeast(isEnough: (bound: number) => boolean): number {
  let [low, high] = [-1, 0];
  while (!isEnough(high)) [low, high] = [high, 2 * high + 1];
  return leastEnough(low, high, isEnough);
}

function boundsByEvents({ states, variables }: Trace): Bounds {
  const inFlight = states.map(({ values }) =>
    values.reduce<number>((sum, each, at) => sum + (variables[at]?.role === "channel" ? countMessages(each) : 0), 0),
  );
  const atEvents = states.slice(1).flatMap(({ step }, at) => {
    const before = present(inFlight[at]);
    const sent = present(step).messages.filter(({ kind }) => kind === "send").length;
    return inFlight[at + 1] === before + sent ? before : [];
  });
  return { events: atEvents.length, late: atEvents.reduce((most, each) => Math.max(most, each), 0) };
}

function countMessages(channel: Datum): number {
  if (typeof channel !== "object" || channel === null) return 0;
  if ("seq" in channel) return channel.seq.length;
  return "function" in channel ? channel.function.reduce((sum, [, box]) => sum + countMessages(box), 0) : 0;
}
