import type { Datum } from "../../../core/contracts/datum.js";
import { isFieldName, notationOf } from "../../../core/contracts/notation.js";
import type { TraceStep } from "../../../core/contracts/result.js";
import { recordAccesses, type WordedAccess } from "../../../core/contracts/step-accesses.js";
import type { Access } from "../../../core/contracts/step-code.js";
import { apply, fromDatum, kindOf, textOf, toDatum, tupleLength, type Value } from "../../values/index.js";
import type { Machine } from "../machine.js";
import { attempt } from "./parts.js";
import type { Processes } from "./processes.js";

/* Writes the accesses of a step as `TraceStep.effects`: `reads flag[2] = FALSE`, `turn := 1`, `changes log[1]`. */

/** A longer value is left out. For `changes`, a report shows the difference of the two states. */
const MAX_VALUE = 40;

/** An access with the values of its part of the variable. They are undefined outside the domain. */
interface Use {
  readonly kind: Access["kind"];
  readonly name: string;
  readonly keys: readonly Datum[];
  readonly isAssumed: true | undefined;
  readonly path: string;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
}

/**
 * The machine must have the states of the step. The result omits the `pc` and `stack` of a process of PlusCal, and
 * reads of what the step overwrites. It words reads of own variables only if there are no others.
 */
export function effectsOf(
  machine: Machine,
  processes: Processes,
  step: TraceStep,
  accesses: readonly Access[],
): Pick<TraceStep, "effects" | "accesses"> {
  const { heap } = machine;
  const self = JSON.stringify(
    step.process === undefined ? (step.arguments[0] ?? step.bindings[0]?.value) : step.process.self,
  );
  const brief = (value: Value | undefined): string | undefined => {
    const text = value === undefined ? undefined : notationOf("tla").text(toDatum(heap, value), 2 * MAX_VALUE);
    return text !== undefined && text.length <= MAX_VALUE && !text.includes("…") ? text : undefined;
  };
  const isLabel = (value: Value | undefined): value is Value => value !== undefined && kindOf(heap, value) === "string";
  const distinct = new Map<string, Access>();
  for (const access of accesses) {
    const id = JSON.stringify([access.kind, access.slot, access.key, access.innerKeys]);
    if (!access.isAssumed || !distinct.has(id)) distinct.set(id, access);
  }
  const uses = [...distinct.values()].map((access) => useOf(machine, access));
  const roleOf = ({ name, keys }: Use) => {
    const isOwn = keys.length === 0 || self === undefined || JSON.stringify(keys[0]) === self;
    return step.process !== undefined && isOwn ? processes.roleOf(name) : "shared";
  };
  const shared = uses.filter((use) => use.kind === "read" && roleOf(use) === "shared");
  const hasInput = shared.some((read) => !uses.some(({ kind, path }) => kind === "write" && path === read.path));
  const stack = uses.find((use) => use.kind === "write" && use.name === "stack" && roleOf(use) === "control");
  const [depth = 0, nextDepth = 0] = [stack?.before, stack?.after].map((value) => value && tupleLength(heap, value));
  const worded = uses.flatMap((use, at): WordedAccess[] => {
    const { kind, name, keys, isAssumed, path, before, after } = use;
    const role = roleOf(use);
    const place = role === "local" && JSON.stringify(keys[0]) === self ? formatPath(name, keys.slice(1)) : path;
    if (role === "control") return [];
    const access = { kind, variable: name, keys, ...(isAssumed && { isAssumed }) };
    if (kind === "read") {
      const isAssigned = uses.some((other, index) => other.kind === "write" && index < at && isWithin(use, other));
      if (isAssigned) return [];
      if (isAssumed || (role === "local" && hasInput)) return [[access]];
      const value = uses.some((other) => other.kind === "write" && other.path === path) ? undefined : brief(before);
      return [[access, value && `reads ${place} = ${value}`]];
    }
    const summary = { ...access, isSummary: true } as const;
    if (name === "pc" && JSON.stringify(keys[0]) === self && keys.length <= 1 && isLabel(before) && isLabel(after))
      return [[summary, `${textOf(heap, before)} → ${textOf(heap, after)}`]];
    const value = keys.length === 0 && isSameShape(machine, use) ? undefined : brief(after);
    if (value === undefined) return [before === after ? [access] : [summary, `changes ${path}`]];
    // A procedure resets its variables when it is called, and when it returns.
    if (role === "local" && (value === "defaultInitValue" || nextDepth < depth)) return [];
    if (before === after && role !== "local") return [[access, `${place} := ${value} (unchanged)`]];
    const isScalar = before !== undefined && !["set", "function"].includes(kindOf(heap, before));
    const old = isScalar && shared.some((read) => read.path === path) ? brief(before) : undefined;
    return [[access, `${place} := ${value}${old === undefined ? "" : ` (was ${old})`}`]];
  });
  return recordAccesses(worded);
}

function useOf({ spec, heap, now, next }: Machine, { kind, slot, key, innerKeys = [], isAssumed }: Access): Use {
  const name = spec.variables[slot]?.name ?? "";
  const keys = key === undefined ? [] : [key, ...innerKeys];
  const partIn = (values: Int32Array) =>
    attempt(() =>
      keys.reduce<Value>((outer, each) => apply(heap, outer, fromDatum(heap, each)), values[slot] as Value),
    );
  return {
    kind,
    name,
    keys,
    isAssumed,
    path: formatPath(name, keys),
    before: partIn(now),
    after: partIn(kind === "read" ? now : next),
  };
}

function isWithin(inner: Use, outer: Use): boolean {
  return formatPath(inner.name, inner.keys.slice(0, outer.keys.length)) === outer.path;
}

/** True for two functions, unless they are sequences of different lengths. Their difference is easier to read. */
function isSameShape({ heap }: Machine, { before, after }: Use): boolean {
  if (before === undefined || after === undefined) return false;
  return kindOf(heap, after) === "function" && tupleLength(heap, before) === tupleLength(heap, after);
}

function formatPath(name: string, keys: readonly Datum[]): string {
  const parts = keys.map((key) => {
    const isField = typeof key === "object" && key !== null && "string" in key && isFieldName(key.string);
    return isField ? `.${key.string}` : `[${notationOf("tla").key(key)}]`;
  });
  return name + parts.join("");
}
