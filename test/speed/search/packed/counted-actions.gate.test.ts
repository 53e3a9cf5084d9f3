import { afterEach, describe, expect, test, vi } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { ActionCounts } from "../../../../src/core/contracts/search-counters.js";
import { check } from "../../../../src/features/assembly/check.js";
import { languageOf } from "../../../../src/speed/language.js";
import { PackedSearch } from "../../../../src/speed/search/packed/search.js";
import { teamOf } from "../../../soundness/sweeps/search-runs.js";
import { indifferent } from "../../../support/packed.js";
import { Shelf } from "../../../support/shelf.js";
import { requireShortcuts } from "../../../support/shortcuts.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { ReadyThreads } from "../../../support/threads.js";
import { modelOf, RULES_OF_TLC } from "../../../tla/packed/modules.js";

useSmallBatches();
afterEach(() => vi.unstubAllEnvs());

const BODY = String.raw`VARIABLES a, b
  Init == a \in 0..1 /\ b = 0
  Left(n) == a + n < 30 /\ a' = a + n /\ b' = b
  Right == b < 30 /\ b' \in {b, b + 1} /\ a' = a
  Jump == a = b /\ \E n \in 0..a : a' = n /\ b' = (b + n) % 31
  Never == a > 99 /\ UNCHANGED <<a, b>>
  Next == (\E n \in 1..2 : Left(n)) \/ Right \/ Jump \/ Never
  Near == a + b < 41
  Seen == <<a % 20, b>>
  Known == 1 \div (a + b - 33) < 2`;

const gridWith = (config: string) => modelOf(BODY, config, RULES_OF_TLC);

async function countsOf(model: Outline, options: InternalOptions) {
  let cells: number[] = [];
  const onActionCounts = (counts: ActionCounts) => {
    cells = [...counts.cells];
  };
  const { counts, engine } = await check(model, { ...options, onActionCounts });
  const sumOf = (kind: number) => cells.reduce((sum, cell, at) => sum + (at % 2 === kind ? cell : 0), 0);
  expect([sumOf(0), sumOf(1)]).toEqual([counts.steps, counts.states - counts.initial]);
  return { cells, isLowered: engine.isLowered === true };
}

describe("a compiled search counts the actions as the interpreter does", () => {
  test.each(["", "CONSTRAINT Near", "VIEW Seen", "INVARIANT Near", "INVARIANT Known"])("with `%s`", async (config) => {
    const { cells } = await countsOf(gridWith(config), { engine: "reference" });
    expect(cells.filter((_, at) => at % 2 === 0).map((steps) => steps > 0)).toEqual([true, true, true, false]);
    expect((await countsOf(gridWith(config), {})).cells).toEqual(cells);
    vi.stubEnv("EVERYSTEP_FORCE", "interning");
    expect(await countsOf(gridWith(config), {})).toEqual({ cells, isLowered: true });
  });

  test("in unrolled code, up to a limit on states", async () => {
    const { cells } = await countsOf(gridWith(""), { engine: "reference", maxStates: 500 });
    vi.stubEnv("EVERYSTEP_FORCE", "lowering");
    expect(await countsOf(gridWith(""), { maxStates: 500 })).toEqual({ cells, isLowered: true });
  });

  test.each(["delayed duplicates", "shared batches"] as const)("with %s", async (shortcut) => {
    const model = gridWith("CONSTRAINT Near");
    const { cells } = await countsOf(model, { engine: "reference" });
    requireShortcuts([shortcut]);
    let batches = 0;
    const options =
      shortcut === "shared batches"
        ? { ...teamOf(2), sizes: { wave: 64, records: 2048, wide: 4 } }
        : { disk: new Shelf(), sizes: { wave: 8, records: 512 }, spillNow: () => ++batches % 3 === 0 };
    const code = languageOf(model).compile(model, [], {});
    const search = new PackedSearch(code, indifferent, { ...options, countsActions: true });
    while (search.advance(100));
    expect([...(search.counters.actions?.cells ?? [])]).toEqual(cells);
  });
});

test("a simulation counts its steps, with any engine and any number of workers", async () => {
  const run = async (options: Parameters<typeof simulate>[1]) => {
    const onActionCounts = vi.fn<(counts: ActionCounts, initial: number) => void>();
    const { steps } = await simulate(gridWith("CONSTRAINT Near"), {
      runs: 3000,
      steps: 25,
      ...options,
      onActionCounts,
    });
    const [counts, initial] = onActionCounts.mock.lastCall ?? [];
    expect([0, 1, 2, 3].reduce((sum, at) => sum + (counts?.of(at).steps ?? 0), 0)).toBe(steps);
    expect([initial, counts?.of(3).steps]).toEqual([2, 0]);
    return counts;
  };
  const expected = await run({ engine: "reference" });
  requireShortcuts(["interned walks", "walks ahead"]);
  expect(await run({ workers: 2, threads: new ReadyThreads() })).toEqual(expected);
});
