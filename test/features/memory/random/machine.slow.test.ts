import { describe, expect, it } from "vitest";
import { useSmallBatches } from "../../../support/small-batches.js";
import { hidesLocal } from "./compare.js";
import { compareSeed } from "./compare-seed.js";
import { graphOf, type MachineNode } from "./graph.js";
import { Machine, present } from "./machine.js";
import { MAX_STATES, type Sample, sampleOf } from "./sample.js";

useSmallBatches();

/* `SEED` and `SPECS` set the first seed and the number of specs of each level, for a longer run. */
const FIRST = Number(process.env.SEED ?? 1);
const COUNT = Number(process.env.SPECS ?? 32);

function outcomesOf(nodes: readonly MachineNode[]): ReadonlySet<string> {
  return new Set(nodes.filter(({ isFinal, event }) => isFinal || event === "deadlock").map(({ view }) => view));
}

/** Returns the outcomes if each read is a move and no write is dropped, unless something can cut a step short. */
function outcomesWithoutShortcuts({ program }: Sample): ReadonlySet<string> | undefined {
  if (program.processes.some(({ crash }) => crash !== undefined)) return undefined;
  const nodes = graphOf(new Machine(program, { isLiteral: true }), 3 * MAX_STATES);
  const isComplete = nodes?.every(({ event, state }) => event !== "cut" && event !== "error" && state.ghost === 0);
  return isComplete ? outcomesOf(present(nodes)) : undefined;
}

describe.each(["sequential", "tso", "safe"] as const)(
  "under `memory %s`, a random spec runs as on a machine",
  (level) => {
    it("in both engines, and under both reductions", { timeout: COUNT * 9000 }, async () => {
      const seen = new Set<string | undefined>();
      let refused = 0;
      for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
        const sample = sampleOf(level, seed);
        if (hidesLocal(sample)) refused++;
        else await compareSeed(seed, sample, seed % 4 === 0);
        for (const { event } of sample.nodes) seen.add(event);
        for (const { name, isViolated } of sample.claims) seen.add(`${name} ${isViolated ? "fails" : "holds"}`);
        const outcomes = outcomesWithoutShortcuts(sample);
        if (outcomes === undefined) continue;
        expect(outcomesOf(sample.nodes), `seed ${seed}\n${sample.text}`).toEqual(outcomes);
        seen.add("without shortcuts");
      }
      expect(refused).toBeLessThanOrEqual(Math.ceil(COUNT / 10));
      const wanted = ["deadlock", "error", "A holds", "A fails", "Ends holds", "without shortcuts"];
      if (process.env.SEED === undefined) expect(wanted.filter((each) => !seen.has(each))).toEqual([]);
    });
  },
);
