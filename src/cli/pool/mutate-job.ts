import { type StoredFile, storedReader } from "../../base/sources/read-log.js";
import { readLab } from "../../lab/read-lab.js";
import type { Baseline } from "../../mutate/check-mutant.js";
import { labSubject } from "../../mutate/lab-subject.js";
import type { Mutant } from "../../mutate/mutant.js";
import type { Outcome } from "../../mutate/outcome.js";
import { type Original, specSubject } from "../../mutate/subject.js";
import type { JobRunner } from "./pool-jobs.js";

export interface MutateSetup {
  readonly name: string;
  readonly text: string;
  /** The files that it imports or refines. */
  readonly files: readonly StoredFile[];
  readonly isLab: boolean;
  readonly model: string | undefined;
  readonly constants: Readonly<Record<string, string>> | undefined;
  readonly claims: readonly string[] | undefined;
}

export interface MutateJob {
  /** Undefined checks the original. */
  readonly change?: { readonly mutant: Mutant; readonly baselines: readonly Baseline[] };
  readonly maxStates: number | undefined;
  /** The processor time after which a search stops by itself, and keeps what it has found. */
  readonly seconds: number;
}

/** The part of a process's memory that a search may use for its states. */
const SEARCH_SHARE = 0.6;

/** Milliseconds between two measurements of the processor time. */
const TICK_MS = 50;

export function prepareMutate(setup: MutateSetup): JobRunner<MutateJob, Original | Outcome> {
  const options = { ...setup, read: storedReader(setup.files) };
  const lab = setup.isLab ? readLab(setup.text, options).lab : undefined;
  const subject = lab === undefined ? specSubject(setup.text, options) : labSubject(lab);
  return async ({ change, maxStates, seconds }, { memory }) => {
    const start = process.cpuUsage();
    const controller = new AbortController();
    const timer = setInterval(() => {
      const { user, system } = process.cpuUsage(start);
      if ((user + system) / 1e6 > seconds) controller.abort();
    }, TICK_MS);
    const limits = { maxStates, signal: controller.signal, memory: Math.floor(memory * SEARCH_SHARE) };
    try {
      if (change === undefined) return await subject.checkOriginal(limits);
      return await subject.checkMutant(change.mutant, change.baselines, limits);
    } finally {
      clearInterval(timer);
    }
  };
}
