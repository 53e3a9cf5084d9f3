import { expect, it } from "vitest";
import { type Driver, testProgram } from "../../../src/node/conformance/index.js";
import { modelOf } from "../../support/spec.js";
import { drawing, failureOf, moduleOf, verdict } from "./support.js";

/* Random tables of steps, written in both languages. The expected results come from the tables alone. */

type Row = readonly [from: number, call: number, to: number];

const SEEDS = Array.from({ length: 60 }, (_, seed) => seed);

/** `seen` is all that a partial observation shows of the state. */
function systemOf(seed: number, isDeterministic: boolean) {
  const draw = drawing(seed);
  const size = 2 + draw(7);
  const drawn = Array.from({ length: 3 * size }, (_, at): Row => [at < 2 ? 0 : draw(size), draw(3), draw(size)]);
  const rows = [...new Map(drawn.map((row) => [row.slice(0, isDeterministic ? 2 : 3).join(), row])).values()];
  const model =
    seed % 2 === 0
      ? modelOf(`spec S  var x: int = 0  def seen = x mod 2
          action Go(k in 0..2) { pick (f, c, t) in {${rows.map((row) => `(${row})`)}} when f == x and c == k { x := t } }`)
      : moduleOf(
          `VARIABLE x\nseen == x % 2\nInit == x = 0\nNext == \\E k \\in {c \\in 0..2 : x >= 0} : Go(k)`.replace(
            "Next",
            `Go(k) == \\E r \\in {${rows.map((row) => `<<${row}>>`)}} : r[1] = x /\\ r[2] = k /\\ x' = r[3]\nNext`,
          ),
        );
  const reached = new Set([0]);
  for (const state of reached) for (const [from, , to] of rows) if (from === state) reached.add(to);
  return { draw, size, model, rows: rows.filter(([from]) => reached.has(from)) };
}

function driverOf(choose: (x: number, k: number) => number, isPartial: boolean): Driver<{ x: number }> {
  return {
    start: () => ({ x: 0 }),
    actions: { Go: (system, { k }: { k: number }) => Object.assign(system, { x: choose(system.x, k) }) },
    observe: ({ x }) => (isPartial ? { seen: x % 2 } : { x }),
  };
}

it.each(SEEDS)("a right program passes, and has taken each covered step: %i", async (seed) => {
  const { draw, model, rows } = systemOf(seed, false);
  const [isPartial, isRandom] = [seed % 3 === 0, seed % 5 < 3];
  const taken = new Set<string>();
  const choose = (x: number, k: number): number => {
    const enabled = rows.filter(([from, call]) => from === x && call === k);
    const row = enabled[isRandom ? draw(enabled.length) : 0];
    if (row === undefined) throw new Error("a disabled call");
    taken.add(row.join());
    return row[2];
  };
  const test = testProgram(model, driverOf(choose, isPartial), { timeout: Infinity });
  const { steps, covered, uncovered } = await test.catch((error) => {
    expect([isPartial, error.message]).toEqual([true, expect.stringMatching(/^no step is covered/)]);
    const all = rows.map(([from, k, to]) => ({ from: { x: from }, args: { k }, to: { x: to } }));
    return { steps: rows.length, covered: 0, uncovered: all };
  });
  const left = uncovered.map(({ from, args, to }) => [from.x, args.k, to.x].join());
  const claimed = rows.map(String).filter((row) => !left.includes(row));
  expect([steps, covered]).toEqual([rows.length, claimed.length]);
  expect(claimed.filter((row) => !taken.has(row))).toEqual([]);
  if (!isPartial) expect(covered).toBe(taken.size);
});

it.each(SEEDS)("one wrong step is found, by a shortest trace: %i", async (seed) => {
  const { draw, size, model, rows } = systemOf(seed, true);
  const wrong = rows[draw(rows.length)] as Row;
  const choose = (x: number, k: number): number => {
    const row = rows.find(([from, call]) => from === x && call === k) as Row;
    return row === wrong ? (row[2] + 1) % size : row[2];
  };
  const depths = new Map([[0, 0]]);
  for (const [state, depth] of depths)
    for (const [from, , to] of rows) if (from === state && !depths.has(to)) depths.set(to, depth + 1);
  const { replay } = await failureOf(testProgram(model, driverOf(choose, false), { timeout: Infinity, pairs: false }));
  expect(replay).toHaveLength((depths.get(wrong[0]) ?? 0) + 1);
});

it.each(SEEDS)("a log fails at the first line that no path matches: %i", async (seed) => {
  const { draw, size, model, rows } = systemOf(seed, false);
  for (let round = 0; round < 30; round++) {
    const unlogged = draw(3);
    const lines = Array.from({ length: 1 + draw(6) }, () => ({
      action: "Go",
      args: draw(2) === 0 ? {} : { k: draw(3) },
      state: [{}, { seen: draw(2) }, { x: draw(size) }][draw(3)] as { seen?: number; x?: number },
    }));
    /** Returns how many lines the best path from a state matches. */
    const most = (x: number, at: number, left: number): number => {
      const line = lines[at];
      if (line === undefined) return at;
      const counts = rows.flatMap(([from, call, to]) => {
        if (from !== x) return [];
        const fits =
          (line.args.k ?? call) === call && (line.state.x ?? to) === to && (line.state.seen ?? to % 2) === to % 2;
        return [fits ? remembered(to, at + 1, unlogged) : at, left > 0 ? remembered(to, at, left - 1) : at];
      });
      return Math.max(at, ...counts);
    };
    const known = new Map<string, number>();
    const remembered: typeof most = (...args) => {
      if (!known.has(args.join())) known.set(args.join(), most(...args));
      return known.get(args.join()) as number;
    };
    const matched = most(0, 0, unlogged);
    expect(await verdict(model, lines, { unlogged })).toBe(
      matched === lines.length ? "matches" : `fails ${matched + 1}`,
    );
  }
});
