import { startClock } from "../../check/clock.js";
import { type SimulationProgress, simulate } from "../../check/simulation/simulate.js";
import type { ActionCounts } from "../../core/contracts/search-counters.js";
import { affordableWorkers } from "../../node/resource-limits.js";
import { NodeThreads } from "../../node/search-threads.js";
import { onSlowdown } from "../progress.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { sendFailures } from "../supervisor/supervision.js";
import { send } from "../supervisor/supervisor-messages.js";
import { printCoverage } from "./coverage.js";
import { failuresOf, keepUntraced, printFailures, printPostconditions } from "./failures.js";
import type { Job } from "./load.js";
import { codes, formatNow, type Messages } from "./messages.js";
import { conclude, FIRST_PROGRESS_SECONDS, PROGRESS_SECONDS } from "./search.js";
import { walkWriter } from "./walk-files.js";

/** A walk can start in a set that is too large to list. */
const MAX_COUNTED_INITIAL = 10_000;

/** Simulates the model, prints the result, and returns the exit status. */
export async function runSimulation(job: Job): Promise<number> {
  const { flags, out, model } = job;
  const { seed, depth, simulation, seconds = Number.POSITIVE_INFINITY } = flags;
  const interrupt = new Interrupt();
  const progress = new ProgressLines(out);
  send({ kind: "begun", seconds: flags.seconds, isResumed: false });
  const clock = startClock({ seconds: flags.seconds });
  let printCounts: (() => void) | undefined;
  const onActionCounts = (counts: ActionCounts, initial: number): void => {
    printCounts = () => printCoverage(job, counts, { states: initial, steps: initial });
  };
  const options: Parameters<typeof simulate>[1] = {
    seed,
    runs: simulation?.runs && simulation.runs * flags.workers,
    steps: depth < 0 ? 2 ** 31 - 1 : depth,
    seconds,
    isEndedByViolation: true,
    picksActionFirst: true,
    isGenerating: flags.isGenerating,
    engine: job.view.defersConstraints() ? "reference" : undefined,
    onWalk: simulation?.file === undefined ? undefined : walkWriter(job, simulation.file),
    described: "failures",
    ...(flags.switches.has("-coverage") && { onActionCounts }),
    onProgress: (now) => progress.update(now),
    onFailure: (found) => {
      keepUntraced(job, found);
      sendFailures(found, clock.secondsLeft(), flags.memory);
    },
    liveness: { onSkipped: (name, reason) => out.caution(`The liveness of ${name} is not checked: ${reason}.`) },
    signal: interrupt.signal,
    workers: affordableWorkers(flags.workers),
    threads: new NodeThreads(),
  };
  const result = await simulate(model, { ...options, onSlowdown }).finally(() => interrupt.release());
  send({ kind: "decided" });
  const failures = failuresOf(job, result);
  const last = printFailures(job, failures);
  const { runs, steps } = result;
  const counts = { states: 0, initial: runs, steps, depth, outside: 0 };
  const isFalse = result.stopped !== "interrupted" && printPostconditions(job, conclude(job, counts, failures));
  if (last === undefined && result.sample?.states.length === 0)
    out.caution("There is no initial state, so nothing was checked. `everystep check` shows why.");
  printCounts?.();
  // Like TLC, `-generate` counts each initial state once, and one successor for each step.
  const generated = steps + (flags.isGenerating ? job.view.countInitial(MAX_COUNTED_INITIAL) : runs);
  progress.print(generated);
  printSimulationCounts(out, generated, seed);
  return last?.status ?? (isFalse ? 10 : result.stopped === "interrupted" ? 255 : 0);
}

export function printSimulationCounts(out: Messages, states: number, seed: number | undefined): void {
  const ofSeed = seed === undefined ? "" : `\nSimulation using seed ${seed}`;
  out.note(codes.simulationCounts, `The number of states generated: ${states}${ofSeed}`);
}

class ProgressLines {
  readonly #start = performance.now();
  #due = FIRST_PROGRESS_SECONDS;
  #now: SimulationProgress = { states: 0, runs: 0, mean: 0, variance: 0 };

  constructor(readonly out: Messages) {}

  update(now: SimulationProgress): void {
    const seconds = (performance.now() - this.#start) / 1000;
    this.#now = now;
    // The main thread reports these counts if it has to end an evaluation.
    send({ kind: "progress", progress: { states: now.states, steps: now.states, depth: 0, queue: 0, seconds } });
    if (seconds < this.#due) return;
    this.#due = seconds + PROGRESS_SECONDS;
    this.print();
  }

  /** With `-tool`, the line has the form of a search, which editors read. */
  print(states = this.#now.states): void {
    const { runs, mean, variance } = this.#now;
    const lengths = `mean=${Math.round(mean)}, var(x)=${Math.round(variance)}, sd=${Math.round(Math.sqrt(variance))}`;
    const unknown = "-1 distinct states found, -1 states left on queue.";
    const text = this.out.isFramed
      ? `Progress(${runs}) at ${formatNow()}: ${states} states generated, ${unknown}`
      : `Progress: ${states} states checked, ${runs} traces generated (trace length: ${lengths})`;
    this.out.note(codes.simulationProgress, text);
  }
}
