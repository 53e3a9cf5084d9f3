import type { Progress } from "../../check/options.js";
import { formatSlowdown } from "../../check/report/findings.js";
import { listCaveats } from "../../check/report/verdict/headline.js";
import { UNMEMOISED } from "../../check/report/verdict/lines.js";
import { isRequested } from "../../core/contracts/cut.js";
import { listRemarks } from "../../core/contracts/remark.js";
import { groupDigits } from "../../core/contracts/remarks/phrases.js";
import type { CheckResult, Counts, FaultResult } from "../../core/contracts/result.js";
import type { ActionCounts } from "../../core/contracts/search-counters.js";
import { sanitize } from "../../core/report/printable-text.js";
import { plain } from "../../core/report/style.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import { checkWithin } from "../../node/check-within.js";
import { defaultMemory } from "../../node/free-memory.js";
import { reclaimMemory } from "../../node/heap-watch.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { supervisor } from "../supervisor/supervision.js";
import { send } from "../supervisor/supervisor-messages.js";
import { printCoverage } from "./coverage.js";
import { writeDump } from "./dumps.js";
import {
  type Failure,
  failuresOf,
  isOfPostcondition,
  keepUntraced,
  printFailures,
  printPostconditions,
} from "./failures.js";
import { withinHeapSize } from "./heap-size.js";
import { Listing } from "./listing.js";
import type { Job } from "./load.js";
import { codes, formatLocation, formatNow } from "./messages.js";

const SUCCESS = "Model checking completed. No error has been found.";
export const FIRST_PROGRESS_SECONDS = 3;
export const PROGRESS_SECONDS = 60;

/**
 * Checks the model, prints the result, and returns the exit status. It is undefined if a flag made the interpreter
 * search, and its memory is full. Compiled code can use the disk.
 */
export async function runSearch(job: Job): Promise<number | undefined> {
  const { out, view, model, additions } = job;
  if (view.isTautology()) {
    out.error(codes.tautology, "Temporal formula is a tautology (its negation is unsatisfiable).");
    return 77;
  }
  const hasLiveness = view.claims.some(({ part }) => part === "liveness");
  if (hasLiveness && view.spec.symmetry !== undefined)
    out.caution("With SYMMETRY, the verdict on liveness can be wrong. `everystep check` visits every state for it.");
  out.note(codes.computingInitial, "Computing initial states...");
  const phases = new Phases(job);
  const { result, isInterrupted, listing, actions } = await search(job, phases);
  const { counts, cut } = result;
  if (cut?.kind === "memory" && hasFallback(job, listing)) return undefined;
  const failures = failuresOf(job, result);
  const unlisted = listing === undefined ? failures : failures.filter(({ isPassable }) => !isPassable);
  const hasEndedAtStart = counts.steps === 0 && !result.exact && unlisted.every(({ isInitial }) => isInitial);
  if (!hasEndedAtStart) phases.endInitial(counts.initial);
  const initial = phases.initial ?? counts.initial;
  const queue = Math.max(0, result.unexplored - (unlisted[0]?.unqueued ?? 0));
  const now = { ...counts, steps: initial + counts.steps, queue, seconds: result.seconds };
  if (!hasEndedAtStart && !listing?.hasPrintedInitial) printEngine(job, result);
  if (result.exact) phases.beginLiveness(now);
  for (const finding of listRemarks("finding", result)) {
    const text = `${sanitize(finding.message)}\n${formatLocation(model.source, finding.span)}`;
    if (finding.code === "update outside domain" || finding.code === "no fair behaviour") out.warning(text);
    if (finding.code === "class not used") out.caution(text);
  }
  if (result.engine.isUnmemoised) out.caution(UNMEMOISED);
  const last = printFailures(job, unlisted, listing?.lastTrace);
  if (hasLiveness && result.exact)
    out.note(codes.checkedTemporal, `Finished checking temporal properties at ${formatNow()}`);
  const length = additions.trace?.length ?? 0;
  if (result.exact && failures.length === 0 && counts.depth < length)
    out.caution(`The spec follows only the first ${counts.depth} of the ${length} states of the trace.`);
  const isStopRequested = !isInterrupted && (cut?.kind === "time" || isRequested(cut));
  const isConcluded = result.exact && (result.status !== "fails" || result.faults.some(isOfPostcondition));
  const isLost = hasEndedAtStart || (cut !== undefined && !isStopRequested);
  const faults = isConcluded || isLost ? result.faults.filter(isOfPostcondition) : conclude(job, counts, failures);
  const isFalse = printPostconditions(job, faults);
  const status = last?.status ?? (isFalse ? 10 : printVerdict(job, result, failures.length > 0, isStopRequested));
  if (cut === undefined || isStopRequested) {
    writeDump(job, result);
    if (actions !== undefined && !hasEndedAtStart && !model.tla?.hasOnlyAssumptions)
      printCoverage(job, actions, { states: counts.initial, steps: initial });
  } else if (job.flags.dump !== undefined) out.caution(`${job.flags.dump.file} is not written.`);
  if (hasEndedAtStart && (last?.isPassable || last?.code === codes.initialProperty)) return status;
  if (out.isFramed) printProgress(job, now);
  out.note(codes.counts, formatCounts(now, String));
  out.note(codes.depth, `The depth of the complete state graph search is ${counts.depth}.`);
  return status;
}

