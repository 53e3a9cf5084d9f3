import {
  accessesOf,
  isFromBuffer,
  isOverlapping,
  isShared,
  type Place,
  valueAt,
} from "../../../../check/report/steps/places.js";
import { present } from "../../../../core/base/present.js";
import { isInside, type Span } from "../../../../core/base/source.js";
import type { Datum } from "../../../../core/contracts/datum.js";
import { isOfMemory, waitingWritesIn } from "../../../../core/contracts/memory/buffers.js";
import type { Outline } from "../../../../core/contracts/outline.js";
import type { Trace, TraceState, TraceStep } from "../../../../core/contracts/result.js";
import { isInScope, shownName } from "../../../../core/contracts/scopes.js";
import type { ProcessPosition } from "../../../../core/contracts/step-code.js";
import { formatProcess } from "../../../../core/report/algorithm-state.js";
import { formatSelector } from "../../../../core/report/differences.js";
import { groupBy, hasForm, isEqual } from "../../../../core/report/plain-data.js";
import { sanitize } from "../../../../core/report/printable-text.js";
import { partsOf } from "../../../../core/report/state.js";
import { entriesOf } from "../../../../core/report/untyped-values.js";
import { formatBrief } from "../../../../core/report/values.js";
import { faultOfStep } from "../../../stepping/causality/claim-reason.js";
import { engineOf } from "../../../stepping/engine-of.js";
import { describeWaiting } from "../../../stepping/runs/refusals.js";
import { createStepper } from "../../../stepping/stepper.js";
import { isSmall } from "../../../stepping/survey.js";
import type { Scene } from "../frames.js";
import { type Code, codeOf } from "./code.js";

/* What a scene shows of processes that share memory. Nothing here knows a size or a colour. */

export interface Memory {
  /** The names of the processes. */
  readonly titles: readonly string[];
  readonly codes: readonly Code[];
  /** The shared variables. A table has a cell for each key. */
  readonly cells: readonly string[];
  /** By cell: the comment beside the declaration of its variable. Only the last cell of a table has it. */
  readonly comments: readonly string[];
  /** One for each frame of the scene. */
  readonly frames: readonly MemoryFrame[];
}

export interface MemoryFrame {
  /** One for each card. */
  readonly processes: readonly ProcessState[];
  /** One for each cell. */
  readonly values: readonly string[];
  /** The latest accesses, in this step or an earlier one. A write takes its cells out of the read. */
  readonly read: Access | undefined;
  readonly write: Access | undefined;
}

export interface Access {
  /** The index of the frame after it. */
  readonly frame: number;
  readonly cells: readonly number[];
}

export interface ProcessState {
  /** Indices of its code, and of the next line in that. The line is -1 if it is done. */
  readonly code: number;
  readonly line: number;
  /** What a `show` says about it, and the procedure that it is in. */
  readonly words: string;
  /** Each is empty, or begins with what it is. */
  readonly locals: string;
  readonly reads: string;
  readonly wait: string;
  readonly buffer: string;
}

const [MAX_KEYS, MAX_VALUE] = [12, 60];
/** `var k: Proc = any  // has the turn`, or in PlusCal `k \in Proc, \* has the turn`. */
const COMMENTED = /^(?:var | *(?:variables? +)?(?=\w+ *(?:= |\\in ).*\\\*))(\w+)\b.*? (?:\/\/|\\\*) +(.*)/gm;

/** Returns the processes in a state, each with its label unless it is done, and with the locals that it uses there. */
export function listProcesses(model: Outline, trace: Trace, values: readonly Datum[]): readonly ProcessPosition[] {
  const { actions, stateOf } = engineOf(model);
  if (actions !== undefined) return actions.positions(stateOf(values));
  return (model.processes ?? []).flatMap(({ name, pc, labels }) =>
    partsOf(present(trace.variables[pc]), values[pc] ?? null, trace).map(({ key: self, value }, member) => {
      const label = labels.slice(0, -1).find((each) => hasForm(value, "variant") && each.name === value.variant);
      const own = trace.variables.filter(({ role, process }) => role === "local" && process === name);
      const locals = own.filter((each) => isInScope(each, trace, values, member)).map((each) => each.name);
      return { process: { name, arguments: self === undefined ? [] : [self], self }, span: label?.span, locals };
    }),
  );
}

