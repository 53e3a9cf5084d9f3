import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { isUnfinished } from "../../../../src/check/outcome/unfinished.js";
import { strictStatusOfCheck } from "../../../../src/check/report/strict.js";
import { listRemarks } from "../../../../src/core/contracts/remark.js";
import { check } from "../../../../src/features/assembly/check.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";
import { codesOf, specNamed } from "./support.js";

describe("no doubt is lost", () => {
  it("a caveat on calls precedes one on crashes, even if only the variant has it", async () => {
    const result = await check(
      modelOf(`spec Order
var n: int = 0
var phase: 0..3 = 0
var t: bool = false
var owner: 0..2 = 0
var crashed: bool = false
var fin: bool = false
action Tick { n += 1  t := not t  if phase < 3 { phase += 1 } }
fairness weak: Tick
procedure acquire(i: 1..2) { g: when owner == 0 and phase == 3  owner := i }
procedure release() { g: owner := 0 }
process Node(i in 1..2) {
  var leads: bool = false
  start: acquire(i)  leads := true
  work: release()  leads := false
}
process W { w: fin := true
  on crash { crashed := fin  goto w } }
constraint Few: n <= 1
invariant C: not (Node(1).leads and Node(2).leads)
invariant K: not crashed
property L: always eventually t`),
    );
    expect(listRemarks("caveat", result).map(({ code }) => code)).toEqual(["hidden race", "crash at done"]);
  });

  it("a signal before the search for races leaves the check unfinished", async () => {
    const stop = new AbortController();
    const options: InternalOptions = { signal: stop.signal, onProvisional: () => stop.abort() };
    const result = await check(specNamed("no_flag"), options);
    expect(byGroup(result).general).toContainEqual(
      expect.objectContaining({ code: "variant unfinished", message: expect.stringContaining("races within steps") }),
    );
    expect([result.status, isUnfinished(result)]).toEqual(["holds", true]);
  });

  it("a busy wait beyond a constraint is a caveat, with a real trace", async () => {
    expect((await check(specNamed("far_spin"))).renumbering, "that spec is finite").toBeUndefined();
    const result = await check(specNamed("far_spin", "action Skip { when round == 5  round += 2 }"));
    const remark = byGroup(result).general.find(({ code }) => code === "busy wait");
    expect(remark).toMatchObject({ level: "caveat", evidence: { premise: "without Few" } });
    expect(remark?.evidence?.claims[0]?.trace?.states.at(-1)?.values[0]).toBe(6);
  });

  it("a claim that gains beside a refused one is searched for races", async () => {
    const result = await check(specNamed("no_flag_step", "constraint Few: number[1] + number[2] <= 1"));
    expect(codesOf(result)).toContain("depends on atomicity");
  });

  it("without a race, whole steps are an assumption", async () => {
    const model = modelOf(`spec S  var n: int = 0  var m: int = 0
      process P(i in 1..2) { a: m := n  n += 1  goto a }  invariant I: n >= 0`);
    expect(codesOf(await check(model))).toEqual(["atomic steps assumed", "no overflow assumed"]);
  });

  it("a counter is no busy wait", async () => {
    expect(codesOf(await check(specNamed("counter")))).toEqual(["no overflow assumed"]);
  });

  it("nor is it under `memory`, where renumbering undoes its write", async () => {
    const model = modelOf(`spec S  var n: int = 0  var stop: bool = false
      process P { a: n := max(n + 1, 0)  b: if not stop and n > 0 { goto a } }
      invariant I: n >= 0  model m { memory sequential }`);
    expect(codesOf(await check(model)).join()).not.toContain("busy wait");
  });

  it.each([
    ["", "", true],
    ["", "model m { memory sequential }", true],
    ["action Go { go := true }", "", false],
  ])("a spin that counts its tries, with `%s` and `%s`, may be stuck: %s", async (action, memory, isStuck) => {
    const model = modelOf(`spec S  var go: bool = false  ${action}
      process P(i in 1..2) { var tries: int = 0  spin: while not go { tries += 1 }  go := true }  ${memory}`);
    const result = await check(model);
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result).includes("possible busy wait")).toBe(isStuck);
  });

  it.each([
    ["process P { var j: int = 0  a: while not go { j := 0  b: while j < 2 { n += 1  j += 1 } } }", true],
    ["process P { var j: int = 0  a: while not go { j := 0  b: while j < 2 { when n >= 0  n += 1  j += 1 } } }", true],
    ["process P(i in 1..2) { a: while not go { when n >= 0  n += 1 } }", false],
    ["process P { var k: int = 0  spin: while not go { let t = k + 1  k := t } }", true],
    ["process P { spin: while not go { skip } }  process Q { var k: int = 0  w: while true { k += 1 } }", true],
  ])("only a shared stamp that steers a step is progress: %s", async (processes, isStuck) => {
    const opener = "process Opener { o: either { go := true } or { skip } }";
    const result = await check(modelOf(`spec S  var n: int = 0  var go: bool = false  ${processes}  ${opener}`));
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result).some((code) => code.endsWith("busy wait"))).toBe(isStuck);
  });

  it("a spin that copies two stamps in turns is a busy wait", async () => {
    const model = modelOf(`spec S  var a: int = 0  var b: int = 1  var stuck: bool = false
      action Up { when not stuck  a += 1  b := a + 1 }
      action Stick { when not stuck  stuck := true }
      process P(i in 1..1) { var t: int = 0  x: t := a  y: t := b  if stuck { goto x }  z: a := a  goto x }`);
    expect(codesOf(await check(model)).join()).toContain("busy wait");
  });

  it.each([
    ["read: t := served  inc: t += 1", ["busy wait"]],
    ["read: t := served + 1  inc: t := max(t, drawn)", []],
    ["read: t := max(t, served)  inc: t += 1", ["busy wait undecided"]],
  ])("a wait loop cannot leave through a wide gap unnoticed: %s", async (loop, codes) => {
    const model = modelOf(`spec S  var drawn: int = 0  var served: int = 0
      process P { var t: int = 0
        draw: drawn += 1  either { goto draw } or { skip }
        ${loop}  test: if t + 1 < drawn { goto read }
        serve: served := drawn  t := 0  goto draw }`);
    const result = await check(model);
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result).filter((code) => code.includes("busy wait"))).toEqual(codes);
  });

  it("nor can the main loop of another process", async () => {
    const model = modelOf(`spec S  var drawn: int = 0  var served: int = 0
      process Client { draw: drawn += 1  either { goto draw } or { skip }
        wait: if served != drawn { goto wait } else { goto draw } }
      process Server { var t: int = 0
        read: t := served  inc: t += 1  test: if t + 1 >= drawn { served := drawn }  goto read }`);
    expect(codesOf(await check(model))).toContain("busy wait");
  });

  it("a right lock that counts its spins gets no note", async () => {
    const model = modelOf(`spec S  var held: bool = false
      process P(i in 1..2) { var tries: int = 0
        spin: if held { tries += 1  goto spin } else { held := true }
        cs: skip  exit: held := false  goto spin }`);
    const result = await check(model);
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result).join()).not.toContain("busy wait");
  });

  it("a halt with a count that is switched off is no busy wait", async () => {
    const model = modelOf(`spec S  const Count = false  var n: int = 0
      process P { work: n += 1  either { goto work } or { skip }  halt: if Count { n += 1 }  goto halt }`);
    const result = await check(model);
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result).join()).not.toContain("busy wait");
  });

  it("a busy wait that only the variant has is an open question without a trace", async () => {
    const model = modelOf(`spec S  var a: int = 0  var b: int = 0
      process P { up: a += 1  a2: a += 1  a3: a += 1  b1: b += 1  b2: b += 1
        spin: while a == b { skip }
        b3: b := a  goto up }`);
    const remarks = byGroup(await check(model)).general.filter(({ code }) => code.includes("busy wait"));
    expect(remarks).toMatchObject([{ code: "possible busy wait", level: "open" }]);
    expect(remarks?.[0]?.evidence).toBeUndefined();
  });

  it.each([
    ["cached := false", ["crash at done", "crash at done undecided", "no overflow assumed"]],
    ["skip", ["no overflow assumed"]],
  ])("a crash with `%s` gets an answer", async (loss, codes) => {
    const store = `var cached: bool = false  var acked: bool = false  invariant Durable: acked => cached
      process Db { write: cached := true  ack: acked := true  on crash { ${loss}  goto write } }`;
    expect(codesOf(await check(specNamed("counter", store)))).toEqual(codes);
  });
});

