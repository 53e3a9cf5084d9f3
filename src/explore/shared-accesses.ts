import type { Trace, TraceStep } from "../engine/result.js";
import { type DescribedBranch, describeBranches } from "../interpreter/explain/step.js";
import { decodeState } from "../interpreter/semantics/decode-state.js";
import { Interpreter } from "../interpreter/semantics/interpreter.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Model } from "../model/ir.js";
import { sanitize } from "../report/printable-text.js";
import { formatArguments, formatDatum, formatKey } from "../report/values.js";
import { type Datum, toDatum } from "../values/datum.js";

/** A variable, one element of it, or the label of a process, which a step of a trace reads or writes. */
export interface SharedAccess {
  readonly kind: "read" | "write" | "message";
  readonly variable: string;
  /** The element; undefined for the whole variable. */
  readonly key: string | undefined;
  /** `flag[1]`, `turn`, `P(2).unchecked`, `label of P(1)` */
  readonly text: string;
}

/**
 * Returns what each step of a trace reads and writes: one list for each state after the first, then one for the step
 * after the last state. The steps are taken again by the reference interpreter.
 *
 * @throws RangeError if the trace does not belong to this model
 */
export function findSharedAccesses(
  trace: Trace,
  model: Model,
  after: TraceStep | undefined,
): readonly (readonly SharedAccess[])[] {
  const system = new Interpreter(programOf(model));
  const steps = [...trace.states.slice(1).map(({ step }) => step), ...(after === undefined ? [] : [after])];
  return steps.map((step, at) => {
    const state = decodeState(trace.states[at]?.values ?? [], model);
    const next = trace.states[at + 1]?.values ?? (trace.loop && trace.states[trace.loop.start]?.values);
    const branch = describeBranches(system, state).find((each) => step !== undefined && isTaken(each, step, next));
    if (branch === undefined || step === undefined) throw new RangeError(`step ${at + 1} is none of ${model.name}`);
    return accessesOf(branch, step, model);
  });
}

function isTaken(branch: DescribedBranch, step: TraceStep, next: readonly Datum[] | undefined): boolean {
  const identity = ({ kind, name, arguments: values, bindings, messages }: TraceStep): string =>
    JSON.stringify([kind, name, values, bindings, messages]);
  if (identity(branch.step) !== identity(step)) return false;
  if (branch.next === undefined || next === undefined) return branch.next === next;
  return JSON.stringify(branch.next.values.map(toDatum)) === JSON.stringify(next);
}

function accessesOf({ accesses }: DescribedBranch, step: TraceStep, model: Model): readonly SharedAccess[] {
  const variables = accesses.map(({ kind, slot, key }) =>
    accessTo(kind, slot, key === undefined ? undefined : toDatum(key), model),
  );
  const messages = step.messages.map(({ channel, key }) => {
    const slot = model.channels.find(({ name }) => name === channel)?.slot ?? -1;
    return accessTo("message", slot, key, model);
  });
  const process = model.processes.find(({ name }) => step.kind === "label" && name === step.name);
  const label = process === undefined ? [] : [accessTo("write", process.pc, step.arguments[0], model)];
  return [...variables, ...messages, ...label];
}

function accessTo(kind: SharedAccess["kind"], slot: number, key: Datum | undefined, model: Model): SharedAccess {
  const variable = model.variables[slot];
  const name = sanitize(variable?.name ?? "");
  const role = variable?.role;
  const shared = { kind, variable: name, key: key === undefined ? undefined : formatDatum(key) };
  if (role?.kind !== "pc" && role?.kind !== "local")
    return { ...shared, text: name + (key === undefined ? "" : `[${formatKey(key)}]`) };
  const process = sanitize(model.processes[role.process]?.name ?? "");
  const member = process + (key === undefined ? "" : formatArguments([key]));
  return { ...shared, text: role.kind === "pc" ? `label of ${member}` : member + name.slice(process.length) };
}
