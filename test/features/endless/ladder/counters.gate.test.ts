import { describe, expect, it, vi } from "vitest";
import { startClock } from "../../../../src/check/clock.js";
import { type InternalOptions, splitOptions } from "../../../../src/check/options.js";
import { describeNewRungs, describeRungs } from "../../../../src/check/report/remarks/ladder.js";
import { remarksOf } from "../../../../src/check/report/remarks/remarks.js";
import { parseBounds } from "../../../../src/cli/option-values.js";
import { type Axis, type Bounds, formatBounds } from "../../../../src/core/base/bounds.js";
import { present } from "../../../../src/core/base/present.js";
import type { Bounded, Rung } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { Rising } from "../../../../src/features/endless/bounded/rising-bounds.js";
import { rungsOf } from "../../../../src/features/endless/bounded/rungs.js";
import { Climb } from "../../../../src/features/endless/ladder/climb.js";
import { stampVariant } from "../../../../src/features/endless/stamps/stamps.js";
import { VARIANTS } from "../../../../src/features/endless/stamps/variants.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

const within = (text: string, bounded: Bounds | true, more: InternalOptions = {}) =>
  check(modelOf(text), { bounded, ...more } as InternalOptions);

const TWO = `spec S  channel wire of (int, int)  var seen: int = 0  var day: int = 0  var desk: int = 1
  action NewDay { day += 1 }
  action Pass { send (day, desk + 1) to wire }
  action Take { receive (d, k) from wire  seen := d  desk := k }
`;

describe("a counter", () => {
  it("may rise once in the first rung", () => {
    const model = modelOf(`${TWO}var due: int = 100  var pair: (int, 1..3) = (0, 3)`);
    expect(rungsOf(model).lowest.counters).toEqual({ day: 1, desk: 2, due: 1, pair: 1 });
  });

  it.each(["numbers=1,numbers.desk=4", "numbers=4,numbers.day=1", "numbers.day=1,numbers.desk=4"])(
    "has a bound of its own, which the printed flag repeats: %s",
    async (flag) => {
      const rung = present((await within(TWO, parseBounds(`messages=2,${flag}`))).bounded?.rung);
      expect(rung.conditions).toEqual(expect.arrayContaining(["`day` at most 1", "the numbers in `wire` at most 4"]));
      expect(rung.bounds.numbers ?? 1).toBe(1);
      expect((await within(TWO, parseBounds(formatBounds(rung.bounds)))).counts).toEqual(rung.counts);
    },
  );

  it("rises in rungs that their flags repeat", async () => {
    const [stop, rungs] = [new AbortController(), [] as Rung[]];
    const onRung = ({ rung }: Bounded) => rungs.push(present(rung)) === 5 && stop.abort();
    await within(TWO, true, { signal: stop.signal, onRung });
    expect(rungs.some(({ bounds }) => bounds.counters)).toBe(true);
    for (const { bounds, counts } of rungs)
      expect((await within(TWO, parseBounds(formatBounds(bounds)))).counts).toEqual(counts);
  });
});

describe("the next rung", () => {
  const AXES: readonly Axis[] = ["messages", "numbers.a", "numbers.b"];

  it("has more messages than a renumbered one that covers it", () => {
    const rising = new Rising({ messages: 2, numbers: 1 }, []);
    rising.raise(AXES.toReversed(), 1000, { messages: 4 });
    expect(rising.bounds).toEqual({ messages: 5, numbers: 1 });
  });

  it("raises a bound again soon after a costly first rise", () => {
    const rising = new Rising({ messages: 3, numbers: 1 }, []);
    for (const states of [100, 100_000, 200_000, 400_000, 800_000]) rising.raise(AXES, states, undefined);
    expect(rising.bounds.messages).toBeGreaterThan(4);
  });

  it("follows a scout for each counter in turn, first one that a claim reads", () => {
    const rising = new Rising({ messages: 2, numbers: 1 }, ["numbers.a"]);
    const scouts = [100, 100_000, 400_000].map((states) => {
      rising.raise(AXES, states, undefined);
      return rising.scout && [rising.scout.bounds.messages, ...Object.keys(rising.scout.bounds.counters ?? {})];
    });
    expect(scouts).toEqual([undefined, [2, "b"], [2, "a"]]);
  });
});

