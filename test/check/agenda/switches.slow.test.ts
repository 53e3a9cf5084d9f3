import { afterEach, expect, it, vi } from "vitest";
import { Agenda } from "../../../src/check/agenda/agenda.js";
import { CausalReplay } from "../../../src/check/simulation/shortening/causal-replay.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { Rising } from "../../../src/features/endless/bounded/rising-bounds.js";
import { Shortener } from "../../../src/speed/search/walk/likeness/shorten.js";
import { modelOf } from "../../support/spec.js";

/* The names in EVERYSTEP_OFF that leave out a search for bugs, or a way to shorten a run. */

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

const SEARCHES = ["random-runs", "calm-runs", "rarity", "ladder"];

const leaveOnly = (search?: string) => vi.stubEnv("EVERYSTEP_OFF", SEARCHES.filter((each) => each !== search).join());

const POST = `spec Post  channel link of 1..8, fifo  var got: int = 0
  action Send(m in 1..8) { send m to link }
  action Take { receive m from link  got += 1 }`;

/** The first search is interrupted long before the bug. Until then, each search for bugs gets a large share. */
async function finderOfCheck(): Promise<string | undefined> {
  const { schedule } = Agenda.prototype;
  vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    this.facts.isEndless = true;
    const finding = rows.flatMap((row) => (row.role === "finding" ? { ...row, share: 100 } : []));
    schedule.call(this, [...rows.filter(({ role }) => role === "first"), ...finding]);
  });
  const interrupt = new AbortController();
  const { claims } = await check(modelOf(`${POST}  invariant Few: got < 5`), {
    seed: 0,
    signal: interrupt.signal,
    onPause: ({ counts }) => counts.steps > 100_000 && interrupt.abort(),
  });
  return claims.find(({ status }) => status === "fails")?.finder;
}

it.each([
  ["random-runs", "a random run"],
  ["calm-runs", "a random run"],
  ["rarity", "a guided search"],
  ["ladder", "a run within bounds"],
])("without the other searches, %s has the find", async (search, finder) => {
  leaveOnly(search);
  expect(await finderOfCheck()).toBe(finder);
});

it("without all four, nothing is found", async () => {
  leaveOnly();
  expect(await finderOfCheck()).toBeUndefined();
});

it.each([
  ["calm-runs", true],
  ["random-runs", true],
  ["calm-runs,random-runs", false],
])("with EVERYSTEP_OFF=%s, runs follow a cut-off: %s", async (off, hasRuns) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  const { walks } = await check(modelOf(POST), { seed: 0, maxStates: 110_000 });
  expect(walks !== undefined).toBe(hasRuns);
});

it("`all` leaves out no search for bugs", async () => {
  vi.stubEnv("EVERYSTEP_OFF", "all");
  const { claims } = await check(modelOf(`${POST}  invariant Few: got < 5`), { hunt: true });
  expect(claims[1]?.finder).toBe("a guided search");
});

it.each([
  ["", true],
  ["scouts", false],
])("with EVERYSTEP_OFF=%s, a scout follows a large rung: %s", (off, hasScout) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  const rising = new Rising({ messages: 2, numbers: 1 }, []);
  rising.raise(["messages", "numbers.a"], 100_000, undefined);
  expect(rising.scout !== undefined).toBe(hasScout);
});

const OVENS = {
  steps: () =>
    modelOf(`spec Oven  var heat: int = 0  var noise: int = 0
      action Warm { heat += 1 }
      action Hum(i in 1..6) { noise += i }
      invariant Cool: heat < 9`),
  tla: () => {
    const text = String.raw`---- MODULE Oven ----
EXTENDS Naturals
VARIABLES heat, noise
Init == heat = 0 /\ noise = 0
Next == (heat' = heat + 1 /\ UNCHANGED noise) \/ \E i \in 1..6 : noise' = noise + i /\ UNCHANGED heat
Cool == heat < 9
====`;
    const config = { name: "Oven.cfg", text: "INIT Init NEXT Next INVARIANT Cool" };
    return present(compileTla(text, { name: "Oven.tla", config }).model);
  },
};

it.each([
  ["steps", "", { byCauses: true, byLikeness: false, steps: 9 }],
  ["steps", "shortening-by-causes", { byCauses: false, byLikeness: true, steps: 9 }],
  ["tla", "", { byCauses: false, byLikeness: true, steps: 9 }],
  ["tla", "shortening-by-likeness", { byCauses: true, byLikeness: false, steps: 9 }],
  ["tla", "shortening-by-causes,shortening-by-likeness", { byCauses: false, byLikeness: false, steps: undefined }],
] as const)("a run of %s with EVERYSTEP_OFF=%s is shortened so: %o", async (language, off, expected) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  const spies = [vi.spyOn(CausalReplay.prototype, "follow"), vi.spyOn(Shortener.prototype, "shorten")];
  const { shortened } = await simulate(OVENS[language](), { runs: 1, steps: 1000 });
  const [byCauses, byLikeness] = spies.map(({ mock }) => mock.calls.length > 0);
  const trace = shortened?.claims[0]?.trace;
  expect({ byCauses, byLikeness, steps: trace && trace.states.length - 1 }).toEqual(expected);
});
