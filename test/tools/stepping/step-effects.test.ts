import { describe, expect, it } from "vitest";
import { formatSpaceTimeSvg } from "../../../src/index.js";
import { wrap } from "../../../src/tools/pictures/text.js";
import { walker } from "./diagram-lines.js";

const philosophers = `spec Dining
var fork: 0..1 -> 0..1? = [f in 0..1: none]
process P(p in 0..1) {
  var meals: 0..1 = 0
  left: when fork[p] == none  fork[p] := p  meals := 1
  right says "takes the other fork": when fork[1 - p] == none and meals == 1  fork[1 - p] := p
}`;

describe("the row of a step", () => {
  it("lists what a step without a sentence assigns", () => {
    const { causal, trace, model } = walker(philosophers)("P(1)", "P(1)");
    expect(causal.events.map(({ effects }) => effects)).toEqual([["fork[1] := 1 (was none)", "meals := 1"], undefined]);
    expect(formatSpaceTimeSvg(trace, model)).toMatch(/fork\[1\]: none → 1;<.*meals: 0 → 1</);
  });

  it("omits messages and derived names, but no choice", () => {
    const { causal } = walker(`spec Votes
type Kind = Ask | Vote
var msgs: set of {kind: Kind, src: 1..2, dst: 1..2} = {}
var term: 1..2 -> 0..2 = [s in 1..2: 0]
var next: 1..2 -> 1..2 -> 0..1 = [s in 1..2: [t in 1..2: 0]]
action Stand(s in {1}) { pick n in {2} { let m = n - 1  term[s] := m  msgs := {{kind: Ask, src: s, dst: 2}} } }
var node: 1..2 -> {up: bool} = [s in 1..2: {up: false}]
action HandleAsk(m in msgs) { msgs := {}  node[2].up := true  term[1] := 0  next[2][1] := 1 }`)("Stand", "HandleAsk");
    expect(causal.events.map(({ label, effects }) => [label, effects])).toEqual([
      ["Stand(1) with n = 2", ["term[1] := 1"]],
      ["HandleAsk", ["node[2].up := true", "term[1] := 0 (was 1)", "next[2][1] := 1"]],
    ]);
  });

  it("joins equal changes, and shortens a long value", () => {
    const { causal } = walker(`spec Large
var seen: set of 1..40 = 1..39
var f: 1..9 -> bool = [k in 1..9: false]
action All { seen := 1..40  f := [k in 1..9: true] }`)("All");
    const effects = causal.events[0]?.effects ?? [];
    expect(effects).toEqual(["seen: + 40", "f[1], f[2], f[3], f[4], f[5], f[6], f[7], f[8], f[9]: false → true"]);
  });

  it.each([
    ["RequestVote term 1, not granted", 115, ["RequestVote", "term 1,", "not granted"]],
    ["root := 3, used := {1, 2, 3}", 150, ["root := 3,", "used := {1, 2, 3}"]],
    ["HandleAppendEntriesResponse(1)", 160, ["HandleAppendEntries", "Response(1)"]],
  ])("wraps %s between its parts", (text, width, lines) => {
    expect(wrap([text], { size: 12, lineHeight: 15, isBold: false }, width).lines).toEqual(lines);
  });
});

describe("a deadlock", () => {
  it("names the condition that blocks each process, and its values", () => {
    const { causal, trace, model } = walker(philosophers)("P(0)", "P(1)");
    expect(causal.waits).toEqual([
      ["waits at right: needs fork[1 - 0] == none and meals == 1, but fork[1 - 0] = 1"],
      ["waits at right: needs fork[1 - 1] == none and meals == 1, but fork[1 - 1] = 0"],
    ]);
    expect(formatSpaceTimeSvg(trace, model).match(/waits at right/g)).toHaveLength(2);
  });

  it("names the arguments of an action", () => {
    const { causal } = walker(`spec Pool
var free: set of 1..2 = 1..2
action Take(p in 1..2) { when p in free  free := free \\ {p} }`)("Take(1)", "Take(2)");
    expect(causal.waits).toEqual([1, 2].map((p) => [`Take(${p}) waits: needs ${p} in free, but free = {}`]));
  });

  it("is not claimed if a step is enabled or the run may stop", () => {
    expect(walker(philosophers)("P(0)").causal.waits).toBeUndefined();
    expect(walker(`${philosophers}\ndone when true`)("P(0)", "P(1)").causal.waits).toBeUndefined();
  });

  it("lists first the actions that get furthest", () => {
    const { causal } = walker(`spec Locks
var held: 1..2 -> bool = [p in 1..2: false]
channel post: 1..2 of bool
action First(p in 1..2) { when not held[p]  held[p] := true }
action Second(p in {1}) { when held[p] and not held[2] }
action Hear(p in {2}) { receive _ from post[p] }`)("First(1)", "First(2)");
    expect(causal.waits).toEqual([
      [
        "Second(1) waits: needs held[1] and not held[2], but held[2] = true",
        "First(1) waits: needs not held[1], but held[1] = true",
      ],
      [
        "First(2) waits: needs not held[2], but held[2] = true",
        "Hear(2) waits: needs to receive _ from post[2], but post[2] = []",
      ],
    ]);
  });
});

it("labels a bare number with its channel", () => {
  const walk = walker(`spec Echo
channel ask of 1..2
channel ack of 1..2
process Client { go: send 2 to ask }
process Server { go: receive n from ask  send n to ack }`);
  expect(walk("Client").causal.arrows.map(({ label }) => label)).toEqual(["ask 2"]);
  expect(walk("Client", "Server").causal.arrows.map(({ label }) => label)).toEqual(["ask 2", "ack 2"]);
});
