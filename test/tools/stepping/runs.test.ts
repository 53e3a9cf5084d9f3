import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { formatStep } from "../../../src/core/report/step.js";
import { compile, createStepper, type Followed } from "../../../src/index.js";
import { format } from "../../../src/tools/editor/format/print.js";
import { runErrors } from "../../support/run-errors.js";

function stepperOf(text: string, model?: string) {
  const compiled = compile(text, { model });
  if (compiled.model === undefined) throw new Error(compiled.diagnostics.map(({ message }) => message).join("\n"));
  return createStepper(compiled.model);
}

function summary(followed: Followed): string {
  if (followed.kind === "invalid") return followed.diagnostics.map((each) => `${each.code} ${each.message}`).join("\n");
  const steps = followed.steps.map(({ step }) => formatStep(step)).join("; ");
  if (followed.kind === "fits") return `fits ${followed.states}: ${steps}`;
  return `${followed.reason} at ${followed.line.text} after [${steps}]: ${[followed.message, ...followed.details].join(" | ")}`;
}

async function follow(spec: string, lines: string, maxStates?: number): Promise<string> {
  return summary(await stepperOf(`${spec}\nrun r {\n${lines}\n}`).follow("r", { maxStates }));
}

const LOCK = `spec Lock
type Id = 1..2
type Mode = shared | sole
var offered: set of Id = {}
var holders: set of Id = {}
var last: Id? = none
action Offer(i in Id) { when not (i in offered)  offered := offered union {i} }
action Take(i in Id, m in Mode) { when i in offered  when m == shared or holders == {}  holders := holders union {i}  last := i }
action Pass(i, j in Id when i != j) { when i in holders  holders := {j} }
action Drop(i in holders) { holders := holders \\ {i} }
invariant One: size(holders) <= 1
step invariant Stays: offered subset of offered'
property Some: eventually holders != {}`;

const CHOICES = `spec Choices
var x: 0..9 in {0, 1}
var n: 0.. = 0
action Pick { pick j in 1..3 { x := j } }
action Tick { either early { n += 1 } or late { n += 2 } }
action Test { pick k in 0..1 { assert k < n } }
invariant Small: x != 3`;

const NET = `spec Net
type Node = symmetric 2
type Message = Letter(n: 1..2) | Ack
channel road: Node of Message max 2, lossy
var boss: Node = any
process P(p in Node) {
  on crash { goto done }
  ask: send Letter(1) to road[p]
  wait: receive m from road[p]
}`;

it.each(["crash P(Node#1)", "P(Node#1).crash"])("the hint for `%s` shows how to write a crash", (line) => {
  const { model, diagnostics } = compile(`${NET}\nrun r {\n  ${line}\n}`);
  const [first] = model === undefined ? diagnostics : runErrors(model);
  expect(first?.hint).toContain("`P(1) (crash)`");
});

describe("a loss", () => {
  const LINKS = `spec Links
type Message = Ask(n: 1..2) | Reply(n: 1..2)
channel link: (1..2, 1..2) of Message max 3, lossy
action Send { send Ask(1) to link[2, 1]  send Ask(2) to link[2, 1]  send Reply(1) to link[2, 2] }`;

  it.each([
    ["lose link: Ask", "fits 2"],
    ["lose link[2, _]", "fits 3"],
    ["lose link[_, 2]", "fits 1"],
    ["lose link[_]: Reply", "fits 1"],
    ["lose link[(2, 1)]: Ask(2)", "fits 1"],
    ["refused lose link[1, _]\nrefused lose link[_, 1]: Reply", "fits 1"],
    ["lose link[1, _]", "step at"],
    ["lose link[2, 2]: Ask", "step at"],
    ["refused lose link[2, _]: Reply", "refused at"],
    ["refused lose link[3, _]", "E0662"],
  ])("may leave out parts of the key, and the fields: %s", async (lines, start) => {
    expect((await follow(LINKS, `Send\n${lines}`)).slice(0, start.length)).toBe(start);
  });
});

