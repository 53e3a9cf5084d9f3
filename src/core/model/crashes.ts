import type { Block, Model, Process } from "./ir.js";

/*
 * `on crash` is the second branch of an `either` around the body of each label. So the states, and all analyses of
 * steps, are those of the form that is written out. The crash differs in two ways:
 *
 * - It is no step of its process for fairness, `enabled` and `taken`.
 * - A state in which only crashes are enabled is a deadlock: see `TransitionSystem.hasCrashes`.
 */

type Change = (block: Block) => Block;

function branchesIn([first]: Block): readonly Block[] {
  return first?.kind === "either" && first.hasCrash ? first.branches : [];
}

/** Returns the body of a label as it is written. */
export function withoutCrash(body: Block): Block {
  return branchesIn(body)[0] ?? body;
}

/** Returns the copy of `on crash` in the body of a label, or no statements. */
export function crashIn(body: Block): Block {
  return branchesIn(body)[1] ?? [];
}

export function crashBlockOf({ labels: [first] }: Process): Block | undefined {
  return first && branchesIn(first.body)[1];
}

export function hasCrashes({ processes }: Model): boolean {
  return processes.some(crashBlockOf);
}

/** Changes the body of a label as it is written, and then its copy of `on crash`, if it has one. */
export function withStepAndCrash(body: Block, ofStep: Change, ofCrash: Change): Block {
  const [first] = body;
  if (first?.kind !== "either" || !first.hasCrash) return ofStep(body);
  return [{ ...first, branches: [ofStep(withoutCrash(body)), ofCrash(crashIn(body))] }];
}

/** Returns the process with `on crash` changed at each label. */
export function withCrashChanged(process: Process, change: Change): Process {
  const labels = process.labels.map((label) => ({
    ...label,
    body: withStepAndCrash(label.body, (step) => step, change),
  }));
  return { ...process, labels };
}
