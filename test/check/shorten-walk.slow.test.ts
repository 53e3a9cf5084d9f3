import { expect, onTestFinished, test, vi } from "vitest";
import { simulate } from "../../src/check/simulation/simulate.js";
import { present } from "../../src/core/base/present.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { checkThenWalk } from "../support/random-runs.js";
import { modelOf } from "../support/spec.js";

async function stepsOf(...lines: string[]) {
  const noise = [
    "var heat: 0..4 = 0",
    "var noise: int = 0",
    "action Hum(i in 1..6) { when heat < 4  noise := noise + i }",
  ];
  const { model } = compile(["spec Oven", ...noise, ...lines].join("\n"));
  const { shortened, steps } = await simulate(present(model), { runs: 1, steps: 1000, engine: "reference" });
  expect(steps).toBeGreaterThan(10);
  const { claims, faults } = present(shortened);
  return [...claims, ...faults].map(({ trace }) => trace?.states.flatMap(({ step }) => step?.name ?? []).join(" "));
}

const WARM = "action Warm { when heat < 4  heat := heat + 1 }";

test.each([
  ["an invariant", [WARM, "invariant Cool: heat < 4"]],
  ["a step invariant", [WARM, "step invariant Cool: heat' < 4"]],
  ["a deadlock", [WARM]],
  ["an error", ["action Warm { heat := heat + 1 }"]],
])("the trace of %s loses the steps that do not matter", async (_, lines) => {
  expect(await stepsOf(...lines)).toEqual(["Warm Warm Warm Warm"]);
});

test.each([
  ["another violation", "invariant Loud: heat < 3 or noise > 0"],
  ["leaving a constraint", "constraint Loud: heat < 3 or noise > 0"],
])("a step stays if it prevents %s", async (_, line) => {
  const traces = await stepsOf(WARM, "invariant Cool: heat < 4", line);
  expect(traces.map((trace) => trace?.split(" ").sort().join(" "))).toEqual(["Hum Warm Warm Warm Warm"]);
});

test("a process makes another choice if that saves steps", async () => {
  const { model } = compile(`spec Detour
    var left: int = 0
    var isHome: bool = false
    process P {
      plan: pick distance in 0..4 { left := distance }
      go: while left > 0 { left := left - 1 }
      arrive: isHome := true
    }
    invariant Away: not isHome`);
  const { shortened } = await simulate(present(model), { runs: 1, seed: 2 });
  expect(shortened?.claims[0]?.trace?.states.flatMap(({ step }) => step?.from ?? [])).toEqual(["plan", "go", "arrive"]);
});

test("an error in a step invariant keeps the value that was drawn", async () => {
  const { model } = compile(`spec Wide
    var x: int = 0
    var noise: int = 0
    action Hum(i in 1..20) { noise := noise + i }
    action Draw { pick v in 1..100000 { x := v } }
    step invariant Divides: x' < 500 or 1 div (x' - x') == 0`);
  const { faults, shortened } = await simulate(present(model), { runs: 1, steps: 1000 });
  const drawn = faults[0]?.trace.states.at(-1)?.values[0];
  expect(shortened?.faults[0]?.trace.states.map(({ values }) => values[0])).toEqual([0, drawn]);
});

test("a trace of TLA+ is shortened too", async () => {
  const text = String.raw`---- MODULE Oven ----
EXTENDS Naturals
VARIABLES heat, noise
Init == heat = 0 /\ noise = 0
Warm == heat' = heat + 1 /\ UNCHANGED noise
Next == Warm \/ \E i \in 1..6 : noise' = noise + i /\ UNCHANGED heat
Cool == heat < 4
====`;
  const config = { name: "Oven.cfg", text: "INIT Init NEXT Next INVARIANT Cool" };
  const { claims, shortened, steps } = await simulate(present(compileTla(text, { name: "Oven.tla", config }).model), {
    runs: 1,
  });
  expect(steps).toBeGreaterThan(10);
  expect(claims[0]?.trace?.states).toHaveLength(steps + 1);
  expect(shortened?.claims[0]?.trace?.states.map(({ values }) => values.join())).toEqual([
    "0,0",
    "1,0",
    "2,0",
    "3,0",
    "4,0",
  ]);
});

/** Returns the steps of the first failing run of a seed, before and after shortening. */
async function firstFailure(text: string, seed: number, mix = false) {
  const limits = { runs: 1000, steps: 200, isEndedByViolation: true };
  const { claims, shortened } = await simulate(modelOf(text), { ...limits, seed, mix });
  const statesOf = (results: typeof claims) => present(results[0]?.trace).states;
  return { found: statesOf(claims).length - 1, short: statesOf(present(shortened).claims).slice(1) };
}

