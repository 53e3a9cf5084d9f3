import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { formatSceneSvg, type Scene } from "../../../../src/tools/pictures/scene/scene.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

const lastOf = ({ frames }: Scene) => present(frames.at(-1));
const cardsOf = (scene: Scene) =>
  lastOf(scene).cards.map(({ title, rows }) => [title, ...rows.map(({ name, text }) => `${name} ${text}`.trim())]);
const namesOf = ({ cards }: Scene) => cards.map(({ name }) => name);
const redOf = ({ cards }: Scene) => cards.flatMap(({ name, isFault }) => (isFault ? name : []));

async function sceneOfTla(body: string) {
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Claim" };
  const text = `---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`;
  return present(await sceneOfFailure(compileTla(text, { name: "M.tla", config })));
}

async function sceneOfFile(path: string, model: string, seed?: number) {
  const text = readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");
  return present(await sceneOfFailure(compile(text, { model }), seed));
}

const post = (more: string, claim = "got[B] == 0") => `
  type P = A | B | C
  var got: P -> 0..1 = [_: 0]
  channel inbox: P of 0..9
  action Tell(p in {A}) { when inbox[B] == [] and got[B] == 0  send 1 to inbox[B] }
  action Hear(p in P) { receive v from inbox[p]  got[p] := v }
  done when true
  invariant Claim: ${claim}
  ${more}`;

describe("one party has one card", () => {
  const ping = (log: string) => `
    var sent: bool = false
    var answered: bool = false
    var steps: 0..3 = 0
    channel there of bool
    channel back of bool
    action Ask { when not sent  sent := true  send true to there  ${log} }
    action Answer { receive _ from there  send true to back  ${log} }
    action Hear { when sent  receive _ from back  answered := true  ${log} }
    invariant Claim: not answered`;

  it.each(["", "steps += 1"])("if its actions share a variable, beside `%s`", async (log) => {
    const scene = await sceneOfSteps(ping(log));
    expect(cardsOf(scene)).toEqual([["Ask/Hear", "sent true", "answered true"], ["Answer"]]);
    expect(scene.letters.map(({ label }) => label)).toEqual(["there: true", "back: true"]);
  });

  it("and its unread mailbox has none", async () => {
    const scene = await sceneOfSteps(ping("").replace("not answered", "back == []"));
    expect(namesOf(scene)).toEqual(["Ask", "Answer"]);
    expect(namesOf(await sceneOfFile("specs/alternating_bit.steps", "no_bit"))).toEqual(["sender", "receiver"]);
  });

  it("in TLA+, under the common word of its actions", async () => {
    const scene = await sceneOfTla(`VARIABLES state, phase, msgs
Init == state = [n \\in {"a"} |-> 0] /\\ phase = 0 /\\ msgs = {}
BossAsk == phase = 0 /\\ phase' = 1 /\\ msgs' = {[type |-> "ask"]} /\\ UNCHANGED state
Reply(n) == [type |-> "ask"] \\in msgs /\\ state' = [state EXCEPT ![n] = 1]
            /\\ msgs' = {[type |-> "yes"]} /\\ UNCHANGED phase
BossEnd == phase = 1 /\\ [type |-> "yes"] \\in msgs /\\ phase' = 2 /\\ UNCHANGED <<state, msgs>>
Next == BossAsk \\/ BossEnd \\/ \\E n \\in {"a"} : Reply(n)
Claim == phase < 2`);
    expect(namesOf(scene)).toEqual(['"a"', "Boss"]);
  });
});

describe("a scene", () => {
  it("does not name the only channel", async () => {
    expect((await sceneOfSteps(post(""))).letters[0]?.label).toBe("1");
  });

  it("gives each actor its part of a set of pairs", async () => {
    const more = `var votes: set of (P, int) = {}
      action Vote(p in P) { when got[p] == 1  votes := votes union {(p, 7)} }`;
    expect(cardsOf(await sceneOfSteps(post(more, "votes == {}")))).toContainEqual(["B", "got 1", "votes {7}"]);
  });

  it.each([
    ["forall p in P: got[B] == 1 => got[p] == 1", ["A", "C"]],
    ["forall p in {B, C}: got[B] == 1 => got[p] == 1", ["C"]],
    ["forall p in P: got[B] == 1 => p != A and 1 div (got[B] - 1) == 0", ["A"]],
  ])("is red for all that break `%s`", async (claim, expected) => {
    expect(redOf(await sceneOfSteps(post("", claim)))).toEqual(expect.arrayContaining(expected));
    expect(redOf(await sceneOfSteps(post("", claim))).includes("A")).toBe(expected.includes("A"));
  });

  it("is red for all that break a claim of TLA+", async () => {
    const scene = await sceneOfTla(`VARIABLES got, msgs
Init == got = [n \\in 1..4 |-> 0] /\\ msgs = {}
Send(n) == n = 1 /\\ got[n] = 0 /\\ msgs' = {[from |-> n, to |-> 2]} /\\ got' = [got EXCEPT ![n] = 1]
Get(n) == \\E m \\in msgs : m.to = n /\\ msgs' = {} /\\ got' = [got EXCEPT ![n] = 1]
Next == \\E n \\in 1..4 : Send(n) \\/ Get(n)
Claim == \\A n \\in 1..4 : got[n] = 0 => got[2] = 0`);
    expect(redOf(scene)).toEqual(["3", "4"]);
  });

  it("has the colours of the diagram", async () => {
    const scene = await sceneOfSteps(post("").replace("A | B | C", "C | A | B"));
    expect(scene.cards.map(({ name, colour }) => `${name} ${colour}`)).toEqual(["C 2", "A 0", "B 1"]);
  });
});

