import { present } from "../../core/base/present.js";
import type { Calls } from "../../core/contracts/calls.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { NamedValue } from "../../core/contracts/result.js";
import { isInternal } from "../../core/contracts/scopes.js";
import type { Type } from "../../core/contracts/types.js";
import { hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { BLANK, LabelInCall, scalarOf } from "./match-value.js";

/* A program has a stack. It knows neither the copies of a label, nor the value of a local outside its call. */

/** Returns the values of the variables that a spec can name. */
export function namedValues({ variables }: Engine<unknown>, calls: Calls<unknown>, state: unknown): NamedValue[] {
  return variables.flatMap((variable, slot) =>
    isInternal(variable) ? [] : [{ name: variable.name, value: calls.value(state, slot) }],
  );
}

interface View {
  valueIn(state: unknown): Datum;
  readonly type: Type;
}

/** Returns what a program is compared with, for a variable that depends on the calls or loops in progress. */
export function viewOf({ variables, model }: Engine<unknown>, calls: Calls<unknown>, slot: number): View | undefined {
  const { scope, type, process: name } = present(variables[slot]);
  const process = model.processes?.find((each) => each.name === name);
  if (process === undefined || type === undefined) return undefined;
  /** Converts the label of each member of the process. */
  const byLabel = (state: unknown, convert: (label: string, member?: Datum) => Datum): Datum => {
    const labels = calls.value(state, process.pc);
    if (!hasForm(labels, "function")) return convert(String(scalarOf(labels)));
    return { function: labels.function.map(([member, label]) => [member, convert(String(scalarOf(label)), member)]) };
  };
  if (scope !== undefined) {
    const valueIn = (state: unknown): Datum =>
      byLabel(state, (label, member) =>
        scope.labels.includes(label) ? entryOf(calls.value(state, slot), member) : BLANK,
      );
    return { valueIn, type: withAbsence(type, variables[process.pc]?.type?.kind === "function") };
  }
  const copies = process.labels.flatMap(({ name, copyOf }) => (copyOf ? [new LabelInCall(copyOf.name, name)] : []));
  if (slot !== process.pc || copies.length === 0) return undefined;
  const byPath = new Map(copies.map((copy) => [copy.path, copy]));
  return {
    valueIn: (state) => byLabel(state, (label) => byPath.get(label) ?? { variant: label }),
    type: withWrittenLabels(type, copies),
  };
}

/** A program has no value for a local outside its call. */
function withAbsence(type: Type, hasMembers: boolean): Type {
  if (hasMembers && type.kind === "function") return { ...type, value: withAbsence(type.value, false) };
  return type.kind === "option" ? type : { kind: "option", of: type };
}

function entryOf(local: Datum, member: Datum | undefined): Datum {
  if (member === undefined || !hasForm(local, "function")) return local;
  return local.function.find(([key]) => isSameDatum(key, member))?.[1] ?? null;
}

function withWrittenLabels(type: Type, copies: readonly LabelInCall[]): Type {
  if (type.kind === "function") return { ...type, value: withWrittenLabels(type.value, copies) };
  if (type.kind !== "variants") return type;
  const names = new Set([...copies.map(({ variant }) => variant), ...type.variants.map(({ name }) => name)]);
  return { ...type, variants: [...names].map((name) => ({ name, fields: [] })) };
}
