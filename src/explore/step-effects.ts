import type { Datum } from "../engine/datum.js";
import type { Outline } from "../engine/outline.js";
import type { Trace, TraceStep } from "../engine/result.js";
import { hasForm, isSameDatum } from "../report/plain-data.js";
import { withSameKeys } from "../report/sparse-maps.js";
import { partsOf } from "../report/state.js";
import { findChanges, formatChange } from "../report/state-changes.js";
import { formatDatum } from "../report/values.js";
import { engineOf } from "./engine-of.js";

/* A step without a `says` sentence is only a name. Its row in a diagram therefore lists what it assigns. */

const MAX_EFFECTS = 9;
/** A longer value is replaced by its difference, or else left out. */
const MAX_VALUE = 40;

interface Mover {
  readonly step: TraceStep;
  /** The participant, if its index is to be left out: `term := 2` for `term[1]` or `node[1].term`. */
  readonly owner: string | undefined;
}

/**
 * Returns the changes of the step that leads to a state: `fork[1] := 0`. It omits labels, channels and `hidden`
 * variables, which the row and the arrows show.
 */
export function listEffects(trace: Trace, state: number, { step, owner }: Mover, hidden: readonly number[]): string[] {
  const { states, variables, loop } = trace;
  const [before, after] = [states[state - 1], states[state] ?? (loop && states[loop.start])];
  if (step.says !== undefined || before === undefined || after === undefined) return [];
  const changes = variables.flatMap((variable, slot) => {
    if (variable.role === "pc" || variable.role === "channel" || hidden.includes(slot)) return [];
    const [old, now] = withoutEqualEntries(before.values[slot] ?? null, after.values[slot] ?? null);
    const parts = partsOf(variable, now, trace);
    const found = partsOf(variable, old, trace).flatMap(({ path, value }, at) =>
      findChanges(path, value, parts[at]?.value ?? null),
    );
    if (variable.role === "local") return found.map((each) => ({ ...each, path: localPath(each.path, variable.name) }));
    const own = `${variable.name}[${owner}]`;
    // In `next[1][2]`, the remaining index would look like that of another participant.
    const isOwn = (path: string): boolean => owner !== undefined && path.startsWith(own) && path[own.length] !== "[";
    const shorten = (path: string): string => (path === own ? variable.name : path.slice(own.length + 1));
    return found.map((each) => (isOwn(each.path) ? { ...each, path: shorten(each.path) } : each));
  });
  const texts = changes.slice(0, MAX_EFFECTS).map(({ path, before, after }) => formatEffect(path, before, after));
  return changes.length > MAX_EFFECTS ? [...texts, `and ${changes.length - MAX_EFFECTS} more`] : texts;
}

/** Formatting a path for each entry of each function would take longer than the rest of a diagram. */
function withoutEqualEntries(before: Datum, after: Datum): readonly [Datum, Datum] {
  const [old, now] = withSameKeys(before, after);
  if (!hasForm(old, "function") || !hasForm(now, "function")) return [old, now];
  const isChanged = old.function.map(([, value], at) => {
    const other = now.function[at]?.[1];
    return value !== other && !isSameDatum(value, other);
  });
  const changed = (entries: typeof old.function): Datum => ({ function: entries.filter((_, at) => isChanged[at]) });
  return [changed(old.function), changed(now.function)];
}

/** Only its own process assigns a local, so `P(1).j` becomes `j`. */
function localPath(path: string, name: string): string {
  return path.slice(path.indexOf(`.${name.split(".").at(-1)}`) + 1);
}

function formatEffect(path: string, before: Datum, after: Datum): string {
  const value = formatDatum(after);
  if (value.length <= MAX_VALUE) return `${path} := ${value}`;
  const difference = formatChange({ path, before, after });
  return difference.length <= 2 * MAX_VALUE ? `${path}: ${difference}` : `changes ${path}`;
}

/** Keeps only the names from `pick`. Those from `let` and `receive` show in the effects and on the arrows. */
export function withChoicesOnly(step: TraceStep, model: Outline): TraceStep {
  const picked =
    engineOf(model)
      .code?.choices(step)
      .picks.map(({ name }) => name) ?? [];
  return { ...step, bindings: step.bindings.filter(({ name }) => picked.includes(name)) };
}
