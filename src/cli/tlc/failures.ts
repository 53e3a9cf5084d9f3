import { error } from "../../core/base/diagnostic.js";
import { locationOf } from "../../core/base/module-location.js";
import { present } from "../../core/base/present.js";
import { notationOf } from "../../core/contracts/notation.js";
import type { CheckResult, ClaimResult, FaultResult, Trace } from "../../core/contracts/result.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import type { TlcTrace } from "../../features/assembly/languages.js";
import { send } from "../supervisor/supervisor-messages.js";
import { writeTraceFiles } from "./dumps.js";
import { describe, type Job } from "./load.js";
import { codes, formatLocation } from "./messages.js";
import { formatState, printTrace } from "./traces.js";

/** A violation or an error, as TLC reports it. */
export interface Failure {
  readonly status: number;
  readonly code: number;
  readonly text: string;
  readonly trace: Trace | undefined;
  /** Of two failures with traces of equal length, TLC finds that with the lower rank. */
  readonly rank: number;
  /** True if `-continue` lets TLC go on, and end with status 0. */
  readonly isPassable?: boolean;
  /** True if it is in an initial state, or in the initial predicate. */
  readonly isInitial?: boolean;
  /** The unexplored states that are not on the queue of TLC: the one being expanded, and one that is wrong. */
  readonly unqueued?: number;
}

const RANKS = { invariant: 0, step: 1e6, fault: 2e6, deadlock: 3e6, liveness: 4e6 } as const;
const MAX_VALUE_LENGTH = 1000;

/** Returns the failures of the search, in the order in which TLC finds them. */
export function failuresOf(job: Job, { claims, faults }: Pick<CheckResult, "claims" | "faults">): readonly Failure[] {
  const failed = claims.filter(({ status }) => status === "fails");
  const ofSafety = [
    ...failed.filter(({ kind }) => kind !== "property").map((claim) => safetyFailure(job, claim)),
    ...faults.filter((fault) => !isOfPostcondition(fault)).map((fault) => errorFailure(job, fault)),
  ];
  const lengthOf = ({ trace }: Failure): number => trace?.states.length ?? 0;
  ofSafety.sort((one, other) => lengthOf(one) - lengthOf(other) || one.rank - other.rank);
  return [
    ...omissionBefore(job, ofSafety[0]),
    ...ofSafety,
    ...livenessFailure(
      job,
      failed.filter(({ kind }) => kind === "property"),
    ),
  ];
}

/** Hands the first failure to the main thread, in case the command is terminated while it describes the trace. */
export function keepUntraced(job: Job, found: Untraced): void {
  const [outcome] = failuresOf(job, found);
  if (outcome !== undefined) send({ kind: "tested", outcome });
}

/** A search of TLC evaluates fairness in each state that it has expanded. Here, that follows the whole search. */
function omissionBefore(job: Job, first: Failure | undefined): readonly Failure[] {
  if (!first?.trace?.states.length || job.flags.simulation !== undefined) return [];
  const found = job.view.omissionAlong(first.trace, first.trace.states.length - (first.unqueued ?? 1));
  return found === undefined ? [] : [errorFailure(job, found)];
}

export function isOfPostcondition({ subject }: FaultResult): boolean {
  return subject?.kind === "postcondition";
}

function safetyFailure(job: Job, { kind, name, trace }: ClaimResult): Failure {
  if (kind === "deadlock")
    return { status: 11, code: codes.deadlock, text: "Deadlock reached.", trace, rank: RANKS.deadlock };
  const index = job.model.claims.findIndex((claim) => claim.name === name && claim.kind === kind);
  return { ...violationOf(job, index, trace?.states.length === 1), trace };
}

/** Describes the violation of an invariant or an action property, without its trace. */
export function violationOf({ model, view }: Job, index: number, isInitial: boolean): Failure {
  const { kind, name } = present(model.claims[index]);
  const about = { trace: undefined, rank: RANKS.invariant + index, isPassable: true, unqueued: 2 };
  if (kind === "step invariant") {
    const text = `Action property ${name} is violated.`;
    return { ...about, status: 13, code: codes.actionProperty, text, rank: RANKS.step + index };
  }
  if (!isInitial) return { ...about, status: 12, code: codes.invariant, text: `Invariant ${name} is violated.` };
  const text = `${name} is violated by the initial state:`;
  return view.claims[index]?.part === "initial"
    ? { ...about, status: 13, code: codes.initialProperty, text: `Property ${text}`, isInitial, isPassable: false }
    : { ...about, status: 12, code: codes.initialInvariant, text: `Invariant ${text}`, isInitial };
}

/** Many scripts look for the wording of earlier versions of TLC, which names no property. So both are printed. */
function livenessFailure({ view, out }: Job, failed: readonly ClaimResult[]): readonly Failure[] {
  const [first] = failed;
  if (first === undefined) return [];
  const names = failed.filter(({ trace }) => isSameTrace(trace, first.trace)).map(({ name }) => name);
  const listed = names.length > 2 ? `${names.slice(0, -1).join(", ")}, and ${names.at(-1)}` : names.join(" and ");
  const named = names.length === 1 ? `property ${listed} was` : `properties ${listed} were`;
  const text = `Temporal ${named} violated.\n${out.isFramed ? "" : "Error: "}Temporal properties were violated.\n`;
  const index = view.claims.findIndex(({ name, part }) => name === first.name && part === "liveness");
  const status = view.statusOfLiveness(index);
  return [{ status, code: codes.temporalProperty, text, trace: first.trace, rank: RANKS.liveness }];
}

