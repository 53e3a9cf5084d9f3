import type { Datum } from "../../engine/datum.js";
import { asLabelStep } from "../../engine/label-step.js";
import type { Lane } from "../../engine/lanes.js";
import type { TraceStep } from "../../engine/result.js";
import { sanitize } from "../printable-text.js";
import { formatActor } from "../step.js";
import { formatArguments, formatDatum } from "../values.js";
import { addressOf, mayBeParticipant } from "./message-fields.js";

/** Returns the lane of a step by itself. In TLA+, the messages of a trace can show another one: see `laneFinder`. */
export function laneOf(taken: TraceStep): string {
  const step = asLabelStep(taken);
  if (step.actor !== undefined) return sanitize(step.actor);
  if (step.kind !== "action") return formatActor(step);
  const [value] = [...participantsIn(step), ...step.arguments.flatMap((each) => addressOf(each, "receiver") ?? [])];
  return formatLane(step.lane ?? (value === undefined ? { name: step.name } : { value }));
}

export function formatLane({ name, value }: Lane): string {
  if (name === undefined) return formatDatum(value ?? null);
  return sanitize(name) + formatArguments(value === undefined ? [] : [value]);
}

/** Returns the arguments that can name a participant. */
export function participantsIn({ kind, arguments: values, dataArguments, process }: TraceStep): readonly Datum[] {
  if (process?.self !== undefined) return [process.self];
  return kind === "label"
    ? values
    : values.filter((value, at) => mayBeParticipant(value) && !dataArguments?.includes(at));
}
