import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { detailOf, stateFingerprint, stepFingerprint } from "../../fingerprints.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { passTime } from "../../worker/game/pass-time.js";
import { standingOf } from "../../worker/game/standing.js";
import { turnAfter } from "../../worker/game.js";
import { sceneOfWalk } from "../../worker/scene.js";
import { replayLink, replayTrace } from "../../worker/walks.js";
import { specIn } from "./game-specs.js";

const text = `spec Timer
var next: time = now + 5
var rung: bool = false
channel bell of bool, delay 2
action Ring within 3 { when now >= next  next := now + 5  send true to bell }
action Hear { receive _ from bell }
property Rung: eventually rung`;
const specOf = (text: string): SpecInput => ({ file: "timer.steps", text, model: undefined, constants: {} });
const spec = specOf(text);
const play = (...moves: readonly string[]) => playIn(spec, ...moves);

/** `wait` lets time pass. Of the steps of an actor, the last is taken. */
async function playIn(spec: SpecInput, ...moves: readonly string[]): Promise<Walk> {
  const stepper = await stepperOf(spec);
  const start = present(stepper.initialStates()[0]);
  const steps: Walk["steps"][number][] = [];
  for (const move of moves) {
    const state = steps.at(-1)?.state ?? start;
    const named = stepper
      .steps(state)
      .filter(({ actor }) => actor === move)
      .slice(-1);
    steps.push(...(move === "wait" ? await passTime({ spec, state }) : named));
  }
  return { start, steps };
}

it("one click lets time pass until a step is enabled, or no tick can pass", async () => {
  expect((await play("wait")).steps).toHaveLength(5);
  expect((await play("wait", "wait")).steps).toHaveLength(8);
  expect((await turnAfter({ spec, walk: await play("wait") })).moves.map((each) => each.text)).toEqual([
    "Ring",
    "1 tick passes",
  ]);
});

it("time stops at the only moment that wins the lease", async () => {
  const lease = specIn("specs/time/lease.steps", "faulty");
  const moves = ["C(1)", "Serve", "C(1)", "wait", "wait", "C(2)", "Serve", "C(2)"];
  const walk = await playIn(lease, ...moves);
  expect(walk.steps.at(-1)?.state?.values[0]).toBe(10);
  expect((await standingOf({ spec: lease, walk })).text).toContain("You broke OneLeader");
});

it.each([
  ["now >= since + 4", [4]],
  ["now > since + 4", [5]],
  ["now - since == 4", [4, 5]],
  ["now - since >= 3 and since + 7 > now", [3, 7]],
])("time stops where `%s` changes, in a step that is not enabled and in a claim", async (condition, stops) => {
  for (const use of [`action Use { when on and ${condition} }`, `invariant I: on => ${condition}`]) {
    const own = specOf(`spec S  var since: time = now  var on: bool = false  action On { on := true }\n${use}`);
    const walks = await Promise.all(stops.map((_, at) => playIn(own, ...Array(at + 1).fill("wait"))));
    expect(walks.map(({ steps }) => steps.length)).toEqual(stops);
  }
});

it.each([
  ["now >= since + ttl", [4]],
  ["now - since == ttl", [4, 5]],
  ["now - since >= ttl and since + ttl + 2 > now", [4, 6]],
  ["now >= since + 2 * i", [2, 4]],
  ["isOver(ttl - i)", [2, 3]],
  ["max(since + 4, now - 1) < now", [5]],
  ["min(now - since, 9) >= 4", [4]],
])("time stops where `%s` changes, although its duration is no constant", async (condition, stops) => {
  const uses = [
    `action Use(i in 1..2) { when on and ${condition} }`,
    `action Use(i in 1..2) { when on  let own = ttl  when ${condition.replaceAll("ttl", "own")} }`,
    `def may(i) = on and ${condition}  action Use(j in 1..2) { when may(j) }`,
    `property L: forall i in 1..2: always eventually (on and ${condition})`,
    `process P(i in 1..2) { a: when on  b: if ${condition} { on := false } }`,
    `invariant I: forall i in 1..2: on => ${condition}`,
  ];
  for (const use of uses) {
    const own = specOf(`spec S  var since: time = now  var on: bool = false  var ttl: 3..9 = 4
      def isOver(d) = now >= since + d
      action On { on := true  ttl := 9 }\n${use}`);
    const walks = await Promise.all(stops.map((_, at) => playIn(own, ...Array(at + 1).fill("wait"))));
    expect
      .soft(
        walks.map(({ steps }) => steps.length),
        use,
      )
      .toEqual(stops);
  }
});

