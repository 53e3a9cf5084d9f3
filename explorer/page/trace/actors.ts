import type { Causality, TraceStep } from "everystep";
import { asLabelStep } from "../../../src/engine/label-step.js";
import { keysOf } from "../../../src/report/messages/diagram-actors.js";
import { addressOf, fieldsOf } from "../../../src/report/messages/message-fields.js";
import { participantsIn } from "../../../src/report/messages/set-messages.js";
import { isSameDatum } from "../../../src/report/plain-data.js";
import { formatActor } from "../../../src/report/step.js";
import { formatDatum } from "../../../src/report/values.js";
import { PALETTE } from "../../palette.js";
import type { Walk } from "../../types.js";
import type { View } from "../../worker/describe-state.js";

type Steps = Pick<Walk, "start" | "steps">;
type Names = Pick<View, "actors" | "processes" | "steps">;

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

/** Returns the value that names the participant of an action: a parameter, or the receiver of its message. */
function participantOf(step: TraceStep): string | undefined {
  if (asLabelStep(step).kind !== "action") return undefined;
  if (step.actor !== undefined) return step.actor;
  const messages = [...step.arguments, ...(step.witnesses ?? []).map(({ value }) => value)];
  const receivers = messages.flatMap((message) => addressOf(message, "receiver") ?? []);
  const named = participantsIn(step).filter((value) => fieldsOf(value).length === 0);
  const value = receivers.find((each) => named.some((name) => isSameDatum(name, each))) ?? named[0] ?? receivers[0];
  return value === undefined ? undefined : formatDatum(value);
}

/**
 * Returns a function that gives a step the colour of its participant, or of its action if it has none. A process has
 * the same colour as in the editor. Other participants follow the keys of a function, so that their colours stay.
 */
export function colourByParticipant(walk: Steps, view: Names): (step: TraceStep) => string {
  const { order, nameOf } = listParticipants(walk, view);
  return (step) => (step.kind === "lose" ? "" : actorClass(nameOf(step), order));
}

/** Gives each column of a diagram the colour that its steps have in the lists, or a free one if another has that. */
export function coloursOfColumns({ columns, events }: Causality, walk: Steps, view: Names): readonly number[] {
  const { order, nameOf } = listParticipants(walk, view);
  const wanted = columns.map((name, column) => {
    const state = events.find((event) => event.column === column && !event.isLoss)?.state ?? 0;
    const step = walk.steps[state - 1]?.step;
    return colourOf(step === undefined ? name : nameOf(step), order);
  });
  const free = [...Array(COLOURS).keys()].filter((colour) => !wanted.includes(colour));
  return wanted.map((colour, column) => (wanted.indexOf(colour) === column ? colour : (free.shift() ?? colour)));
}

function listParticipants({ start, steps }: Steps, view: Names) {
  const { actors, processes } = view;
  const values = [...new Set([...steps, ...view.steps].flatMap(({ step }) => participantOf(step) ?? []))];
  const processOf = (value: string): string | undefined => {
    const [only, other] = processes.filter((name) => name.endsWith(`(${value})`));
    return other === undefined ? only : undefined;
  };
  const others = values.filter((value) => processOf(value) === undefined);
  const functions = others.length === 0 ? [] : start.values.map((value) => keysOf(value).map(formatDatum));
  const keys = functions.find((own) => others.some((value) => own.includes(value))) ?? [];
  const order = [...new Set([...processes, ...keys, ...others, ...actors])];
  const nameOf = (taken: TraceStep): string => {
    const [step, value] = [asLabelStep(taken), participantOf(taken)];
    if (value !== undefined) return processOf(value) ?? value;
    return step.kind === "label" ? formatActor(step) : step.name;
  };
  return { order, nameOf };
}
