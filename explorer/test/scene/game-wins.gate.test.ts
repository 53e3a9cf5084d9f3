import { describe, expect, it } from "vitest";
import { compareExpectations } from "../../../src/check/expectations.js";
import { present } from "../../../src/core/base/present.js";
import { check, compile, createStepper } from "../../../src/index.js";
import { textOf } from "../../../test/support/models.js";
import { checksumsOf } from "../../fingerprints.js";
import { linkTo, readLink, type Snapshot } from "../../page/session/link.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { standingOf } from "../../worker/game/standing.js";
import { runOfGame } from "../../worker/game/written-run.js";
import { replayLink } from "../../worker/walks.js";

const specOf = (text: string, more?: Partial<SpecInput>): SpecInput => ({
  file: "game.steps",
  text,
  model: undefined,
  constants: {},
  ...more,
});

/** Takes the first step whose description contains each of these texts. */
async function play(spec: SpecInput, moves: string): Promise<Walk> {
  const stepper = await stepperOf(spec);
  let walk: Walk = { start: present(stepper.initialStates(1)[0]), steps: [] };
  for (const move of moves.split(", ")) {
    const enabled = stepper.steps(walk.steps.at(-1)?.state ?? walk.start);
    const step = move === "stop" ? move : present(enabled.find(({ description }) => description.includes(move)));
    walk = step === "stop" || !step.state ? { ...walk, end: step } : { ...walk, steps: [...walk.steps, step] };
  }
  return walk;
}

