import { signal } from "@preact/signals";
import type { TraceVariable } from "everystep";
import { type Column, type ColumnGroup, selectChanging } from "../../src/check/report/trace-columns.js";

/** Whether the user wants a column, by its name. A column without an entry is shown if it changes. */
export type Choices = ReadonlyMap<string, boolean>;

/** By the file of the spec, so that the choices survive an edit and another model. */
export const choices = signal<ReadonlyMap<string, Choices>>(new Map());

export function choose(file: string, columns: readonly Column[], isShown: boolean): void {
  const own = new Map([...(choices.value.get(file) ?? []), ...columns.map(({ name }) => [name, isShown] as const)]);
  choices.value = new Map(choices.value).set(file, own);
}

export function resetChoices(file: string): void {
  choices.value = new Map(choices.value).set(file, new Map());
}

/** `pc` and `stack` of PlusCal are shown only on request, because the steps name the labels. */
export function selectColumns(
  all: readonly ColumnGroup[],
  chosen: Choices | undefined,
  variables: readonly TraceVariable[],
): readonly ColumnGroup[] {
  const control = variables.filter(({ processes, isStack }) => processes ?? isStack).map(({ name }) => name);
  const usual = new Set(selectChanging(all).flatMap(({ name, columns }) => (control.includes(name) ? [] : columns)));
  return all
    .map(({ name, columns }) => ({
      name,
      columns: columns.filter((each) => chosen?.get(each.name) ?? usual.has(each)),
    }))
    .filter(({ columns }) => columns.length > 0);
}
