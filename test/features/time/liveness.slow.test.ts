import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { formatReport } from "../../../src/library-reports.js";
import { checked, errorsOf, failing } from "./support.js";

/** Returns the status of the claim `P`. */
async function verdictOf(text: string, options?: InternalOptions): Promise<string | undefined> {
  return (await checked(`spec T\n${text}`, options)).claims.find(({ name }) => name === "P")?.status;
}

describe("time goes on", () => {
  const BRIEF = `var since: time? = none
    var late: bool = false
    fair action Open { when since == none  since := now }
    fair action Close { when since != none  if now > since { late := true }  since := none }
    property P: eventually late\n`;
  /** An overdue message can be received in every other state. */
  const FLICKER = `var open: bool = true
    var alarm: time = now + 2
    channel c of bool, delay 1
    init { send true to c }
    action Flip { open := not open }
    action Hear { when open  receive _ from c }\n`;

  it.each([
    ["no bound", ""],
    ["`within`", "var on: bool = false  action Never within 1 { when on  on := false }"],
    ["`delay`", "channel c of bool, delay 1  action Hear { receive _ from c }"],
  ])("also if it passes only while nothing ages, in a spec with %s", async (_, more) => {
    expect(await verdictOf(BRIEF + more)).toBe("fails");
  });

  it("without advice to make it fair", async () => {
    expect(formatReport(await checked(`spec T\n${BRIEF}`))).not.toMatch(/for Tick|weak fairness does not force/);
  });

  it.each([
    "action Serve within 3 { when on  served := true }",
    "process Serve { a within 3: when on  served := true }",
    "procedure f() { a within 3: when on  served := true }  process Serve within 1 { b: f() }",
  ])("and a loop says why a bound does not force its step: %s", async (serve) => {
    const text = `spec T  var on: bool = false  var served: bool = false
      action Flip within 1 { on := not on }  ${serve}  property P: eventually served`;
    expect(formatReport(await checked(text))).toMatch(/Serve.* but not in state \d, so `within` does not force it/);
  });

  it("although a step is due in every other state", async () => {
    expect(await verdictOf(`${FLICKER}property P: eventually now >= alarm`)).toBe("holds");
    expect(await verdictOf(`${FLICKER}property P: eventually c == []`)).toBe("fails");
  });

  it("in a renumbered spec with a `delay`", async () => {
    const text = `var sent: 0.. = 0
      var got: 0.. = 0
      channel c of 0.., delay 2
      action Send within 1 { when got == sent  sent += 1  send sent to c }
      action Hear { receive n from c  got := n }
      property P: always eventually got == sent`;
    expect(await verdictOf(text, { engine: "generated", maySeekBugs: true })).toBe("holds");
  });

  it("unless a due step fails, which leaves the claims undecided", async () => {
    const text = `var start: time = now
      var n: 0..1 = 0
      action A within 1 { assert n == 1 }
      action B { when now > start + 3  n := 1 }\n`;
    for (const claim of ["property P: eventually n == 1", "invariant P: n == 0"])
      expect(await verdictOf(text + claim, { continue: true })).toBe("undecided");
  });
});

describe("a fair branch that only copies old instants", () => {
  const HEAD = `var a: time = now - 1
    var b: time = now - 2
    var n: 0..1 = 0
    var odd: bool = false
    property P: eventually n == 1
    def Trade { let old = a  a := b  b := old }\n`;
  const HEAR = "channel c of time max 1, duplicating  init { send now to c }  fair action Hear";

  it.each([
    "fair action A { either { Trade } or { n := 1 } }",
    "fair process A { l: either { Trade  goto l } or { n := 1 }  on crash { goto l } }",
    "action A { Trade }  action B { n := 1 }  fairness weak: A or B",
    "strongly fair action A { if odd { n := 1 } else { Trade } }  fair action Flip { odd := not odd }",
    "fair action A { either { a := if odd then b else now } or { n := 1 } }",
    "var r: {at: time} = {at: now}  fair action A { either { r := r with {at: now} } or { n := 1 } }",
    `${HEAR} { receive _ from c  Trade }  fair action B { when c == []  n := 1 }`,
    "channel c of time max 1  init { send now to c }\n" +
      "fair action A { either { receive t from c  send a to c  a := t } or { n := 1 } }",
  ])("leaves liveness undecided: %s", async (steps) => {
    expect(await verdictOf(HEAD + steps)).toBe("undecided");
  });

  it("does so in compiled code, and decides safety", async () => {
    const text = `spec T\n${HEAD}fair action A { either { Trade } or { n := 1 } }\nproperty Safe: always n <= 1`;
    const { claims } = await checked(text, { engine: "generated" });
    expect(claims.map(({ status }) => status)).toEqual(["holds", "undecided", "holds"]);
  });

  it.each([
    ["fair action A { Trade }  fair action B { n := 1 }", "holds"],
    [`${HEAR} { receive t from c  if n == 0 { a := t  n := 1 } }`, "holds"],
    ["fair action A { either { Trade  odd := not odd } or { n := 1 } }", "fails"],
    ["fair action A { either { let old = a  a := max(b, now - 3)  b := max(old, now - 3) } or { n := 1 } }", "fails"],
  ])("is decided if that cannot matter, or in the form of the hint: %s", async (steps, status) => {
    expect(await verdictOf(HEAD + steps)).toBe(status);
  });

  it("is refused if `taken` names its step", () => {
    const errorsWith = (body: string) =>
      errorsOf(`spec T\n${HEAD}channel c of time\naction A { ${body} }\nstep invariant S: not taken A`);
    expect(errorsWith("a := b")).toEqual(["E0541 a := b"]);
    expect([errorsWith("a := max(b, now - 3)"), errorsWith("receive t from c  a := t")]).toEqual([[], []]);
  });

  it.each([
    ["a loss", "channel c of time, lossy  action A { receive t from c  @ }", "A"],
    ["another receiver", "channel c of time  action A { receive t from c  @ }  action B { receive _ from c }", "A"],
    ["another instance", "channel c of time  action A(i in 1..2) { receive t from c  @ }", "A(1)"],
    ["a shared key", "channel c: 0..0 of time  action A(i in 1..2) { receive t from c[i div 3]  @ }", "A(1)"],
    ["a step that also copies", "action A { n := 1 }  action B { let t = b  n := 1  @ }", "A"],
    ["a receiver that does", "channel c of time  action A { receive _ from c }  action B { receive t from c  @ }", "A"],
    ["a crash", "process A { l: let t = b  @  on crash { goto done } }", "A"],
  ])("is refused if `taken` could be true of %s", (_, steps, name) => {
    const errorsWith = (store: string) =>
      errorsOf(`spec T\n${HEAD}${steps.replace("@", store)}\nproperty Q: eventually taken ${name}`);
    expect([errorsWith("a := t"), errorsWith("a := max(t, now - 3)")]).toEqual([["E0541 a := t"], []]);
  });

  it.each([
    "channel c: 1..2 of time  action A(i in 1..2) { receive t from c[i]  a := t }",
    "action A(i in 1..2) { n := 1 }  action B { Trade }  process C { l: n := 1  a := b }",
    "process A(i in 1..2) { l: a := b  m: skip  on crash { goto l } }",
  ])("may have `taken` if no other step looks like it: %s", (steps) => {
    expect(errorsOf(`spec T\n${HEAD}${steps}\nproperty Q: eventually taken A(1)`)).toEqual([]);
  });
});