/** Evaluates the postconditions where a check does not. */
export function conclude({ view, out }: Job, counts: Counts, failures: readonly Failure[]): readonly FaultResult[] {
  if (failures.length === 0 || !view.readsCounterExample()) return view.checkPostconditions(counts);
  out.caution("The postconditions are not evaluated, because `CounterExample` is not supported after a violation.");
  return [];
}

function hasFallback({ flags, view }: Job, listing: Listing | undefined): boolean {
  return (flags.isNewestFirst ? !view.observesOrder() : listing !== undefined) && !view.isWriting();
}

interface Searched {
  readonly result: CheckResult;
  readonly isInterrupted: boolean;
  /** Defined if the violations that `-continue` passes are already printed. */
  readonly listing: Listing | undefined;
  /** Defined with `-coverage`. */
  readonly actions: ActionCounts | undefined;
}

/** Only the interpreter lists all violations. So under `-continue`, compiled code first looks whether there is one. */
async function search(job: Job, phases: Phases): Promise<Searched> {
  const { switches, seconds, isNewestFirst, isFirstOnly } = job.flags;
  if (!switches.has("-continue") || isFirstOnly) return searchOnce(job, phases, seconds);
  const listing = new Listing(job, (generated, distinct) => phases.endInitial(distinct, generated));
  if (isNewestFirst || job.view.isWriting()) return searchOnce(job, phases, seconds, listing);
  const rewindPrints = job.prints.mark();
  const first = await searchOnce(job, phases, seconds);
  if (first.isInterrupted || !failuresOf(job, first.result).some(({ isPassable }) => isPassable)) return first;
  rewindPrints();
  await reclaimMemory(job.flags.memory ?? defaultMemory().bytes);
  const second = await searchOnce(job, phases, seconds && Math.max(1, seconds - first.result.seconds), listing);
  const { cut, status } = second.result;
  // A stop before the first violation must not hide it.
  if (cut !== undefined && cut.kind !== "memory" && status !== "fails")
    printFailures(job, failuresOf(job, first.result));
  return second;
}

async function searchOnce(job: Job, phases: Phases, seconds: number | undefined, listing?: Listing): Promise<Searched> {
  const { workers, switches, isTemporalAtEnd, isFirstOnly, isNewestFirst } = job.flags;
  send({ kind: "fallback", hasFallback: hasFallback(job, listing) });
  using interrupt = new Interrupt();
  let actions: ActionCounts | undefined;
  const onActionCounts = (counts: ActionCounts): void => {
    actions = counts;
  };
  const options = {
    ...(switches.has("-coverage") && { onActionCounts }),
    continue: switches.has("-continue") && isFirstOnly,
    listing,
    // The flags have chosen the interpreter.
    ...((listing || isNewestFirst) && { onSlowdown: () => {} }),
    seconds,
    signal: interrupt.signal,
    onProgress: (now: Progress) => phases.follow(now),
    onListed: (branches: number) => (phases.listed = branches),
    onDecided: (found?: Untraced) => found && keepUntraced(job, found),
    isTemporalAtEnd: isTemporalAtEnd || switches.has("-continue"),
  };
  const result = await withinHeapSize(job, (memory, interpreterMemory) =>
    checkWithin(job.model, { ...options, interpreterMemory, endsAtDeadlock: true, supervisor }, { workers, memory }),
  );
  return { result, isInterrupted: interrupt.signal.aborted, listing, actions };
}

