import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { hintOf } from "../../game/hint.js";
import type { LastMove, SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { describeState } from "../../worker/describe-state.js";
import { standingOf } from "../../worker/game/standing.js";
import { runOfGame } from "../../worker/game/written-run.js";
import { forcedSteps, turnAfter } from "../../worker/game.js";
import { sceneOfWalk } from "../../worker/scene.js";
import { specIn } from "./game-specs.js";

const specOf = (text: string, model?: string): SpecInput => ({ file: "game.steps", text, model, constants: {} });
const example = (name: string, model: string) =>
  specOf(readFileSync(new URL(`../../../examples/${name}.steps`, import.meta.url), "utf8"), model);

/** Takes the first step whose description contains each of these texts. */
async function play(spec: SpecInput, moves: readonly string[], start = "true") {
  const stepper = await stepperOf(spec);
  const fits = (state: Walk["start"]) => JSON.stringify(stepper.evaluate(state, start)).includes('"value":true');
  const starts = stepper.initialStates();
  let walk: Walk = { start: present(starts.find(fits) ?? starts[0]), steps: [] };
  let last: LastMove | undefined;
  for (const move of moves) {
    const enabled = stepper.steps(walk.steps.at(-1)?.state ?? walk.start);
    const step = move === "stop" ? move : present(enabled.find(({ description }) => description.includes(move)));
    if (step === "stop" || step.state === undefined) last = step;
    else walk = { ...walk, steps: [...walk.steps, step] };
  }
  return { spec, walk: { ...walk, end: last } };
}

async function barAfter(spec: SpecInput, ...moves: readonly string[]): Promise<string> {
  const { tone, text } = await standingOf(await play(spec, moves));
  return `${tone || "plain"}: ${text}`;
}

const lamp = (fairness: string, guard = "true") =>
  specOf(`spec Lamp
var on: bool = false
var seen: bool = false
action Flip { on := not on }
action Idle { }
${fairness} action Look { when not seen and ${guard}  seen := true }
property Seen: eventually seen`);

describe("the standing of a game", () => {
  it("states the goal, and is won by the counterexample of CAP", async () => {
    const spec = example("cap", "waits");
    const { goals } = await standingOf(await play(spec, []));
    expect(goals).toEqual([{ name: "Available", words: "A write is eventually answered." }]);
    expect(await barAfter(spec, "Write")).toMatch(/^plain: Available is undecided/);
    expect(await barAfter(spec, "Write", "Cut")).toMatch(/^bad: ✗ You broke Available: nothing more can happen/);
    expect(await barAfter(spec, "Write", "stop")).toBe(
      "plain: No win if you stop for ever: fairness demands Store(Syracuse).",
    );
    expect(await barAfter(spec, "Cut")).not.toMatch(/^(good|bad)/);
    expect(await barAfter(spec, "Write", "Store", "Answer", "Read", "Cut")).toMatch(/^good: ✓ Available held/);
  });

  it.each([
    [2000, 1999, /^✗ You broke Low/],
    [2000, -1, /^This game does not begin in an initial state/],
    [200_000, -1, /^This game is not known to begin in an initial state/],
  ])("among %i initial states, checks a start with %i", async (count, value, expected) => {
    const spec = specOf(`spec S  var n: int in 1..${count}  var up: bool = false
      action Go { up := true }  invariant Low: not up`);
    const stepper = await stepperOf(spec);
    const start = { ...present(stepper.initialStates(1)[0]), values: [value, false] };
    expect((await standingOf({ spec, walk: { start, steps: stepper.steps(start) } })).text).toMatch(expected);
  });

  it("goes on where only a crash is enabled", async () => {
    const spec = specOf(`spec K  var up: bool = true  done when true  property Stable: eventually always up
fair process S { boot: up := true  serve: when false  on crash { up := false  goto boot } }`);
    expect(await barAfter(spec, "boot")).toMatch(/^plain: Stable is undecided/);
    expect(await barAfter(spec, "boot", "crash", "boot")).toMatch(/^bad: .*Stable: moves 2 to 3 repeat/);
  });

  it("is not won by a stop before a fair step with an error", async () => {
    const spec = specOf(`spec E  var x: 0..5 = 0  action Up { when x < 2  x += 1 }
fair action Boom { when x == 0  x := 9 div x }  property L: eventually x == 2`);
    expect(await barAfter(spec, "stop")).toMatch(/^plain: A step has an error here/);
  });

  it("names a constraint that the game has left", async () => {
    const spec = specOf("spec C  var x: int = 0  action Up { x += 1 }  constraint B: x < 2  invariant I: x < 3");
    expect(await barAfter(spec, "Up", "Up", "Up")).toBe("bad: ✗ You broke I with move 3, beyond the constraint B.");
  });

  it("checks a loop with its fairness", async () => {
    const [won, unfair] = [/^bad: .*Seen: moves 1 to 2 repeat/, /^plain: No win.*demands Look/];
    expect(await barAfter(lamp(""), "Flip", "Flip")).toMatch(won);
    expect(await barAfter(lamp(""), "Idle")).toMatch(/^bad: .*move 1 repeats/);
    expect(await barAfter(lamp(""), "stop")).toMatch(/^bad/);
    expect(await barAfter(lamp("fair"), "Flip", "Flip")).toMatch(unfair);
    expect(await barAfter(lamp("fair"), "Idle")).toMatch(unfair);
    expect(await barAfter(lamp("fair", "on"), "Flip", "Flip")).toMatch(won);
    expect(await barAfter(lamp("strongly fair", "on"), "Flip", "Flip")).toMatch(unfair);
    expect(await barAfter(lamp("fair"), "Look", "Flip", "Flip")).toBe("plain: Seen survives this loop.");
  });

  it("checks the fairness of a TLA+ module", async () => {
    const moduleWith = (fairness: string): SpecInput => ({
      ...specOf(
        `---- MODULE Lamp ----
VARIABLES on, seen
Flip == on' = ~on /\\ UNCHANGED seen
Look == on /\\ seen' = TRUE /\\ UNCHANGED on
Spec == on = FALSE /\\ seen = FALSE /\\ [][Flip \\/ Look]_<<on, seen>> /\\ ${fairness}_<<on, seen>>(Look)
Seen == <>seen
====`,
        "Lamp.cfg",
      ),
      file: "Lamp.tla",
      files: { "Lamp.cfg": "SPECIFICATION Spec PROPERTY Seen" },
    });
    expect(await barAfter(moduleWith("WF"), "Flip", "Flip")).toMatch(/^bad: ✗ You broke Seen/);
    expect(await barAfter(moduleWith("WF"), "Flip", "stop")).toMatch(/^plain: No win.*Look/);
    expect(await barAfter(moduleWith("SF"), "Flip", "Flip")).toMatch(/^plain: No win.*Look/);
  });

  it("does not let a fair channel lose a message for ever", async () => {
    const spec = specOf(`spec Retry
channel mail of 1..1 max 1, fair lossy
var got: bool = false
fair action Send { when mail == []  send 1 to mail }
fair action Take { receive m from mail  got := true }
property Got: eventually got`);
    expect(await barAfter(spec, "Send", "lose")).toMatch(/^plain: No win.*the delivery of 1 in mail/);
  });

  const counter = (rest: string) => specOf(`spec Count\nvar x: 0..2 = 0\naction Up { x += 1 }\n${rest}`);

  it("is won by an assertion or an error", async () => {
    expect(await barAfter(counter("action Test { assert x == 1 }"), "Test")).toMatch(
      /^bad: ✗ You broke the assertion in line 4 with move 1/,
    );
    expect(await barAfter(counter(""), "Up", "Up", "Up")).toMatch(/^bad: ✗ You caused an error in line 3 with move 3/);
  });

  it("remembers a violation after the claim has recovered", async () => {
    expect(await barAfter(counter("invariant I: x > 0"), "Up")).toBe("bad: ✗ The first state breaks I.");
    expect(await barAfter(counter("invariant I: 2 div x > 0"), "Up")).toMatch(/^bad: ✗ An error leaves I/);
    expect(await barAfter(counter("property P: always x != 1"), "Up", "Up")).toMatch(/^bad: ✗ You broke P/);
  });

  it("is not green about a claim that only a check decides", async () => {
    const spec = counter("invariant I: x < 9\nalways possible Back: x == 0");
    expect(await barAfter(spec, "Up")).toBe("plain: I holds so far. Back needs a check.");
  });
});

describe("a claim that reads more than the variables", () => {
  const early = (config: string) => specIn("explorer/test/scene/specs/Early.tla", config);

  it.each(["Short", "NotEarly", "Traced"])("needs a check: %s", async (name) => {
    const game = await play(early(`INIT Init NEXT Next INVARIANT ${name}`), ["Send", "Read"]);
    expect(await standingOf(game)).toMatchObject({ goals: [], tone: "", text: `${name} needs a check.` });
  });

  it("is not shown as violated by a state that has lost its level", async () => {
    const { spec, walk } = structuredClone(await play(early("INIT Init NEXT Next INVARIANT NotEarly"), ["Send"]));
    const read = present((await turnAfter({ spec, walk })).moves[0]).step;
    expect(read).toMatchObject({ actor: "Read", breaks: [] });
    const view = await describeState({ spec, state: structuredClone(present(read.state)), step: read });
    expect(view.claims).toEqual([]);
  });

  it("leaves the other claims to the game", async () => {
    const spec = early("INIT Init NEXT Next INVARIANTS NotEarly Deaf");
    expect(await barAfter(spec, "Send")).toBe("plain: Deaf holds so far. NotEarly needs a check.");
    expect(await barAfter(spec, "Send", "Read")).toBe("bad: ✗ You broke Deaf with move 2.");
  });

  it("decides nothing if the steps do so too", async () => {
    expect(await barAfter(early("INIT Init NEXT Timed INVARIANT Deaf"))).toMatch(/^plain: The steps .* needs a check/);
  });

  it.each(["CONSTRAINT Young", "ACTION_CONSTRAINT Silent"])("is named as a bound: %s", async (line) => {
    const spec = early(`INIT Init NEXT Next INVARIANT Deaf ${line}`);
    const name = line.split(" ")[1];
    expect(await barAfter(spec, "Send", "Read")).toBe(
      `bad: ✗ You broke Deaf with move 2, beyond the constraint ${name}.`,
    );
  });
});

describe("moves that lead to the same state", () => {
  it("differ for a fair channel", async () => {
    const spec = specIn("explorer/test/scene/specs/retry.steps", "once");
    const stepper = await stepperOf(spec);
    const { walk } = await play(spec, ["Send", "Reply", "lose", "Send"]);
    const now = present(walk.steps.at(-1)?.state);
    const loss = present(stepper.steps(now).find(({ step }) => step.kind === "lose"));
    const twins = stepper.steps(now).filter(({ state }) => JSON.stringify(state) === JSON.stringify(loss.state));
    const textAfter = async (step: typeof loss) =>
      (await standingOf({ spec, walk: { ...walk, steps: [...walk.steps, step] } })).text;
    expect(await textAfter(loss)).toMatch(/^No win .* fairness demands .*the delivery of Ask/);
    expect(await textAfter(present(twins.find((each) => each !== loss)))).toMatch(/^✗ You broke Answered/);
  });

  it.each(["fair", "strongly fair"])("differ for a %s action", async (fairness) => {
    const spec = specOf(`spec Twins  var on: bool = false  property Never: eventually false
action Flip { on := not on }  ${fairness} action Turn { on := not on }`);
    expect(await barAfter(spec, "Flip", "Flip")).toBe(
      "plain: No win if moves 1 to 2 repeat for ever: fairness demands Turn in the loop.",
    );
    expect(await barAfter(spec, "Flip", "Turn")).toBe(
      "bad: ✗ You broke Never: moves 1 to 2 repeat for ever, and that is fair.",
    );
  });

  it("receive a message only if the player takes the stuttering step", async () => {
    const spec = specOf(`spec Deaf  channel mail of 1..1 max 1, fair lossy  property Never: eventually false
fair action Send { when mail == []  send 1 to mail }  action Bounce { receive m from mail  send m to mail }`);
    expect(await barAfter(spec, "Send", "lose")).toMatch(/^plain: No win.*the delivery of 1/);
    expect(await barAfter(spec, "Send", "Bounce", "lose")).toMatch(/^bad: .*moves 1 to 3 repeat/);
  });

  it("are one step in TLA+, and the win says so", async () => {
    const spec = specIn("explorer/test/scene/specs/Twins.tla", "SPECIFICATION Spec PROPERTY Settles");
    expect(await barAfter(spec, "Flip", "Flip")).toMatch(/^bad: .* Move 1 also counts as Turn, with the same effect/);
  });
});

describe("a claim that the model omits", () => {
  const masked = specIn("explorer/test/scene/specs/masked.steps", "lost");

  it("is only a note", async () => {
    expect(await barAfter(masked, "Send")).toMatch(/^plain: Served is undecided.* Quiet is broken, but is no goal/);
    expect(await barAfter(masked, "Send", "lose")).toMatch(/^bad: ✗ You broke Served: nothing more can happen/);
    expect(await barAfter({ ...masked, allClaims: true }, "Send")).toBe("bad: ✗ You broke Quiet with move 1.");
  });

  it("is not the ending of the scene", async () => {
    const { walk } = await play(masked, ["Send"]);
    const endingOf = async (isPlaying: boolean) =>
      JSON.stringify((await sceneOfWalk({ spec: masked, walk, order: undefined, isPlaying }))?.ending ?? "");
    expect(await endingOf(false)).toContain("Quiet");
    expect(await endingOf(true)).not.toContain("Quiet");
  });

  it("does not stop the skipping of forced steps", async () => {
    const text = `spec Up  var x: 0..5 = 0  action Up { when x < 5  x += 1 }
invariant Low: x < 1  invariant Middle: x < 3  model m { fails Middle }`;
    expect(await forcedSteps(await play(specOf(text), []))).toHaveLength(3);
  });
});

describe("a game of shared memory", () => {
  const turns = (keys: string) => [...keys.replaceAll(" ", "")].map((key) => `P(${key}):`);
  const dijkstra = async (model: string, moves: readonly string[]) =>
    (await standingOf(await play(example("dijkstra", model), moves, "k == 2"))).text;
  const STARVING = turns("11 11 2 11 222222");

  it("leads to the loop in which a process starves", async () => {
    expect(await dijkstra("starves", [])).toContain("close a loop by returning to an earlier state");
    expect(await dijkstra("starves", turns("1 2222222"))).toBe(
      "No win if moves 2 to 8 repeat for ever: fairness demands a step of P(1) in the loop.",
    );
    expect(await dijkstra("starves", turns("2 1 1111"))).toMatch(/demands a step of P\(2\) in the loop/);
    expect(await dijkstra("starves", turns("1 2222222 2 1111"))).toMatch(/^✗ You broke NoStarvation/);
    expect(await dijkstra("starves", STARVING)).toBe(
      "✗ You broke NoStarvation for P(1): moves 3 to 13 repeat for ever, and that is fair.",
    );
    expect(await dijkstra("paper", STARVING)).toMatch(/Progress survives this loop. NoStarvation is broken, but/);
  });

  it("breaks the bakery on x86, and not with sequential memory", async () => {
    expect(await barAfter(example("bakery", "x86"), ...turns("111111 222222"))).toBe(
      "bad: ✗ You broke MutualExclusion with move 12.",
    );
    expect(await barAfter(example("bakery", "paper"), ...turns("111111 22222"))).toMatch(
      /^plain: MutualExclusion holds/,
    );
  });

  it("demands that a write leaves its buffer", async () => {
    const spec = specIn("explorer/test/scene/specs/handover.steps", "x86");
    expect(await barAfter(spec, "Writer", "stop")).toMatch(/^plain: No win.* a write from the buffer of Writer\.$/);
  });

  it("names the bound of the buffers that a win has left", async () => {
    expect(await barAfter(example("bakery", "x86"), ...turns("11111111 111111 222222"))).toBe(
      "bad: ✗ You broke MutualExclusion with move 20, beyond the constraint memory tso max 6.",
    );
  });

  it("is won by an assertion, and by a deadlock once the buffers are empty", async () => {
    const spec = specIn("explorer/test/scene/specs/flags.steps", "x86");
    expect(await barAfter(spec, ...turns("00 11 0"))).toMatch(/^bad: ✗ You broke the assertion in line 7 with move 5/);
    expect(await barAfter(spec, ...turns("01"), "flush")).not.toMatch(/^bad/);
    expect(await barAfter(spec, ...turns("01"), "flush", "flush")).toMatch(/^bad: ✗ Deadlock/);
  });

  it("is over when all processes of PlusCal are done", async () => {
    const once = (name: string) => specIn("explorer/test/scene/specs/Once.tla", `SPECIFICATION Spec PROPERTY ${name}`);
    expect(await barAfter(once("Both"), "add")).toMatch(/^plain: Both is undecided/);
    expect(await barAfter(once("Both"), "add", "add")).toBe("good: ✓ Both held.");
    expect(await barAfter(once("Each"), "add", "add")).toMatch(/^bad: ✗ You broke Each for n = 3: nothing more/);
    expect(await forcedSteps(await play(once("Both"), ["add"]))).toHaveLength(1);
    expect((await turnAfter(await play(once("Both"), ["add", "add"]))).moves).toEqual([]);
  });

  it("says that a step without a change does not count for fairness", async () => {
    const spec = specOf(`spec S  var on: bool = false  property Never: eventually false
fair process P(i in 1..2) { go: either again { goto go } or flip { on := not on  goto go } }`);
    expect(await barAfter(spec, "again")).toMatch(/a step of P\(1\).* Move 1 changes nothing, so it does not count\.$/);
    expect(await barAfter(spec, "flip", "again", "flip")).toMatch(/demands a step of P\(2\) in the loop\.$/);
  });

  it("names the process of PlusCal that fairness demands", async () => {
    const spec = specIn("explorer/test/scene/specs/Spin.tla", "SPECIFICATION Spec PROPERTY Served");
    expect(await barAfter(spec, "take", "give")).toMatch(/^plain: No win.* demands a step of Clock in the loop/);
  });
});

describe("the hint of a game", () => {
  async function hintAfter(spec: SpecInput, ...moves: readonly string[]): Promise<string> {
    const game = await play(spec, moves);
    return hintOf(game.walk, await turnAfter(game));
  }

  it("names the store buffers until a write has left one", async () => {
    const [spec, moves] = [example("bakery", "x86"), ["P(1):", "P(1):", "P(1):"]];
    expect(await hintAfter(spec)).toBe("Click a card to take its step.");
    expect(await hintAfter(spec, ...moves)).toBe("Click a card, or a store buffer to let a write out.");
    expect(await hintAfter(spec, ...moves, "flush")).toBe("");
  });

  it("leads to the other starts, if there are any", async () => {
    const from = (start: string) =>
      specOf(`spec S  var n: 0..1 = ${start}  var up: bool = false  action Go { when not up  up := true }`);
    expect(await hintAfter(from("any"))).toMatch(/^The start is part of the puzzle/);
    expect(await hintAfter(from("any"), "Go")).toBe("The run is over. Try another start: press New game.");
    expect(await hintAfter(from("0"))).toBe("Click a card to take its step.");
    expect(await hintAfter(from("0"), "Go")).toBe("The run is over.");
  });
});

describe("the switches of a move", () => {
  async function switchesAfter(spec: SpecInput, moves: readonly string[], start?: string) {
    const turn = await turnAfter(await play(spec, moves, start));
    return turn.moves.flatMap(
      ({ switched }) => switched?.settings.map((each) => `${each.listener} ${each.value}`).join() ?? [],
    );
  }

  it("has one for each receiver of a message, or each owner of a cell", async () => {
    const four = await switchesAfter(example("byzantine", "paper"), [], "traitor == Romanos");
    expect(four).toHaveLength(8);
    expect(four).toContain("John attack,Michael retreat,Zoe attack");
    const seven = await switchesAfter(example("seven_generals", "one_round"), [], "traitors == {0, 6}");
    expect(seven).toHaveLength(32);
    expect(seven).toContain("1 attack,2 retreat,3 attack,4 attack,5 retreat");
  });

  it("has none for choices that depend on each other", async () => {
    const spec = specOf(`spec Both
var told: 1..2 -> 0..2 = [_: 0]
action Tell { pick v in 1..2 { told[1] := v  told[2] := v } }`);
    expect(await switchesAfter(spec, [])).toEqual([]);
  });
});

describe("a loop whose tickets grow", () => {
  const path = new URL("../../../test/features/endless/stamps/rising/hangs/bakery_newest.steps", import.meta.url);
  const bakery = specOf(readFileSync(path, "utf8"));
  const round = ["P(2): draw", "P(2): wait", "P(2): cs", "P(3): draw", "P(3): wait", "P(3): cs"];

  it("wins once the starved ticket is far behind, and can be written as a run", async () => {
    const first = ["P(1): draw", ...round];
    expect(await barAfter(bakery, ...first)).toMatch(/^plain: Served is undecided/);
    expect(await barAfter(bakery, ...first, ...round)).toBe(
      "plain: You win if moves 8 to 13 repeat for ever. But their numbers (number[2]: 2 → 4, number[3]: 3 → 5) " +
        "are still close to others, so the next round may differ. Play it to find out.",
    );
    const game = await play(bakery, [...first, ...round, ...round]);
    expect((await standingOf(game)).text).toBe(
      "✗ You broke Served for P(1): moves 14 to 19 repeat for ever, each round raises number[2] and number[3] by 2, " +
        "and that is fair.",
    );
    const text = `${bakery.text}\n${await runOfGame(game)}`;
    const stepper = await stepperOf(specOf(text));
    expect((await stepper.follow("game1")).kind).toEqual("fits");
  });

  it("does not win if it is unfair, or if a number catches up", async () => {
    const alone = round.slice(0, 3);
    expect(await barAfter(bakery, "P(1): draw", ...alone, ...alone, ...alone, ...alone)).toMatch(
      /^plain: No win if moves 11 to 13 repeat for ever: fairness demands a step of P\(3\)/,
    );
    const reader = specOf(`spec Reader  var written: int = 50  var read: int = 0
      fair action Read { when read < written  read += 1 }  property Done: eventually read == written`);
    expect(await barAfter(reader, ...Array(9).fill("Read"))).toMatch(/^plain: Done is undecided/);
  });
});
