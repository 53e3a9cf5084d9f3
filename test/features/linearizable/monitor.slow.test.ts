import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { legendOf } from "../../../src/check/report/history/phrases.js";
import { drawSpaceTime } from "../../../src/check/report/messages/space-time-diagram.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import type { CheckResult, Trace } from "../../../src/core/contracts/result.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { type Model, withDeadlockAllowed } from "../../../src/core/language/model.js";
import { check } from "../../../src/features/assembly/check.js";
import { Verdicts } from "../../../src/tools/prove/verdicts.js";
import { checkOnLocalCluster } from "../../support/local-cluster.js";
import { checkThenWalk } from "../../support/random-runs.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

const fileModel = (name: string, model: string) => modelOf(readFileSync(new URL(name, import.meta.url), "utf8"), model);

function verdictsOf({ claims }: Pick<CheckResult, "claims">): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status, within }) => [name, [status, ...within].join(" ")]));
}

const checkText = (text: string, options?: CheckOptions) => check(modelOf(text), { engine: "reference", ...options });

/** Each step and state must be one that the spec without a monitor describes in the same way. */
function expectPlain(trace: Trace | undefined, model: Model): void {
  const engine = interpret(model, []);
  const { states, variables } = present(trace);
  expect(variables).toEqual(engine.variables);
  for (const [at, { step, values }] of states.slice(1).entries()) {
    const branches = engine.branches(engine.stateOf(present(states[at]).values));
    expect(branches.map((each) => [each.step, each.next && engine.values(each.next)])).toContainEqual([step, values]);
  }
}

/** Up to six writes get lost. `stale` says when a read is wrong. */
const lossy = (claims: string, stale = "false") => `spec Lossy
  type Reply = ok | unknown
  var x: 0..1 = 0
  var lost: 0..6 = 0
  procedure put(v: 0..1): Reply {
    a: skip
    b: either { x := v  return ok } or { when lost < 6  lost += 1  return unknown }
  }
  procedure get(): 0..2 { a: return if ${stale} then 2 else x }
  fair process C { next: either { pick v in {1} { put(v) } } or { get() }  goto next }
  linearizable Reg from r: 0..1 = 0 { put(v) becomes v returns ok pending unknown, get() returns r }
  ${claims}`;

/** The first step of the call changes only the monitor. */
const SPIN = `spec Spin
  procedure wait() { spin: if true { goto spin } }
  process C { start: wait() }
  linearizable Idle from r: bool = true { wait() }
  step invariant Still: C at wait.spin => not taken C`;

describe("a linearizable claim leaves the other claims alone", () => {
  it("beyond its bound", async () => {
    const claims = "invariant Few: lost < 6  reachable Six: lost == 6  property Back: always eventually C at next";
    const result = await checkText(lossy(claims), { continue: true });
    const others = { deadlock: "holds", Few: "fails", Six: "holds", Back: "holds" };
    expect(verdictsOf(result)).toEqual({ Reg: "holds within pending", ...others });
    expect(result.status).toBe("fails");
  });

  it("if a limit cuts only the second search", async () => {
    const result = await checkText(lossy("invariant Few: lost < 6").replace("= 0 {", "= 0 pending max 0 {"), {
      maxDepth: 12,
    });
    expect(verdictsOf(result)).toEqual({ deadlock: "undecided", Reg: "holds within pending", Few: "undecided" });
    expect([result.status, result.cut?.kind]).toEqual(["incomplete", "max-depth"]);
  });

  it.each(["", "reachable One: lost == 1"])("if that limit may hide an error beside `%s`", async (claim) => {
    const model = withDeadlockAllowed(modelOf(lossy(claim).replace("= 0 {", "= 0 pending max 0 {")));
    const { status, counts } = await check(model, { engine: "reference", maxStates: 30 });
    expect([status, counts.states]).toEqual(["incomplete", 30]);
  });

  it("also another linearizable claim", async () => {
    const other = "linearizable Small from s: bool = true { get() returns 0, get() returns 1 }";
    const result = await checkText(lossy(other, "lost == 6"));
    expect(verdictsOf(result)).toMatchObject({ Reg: "holds within pending", Small: "fails" });
  });

  it("if a step changes only the monitor", async () => {
    expect(verdictsOf(await checkText(SPIN))).toEqual({ deadlock: "holds", Idle: "holds", Still: "holds" });
    const { status, checked } = await simulate(modelOf(SPIN), { runs: 1, steps: 4, engine: "reference" });
    expect([status, checked.map(({ name }) => name)]).toEqual(["no violation found", ["Idle", "Still"]]);
  });

  it("in a simulation beyond its bound", async () => {
    const result = await simulate(modelOf(lossy("invariant Few: lost < 6")), { runs: 5, engine: "reference" });
    expect(verdictsOf(result)).toEqual({ Few: "fails" });
  });
});

