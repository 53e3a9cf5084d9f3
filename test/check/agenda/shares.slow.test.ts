import { afterEach, describe, expect, it, vi } from "vitest";
import { Agenda } from "../../../src/check/agenda/agenda.js";
import type { Facts } from "../../../src/check/agenda/task.js";
import { COSTS, SHORT, TURN, WEIGHTS } from "../../../src/check/agenda/work.js";
import { type InternalOptions, splitOptions } from "../../../src/check/options.js";
import type { Profile } from "../../../src/check/outcome/profile.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { RandomRuns } from "../../../src/features/hunt/random-runs/random-runs.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";

/* Holds the rule of docs/internals/agenda.md in whole checks, by their counted work. */

afterEach(() => vi.restoreAllMocks());

const ordinary = (name: string): string => textOf(`bench/models/ordinary/${name}.steps`);

/** A search for bugs can overrun its credit by one turn and one compilation. */
const SLACK = 2 * TURN;

async function checkCounted(model: Outline, forced: Partial<Facts> = {}, options: InternalOptions = {}) {
  const { schedule } = Agenda.prototype;
  const spy = vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    for (const [name, value] of Object.entries(forced))
      Object.defineProperty(this.facts, name, { get: () => value, set() {} });
    return schedule.call(this, rows);
  });
  const result = await check(model, { seed: 0, ...options });
  const { work, facts } = present(spy.mock.contexts[0]) as Agenda;
  return { result, work, facts };
}

it.each([
  ["transfers with a budget", ordinary("bank").replace("Budget = 7", "Budget = 5")],
  ["a statistic beside a channel", ordinary("orders")],
  ["workers that count their jobs", ordinary("fuel")],
  ["numbers that wrap", ordinary("wrap")],
  ["a sum that other variables limit", ordinary("stock")],
])("the searches for bugs get a twenty-fifth of a finite search: %s", async (_, text) => {
  const { result, work, facts } = await checkCounted(modelOf(text));
  expect(result).toMatchObject({ status: "holds", exact: true });
  expect(facts).toMatchObject({ seemsEndless: false, isEndless: false });
  expect(work.first).toBeGreaterThan(SHORT);
  expect(work.finding).toBeLessThanOrEqual(work.first / 25);
  expect(work.watching).toBeLessThanOrEqual(SLACK);
});

it("a wrong guess costs at most the stated work, and changes no count", async () => {
  const model = modelOf(ordinary("fuel").replace("Jobs = 110", "Jobs = 55"));
  const { result, work } = await checkCounted(model, { seemsEndless: true });
  expect(result).toMatchObject({ status: "holds", exact: true, counts: (await check(model)).counts });
  expect(work.finding).toBeGreaterThan(4 * work.first);
  expect(work.finding).toBeLessThanOrEqual(16 * work.first);
});

function tla(next: string): Outline {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences\nVARIABLES noise, n, log
Init == noise = [k \\in 1..17 |-> 0] /\\ n = 0 /\\ log = <<0>>
Next == \\E k \\in 1..17 : noise' = [noise EXCEPT ![k] = 1 - @] /\\ ${next}\n====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next" };
  return present(compileTla(text, { name: "M.tla", config }).model);
}

/** Interrupts the check in the first pause after so many steps of its search. */
function until(steps: number): InternalOptions {
  const interrupt = new AbortController();
  return { signal: interrupt.signal, onPause: ({ counts }) => counts.steps > steps && interrupt.abort() };
}

it.each([
  ["a counter", "n' = n + 1 /\\ UNCHANGED log", true],
  ["a counter that wraps", "n' = (n + 1) % 50 /\\ UNCHANGED log", false],
  ["a log that doubles after 30 steps", "n' = n + 1 /\\ log' = IF n > 30 THEN log \\o log ELSE log", false],
  ["a log that holds itself twice", "n' = n + 1 /\\ log' = IF n > 15 THEN <<log, log>> ELSE log", false],
])("the long run judges a TLA+ module with %s", async (_, next, seemsEndless) => {
  const { schedule } = Agenda.prototype;
  const spy = vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    return schedule.call(
      this,
      rows.filter(({ role }) => role === "first" || role === "watching"),
    );
  });
  await check(tla(next), { seed: 0, engine: "reference", ...until((2 * SHORT) / WEIGHTS.interpreted) });
  expect((spy.mock.contexts[0] as Agenda).facts.seemsEndless).toBe(seemsEndless);
});

