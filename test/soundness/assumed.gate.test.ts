import { afterEach, describe, expect, test, vi } from "vitest";
import { recall } from "../../src/check/decide/recall.js";
import type { CheckOptions, InternalOptions } from "../../src/check/options.js";
import { formatInduction } from "../../src/check/report/induction.js";
import { formatAssumedLines } from "../../src/check/report/remarks/placement.js";
import { present } from "../../src/core/base/present.js";
import { assumedBy, remarksOnAssumed } from "../../src/core/contracts/assumed.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compile, formatReport } from "../../src/index.js";
import type { Snapshot } from "../../src/speed/search/packed/checkpoint.js";
import { moduleOf } from "../support/branch-notes.js";
import { restored, type Saved } from "../support/checkpoints.js";
import { useCountingClock } from "../support/clock.js";
import { checkOnLocalCluster } from "../support/local-cluster.js";
import { oneOf, seeded } from "../support/mutations.js";
import { byGroup } from "../support/remarks.js";
import { sameResults } from "../support/same-results.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";
import { ReadyThreads } from "../support/threads.js";
import { randomRing } from "./random-mailboxes.js";

useSmallBatches();

afterEach(() => vi.restoreAllMocks());

const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 25) }, (_, seed) => seed);

function namedIn(result: CheckResult): string[] {
  return byGroup(result).assumed.mailboxes?.map(({ channel }) => channel) ?? [];
}

