import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { isAttemptDue, loweringBudget } from "../../../src/check/lowered/budget.js";
import { Pace } from "../../../src/check/lowered/pace.js";
import type { CheckOptions, InternalOptions } from "../../../src/check/options.js";
import type { Profile } from "../../../src/check/outcome/profile.js";
import type { PausedSearch } from "../../../src/check/running/pauses.js";
import { present } from "../../../src/core/base/present.js";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import type { SearchCounters } from "../../../src/core/contracts/search-counters.js";
import { check } from "../../../src/features/assembly/check.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { comparable, modelOf } from "../../tla/packed/modules.js";
import { checkSwitched } from "./both.js";

useSmallBatches();

const defaults = { ...loweringBudget };
const lowering = present(tla.evaluating?.lowering);
const OPEN = "CHECK_DEADLOCK FALSE";

/** 27 chains of 24 steps. `extra` is evaluated in the last step. */
const letters = (extra = "TRUE") => String.raw`VARIABLES sent, n
  Init == sent = {} /\ n = 0
  Note(c) == IF n < 3 THEN sent' = sent \cup {[by |-> c, at |-> n]} ELSE c = 3 /\ sent' = sent
  Send(c) == n < 24 /\ Note(c) /\ (n = 23 => ${extra}) /\ n' = n + 1
  Sort == IF n = 23 THEN UNCHANGED <<sent, n>> ELSE IF n > 24 THEN n' = 0 /\ sent' = {} ELSE FALSE
  Next == Sort \/ \E c \in 1..3 : Send(c)
  Mixed == n = 24 => \E r \in sent : r.by # 2
  Short == [][n' < 24]_n
  Wrong == n = 24 => \A r \in sent : <<1, 2>>[r.by] > 0
  MetEarly == n = 1 => sent # {}
  MetLate == n = 24 => sent # {}
  Unmet == n = 25 => sent = {}
  Calm == n' = 20 => [by |-> 3, at |-> 1] \notin sent`;

/** Only unrolled code supports it. */
const RECURSIVE_ACTION = "LET RECURSIVE F(_) F(k) == IF k = 0 THEN n' = 24 ELSE F(k - 1) IN F(1)";

/** The kinds of code that were written, in their order. */
let written: string[];
/** Can refuse an attempt. */
let onAttempt: (isInterned: boolean) => void;

function refuseUnrolling(isInterned: boolean): void {
  if (!isInterned) throw new Unsupported("this test", undefined);
}

beforeEach(() => {
  // A search moves after a little work, whatever the clock says.
  Object.assign(loweringBudget, { work: 80, wait: Infinity, time: Infinity, trial: Infinity, patience: 0 });
  written = [];
  onAttempt = refuseUnrolling;
  vi.spyOn(present(tla.evaluating), "lowering").mockImplementation((model, claims, options) => {
    const real = lowering(model, claims, options);
    const lowerReally = real.lower.bind(real);
    const lower = () => {
      onAttempt(options.isInterned === true);
      const lowered = lowerReally();
      written.push(JSON.parse(lowered.shapes).isInterned ? "interned" : "unrolled");
      return lowered;
    };
    return Object.assign(real, { lower });
  });
});

