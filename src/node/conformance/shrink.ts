import { present } from "../../core/base/present.js";
import { attempt } from "../attempt.js";
import { Undetermined } from "./errors.js";
import type { Edge } from "./graph.js";
import { Run } from "./run.js";
import { now } from "./time-limit.js";

/*
 * Shortens a failing path by running the program again. The failure may depend on a state of the program that the spec
 * lacks, so a shortest path of the spec is only the first candidate. Then calls are removed, as in delta debugging
 * (Zeller and Hildebrandt, 2002). A call that is no longer enabled is left out.
 */

/** Shrinking takes at most this long, or as long as the test before it. Vitest ends a test after 5 s. */
const SHRINK_MS = 2500;
/** The most steps of all candidates together, unless the failing path is very long. */
const WORK = { steps: 50_000, paths: 20 };
/** Two distant calls are removed together only from a path up to this length. */
const MAX_FOR_PAIRS = 50;

export interface Shortest {
  readonly run: Run;
  readonly isRepeatable: boolean | undefined;
}

/**
 * Returns the shortest run that fails in the same way, and whether any has.
 *
 * @param begin the time of `now` at which the test began
 * @param timeout milliseconds for each call
 * @param onShorter is called right after each run that becomes the shortest
 */
export async function shrink(failed: Run, begin: number, timeout: number, onShorter = () => {}): Promise<Shortest> {
  const limit = timeout === Infinity ? 0 : timeout;
  const reserve = failed.failure?.kind === "timeout" ? limit : 0;
  const deadline = now() + Math.max(SHRINK_MS, 2.5 * limit, now() - begin) - reserve;
  const tried = new Set<string>();
  let left = Math.max(WORK.steps, WORK.paths * failed.made.length);
  let best = failed;
  for (let length = Infinity; best.made.length < length;) {
    length = best.made.length;
    for (const path of candidatesFor(() => best)) {
      if (left < 0 || now() > deadline) break;
      const key = path.map(({ id }) => id).join();
      if (tried.has(key) || path.length >= best.made.length) continue;
      tried.add(key);
      const run = await repeat(best, path);
      left -= run.made.length;
      if (isSameFailure(failed, run)) {
        best = run;
        onShorter();
      } else if (run.failure?.during === "start") {
        // The failure has left something behind that keeps the program from starting.
        left = -1;
      }
    }
  }
  if (best !== failed || now() > deadline) return { run: best, isRepeatable: best !== failed || undefined };
  return { run: best, isRepeatable: (await repeat(best, pathOf(best))).failure !== undefined };
}

/** True if two runs have the same kind of failure in the same action. Variables may differ, because a bug spreads. */
export function isSameFailure(one: Run, other: Run): boolean {
  return other.failure !== undefined && signatureOf(one) === signatureOf(other);
}

function signatureOf({ failure, made }: Run): string {
  const { kind, during } = present(failure);
  const error = failure?.kind === "error" ? failure.error : undefined;
  // The rest of a message often has values, which depend on the path.
  const texts = [error, (error as Error | undefined)?.cause].map((each) =>
    attempt(() => /^[^\n\d'"`([{]*/.exec(String(each))?.[0]),
  );
  return JSON.stringify([kind, during, during === "stop" || made.at(-1)?.edge.call.name, texts]);
}

function pathOf({ made }: Run): readonly Edge[] {
  return made.map(({ edge }) => edge);
}

/** Each candidate is made of the shortest run so far, so one pass can remove many calls. */
function* candidatesFor(best: () => Run): Generator<readonly Edge[]> {
  const path = (): readonly Edge[] => pathOf(best());
  const length = (): number => best().made.length;
  for (let kept = 1; kept < length(); kept += Math.ceil(kept / 4))
    yield [...best().subject.graph.routeTo(present(path().at(-kept)).from), ...path().slice(-kept)];
  for (const key of ["name", "text"] as const)
    for (const omitted of new Set(path().map(({ call }) => call[key])))
      yield path().filter(({ call }, at) => call[key] !== omitted || at === 0 || at === length() - 1);
  for (let size = length() >> 1; size >= 1; size = size > 4 ? size >> 1 : size - 1)
    for (let at = 1; at + size <= length();) {
      const before = best();
      yield path().toSpliced(at, size);
      if (best() === before) at += size > 4 ? size : 1;
    }
  for (let one = 1; one < length() && length() <= MAX_FOR_PAIRS; one++)
    for (let other = one + 2; other < length(); other++) yield path().toSpliced(other, 1).toSpliced(one, 1);
}

async function repeat({ subject, made }: Run, path: readonly Edge[]): Promise<Run> {
  const { graph } = subject;
  const { branchChoice = "" } = graph.calls;
  const branches = made.some(({ read }) => read.has(branchChoice)) ? [branchChoice] : [];
  const run = new Run(subject);
  try {
    for (const like of path) {
      const bound = subject.namesOfChoices(like).filter((name) => name !== branchChoice);
      const [edge] = run.enabled.filter(({ call }) => call === like.call);
      if (edge === undefined) continue;
      const [similar = edge] = graph.outcomesLike(edge.from, like, branches);
      const [same = similar] = graph.outcomesLike(edge.from, like, [...bound, ...branches]);
      if ((await run.take(same)) === "lost") break;
    }
  } catch (error) {
    if (!(error instanceof Undetermined)) throw error;
  } finally {
    await run.stop();
  }
  return run;
}
