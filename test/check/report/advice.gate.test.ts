import { describe, expect, it } from "vitest";
import { adviseOnModel, listAdvice } from "../../../src/check/report/advice/after-check.js";
import { applyRepair } from "../../../src/check/report/advice/suggestion.js";
import { selectionOf } from "../../../src/check/report/formats/format-result.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { formatCheck } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

const run = (model: Outline) => check(model, { engine: "reference" });

/** Returns the advice of the page, which the terminal has to print too. */
async function advise(model: Outline) {
  const result = await run(model);
  const advice = listAdvice(result, model, false);
  const text = advice.map((each) => each.text).join(" ");
  const report = formatCheck(result, { style: plain, source: model.source, ...selectionOf(model, undefined) });
  expect(report.replaceAll("\n", " ")).toContain(text);
  return { text, repair: advice.find((each) => each.repair)?.repair };
}

const service = (lossy: string, crash = "") => `channel asks of bool  channel replies of bool${lossy}
process Client { ask: send true to asks  wait: receive _ from replies }
process Server { idle: receive _ from asks  reply: send true to replies  goto idle  ${crash} }`;

const jobs = (release: string) => `type Phase = fresh | queued | over
var phase: 1..2 -> Phase = [_: fresh]  var free: bool = true
action Queue(j in 1..2) { when phase[j] == fresh  phase[j] := queued }
action Run(j in 1..2) { when free and phase[j] == queued  phase[j] := over  free := ${release} }`;

