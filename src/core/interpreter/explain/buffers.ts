import { present } from "../../base/present.js";
import { datumText, keyText } from "../../contracts/datum-text.js";
import type { WithWords } from "../../contracts/language/bit-words.js";
import { waitingWritesIn } from "../../contracts/memory/buffers.js";
import type { BufferedWrite, TraceStep } from "../../contracts/trace-step.js";
import type { Action } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { shownAt, wordsOf } from "../../model/values/words.js";
import type { Assignment, Frame } from "../semantics/frame.js";

function writesOf({ accesses }: Frame): readonly Assignment[] {
  return (accesses?.uses() ?? []).filter((use) => use.kind === "write");
}

function levelOf({ program }: Frame): Pick<BufferedWrite, "isSafe"> {
  return program.model.actions.some(({ ofBuffer }) => ofBuffer?.phase === "flickers") ? { isSafe: true } : {};
}

/** Lists the writes that a step of a process has put into its buffer, or dropped. */
export function describeWaitingWrites(frame: Frame): Pick<TraceStep, "buffered"> {
  const { variables } = frame.program.model;
  if (!variables.some(({ isBuffer }) => isBuffer)) return {};
  const buffered: BufferedWrite[] = [];
  for (const { old, value } of writesOf(frame).filter(({ slot }) => variables[slot]?.isBuffer)) {
    const queue = waitingWritesIn(toDatum(value));
    const dropped = waitingWritesIn(toDatum(old))[queue.length];
    if (dropped === undefined) buffered.push(...queue.slice(-1));
    else buffered.splice(-1, 1, { ...dropped, phase: "dropped" });
  }
  const described = buffered.map((write) => ({ ...write, ...levelOf(frame), ...wordsAt(write.place, frame) }));
  return described.length > 0 ? { buffered: described } : {};
}

/** `place` has the form `node[1].state`. */
function wordsAt(place: string, { program: { model } }: Frame): WithWords {
  const slot = model.variables.findIndex(({ name }) => name === place.split(/[.[]/)[0]);
  const { words } = wordsOf(model).ofSlot(slot);
  const width = words?.[/\.(\w+)(\[[^.]*\])?$/.exec(place)?.[1] ?? ""];
  return typeof width === "number" ? { words: { "": width } } : {};
}

/** Completes the step of an action that moves a waiting write, or lets its cell flicker. */
export function asBufferStep(
  step: TraceStep,
  { process, phase }: NonNullable<Action["ofBuffer"]>,
  frame: Frame,
): TraceStep {
  const { processes, variables } = frame.program.model;
  const [member] = step.arguments;
  const lane = { name: present(processes[process]).name, ...(member !== undefined && { value: member }) };
  const [write] = writesOf(frame);
  if (write === undefined) return { ...step, lane, bindings: [] };
  const path = write.path.map((part) => (typeof part === "string" ? `.${part}` : `[${keyText(toDatum(part))}]`));
  const place = present(variables[write.slot]).name + path.join("");
  const value = toDatum(write.value);
  const text = datumText(shownAt(write, write.value, frame.program.model));
  const level = levelOf(frame);
  const arrival = `${place} := ${text} ${level.isSafe ? "ends" : "reaches memory"}`;
  const says = phase === "arrives" ? arrival : `${place} flickers to ${text} during a write`;
  return { ...step, lane, bindings: [], says, buffered: [{ phase, place, value, ...level }] };
}
