import { type StoredFile, storedReader } from "../../core/base/sources/read-log.js";
import type { TlaOriginal } from "../../features/assembly/languages.js";
import { confinedHost, type DataOptions, skipWrites } from "../../node/data-files.js";
import { readLab } from "../../tools/lab/read-lab.js";
import type { Budget } from "../../tools/mutate/budget.js";
import type { Baseline } from "../../tools/mutate/check-mutant.js";
import { labSubject } from "../../tools/mutate/lab-subject.js";
import type { Mutant } from "../../tools/mutate/mutant.js";
import type { Outcome } from "../../tools/mutate/outcome.js";
import { type Original, type Subject, specSubject } from "../../tools/mutate/subject.js";
import { tlaSubject } from "../../tools/mutate/tla-subject.js";
import { NO_VERDICTS, type Verdicts, verdictsOf } from "../../tools/mutate/unbroken.js";
import type { JobRunner } from "./pool-jobs.js";

interface Selection {
  readonly claims: readonly string[] | undefined;
  readonly checksDeadlock: boolean;
}

export interface StepsSetup extends Selection {
  readonly name: string;
  readonly text: string;
  /** The files that it imports or refines. */
  readonly files: readonly StoredFile[];
  readonly isLab: boolean;
  readonly model: string | undefined;
  readonly constants: Readonly<Record<string, string>> | undefined;
}

interface TlaSetup extends Selection {
  readonly original: TlaOriginal;
  readonly access: DataOptions;
}

export type MutateSetup = StepsSetup | TlaSetup;

export type MutateResult = Original | Outcome | Verdicts;

export interface MutateJob {
  /** Undefined checks the original. With `claims`, the result has a verdict for each of them. */
  readonly change?:
    | { readonly mutant: Mutant; readonly baselines: readonly Baseline[] }
    | { readonly mutant: Mutant; readonly claims: readonly string[] };
  readonly budget: Budget;
  /** The processor time after which a search stops by itself, and keeps what it has found. */
  readonly seconds: number;
}

/** The part of a process's memory that a search may use for its states. */
const SEARCH_SHARE = 0.6;

/** Milliseconds between two measurements of the processor time. */
const TICK_MS = 50;

async function subjectOf(setup: MutateSetup): Promise<Subject> {
  if ("original" in setup) {
    skipWrites();
    return tlaSubject(setup.original, { ...setup, host: confinedHost(setup.original.input.name, setup.access) });
  }
  const options = { ...setup, read: storedReader(setup.files) };
  const lab = setup.isLab ? readLab(setup.text, options).lab : undefined;
  return lab === undefined ? specSubject(setup.text, options) : labSubject(lab);
}

export async function prepareMutate(setup: MutateSetup): Promise<JobRunner<MutateJob, MutateResult>> {
  const subject = await subjectOf(setup);
  return async ({ change, budget, seconds }, { memory }) => {
    const start = process.cpuUsage();
    const controller = new AbortController();
    using _timer = setInterval(() => {
      const { user, system } = process.cpuUsage(start);
      if ((user + system) / 1e6 > seconds) controller.abort();
    }, TICK_MS);
    const limits = { ...budget, signal: controller.signal, memory: Math.floor(memory * SEARCH_SHARE) };
    if (change === undefined) return await subject.checkOriginal(limits);
    if ("baselines" in change) return await subject.checkMutant(change.mutant, change.baselines, limits);
    const model = subject.modelOf?.(change.mutant);
    return model === undefined ? NO_VERDICTS : await verdictsOf(model, change.claims, limits);
  };
}