function isSameTrace(one: Trace | undefined, other: Trace | undefined): boolean {
  const keyOf = (trace?: Trace) => JSON.stringify([trace?.states.map(({ values }) => values), trace?.loop?.start]);
  return keyOf(one) === keyOf(other);
}

function errorFailure(job: Job, found: FaultResult): Failure {
  const { fault, during, subject, trace, step } = found;
  const details = describeFault(job, found);
  const isOfSafety = subject?.kind === "invariant" || subject?.kind === "step invariant";
  const { kind, name } = isOfSafety ? subject : {};
  const isTraced = trace.variables.length > 0;
  const isInitial = isTraced && step === undefined && kind !== "step invariant" && trace.states.length <= 1;
  const failure = (status: number, code: number, text: string, rank: number = RANKS.fault): Failure => {
    return { status, code, text: `${text}\n${details}`, trace, rank, isInitial, unqueued: kind === undefined ? 1 : 2 };
  };
  const index = job.model.claims.findIndex((claim) => claim.name === name && claim.kind === kind);
  if (kind === "invariant")
    return failure(isInitial ? 75 : 76, codes.invariantError, `Evaluating invariant ${name} failed.`, index);
  if (kind !== undefined)
    return failure(75, codes.actionPropertyError, `Evaluating action property ${name} failed.`, RANKS.step + index);
  if (fault.kind === "assert")
    return failure(isInitial ? 75 : 14, codes.assertion, "The first argument of Assert evaluated to FALSE.");
  const isOfLibrary = step !== undefined && ["overflow", "division", "empty"].includes(fault.kind);
  const isOfFairness = fault.kind === "unassigned" && subject?.kind === "property";
  return failure(isOfLibrary || isOfFairness ? 255 : 75, codes.general, `Evaluating ${during} failed.`);
}

function describeFault({ model: { source }, out }: Job, { fault }: FaultResult): string {
  const { kind, message, span, parts } = fault;
  const notes = parts.map(({ text, value }) => ({
    message: `\`${text}\` is ${notationOf("tla").text(value, MAX_VALUE_LENGTH)}`,
  }));
  // Scripts look for the sentence of TLC, which is the first line of such a message.
  const head = kind === "unassigned" ? message.slice(0, message.indexOf("\n") + 1) : "";
  const excerpt =
    head + describe([error("", span, message.slice(head.length), { notes })], source).replace(/^error : /, "");
  const { beginLine, beginColumn, endLine, endColumn, module } = locationOf(source, span);
  // An editor makes a link only of the form in TLC's list of nested expressions.
  const link = `\n0. Line ${beginLine}, column ${beginColumn} to line ${endLine}, column ${endColumn} in ${module}`;
  return `${excerpt}\n${formatLocation(source, span)}${out.isFramed ? link : ""}`;
}

export function printFailure(
  job: Job,
  { code, text, trace, isInitial }: Failure,
  shown = trace?.states.length ? job.view.trace(trace) : undefined,
): TlcTrace | undefined {
  const { out } = job;
  if (shown?.aliasProblem !== undefined)
    out.caution(`The trace shows the variables where the ALIAS fails: ${shown.aliasProblem}`);
  const initial = isInitial ? shown?.states[0] : undefined;
  out.error(code, initial === undefined ? text : `${text}\n${formatState(job, initial)}\n`);
  if (shown === undefined || initial !== undefined) return shown;
  if (trace?.omitted) out.caution(`The first ${trace.omitted} steps of the trace are left out.`);
  if (shown.loop === undefined) out.error(codes.behaviour, "The behavior up to this point is:");
  else out.error(codes.counterexample, "The following behavior constitutes a counter-example:\n");
  printTrace(job, shown);
  return shown;
}

/** Prints the failures up to the one at which TLC stops, and returns that one. `listed`: the last trace so far. */
export function printFailures(job: Job, failures: readonly Failure[], listed?: TlcTrace): Failure | undefined {
  const goesOn = job.flags.switches.has("-continue");
  const last = failures.find(({ isPassable }) => !(goesOn && isPassable));
  const printed = last === undefined ? failures : failures.slice(0, failures.indexOf(last) + 1);
  const trace = printed.map((failure) => printFailure(job, failure)).at(-1) ?? listed;
  if (trace !== undefined) writeTraceFiles(job, trace);
  return last;
}

/** Returns true if one fails. */
export function printPostconditions(job: Job, faults: readonly FaultResult[]): boolean {
  for (const found of faults) {
    const name = present(found.subject).name;
    const place = formatLocation(job.model.source, job.view.postconditionSpan(name) ?? found.fault.span);
    const isFalse = found.fault.isUnmet === true;
    const head = isFalse ? `Postcondition ${name} at ${place} is false.` : `Evaluating postcondition ${name} failed.`;
    job.out.error(
      isFalse ? codes.postconditionFalse : codes.postconditionError,
      `${head}\n${describeFault(job, found)}`,
    );
  }
  return faults.length > 0;
}
