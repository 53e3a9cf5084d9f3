import { describe, expect, it } from "vitest";
import { drawSpaceTime } from "../../../../src/check/report/messages/space-time-diagram.js";
import { TLA_WORDS } from "../../../../src/core/base/words.js";
import { tracesOf } from "../../../support/spec-traces.js";
import { walker } from "../../../tools/stepping/diagram-lines.js";

const SETS = `spec Sets
type Job = 1..2
type Node = 1..2
const Faulty: set of Node = {1}
var up: Node -> bool = [_: true]
var todo: set of Job = Job
def live = {n in Node: up[n]}
`;
const WORKER = "process Worker(n in Node) { go: skip }\n";

describe("the lane of an action", () => {
  it.each([
    ["A(j in Job) { skip }", "A"],
    ["A(j in todo) { skip }", "A"],
    ["A(k in 1..2) { skip }", "A"],
    ["A(j in Job, n in Node \\ {1}) { skip }", "Worker(2)"],
    ["A(n in live) { skip }", "Worker(1)"],
    ["A(n in Faulty) { skip }", "Worker(1)"],
    ["A(n in domain(up)) { skip }", "Worker(1)"],
    ["A(n in 2..2) { up[n] := false }", "Worker(2)"],
    ["A(n in {2}) { when Worker(n) at go }", "Worker(2)"],
    ["A(n in Node) { skip }\nprocess Timer(n in Node) { go: skip }", "Node(1)"],
    ["A(n in Node) { skip }\nprocess Timer(n in Node \\ {1}) { go: skip }", "Worker(1)"],
    ["A(j in Job) { skip }\nchannel results: Job of bool", "Job(1)"],
  ])("beside processes: %s", (action, lane) => {
    expect(walker(`${SETS}${WORKER}action ${action}`)("A").actors).toEqual([lane]);
  });

  it.each([
    ["A(n in Node)", "B(b in bool, n in live)", ["1", "1"]],
    ["A(n in Node)", "B(j in Job)", ["Node(1)", "Job(1)"]],
    ["A(n in Node)", "B", ["Node(1)", "B"]],
    ["A(reader in 1..2)", "B(writer in 1..3)", ["reader(1)", "writer(1)"]],
  ])("without processes: %s and %s", (one, other, lanes) => {
    expect(walker(`${SETS}action ${one} { skip }\naction ${other} { skip }`)("A", "B").actors).toEqual(lanes);
  });

  it.each([
    ["A(c in Client, n in Node) { send Put(c) to inbox[n] }", "ann"],
    ["A(n in Node, c in Client) { when up[n]  Post(n, Put(c)) }", "ann"],
    ["A(n in Node, c in Client) { asked[n, c] := true  send Put(c) to inbox[n] }", "ann"],
    ["A(g in Guest, n in Node) { when up[n]  send Hello(g) to inbox[n] }", "A"],
    ["A(j in Job, n in Node) { send Tick to inbox[n] }", "A"],
    ["A(n in Node, k in {2}) { when up[k]  send Tick to inbox[n] }", "Node(2)"],
    ["A(n in Node, c in Client) { up[n] := false  send Put(c) to inbox[n] }", "Node(1)"],
    ["A(n in Node) { when up[n]  send Tick to inbox[n] }", "Node(1)"],
  ])("is not that of a mere addressee: %s", (action, lane) => {
    const mail = `type Client = ann | bob  type Msg = Put(from: Client) | Hello(who: Guest) | Tick
      type Guest = cem | dan  channel inbox: Node of Msg  var asked: (Node, Client) -> bool = [_: false]
      def Post(n: Node, m: Msg) { send m to inbox[n] }  action B { skip }`;
    expect(walker(`${SETS}${mail}\naction ${action}`)("A").actors).toEqual([lane]);
  });

  it("keeps its place if `by` names it", () => {
    const walk = walker(`${SETS}action A(n in Node) { skip }\naction B { skip }\nnarration { B by "Node(1)" }`);
    expect(walk("A(2)", "B", "A(1)").causal.columns).toEqual(["Node(1)", "Node(2)"]);
  });

  it("is no key of a sparse map", () => {
    const walk = walker(`${SETS}var owed: 1..300 -> bool? = []\naction A(k in {7, 9}, n in Node) { owed[k] := true }`);
    expect(walk("A").trace.states[1]?.step).toMatchObject({ lane: { value: 1 }, dataArguments: [0] });
  });

  it("is `system` beyond ten lanes", () => {
    const names = [..."ABCDEFGHIJ"];
    const walk = walker(SETS + WORKER + names.map((name) => `action ${name} { skip }`).join("\n"));
    expect(walk(...names).causal.columns).toEqual(names);
    expect(walk("Worker", ...names).causal.columns).toEqual(["Worker(1)", "system"]);
  });

  it("follows the first argument in a trace of an earlier release", () => {
    const { trace } = walker(`${SETS}${WORKER}action A(n in Node) { skip }\naction B { skip }`)("A", "B");
    const stored = JSON.parse(JSON.stringify(trace, (key, value) => (/^lanes?$/.test(key) ? undefined : value)));
    expect(drawSpaceTime(stored).participants).toEqual(["Worker(1)", "B"]);
  });
});

it("keeps the mailbox and the `show` of a job away from the worker with its number", () => {
  const { arrows, causal } = walker(`${SETS}channel results: Job of bool
process Worker(n in Node) { go: send true to results[1] }
show open(j in Job) = j in todo`)("Worker(1)");
  expect(arrows).toEqual(["in transit 0→ Worker(1)→Job(1): results true"]);
  expect(causal.columnLabels).toEqual([[], ["open"]]);
});

it("tells a client from a server by the type of the field `to`", () => {
  const walk = walker(`spec Calls
type Client = 1..2
type Server = 1..2
type Call = Ask(from: Client, to: Server) | Answer(from: Server, to: Client)
var air: set of Call = {}
action Start(c in Client) { air := air union {Ask(c, s) for s in Server} }
action Serve { pick Ask(c, s) in air { air := (air \\ {Ask(c, s)}) union {Answer(s, c)} } }`);
  expect(walk("Start(1)", "Serve").arrows).toEqual([
    "received 0→1 Client(1)→Server(1): Ask",
    "in transit 0→ Client(1)→Server(2): Ask",
    "in transit 1→ Server(1)→Client(1): Answer",
  ]);
});

it("draws no messages for a variable of TLA+ that only has the name for them", async () => {
  const traces = await tracesOf("test/tools/pictures/unfamiliar/Review.tla");
  expect(traces.map(({ trace }) => drawSpaceTime(trace).slots)).toEqual([[], []]);
});

it("has a table of words for TLA+ that does not grow", () => {
  expect(Object.values(TLA_WORDS).join(" ").split(/\s+/).length).toBeLessThanOrEqual(80);
});