describe("a full mailbox", () => {
  const HEAD = "spec S  channel c of bool max 1  channel free of bool  channel d of bool max 1  done when true\n";
  const FLOOD = "action A { send true to d }";

  test.each<[string, string[], CheckOptions?]>([
    ["process P { a: send true to c  b: send true to free }", []],
    ["action A { when c == []  send true to c }  inductive invariant I: len(c) <= 1", []],
    ["action A { send true to c  send true to d  send true to d }", ["d"]],
    ["action A { either { send true to c } or { send true to d } or { skip } }", ["c", "d"]],
    ["init { send true to d  either { send true to d } or { skip } }  action A { skip }", ["d"]],
    ["process P { a: skip  on crash { send true to d  goto a } }", ["d"]],
    ["procedure put() { s: send true to d }  process P { a: put()  b: put() }", ["d"]],
    ["action A { for i in 1..2 { pick b in bool { send b to d } } }", ["d"]],
    [`${FLOOD}  var n: int = 0  action B { n += 1 }  constraint C: n < 2`, ["d"]],
    [`${FLOOD}  constraint C: d == []`, []],
    [`${FLOOD}  reachable Two: len(d) == 2`, ["d"]],
    [`${FLOOD}  invariant I: d == []`, [], { continue: true }],
    [`${FLOOD}  invariant I: d == []  invariant J: c == []`, []],
    [`${FLOOD}  invariant I: d == []  invariant J: c == []`, ["d"], { continue: true }],
    [`${FLOOD}  action B { send true to free }`, [], { maxStates: 9 }],
    [`${FLOOD}  invariant I: len(d) <= 1`, ["d"], { reduce: true }],
    ["fair action A { either { send true to d } or { skip } }  property L: eventually d != []", ["d"]],
  ])("in `%s` is one of %j", async (text, named, options = {}) => {
    expect(namedIn(await sameResults(modelOf(HEAD + text), options))).toEqual(named);
  });

  test("is named beside an inductive claim, whose steps start in unreachable states too", async () => {
    const result = await check(
      modelOf(`spec S  channel c of bool max 1  var x: 0..2 = 0  done when true
        action A { when x == 1 and c != []  send true to c  x := 2 }
        inductive invariant I: x != 2`),
    );
    expect(formatInduction(recall(result), present(result.claims[1]), { style: plain, source: undefined })).toContain(
      "c (max 1) is full",
    );
  });

  test("is named if it forbids overtaking", async () => {
    const specOf = (max: number) =>
      modelOf(`spec S  var primary: bool = false  var replica: bool = false  channel updates of bool max ${max}
        action Write { primary := not primary  send primary to updates }
        action Apply { receive v from updates  replica := v }
        invariant Converged: updates == [] => replica == primary`);
    expect(formatReport(await check(specOf(1)))).toContain(
      "\nAssumes that senders wait while updates (max 1) is full. If real senders do not, `max` can hide a bug.\n",
    );
    expect((await check(specOf(2))).status).toBe("fails");
  });

  /** Nothing blocks a step after its `send`. So a `max` made one wait exactly if a larger one adds steps. */
  function randomSpec(seed: number, raised = ""): string {
    const random = seeded(seed);
    const pick = (...texts: string[]): string => oneOf(random, texts);
    const declare = (name: string): string => {
      const max = 1 + random(3) + Number(name === raised);
      return `channel ${name} max ${max}${pick("", ", fifo")}${pick("", "", ", lossy", ", duplicating")}`;
    };
    const send = (): string =>
      pick("send true to c", "send i to d", "send true to e[i]", "for j in Node { send true to e[j] }");
    const receive = (): string => `receive _ from ${pick("c", "d", "e[i]")}`;
    const step = (): string => pick(send(), send(), `either { ${send()} } or { ${receive()}  ${send()} }`);
    return `spec S  type Node = symmetric 2  done when true
      ${CHANNELS.map(declare).join("\n")}
      process P(i in Node) { first: ${step()}  second: ${step()} }`;
  }
  const CHANNELS = ["c of bool", "d of Node", "e: Node of bool"];

  test.each(SEEDS)("is named exactly if more room adds steps: seed %i", async (seed) => {
    const make = () => modelOf(randomSpec(seed));
    const { counts, assumed } = byGroup(await check(make(), { symmetry: false }));
    const expected: string[] = [];
    for (const channel of CHANNELS) {
      const larger = await check(modelOf(randomSpec(seed, channel)), { symmetry: false });
      if (larger.counts.steps !== counts.steps) expected.push(channel.charAt(0));
    }
    const result = await sameResults(make());
    expect(namedIn(result)).toEqual(expected);
    expect(assumedBy(result)).toEqual(assumed);
    if (seed % 5 === 0) expect(namedIn(await checkOnLocalCluster(make, {}, { partitions: 3 }))).toEqual(expected);
  });

  test.each(SEEDS)("that a reduced search does not name changes no verdict: seed %i", async (seed) => {
    const text = `${randomRing(seed)}\ninvariant Always: g <= 1`;
    const reduced = await check(modelOf(text), { continue: true, reduce: true });
    if (reduced.faults.length > 0 || namedIn(reduced).length > 0) return;
    const larger = await check(modelOf(text.replace(/max \d/, "max 3")), { continue: true });
    expect(larger.claims.map(({ status }) => status)).toEqual(reduced.claims.map(({ status }) => status));
  });

  /** `c` is full in the initial state alone, `d` in a single late state, `e` in `init`, and `f` never. */
  const grid = () =>
    modelOf(`${HEAD}channel e of bool max 1  channel f of bool max 1
      var s: set of 1..16 = {}
      init { either { send true to e  send true to e } or { skip } }
      action Add(i in 1..16) { s := s union {i} }
      action Early { when s == {}  send true to c  send true to c }
      action Late { when s == {2, 4, 6, 8, 10, 12, 14, 16}  send true to d  send true to d }`);

  test("is joined over workers and over the jobs of a cluster", async () => {
    const threads = new ReadyThreads();
    const result = await check(grid(), { workers: 2, threads }).finally(() => threads.end());
    expect(threads.started).toBeGreaterThan(0);
    expect(namedIn(result)).toEqual(["c", "d", "e"]);
    expect(namedIn(await checkOnLocalCluster(grid, {}, { partitions: 2 }))).toEqual(["c", "d", "e"]);
  });

  test("is in a checkpoint, and is assumed if that lacks it", async () => {
    useCountingClock(5);
    const all: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) => {
      if (head.search.counts.expanded > 1)
        all.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
    };
    await check(grid(), { keeper: { due: () => all.length === 0, keep } });
    const saved = present(all[0]);
    expect(namedIn(await check(grid(), { from: restored(saved) }))).toEqual(["c", "d", "e"]);
    const search = { ...saved.head.search, arms: saved.head.search.arms?.slice(0, -4) };
    const from = restored({ head: { ...saved.head, sum: undefined, search }, bytes: saved.bytes.subarray(0, -8) });
    expect(namedIn(await check(grid(), { from }))).toEqual(["c", "d", "e", "f"]);
  });

  test.each([
    ["x := true", [1, 0]],
    ["receive m from c  x := m", [1, 0]],
    ["pick b in {false, true} { x := b }", [0, 1, 0]],
  ])("is where 0.7.0 has stored it, beside the fair step `%s`", async (step, arms) => {
    const model = modelOf(`spec S  channel c of bool max 1  channel d of bool max 1  var x: bool = false
      init { send true to c }  fair action A { ${step} }  done when true  property L: eventually x`);
    const all: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot) => {
      const former = { ...head, sum: undefined, search: { ...head.search, arms } };
      all.push({ head: structuredClone(former), bytes: Buffer.concat([...pieces()]).subarray(0, -8) });
    };
    const options: InternalOptions = { keeper: { due: () => false, keep }, isSavedAtEnd: true };
    const whole = await check(model, options);
    const resumed = await check(model, { from: restored(present(all[0])) });
    expect([namedIn(resumed), byGroup(resumed).findings]).toEqual([["c"], byGroup(whole).findings]);
  });
});

