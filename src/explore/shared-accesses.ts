import type { Trace, TraceStep } from "../engine/result.js";
import { type DescribedBranch, describeBranches, type Instance } from "../interpreter/explain/step.js";
import { decodeState } from "../interpreter/semantics/decode-state.js";
import type { State } from "../interpreter/semantics/frame.js";
import { Interpreter } from "../interpreter/semantics/interpreter.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Model } from "../model/ir.js";
import { hasForm, isSameDatum } from "../report/plain-data.js";
import { sanitize } from "../report/printable-text.js";
import { formatArguments, formatDatum, formatKey } from "../report/values.js";
import { type Datum, fromDatum, toDatum } from "../values/datum.js";
import { present } from "../values/value.js";

/** A variable, one element of it, or the label of a process, which a step of a trace reads or writes. */
export interface SharedAccess {
  readonly kind: "read" | "write" | "message";
  readonly variable: string;
  /** The element; undefined for the whole variable. */
  readonly key: string | undefined;
  /** `flag[1]`, `turn`, `P(2).unchecked`, `label of P(1)` */
  readonly text: string;
  /** The process, if this is its label: `P(1)`. */
  readonly process: string | undefined;
  /** Its value in the state before the step. Few values are needed, so they are looked up on demand. */
  valueBefore(): Datum;
  valueAfter(): Datum;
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
  failing: TraceStep | undefined,
): readonly (readonly SharedAccess[])[] {
  const system = new Interpreter(programOf(model));
  const after = trace.loop?.back ?? failing;
  const steps = [...trace.states.slice(1).map(({ step }) => step), ...(after === undefined ? [] : [after])];
  let state: State | undefined;
  return steps.map((step, at) => {
    const values = trace.states[at]?.values ?? [];
    state ??= decodeState(values, model);
    const next = trace.states[at + 1]?.values ?? (trace.loop && trace.states[trace.loop.start]?.values);
    const branches = step === undefined ? [] : findBranches(system, state, step);
    // Each state follows from the one before it, so comparing the last one checks them all.
    const isCertain = branches.length === 1 && at < steps.length - 1;
    const branch = isCertain ? branches[0] : branches.find((each) => leadsTo(each, next));
    if (branch === undefined || step === undefined) throw new RangeError(`step ${at + 1} is none of ${model.name}`);
    state = branch.next;
    return accessesOf(branch, step, model).map((access) => describeAccess(access, values, next ?? values, model));
  });
}

/** Returns the branches with the arguments, bindings and messages of a step. */
function findBranches(system: Interpreter, state: State, step: TraceStep): readonly DescribedBranch[] {
  const identity = ({ kind, name, arguments: values, bindings, messages }: TraceStep): string =>
    JSON.stringify([kind, name, values, bindings, messages]);
  const wanted = identity(step);
  const branches = describeBranches(system, state, instanceOf(step, system.program.model));
  return branches.filter((branch) => identity(branch.step) === wanted);
}

/** Undefined if the model has no such action or process, or its parameters have other types. */
function instanceOf(step: TraceStep, model: Model): Instance | undefined {
  for (const stepper of model.steppers) {
    const action = stepper.kind === "action" ? model.actions[stepper.action] : undefined;
    const process = stepper.kind === "process" ? model.processes[stepper.process] : undefined;
    if ((action ?? process)?.name !== step.name) continue;
    const types = action?.parameters.flatMap(({ patterns, set: { type } }) =>
      patterns.map(() => (type.kind === "set" ? type.of : undefined)),
    ) ?? [process?.parameter?.type];
    try {
      return { stepper, arguments: step.arguments.map((value, at) => fromDatum(value, present(types[at]))) };
    } catch {
      return undefined;
    }
  }
  return undefined;
}

function leadsTo(branch: DescribedBranch, next: readonly Datum[] | undefined): boolean {
  if (branch.next === undefined || next === undefined) return branch.next === next;
  return isSameDatum(branch.next.values.map(toDatum), next);
}

interface SlotAccess {
  readonly kind: SharedAccess["kind"];
  readonly slot: number;
  readonly key: Datum | undefined;
}

function accessesOf({ accesses }: DescribedBranch, step: TraceStep, model: Model): readonly SlotAccess[] {
  const variables = accesses.map(({ kind, slot, key }) => ({
    kind,
    slot,
    key: key === undefined ? undefined : toDatum(key),
  }));
  const messages = step.messages.map(({ channel, key }): SlotAccess => {
    return { kind: "message", slot: model.channels.find(({ name }) => name === channel)?.slot ?? -1, key };
  });
  const process = model.processes.find(({ name }) => step.kind === "label" && name === step.name);
  const label: SlotAccess[] =
    process === undefined ? [] : [{ kind: "write", slot: process.pc, key: step.arguments[0] }];
  return [...variables, ...messages, ...label];
}

export function describeAccess(
  { kind, slot, key }: SlotAccess,
  before: readonly Datum[],
  after: readonly Datum[],
  model: Model,
): SharedAccess {
  const valueIn = (values: readonly Datum[]): Datum => {
    const whole = values[slot] ?? null;
    if (key === undefined || !hasForm(whole, "function")) return whole;
    const isKey = (each: Datum): boolean => (typeof key === "object" ? isSameDatum(each, key) : each === key);
    return whole.function.find(([each]) => isKey(each))?.[1] ?? null;
  };
  const path = formatPath(slot, key, model);
  const isLabel = model.variables[slot]?.role.kind === "pc";
  return {
    kind,
    variable: sanitize(model.variables[slot]?.name ?? ""),
    key: key === undefined ? undefined : formatDatum(key),
    text: isLabel ? `label of ${path}` : path,
    process: isLabel ? path : undefined,
    valueBefore: () => valueIn(before),
    valueAfter: () => valueIn(after),
  };
}

function formatPath(slot: number, key: Datum | undefined, model: Model): string {
  const variable = model.variables[slot];
  const name = sanitize(variable?.name ?? "");
  const role = variable?.role;
  if (role?.kind !== "pc" && role?.kind !== "local") return name + (key === undefined ? "" : `[${formatKey(key)}]`);
  const process = sanitize(model.processes[role.process]?.name ?? "");
  const member = process + (key === undefined ? "" : formatArguments([key]));
  return role.kind === "pc" ? member : member + name.slice(process.length);
}
