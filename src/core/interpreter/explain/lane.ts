import { present } from "../../base/present.js";
import type { Datum } from "../../contracts/datum.js";
import { datumText } from "../../contracts/datum-text.js";
import { fieldPart, laneIn } from "../../contracts/lanes.js";
import type { TraceStep } from "../../contracts/result.js";
import type { Process } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import type { Frame } from "../semantics/frame.js";

/** Adds the lane that the declarations choose for the step of an action. The arguments before its own are data. */
export function withLane(step: TraceStep, frame: Frame): TraceStep {
  const { actions, subject = step.name } = frame.program.model.lanes ?? {};
  const sources = actions?.get(step.name);
  if (sources === undefined) return step;
  const [lane = { name: subject }] = sources.flatMap(({ origin, part, ...set }) => {
    const found = (step.witnesses ?? []).filter(({ name }) => name === origin).map(({ value }) => value);
    const values = typeof origin === "number" ? step.arguments.slice(origin, origin + 1) : found;
    const named = part === undefined ? values : values.flatMap((message) => fieldOf(message, part) ?? []);
    const [value] = named;
    if (value === undefined || new Set(named.map((each) => datumText(each))).size > 1) return [];
    return laneIn(set, value, (process) => membersOf(process, frame).has(datumText(value)));
  });
  const own = sources.find(({ part }) => part === undefined)?.origin;
  const dataArguments = [...step.arguments.keys()].filter((at) => typeof own !== "number" || at < own);
  return { ...step, lane, ...(dataArguments.length > 0 && { dataArguments }) };
}

function fieldOf(message: Datum, part: number | string): Datum | undefined {
  if (typeof message !== "object" || message === null) return undefined;
  if ("record" in message) return message.record.find(([name]) => fieldPart(undefined, name) === part)?.[1];
  if (!("variant" in message)) return undefined;
  return message.arguments?.find((_, at) => fieldPart(message.variant, message.fields?.[at] ?? "") === part);
}

const members = new WeakMap<Process, ReadonlySet<string>>();

function membersOf(name: string, { program, values }: Frame): ReadonlySet<string> {
  const process = program.model.processes.find((each) => each.name === name);
  if (process === undefined) return new Set();
  return members.getOrInsertComputed(process, () => {
    const labels = toDatum(present(values[process.pc]));
    const entries = typeof labels === "object" && labels !== null && "function" in labels ? labels.function : [];
    return new Set(entries.map(([member]) => datumText(member)));
  });
}
