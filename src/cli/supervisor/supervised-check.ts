import type { InternalOptions } from "../../check/check.js";
import { selectClaims } from "../../check/select-claims.js";
import type { Outline } from "../../engine/outline.js";
import { dataFilesMember, languageMember } from "../../engine/outline.js";
import type { CheckOptions, Checkpoint, CheckResult, ClaimResult, Progress } from "../../index.js";
import { isStepsModel } from "../../languages.js";
import { checkWithin, type Resources } from "../../node/resource-limits.js";
import { withLessOptimising } from "./optimiser.js";
import { send, type Termination, termination } from "./supervisor-messages.js";

/** Runs a check and informs the main thread. Returns at once if that has terminated the same check before. */
export async function checkSupervised(
  model: Outline,
  options: InternalOptions,
  resources: Resources,
  check = checkWithin,
): Promise<CheckResult> {
  const ended = termination();
  if (ended !== undefined) return undecidedResult(model, options, ended);
  send({ kind: "begun", seconds: options.seconds, isResumed: options.from !== undefined });
  if (options.from !== undefined) send({ kind: "progress", progress: savedProgress(options.from) });
  const onProgress = (progress: Progress): void => {
    send({ kind: "progress", progress });
    options.onProgress?.(progress);
  };
  const onDecided = (violated: readonly string[]): void => {
    send({ kind: "decided" });
    options.onDecided?.(violated);
  };
  const supervised: InternalOptions = { ...options, onProgress, onDecided };
  const run = (): Promise<CheckResult> => check(model, supervised, resources);
  return isStepsModel(model) ? run() : withLessOptimising(run);
}

/** Returns the progress of a saved search, to be shown while its checkpoint is read. */
function savedProgress({ head, seconds }: Checkpoint): Progress {
  const { counts, shards, next } = head.search;
  const found = shards.reduce((sum, size) => sum + size, 0);
  return { states: counts.states, steps: counts.steps, depth: counts.depth, queue: found - next, seconds };
}

/** Returns the result of a check that was terminated. */
function undecidedResult(
  model: Outline,
  { claims, seconds }: CheckOptions,
  { cut, progress, seconds: taken }: Termination,
): CheckResult {
  const selected = selectClaims(model, claims);
  const open = { within: [], reason: undefined, trace: undefined, why: undefined };
  const deadlock = { ...open, kind: "deadlock", name: "deadlock", doc: undefined, span: undefined } as const;
  const { states = 0, steps = 0, depth = 0, queue = 0, isAmongInitial = false } = progress ?? {};
  return {
    ...languageMember(model),
    spec: model.name,
    file: model.source.name,
    ...dataFilesMember(model),
    model: model.chosen?.name || undefined,
    constants: [],
    status: "incomplete",
    exact: false,
    counts: { states, initial: isAmongInitial ? states : 0, steps, depth, outside: 0 },
    cut: cut === "time" ? { kind: cut, seconds: seconds ?? 0 } : { kind: cut },
    ...(isAmongInitial && { isCutAmongInitial: true }),
    unexplored: queue,
    seconds: taken,
    claims: [
      { ...deadlock, status: model.isDeadlockAllowed ? "not selected" : "undecided" },
      ...model.claims.map(({ kind, name, doc, span }, index): ClaimResult => {
        return { ...open, kind, name, doc, span, status: selected.includes(index) ? "undecided" : "not selected" };
      }),
    ],
    faults: [],
    findings: [],
    constraints: [],
    engine: { name: "generated", refused: undefined },
    spilled: 0,
    symmetry: undefined,
  };
}
