import { formatDuration, groupDigits, joinBlocks } from "../../core/report/phrases.js";
import { formatTable, sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import type { Profile, StepProfile, WorkerProfile } from "../outcome/profile.js";

/** Seconds spent before `check` was called. The caller measures them. */
export interface StartupTimes {
  /** From the start of the program. */
  readonly start: number;
  /** From the text of the spec to the model. */
  readonly compile: number;
  /** From the start of the program to the report. */
  readonly total?: number | undefined;
}

export type TimedProfile = Profile & StartupTimes;

const NOTES = {
  generated:
    "The times of steps are estimates from a sample of the states. They are part of the time for expanding states.",
  reference: "The reference interpreter does not measure its steps.",
};

/** Formats where time was spent, by parts, workers and steps, the most expensive step first. */
export function formatProfile(profile: TimedProfile, style: Style): string {
  const blocks = [
    [style.strong("Profile"), ...formatTable(formatPhaseRows(profile), [1])],
    formatWorkerTable(profile.workers),
    formatStepTable(profile.steps),
    profile.notLowered === undefined ? [] : [`The model was not compiled, because ${sanitize(profile.notLowered)}.`],
    [style.faint(NOTES[profile.engine])],
  ];
  return `\n${joinBlocks(blocks)}`;
}

function formatPhaseRows(profile: TimedProfile): readonly string[][] {
  const { prepare, search, behaviours, conclude, start, compile, further = [], total = 0 } = profile;
  const { before = 0, lowering = 0, code } = profile.lowering ?? {};
  const ifSpent = (seconds: number, name: string) => (seconds < MIN_SECONDS ? [] : [[seconds, name] as const]);
  const named: readonly (readonly [number, string])[] = [
    [start, "starting the program"],
    [compile, "parsing and type checking"],
    [prepare - before - lowering, "preparing the search"],
    ...ifSpent(before, "searching before the model was compiled"),
    ...ifSpent(lowering, "compiling the model"),
    [search, code ? `searching with ${code} code` : "searching"],
    [behaviours, "checking temporal claims"],
    [conclude, "building verdicts, traces and findings"],
    ...further.flatMap(({ name, seconds }) => ifSpent(seconds, name)),
  ];
  const rest = Math.max(0, total - named.reduce((sum, [seconds]) => sum + seconds, 0));
  return [...named, [rest, "all else"] as const].map(([seconds, name]) => [formatDuration(seconds), name]);
}

/** Rows that only some checks have are left out below this. */
const MIN_SECONDS = 0.001;

/** The rest of the time is waiting only if there are other workers. The first also grows tables, and stores states. */
function formatWorkerTable(workers: readonly WorkerProfile[]): readonly string[] {
  const head = ["worker", "expand", "probe", "accept", workers.length > 1 ? "other work, or idle" : "other work"];
  return workers.length === 0 ? [] : formatTable([head, ...workers.map(formatWorkerRow)]);
}

function formatWorkerRow({ expand, probe, accept, idle }: WorkerProfile, index: number): string[] {
  return [`${index + 1}`, ...[expand, probe, accept, idle].map(formatDuration)];
}

function formatStepTable(steps: readonly StepProfile[]): readonly string[] {
  const sorted = steps.toSorted((one, other) => (other.seconds ?? 0) - (one.seconds ?? 0));
  const times = steps.some(({ seconds }) => seconds !== undefined) ? ["ns per try", "time"] : [];
  return formatTable([["step", "tried", "taken", ...times], ...sorted.map(formatStepRow)]);
}

function formatStepRow({ name, tried, taken, seconds }: StepProfile): readonly string[] {
  const counts = [sanitize(name), groupDigits(tried), groupDigits(taken)];
  if (seconds === undefined || tried === 0) return counts;
  return [...counts, groupDigits(Math.round((seconds * 1e9) / tried)), formatDuration(seconds)];
}