test("the verdict names a constraint, even if no claim is checked", async () => {
  const model = moduleOf("VARIABLE x  Init == x = 0  Next == x' = x + 1  C == x < 2", "CONSTRAINT C");
  expect(formatReport(await check(model))).toContain("Holds within C: every reachable state inside");
});

describe("the fairness", () => {
  const fairnessIn = (result: CheckResult) =>
    byGroup(result).assumed.fairness?.map((each) => Object.values(each).join(" "));
  const SPEC = `spec S  var x: bool = false  done when true
    fair action A(i in 1..3) { either ok { x := true } or { when x } }
    process P(i in 1..2) { a: skip }\n`;
  const LIVE = "property L: eventually x";

  test.each([
    [LIVE, ["weak A"]],
    [`${LIVE}  property Wrong: eventually P(1) at done`, ["weak A"]],
    [`${LIVE}  fairness strong(i in 1..3): A(i).ok`, ["strong A(i).ok", "weak A"]],
    [`${LIVE}  fairness weak: P(1) or A(_) when not x`, ["weak P(1) or A(_) when not x", "weak A"]],
    [`${LIVE}  const N = 2  def first = 1  fairness weak: P(N) or P(first)`, ["weak A", "weak P(N) or P(first)"]],
    ["property Wrong: eventually P(1) at done", undefined],
    ["property Safe: always (x => always x)", undefined],
    ["always possible X: x", undefined],
  ])("of `%s` is %j", async (text, expected) => {
    expect(fairnessIn(await sameResults(modelOf(SPEC + text), { continue: true }))).toEqual(expected);
  });

  test.each([
    ["fair", ["weak A"]],
    ["", undefined],
  ])("of a refinement of a %j action is %j", async (fair, expected) => {
    const abstract = `spec Once  var x: bool = false  ${fair} action Set { x := true }`;
    const { model, diagnostics } = compile(`${SPEC}refines Once from "once.steps"`, { read: () => abstract });
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    expect(fairnessIn(await check(present(model)))).toEqual(expected);
  });

  test.each([
    ["WF_x(Next)", "L", ["weak Next"]],
    ["WF_x(Next)", "Safe", undefined],
    ["\\A i \\in 1..3 : SF_x(A(i))", "L", ["strong A(i)"]],
    ["Fair(A(1)) /\\ Fair(A(2))", "L", ["weak A(1) in Fair(A(1))", "weak A(2) in Fair(A(2))"]],
    ["LET F(B(_)) == WF_x(B(1)) IN F(A)", "L", ["weak B(1) in F(A)"]],
    ["[]<>(x = 1)", "L", ["[]<>(x = 1)"]],
  ])("of `%s` for %s is %j", async (conjunct, claim, expected) => {
    const body = `VARIABLE x  A(i) == x' = i  Next == \\E i \\in 1..3 : A(i)  Fair(B) == WF_x(B)
      L == <>(x > 0)  Safe == [](x < 4)  Spec == x = 0 /\\ [][Next]_x /\\ ${conjunct}`;
    expect(fairnessIn(await check(moduleOf(body, `SPECIFICATION Spec PROPERTY ${claim}`)))).toEqual(expected);
  });

  test("of PlusCal names processes and labels", async () => {
    const body = `\n(* --algorithm M { variable x = 0;
      fair process (P \\in 1..2) { rest:- skip; take:+ x := 1 }
      fair+ process (Q = 3) { put: x := 1 } } *)\nL == <>(x = 1)`;
    const result = await check(moduleOf(body, "SPECIFICATION Spec PROPERTY L"));
    expect(fairnessIn(result)).toEqual(["weak P outside rest", "strong take", "strong Q"]);
  });

  test("is shortened from the weak end", () => {
    const weak = Array.from({ length: 9 }, (_, at) => ({ strength: "weak", name: `Step${at}` }) as const);
    const fairness = [...weak, { strength: "strong", name: "Worker.ok" } as const];
    const remarks = remarksOnAssumed({ fairness });
    expect(formatAssumedLines({ remarks })).toEqual([
      "Liveness assumes strong fairness of Worker.ok, and weak fairness of Step0, Step1 and 7 more. " +
        "The real system must eventually take these steps.",
    ]);
    expect(formatAssumedLines({ remarks }, { isFull: true })[0]).toContain("Step7 and Step8.");
  });
});