function formatLocals({ process, locals }: ProcessPosition, { variables }: Trace, values: readonly Datum[]): string {
  const texts = variables.flatMap((variable, slot) => {
    if (!locals.includes(variable.name)) return [];
    const key = variable.procedure ? process.self : process.arguments[0];
    const value = valueAt(values, { slot, keys: key === undefined ? [] : [key] }) ?? null;
    const name = sanitize(shownName(variable)).replace(`${variable.process}.`, "");
    return isEqual(value, { variant: "defaultInitValue" }) ? [] : `${name} = ${formatBrief(value, MAX_VALUE)}`;
  });
  return texts.join(", ");
}

/** Describes the frames of a scene whose cards are the processes, in their order. The steps follow the states. */
export function memoryOf(scene: Scene, trace: Trace, model: Outline, back?: TraceStep, failing?: TraceStep): Memory {
  const [cells, last] = [listCells(trace), back ?? failing];
  const fault = failing && faultOfStep(trace, model, failing);
  const listed: (readonly [Span, Code])[] = [];
  const locate = (label: Span | undefined) => {
    const isKnown = label === undefined || listed.some(([span]) => isInside(label, span));
    const listing = isKnown ? undefined : engineOf(model).listingAt?.(label);
    if (listing !== undefined) listed.push([listing.span, codeOf(listing, model)]);
    const code = listed.findIndex(([span]) => isInside(label, span));
    return { code, line: listed[code]?.[1].lines.findIndex(({ end }) => end > (label?.start ?? 0)) ?? -1 };
  };
  // A translated module is a copy, so only the origins of the error and of the code can be compared.
  const locateError = (error: Span) => {
    const [span] = listed.find(([each]) => isInside(error, model.source.origin(each))) ?? [];
    const start = span && span.start + error.start - model.source.origin(span).start;
    return start === undefined ? undefined : locate({ start, end: start });
  };
  const reads = new Map<string, readonly string[]>();
  const frames: MemoryFrame[] = [];
  for (const [frame, { state }] of scene.frames.entries()) {
    const [now, before] = [trace.states[state], frames.at(-1)];
    if (now === undefined) continue;
    const step = frame === 0 ? undefined : (trace.states[frame]?.step ?? last);
    if (step?.kind === "label") {
      const earlier = reads.get(formatProcess(step)) ?? [];
      const own = (step.effects ?? []).flatMap((text) => /^reads (?!:=)(.*)/.exec(sanitize(text))?.[1] ?? []);
      reads.set(formatProcess(step), step.isUnfinished && !step.isRetry ? [...earlier, ...own] : []);
    }
    const values = cells.map((cell) => formatBrief(valueAt(now.values, cell) ?? null, MAX_VALUE));
    const old = trace.states[frame - 1]?.values ?? [];
    const accesses = step ? accessesOf(trace, step).filter((each) => !each.isAssumed && !isFromBuffer(each, old)) : [];
    const arrived = isOfMemory(step) ? step?.buffered?.[0]?.place : undefined;
    const isListed = (kind: "read" | "write", cell: Place): boolean =>
      accesses.some((each) => each.kind === kind && isOverlapping(each, cell));
    const written = cells.flatMap((cell, at) => {
      const isNew = before !== undefined && !isEqual(valueAt(old, cell), valueAt(now.values, cell));
      return isNew || isListed("write", cell) || cell.name === arrived ? at : [];
    });
    const seen = cells.flatMap((cell, at) => (isListed("read", cell) ? at : []));
    const latest = seen.length > 0 ? { frame, cells: seen } : before?.read;
    const kept = latest?.cells.filter((at) => !written.includes(at)) ?? [];
    const read = latest && kept.length > 0 ? { ...latest, cells: kept } : undefined;
    const waits = waitsIn(now, model);
    const processes = listProcesses(model, trace, now.values).map((position, at): ProcessState => {
      const [name, next] = [formatProcess(position.process), locate(position.span)];
      // The statement that fails can lie behind the label of its step.
      const isFailing = frame >= scene.endsAt && scene.cards[at]?.name === scene.frames.at(-1)?.actor;
      const place = (isFailing && fault && locateError(model.source.origin(fault.span))) || next;
      const procedure = listed[place.code]?.[1].procedure;
      const roles = scene.cards[at]?.title.split(" · ").slice(1) ?? [];
      const shows = scene.rows.filter(({ owner, isWords }) => isWords && owner === scene.cards[at]?.name);
      const words = [
        ...roles,
        ...shows.map(({ texts }) => texts[state]),
        procedure && `in ${procedure}`,
        !position.span && "done",
      ];
      return {
        ...(position.span ? place : { code: frames[0]?.processes[at]?.code ?? -1, line: -1 }),
        words: words.filter(Boolean).join(" · "),
        locals: formatLocals(position, trace, now.values),
        reads: reads.get(name)?.length ? `has read: ${reads.get(name)?.join(", ")}` : "",
        wait: waits.get(name) ?? "",
        buffer: bufferOf(name, trace, now.values),
      };
    });
    frames.push({ processes, values, read, write: written.length > 0 ? { frame, cells: written } : before?.write });
  }
  const declared = new Map([...model.source.text.matchAll(COMMENTED)].map(([, name, text = ""]) => [name, text]));
  const comments = cells.map(({ slot, keys }, at) => {
    const { name } = present(trace.variables[slot]);
    const text = cells[at + 1]?.slot === slot ? undefined : declared.get(name);
    // Without the name, it would seem to be about the value of the last cell.
    return sanitize(text && keys.length > 0 ? `${name}: ${text}` : (text ?? ""));
  });
  const titles = scene.cards.map(({ name }) => name);
  return { titles, codes: listed.map(([, code]) => code), cells: cells.map(({ name }) => name), comments, frames };
}

