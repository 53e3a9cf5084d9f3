import { expect } from "vitest";
import { compareRows, type Effort } from "./compare.js";
import { specOf, type Theme } from "./grammars.js";

export interface Sweep extends Effort {
  readonly first: number;
  readonly count: number;
  /** Verdicts are compared for each seed that this divides. */
  readonly searchEvery?: number;
}

/** Compares random specs with each row. Counts the specs by feature, by what was covered, and by "feature: covered". */
export async function sweep(theme: Theme, { first, count, searchEvery = 1, ...effort }: Sweep) {
  const counts = new Map<string, number>();
  for (let seed = first; seed < first + count; seed++) {
    const { text, features } = specOf(theme, seed);
    const maxStates = seed % searchEvery === 0 ? effort.maxStates : undefined;
    const covered = [...(await compareRows(text, seed, { ...effort, maxStates }))];
    const pairs = features.flatMap((feature) => covered.map((each) => `${feature}: ${each}`));
    for (const each of [...features, ...covered, ...pairs]) counts.set(each, (counts.get(each) ?? 0) + 1);
  }
  return counts;
}

export function expectAtLeast(counts: ReadonlyMap<string, number>, least: Readonly<Record<string, number>>): void {
  const rare = Object.entries(least).filter(([name, count]) => (counts.get(name) ?? 0) < count);
  expect(rare.map(([name, count]) => `${name}: ${counts.get(name) ?? 0} of ${count}`)).toEqual([]);
}
