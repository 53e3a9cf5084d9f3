import type { Causality, TraceStep } from "everystep";
import { laneFinder } from "../../../src/check/report/messages/space-time-diagram.js";
import { isOfMemory } from "../../../src/core/contracts/memory/buffers.js";
import { keysOf } from "../../../src/core/report/untyped-values.js";
import { formatDatum } from "../../../src/core/report/values.js";
import { PALETTE } from "../../palette.js";
import type { Walk } from "../../types.js";
import type { View } from "../../worker/describe-state.js";
import { MAX_DRAWN_STEPS } from "../layout.js";

type Steps = Pick<Walk, "start" | "steps">;
interface Columns {
  readonly columns: readonly string[];
  readonly events: readonly Pick<Causality["events"][number], "column" | "isLoss" | "state">[];
}
type Names = Pick<View, "actors" | "processes" | "steps" | "variables">;

/** Number of colours in theme.css. */
const COLOURS = PALETTE.actors.length;

/** Returns the class that gives a process or action its colour. `actors`: all of them, in their order in the spec. */
export function actorClass(name: string, actors: readonly string[]): string {
  return `actor-${colourOf(name, actors) + 1}`;
}

function colourOf(name: string, actors: readonly string[]): number {
  const at = actors.indexOf(name);
  return (at < 0 ? actors.length : at) % COLOURS;
}

/**
 * Returns a function that gives a step the colour of its participant, or of its action if it has none. A process has
 * the same colour as in the editor. Other participants follow the keys of a function, so that their colours stay.
 */
export function colourByParticipant(walk: Steps, view: Names): (step: TraceStep) => string {
  const { order, nameOf } = listParticipants(walk, view);
  return (step) => (step.kind === "lose" || step.isTick ? "" : actorClass(nameOf(step), order));
}

/** Gives each column of a diagram the colour that its steps have in the lists, or a free one if another has that. */
export function coloursOfColumns({ columns, events }: Columns, walk: Steps, view: Names): readonly number[] {
  const { order, nameOf } = listParticipants(walk, view);
  const wanted = columns.map((name, column) => {
    const state = events.find((event) => event.column === column && !event.isLoss)?.state ?? 0;
    const step = walk.steps[state - 1]?.step;
    return colourOf(step === undefined || isOfMemory(step) ? name : nameOf(step), order);
  });
  const free = [...Array(COLOURS).keys()].filter((colour) => !wanted.includes(colour));
  return wanted.map((colour, column) => (wanted.indexOf(colour) === column ? colour : (free.shift() ?? colour)));
}

const finders = new WeakMap<Steps["steps"], (step: TraceStep) => string>();

function listParticipants(walk: Steps, view: Names) {
  const nameOf = finders.getOrInsertComputed(walk.steps, () => {
    // Further steps get their lanes without regard to the others.
    const later = walk.steps.slice(0, MAX_DRAWN_STEPS).flatMap(({ step, state }) => (state ? { ...state, step } : []));
    return laneFinder({ variables: view.variables, states: [{ ...walk.start, step: undefined }, ...later] });
  });
  const { actors, processes } = view;
  const steps = [...walk.steps, ...view.steps].filter(({ step }) => step.kind !== "lose" && !step.isTick);
  const names = new Set(steps.map(({ step }) => nameOf(step)));
  const functions = walk.start.values.map((value) => keysOf(value).map(formatDatum));
  // With `by "general {g}"`, the participant of the key 1 is "general 1".
  const prefixes = new Set(["", ...[...names].flatMap((name) => /^.* /.exec(name) ?? [])]);
  const lists = [...prefixes].flatMap((prefix) => functions.map((own) => own.map((key) => prefix + key)));
  const keys = lists.find((own) => own.some((key) => names.has(key))) ?? [];
  const others = [...names].filter((name) => !actors.includes(name));
  return { order: [...new Set([...processes, ...keys, ...others, ...actors])], nameOf };
}