function modelIn(text: string, model: string | undefined) {
  const compiled = compile(text, { model });
  expect(compiled.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return present(compiled.model);
}

/** Returns `fits`, or the line that does not fit with the reason. */
async function follow(text: string): Promise<string> {
  const model = /run game1 in model (\w+)/.exec(text)?.[1];
  const followed = await createStepper(modelIn(text, model)).follow("game1");
  return followed.kind === "fails" ? `${followed.line.text}: ${followed.message}` : JSON.stringify(followed.kind);
}

const FITS = /^"fits"$/;
const counter = (rest: string) =>
  `spec S\nconst Top = 2\nvar x: 0..3 = 0\naction Up { when x < Top  x += 1 }\n${rest}\n`;
const lamp = (look: string) => `spec Lamp
const Top = 2
var on: bool = false
var seen: bool = false
action Flip { on := not on }
action Idle { }
${look} action Look { when on and not seen  seen := true }
property Seen: eventually seen\n`;
const WIRE = `spec Wire
const Top = 2
channel wire of bool max 1, lossy, duplicating
var got: bool = false
fair action Send { send true to wire }
fair action Take { receive _ from wire  got := true }
property Got: eventually got\n`;
const CRASH = `spec C
const Top = 2
var x: 0..1 = 0
process P { a: when x == 1  on crash { x := 1  goto a } }\n`;
const TSO = `spec T
const Top = 2
var x: 0..1 = 0
var y: 0..1 = 0
process P { a: x := 1  assert y == 1 }
model weak { memory tso }\n`;

/** Each has the end of its written run, and what following that run finds. */
const WINS: readonly (readonly [kind: string, text: string, moves: string, end: string, found: RegExp])[] = [
  ["an invariant", counter("invariant Low: x < 2\ndone when true"), "Up, Up", "Up fails Low", FITS],
  ["a step invariant", counter("step invariant Same: x' == x\ndone when true"), "Up", "Up fails Same", FITS],
  ["a deadlock", counter(""), "Up, Up", "Up fails deadlock", FITS],
  ["a deadlock before a crash", CRASH, "crash", "fails deadlock P: a -> a (crash)", FITS],
  ["an assertion", counter("action Test { assert x == 0 }"), "Up, Test", "repaired. Test", /^Test: .*assert/],
  ["an assertion in the first move", counter("action Test { assert x == 1 }"), "Test", "Test", /^Test: .*assert/],
  ["an assertion under `memory`", TSO, "P, P", "", /^P.*assert/],
  [
    "the second of two errors",
    counter("action Set { pick n in 3..5 { x := n } }"),
    "n = 5",
    "Set with n = 5",
    /^Set with n = 5: .* ends in an error/,
  ],
  ["an error in a claim", counter("invariant Odd: 1 div (1 - x) >= 0"), "Up", "fails Odd", /Odd has an error/],
  ["an error in `done when`", counter("done when 1 div (2 - x) == 0"), "Up, Up", "fails deadlock", /has an error/],
  ["a stop", lamp(""), "Flip, stop", "Flip // This state lasts for ever. fails Seen", FITS],
  ["a stop at the start", lamp("fair"), "stop", "{ // This state lasts for ever. fails Seen", FITS],
  ["a stuttering step", lamp("fair"), "Idle", "repeat for ever. Idle fails Seen", FITS],
  ["the end of all steps", counter("done when true\nproperty Full: eventually x == 3"), "Up, Up", "fails Full", FITS],
  [
    "a bad prefix",
    counter("done when true\nproperty Low: always (x == 1 => always x == 1)"),
    "Up, Up",
    "fails Low",
    FITS,
  ],
  ["a loop", lamp("fair"), "Flip, Flip", "{ // The steps from here on repeat for ever. Flip Flip fails Seen", FITS],
  ["a loop with a loss", WIRE, "Send, lose", "lose wire: true fails Got", FITS],
];

describe.each([{}, { Top: "1 + 1" }] as const)("with the constants %j, a win by", (constants) => {
  it.each(WINS)("%s stays one in its link and in its run", async (_, text, moves, end, found) => {
    const spec = specOf(text, { constants });
    const walk = await play(spec, moves);
    const standing = await standingOf({ spec, walk });
    expect(standing.tone).toBe("bad");

    const stored = { ...checksumsOf(walk.start, walk.steps, walk.end), position: walk.steps.length };
    const link = (await readLink(new URL(await linkTo({ spec, walk: stored }, "http://localhost/")).hash)) as Snapshot;
    const { names, ...rest } = present(link.walk);
    const replayed = present(await replayLink({ spec: link.spec, fingerprints: names, ...rest, starts: [] }));
    expect(await standingOf({ spec: link.spec, walk: replayed })).toEqual(standing);

    const run = await runOfGame({ spec, walk });
    expect(run.replace(/\s+/g, " ")).toContain(`${end} }`);
    expect(await follow(text + run)).toMatch(found);
  });
});

describe("the run of a win", () => {
  it.each([
    ["a loop", lamp("fair"), "Flip, Flip", lamp("strongly fair").replace("action Flip", "fair action Flip")],
    ["a stop", lamp(""), "Flip, stop", lamp("fair")],
    ["a stop before an error", lamp(""), "Flip, stop", lamp("fair").replace("seen := true", "assert false")],
  ])("by %s stops fitting if fairness may rule it out", async (_, text, moves, repaired) => {
    const run = await runOfGame({ spec: specOf(text), walk: await play(specOf(text), moves) });
    expect(await follow(repaired + run)).toBe("fails Seen: no fair stop or loop here breaks Seen");
  });

  it("does not break a property by the steps after some state alone", async () => {
    const stepper = await stepperOf(specOf(lamp("")));
    const from = present(stepper.initialStates(1)[0]);
    expect(await stepper.follow({ lines: "fails Seen", from })).toMatchObject({ kind: "fails", reason: "error" });
  });

  it.each([
    ["", "model game1_defaults { }\nmodel game1_model with Top = 3 { fails Low }"],
    ["model small { holds Low  states 3 }\n", "model game1_model like small with Top = 3 { fails Low }"],
  ])("with other constants has a model that expects it, after %j", async (models, written) => {
    const spec = specOf(counter(`invariant Low: x < 3\ndone when true\n${models}`), { constants: { Top: "3" } });
    const text = spec.text + (await runOfGame({ spec, walk: await play(spec, "Up, Up, Up") }));
    expect(text).toContain(`${written}\n\nrun game1 in model game1_model {`);
    expect(await follow(text)).toMatch(FITS);
    expect((await check(modelIn(text, undefined))).status).toBe("holds");
    const model = modelIn(text, "game1_model");
    const outcomes = compareExpectations(await check(model, { continue: true }), present(model.chosen));
    expect(outcomes.map(({ text, passed }) => [text, passed])).toEqual([["fails Low", true]]);
  });

  it("has a third process of the hasty bakery", async () => {
    const spec = specOf(textOf("examples/bakery.steps"), { model: "hasty", constants: { N: "3" } });
    expect(await follow(spec.text + (await runOfGame({ spec, walk: await play(spec, "P(3)") })))).toMatch(FITS);
  });
});
