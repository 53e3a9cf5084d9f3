import type { Datum } from "../../../core/contracts/datum.js";
import { asLabelStep } from "../../../core/contracts/label-step.js";
import type { Lane } from "../../../core/contracts/lanes.js";
import type { TraceStep } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatActor } from "../../../core/report/step.js";
import { formatArguments, formatDatum } from "../../../core/report/values.js";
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
