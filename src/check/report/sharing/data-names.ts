import type { SpecData } from "../../../core/base/spec-data.js";
import { joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";

export interface DataNames {
  readonly files: readonly string[];
  readonly variables: readonly string[];
}

/** Returns undefined if the data has neither a text nor a variable. */
export function dataNamesOf(data: SpecData | undefined): DataNames | undefined {
  const files = (data?.files ?? []).flatMap(({ path, text }) => (text === undefined ? [] : path));
  const variables = Object.keys(data?.environment ?? {});
  return files.length + variables.length === 0 ? undefined : { files, variables };
}

/** `the data file log.json, and the variables LOG and MODE` */
export function formatDataNames({ files, variables }: DataNames): string {
  const list = (noun: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`the ${noun}${names.length === 1 ? "" : "s"} ${joinWords(names.map(sanitize))}`];
  return [...list("data file", files), ...list("variable", variables)].join(", and ");
}