describe("a traitor", () => {
  it.each([
    ["const Traitors: set of P = {A}", "A · traitor"],
    ["var byzantine: P -> bool = [A: true, _: false]", "A · byzantine"],
    ["var faultyNode: P = A", "A · faulty"],
    ['show role(p in P) says "liar" if p == A', "A · liar"],
  ])("stands out by `%s`", async (more, title) => {
    const scene = await sceneOfSteps(post(more));
    expect(cardsOf(scene)[0]).toEqual([title, "got 0"]);
    expect(lastOf(scene).shared).toEqual([]);
    expect(formatSceneSvg(scene).match(/class="actor traitor"/g)).toHaveLength(1);
  });

  it.each([
    "const NonFaulty: set of P = {A}",
    "var suspectedTraitors: set of P = {A}",
    'show role(p in P) says "no traitor"',
  ])("is not guessed from `%s`", async (more) => {
    expect(lastOf(await sceneOfSteps(post(more))).traitors).toEqual([]);
  });

  it("sends the lie that a loyal node's step takes", async () => {
    const { letters, frames } = await sceneOfFile("specs/byzantine/bracha.steps", "credulous");
    const last = letters.filter(({ end }) => end === frames.length - 1);
    expect(last.map(({ from, to, label }) => `${from} ${to} ${label}`)).toContain("Node#1 Node#3 Ready blue");
  });
});

describe("a cut", () => {
  it.each([
    ["var cut: set of set of P = {{A, C}}", ["A,C"]],
    ["var isCut: (P, P) -> bool = [(C, A): true, _: false]", ["A,C"]],
    ["var isolated: set of P = {C}", ["A,C", "B,C"]],
    ["var partitions: set of set of P = {{A, B}, {C}}", ["A,C", "B,C"]],
    ['show link(p in P) says "cannot reach C" if p == A', ["A,C"]],
    ["var shortcut: set of set of P = {{A, C}}", []],
    // The message from A to B crosses it.
    ["var cut: set of set of P = {{A, B}}", []],
  ])("follows from `%s`", async (more, expected) => {
    expect(lastOf(await sceneOfSteps(post(more))).cuts.map(String)).toEqual(expected);
  });

  it("appears when a link goes down", async () => {
    const more = `var link: P -> P -> bool = [_: [_: true]]
      action Break { when got[B] == 1  link[A][C] := false  link[C][A] := false }`;
    const { frames } = await sceneOfSteps(post(more, "link[A][C]"));
    expect(frames.map(({ cuts }) => cuts.join())).toEqual(["", "", "", "A,C"]);
  });

  it("is drawn, and each fact stands once", async () => {
    const scene = await sceneOfFile("examples/partial_cut.steps", "cut", 1);
    expect(cardsOf(scene)[0]).toEqual(["West", "term 3", ""]);
    expect(formatSceneSvg(scene).match(/>[^<]*\bcut\b[^<]*<\/text/g)).toEqual([">✗ cut</text"]);
  });

  it("takes the place of the card of a road", async () => {
    const scene = await sceneOfFile("examples/cap.steps", "answers");
    expect(namesOf(scene)).toEqual(["Constantinople", "Syracuse"]);
    expect(lastOf(scene).cuts).toEqual([namesOf(scene)]);
  });
});

it("narrates the loss of the last letter", async () => {
  const scene = await sceneOfFile("examples/last_letter.steps", "caught");
  expect(lastOf(scene).caption).toBe("“Letter number 3” is lost on its way to Harald");
});

it("draws the voting rounds", async () => {
  const scene = await sceneOfFile("specs/rounds_as_told.steps", "seven_false_commander");
  expect(scene.cards).toHaveLength(7);
  expect(lastOf(scene).traitors.map(({ name }) => name)).toEqual(["general 0", "general 6"]);
});
