import { type Graph, isInside } from "./search-oracle.js";

/* Uniform random walks through a graph. It shares no code with src/. */

/** Mulberry32, scaled to a bound. */
function diceOf(seed: number): (bound: number) => number {
  let counter = seed;
  return (bound) => {
    counter = (counter + 0x6d2b_79f5) | 0;
    const once = Math.imul(counter ^ (counter >>> 15), counter | 1);
    const twice = once ^ (once + Math.imul(once ^ (once >>> 7), once | 61));
    return Math.floor((((twice ^ (twice >>> 14)) >>> 0) * bound) / 2 ** 32);
  };
}

function walk(graph: Graph, targets: readonly number[][], roll: (bound: number) => number, length: number) {
  for (let states = 0, node = -1; ;) {
    const next = targets[node + 1] ?? [];
    if (next.length < (graph.branches[node] ?? graph.initial).length)
      return { states, ending: "violation", failures: ["error"] } as const;
    const mayEnd = node >= 0 && (next.length === 0 || graph.hasCrashes) ? graph.mayTerminate(node) : true;
    if (mayEnd !== true)
      return { states, ending: mayEnd === false ? "deadlock" : "violation", failures: [`end ${mayEnd}`] } as const;
    if (next.length === 0) return { states, ending: "done", failures: [] } as const;
    if (states > length) return { states, ending: "length", failures: [] } as const;
    const from = node;
    node = next[roll(next.length)] ?? 0;
    states += 1;
    const truths = [
      ...graph.invariants.map((claim) => claim(node)),
      ...graph.stepInvariants.map((claim) => from < 0 || claim(from, node)),
      ...graph.constraints.map((constraint) => constraint(node) || true),
    ];
    if (truths.some((truth) => truth !== true)) {
      const failures = truths.flatMap((truth, at) => (truth === true ? [] : `${at} ${truth}`));
      return { states, ending: "violation", failures } as const;
    }
    if (!isInside(graph, node)) return { states, ending: "constraint", failures: [] } as const;
  }
}

/** `failing` has the first random number and the states of the first walk with each failure. */
export function walksOf(graph: Graph, { seed, length, runs }: Record<"seed" | "length" | "runs", number>) {
  const roll = diceOf(seed);
  const targets = [graph.initial, ...graph.branches].map((own) => own.flatMap((each) => ("to" in each ? each.to : [])));
  const endings = { length: 0, deadlock: 0, done: 0, constraint: 0, violation: 0 };
  const failing: number[][] = [];
  const known = new Set<string>();
  let position = 0;
  for (let run = 0; run < runs; run++) {
    const { states, ending, failures } = walk(graph, targets, roll, length);
    if (failures.some((failure) => !known.has(failure))) failing.push([position, states]);
    for (const failure of failures) known.add(failure);
    endings[ending] += 1;
    position += states;
  }
  return { runs, steps: position - runs, endings, failing };
}