describe("a costly initial predicate", () => {
  const LENGTH = 100_000;

  /** `Init` tests all pairs of numbers up to `side`. It has 3 branches and 2 states. */
  function withInit(side: number): Outline {
    const text = String.raw`---- MODULE M ----
      EXTENDS Integers
      VARIABLES x, y
      Init == y = 0 /\ \E i, j \in 1..${side} : i * j < 3 /\ x = i + j
      Next == y' = (y + 1) % ${LENGTH} /\ UNCHANGED x
      ====`;
    return present(compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Next" } }).model);
  }

  it.each(["generated", "reference"] as const)("is counted by the %s engine", async (engine) => {
    const onListed = vi.fn<(branches: number, units: number) => void>();
    const { counts } = await check(withInit(100), { engine, onListed, maxStates: 10 });
    expect([counts.initial, onListed.mock.calls.map(([branches]) => branches)]).toEqual([2, [3]]);
    expect(onListed.mock.lastCall?.[1]).toBeGreaterThanOrEqual(100 * 100);
  });

  it("is listed by a search for bugs only once its share has paid for that", async () => {
    const workWith = async (side: number) => {
      vi.restoreAllMocks();
      vi.spyOn(Agenda.prototype, "isLasting", "get").mockReturnValue(true);
      const { result, work } = await checkCounted(withInit(side), {}, { engine: "reference" });
      expect(result.counts.states).toBe(2 * LENGTH);
      return work.finding;
    };
    expect(await workWith(2)).toBeGreaterThan(0);
    expect(await workWith(1000)).toBe(0);
  });

  it("counts by its states if the meter has seen little", () => {
    const agenda = new Agenda(withInit(2), splitOptions({}));
    agenda.session.onListed?.(500_000, 0);
    expect(agenda.listing).toBe(500_000 * COSTS.initial);
  });
});

it("the profile books the survey of a long search to the random runs", async () => {
  let profile: Profile | undefined;
  const onProfile = (given: Profile) => {
    profile = given;
  };
  const { work } = await checkCounted(modelOf(ordinary("stock")), {}, { onProfile });
  expect(work.finding).toBe(0);
  expect(present(profile).further?.find(({ name }) => name === "random runs")?.seconds).toBeGreaterThan(0.001);
});

it("a search with a limit on its depth is not taken for endless", async () => {
  const model = modelOf("spec Up  var n: 1..4 -> int = [_: 0]  action Up(i in 1..4) { n[i] += 1 }");
  const { work, facts } = await checkCounted(model, {}, { maxDepth: 60 });
  expect(work.first).toBeGreaterThan(SHORT);
  expect(facts.seemsEndless).toBe(false);
});

it("with `continue`, a rung that is cut off hands over its violation", async () => {
  const model = modelOf(`spec Lost
    var count: 1..8 -> int = [_: 0]  var pos: 0..30 = 0  var bits: 1..30 -> bool = [_: false]
    action Tick(i in 1..8) { count[i] += 1 }
    action Try(k in 0..9) { when pos < 30  pos := if k == (7 * pos + 3) mod 10 then pos + 1 else 0 }
    action Flip(i in 1..30) { when pos == 30  bits[i] := not bits[i] }
    invariant Closed: pos < 30`);
  const { result } = await checkCounted(model, { isEndless: true }, { continue: true, ...until(SHORT) });
  expect(result.claims[1]).toMatchObject({ status: "fails", finder: "a run within bounds" });
});

describe("in a check of liveness", () => {
  const model = modelOf(`spec Grid
    var a: 0..499 = 0
    var b: 0..399 = 0
    fair action A { a := (a + 1) mod 500 }
    action B { b := (b + 1) mod 400 }
    property Returns: always eventually a == 0`);

  it("the searches for bugs end and free their memory before the graph is examined", async () => {
    const events: string[] = [];
    const { release } = RandomRuns.prototype;
    vi.spyOn(RandomRuns.prototype, "release").mockImplementation(function (this: RandomRuns) {
      events.push("release");
      release.call(this);
    });
    const { result, work } = await checkCounted(
      model,
      { seemsEndless: true },
      {
        collectGarbage: () => events.push("collect"),
        onProgress: ({ activity }) => activity === "checking liveness" && events.push("liveness"),
      },
    );
    expect([result.status, work.finding > 0]).toEqual(["holds", true]);
    expect(events.slice(events.indexOf("release")).slice(0, 3)).toEqual(["release", "collect", "liveness"]);
  });

  it("no random run takes memory once half of it is used", async () => {
    const workWith = async (resident: number) => {
      vi.restoreAllMocks();
      const { work } = await checkCounted(model, { longAt: 1 }, { memory: 1e12, resident: () => resident });
      return work.watching + work.finding;
    };
    expect(await workWith(4e11)).toBeGreaterThan(0);
    expect(await workWith(6e11)).toBe(0);
  });

  it("garbage does not count towards that half", async () => {
    let resident = 6e11;
    const collectGarbage = (): void => {
      resident = 4e11;
    };
    const { work } = await checkCounted(
      model,
      { longAt: 1 },
      { memory: 1e12, resident: () => resident, collectGarbage },
    );
    expect(work.watching + work.finding).toBeGreaterThan(0);
  });
});
