import type { Datum } from "../contracts/datum.js";
import type { Trace, TraceState, TraceStep } from "../contracts/result.js";
import { isInScope } from "../contracts/scopes.js";
import type { CallEvent } from "../contracts/trace-step.js";
import { type Difference, findDifferences, formatDifference, formatSelector } from "./differences.js";
import { groupBy, isEqual } from "./plain-data.js";
import { partsOf, type StatePart } from "./state.js";
import { formatActor, isShownByMessages } from "./step.js";
import { plain } from "./style.js";
import { formatDatum } from "./values.js";

type Before = Pick<TraceState, "values">;
type After = Pick<TraceState, "values" | "step">;

interface Change extends Difference {
  /** `c[1].log`, `P(1).j` */
  readonly path: string;
}

export interface StateChange extends Change {
  readonly slot: number;
  /** Present for a local that comes into scope. */
  readonly isNew?: true;
}

/** Returns the changes that neither the step's own line nor its messages show. */
export function listChanges(trace: Trace, before: readonly Datum[], after: readonly Datum[], step?: TraceStep) {
  return trace.variables.flatMap((variable, slot) => {
    if (step?.process !== undefined && (variable.processes !== undefined || variable.isStack)) return [];
    if (variable.scope === undefined && isEqual(before[slot], after[slot])) return [];
    const present = partsOf(variable, after[slot] ?? null, trace);
    return partsOf(variable, before[slot] ?? null, trace).flatMap((part, at): StateChange[] => {
      const value = present[at]?.value ?? null;
      if (isShown(part, value, step) || !isInScope(variable, trace, after, at)) return [];
      const keys = part.key === undefined ? [] : [part.key];
      const whole = { slot, keys, path: part.path, before: part.value, after: value };
      const call = variable.scope && callOf(part, step);
      if (call !== undefined || !isInScope(variable, trace, before, at)) {
        const isArgument = call?.arguments?.some(({ name }) => part.path.endsWith(`.${name}`));
        return isArgument ? [] : [{ ...whole, isNew: true }];
      }
      if (part.kind !== "value") return isEqual(part.value, value) ? [] : [whole];
      return findChanges(part.path, part.value, value).map((each) => ({
        ...each,
        slot,
        keys: [...keys, ...each.keys],
      }));
    });
  });
}

export function describeChanges(trace: Trace, before: Before, after: After): string[] {
  return formatStateChanges(listChanges(trace, before.values, after.values, after.step));
}

export function formatStateChanges(changes: readonly StateChange[], style = plain): string[] {
  return [...groupBy(changes, ({ slot }) => String(slot)).values()].flatMap((own) => {
    const entered = own.filter(({ isNew }) => isNew);
    const lines = formatChangeLines(own.filter(({ isNew }) => !isNew));
    return [
      ...entered.map(({ path, after = null }) => `${path} = ${style.changed(formatDatum(after))}`),
      ...lines.map(({ paths, text }) => `${paths}: ${style.changed(text)}`),
    ];
  });
}

/** Returns the call by which a step gives a local or a parameter its first value. */
function callOf({ path }: StatePart, step: TraceStep | undefined): CallEvent | undefined {
  return step?.calls?.find(
    ({ kind, procedure }) => kind === "call" && path.startsWith(`${formatActor(step)}.${procedure}.`),
  );
}

/** True if the line of the step or its messages show this change. */
function isShown(part: StatePart, after: Datum, step: TraceStep | undefined): boolean {
  if (step === undefined) return false;
  if (part.kind === "pc") return step.kind === "label" && formatActor(step) === part.path;
  return part.kind === "mailbox" && isShownByMessages(part, after, step);
}

/** Like `findDifferences`, for a value with this name. */
export function findChanges(name: string, before: Datum, after: Datum): Change[] {
  const found = findDifferences({ keys: [], before, after });
  return found.map((each) => ({ ...each, path: name + each.keys.map(formatSelector).join("") }));
}

/** One line of a report, with paths `b[1], b[2]` and text `true → false`. */
export interface ChangeLine {
  readonly paths: string;
  readonly text: string;
}

/** Formats changes. Equal ones share a line. */
export function formatChangeLines(found: readonly Change[]): ChangeLine[] {
  const equal = [...groupBy(found, formatDifference)];
  return equal.map(([text, changes]) => ({ paths: changes.map(({ path }) => path).join(", "), text }));
}