/** Prints the verdict of a search that no failure has ended, and returns the exit status. */
function printVerdict({ out, view }: Job, result: CheckResult, hasFailed: boolean, isStopRequested: boolean): number {
  const { cut, counts, claims, constraints, exact } = result;
  if (isStopRequested && isRequested(cut) && !hasFailed && view.spec.postconditions.length > 0) {
    out.caution("The spec has stopped the search, and its postconditions are true. Other states were not checked.");
    out.note(codes.success, [SUCCESS, ...listCaveats(result)].join(" "));
    return 0;
  }
  if (isStopRequested) {
    out.caution("The search was stopped on request before it was complete, so there is no verdict.");
    return 0;
  }
  const open = counts.states === 0 ? undefined : claims.find(({ status }) => /undecided|not checked/.test(status));
  if (cut !== undefined || !exact) {
    const reasons: Record<string, string> = { memory: "ran out of memory", disk: "could not write to the disk" };
    const reason = reasons[cut?.kind ?? ""];
    // After a signal, TLC prints no error, and scripts look for one.
    if (reason === undefined) out.caution("The search was interrupted, so there is no verdict.");
    else out.error(codes.general, `The search ${reason}, so there is no verdict.`);
    return 255;
  }
  if (open !== undefined) {
    out.error(codes.general, `${open.name} is undecided: ${open.reason ?? "the check is incomplete"}.`);
    return 255;
  }
  if (hasFailed) out.caution("A claim is violated. With -continue, the next line and the status are still TLC's.");
  if (counts.states === 0 && view.actions().length > 0)
    out.caution("There is no initial state, so nothing was checked. `everystep check` shows why.");
  if (constraints.length > 0 && view.claims.some(({ part }) => part === "liveness")) {
    const names = constraints.map(({ name }) => name).join(" and ");
    out.caution(`As in TLC, liveness was checked only on the behaviours that never leave the constraint ${names}.`);
  }
  out.note(codes.success, [SUCCESS, ...listCaveats(result)].join(" "));
  return 0;
}

/** Scripts read the last lines and the traces, so this comes before both. `-tool` has no code for it. */
function printEngine({ out, model, flags }: Job, { engine, remarks }: CheckResult): void {
  const name = engine.name === "reference" ? "the reference interpreter" : "the compiled engine";
  if (out.isFramed) return;
  if (flags.isNewestFirst) {
    out.line(`Searched depth first by ${name}, with one worker.`);
    return;
  }
  for (const note of listRemarks("note", { remarks }))
    if (note.code === "search slowed") out.line(formatSlowdown(note, model.source, plain));
  out.line(`Searched by ${name}${engine.isLowered ? ", with the model compiled" : ""}.`);
}

/** Prints the progress, and the end of each phase when it happens. A search that starts again repeats none. */
class Phases {
  /** The number of initial states with their repetitions, once all are found. */
  initial: number | undefined;
  /** The same, if the search has told it. That saves listing them again. */
  listed: number | undefined;
  #isInLiveness = false;
  #due = FIRST_PROGRESS_SECONDS;

  constructor(readonly job: Job) {}

  follow(progress: Progress): void {
    const { out, flags } = this.job;
    if (!progress.isAmongInitial) this.endInitial(progress.states);
    const now = { ...progress, steps: (this.initial ?? 0) + progress.steps };
    // Under `-continue`, another search may follow.
    if (now.isExhausted && !flags.switches.has("-continue")) this.beginLiveness(now);
    if (now.seconds < this.#due) return;
    this.#due = now.seconds + PROGRESS_SECONDS;
    if (this.initial === undefined) out.note(codes.initialProgress, `Computed ${now.states} initial states...`);
    else printProgress(this.job, now);
  }

  endInitial(distinct: number, generated?: number): void {
    if (this.initial !== undefined) return;
    this.initial = generated ?? this.listed ?? this.job.view.countInitial();
    printInitial(this.job, this.initial, distinct);
  }

  beginLiveness(now: Progress): void {
    if (this.#isInLiveness || !this.job.view.claims.some(({ part }) => part === "liveness")) return;
    this.#isInLiveness = true;
    printProgress(this.job, now);
    const text = `for the complete state space with ${now.states} total distinct states at (${formatNow()})`;
    this.job.out.note(codes.checkingTemporal, `Checking temporal properties ${text}`);
  }
}

function printInitial({ out }: Job, generated: number, distinct: number): void {
  const states = generated === 1 ? "state" : "states";
  const [code, text] =
    generated === distinct
      ? [codes.initial, `${distinct} distinct ${states} generated`]
      : [codes.initialWithRepetitions, `${generated} ${states} generated, with ${distinct} of them distinct`];
  out.note(code, `Finished computing initial states: ${text} at ${formatNow()}.`);
}

/** `steps` includes the initial states. */
function formatCounts({ steps, states, queue }: Progress, format: (count: number) => string): string {
  const found = `${format(steps)} states generated, ${format(states)} distinct states found`;
  return `${found}, ${format(queue)} states left on queue.`;
}

function printProgress({ out }: Job, now: Progress): void {
  const counts = formatCounts(now, groupDigits);
  out.note(codes.progress, `Progress(${now.depth}) at ${formatNow()}: ${counts}`);
}