it.each([
  ["receive d from wire  when now >= since + d", 1],
  ["receive d from wire  let age = now - since  when age >= d", 1],
  ["receive d from wire  let ends = since + d  when now >= ends", 1],
  ["receive d from wire  when isOver(d)", 1],
  ["receive d from wire  when exists k in 2..d: now >= since + k", 1],
  ["pick d in 2..6 { when now >= since + d }", 1],
  ["pick d in 2..6 when now == since + d { skip }", 1],
  ["pick is_ in bool { when now >= (if is_ then since + 2 else since + 6) }", 1],
  ["receive t from stamps  let oldest = now - ttl  when t <= oldest", 1],
  ["for d in 2..6 { if now >= since + d { on := false } }", 1],
  ["receive t from stamps  when now - t >= 9 and now >= since + 4", 4],
  ["receive d from wire  when d > 2 and now >= since + 4  since := now + d", 4],
])("time stops at each tick only if a duration is unknown: %s", async (body, ticks) => {
  const own = specOf(`spec S  var since: time = now  var on: bool = false  var ttl: 3..9 = 4
    channel wire of 2..6  channel stamps of time
    def isOver(d) = now >= since + d
    action On { when not on  on := true  ttl := 9  send 3 to wire  send since to stamps }
    action Use { when on  ${body} }`);
  expect((await playIn(own, "wait")).steps).toHaveLength(ticks);
});

it.each(globSync("specs/time/*.steps"))("time passes in the states of a game of %s", async (file) => {
  const own = { ...specIn(file, ""), model: undefined };
  const stepper = await stepperOf(own);
  let state = stepper.initialStates()[0];
  for (let move = 0; move < 20 && state !== undefined; move++) {
    const steps = stepper.steps(state);
    const ticks = await passTime({ spec: own, state });
    expect(ticks.length > 0).toBe(steps.some(({ step }) => step.isTick));
    state = steps[(move * move) % steps.length]?.state;
  }
});

it.each([
  ["", ""],
  ["wait wait", "Time cannot pass: a step of Ring is due."],
  ["wait Ring wait", "Time cannot pass: a message for Hear is due."],
])("after `%s`, the game says why no tick can pass", async (moves, reason) => {
  const walk = await play(...moves.split(" "));
  expect((await turnAfter({ spec, walk })).standstill).toBe(reason);
});

it("a scene compares with the state before all the ticks of its caption", async () => {
  const lease = specIn("specs/time/lease.steps", "faulty");
  const walk = await playIn(lease, "C(1)", "Serve", "C(1)", "wait");
  const scene = await sceneOfWalk({ spec: lease, walk, order: undefined });
  expect(scene?.frames.at(-1)).toMatchObject({ caption: "5 ticks pass: now = 5", previous: 3, state: 8 });
});

it("a loop wins, although `now` rises", async () => {
  const walk = await play("wait", "Ring", "Hear", "wait");
  expect((await standingOf({ spec, walk })).text).toMatch(/You broke Rung: moves 6 to 12 repeat for ever/);
});

it("a counterexample and a link are replayed", async () => {
  const { claims } = await check((await stepperOf(spec)).model, { engine: "reference" });
  const trace = present(claims.find(({ name }) => name === "Rung")?.trace);
  const { start, steps, back } = await replayTrace({ spec, trace });
  expect([steps.length, back?.to]).toEqual([trace.states.length - 1, trace.loop?.start]);
  const fingerprints = [stateFingerprint(start), ...steps.map((step) => stepFingerprint(step))];
  const details = [{ state: start }, ...steps].map(detailOf);
  expect((await replayLink({ spec, fingerprints, details, starts: [] }))?.steps).toEqual(steps);
});
