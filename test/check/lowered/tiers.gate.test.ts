import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { check } from "../../../src/agenda/check.js";
import { present } from "../../../src/base/present.js";
import { allowanceOf, loweringBudget } from "../../../src/check/lowered/budget.js";
import type { CheckOptions, InternalOptions, PausedSearch } from "../../../src/check/options.js";
import type { Profile } from "../../../src/check/outcome/profile.js";
import { TOO_EARLY, Unsupported } from "../../../src/engine/abi/unsupported.js";
import { toReleasedCheck } from "../../../src/engine/remarks/released-fields.js";
import type { SearchCounters } from "../../../src/engine/search-counters.js";
import { tla } from "../../../src/languages/tla/language.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { comparable, modelOf } from "../../tla/packed/modules.js";
import { checkSwitched } from "./both.js";

useSmallBatches();

const defaults = { ...loweringBudget };
const lowering = present(tla.lowering);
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

/** The kinds of code that were written, in their order. */
let written: string[];
/** Can refuse an attempt. */
let onAttempt: (isInterned: boolean) => void;

function refuseUnrolling(isInterned: boolean): void {
  if (!isInterned) throw new Unsupported("this test", undefined);
}

beforeEach(() => {
  // A search moves after a little work, whatever the clock says.
  Object.assign(loweringBudget, { costly: 0, work: 20, wait: Infinity, time: Infinity, trial: Infinity });
  written = [];
  onAttempt = refuseUnrolling;
  vi.spyOn(tla, "lowering").mockImplementation((model, claims, options) => {
    const real = lowering(model, claims, options);
    const lowerReally = real.lower.bind(real);
    const lower = (scale?: number) => {
      onAttempt(options.isInterned === true);
      const lowered = lowerReally(scale);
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
  return { ...toReleasedCheck(result), profile, engine: profile.notLowered ?? written.at(-1) };
}

describe("a search that is not unrolled", () => {
  test("moves to interned code if a set of records grows without a bound", async () => {
    onAttempt = () => {};
    loweringBudget.work = 300;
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

  test("reports the obstacle to interned code", async () => {
    expect((await move(letters('ToString(n) # ""'))).engine).toContain("does not support `ToString` (M.tla:6)");
  });

  test("is unrolled by a later attempt, once interned code has run for long", async () => {
    onAttempt = (isInterned) => {
      if (isInterned) loweringBudget.wait = Number.MIN_VALUE;
      else if (written.length === 0) throw new Unsupported(TOO_EARLY, undefined);
    };
    expect(await move(letters(), `${OPEN} INVARIANT Mixed`)).toMatchObject({ status: "fails", engine: "unrolled" });
    expect(written[0]).toBe("interned");
  });

  test("is not unrolled for the work of interned code alone", async () => {
    onAttempt = (isInterned) => {
      if (!isInterned && written.length === 0) throw new Unsupported(TOO_EARLY, undefined);
    };
    expect((await move(letters())).engine).toBe("interned");
  });
});

test("an unrolled search is never interned", async () => {
  onAttempt = () => {};
  expect((await move(letters())).engine).toBe("unrolled");
  expect(written).not.toContain("interned");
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
    const { engine, findings, notes } = await move(letters(), `${OPEN} INVARIANTS MetEarly MetLate Unmet`);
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
    const keep = async (paused: PausedSearch): Promise<undefined> => {
      if (paused.engine.isLowered) kept = paused;
    };
    const options: InternalOptions = { pauses: [keep], stepsPerTurn: 20 };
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

test("the time of a search earns an allowance for unrolling, like its work", () => {
  Object.assign(loweringBudget, defaults);
  const counters = { states: 100, steps: 100, expanded: 50, unexplored: 50 } as SearchCounters;
  const [early, later, mature] = [0, 1000, 10_000].map((time) => allowanceOf(counters, time).unrolling);
  expect([early, later, mature]).toEqual([8000, 80_000, Infinity]);
});
