import { existsSync, mkdirSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { attempt } from "../../node/attempt.js";
import { type Output, refuseOutput } from "../../node/outputs.js";
import type { TlcFlags, TraceFormat } from "./flags.js";

const TRACE_MODULE = /^---- MODULE .* ----\n(EXTENDS .*\n)?LOCAL INSTANCE TLC\n\n(CounterExample|Trace|_length) == /;
const OTHER_TRACE = /^(\{"counterexample":|digraph (CounterExample|MyGraph))/;

/** A file of `-dumpTrace`. A script may have created it empty. */
export const TRACE: Output = {
  isOwn: (start) => start === "" || TRACE_MODULE.test(start) || OTHER_TRACE.test(start),
  isExclusive: true,
};

/** TLC itself writes the format `tlc` with gzip. */
export function traceOutput(format: TraceFormat): Output {
  return format === "tlc" ? { ...TRACE, isOwn: (start) => start[0] === "\x1f" || OTHER_TRACE.test(start) } : TRACE;
}

/** A file of `-simulate file=`. */
export const WALK: Output = {
  isOwn: (start) => /^-+ MODULE .* -+\s+(\\\*.*\s+)?STATE_1 ==/.test(start),
  isExclusive: true,
};

const DUMP: Output = { isOwn: (start) => /^(State \d+:|strict digraph DiskGraph)/.test(start), isExclusive: true };

/** Creates the folder of states, which scripts expect. It replaces `${metadir}` in the file of `-dump`. */
export function createMetadir(flags: TlcFlags): void {
  const { dump, module, metadir = isAbsolute(module) ? join(dirname(module), "states") : "states" } = flags;
  // No search needs it, so a read-only folder is no obstacle.
  attempt(() => mkdirSync(metadir, { recursive: true }));
  if (dump !== undefined) flags.dump = { ...dump, file: dump.file.replace(/^\$\{metadir\}/, () => metadir) };
}

export function snapshotOf(dump: NonNullable<TlcFlags["dump"]>): string | undefined {
  return dump.dot?.includes("snapshot") ? dump.file.replace(/\.dot$/, "_snapshot.dot") : undefined;
}

/** @throws CallError if `refuseOutput` refuses a file that the flags name */
export function refuseOutputs({ dump, traceFiles, userFile }: TlcFlags, inputs: readonly string[]): void {
  for (const file of [dump?.file, dump && snapshotOf(dump)]) if (file !== undefined) refuseOutput(file, DUMP, inputs);
  // A module can print any text, so nothing marks an earlier output.
  if (userFile !== undefined) refuseOutput(userFile, {}, inputs);
  // The folder of a trace is created with it.
  for (const { file, format } of traceFiles)
    if (existsSync(dirname(file))) refuseOutput(file, traceOutput(format), inputs);
}
