import type { Edge } from "./graph.js";
import type { Plan, Reply } from "./planner.js";
import { Run, type Subject } from "./run.js";
import { computeWithin, now, settle, Timeout, watchingAsync } from "./time-limit.js";

/*
 * Runs the paths of a plan. Each call has a time limit of its own, and is followed by a turn of the event loop. Both
 * cost far more than a call of a small program. So a long test hurries: while the program starts no asynchronous work,
 * the calls of a path share one limit, and follow each other at once.
 */

/** The calls that are made one by one at first, and after each asynchronous one. */
const CAREFUL_CALLS = 2000;
/** A path hurries for this share of the time limit, and at most this long. The limit grows by as much. */
const HURRY = { share: 0.1, milliseconds: 50 };

/** Thrown if a shared time limit has stopped the test's own code, or if the test has observed too early. */
export class Stalled {}

/**
 * Returns the run that has failed, if there is one.
 *
 * @throws Stalled if `mayHurry` is true
 */
export async function follow(
  subject: Subject,
  plan: Plan,
  mayHurry: boolean,
  onProgress: () => void,
): Promise<Run | undefined> {
  let careful = mayHurry ? CAREFUL_CALLS : Infinity;
  for (let next = plan.next(); !next.done; onProgress()) {
    const run = new Run(subject);
    const path: Path = {
      edge: next.value,
      advance(reply) {
        if (run.failure === undefined) next = plan.next(reply);
        const edge = run.failure === undefined && !next.done ? next.value : undefined;
        this.edge = edge?.from === subject.graph.root ? undefined : edge;
      },
    };
    try {
      while (careful <= 0 && path.edge !== undefined) if (!(await hurry(run, path))) careful = CAREFUL_CALLS;
      for (; path.edge !== undefined; careful--) {
        path.advance(await run.take(path.edge));
        onProgress();
      }
    } finally {
      await run.stop();
    }
    if (run.failure !== undefined) return run;
  }
  return undefined;
}

interface Path {
  /** The next one to take. Undefined at the end. */
  edge: Edge | undefined;
  advance(reply: Reply): void;
}

/** Takes the next steps of a path under one time limit. Returns false if the program has started asynchronous work. */
async function hurry(run: Run, path: Path): Promise<boolean> {
  const { timeout } = run.subject;
  const span = Math.min(Math.ceil(HURRY.share * timeout), HURRY.milliseconds);
  const end = now() + span;
  const takeSteps = (isIdle: () => boolean) => {
    while (path.edge !== undefined && now() < end) {
      const reply = run.takeAtOnce(path.edge, isIdle);
      if (typeof reply === "function") return reply;
      path.advance(reply);
    }
    return undefined;
  };
  let rest: (() => Promise<Reply>) | undefined;
  try {
    rest = watchingAsync((isIdle) => computeWithin(timeout + span, () => takeSteps(isIdle)));
  } catch (error) {
    if (!(error instanceof Timeout)) throw error;
    if (!run.timeOut(error)) throw new Stalled();
    path.edge = undefined;
  }
  if (rest === undefined) await settle();
  else path.advance(await rest());
  if (rest === undefined && run.failure?.kind === "mismatch" && (await run.hasMovedOn())) throw new Stalled();
  return rest === undefined;
}
