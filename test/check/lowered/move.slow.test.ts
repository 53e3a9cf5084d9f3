import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { loweringBudget } from "../../../src/check/lowered/budget.js";
import { LoweredFailure } from "../../../src/check/lowered/guard.js";
import { Pace } from "../../../src/check/lowered/pace.js";
import type { CheckOptions } from "../../../src/check/options.js";
import { formatJson } from "../../../src/check/report/formats/json.js";
import { present } from "../../../src/core/base/present.js";
import { TOO_LARGE, Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { check } from "../../../src/features/assembly/check.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { sizeLimits } from "../../../src/speed/wasm/size-limits.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { TlaLowering } from "../../../src/tla/lower/lowering.js";
import { Sample } from "../../../src/tla/lower/shapes/sample.js";
import { fromInteger, tupleOf } from "../../../src/tla/values/index.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { byGroup } from "../../support/remarks.js";
import { Shelf } from "../../support/shelf.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { ReadyThreads } from "../../support/threads.js";
import { comparable, modelOf } from "../../tla/packed/modules.js";
import { checkForced, checkSwitched } from "./both.js";

useSmallBatches();

const GRID = `CONSTANT N VARIABLES x, y, z
  Init == x = 0 /\\ y = 0 /\\ z = 0
  Depth == x + y + z
  X == x < N /\\ x' = x + 1 /\\ UNCHANGED <<y, z>>
  Y == y < N /\\ y' = y + 1 /\\ UNCHANGED <<x, z>>
  Z == z < N /\\ z' = z + 1 /\\ UNCHANGED <<x, y>>
  Never == x > N /\\ x' = 0 /\\ UNCHANGED <<y, z>>
  Next == X \\/ Y \\/ Z \\/ Never
  Shallow == Depth # 21
  Early == [][Depth # 23]_<<x, y, z>>
  Wrong == Depth = 25 => <<1>>[x] = 1
  MetEarly == Depth = 1 => x < 2
  MetLate == Depth = 26 => x > 7
  Unmet == x > N => y = 0
  Near == Depth < 27
  Calm == z' = z \\/ x < 7`;
const OPEN = "CHECK_DEADLOCK FALSE";
const grid = (config = OPEN, size = 9, body = GRID) => modelOf(body, `CONSTANT N = ${size} ${config}`);

const AMPLE = { searched: 1000, expansions: Infinity };
const defaults = { ...loweringBudget };
const lowering = present(tla.evaluating?.lowering);

// These tests are about unrolled code. Those of interned code are in tiers.slow.test.ts.
beforeEach(() => {
  vi.stubEnv("EVERYSTEP_OFF", "interning");
  loweringBudget.patience = 0;
});

afterEach(() => {
  vi.unstubAllEnvs();
  Object.assign(loweringBudget, defaults);
  vi.restoreAllMocks();
});

/** Lets a search move after a little work, whatever the clock says. Returns why it was not lowered. */
async function move(config = OPEN, budget: Partial<typeof defaults> = {}, options: CheckOptions = {}) {
  Object.assign(loweringBudget, { work: 100, wait: Infinity, time: Infinity, trial: Infinity }, budget);
  let reason: string | undefined;
  const result = await check(grid(config), { ...options, onProfile: ({ notLowered }) => (reason = notLowered) });
  expect(comparable(result)).toEqual(comparable(await checkSwitched("OFF", grid(config), options)));
  expect(result.engine.isLowered === true).toBe(reason === undefined);
  return reason;
}

describe("a search", () => {
  test("moves by itself if it is long", async () => {
    expect(await move()).toBeUndefined();
    expect(await move(OPEN, { work: 10_000 })).toContain("too short");
  });

  test("has the same findings about claims, whichever search meets their premises", async () => {
    const config = `${OPEN} INVARIANTS MetEarly MetLate Unmet`;
    expect(await move(config)).toBeUndefined();
    const findings = JSON.stringify(byGroup(await check(grid(config))).findings);
    expect(["MetEarly", "MetLate", "Unmet"].filter((name) => findings.includes(name))).toEqual(["Unmet"]);
  });

  test("goes on if the attempt exceeds its budget", async () => {
    expect(await move(OPEN, { time: -1 })).toContain("took too long");
    expect(await move(OPEN, { nodes: 3 })).toContain("does not support");
    expect(await move(OPEN, {}, { memory: 2 ** 26 })).toContain("no memory");
  });

  test("goes on if an action unrolls to exponentially many branches", () => {
    const body = `VARIABLES x, y
      Init == x = 0 /\\ y \\in 0..40
      Next == (\\A a \\in {y, (y + x) % 40} : x' = (x + 1) % 3) /\\ y' = y`;
    const model = modelOf(body, OPEN) as TlaModel;
    const isOver = vi.fn(() => false);
    expect(() => lowering(model, [], { maxNodes: 1000, isOver }).lower()).toThrow("so large");
    expect(isOver.mock.calls.length).toBeLessThan(2000);
  });

  test("has half the nodes if memory is tight", async () => {
    const spy = vi.spyOn(present(tla.evaluating), "lowering");
    await move();
    await move(OPEN, {}, { memory: 1.5 * defaults.memory });
    expect(spy.mock.calls.map(([, , { maxNodes }]) => maxNodes)).toEqual([defaults.nodes, defaults.nodes / 2]);
  });

  test("gives up a costly attempt after little work", () => {
    const isOver = vi.fn(() => false);
    const attempt = (size: number) => () => {
      const body = `VARIABLE s
        Init == s \\in {{}, 1..${size}}
        Next == s' = {a \\in s : \\E b, c \\in s : a = b + c}`;
      const begun = lowering(modelOf(body, OPEN) as TlaModel, [], { maxNodes: defaults.nodes, isOver });
      begun.learn([], AMPLE);
      begun.lower();
    };
    expect(attempt(60)).toThrow("so large");
    expect(isOver.mock.calls.length).toBeLessThan(60);
    expect(attempt(4)).not.toThrow();
  });

  test("gives up before the sample if an invariant cannot be unrolled", () => {
    const walk = vi.spyOn(Sample.prototype, "walk");
    const body = `VARIABLE s
      Init == s \\in {{}, 1..20}
      Next == s' = s
      Inv == {Cardinality(t) : t \\in SUBSET s} # {}`;
    const limits = { maxNodes: defaults.nodes, isOver: () => false };
    const begun = lowering(modelOf(body, `${OPEN} INVARIANT Inv`) as TlaModel, [0], limits);
    begun.learn([], AMPLE);
    expect(() => begun.lower()).toThrow(Unsupported);
    expect(walk).not.toHaveBeenCalled();
  });

  test("lets the estimate of a large spec take the work of a draft", () => {
    const attempt = (padding: number) => {
      const body = `VARIABLES s, t
        Init == s \\in 0..3 /\\ t = 1..300 /\\ 0 \\in {${Array(padding).fill(0)}}
        Next == (\\A a, b \\in 1..45 : s + a + b > 0) /\\ UNCHANGED <<s, t>>`;
      const begun = lowering(modelOf(body, OPEN) as TlaModel, [], { maxNodes: 5000, isOver: () => false });
      begun.learn([], AMPLE);
      return () => begun.lower();
    };
    expect(attempt(1)).toThrow(TOO_LARGE);
    expect(attempt(800)).not.toThrow();
  });

  /** Searches a tree, whose queue is long. Returns why it was not lowered, and how often code was written. */
  async function searchTree(work: number, padding = 1) {
    Object.assign(loweringBudget, { work, wait: Infinity, time: Infinity, trial: Infinity });
    const lower = vi.spyOn(TlaLowering.prototype, "lower").mockClear();
    const body = `VARIABLES f, n
      Init == f = [at \\in 1..15 |-> 0] /\\ n = 1 /\\ 0 \\in {${Array(padding).fill(0)}}
      Next == n <= 15 /\\ n' = n + 1 /\\ \\E bit \\in 0..1 : f' = [f EXCEPT ![n] = bit]`;
    let reason: string | undefined;
    const options: CheckOptions = { onProfile: ({ notLowered }) => (reason = notLowered) };
    expect((await check(modelOf(body, OPEN), options)).counts.states).toBe(2 ** 16 - 1);
    return { reason, written: lower.mock.calls.length };
  }

  test("unrolls a large spec only if it is very long", async () => {
    expect(await searchTree(6000)).toEqual({ reason: undefined, written: 1 });
    expect(await searchTree(6000, 15_000)).toEqual({ reason: expect.stringContaining("too short"), written: 0 });
    expect(await searchTree(500, 15_000)).toEqual({ reason: undefined, written: 1 });
  });

  test.each([
    ["at once if it was far ahead", 1000, Infinity, 2, undefined],
    ["not before the first search has had its time", 0, Infinity, 1, "its values keep taking new shapes"],
    ["once the first search has had its time", 0, 0, 2, undefined],
  ])("restarts failed code %s", async (_, cost, patience, written, reason) => {
    loweringBudget.patience = patience;
    vi.spyOn(TlaLowering.prototype, "widen").mockReturnValue(true);
    vi.spyOn(Pace.prototype, "cost", "get").mockReturnValue(cost);
    // The first lowered search fails after this work.
    let [first, left]: [Pace | undefined, number] = [undefined, 20_000];
    vi.spyOn(Pace.prototype, "add").mockImplementation(function (this: Pace, done) {
      first ??= this;
      if (this === first || left <= 0) return;
      left -= done;
      if (left <= 0) throw new LoweredFailure(undefined);
    });
    expect(await searchTree(6000)).toEqual({ reason, written });
  });

  test("makes no attempt near its limit on states", async () => {
    expect(await move(OPEN, { work: 200 }, { maxStates: 400 })).toContain("near its limit");
  });

  test("has no budget once it has moved", async () => {
    const spy = vi.spyOn(present(tla.evaluating), "lowering");
    const controller = new AbortController();
    expect(await move(OPEN, {}, { signal: controller.signal })).toBeUndefined();
    controller.abort();
    expect(spy.mock.calls[0]?.[2].isOver()).toBe(false);
  });

  test("goes on if lowered code is not faster", async () => {
    vi.spyOn(Pace.prototype, "cost", "get").mockReturnValue(1);
    expect(await move(OPEN, { trial: 0 })).toContain("not faster");
  });

  test.each([
    [[3.2, 0.8], "the compiled search was not faster"],
    [[5, 2, 1], "the compiled search was not faster"],
    [[5, 2, 1.9, 0.1], undefined],
    [[7, 0.1], undefined],
  ])("is measured again while the evaluator catches up, at the costs %j", async (costs, reason) => {
    // Each piece of the first search after the attempt has the next cost. Lowered code always has the cost 1.
    const lower = vi.spyOn(TlaLowering.prototype, "lower");
    let [first, pieces]: [Pace | undefined, number] = [undefined, 0];
    vi.spyOn(Pace.prototype, "add").mockImplementation(function (this: Pace) {
      first ??= this;
      if (this === first && lower.mock.calls.length > 0) pieces += 1;
    });
    vi.spyOn(Pace.prototype, "cost", "get").mockImplementation(function (this: Pace) {
      return this === first ? present(costs[pieces]) : 1;
    });
    expect(await move(OPEN, { trial: 0 })).toBe(reason);
  });

  test("goes on after any exception", async () => {
    vi.spyOn(present(tla.evaluating), "lowering").mockImplementation(() => {
      throw new TypeError("a bug");
    });
    expect(await move()).toBe("of an internal error: a bug");
  });

  test("keeps its states if it is interrupted while the lowered search is behind", async () => {
    Object.assign(loweringBudget, { work: 200, wait: Infinity });
    const controller = new AbortController();
    vi.spyOn(present(tla.evaluating), "lowering").mockImplementation((model, claims, options) => {
      controller.abort();
      return lowering(model, claims, { ...options, isOver: () => false });
    });
    const { cut, counts, engine } = await check(grid(), { signal: controller.signal });
    expect([cut?.kind, engine.isLowered, counts.states > 125]).toEqual(["interrupted", undefined, true]);
  });
});

describe("a history", () => {
  /** Searches up to a limit. Returns why the search was not lowered. */
  async function checkHistory(initial: string, next: string, guard = "TRUE") {
    Object.assign(loweringBudget, { work: 300, wait: Infinity, time: Infinity, trial: Infinity });
    const body = `VARIABLES h, n
      Init == h = ${initial} /\\ n = 0
      Next == \\E c \\in 1..3 : ${guard} /\\ h' = (${next}) /\\ n' = n + 1`;
    let reason: string | undefined;
    const options: CheckOptions = { maxStates: 20_000, onProfile: ({ notLowered }) => (reason = notLowered) };
    const result = await check(modelOf(body, OPEN), options);
    expect(comparable(result)).toEqual(
      comparable(await checkSwitched("OFF", modelOf(body, OPEN), { maxStates: 20_000 })),
    );
    return reason;
  }

  test.each([
    ["a sequence", "<<>>", "Append(h, c)"],
    ["a set of records", "{}", "h \\cup {[by |-> c, at |-> n]}"],
    ["a function of sets", "[c \\in 1..3 |-> {}]", "[h EXCEPT ![c] = @ \\cup {n}]"],
    ["a log beside a table", "[log |-> <<>>, table |-> [k \\in 1..200 |-> 0]]", "[h EXCEPT !.log = Append(@, c)]"],
  ])("is lowered only if it has a bound: %s", async (_, initial, next) => {
    const lower = vi.spyOn(TlaLowering.prototype, "lower");
    expect(await checkHistory(initial, next)).toBeDefined();
    expect(lower.mock.results.map(({ value }) => value.construct)).toEqual([TOO_LARGE]);
    expect(await checkHistory(initial, next, "n < 12")).toBeUndefined();
  });

  test("without a bound is lowered if a large search multiplies its states with each level", async () => {
    Object.assign(loweringBudget, { work: 20_000, wait: Infinity, time: Infinity, trial: Infinity });
    const body = "VARIABLE h  Init == h = <<>>  Next == \\E c \\in 1..3 : h' = Append(h, c)";
    const result = await check(modelOf(body, OPEN), { maxStates: 150_000 });
    expect([result.engine.isLowered, result.counts.states]).toEqual([true, 150_000]);
  });

  test("is lowered if the search has met a quarter of its items", async () => {
    expect(await checkHistory("[at \\in 1..40 |-> 1]", "Append(h, c)", "n < 30")).toBeUndefined();
  });

  test("that grows late gets shapes near those of the search", () => {
    const body = `VARIABLES h, n
      Init == h = <<>> /\\ n = 0
      Next == IF n < 100000 THEN h' = h /\\ n' = n + 1 ELSE h' = Append(h, "item") /\\ n' = n`;
    const model = modelOf(body, OPEN) as TlaModel;
    const begun = lowering(model, [], { maxNodes: defaults.nodes, isOver: () => false });
    const lengthOf = () => JSON.parse(begun.lower().shapes).variables[0].entries.length;
    begun.learn([], AMPLE);
    expect(lengthOf()).toBe(0);
    const { heap } = model.machine;
    begun.widen({ values: Int32Array.of(tupleOf(heap, []), fromInteger(heap, 100_000)), level: 1 });
    expect(lengthOf()).toBeLessThan(40);
  });
});

describe("a search that is long after little work", () => {
  /** Checks levels of one width. Returns why the search was not lowered. */
  async function checkRows(width: number, depth: number, action = "TRUE", invariant = "TRUE") {
    Object.assign(loweringBudget, { work: 100, wait: Infinity, time: Infinity, trial: Infinity });
    const body = `VARIABLES x, y
      Init == x \\in 1..${width} /\\ y = 1
      Next == y < ${depth} /\\ (${action}) /\\ y' = y + 1 /\\ x' = x
      Inv == y > 0 /\\ (${invariant})`;
    let reason: string | undefined;
    const options: CheckOptions = { onProfile: ({ notLowered }) => (reason = notLowered) };
    const { counts } = await check(modelOf(body, `${OPEN} INVARIANT Inv`), options);
    expect(counts.states).toBe(width * depth);
    return reason;
  }

  test("is lowered however narrow it is", async () => {
    expect(await checkRows(1, 2000)).toBeUndefined();
    expect(await checkRows(1, 10, "\\E a \\in 1..2000 : x' = IF a > y THEN x ELSE 1")).toBeUndefined();
  });

  test("samples a small share of its states", async () => {
    const expand = vi.spyOn(Sample.prototype, "expand");
    expect(await checkRows(5, 300)).toBeUndefined();
    expect(expand.mock.calls.length).toBeLessThan(60);
  });
});

test.each([
  ["an invariant", `${OPEN} INVARIANT Shallow`, "Depth # 21", "Depth # 99"],
  ["a violation", `${OPEN} INVARIANT Shallow`, "Depth # 21", "Depth # 19"],
  ["a claim about steps", `${OPEN} PROPERTY Early`, "Depth # 23", "Depth # 99"],
  ["a step", OPEN, "X == x < N", "X == Depth # 8 /\\ x < N"],
  ["a deadlock", "", "< N", "< N /\\ Depth # 20"],
  ["a constraint", `${OPEN} CONSTRAINT Near`, "Depth < 27", "Depth < 22"],
])("the guard finds code that is wrong in all states of one depth about %s", async (what, config, right, wrong) => {
  const body = GRID.replaceAll(right, wrong);
  vi.spyOn(present(tla.evaluating), "lowering").mockImplementation((_, claims, options) => {
    const other = lowering(grid(config, 9, body) as TlaModel, claims, options);
    return Object.assign(other, { learn: () => {} });
  });
  expect(await move(config)).toContain(`disagree about ${what}`);
  // Without a profile, narrow levels are searched together.
  expect((await checkForced(() => grid(config))).engine.isLowered).toBeUndefined();
});

describe("a lowered search", () => {
  test.each<[string, CheckOptions, string]>([
    ["INVARIANT Shallow", {}, "fails"],
    ["PROPERTY Early", {}, "fails"],
    ["INVARIANT Wrong", {}, "fails"],
    ["INVARIANT Shallow PROPERTY Early", { continue: true }, "fails"],
    ["CONSTRAINT Near ACTION_CONSTRAINT Calm", {}, "holds"],
    ["", { maxStates: 777 }, "incomplete"],
    ["", { maxDepth: 17 }, "incomplete"],
  ])("has the result of the evaluator: %s %j", async (config, options, status) => {
    const result = await checkForced(() => grid(config), options);
    expect(JSON.parse(formatJson(result, undefined))).toMatchObject({ status, lowered: true });
  });

  test.each([
    ["[][FALSE]_<<x, y, z>>", "UNCHANGED <<x, y, z>>", "", "holds"],
    ["[][x' > x]_<<x, y, z>>", "X \\/ UNCHANGED <<x, y, z>>", "ACTION_CONSTRAINT Moves", "holds"],
    ["[][x' > x]_<<x, y, x>>", "X \\/ Z", "", "holds"],
    ["[][x' > x]_<<x, y, z>>", "X \\/ Z", "", "fails"],
    ["[][TRUE]_<<x, y, z, 1 \\div x>>", "UNCHANGED <<x, y, z>>", "", "fails"],
  ])("skips only harmless stuttering steps: %s of %s", async (claim, next, config, status) => {
    const body = `${GRID.replace(/Next ==.*/, `Next == ${next}`)}
      Moves == x' # x
      Claim == ${claim}`;
    const result = await checkForced(() => grid(`${OPEN} PROPERTY Claim ${config}`, 3, body));
    expect(JSON.parse(formatJson(result, undefined))).toMatchObject({ status, lowered: true });
  });

  test("leaves it to the evaluator to continue after an error", async () => {
    expect(await move("INVARIANT Wrong", {}, { continue: true })).toContain("has an error");
  });

  test.each([
    [1000, "holds"],
    [250, "fails"],
  ])("needs few locals for a claim with many shared parts, up to %i", async (most, status) => {
    const body = `VARIABLE log
      Init == log = <<>>
      Next == Len(log) < 300 /\\ log' = Append(log, IF Len(log) = ${most} THEN "b" ELSE "a")
      Inv == (Len(log) > 8 => \\E i \\in 8..Len(log) : log[i] = "a") /\\ ~\\E i \\in 1..Len(log) : log[i] = "b"`;
    const { locals } = sizeLimits;
    onTestFinished(() => void Object.assign(sizeLimits, { locals }));
    Object.assign(sizeLimits, { locals: 400 });
    const result = await checkForced(() => modelOf(body, `${OPEN} INVARIANT Inv`));
    expect(JSON.parse(formatJson(result, undefined))).toMatchObject({ status, lowered: true });
  });

  test("spills to disk", async () => {
    const { counts, engine, spilled } = await checkSwitched("FORCE", grid(OPEN, 119), {
      memory: 16 * 2 ** 20,
      disk: new Shelf(),
    });
    expect([counts.states, engine.isLowered, spilled > 0]).toEqual([120 ** 3, true, true]);
  });

  test("has threads of its own", async () => {
    const own = new ReadyThreads();
    const threads = Object.assign(new ReadyThreads(), { fork: () => own });
    const { counts, engine } = await checkSwitched("FORCE", grid(OPEN, 119), { workers: 2, threads });
    expect([counts.states, engine.isLowered, own.started]).toEqual([120 ** 3, true, 1]);
  });

  test("is saved and resumed, or starts again without lowering", async () => {
    const config = "INVARIANT Shallow";
    const controller = new AbortController();
    let saved: Saved | undefined;
    const keep = ({ head, pieces }: Snapshot): void => {
      saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
    };
    let work = 0;
    vi.spyOn(Pace.prototype, "add").mockImplementation((more) => {
      work += more;
      if (work > 30_000) controller.abort();
    });
    const keeper = { due: () => false, keep };
    await checkSwitched("FORCE", grid(config, 29), { continue: true, signal: controller.signal, keeper });
    const onRestart = vi.fn();
    const options = () => ({ continue: true, from: restored(present(saved)), onRestart });
    const resumed = await check(grid(config, 29), options());
    expect([resumed.counts.states, resumed.engine.isLowered, onRestart.mock.calls]).toEqual([27_000, true, []]);
    expect(comparable(await checkSwitched("OFF", grid(config, 29), options()))).toEqual(comparable(resumed));
    expect(onRestart).toHaveBeenCalledOnce();
    await expect(check(grid(config, 28), options())).rejects.toThrow("another text");
  });
});