it("a forced branch is no finding if only a mailbox that never drains needs it", async () => {
  const specWith = (max: string) => `spec S  channel jobs of bool ${max}
    var isClosed: bool = false  var isOver: bool = false
    action Post { when not isClosed  send true to jobs }
    fair action Close { isClosed := true }
    fair action Take { receive _ from jobs }
    fair action Finish { when isClosed and jobs == []  isOver := true }
    fair process Boss { away: either { isOver := true } or { goto away } }
    property Ends: eventually isOver`;
  expect(codesOf(await check(modelOf(specWith("max 3")))).join()).not.toMatch(/branch/);
  const result = await check(modelOf(specWith("")));
  expect(result.renumbering?.channels).toEqual(["jobs"]);
  expect(codesOf(result)).toContain("forced branch undecided");
  expect([byGroup(result).findings, strictStatusOfCheck(result, [])]).toEqual([[], "holds"]);
});

it("the caveat on a loop of retries advises a claim that costs no verdict", async () => {
  const text = `spec S  channel requests of bool, lossy  channel replies of bool, lossy
    process Client { ask: send true to requests  wait: either { receive _ from replies } or { goto ask } }
    process Server { serve: receive _ from requests  send true to replies  goto serve }
    done when Client at done`;
  const { status, general } = byGroup(await check(modelOf(text)));
  expect([status, general]).toMatchObject(["holds", [{ code: "loop may hang" }]]);
  expect(general?.[0]?.message).toContain("Client at {ask, wait} ~> not Client at {ask, wait}");
});

it("the note on a spin beside a mailbox that fills advises bounds", async () => {
  const model = modelOf(`spec S  channel log of bool  var go: bool = false
    action Note { send true to log }  action Go { go := true }
    process P { a: while not go { b: skip } }`);
  const { status, general } = byGroup(await check(model));
  expect(status).toBe("holds");
  expect(general?.find(({ code }) => code === "busy wait undecided")?.message).toMatch(/with bounds too$/);
});

it.each(["spin", "undone"])("the doubt of %s survives a stop in each search", async (name) => {
  for (let search = 1; ; search++) {
    const controller = new AbortController();
    let begun = 0;
    const options: InternalOptions = {
      signal: controller.signal,
      onSearchBegin: () => {
        if (++begun === search) controller.abort();
      },
    };
    const result = await check(specNamed(name), options);
    expect(strictStatusOfCheck(result, [])).not.toBe("holds");
    if (begun < search) return expect(search).toBeGreaterThan(3);
  }
});
