import { describe, expect, it } from "vitest";
import { formatProfile } from "../../../src/check/report/profile.js";
import { formatHeadingLines } from "../../../src/check/report/text.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check, compile, formatTrace } from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";
import { walker } from "../../tools/stepping/diagram-lines.js";

const mailboxes = (more: string) =>
  walker(`spec Mail
type Node = 1..2
type Msg = {kind: bool, from: Node, term: 0..1}
var inbox: Node -> set of Msg = [_: {}]
var seen: set of Msg = {}
var count: 0..9 = 0
action Greet(n in Node) { inbox[3 - n] += {{kind: true, from: n, term: t} for t in 0..1} }
${more}`);

describe("a message that a step removes from a variable", () => {
  const kindsOf = (arrows: readonly string[]) => arrows.map((arrow) => arrow.replace(/ \d.*/, "")).toSorted();

  it.each([
    ["", "inbox[n] := {}", ["lost", "lost"]],
    ["", "when inbox[n] != {}  inbox[n] := {}", ["lost", "lost"]],
    ["", "when size(inbox[n]) >= 1  inbox[n] := {}", ["lost", "lost"]],
    ["", "when inbox[n] != {}  inbox[n] := {m in inbox[n]: m.term > 0}", ["in transit", "lost"]],
    ["", "when inbox[n] != {}  inbox[n] -= {m in inbox[n]: m.term == 0}", ["in transit", "lost"]],
    [", m in inbox[n]", "seen += {m}  inbox[n] := {}", ["lost", "received"]],
    ["", "when inbox[n] != {}  seen += inbox[n]  inbox[n] := {}", ["received", "received"]],
    ["", "when size(inbox[n]) >= 2  inbox[n] := {}", ["received", "received"]],
    ["", "for m in inbox[n] { seen += {m} }  inbox[n] := {}", ["received", "received"]],
  ])("is lost unless the step reads it: %s %s", (parameter, body, kinds) => {
    const { arrows } = mailboxes(`action Act(n in Node${parameter}) { ${body}  count := 1 }`)("Greet(1)", "Act(2");
    expect(kindsOf(arrows)).toEqual(kinds);
  });

  it.each([
    ["inbox[n] := []  count := 1", "lost"],
    ["inbox[n] := tail(inbox[n])", "lost"],
    ["inbox[n] := tail(inbox[n])  count := 1", "received"],
    ["count := head(inbox[n]).from  inbox[n] := []", "received"],
  ])("also from a queue: %s", (body, kind) => {
    const { arrows } = walker(`spec Queues
type Node = 1..2
var inbox: Node -> seq of {kind: bool, from: Node} = [_: []]
var count: 0..9 = 0
action Greet(n in Node) { inbox[3 - n] := append(inbox[3 - n], {kind: true, from: n}) }
action Act(n in Node) { when len(inbox[n]) > 0  ${body} }`)("Greet(1)", "Act(2");
    expect(kindsOf(arrows)).toEqual([kind]);
  });

  it("has its sender beside a sentence", () => {
    const walk = mailboxes(`action Hear(n in Node, m in inbox[n]) says "{n} hears" { seen += {m}  inbox[n] -= {m} }`);
    expect(formatTrace(walk("Greet(1)", "Hear(2").trace)).toMatch(/receives .* from 1 in inbox, sent in step 1/);
  });
});

describe("a channel whose key is the sender", () => {
  const walk = (more: string) =>
    walker(`spec Keys
type Proc = 1..2
channel box: Proc of bool
var holds: Proc -> bool = [_: true]
var rang: Proc -> bool = [_: false]
var count: 0..2 = 2
action Release(p in Proc) { when holds[p]  holds[p] := false  send true to box[p] }
${more}`)("Release(2)", "Take(2").actors;

  it.each([
    ["count -= 1", ["Proc(2)", "Take"]],
    ["count -= 1  rang[p] := true", ["Proc(2)", "Take"]],
    ["rang[p] := true", ["2", "2"]],
    ["count -= 1  holds[p] := true", ["2", "2"]],
  ])("leads to another column, unless the receiver works for that key: %s", (body, actors) => {
    expect(walk(`action Take(p in Proc) { receive _ from box[p]  ${body} }`)).toEqual(actors);
  });
});

it.each([
  "node[0] := node[0] with {term: 1, voted: false}  node[0].voted := true",
  "node[0].voted := true  node[0] := node[0] with {term: 1}",
])("shows one write for a field of a long record: %s", (body) => {
  const { trace } = walker(`spec Twice
var node: 0..1 -> {term: 0..1, voted: bool, lastNormalView: 0..1, commitNumber: 0..1} =
  [_: {term: 0, voted: false, lastNormalView: 0, commitNumber: 0}]
action Vote { ${body} }`)("Vote");
  expect(formatTrace(trace).match(/voted := true/g)).toHaveLength(1);
});

it("leaves computed constants and the fields of a long record out of the heading", async () => {
  const text = `spec Head
const N = 3
const Quorum = N div 2 + 1
const Blank = {term: 0, voted: false, commit: 0, nonce: 0}
var x: 0..9 = Quorum + Blank.term
action Stay { skip }
model usual {}
model all with Quorum = N {}`;
  const headingOf = async (name: string) => formatHeadingLines(await check(modelOf(text, name)), plain);
  expect(await headingOf("usual")).toEqual(["Head, model usual with N = 3, Blank = {…}"]);
  expect(await headingOf("all")).toEqual(["Head, model all with N = 3, Quorum = 3, Blank = {…}"]);
});

it("gives no time for a step that is never tried", () => {
  const times = { start: 0, compile: 0, prepare: 0, search: 0, behaviours: 0, conclude: 0 };
  const steps = [{ name: "Greet", tried: 0, taken: 0, seconds: 0.001 }];
  expect(formatProfile({ ...times, engine: "generated", workers: [], steps }, plain)).toMatch(/Greet +0 +0\n/);
});

it.each([
  ["size(range(f) \\ {none}) < 2", "`range` leaves out `none`"],
  ["forall v in range(f): v != none", "`range` leaves out `none`"],
  ["size(range(f)) < 2 and x != none", "declare the type `T?`"],
])("explains the `none` in %s", (claim, hint) => {
  const { diagnostics } = compile(`spec R  var f: 1..2 -> 1..2? = [_: none]  var x: 1..2 = 1  invariant I: ${claim}`);
  expect(present(diagnostics.find(({ code }) => code === "E0309")).hint).toContain(hint);
});