describe.each(["reference", "generated"] as const)("a claim about steps, in the %s engine,", (engine) => {
  const LEASE = "var ends: time = now + 3  action Revoke { when now < ends  ends := now }  done when true\n";
  const FLIP = "var n: 0..1 = 0  var old: time = now - 5  fair action Flip { when now >= old + 2  n := 1 - n }\n";
  const DUE = `var a: time = now - 1  var b: time = now - 2  var start: time = now  var n: 0..1 = 0
    action Go within 1 { when n == 0  n := 1 }
    property P: always (n == 0 and now >= start + 1 => n' == 1)\n`;

  it.each([
    ["step invariant P: now < ends and (now >= ends)' => taken Revoke", "fails"],
    ["property P: eventually taken Revoke", "fails"],
    ["fairness weak: Revoke  property P: always (taken Revoke => (now >= ends)')", "holds"],
  ])("tells a tick from a step that stores the same ages: %s", async (claim, status) => {
    expect(await verdictOf(LEASE + claim, { engine })).toBe(status);
  });

  it.each([
    ["always (n == 1 => n' == 0)", "fails"],
    ["eventually always n' != n", "fails"],
    ["eventually always taken Flip", "fails"],
    ["always eventually taken Flip", "holds"],
  ])("sees the ticks in which nothing ages: %s", async (claim, status) => {
    expect(await verdictOf(`${FLIP}property P: ${claim}`, { engine })).toBe(status);
  });

  it("hides no deadlock behind those ticks", async () => {
    const text = "spec T  var t: time = now  var n: 0..1 = 0  action A { when n == 0  n := 1 }";
    expect(failing(await checked(`${text}  property P: always n' >= n`, { engine }))).toEqual(["deadlock"]);
  });

  it.each([
    ["a := now", "fails"],
    ["a := b", "undecided"],
    ["skip", "holds"],
  ])("sees a step without fairness that changes only an instant: %s", async (body, status) => {
    expect(await verdictOf(`${DUE}action A { ${body} }`, { engine })).toBe(status);
  });
});

describe("time goes on when nothing ages", () => {
  const FLIP = "var b: bool = false  var t: time = now\naction Flip { when now >= t  b := not b }\n";

  it.each([
    ["always eventually not taken Flip", "holds"],
    ["always eventually b' == b", "holds"],
    ["always eventually taken Flip", "fails"],
    ["eventually always not taken Flip", "fails"],
  ])("%s: %s", async (property, verdict) => {
    for (const engine of ["reference", "generated"] as const)
      expect(await verdictOf(`${FLIP}property P: ${property}`, { engine })).toBe(verdict);
  });
});

describe.each(["", "within 2"])("a prefix breaks a property without a loop, with the bound `%s`", (bound) => {
  it.each([
    "always (taken A => n == 0)",
    "always (n == 1 => always n == 1)",
    "not eventually (taken A and n == 1)",
    "(always n' <= 1) and (eventually n == 1)",
    "forall i in 1..2: always (taken A => n < i)",
  ])("%s", async (property) => {
    const { claims } = await checked(`spec T  var t: time = now  var n: 0..5 = 0
      fair action A ${bound} { when now >= t + 1  n += 1 }
      constraint Small: n < 4
      property P: ${property}`);
    const claim = claims.find(({ name }) => name === "P");
    expect([claim?.status, claim?.trace?.loop]).toEqual(["fails", undefined]);
  });
});
