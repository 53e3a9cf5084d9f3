import type { Datum } from "./datum.js";
import type { Trace, TraceVariable, VariableScope } from "./result.js";

/* Decides which parts of a state a report shows. A trace has all values, so that its states can be decoded. */

/** True if no claim can name the variable. A state needs its value, but no report shows it. */
export function isInternal({ scope }: { readonly scope?: Pick<VariableScope, "kind"> | undefined }): boolean {
  return scope !== undefined && scope.kind !== "named";
}

/** Returns the name of a variable without the number that tells it from a namesake in another scope. */
export function shownName({ name, scope }: { readonly name: string; readonly scope?: object | undefined }): string {
  return scope === undefined ? name : name.replace(/#\d+$/, "");
}

type Variables = Pick<Trace, "variables">;

/** Returns the label of the variable's process, or a function from its members to their labels. */
function labelsOf({ process }: TraceVariable, { variables }: Variables, values: readonly Datum[]): Datum | undefined {
  return values[variables.findIndex((each) => each.role === "pc" && each.process === process)];
}

function entriesOf(value: Datum | undefined): readonly (readonly [Datum, Datum])[] | undefined {
  return typeof value === "object" && value !== null && "function" in value ? value.function : undefined;
}

/** True if a state shows the variable for the member of its process at this position, or without one for any member. */
export function isInScope(
  variable: TraceVariable,
  trace: Variables,
  values: readonly Datum[],
  member?: number,
): boolean {
  const { scope } = variable;
  if (scope?.kind !== "named") return scope === undefined;
  const labels = labelsOf(variable, trace, values);
  if (labels === undefined) return true;
  const isInside = (label: Datum | undefined): boolean =>
    typeof label === "object" && label !== null && "variant" in label && scope.labels.includes(label.variant);
  const members = entriesOf(labels);
  if (members === undefined) return isInside(labels);
  return member === undefined ? members.some(([, label]) => isInside(label)) : isInside(members[member]?.[1]);
}

/**
 * Returns the values before a step, with only those members of a local for which it is in scope before and after it.
 * A local that a single process has just entered has its later value.
 */
export function valuesInScope(trace: Variables, before: readonly Datum[], after = before): readonly Datum[] {
  return trace.variables.map((variable, slot) => {
    const value = before[slot] ?? null;
    if (variable.scope?.kind !== "named") return value;
    const isKept = (member?: number) => [before, after].every((values) => isInScope(variable, trace, values, member));
    const members = entriesOf(labelsOf(variable, trace, before)) && entriesOf(value);
    if (members !== undefined) return { function: members.filter((_, member) => isKept(member)) };
    return isKept() ? value : (after[slot] ?? null);
  });
}

/** Returns the items of a list by slots that do not belong to an internal variable. */
export function withoutInternal<Item>(items: readonly Item[], { variables }: Variables): readonly Item[] {
  return items.filter((_, slot) => !isInternal(variables[slot] ?? {}));
}