afterEach(() => {
  Object.assign(loweringBudget, defaults);
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** The result and its traces must be those of the evaluator. `engine` says which search had it. */
async function move(body: string, config = OPEN, options: CheckOptions = {}) {
  const profiles: Profile[] = [];
  const result = await check(modelOf(body, config), { ...options, onProfile: (each) => void profiles.push(each) });
  expect(comparable(result)).toEqual(comparable(await checkSwitched("OFF", modelOf(body, config), options)));
  const profile = present(profiles.at(-1));
  expect(result.engine.isLowered === true).toBe(profile.notLowered === undefined);
  return { ...result, profile, engine: profile.notLowered ?? written.at(-1) };
}

describe("a search that is not unrolled", () => {
  test("moves to interned code if a set of records grows without a bound", async () => {
    onAttempt = () => {};
    loweringBudget.work = 1200;
    const body = String.raw`VARIABLES sent, n
      Init == sent = {} /\ n = 0
      Next == \E c \in 1..3 : sent' = sent \cup {[by |-> c, at |-> n]} /\ n' = n + 1
      Mixed == n = 9 => \E r \in sent : r.by # 1`;
    const moved = await move(body, "INVARIANT Mixed", { maxStates: 20_000 });
    expect(moved).toMatchObject({ status: "fails", engine: "interned" });
  });

  test("moves to interned code if an action is huge", async () => {
    onAttempt = () => {};
    const moved = await move(letters(String.raw`\A i, j \in 1..200 : (n + i) % j < j`), `${OPEN} INVARIANT Mixed`);
    expect(moved).toMatchObject({ status: "fails", engine: "interned" });
  });

  test("stays with the evaluator if interning is switched off", async () => {
    vi.stubEnv("EVERYSTEP_OFF", "interning");
    expect((await move(letters())).engine).toContain("does not support this test");
  });

  test("makes no table of an operator with huge results", async () => {
    vi.stubEnv("EVERYSTEP_OFF", "interning");
    onAttempt = () => {};
    const moved = await move(letters("n > 0 \\/ Permutations(1..(IF n = 1 THEN 9 ELSE 2)) # {}"));
    expect(moved.engine).toContain("does not support `Permutations` of such large values");
  });

  test("reports the obstacle to interned code", async () => {
    expect((await move(letters(RECURSIVE_ACTION))).engine).toContain("does not support a recursive action (M.tla:6)");
  });

  test("makes no attempt to unroll once the evaluator has told symmetric values apart", async () => {
    const body = String.raw`CONSTANT P VARIABLES n, last
      Perms == Permutations(P)
      Init == n \in [P -> {0}] /\ last = 0
      Next == \E p \in P : n[p] < 9 /\ n' = [n EXCEPT ![p] = @ + 1] /\ last' = 0 * n[CHOOSE q \in P : TRUE]`;
    vi.stubEnv("EVERYSTEP_OFF", "interned-start");
    onAttempt = vi.fn();
    const { engine } = await move(body, `${OPEN} CONSTANT P = {a, b, c} SYMMETRY Perms`);
    expect(engine).toBe("interned");
    expect(onAttempt).not.toHaveBeenCalledWith(false);
  });
});

/** Ends each trial at once, with a clear gain for the later search. */
function winTrials(): void {
  const paces: Pace[] = [];
  const { add } = Pace.prototype;
  loweringBudget.trial = 0;
  vi.spyOn(Pace.prototype, "add").mockImplementation(function (this: Pace, ...given) {
    if (!paces.includes(this)) paces.push(this);
    add.apply(this, given);
  });
  vi.spyOn(Pace.prototype, "cost", "get").mockImplementation(function (this: Pace) {
    return 0.01 ** paces.indexOf(this);
  });
}

describe("the order of the engines", () => {
  beforeEach(() => {
    onAttempt = vi.fn();
    winTrials();
  });

  test("is the evaluator, interned code, and unrolled code", async () => {
    expect(await move(letters(), `${OPEN} INVARIANT Mixed`)).toMatchObject({ status: "fails", engine: "unrolled" });
    expect([...new Set(written)]).toEqual(["interned", "unrolled"]);
  });

  test("has one attempt to unroll", async () => {
    loweringBudget.work = 4;
    onAttempt = vi.fn(refuseUnrolling);
    expect((await move(letters())).engine).toBe("interned");
    expect(vi.mocked(onAttempt).mock.calls).toEqual([[true], [false]]);
  });

  test("goes on to unrolled code if interned code is refused", async () => {
    expect((await move(letters(RECURSIVE_ACTION))).engine).toBe("unrolled");
  });

  test("does not move the pauses", async () => {
    const listPauses = async () => {
      const seen: number[][] = [];
      const onPause = ({ counts }: PausedSearch) => seen.push([counts.states, counts.steps]);
      const options: InternalOptions = { onPause, stepsPerTurn: 30 };
      await check(modelOf(letters(), OPEN), options);
      return seen;
    };
    const moved = await listPauses();
    expect(written).toContain("unrolled");
    vi.stubEnv("EVERYSTEP_OFF", "lowering");
    expect(moved).toEqual(await listPauses());
    expect(moved.length).toBeGreaterThan(10);
  });

  test("ends with the evaluator in a copy that tests a small verdict", async () => {
    loweringBudget.work = 400;
    const isLowered = async (options: InternalOptions) =>
      (await check(modelOf(letters(), OPEN), options)).engine.isLowered === true;
    expect(await isLowered({ isVariant: true, maxStates: 260_000 })).toBe(false);
    expect(await isLowered({ isVariant: true, maxStates: 1_000_000 })).toBe(true);
  });
});

test("the first search does not wait at a pause for lowered code that examines its graph there", async () => {
  // Each of the first states has two steps. The pauses double, so one is at the first examination.
  const workAtExamination = 3 * 2 ** 16;
  const body = String.raw`VARIABLE x
    Init == x = 1
    Next == x < 70000 /\ x' \in {2 * x, 2 * x + 1}
    Live == []<>(x > 0)`;
  // The third pace is that of interned code. Its trial ends at the examination, with too small a gain to be chosen.
  const works = new Map<Pace, number>();
  const isThird = (pace: Pace): boolean => [...works.keys()][2] === pace;
  loweringBudget.trial = 1;
  vi.spyOn(Pace.prototype, "add").mockImplementation(function (this: Pace, work) {
    works.set(this, (works.get(this) ?? 0) + work);
    if (isThird(this) && present(works.get(this)) >= workAtExamination) this.time = 1000;
  });
  vi.spyOn(Pace.prototype, "cost", "get").mockImplementation(function (this: Pace) {
    return isThird(this) ? 1 : 2;
  });
  const options: InternalOptions = { stepsPerTurn: Infinity };
  const result = await check(modelOf(body, `${OPEN} PROPERTY Live`), options);
  expect(written).toEqual(["interned"]);
  expect(result).toMatchObject({ status: "holds", counts: { states: 139_999 } });
});

describe("interned code", () => {
  test.each<[string, CheckOptions, string]>([
    [OPEN, {}, "holds"],
    ["", {}, "fails"],
    [`${OPEN} PROPERTY Short`, {}, "fails"],
    [`${OPEN} INVARIANT Wrong`, {}, "fails"],
    ["INVARIANT Mixed PROPERTY Short", { continue: true }, "fails"],
    [`${OPEN} ACTION_CONSTRAINT Calm`, {}, "holds"],
    [OPEN, { maxStates: 600 }, "incomplete"],
  ])("has the result of the evaluator: %s %j", async (config, options, status) => {
    expect(await move(letters(), config, options)).toMatchObject({ status, engine: "interned" });
  });

  test("has the findings of the evaluator about premises and branches", async () => {
    const { engine, findings, notes } = byGroup(await move(letters(), `${OPEN} INVARIANTS MetEarly MetLate Unmet`));
    const text = JSON.stringify([findings, notes]);
    expect(engine).toBe("interned");
    expect(["MetEarly", "MetLate", "Unmet"].filter((name) => text.includes(name))).toEqual(["Unmet"]);
    expect(text).toContain("Sort never takes");
  });

  test("drops no values, although there is a disk", async () => {
    vi.stubEnv("EVERYSTEP_FORCE", "archive");
    const moved = await move(letters(), `${OPEN} INVARIANT Mixed`, diskIfForced());
    expect(moved).toMatchObject({ status: "fails", engine: "interned" });
  });

  test("is not kept by a pause once it is discarded", async () => {
    let kept: PausedSearch | undefined;
    const onPause = (paused: PausedSearch): void => {
      if (paused.engine.isLowered) kept = paused;
    };
    const options: InternalOptions = { onPause, stepsPerTurn: 20 };
    await check(modelOf(letters("n * 50000000 > 0"), OPEN), options);
    expect(present(kept).result().engine.isLowered).toBeUndefined();
  });

  test("has the profile of unrolled code", async () => {
    const { profile } = await move(letters());
    onAttempt = () => {};
    const countsOf = ({ steps }: Profile) => steps.map(({ name, tried, taken }) => [name, tried, taken]);
    expect(countsOf(profile)).toEqual(countsOf((await move(letters())).profile));
    expect(profile.lowering).toEqual({ before: expect.any(Number), lowering: expect.any(Number), code: "interned" });
  });

  test.each([
    ["an error that the search continues after", "<<1, 2>>[c] > 0", "has an error or a warning"],
    ["a warning", "[<<1, 2>> EXCEPT ![c] = 0] # <<>>", "has an error or a warning"],
    ["a number that only the evaluator can hold", "n * 50000000 > 0", "only the evaluator can decide"],
  ])("goes back to the evaluator at %s", async (_, extra, reason) => {
    expect((await move(letters(extra), OPEN, { continue: true })).engine).toContain(reason);
    expect(written).toEqual(["interned"]);
  });
});

test("no attempt begins before the search has taken as long as its initial states", () => {
  Object.assign(loweringBudget, defaults);
  const counters = { states: 9000, initial: 10, steps: 9000, expanded: 3000, unexplored: 6000, level: 5 };
  const isDue = (initialTime: number) =>
    isAttemptDue("interned", counters as SearchCounters, Object.assign(new Pace(), { time: 100, initialTime }));
  expect([isDue(50), isDue(500)]).toEqual([true, false]);
});

describe("an attempt to unroll", () => {
  /** A search of 10 levels that has taken 200 ms, with 10,000 expanded states and 90,000 steps. */
  function isDue(unexplored: number, { microseconds = 1, longestQueue = 0, initialTime = 0, level = 10 } = {}) {
    Object.assign(loweringBudget, defaults);
    const counters = { states: 10_000 + unexplored, initial: 1, steps: 90_000, expanded: 10_000, unexplored, level };
    const pace = new Pace();
    pace.add(100_000, 100 * microseconds);
    return isAttemptDue(
      "unrolled",
      counters as SearchCounters,
      Object.assign(pace, { time: 200, longestQueue, initialTime }),
    );
  }

  test("is due only if the levels still grow fast", () => {
    expect([1000, 3000, 5000, 7000].map((queue) => isDue(queue))).toEqual([false, false, false, true]);
  });

  test("does not count the time of code that was not optimised", () => {
    expect([isDue(7000), isDue(7000, { microseconds: 0.5 })]).toEqual([true, false]);
  });

  test("is not due once the queue shrinks, unless that alone is much work", () => {
    expect(isDue(7000, { longestQueue: 8000 })).toBe(false);
    expect(isDue(100_000, { longestQueue: 110_000, level: 1 })).toBe(true);
  });

  test("needs a longer rest if the steps are costly", () => {
    expect([isDue(1000, { microseconds: 10 }), isDue(1000, { microseconds: 30 })]).toEqual([false, true]);
  });

  test("is due if the queue alone takes as long as the attempt, also if the steps are costly", () => {
    const isDueWith = (queue: number) => isDue(queue, { microseconds: 24, longestQueue: 10_000, level: 1 });
    expect([isDueWith(2000), isDueWith(5000)]).toEqual([false, true]);
  });

  test("needs a rest that is longer than listing the initial states", () => {
    expect([500, 1000].map((initialTime) => isDue(7000, { initialTime }))).toEqual([true, false]);
  });
});
