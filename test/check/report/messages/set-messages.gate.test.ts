import { describe, expect, it } from "vitest";
import { formatTrace } from "../../../../src/index.js";
import { textOf } from "../../../support/models.js";
import { walker } from "../../../tools/stepping/diagram-lines.js";

const votes = (network: string) => `spec Votes
type Server = 1..3
type Kind = ask | grant
type Message = {kind: Kind, src: Server, dst: Server}
var votes: set of {from: Server, to: Server} = {}
${network}
action Ask(s in Server, t in Server \\ {s}) { Add({kind: ask, src: s, dst: t}) }
action Handle(m in pending) {
  Remove(m)
  if m.kind == ask { Add({kind: grant, src: m.dst, dst: m.src}) }
  else { votes := votes union {{from: m.src, to: m.dst}} }
}
action Ignore(m in pending) { when votes == {}  Remove(m) }
action Vanish(m in pending) { Remove(m) }
action Again(m in pending) { Add(m) }`;

const inSet = walker(
  votes(`var pool: set of Message = {}
def pending = pool
def Add(m: Message) { pool := pool union {m} }
def Remove(m: Message) { pool := pool \\ {m} }`),
);
const inBag = walker(
  votes(`var pool: Message -> 0..3 = [m in Message: 0]
def pending = {m in Message: pool[m] > 0}
def Add(m: Message) { pool[m] := pool[m] + 1 }
def Remove(m: Message) { pool[m] := pool[m] - 1 }`),
);

describe.each([
  ["set", inSet],
  ["bag", inBag],
])("messages in a %s", (_, walk) => {
  it("are received and answered in one step", () => {
    const { causal, actors, arrows } = walk("Ask(1, 2)", "Ask(3, 1)", "Handle({kind: ask, src: 1", "Handle({kind: gr");
    expect(causal.columns).toEqual(["1", "2", "3"]);
    expect(actors).toEqual(["1", "3", "2", "1"]);
    expect(causal.events.map(({ label }) => label)).toEqual([undefined, undefined, "Handle(ask)", "Handle(grant)"]);
    expect(arrows).toEqual(["received 0→2 1→2: ask", "received 2→3 2→1: grant", "in transit 1→ 3→1: ask"]);
    expect(causal.events.map(({ after }) => after)).toEqual([[], [], [0], [2, 0]]);
  });

  it("are lost if a step only removes them, and reads nothing else", () => {
    const { actors, arrows } = walk("Ask(1, 2)", "Vanish", "Ask(1, 2)", "Ignore");
    expect(actors).toEqual(["1", "loss", "1", "2"]);
    expect(arrows).toEqual(["lost 0→1 1→2: ask", "received 2→3 1→2: ask"]);
  });

  it("have arrows in the terminal and in Mermaid, also from JSON without types", () => {
    const trace = JSON.parse(JSON.stringify(walk("Ask(1, 2)", "Handle", "Vanish").trace, withoutTypes));
    expect(formatTrace(trace).split("\n").slice(-8).join("\n")).toBe(`  1  ●   │   Ask(1, 2)
     ├─▷ │     sends {kind: ask} to 2 in pool
  2  │   ●   Handle({kind: ask, src: 1, dst: 2})
     ├──►│     receives {kind: ask} from 1 in pool, sent in step 1
     │ ◁─┤     sends {kind: grant} to 1 in pool
  3  │   │   Vanish({kind: grant, src: 2, dst: 1})
     │✗──┤     loses {kind: grant} from 2 to 1 in pool, sent in step 2
`);
    const mermaid = formatTrace(trace, { format: "mermaid" });
    expect(mermaid.match(/participant .*|p\d-\S*p\d/g)).toEqual([
      "participant p1 as 1",
      "participant p2 as 2",
      "p1->>p2",
      "p2-xp1",
    ]);
  });
});

function withoutTypes(key: string, value: unknown): unknown {
  return key === "type" ? undefined : value;
}

it("starts the arrow of a duplicate at the step that sent the original", () => {
  const { actors, arrows } = inBag("Ask(1, 2)", "Again", "Ignore", "Ignore");
  expect(actors).toEqual(["1", "2", "2", "2"]);
  expect(arrows).toEqual(["received 0→2 1→2: ask", "received 0→3 1→2: ask"]);
});

it("finds the receives of two-phase commit, which only tests for its messages", () => {
  const walk = walker(textOf("specs/conformance/twophase.steps"), "three");
  const { arrows } = walk("Prepare(", "ReceivePrepared", "Abort", "ReceiveAbort(Manager#1", "ReceiveAbort(Manager#2");
  expect(arrows).toEqual([
    "received 0→1 Manager#1→transaction manager: Prepared",
    "received 2→3 transaction manager→Manager#1: Decided abort",
    "received 2→4 transaction manager→Manager#2: Decided abort",
  ]);
});

