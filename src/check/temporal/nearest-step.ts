import type { Datum } from "../../core/contracts/datum.js";
import { briefText, datumText, keyText } from "../../core/contracts/datum-text.js";
import type { TraceStep, TraceVariable } from "../../core/contracts/result.js";
import { stepName } from "../../core/verdict/trace.js";

/* Compares a step that breaks a refinement with the most similar step of the abstract spec. */

/** Most parts of a state, and most values of one part, in a message. */
const MAX_LISTED = 3;
const MAX_VALUE_LENGTH = 120;

/** The state of the abstract spec in which the steps begin. */
interface Start {
  readonly spec: string;
  readonly variables: readonly TraceVariable[];
  readonly before: readonly Datum[];
}

interface Move<Step = TraceStep> {
  readonly step: Step;
  readonly after: readonly Datum[];
}

/** The values of a state by the smallest paths that an assignment could have: `log[1].term`. */
type Parts = ReadonlyMap<string, Datum>;

/**
 * Returns `Read of Cell sets reply to 2. This step sets it to 1`. The nearest step has the name of the taken one, or
 * else changes a part that the taken one changes. Among these, it has the fewest other values. Undefined if there is
 * no such step.
 */
export function describeNearestStep(
  { spec, variables, before }: Start,
  taken: Move<TraceStep | undefined>,
  allowed: readonly Move[],
): string | undefined {
  const states = [before, taken.after, ...allowed.map(({ after }) => after)];
  const columns = variables.flatMap(({ name }, slot) =>
    split(
      name,
      states.map((values) => values[slot] ?? null),
    ),
  );
  const partsOf = (state: number): Parts => new Map(columns.map(({ path, values }) => [path, values[state] ?? null]));
  const [old, mapped] = [partsOf(0), partsOf(1)];
  const changed = new Set(differingPaths(old, mapped));
  const candidates = allowed.flatMap(({ step }, at) => {
    const parts = partsOf(at + 2);
    const isNamesake = taken.step !== undefined && startOf(step) === startOf(taken.step);
    if (!isNamesake && !differingPaths(old, parts).some((path) => changed.has(path))) return [];
    return [{ name: stepName(step), isNamesake, parts, paths: differingPaths(parts, mapped) }];
  });
  const [nearest] = candidates.sort((a, b) => +b.isNamesake - +a.isNamesake || a.paths.length - b.paths.length);
  if (nearest === undefined || nearest.paths.length === 0) return undefined;
  const paths = nearest.paths.slice(0, MAX_LISTED);
  const isSingle = nearest.paths.length === 1;
  // Branches of the step that differ in this part alone give all its allowed values.
  const branches = isSingle
    ? candidates.filter((each) => each.name === nearest.name && each.paths.join() === paths.join())
    : [nearest];
  const effects = (all: readonly Parts[], subject?: string): string =>
    paths
      .map((path) => {
        const values = all.map((parts) => parts.get(path) ?? null);
        return describeEffect(subject ?? path, old.get(path) ?? null, values);
      })
      .join(" and ");
  const theirs = effects(branches.map(({ parts }) => parts));
  const ours = effects([mapped], isSingle ? "it" : undefined);
  const rest = nearest.paths.length - paths.length;
  const more = rest === 0 ? "" : `. They differ in ${rest} more ${rest === 1 ? "value" : "values"}`;
  return `${nearest.name} of ${spec} ${theirs}. This step ${ours}${more}`;
}

/** The name of a step without the label that it leads to. */
function startOf(step: TraceStep): string {
  return stepName({ ...step, to: undefined });
}

/** Splits the values that a part has in several states, as far as all of them have the same keys or fields. */
function split(path: string, values: readonly Datum[]): { readonly path: string; readonly values: readonly Datum[] }[] {
  const entries = values.map(entriesOf);
  const [keys = [], ...others] = entries.map((each) => each.map(([key]) => key));
  if (keys.length === 0 || others.some((each) => each.join() !== keys.join())) return [{ path, values }];
  return keys.flatMap((key, at) =>
    split(
      path + key,
      entries.map((each) => each[at]?.[1] ?? null),
    ),
  );
}

function entriesOf(value: Datum): readonly (readonly [suffix: string, value: Datum])[] {
  if (value === null || typeof value !== "object") return [];
  if ("function" in value) return value.function.map(([key, part]) => [`[${keyText(key)}]`, part]);
  return "record" in value ? value.record.map(([name, part]) => [`.${name}`, part]) : [];
}

function differingPaths(one: Parts, other: Parts): string[] {
  return [...one].flatMap(([path, value]) => (datumText(value) === datumText(other.get(path) ?? null) ? [] : [path]));
}

/** Describes how a part gets one of some values: `sets x to 1 or 2`, `adds 3 to s`, `leaves x at 0`. */
function describeEffect(subject: string, old: Datum, values: readonly Datum[]): string {
  const distinct = [...new Map(values.map((value) => [datumText(value), value])).values()];
  const [value = null] = distinct;
  if (distinct.length > 1) return `sets ${subject} to ${formatList(distinct, " or ")}`;
  if (datumText(value) === datumText(old)) return `leaves ${subject} at ${formatList([old])}`;
  const [was, is] = [elementsOf(old), elementsOf(value)];
  if (was === undefined || is === undefined) return `sets ${subject} to ${formatList([value])}`;
  const [added, removed] = [without(is, was), without(was, is)];
  if (removed.length === 0) return `adds ${formatList(added)} to ${subject}`;
  if (added.length === 0) return `removes ${formatList(removed)} from ${subject}`;
  return `replaces ${formatList(removed)} in ${subject} with ${formatList(added)}`;
}

function elementsOf(value: Datum): readonly Datum[] | undefined {
  return value !== null && typeof value === "object" && "set" in value ? value.set : undefined;
}

function without(all: readonly Datum[], others: readonly Datum[]): readonly Datum[] {
  const texts = new Set(others.map(datumText));
  return all.filter((each) => !texts.has(datumText(each)));
}

function formatList(values: readonly Datum[], separator = ", "): string {
  const listed = values.slice(0, MAX_LISTED).map((value) => briefText(value, MAX_VALUE_LENGTH));
  return [...listed, ...(values.length > MAX_LISTED ? [`${values.length - MAX_LISTED} more`] : [])].join(separator);
}