it.each([
  { isBeside: false, hasScout: true },
  { isBeside: true, hasScout: false },
])("a ladder that is beside another search: $isBeside, runs a scout: $hasScout", async ({ isBeside, hasScout }) => {
  const model = modelOf(TWO);
  const rungs = rungsOf(model);
  const rising = new Rising(rungs.lowest, []);
  const raise = rising.raise.bind(rising);
  // Each rung counts as large.
  rising.raise = (axes, _states, ...rest) => raise(axes, 100_000, ...rest);
  vi.spyOn(rungs, "risingFrom").mockReturnValue(rising);
  const searches = vi.spyOn(rungs, "within");
  const [stop, clock] = [new AbortController(), startClock({})];
  const ground = {
    model,
    rungs,
    options: splitOptions({ signal: stop.signal }),
    clock,
    isBeside,
    onRung() {},
    covered: () => undefined,
  };
  const climb = new Climb(ground, rungs.lowest, false);
  while (searches.mock.calls.length < 2) await climb.turns.take();
  stop.abort();
  while (!climb.turns.isOver) await climb.turns.take();
  const [second] = present(searches.mock.calls[1]);
  expect(Object.values(second.counters ?? {}).some((bound) => bound > 1000)).toBe(hasScout);
});

describe("a written bound that cuts nothing", () => {
  const text = "spec S  channel c of bool  var n: int = 0  action Up { when c == []  n += 1  send true to c }";

  it("is named beside the rung", async () => {
    const result = await within(`${text}  action Take { receive _ from c }`, { messages: 3, numbers: 2 });
    expect(describeRungs(result)).toContain("Within the other bounds, `messages=3` cuts nothing.");
  });

  it("is named before the check goes on without it", async () => {
    const said: string[] = [];
    await within(
      `${text}  done when true`,
      { messages: 3, numbers: 2 },
      { onRung: (each) => said.push(...describeNewRungs(each)) },
    );
    expect(said).toEqual(["`messages=3,numbers=2` cuts nothing, so the check goes on without bounds."]);
  });
});

describe("a bound that another counter of its variable raises", () => {
  const NODE = `spec Node  var node: {term: int, index: int} = {term: 0, index: 0}  var leaderTerm: int = 0
    action Elect { leaderTerm += 1  node.term := leaderTerm }  action Append { node.index += 1 }
    invariant Short: node.index <= 7 and node.term <= leaderTerm`;

  it.each([
    ["numbers=1,numbers.leaderTerm=5", "incomplete", 1],
    ["numbers.node=1,numbers.leaderTerm=9", "fails", 1],
    ["numbers=3,numbers.leaderTerm=3", "incomplete", 0],
  ])("has a note, and is not said to cut nothing: %s", async (flag, status, notes) => {
    const result = await within(NODE, parseBounds(flag));
    expect(result.status).toBe(status);
    expect(remarksOf(result).filter(({ message }) => message.includes("raised for `node`"))).toHaveLength(notes);
    expect(describeRungs(result).join()).not.toContain("cuts nothing");
  });

  it("is not named before the check goes on without bounds", async () => {
    const finite = NODE.replace("Elect {", "Elect { when leaderTerm < 2").replace(
      "Append {",
      "Append { when node.index < 3",
    );
    const said: string[] = [];
    const onRung = (each: Bounded) => said.push(...describeNewRungs(each));
    await within(`${finite}  done when true`, parseBounds("numbers=1,numbers.leaderTerm=5"), { onRung });
    expect(said).toEqual(["`numbers.leaderTerm=5` cuts nothing, so the check goes on without bounds."]);
  });
});

it("blames the `send` that rules out renumbering, in each variant", () => {
  const text = `spec S
    channel wire of int, lossy  var day: int = 0  var log: seq of bool = []
    action NewDay { day += 1  log := append(log, true) }
    action Tell { send len(log) to wire }
    action Ask { send day to wire }
    action Hear { receive d from wire  when d == day }`;
  const model = modelOf(text);
  const lines = VARIANTS.flatMap((recipe) => {
    const made = stampVariant(model, [], recipe);
    const refusals = made === undefined ? [] : "reason" in made ? [made] : made.kept;
    return refusals.map(({ span }) => text.slice(0, span.start).split("\n").length);
  });
  expect(new Set(lines)).toEqual(new Set([4]));
});
