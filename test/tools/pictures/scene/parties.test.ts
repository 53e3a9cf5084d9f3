import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { sceneOf } from "../../../../src/tools/pictures/scene/scene.js";
import { walker } from "../../stepping/diagram-lines.js";

function partiesOf(text: string, ...steps: string[]) {
  const { trace, model, causal } = walker(`spec S\n${text}`)(...steps);
  expect(sceneOf(trace, model)?.cards.map(({ name }) => name)).toEqual(causal.columns);
  return causal.columns;
}

const POST = `var asked: int = 0  var made: int = 0
channel out of bool  channel back of bool
action Ask { asked += 1  send true to out }
action Work { receive _ from out  made += 1  send true to back }
action Hear { receive _ from back  asked -= 1 }`;

it("an unread mailbox belongs to the participant of the action that reads it", () => {
  expect(partiesOf(POST, "Ask", "Work")).toEqual(["Ask", "Work"]);
  const named = `${POST}\nnarration { Ask by "Ann"  Hear by "Ann"  Work by "Bob" }`;
  expect(partiesOf(named, "Ask", "Work")).toEqual(["Ann", "Bob"]);
  expect(partiesOf(named, "Ask")).toEqual(["Ann", "Bob"]);
});

it("a mailbox with two readers stays a party", () => {
  const text = `${POST}\naction Spy { receive _ from back }\nnarration { Hear by "Ann"  Spy by "Eve" }`;
  const { trace, model, causal } = walker(`spec S\n${text}`)("Ask", "Work");
  expect(causal.columns).toEqual(["Ask", "Work", "back"]);
  expect(sceneOf(trace, model)?.cards.map(({ name }) => name)).toEqual(["Ask", "Work", "Eve", "Ann", "back"]);
});

it("an action for a part of the nodes, or for the mailbox of one, is a step of that node", () => {
  const text = `type Node = 1..3  type Reader = 2..3
channel inbox: Node of bool
var acks: int = 0
action Write { acks := 0  send true to inbox[2] }
action Echo(p in Node) { receive _ from inbox[p]  send true to inbox[1] }
action OnAck { receive _ from inbox[1]  acks += 1 }
action Read(p in Reader) { send true to inbox[1] }
action OnValue(p in Reader) { receive _ from inbox[p] }`;
  const { actors } = walker(`spec S\n${text}`)("Write", "Echo(2)", "OnAck", "Read(3)", "Echo(1)");
  expect(actors).toEqual(["Node(1)", "Node(2)", "Node(1)", "Node(3)", "Node(1)"]);
});

it.each([
  ["the monk moves {d}", "the monk rests", ["the monk", "the monk"]],
  ["the disc {d} moves", "the disc rests", ["small", "Rest"]],
  ["the turn of {d} begins", "the turn ends", ["small", "Rest"]],
  ["the monk moves {d}", "the abbot rests", ["small", "Rest"]],
])("“%s” and “%s” have the columns %j", (move, rest, columns) => {
  const walk = walker(`spec S  type Disc = small | large
var peg: Disc -> int = [_: 0]
action Move(d in Disc) says "${move}" { peg[d] += 1 }
action Rest says "${rest}" { peg := [_: 0] }`);
  expect(walk("Move(small)", "Rest").actors).toEqual(columns);
});

it("a guard about all nodes is no message, and one about a single node is a read", () => {
  const walk = walker(`spec S  type Node = 1..3
channel inbox: Node of Node
var up: Node -> bool = [_: true]
action Greet(n in Node) { when up[n]  send n to inbox[n mod 3 + 1] }
action Hear(n in Node) { receive _ from inbox[n] }
action Crash(n in Node) { when forall m in Node: up[m]  up[n] := false }
action Suspect(n in Node) { when up[n] and not up[3]  send n to inbox[1] }`);
  const { trace, model } = walk("Greet(1)", "Crash(3)", "Suspect(2)");
  const reads = present(sceneOf(trace, model)).letters.filter(({ kind }) => kind === "read");
  expect(reads.map(({ label }) => label)).toEqual(["up[3] = false"]);
});
