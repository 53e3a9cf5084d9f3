import { describe, expect, test, vi } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import type { CheckOptions, Progress } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { formatReport } from "../../../../src/index.js";
import { languageOf } from "../../../../src/speed/language.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import type { PackedOptions } from "../../../../src/speed/search/packed/options.js";
import { checkWith } from "../../../support/check-with.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { Shelf } from "../../../support/shelf.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";
import { modelOf as tlaModelOf } from "../../../tla/packed/modules.js";

useSmallBatches();

/** Checks in pieces of at most 50 initial states. */
function checkInPieces(model: Outline, options: CheckOptions, packed: PackedOptions = {}): Promise<CheckResult> {
  const language = languageOf(model);
  return checkWith(language.engine, model, options, (engine, limits, claims, isReduced) => {
    const compiled = language.compile(model, claims, { isReduced });
    const sizes = { wave: 16, records: 50 };
    const search = new CompiledSearch(engine, compiled, { ...limits, sizes, ...packed, from: limits.from });
    return { search, engine: { name: "generated", refused: undefined } };
  });
}

function comparable(result: CheckResult) {
  return { ...result, seconds: 0, engine: undefined, spilled: 0 };
}

const GRID = `var x: 0..29 = any
var y: 0..19 = any
var z: bool = false
action A { when x == 28  z := true }
done when true
`;

const INTERNED = `var s: set of (1..100, 1..100) in {{(a, b), (b, 7)} for a in 1..30, b in 1..20}
var n: 0..1 = any
action A { when (29, 3) in s  s := s union {(99, 99)} }
done when true
`;

const specs: Readonly<Record<string, Outline>> = {
  "nothing to report": modelOf(`spec S ${GRID} invariant I: x + y < 99`),
  "a violation": modelOf(`spec S ${GRID} invariant I: x * y != 23 * 13  reachable R: x == 9 and y == 4`),
  "a violation after a step": modelOf(`spec S ${GRID} invariant I: not z or y != 17`),
  "a constraint": modelOf(`spec S ${GRID} constraint C: (x + y) mod 7 > 0 or x < 12  invariant I: not z`),
  duplicates: modelOf(`spec S ${GRID} init { y := y mod 3 } invariant I: not z or y != 2`),
  errors: modelOf(`spec S ${GRID} init { assert x != 1 or y != 3  y := y + x div 20 } invariant I: not z`),
  "a late error": modelOf(`spec S ${GRID} init { y := y + x div 20 }`),
  "interned values": modelOf(`spec S ${INTERNED} invariant I: size(s union {(1, 1)}) < 4`),
  "sleep sets": modelOf(`spec S var x: 0..399 = any  var c: 1..2 -> 0..1 = [i in 1..2: 0]
    process P(i in 1..2) { a: c[i] := 1 }  invariant I: x != 377 or c[1] + c[2] < 2`),
  symmetry: modelOf(`spec S type T = symmetric 3  var f: T -> 0..7 = any  done when true
    invariant I: exists t in T: f[t] < 6`),
  "TLA+": tlaModelOf(
    `VARIABLES x, y
    Init == \\E a \\in 0..29, b \\in 0..19 : x = a /\\ y = {b % 11, 100 \\div (20 * a + b - 590)}
    Next == x = 28 /\\ x' = 30 /\\ UNCHANGED y
    Late == x = 30 => 7 \\notin y
    Early == x = 17 => 5 \\notin y
    Inside == x # 12`,
    "INVARIANT Late Early CONSTRAINT Inside CHECK_DEADLOCK FALSE",
  ),
};

describe.each(Object.entries(specs))("initial states in pieces: %s", (_, model) => {
  test.each([{}, { continue: true }, { continue: true, maxStates: 77 }])(
    "as in the interpreter: %o",
    async (options) => {
      const expected = comparable(await check(model, { ...options, engine: "reference" }));
      let asked = 0;
      for (const packed of [{}, { shards: 3 }, { disk: new Shelf(), spillNow: () => ++asked % 97 === 4 }])
        expect(comparable(await checkInPieces(model, options, packed))).toEqual(expected);
    },
  );
});

test("a checkpoint after many initial states with interned values is resumed", async () => {
  const model = present(specs["interned values"]);
  let saved: Saved | undefined;
  let isDue = false;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved ??= { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  let asked = 0;
  await checkInPieces(model, { keeper: { due: () => isDue, keep } }, { stop: () => (isDue = ++asked > 30) });
  expect(saved?.head.search.gaps).toHaveLength(1);
  const resumed = await checkInPieces(model, { from: restored(present(saved)) });
  expect(comparable(resumed)).toEqual(comparable(await check(model, { engine: "reference" })));
});

test("two million initial states are all found", async () => {
  const text = "spec Lists var next: 1..7 -> 0..7 = any  done when true  invariant I: next[1] + next[2] <= 14";
  const { status, counts } = await check(modelOf(text), { engine: "generated" });
  expect([status, counts]).toMatchObject(["holds", { states: 8 ** 7, initial: 8 ** 7, steps: 0 }]);
});

const GRAPHS = modelOf(`spec Graphs const N = 5  var r: set of (1..N, 1..N) = any  done when true
  invariant Small: size(r) <= N * N`);
const WIDE = tlaModelOf(
  "VARIABLE x\nInit == x \\in 1..100000000\nNext == UNCHANGED x\nSmall == x > 0",
  "INVARIANT Small",
);

test.each([
  ["compiled", GRAPHS, "generated", "Graphs with N = 5"],
  ["interpreted", GRAPHS, "reference", "Graphs with N = 5"],
  ["TLA+", WIDE, "generated", ""],
] as const)("a search shows progress and stops among the initial states: %s", async (_, model, engine, heading) => {
  const shown: Progress[] = [];
  // Time passes only when it is read, and the limit is reached after the third report.
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += shown.length < 3 ? 10 : 5000));
  const options = { engine, seconds: 5, onProgress: (progress: Progress) => void shown.push(progress) };
  const result = await check(model, options).finally(() => clock.mockRestore());
  const { states } = result.counts;
  expect(shown.map(({ isAmongInitial }) => isAmongInitial)).toEqual([true, true, true]);
  expect(shown[0]?.states).toBeGreaterThan(0);
  expect(shown[0]?.states).toBeLessThan(states);
  expect(result).toMatchObject({ status: "incomplete", isCutAmongInitial: true, counts: { initial: states } });
  const report = formatReport(result);
  const count = states.toLocaleString("en-US");
  expect(report).toContain(heading);
  expect(report).toMatch(/undecided: .*not every state was visited/);
  expect(report).toContain(`cut off after 5 s while listing the initial states, with ${count} found so far.`);
});