/** Splits a variable into cells if it has the same few keys in all states. In TLA+, such a table can be a sequence. */
function listCells({ variables, states, language }: Trace): readonly (Place & { readonly name: string })[] {
  return variables.flatMap((variable, slot) => {
    if (!isShared(variable)) return [];
    const [first = [], ...others] = states.map(({ values: { [slot]: value = null } }) =>
      hasForm(value, "function") || language === "tla" ? entriesOf(value).map(([key]) => key) : [],
    );
    const isTable =
      first.length > 0 && first.length <= MAX_KEYS && others.every((keys) => isEqual({ seq: keys }, { seq: first }));
    const paths = isTable ? first.map((key) => [key]) : [[]];
    return paths.map((keys) => ({ slot, keys, name: sanitize(variable.name) + keys.map(formatSelector).join("") }));
  });
}

function waitsIn(state: TraceState, model: Outline): ReadonlyMap<string, string> {
  const blocked = isSmall(state.values, model) ? createStepper(model).blocked(state) : [];
  const byProcess = groupBy(blocked, ({ process, name, ways }) =>
    formatProcess(process ?? { name, arguments: ways[0]?.arguments ?? [] }),
  );
  return new Map([...byProcess].map(([name, own]) => [name, describeWaiting(own, model)]));
}

function bufferOf(name: string, trace: Trace, values: readonly Datum[]): string {
  const queues = trace.variables.flatMap((variable, slot) =>
    variable.isBuffer ? partsOf(variable, values[slot] ?? null, trace) : [],
  );
  const own = queues.find(({ path }) => path.startsWith(`${name}.`));
  const writes = waitingWritesIn(own?.value ?? null).map(
    ({ place, value }) => `${sanitize(place)} := ${formatBrief(value, MAX_VALUE)}`,
  );
  return own === undefined ? "" : `store buffer: ${writes.join(", ") || "empty"}`;
}
