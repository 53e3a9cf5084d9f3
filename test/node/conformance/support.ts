import { fileURLToPath } from "node:url";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { formatDiagnostic } from "../../../src/core/report/diagnostics.js";
import { plain } from "../../../src/core/report/style.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { checkLog, type LogResult } from "../../../src/node/conformance/check-log.js";
import { checkProgram, type ProgramOptions } from "../../../src/node/conformance/check-program.js";
import { ConformanceError } from "../../../src/node/conformance/index.js";
import type { MatchOptions } from "../../../src/node/conformance/log-matcher.js";
import { CallError } from "../../../src/node/errors.js";

export type LogOptions = MatchOptions & { readonly ignore?: readonly string[] };

export function check(model: Outline, log: string | readonly object[], options: LogOptions = {}): Promise<LogResult> {
  const text = typeof log === "string" ? log : log.map((line) => JSON.stringify(line)).join("\n");
  return checkLog(model, { name: "a.log", chunks: [Buffer.from(text)], ignore: options.ignore }, options);
}

/** Returns `matches`, `fails 3`, or the code and message of the error. */
export async function verdict(...args: Parameters<typeof check>): Promise<string> {
  try {
    const { status, line } = await check(...args);
    return line === undefined ? status : `${status} ${line}`;
  } catch (error) {
    if (error instanceof CallError) return `${error.diagnostic.code} ${error.message}`;
    throw error;
  }
}

export async function failureOf(test: Promise<unknown>): Promise<ConformanceError> {
  const error = await test.catch((thrown) => thrown);
  if (error instanceof ConformanceError) return error;
  throw error instanceof Error ? error : new Error("the test has passed");
}

export function moduleOf(body: string, config = "INIT Init NEXT Next", others: Record<string, string> = {}): Outline {
  const file = (name: string, text: string) => ({
    name: `${name}.tla`,
    text: `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${text}\n====`,
  });
  const findModule = (name: string) => (others[name] === undefined ? undefined : file(name, others[name]));
  const { name, text } = file("M", body);
  const { model, diagnostics } = compileTla(text, { name, config: { name: "M.cfg", text: config }, findModule });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

/** Returns a seeded function that draws a number below its argument. */
export function drawing(seed: number): (count: number) => number {
  let state = seed * 7919 + 1;
  return (count) => {
    state = (state * 48271) % 2147483647;
    return (state >> 4) % count;
  };
}

export const LOCK_PROGRAM = fileURLToPath(new URL("lock-program.mjs", import.meta.url));

/** Returns the status and the report of a test of a program, or the text of its error. */
export async function reportOn(model: Outline, args: string[], options: Partial<ProgramOptions> = {}): Promise<string> {
  try {
    const command = [process.execPath, ...args];
    const { status, report } = await checkProgram(model, { command, typed: [], timeout: 600, ...options });
    return `${status}\n${report}`;
  } catch (error) {
    if (error instanceof CallError) return formatDiagnostic(error.diagnostic, undefined, plain);
    throw error;
  }
}