describe("a deadlock of a .steps spec", () => {
  it.each([
    ["Client at done", service("")],
    ["n >= 3", "var n: 0..3 = 0  action Up { when n < 3  n := n + 1 } // last"],
    ["forall j in 1..2: phase[j] != fresh and phase[j] != queued", jobs("true")],
    [
      "A at done",
      "var n: 0..1 = 0  var m: 0..1 = 0  process A { a: n := 1 }  process B { b: when m < n  m := n  goto b }",
    ],
    ["P at up", "var n: 0..3 = 0  process P { up: when n < 3  n := n + 1  goto up }"],
    [
      "Maker at done",
      `var n: 0..1 = 0  process Maker { make: n := 1 }
      process User { use: while true { when n > 0  n := 0 } }`,
    ],
  ])("ends with one repair: %s", async (condition, body) => {
    const spec = `spec S\n${body}`;
    const { text, repair } = await advise(modelOf(spec));
    expect(text).toContain(condition);
    expect((await run(modelOf(applyRepair(spec, present(repair))))).status).toBe("holds");
  });

  it.each([
    [
      /^Client is stuck at wait, .* `replies` lost a message\. .* timeout/,
      `${service(", lossy")} done when Client at done`,
    ],
    [
      /^No step is left, but `done when exists b in \{false\}: b` is false\.[^`]*$/,
      `${service("")}\ndone when exists b in {false}: b // why`,
    ],
    [
      /^No step is left, but `done when n == 2` is false\.[^`]*$/,
      "var n: 0..2 = 0  action Up { when n < 1  n := n + 1 }  done when n == 2",
    ],
    [/^Client is stuck(?!.*done when)/, `${service("", "on crash { goto idle }")} done when Client at done`],
    [/^Client is stuck at wait, .* Server crashed\./, service("", "on crash { goto done }")],
    [/^Client is stuck at wait, .* Server crashed\./, service("", "on crash { goto idle }")],
    [/^Run is stuck.* Only if .* with a `done when`/, jobs("false")],
    [
      /^P\(0\) and P\(1\) are stuck at two, waiting for `when free\[1 - i\]`/,
      `var free: 0..1 -> bool = [_: true]
      process P(i in 0..1) { one: when free[i]  free[i] := false  two: when free[1 - i]  free[i] := true  goto one }`,
    ],
    [/^B is stuck at b/, "var free: bool = true  process A { a: free := false }  process B { b: when free  goto b }"],
    [/correct its condition/, "var n: 0..3 = 0  action Up { when n > 0  n := 0 }"],
  ])("has no repair if it is real: %s", async (message, body) => {
    expect(await advise(modelOf(`spec S\n${body}`))).toEqual({
      text: expect.stringMatching(message),
      repair: undefined,
    });
  });

  it.each([
    [true, "var n: 0..3 = 0  action Up { when n < 3  n := n + 1 }"],
    [true, "var n: 0..2 = 0  action A { when n == 0  n := 1 }  action B { when n == 1  n := 2 }"],
    [true, "channel c of bool  process Mute { a: skip }  process Reader { get: receive _ from c  goto get }"],
    [false, jobs("true")],
    [false, service("")],
  ])("says whether the line is as weak as `true`: %s for %s", async (isWeak, body) => {
    expect((await advise(modelOf(`spec S\n${body}`))).text.includes("deadlock of this spec")).toBe(isWeak);
  });

  it("does not take a crash for the end of the work", async () => {
    const { text } = await advise(
      modelOf(`spec S  channel asks of bool  channel replies of bool
      process Client { ask: send true to asks  wait: receive _ from replies  goto wait }
      process Server { idle: receive _ from asks  reply: send true to replies  on crash { goto done } }`),
    );
    expect(text).toMatch(/^No step is left.* Server crashed\. If work remains.* after a crash of Server\. Add/);
  });

  it("stays visible after the repair of a harmless one", async () => {
    const { repair } = await advise(modelOf(`spec S\n${jobs("true")}`));
    expect((await run(modelOf(`spec S\n${jobs("false")}${repair?.text}`))).status).toBe("fails");
  });
});

describe("a deadlock that a bound causes", () => {
  const pair = (max: number, rest = "") => `spec S  channel c of bool max ${max}  var n: 0..1 = 0
    action Both { when n == 0  send true to c  send false to c  ${rest}  n := 1 }`;

  it("names the `max`, and has no `done when`", async () => {
    const { text, repair } = await advise(modelOf(pair(1)));
    expect(text).toMatch(/caused by the `max 1` of `c`.* an earlier `send` of the same step.*--bounded/);
    expect([text.includes("done when"), repair]).toEqual([false, undefined]);
  });

  it("names two, if one step needs both", async () => {
    const text = `spec S  channel c of bool max 1  channel d of bool max 1
      action Both { send true to c  send true to d }`;
    expect((await advise(modelOf(text))).text).toMatch(/the `max 1` of `c` and the `max 1` of `d`(?!.*earlier)/);
  });

  it("does not blame a `max` if the step would wait anyway", async () => {
    expect((await advise(modelOf(pair(1, "when n == 1")))).text).not.toContain("caused by");
  });

  it("calls no wait a bound if a step can end it", async () => {
    const spec = `spec S  const IsLate = true  var fd: int = 0
      process Producer { check: if IsLate { goto done }  write: fd += 1 }
      process Loop { poll: when fd > 0  fd := 0  goto poll }`;
    expect((await advise(modelOf(spec))).text).not.toContain("bounds the search");
  });

  it("names the guard of a counter, and extends the `done when`", async () => {
    const spec = `spec S  var round: int = 0  var won: bool = false
      action Retry { when not won and round < 3  round += 1 }
      action Win { when not won and round == 1  won := true }
      done when won // why`;
    const { text, repair } = await advise(modelOf(spec));
    expect(text).toContain("The condition `round < 3` ends this run");
    expect((await run(modelOf(applyRepair(spec, present(repair))))).status).toBe("holds");
  });
});

describe("an offered `done when` is tried", () => {
  const election = (rest: string) => `spec S  type Node = 1..2  ${rest}
    var busy: Node -> bool = [_: false]  var started: bool = false`;

  it.each([
    ["var up: set of Node = Node", "i in up", "up -= {i}"],
    ["var down: set of Node = {}", "i not in down", "down += {i}"],
    ["var alive: Node -> bool = [_: true]", "alive[i]", "alive[i] := false"],
  ])("on a node that crashes in the middle of its work: %s", async (state, isUp, crash) => {
    const spec = `${election(state)}
      action Start { when not started  started := true  busy[1] := true }
      action Finish(i in Node) { when ${isUp} and busy[i]  busy[i] := false }
      action Crash(i in Node) { when ${isUp} and started  ${crash} }`;
    const { text, repair } = await advise(modelOf(spec));
    expect(text).not.toContain("another deadlock");
    expect((await run(modelOf(applyRepair(spec, present(repair))))).status).toBe("holds");
  });

  it("and a real deadlock behind it is announced, and stays", async () => {
    const spec = `spec S  var free: bool = true
      process P { a: either { goto done } or { free := false }  b: skip  c: when free }
      process Server { serve: while true { when false } }`;
    const { text, repair } = await advise(modelOf(spec));
    expect(text).toContain("finds another deadlock");
    expect((await run(modelOf(applyRepair(spec, present(repair))))).status).toBe("fails");
  });

  it("and joins one that has missed an end", async () => {
    const spec = (done: string) => `spec S  var n: 0..2 = 0  action Go(k in 1..2) { when n == 0  n := k }  ${done}`;
    const { text } = await advise(modelOf(spec("done when n == 2")));
    const [, joined = ""] = present(/replace it by `(done when n == 2 or .*?)`/.exec(text) ?? undefined);
    expect((await run(modelOf(spec(joined)))).status).toBe("holds");
  });
});

it("tells an idle server of PlusCal from a waiting client", async () => {
  const module = (last: string) => `---- MODULE M ----
(* --algorithm M { variable asked = FALSE;
process (Client = 1) { ask: asked := TRUE; wait: ${last} }
process (Server = 2) { serve: while (TRUE) { await asked; asked := FALSE } } } *)
====`;
  const compile = (last: string, text = "SPECIFICATION Spec CHECK_DEADLOCK TRUE") =>
    present(compileTla(module(last), { name: "M.tla", config: { name: "M.cfg", text } }).model);
  const { repair } = await advise(compile("skip"));
  const config = applyRepair("SPECIFICATION Spec CHECK_DEADLOCK TRUE", present(repair));
  expect((await run(compile("skip", config))).status).toBe("holds");
  const text = expect.stringMatching(/^Client is stuck at wait/);
  expect(await advise(compile("await asked"))).toEqual({ text, repair: undefined });
});

it("says how to add fairness, and then how to update the model", async () => {
  const spec = "spec S  process P { a: skip }  property Ends: eventually P at done  model m { fails Ends }";
  expect((await advise(modelOf(spec, "m"))).text).toContain("Write `fair` before");
  const fair = spec.replace("process", "fair process");
  const model = modelOf(fair, "m");
  const [advice] = adviseOnModel(await run(model), model);
  expect(applyRepair(fair, present(advice?.repair))).toContain("model m { holds Ends }");
});

it("has the hint of a value outside its range", async () => {
  const model = modelOf("spec S  var n: 0..1 = 0  action Up { n := n + 1 }");
  expect(listAdvice(await run(model), model)).toEqual([{ text: expect.stringMatching(/^Hint: .*wider range/) }]);
});

describe("a deadlock at a `receive`", () => {
  const waiting = (step: string, kind = "") =>
    modelOf(`spec S  var x: 0..3 = 3  channel c of (0..3, bool) ${kind}
    process P { a: send (1, true) to c  send (2, true) to c  b: ${step} }`);

  it.each([
    ["(3, _)", ""],
    ["(== x, _)", ""],
    ["(== x, _)", ", duplicating"],
    ["(== x - 1, _)", ", fifo"],
    ["(== x - 1, == (x < 0))", ""],
    ["(== len(c) + 1, _)", ""],
  ])("names the message that %s does not match %s", async (pattern, kind) => {
    const { text } = await advise(waiting(`receive ${pattern} from c`, kind));
    expect(text).toContain(`for \`receive ${pattern} from c\`. The message (1, true) in \`c\` does not match.`);
  });

  it("shows the mailbox and the expected value once", async () => {
    const { claims } = await run(waiting("receive (== x, _) from c"));
    const parts = [{ text: "c" }, { text: "x", value: 3 }];
    expect(claims[0]?.waits).toMatchObject([{ reason: "no message", ways: [{ parts }] }]);
  });

  it("names only the later guard if a message matches", async () => {
    const { text } = await advise(waiting("receive (== x - 1, _) from c  when x == 0"));
    expect(text).toContain("waiting for `when x == 0`. Let");
  });

  it("names the guard of a timeout", async () => {
    const { text } = await advise(waiting("either { receive (3, _) from c } or timeout { when x == 0 }"));
    expect(text).toContain("enable the branch that `when x == 0` blocks");
    expect(text).not.toContain("add a timeout");
  });
});

it.each(["when x", "while not x { Tick }"])("names an enabled process without fairness beside `%s`", async (wait) => {
  const model = modelOf(`spec S  var x: bool = false  var y: bool = false
    def Tick { y := not y }
    fair process W { a: ${wait} }
    process Reaper { r: x := true  s: skip }
    action Later { when x  Tick }
    action Stutter { skip }
    property L: eventually W at done`);
  const options = { style: plain, source: model.source, ...selectionOf(model, undefined) };
  expect(formatCheck(await run(model), options)).toMatch(
    / {2}Reaper at r is enabled( throughout the loop)?, but the spec has no fairness for this step\n/,
  );
});