it("finds the picked message and the quorum of Paxos", () => {
  const walk = walker(`spec Paxos
type Acceptor = a1 | a2
type Ballot = 0..1
type Message = Prepare(bal: Ballot) | Promise(acc: Acceptor, bal: Ballot) | Accept(bal: Ballot)
var msgs: set of Message = {}
var maxBal: Acceptor -> -1..1 = [a in Acceptor: -1]
def prepares = {m in msgs: m == Prepare(m.bal)}
action Phase1a(b in Ballot) { msgs := msgs union {Prepare(b)} }
action Phase1b(a in Acceptor) { pick Prepare(b) in prepares { maxBal[a] := b  msgs := msgs union {Promise(a, b)} } }
action Phase2a(b in Ballot) { when size({a for Promise(a, == b) in msgs}) == 2  msgs := msgs union {Accept(b)} }
action Tidy(a in Acceptor) { msgs := {m in msgs: m.bal >= 0} }`);
  const steps = ["Phase1a(0)", "Phase1a(1)", "Phase1b(a1) with b = 1", "Phase1b(a2) with b = 1", "Phase2a(1)", "Tidy"];
  const { causal, arrows } = walk(...steps);
  expect(causal.columns).toEqual(["a1", "a2", "Ballot(0)", "Ballot(1)"]);
  expect(arrows.filter((arrow) => arrow.startsWith("received"))).toEqual([
    "received 1→2 Ballot(1)→a1: Prepare bal 1",
    "received 1→3 Ballot(1)→a2: Prepare bal 1",
    "received 2→4 a1→Ballot(1): Promise acc a1, bal 1",
    "received 3→4 a2→Ballot(1): Promise acc a2, bal 1",
  ]);
});

it.each([
  ["p][q", "q][p"],
  ["q][p", "p][q"],
])("finds the receiver of a sequence for each pair: link[%s]", (forth, back) => {
  const walk = walker(`spec Pairs
type Proc = 1..3
var link: Proc -> Proc -> seq of {n: 0..1} max 2 = [p in Proc: [q in Proc: []]]
action Ping(p in Proc, q in Proc \\ {p}) { link[${forth}] := [{n: 0}] }
action Pong(q in Proc, p in Proc \\ {q}) {
  when link[${forth}] != []  link[${forth}] := []  link[${back}] := [{n: 1}]
}`);
  expect(walk("Ping(1, 3)", "Pong(3, 1)").arrows).toEqual(["received 0→1 1→3: n 0", "in transit 1→ 3→1: n 1"]);
});

it("finds numbers in the inbox of a process", () => {
  const walk = walker(`spec Ring
type Proc = 1..3
var inbox: Proc -> set of Proc = [p in Proc: {}]
process P(i in Proc) {
  start: inbox[i mod 3 + 1] := inbox[i mod 3 + 1] union {i}
  wait: pick n in inbox[i] { inbox[i] := inbox[i] \\ {n} }
}`);
  const { arrows } = walk("P(1)", "P(2)", "P(2)");
  expect(arrows).toEqual(["received 0→2 P(1)→P(2): inbox 1", "in transit 1→ P(2)→P(3): inbox 2"]);
});

it.each([
  [
    "a queue of jobs",
    "seq of {id: Node, kind: bool} max 1 = []",
    "msgs := [{id: n, kind: true}]",
    "msgs := tail(msgs)",
  ],
  ["a set of jobs", "set of {id: Node, kind: bool} = {}", "msgs := {{id: n, kind: true}}", "msgs := {}"],
  ["a set of identifiers", "set of Node = {}", "msgs := {n}", "pick m in msgs { msgs := msgs \\ {m} }"],
  ["votes that are cleared", "Node -> set of Node = [_: {}]", "msgs[3 - n] := {n}", "msgs[n] := {}"],
  ["a memory", "Cell -> 0..1 = [_: 0]", "msgs[Flag(n)] := 1", "msgs[Flag(3 - n)] := 0"],
  ["letters that nobody takes", "set of {to: Node, n: Node} = {}", "msgs := {{to: 2, n: n}}", "skip"],
])("makes no messages of %s", (_, type, add, take) => {
  const walk = walker(`spec Data
type Node = 1..2
type Cell = Flag(n: Node) | Turn
var msgs: ${type}
action Add(n in Node) { ${add} }
action Take(n in Node) { ${take} }`);
  expect(walk("Add(1)", "Take(2)").causal.order).toBe("variables");
});

it("makes no messages of data", () => {
  const walk = walker(`spec Data
type Node = 1..2
type Command = {by: Node, n: 0..1}
var sent: set of Node = {}
var links: set of {from: Node, to: Node} = {}
var ballots: set of Command = {}
var entries: Node -> seq of Command max 1 = [n in Node: []]
var buffer: Node -> seq of Command max 1 = [n in Node: []]
action Fill(n in Node) {
  let c = {by: n, n: 0}
  sent := {n}  links := {{from: n, to: 3 - n}}  ballots := {c}  entries[3 - n] := [c]  buffer[n] := [c]
}
action Empty(n in Node) { sent := {}  links := {}  ballots := {}  buffer[3 - n] := [] }`);
  const { causal } = walk("Fill(1)", "Empty(2)");
  expect(causal.order).toBe("variables");
  expect(causal.arrows.map(({ kind }) => kind)).toEqual(["variable"]);
});

it("draws a message once if a variable keeps a record of it", () => {
  const walk = walker(`spec History
type Message = Ping(n: 0..1) | Pong
channel wire: 1..2 of Message
var sent: set of Message = {}
action Send(p in 1..2) { send Ping(0) to wire[3 - p]  sent := sent union {Ping(0)} }`);
  expect(walk("Send(1)").arrows).toEqual(["in transit 0→ 1→2: Ping 0"]);
});

it("sends each order of the commander to the column of its lieutenant", () => {
  expect(walker(textOf("specs/byzantine.steps"), "four")("Command").arrows).toEqual([
    "in transit 0→ Romanos→Zoe: attack",
    "in transit 0→ Romanos→Michael: attack",
    "in transit 0→ Romanos→John: attack",
  ]);
});
