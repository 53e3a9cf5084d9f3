import { endOfLoop } from "../../../check/report/rising-loop.js";
import {
  isFromBuffer,
  isOverlapping,
  type Place,
  accessesOf as recordedAccessesOf,
  valueAt,
} from "../../../check/report/steps/places.js";
import { present } from "../../../core/base/present.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace, TraceStep, TraceVariable } from "../../../core/contracts/result.js";
import type { ExecutedBranch } from "../../../core/contracts/step-code.js";
import { formatSelector } from "../../../core/report/differences.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { currentNotation, formatArguments, formatDatum, formatKey } from "../../../core/report/values.js";
import { engineOf, valuesOf } from "../engine-of.js";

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
  readonly place: Place;
  /** True if it is unknown whether the step reads it. */
  readonly isAssumed: boolean;
  /** Returns those of `TraceStep.accesses` that overlap it. They can name smaller parts. */
  recorded(): readonly RecordedAccess[];
  /** Its value in the state before the step. Few values are needed, so they are looked up on demand. */
  valueBefore(): Datum;
  valueAfter(): Datum;
}

interface RecordedAccess extends Place {
  readonly kind: "read" | "write";
  /** `jobs[1].owner` */
  readonly text: string;
  /** Before the step. */
  readonly value: Datum | undefined;
}

/**
 * Returns what each step of a trace reads and writes: one list for each state after the first, then one for the step
 * after the last state. The steps are taken again by the reference interpreter.
 *
 * @throws RangeError if the trace does not belong to this model
 */
export function findSharedAccesses(
  trace: Trace,
  model: Outline,
  failing: TraceStep | undefined,
): readonly (readonly SharedAccess[])[] {
  const engine = engineOf(model);
  const [code, { variables }] = [present(engine.code ?? engine.actions), engine];
  const after = trace.loop?.back ?? failing;
  const steps = [...trace.states.slice(1).map(({ step }) => step), ...(after === undefined ? [] : [after])];
  // An action of TLA+ that reads a register or draws a number may have other branches than during the search. So may a
  // step that a release recorded before its meaning was corrected.
  const mayLackStep = engine.code === undefined || model.isCorrected || model.readsLostFrames;
  let state: unknown;
  return steps.map((step, at) => {
    const values = trace.states[at]?.values ?? [];
    state ??= engine.stateOf(values);
    const next = (trace.states[at + 1] ?? endOfLoop(trace))?.values;
    const wanted = step && identityOf(step);
    const branches = (step ? code.branches(state, step) : []).filter((branch) => identityOf(branch.step) === wanted);
    // Each state follows from the one before it, so comparing the last one checks them all.
    const isCertain = branches.length === 1 && at < steps.length - 1 && !mayLackStep;
    const branch = isCertain ? branches[0] : branches.find((each) => isSameDatum(valuesOf(engine, each.next), next));
    if (branch === undefined && mayLackStep) {
      state = undefined;
      return [];
    }
    if (branch === undefined || step === undefined) throw new RangeError(`step ${at + 1} is none of ${model.name}`);
    state = branch.next;
    const recorded = recordedAccessesOf(trace, step).filter(({ isAssumed }) => !isAssumed);
    // A read from the own buffer does not get the value of another process.
    const isBuffered = (access: SlotAccess): boolean => {
      const reads = recorded.filter((each) => each.kind === "read" && isOverlapping(each, placeOf(access)));
      return access.kind === "read" && reads.length > 0 && reads.every((read) => isFromBuffer(read, values));
    };
    return accessesOf(branch, step, variables)
      .filter((access) => !isBuffered(access))
      .map((access) => describeAccess(access, values, next ?? values, variables, recorded));
  });
}

/** Equal for steps with the same arguments, bindings and messages. */
function identityOf({ kind, name, arguments: values, bindings, messages, branches, isCrash }: TraceStep): string {
  return JSON.stringify([kind, name, values, bindings, messages, branches, isCrash]);
}

interface SlotAccess {
  readonly kind: SharedAccess["kind"];
  readonly slot: number;
  readonly key: Datum | undefined;
  readonly isAssumed?: true;
}

function placeOf({ slot, key }: Pick<SlotAccess, "slot" | "key">): Place {
  return { slot, keys: key === undefined ? [] : [key] };
}

function accessesOf(
  branch: ExecutedBranch<unknown>,
  step: TraceStep,
  variables: readonly TraceVariable[],
): readonly SlotAccess[] {
  const messages = step.messages.map(({ channel, key }): SlotAccess => {
    return {
      kind: "message",
      slot: variables.findIndex(({ name, role }) => role === "channel" && name === channel),
      key,
    };
  });
  const slot = variables.findIndex(({ role, process }) => role === "pc" && process === step.name);
  const label: SlotAccess[] = step.kind === "label" ? [{ kind: "write", slot, key: step.arguments[0] }] : [];
  return [...branch.accesses(), ...messages, ...label];
}

function describeAccess(
  { kind, slot, key, isAssumed }: SlotAccess,
  before: readonly Datum[],
  after: readonly Datum[],
  variables: readonly TraceVariable[],
  recorded: readonly (Place & Pick<RecordedAccess, "kind">)[],
): SharedAccess {
  const valueIn = (values: readonly Datum[]): Datum => {
    const whole = values[slot] ?? null;
    const isFunction = hasForm(whole, "function") || currentNotation().sequenceIsFunction;
    return key === undefined || !isFunction ? whole : (valueAt(values, { slot, keys: [key] }) ?? null);
  };
  const path = formatPath(variables[slot], key);
  const isLabel = variables[slot]?.role === "pc";
  const place = placeOf({ slot, key });
  const textOf = ({ keys }: Place): string => path + keys.slice(place.keys.length).map(formatSelector).join("");
  return {
    kind,
    variable: sanitize(variables[slot]?.name ?? ""),
    key: key === undefined ? undefined : formatDatum(key),
    text: isLabel ? `label of ${path}` : path,
    process: isLabel ? path : undefined,
    place,
    isAssumed: isAssumed === true,
    recorded: () =>
      recorded
        .filter((each) => isOverlapping(each, place))
        .map((each) => ({ ...each, text: textOf(each), value: valueAt(before, each) })),
    valueBefore: () => valueIn(before),
    valueAfter: () => valueIn(after),
  };
}

function formatPath(variable: TraceVariable | undefined, key: Datum | undefined): string {
  const name = sanitize(variable?.name ?? "");
  const role = variable?.role;
  if (role !== "pc" && role !== "local") return name + (key === undefined ? "" : `[${formatKey(key)}]`);
  const process = sanitize(variable?.process ?? "");
  const member = process + (key === undefined ? "" : formatArguments([key]));
  return role === "pc" ? member : member + name.slice(process.length);
}
