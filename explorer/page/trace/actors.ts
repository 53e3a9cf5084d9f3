import type { TraceStep } from "everystep";
import { keysOf } from "../../../src/report/messages/diagram-actors.js";
import { addressOf, fieldsOf } from "../../../src/report/messages/message-fields.js";
import { participantsIn } from "../../../src/report/messages/set-messages.js";
import { isSameDatum } from "../../../src/report/plain-data.js";
import { formatActor } from "../../../src/report/step.js";
import { formatDatum } from "../../../src/report/values.js";
import type { Walk } from "../../types.js";
import type { View } from "../../worker/describe-state.js";

/** Number of colours in theme.css. */
const COLOURS = 6;

/** Returns the class that gives a process or action its colour. `actors`: all of them, in their order in the spec. */
export function actorClass(name: string, actors: readonly string[]): string {
  const at = actors.indexOf(name);
  return `actor-${((at < 0 ? actors.length : at) % COLOURS) + 1}`;
}

/** Returns the value that names the participant of an action: a parameter, or the receiver of its message. */
function participantOf(step: TraceStep): string | undefined {
  if (step.kind !== "action") return undefined;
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
export function colourByParticipant(
  { start, steps }: Pick<Walk, "start" | "steps">,
  view: Pick<View, "actors" | "processes" | "steps">,
): (step: TraceStep) => string {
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
  return (step) => {
    if (step.kind === "lose") return "";
    const value = participantOf(step);
    const own = step.kind === "label" ? formatActor(step) : step.name;
    return actorClass(value === undefined ? own : (processOf(value) ?? value), order);
  };
}