describe("a run", () => {
  it.each([
    [LOCK, "", "fits 1: "],
    [LOCK, "Offer(1)\nTake(1, _)\nexpect holders == {1}", "fits 1: Offer(1); Take(1, shared)"],
    [LOCK, "Offer", "fits 2: Offer(1)"],
    [LOCK, "Offer; Offer; Take(1, sole); refused Take(2, sole)", "fits 1:"],
    [LOCK, "expect last == none\nuntil last != none\nuntil true\nDrop(last)", "fits 2:"],
    [
      LOCK,
      "until holders != {}\nexpect holders == {1}",
      "expect at expect holders == {1} after [Offer(2); Take(2, shared)]",
    ],
    [LOCK, "Take(1, _)", "when i in offered"],
    [LOCK, "Offer(1)\nrefused Take(1, _)", "refused at refused Take(1, _) after [Offer(1)]: this step is enabled"],
    [LOCK, "refused Drop(2)", "fits 1"],
    [LOCK, "refused Drop(last)", "error at"],
    [LOCK, "until size(holders) == 2\nDrop", "claim at until size(holders) == 2"],
    [LOCK, "until size(holders) == 2\nDrop\nfails One", "fits"],
    [LOCK, "Offer\nfails One", "fails at fails One after [Offer(1)]: One has held so far"],
    [LOCK, "fails Stays", "fails at"],
    [LOCK, "fails deadlock", "this is no deadlock"],
    [LOCK, "until size(holders) == 3", "true in no state that can follow"],
    [LOCK, "expect last + 1 == 2", "error at expect last + 1 == 2"],
    [LOCK, "expect One", "fits"],
    [CHOICES, "expect x == 0", "in at least one of the 2 states"],
    [CHOICES, "until x == 1\nexpect x == 1", "fits 1: "],
    [CHOICES, "Pick", "this breaks Small"],
    [CHOICES, "Pick\nuntil x < 3", "fits 2: Pick"],
    [CHOICES, "Pick with j = 2\nexpect x == 2", "fits 1"],
    [CHOICES, "Pick\nfails Small\nexpect x == 3", "fits 1"],
    [CHOICES, "Pick\nPick with j = 1", "this breaks Small"],
    [CHOICES, "Tick (late)\nexpect n == 2\nTest", "fits 2: Tick (late); Test"],
    [CHOICES, "Tick (early)\nTest", "ends in an error"],
    [CHOICES, "Tick (early)\nTest with k = 0", "fits"],
    [CHOICES, "refused Test", "this step is enabled"],
    [CHOICES, "until n == 20\nexpect x < 2", "fits 2"],
    [NET, "until boss == Node#2\nP(boss)\nexpect P(Node#2) at wait", "fits 1: P(Node#2): ask → wait"],
    [NET, "P(Node#1): ask -> wait\nP(Node#1): wait → done", "fits 2"],
    [NET, "P(Node#1)\nlose road[Node#1]: Letter(1)\nrefused P(Node#1)\nrefused lose road", "fits 2"],
    [NET, "P(Node#1)\nrefused lose road[Node#1]: Ack\nrefused lose road[Node#2]", "fits 2"],
    [NET, "P(Node#1) (crash)\nP(Node#2): ask -> done (crash)", "fits 2: P(Node#1): ask → done (crash)"],
    [NET, "P(Node#1): wait", "enabled: P(Node#1): ask → wait"],
    [NET, "P(Node#1); P(Node#2); lose road; lose road; fails deadlock", "fits 2"],
  ])("case %#", async (spec, lines, expected) => {
    expect(await follow(spec, lines)).toContain(expected);
  });

  it.each([
    [LOCK, "refused Tkae", "E0661 there is no step `Tkae`"],
    [LOCK, "refused Take(1)", "E0662 `Take` takes 2 arguments"],
    [LOCK, "refused Take(3, _)", "E0662"],
    [LOCK, "refused Take(true, _)", "E0662"],
    [LOCK, "refused Take(_, 1)", "E0662"],
    [LOCK, "refused Take(none, _)", "E0662"],
    [LOCK, "refused Take(1, sloe)", "E0203"],
    [LOCK, "refused Pass(1, 1)", "E0662 `Pass` never has these arguments"],
    [LOCK, "refused Drop(3)", "E0662"],
    [LOCK, "refused Offer: ask", "E0661"],
    [LOCK, "refused Offer (crash)", "E0661"],
    [LOCK, "expect(true)", "E0661"],
    [LOCK, "expect 1", "E0"],
    [LOCK, "expect holders' == {}", "E0"],
    [LOCK, "fails Two", "E0663"],
    [`${LOCK}\nreachable Held: holders != {}`, "fails Held", "E0663"],
    [LOCK, "expect last == Id#1", "E0662"],
    [LOCK, "Offer\n".repeat(1001), "E0660"],
    [CHOICES, "refused Tick (lat)", "E0661"],
    [CHOICES, "refused Pick with i = 1", "E0661"],
    [CHOICES, "refused Pick with j = true", "E0662"],
    [NET, "refused P(Node#3)", "E0662 there is no value `Node#3`"],
    [NET, "refused P(1)", "E0662"],
    [NET, "refused P: aks", "E0661"],
    [NET, "refused P: done", "E0661"],
    [NET, "refused lose road: 1", "E0662"],
    [NET, "refused lose raod", "E0661"],
  ])("mistake %#", async (spec, lines, expected) => {
    const stepper = stepperOf(`${spec}\nrun r {\n${lines}\n}`);
    expect(summary(await stepper.follow("r"))).toContain(expected);
    expect(runErrors(stepper.model)).not.toEqual([]);
  });

  it("fails if its budget is used up, also when some of the nearest states are known", async () => {
    expect(await follow(CHOICES, "until n < 0", 100)).toContain("gave up after 100 states");
    expect(await follow(CHOICES, "until x == 2", 4)).toContain("limit at");
    expect(await follow(CHOICES, "Tick", 3)).toContain("more than 3 states fit this line");
    expect(await follow(CHOICES, "", 1)).toContain("limit at run r");
  });

  it("passes a constraint by named steps, and not by `until`", async () => {
    const spec = `${CHOICES}\nconstraint Few: n < 2`;
    expect(await follow(spec, "Tick (late)\nTick (late)\nexpect n == 4")).toContain("fits");
    expect(await follow(spec, "until n == 4")).toContain("outside a constraint");
  });

  it("checks step invariants, and only the claims of its model", async () => {
    const spec = `${CHOICES}\nstep invariant Slow: n' <= n + 1`;
    expect(await follow(spec, "until n == 2")).toContain("this breaks Slow");
    expect(await follow(`${spec}\nmodel m { holds Small }`, "until n == 2")).toContain("fits");
    expect(await follow(`${spec}\nmodel m { holds Small }`, "until n == 2\nfails Slow")).toContain("fits");
  });

  it("names the steps of a write buffer, and unfinished ones", async () => {
    const spec = `spec Weak
      var a: 0..1 = 0
      var b: 0..1 = 0
      process P(i in 1..2) { both: a := 1  b := a }
      model m { memory tso }`;
    const stepper = stepperOf(spec);
    const found = await stepper.follow({ lines: "until b == 1" });
    if (found.kind !== "fits") throw new Error(summary(found));
    const lines = found.steps.map(({ step }) => formatStep(step)).join("\n");
    expect(lines).toContain("flush P(1)");
    expect(await follow(spec, `${lines}\nexpect b == 1`)).toContain("fits 1");
  });

  it("belongs to the model that it names, or to the first", () => {
    const spec = `${LOCK}\nmodel a { }\nmodel b { }\n/// Why.\nrun x { }\nrun y in model b { }`;
    expect(stepperOf(spec).runs).toMatchObject([{ name: "x", doc: "Why." }]);
    expect(stepperOf(spec, "b").runs).toMatchObject([{ name: "y" }]);
    for (const wrong of ["run z in model c { }", "run x { }"])
      expect(compile(`${spec}\n${wrong}`).diagnostics).toMatchObject([{ code: "E0660" }]);
  });

  it("can be given as lines, from a state", async () => {
    const stepper = stepperOf(CHOICES);
    const from = stepper.initialStates()[1];
    expect(summary(await stepper.follow({ lines: "expect x == 1\nPick with j = 3", from }))).toBe("fits 1: Pick");
    for (const lines of ["until", "Pick(", "} run q {", "} var y: bool = true init {", "Pcik", "expect y"])
      expect((await stepper.follow({ lines, from })).kind).toBe("invalid");
    await expect(stepper.follow("none")).rejects.toThrow(RangeError);
  });

  it("leaves its words to the names of a spec", async () => {
    const spec = `spec Words
      const run = 2
      var a: 0..run = 0
      var taken: 0..1 = 0
      type T = 0..run
      init { a := 0 }
      action expect { a := 1 }
      action refused(i in T) { a := i }
      action lose { taken := 1 }
      type Open = 0..`;
    expect(await follow(spec, "expect\nrefused(2)\nexpect a == run + taken\nlose")).toBe(
      "fits 1: expect; refused(2); lose",
    );
  });

  it("counts as a reader of a variable", () => {
    const spec = "spec S\nvar n: 0..1 = 0\nprocess P { var k: 0..1 = 0  a: n := 1  k := 1 }";
    expect(compile(spec).diagnostics).toHaveLength(2);
    expect(compile(`${spec}\nrun r { P  expect n == P.k }`).diagnostics).toEqual([]);
  });

  it.each([
    ["run r {\n  P(Node#1): ask → wait\n  P.wait\n}", "this is not a line of a run"],
    ["run r in model m {\n  expct boss == Node#1\n}", "did you mean `expect`?"],
    ["run r {\n  until\n}", "this is not a line of a run"],
    ["run r in m {\n  P\n}", "this is not the head of a run"],
    ["run r {\n  expect boss = Node#1\n}", "compare values with `==`"],
    ["invariant I: boss == Node#1", "is only a name in traces"],
  ])("has one syntax error in %j", (text, expected) => {
    const found = compile(`${NET}\nmodel m { }\n${text}`).diagnostics.map(({ message, hint }) => `${message} ${hint}`);
    expect(found).toEqual([expect.stringContaining(expected)]);
  });

  it("is formatted where it stands, with its comments", () => {
    const text = `spec S

/// Why.
run r in model m {
  // First.
  P(Node#1, _): a -> b (crash, late) with j = 2, k = Ack  // then
  P: in a
  Tick (late)

  refused lose road[1, 2]: Letter(1)
  flush P(1)
  until x == 1
  expect y
  fails Safe
}

model m { }
run empty { }
`;
    expect(format(new Source("", text))).toEqual({ text });
    expect(format(new Source("", "spec S\nrun r{A( 1 );P:a→b}"))).toEqual({
      text: "spec S\nrun r {\n  A(1)\n  P: a -> b\n}\n",
    });
  });
});
