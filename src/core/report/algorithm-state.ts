/* Reads `pc` and `stack` of a PlusCal algorithm as the places of its processes. */
import type { Datum } from "../contracts/datum.js";
import type { AlgorithmProcess, Trace } from "../contracts/result.js";
import { hasForm, isSameDatum } from "./plain-data.js";
import { sanitize } from "./printable-text.js";
import { entriesOf } from "./untyped-values.js";
import { formatArguments } from "./values.js";

export const DONE = "Done";

export interface Position {
  readonly process: AlgorithmProcess;
  readonly label: string;
  /** The innermost call is first. */
  readonly calls: readonly { readonly procedure: string; readonly returnsTo: string }[];
}

export function formatProcess({ name, arguments: values }: Omit<AlgorithmProcess, "self">): string {
  return sanitize(name) + formatArguments(values);
}

/** Returns none unless the processes account for the whole of `pc`. */
export function positionsIn({ variables }: Pick<Trace, "variables">, values: readonly Datum[]): readonly Position[] {
  const slot = variables.findIndex(({ processes }) => processes !== undefined);
  const processes = variables[slot]?.processes ?? [];
  const [pc = null, stack = null] = [values[slot], values[variables.findIndex(({ isStack }) => isStack)]];
  if (processes.length !== (hasForm(pc, "string") ? 1 : entriesOf(pc).length)) return [];
  const positions = processes.map((process) => ({
    process,
    label: textOf(partAt(pc, process.self)),
    calls: entriesOf(partAt(stack, process.self)).map(([, frame]) => ({
      procedure: textOf(partAt(frame, { string: "procedure" })),
      returnsTo: textOf(partAt(frame, { string: "pc" })),
    })),
  }));
  return positions.some(({ label }) => label === "") ? [] : positions;
}

/** `test in Lock, then at cs` */
export function formatPlace({ label, calls }: Position): string {
  return `${label}${calls.map(({ procedure, returnsTo }) => ` in ${procedure}, then at ${returnsTo}`).join("")}`;
}

/** True if the stack has values of an outer call, which no variable shows. */
export function isInRecursion({ calls }: Position): boolean {
  return new Set(calls.map(({ procedure }) => procedure)).size < calls.length;
}

function partAt(whole: Datum, key: Datum | undefined): Datum {
  return key === undefined ? whole : (entriesOf(whole).find(([each]) => isSameDatum(each, key))?.[1] ?? null);
}

function textOf(value: Datum): string {
  return hasForm(value, "string") ? sanitize(value.string) : "";
}
