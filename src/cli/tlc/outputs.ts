import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { type Output, refuseOutput } from "../../node/outputs.js";
import type { TlcFlags } from "./flags.js";

const TRACE_MODULE = /^---- MODULE .* ----\nLOCAL INSTANCE TLC\n\n(CounterExample|Trace) == /;
const OTHER_TRACE = /^(\{"counterexample":|digraph CounterExample)/;

/** A file of `-dumpTrace`. A script may have created it empty. */
export const TRACE: Output = { isOwn: (start) => start === "" || TRACE_MODULE.test(start) || OTHER_TRACE.test(start) };

export function snapshotOf(dump: NonNullable<TlcFlags["dump"]>): string | undefined {
  return dump.dot?.includes("snapshot") ? dump.file.replace(/\.dot$/, "_snapshot.dot") : undefined;
}

/** @throws CallError if `refuseOutput` refuses a file that the flags name */
export function refuseOutputs({ dump, traceFiles, userFile }: TlcFlags, inputs: readonly string[]): void {
  for (const file of [dump?.file, dump && snapshotOf(dump), userFile])
    if (file !== undefined) refuseOutput(file, {}, inputs);
  // The folder of a trace is created with it.
  for (const { file } of traceFiles) if (existsSync(dirname(file))) refuseOutput(file, TRACE, inputs);
}
