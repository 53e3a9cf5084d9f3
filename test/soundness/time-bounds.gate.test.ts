import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { type CheckOptions, check } from "../../src/index.js";
import { languageOf } from "../../src/speed/language.js";
import { byGroup } from "../support/remarks.js";

function modelWith(bound: string, config = "INVARIANT Inv CONSTRAINT Bound") {
  const text = String.raw`---- MODULE M ----
    EXTENDS Integers, TLC
    VARIABLE x
    Spec == x = 0 /\ [][x' = x + 1]_x /\ WF_x(x' = x + 1)
    Inv == x >= 0
    Live == <>(x > 3)
    Time == TLCGet("duration")
    Hours(n) == Time < 3600 * n
    Bound == ${bound}
    ====`;
  return present(
    compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` } }).model,
  );
}

function untimed(bound: string) {
  const model = modelWith(bound);
  return languageOf(model).evaluating?.withTimeBound(model);
}

/** Moves the clock a day on as soon as the search has taken some steps. */
function checkLate(bound: string, config?: string, options: CheckOptions = {}) {
  const now = performance.now.bind(performance);
  const onProgress = ({ steps }: { readonly steps: number }): void => {
    if (steps > 5) vi.spyOn(performance, "now").mockImplementation(() => now() + 86_400_000);
  };
  return check(modelWith(bound, config), { ...options, onProgress });
}

afterEach(() => void vi.restoreAllMocks());

test.each([
  ["Time < 100", 100, 0],
  ["x < 9 /\\ 100 >= Time /\\ Hours(1)", 101, 0],
  ["Hours(2)", 7200, 0],
  ['LET d == TLCGet("stats").duration IN d < 7', 7, 0],
  ['TLCSet("exit", Time > 60)', 61, undefined],
  ['IF Time < 60 THEN TRUE ELSE PrintT("late") /\\ TLCSet("exit", TRUE)', 60, undefined],
])("%s ends a search after %i seconds", (bound, seconds, constraint) => {
  expect(untimed(bound)?.timeBound).toMatchObject({ seconds, constraint });
});

test.each([
  "Time < 100 \\/ x < 5",
  "Time < x",
  "Time > 5",
  "Time % 2 = 0",
  'Time < 9 \\/ TLCGet("level") < 5',
  'TLCGet("stats").distinct < 5',
  'Assert(Time < 9, "late")',
  "TLCSet(1, Time)",
])("%s is no deadline", (bound) => expect(untimed(bound)).toBeUndefined());

test.each(["CONSTRAINT", "ACTION_CONSTRAINT"])("%s keeps its other conjuncts", async (section) => {
  const model = modelWith("Hours(1) /\\ x < 9", `INVARIANT Inv ${section} Bound`);
  const { counts, claims, notes } = byGroup(await check(model, { engine: "reference" }));
  expect(byGroup(await check(model))).toMatchObject({ counts, claims, notes, engine: { name: "generated" } });
});

test("a search that the time cuts holds only within the constraint", async () => {
  const { claims, counts } = await checkLate("Hours(1)");
  expect(claims.map(({ within }) => within)).toEqual([["Bound"], ["Bound"]]);
  expect(counts).toMatchObject({ outside: 1, depth: counts.states });
});

test("an exit, a temporal claim or a checkpoint leaves it incomplete", async () => {
  const stopped = { status: "incomplete", cut: { kind: "exit" } };
  const keeper = { due: () => false, keep: vi.fn() };
  expect(await checkLate('TLCSet("exit", ~Hours(1))')).toMatchObject(stopped);
  vi.restoreAllMocks();
  expect(await checkLate("Hours(1)", "PROPERTY Live CONSTRAINT Bound")).toMatchObject(stopped);
  vi.restoreAllMocks();
  expect(await checkLate("Hours(1)", undefined, { keeper })).toMatchObject(stopped);
  expect(keeper.keep).toHaveBeenCalledOnce();
});