describe("a linearizable claim", () => {
  it("opens a call in its own first step", async () => {
    const { claims } = await check(fileModel("cached.steps", "stale"), { engine: "reference" });
    expect(claims[1]?.history?.calls.map(({ steps }) => steps)).toEqual([[3], [4], [5]]);
  });

  it("is neither inductive nor proved", async () => {
    const result = await checkText(SPIN, { induct: {} });
    expect([result.status, verdictsOf(result).Idle]).toEqual(["incomplete", "undecided"]);
    expect(() => new Verdicts(modelOf(SPIN), ["Idle"])).toThrow("does not cover");
    expect(() => new Verdicts(modelOf(lossy("")), undefined)).toThrow("does not cover");
  });

  it("is undecided if an error in an arm removes a step", async () => {
    const result = await checkText(lossy("").replace("returns r", "returns 1 div r"), { continue: true });
    expect([result.status, verdictsOf(result)]).toEqual(["fails", { deadlock: "holds", Reg: "undecided" }]);
  });

  it("reports a forgotten arm for its reads", async () => {
    const { findings } = byGroup(await checkText(lossy("", "true").replace(", get() returns r", "")));
    expect(findings).toContainEqual(expect.objectContaining({ message: expect.stringContaining("reads `r`") }));
  });

  it("suggests `pending` only for a result that no arm has, and a stale read still fails with it", async () => {
    const adviceOn = async (text: string) => legendOf(present((await checkText(text)).claims[1]?.history));
    expect(await adviceOn(lossy("", "lost == 2").replace("pending unknown", ""))).toContain("Only if the real client");
    expect(await adviceOn(lossy("", "lost == 2"))).not.toContain("pending");
  });

  it("does not address an unread reply to the only client that has read one", async () => {
    const { claims } = await checkText(`spec Replies
      channel replies of 1..2
      procedure ask(c: 1..2): bool { a: send 1 to replies  send 2 to replies  b: receive == c from replies  return false }
      process C(c in 1..2) { next: ask(c) }
      linearizable Yes from r: bool = true { ask(_) returns r }`);
    expect(drawSpaceTime(present(claims[1]?.trace)).inTransit.map(({ to }) => to)).toEqual(["replies"]);
  });

  it("reports a pending value that is also a result", async () => {
    const { findings } = byGroup(await checkText(lossy("").replace("get() returns r", "$& pending 0")));
    expect(findings).toContainEqual(expect.objectContaining({ code: "result never checked", claims: ["Reg"] }));
  });

  it("is undecided if too many orders explain a history, also if a call returns in that step", async () => {
    const wide = `spec Wide
      var x: 0..7 = 0
      procedure log(v: 1..7): 0..7 { a: x += 1  if v == 7 { return 6 }  b: when false  return 0 }
      process C(c in 1..7) { next: when x == c - 1  log(c) }
      done when true
      linearizable Log from s: seq of 1..7 = [] { log(v) becomes append(s, v) returns len(s) }`;
    const result = await checkText(wide, { engine: "generated" });
    expect([result.status, verdictsOf(result)]).toEqual(["incomplete", { deadlock: "holds", Log: "undecided" }]);
    expect([result.constraints, byGroup(result).notes.at(-1)?.details?.name]).toEqual([[], "Log"]);
  });
});

describe("the monitor", () => {
  it("accepts a queue that has no refinement mapping", async () => {
    const result = await check(fileModel("queue.steps", "right"));
    expect([result.status, result.counts.states, byGroup(result).findings]).toEqual(["holds", 6403, []]);
  });

  it.each([{}, { reduce: true }, { why: true }])("is in no trace of a check with %o", async (options) => {
    const model = modelOf(lossy("", "lost == 2"));
    const { claims, constraints } = await check(model, { ...options, continue: true });
    expectPlain(claims[1]?.trace, model);
    expectPlain(constraints[0]?.example, model);
    expect(claims[1]?.history?.calls.map(({ status }) => status)).toEqual(["pending", "pending", "unexplained"]);
  });

  it("is in no trace of a simulation", async () => {
    const model = modelOf(lossy("", "lost == 2"));
    const { claims, shortened, sample } = await simulate(model);
    for (const trace of [claims[0]?.trace, shortened?.claims[0]?.trace, sample]) expectPlain(trace, model);
    expect(shortened?.claims[0]?.history?.possibleResults).toContain(1);
  });

  it("ends a search that only its bound makes finite, and says so", async () => {
    const { claims, notes } = byGroup(
      await check(modelOf(lossy("").replace("0..6", "int").replace("when lost < 6", ""))),
    );
    expect(verdictsOf({ claims })).toEqual({ deadlock: "holds within pending", Reg: "holds within pending" });
    expect(notes?.at(-1)?.message).toContain("beyond `pending` did not finish");
  });

  it("does not shorten the walks of other claims", async () => {
    const noise =
      "var n: int = 0  action Noise { either { n := 2 * n mod 999983 } or { n := (2 * n + 1) mod 999983 } }";
    const model = modelOf(lossy(`${noise}  invariant Few: lost < 6`));
    expect(verdictsOf(await checkThenWalk(model, { maxStates: 110_000 })).Few).toBe("fails");
  });

  it("runs on a cluster", async () => {
    const model = () => fileModel("queue.steps", "rereads");
    const { claims } = await checkOnLocalCluster(model, { reduce: true }, { partitions: 3 });
    expect([claims[1]?.trace?.states.length, claims[1]?.history?.calls.length]).toEqual([11, 3]);
    expectPlain(claims[1]?.trace, model());
  });

  it("runs in the walks after a cut-off, and is named as its cause", async () => {
    const model = modelOf(`spec Deep
        procedure log(v: 0..3): bool { a: return true }
        process C { next: pick v in 0..3 { log(v) }  goto next }
        linearizable Log from s: seq of 0..3 = [] { log(v) becomes append(s, v) returns len(s) < 20 }`);
    const { claims, walks, notes } = byGroup(await checkThenWalk(model, { maxStates: 110_000 }));
    expect([walks?.runs, claims[1]?.history?.calls.length]).toEqual([1, 21]);
    expect(notes?.[0]?.message).toContain("the spec alone has 5 states");
    expectPlain(claims[1]?.trace, model);
  });
});