/** A slip counts only on the day of its writing. The shortest trace has two steps for each desk, and no new day. */
const parcel = (order: string) => `spec Parcel
  type Clerk = 0..2
  type Msg = Date(day: int) | Slip(day: int, desk: int)
  channel tray: Clerk of Msg, ${order}
  var today: Clerk -> int = [_: 0]
  var desk: int = 0
  action NewDay(c in Clerk) { today[c] += 1  for o in Clerk \\ {c} { send Date(today[c]) to tray[o] } }
  action OnDate(c in Clerk) { receive Date(d) from tray[c]  today[c] := max(today[c], d) }
  action Pass { send Slip(today[desk mod 3], desk + 1) to tray[(desk + 1) mod 3] }
  action OnSlip(c in Clerk) { receive Slip(d, k) from tray[c]  if d == today[c] and k == desk + 1 { desk := k } }
  invariant NotTheEnd: desk < 5`;

test.each(["lossy", "fifo", "lossy, fifo", "lossy, duplicating"])(
  "a step that raises a counter goes, although later messages change: %s",
  async (order) => {
    const { found, short } = await firstFailure(parcel(order), 1, true);
    expect(found).toBeGreaterThan(30);
    expect(short.map(({ step }) => step?.name).join(" ")).toBe("Pass OnSlip ".repeat(5).trim());
    expect(JSON.stringify(short.at(-1)?.values)).not.toContain("Slip");
  },
);

test("a process skips whole rounds", async () => {
  const text = `spec Calls
    type Client = symmetric 2
    channel calls of (Client, int), lossy
    channel answers: Client of (Client, int), lossy
    var served: int = 0
    process C(c in Client) {
      var round: int = 0
      call: round += 1  send (c, round) to calls
      wait: either { receive (_, == round) from answers[c]  served += 1 } or { }
      goto call
    }
    process Server { serve: while true { receive (c, round) from calls  send (c, round) to answers[c] } }
    invariant Few: served < 4`;
  const { found, short } = await firstFailure(text, 1);
  expect(found).toBeGreaterThan(30);
  expect(short).toHaveLength(12);
});

test.each([
  ["a pick", "Echo { pick Hop(r, n) in sent { when n == hops[r]  hops[r] += 1  sent += {Hop(r, n + 1)} } }"],
  ["an argument", "Echo(m in sent) { let Hop(r, n) = m  when n == hops[r]  hops[r] += 1  sent += {Hop(r, n + 1)} }"],
])("an element of a set counts as a message: %s", async (_, action) => {
  const text = `spec Echoes
    var round: 0..200 = 0
    var hops: 0..200 -> int = [_: 0]
    type Msg = Hop(round: 0..200, count: int) | Other
    var sent: set of Msg = {}
    action Begin(i in 1..4) { when round < 200  round += 1  sent += {Hop(round, 0)} }
    action ${action}
    invariant Near: forall Hop(r, n) in sent: n < 4 or r < 3`;
  const { found, short } = await firstFailure(text, 3);
  expect(found).toBeGreaterThan(15);
  expect(short).toHaveLength(7);
});

const DEEP = modelOf(`spec Deep
  var noise: int = 0
  var n: int = 0
  action Stir(digit in 1..5) { noise := (7 * noise + digit) mod 999999937 }
  action Count { n += 1 }
  invariant Small: n < 30`);

/** From now on, each look at the clock takes these milliseconds. */
function slowDown(milliseconds: number) {
  const clock = { now: performance.now(), milliseconds };
  const spy = vi.spyOn(performance, "now").mockImplementation(() => (clock.now += clock.milliseconds));
  onTestFinished(() => spy.mockRestore());
  return clock;
}

test.each([
  ["does not end a quick shortening", 0.001, true],
  ["ends a slow shortening, and keeps the violation", 20, false],
])("an interrupt %s", async (_, milliseconds, isShortest) => {
  const controller = new AbortController();
  const onDecided = (): void => {
    slowDown(milliseconds);
    controller.abort();
  };
  const { claims } = await checkThenWalk(DEEP, { maxStates: 100_001, signal: controller.signal, onDecided });
  expect(controller.signal.aborted).toBe(true);
  const { states } = present(claims.find(({ name }) => name === "Small")?.trace);
  expect(states.at(-1)?.values[1]).toBe(30);
  expect(states.length === 31).toBe(isShortest);
});

/** Returns the numbers of states before and after a shortening in which each look at the clock takes some time. */
async function lengthsAt(milliseconds: number, limit: "interrupt" | "time" | "none") {
  const controller = new AbortController();
  const clock = slowDown(0);
  const onProgress = (): void => {
    clock.milliseconds = milliseconds;
    if (limit === "interrupt") controller.abort();
  };
  const limits = { runs: 1, steps: 1000, signal: controller.signal, seconds: limit === "time" ? 0.001 : undefined };
  const { status, claims, shortened } = await simulate(DEEP, { ...limits, onProgress });
  expect(status).toBe("fails");
  return { found: present(claims[0]?.trace).states.length, short: shortened?.claims[0]?.trace?.states.length };
}

test.each(["interrupt", "time"] as const)("a simulation keeps the best trace of the grace: %s", async (limit) => {
  const { found, short } = await lengthsAt(3, limit);
  expect(short).toBeGreaterThan(31);
  expect(short).toBeLessThan(found);
});

test("without an interrupt or a time limit, the clock does not change the trace", async () => {
  expect((await lengthsAt(3, "none")).short).toBe(31);
});
