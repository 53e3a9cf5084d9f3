import { present } from "../base/present.js";
import type { Edge } from "./graph.js";
import { Run } from "./run.js";
import { now } from "./time-limit.js";

/*
 * Shortens a failing path by running the program again. The failure may depend on a state of the program that the spec
 * lacks, so a shortest path of the spec is only the first candidate. Then calls are removed, as in delta debugging
 * (Zeller and Hildebrandt, 2002). A call that is no longer enabled is left out.
 */

export interface Shortest {
  readonly run: Run;
  readonly isRepeatable: boolean | undefined;
}

/** Returns the shortest run that fails in the same way, and whether any has. `deadline` is a time of `now`. */
export async function shrink(failed: Run, deadline: number): Promise<Shortest> {
  const { kind } = present(failed.failure);
  const reserve = kind === "timeout" ? failed.subject.timeout : 0;
  const tried = new Set<string>();
  const isLate = (): boolean => now() + reserve > deadline;
  let best = failed;
  for (let isShorter = true; isShorter; ) {
    isShorter = false;
    for (const path of candidatesFor(best)) {
      if (isLate()) break;
      const key = path.map(({ id }) => id).join();
      if (tried.has(key) || path.length >= best.made.length) continue;
      tried.add(key);
      const run = await repeat(best, path);
      isShorter = run.failure?.kind === kind;
      if (!isShorter) continue;
      best = run;
      break;
    }
  }
  if (best !== failed || isLate()) return { run: best, isRepeatable: best !== failed || undefined };
  const again = await repeat(best, pathOf(best));
  return { run: best, isRepeatable: again.failure !== undefined };
}

function pathOf({ made }: Run): readonly Edge[] {
  return made.map(({ edge }) => edge);
}

function* candidatesFor(run: Run): Generator<readonly Edge[]> {
  const path = pathOf(run);
  const { length } = path;
  for (let kept = 1; kept < length; kept += Math.ceil(kept / 4))
    yield [...run.subject.graph.routeTo(present(path.at(-kept)).from), ...path.slice(-kept)];
  for (let size = length >> 1; size >= 1; size = size > 4 ? size >> 1 : size - 1)
    for (let at = 1; at + size <= length; at += size > 4 ? size : 1) yield path.toSpliced(at, size);
  for (let one = 1; one < length; one++)
    for (let other = one + 2; other < length; other++) yield path.toSpliced(other, 1).toSpliced(one, 1);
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
  } finally {
    await run.stop();
  }
  return run;
}
