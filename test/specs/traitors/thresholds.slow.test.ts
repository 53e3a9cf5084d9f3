import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check, stateGraph } from "../../../src/index.js";
import { type Constants, EVERY_SET, edited, modelWith, shipped } from "./edit.js";

/*
 * Compares two recipes of docs/traitors.md. A shipped spec gets a twin with the same constants and claims, whose steps
 * follow the other recipe.
 */

const STEPS = /^fair action .*(?=^done when)/ms;

const ECHO_THRESHOLDS = `
  def heard(v: Value, liars: set of Node) = {q in loyal: echoed[q] == v} union liars
  fair action Step(p in loyal, v in Value) { Apply(p, v, {}) }
  action Misled(p in loyal, v in Value) { Apply(p, v, traitors) }
  def Apply(p: Node, v: Value, liars: set of Node) {
    either {
      when p == source and not started
      started := true
    } or {
      let senders = {q in loyal: q == source and started and v == input} union liars
      when echoed[p] == none and exists q in senders: q == source or not ChecksSource
      echoed[p] := v
    } or {
      when delivered[p] == none and size(heard(v, liars)) >= Quorum
      delivered[p] := v
    }
  }
`;

/** In these twins a node reads only its own entry of `sent`. */
const MAIL = `
  channel link: (Node, Node) of Msg
  def Mail(p: Node, m: Msg) { Broadcast(p, m)  for q in loyal { send m to link[p, q] } }
  fair action Receive(p, q in loyal) { receive m from link[q, p]  Handle(p, q, m) }
  action Lie(p in loyal, q in traitors, m in Msg) { Handle(p, q, m) }
`;

/** A message waits in its link until the node is in its phase. */
const PBFT_HANDLERS = `${MAIL}
  var voters: Node -> set of Node = [_: {}]
  def prepared(v: Value) = {p in loyal: Commit(v) in sent[p]}
  fair action Propose(p in loyal, v in Value) {
    when p == primary and accepted[p] == none
    accepted[p] := v
    Mail(p, PrePrepare(v))
  }
  def Handle(p: Node, q: Node, m: Msg) {
    match m {
      PrePrepare(v): {
        when q == primary and accepted[p] == none
        accepted[p] := v
        Mail(p, Prepare(v))
      },
      Prepare(v): {
        when accepted[p] == v and Commit(v) not in sent[p] and (q != primary or CountsPrimary)
        voters[p] := voters[p] union {q}
        if size(voters[p]) == Prepares { voters[p] := {}  Mail(p, Commit(v)) }
      },
      Commit(v): {
        when Commit(v) in sent[p] and executed[p] == none
        voters[p] := voters[p] union {q}
        if size(voters[p]) == Commits { voters[p] := {}  executed[p] := v }
      }
    }
  }
`;

const BRACHA_HANDLERS = `${MAIL}
  var echoes: Node -> Node -> Value? = [_: []]
  var readies: Node -> Node -> Value? = [_: []]
  def count(votes: Node -> Value?, v: Value) = size({q in Node: votes[q] == v})
  def GetReady(p: Node, v: Value) { if forall w in Value: Ready(w) not in sent[p] { Mail(p, Ready(v)) } }
  fair action Start(p in loyal) { when p == source and Send(input) not in sent[p]  Mail(p, Send(input)) }
  def Handle(p: Node, q: Node, m: Msg) {
    match m {
      Send(v): { if q == source and (forall w in Value: Echo(w) not in sent[p]) { Mail(p, Echo(v)) } },
      Echo(v): {
        if echoes[p][q] == none { echoes[p][q] := v }
        if count(echoes[p], v) >= Quorum { GetReady(p, v) }
      },
      Ready(v): {
        if readies[p][q] == none { readies[p][q] := v }
        if count(readies[p], v) >= Join { GetReady(p, v) }
        if count(readies[p], v) >= Enough and delivered[p] == none { delivered[p] := v }
      }
    }
  }
`;

interface Pair {
  readonly name: string;
  readonly twinSteps: string;
  /** The variables that make a loyal outcome. */
  readonly outcome: readonly string[];
  readonly variants: [constants: Constants, failing: string[]][];
}

const PAIRS: Pair[] = [
  {
    name: "echo",
    twinSteps: ECHO_THRESHOLDS,
    outcome: ["echoed", "delivered"],
    variants: [
      [{}, []],
      [{ Quorum: 2 }, ["Agreement"]],
      [{ Quorum: 4 }, ["Validity"]],
      [{ N: 3 }, ["Validity"]],
      [{ N: 3, ChecksSource: false }, ["Integrity", "Validity"]],
    ],
  },
  {
    name: "pbft",
    twinSteps: PBFT_HANDLERS,
    outcome: ["accepted", "sent", "executed"],
    variants: [
      [{}, []],
      [{ CountsPrimary: true }, ["Agreement"]],
      [{ Prepares: 3 }, ["Executes"]],
      [{ Commits: 2 }, ["Survives"]],
      [{ Commits: 4 }, ["Executes"]],
    ],
  },
  {
    // With four nodes, the handlers have many millions of states.
    name: "bracha",
    twinSteps: BRACHA_HANDLERS,
    outcome: ["delivered"],
    variants: [
      [{ N: 3 }, ["Validity", "Totality"]],
      [{ N: 3, Join: 1 }, ["Integrity", "Validity", "Totality"]],
      [{ N: 3, Quorum: 2, Enough: 2 }, ["Agreement", "Totality"]],
    ],
  },
];

/** Numbers the nodes, so that outcomes can be compared. Node 1 leads, and either it or the last node is the traitor. */
function numbered(text: string): string {
  const ordered = edited(text, "symmetric N", "1..N").replace("input: Value = any", "input: Value = red");
  return edited(edited(ordered, "Node = any", "Node = 1"), EVERY_SET, "{{1}, {N}}");
}

async function observe(text: string, constants: Constants, outcome: readonly string[]) {
  const model = modelWith(numbered(text), constants);
  const { claims, faults } = await check(model, { continue: true });
  expect(faults).toEqual([]);
  expect(claims.filter(({ status }) => status !== "holds" && status !== "fails")).toEqual([]);
  const { graph } = await stateGraph(model, { by: ["traitors", ...outcome], maxNodes: 10_000 });
  const { nodes, isComplete } = present(graph);
  expect(isComplete).toBe(true);
  return {
    failing: claims.filter(({ status }) => status === "fails").map(({ name }) => name),
    outcomes: nodes.map(({ label }) => label.join("; ")).sort(),
  };
}

describe.each(PAIRS)("thresholds and handlers of $name", ({ name, twinSteps, outcome, variants }) => {
  it.each(variants)("reach the same outcomes with %j, and both fail %j", async (constants, failing) => {
    const spec = await observe(shipped(name), constants, outcome);
    const twin = await observe(edited(shipped(name), STEPS, twinSteps), constants, outcome);
    expect(twin).toEqual(spec);
    expect(spec.failing).toEqual(failing);
    expect(spec.outcomes.length).toBeGreaterThan(10);
  });
});
