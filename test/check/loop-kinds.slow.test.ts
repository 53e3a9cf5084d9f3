import { describe, expect, it } from "vitest";
import { formatClaimLines } from "../../src/check/report/claims.js";
import { present } from "../../src/core/base/present.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { byGroup } from "../support/remarks.js";
import { modelOf } from "../support/spec.js";

function remarksIn(result: CheckResult) {
  const { status, general } = byGroup(result);
  expect(status).toBe("holds");
  return general.filter(({ code }) => /busy wait|loop may hang/.test(code));
}

const codesIn = (result: CheckResult): string[] => remarksIn(result).map(({ code }) => code);
const checkSteps = (text: string): Promise<CheckResult> => check(modelOf(`spec S\n${text}`));
const propertyIn = (result: CheckResult): string => present(remarksIn(result)[0]?.message.split("`").at(-2));

/** Two workers take two locks. They hang if `first` is `i`. */
const locks = (first: string, declarations: string, retry: string): string => `var held: 1..2 -> bool = [_: false]
${declarations}
fair process W(i in 1..2) {
  first: when not held[${first}]  held[${first}] := true
  second: while held[3 - ${first}] { ${retry} }  held[3 - ${first}] := true
  free: held[1] := false  held[2] := false  goto first
}`;

describe("a loop that counts", () => {
  const UP = `var up: 1..2 -> bool = [_: true]  action Crash(i in 1..2) { when up[1] and up[2]  up[i] := false }\n`;
  const node = (body: string, local = ""): string => `process N(i in 1..2) { ${local} beat: while up[i] { ${body} } }`;
  const server = (test: string): string => `var asked: bool = false  var idle: 0..3 = 0
    process Server { s: while ${test} { idle := (idle + 1) mod 4  if asked { serve: asked := false } } }
    process Client { c: asked := true }`;

  it.each([
    ["in its own entry", `var b: 1..2 -> int = [_: 0]  ${node("b[i] += 1")}`],
    ["in a total", `var b: 0..3 = 0  ${node("b := (b + 1) mod 4")}`],
    ["in a local", node("let next = b + 1  b := next mod 4", "var b: 0..3 = 0")],
    ["by flipping its own entry", `var b: 1..2 -> bool = [_: false]  ${node("b[i] := not b[i]")}`],
    [
      "at a rate that a process sets",
      `var isFast: bool = false  var b: 0..3 = 0  process U { u: isFast := true }
      ${node("if isFast { b := (b + 2) mod 4 } else { b := (b + 1) mod 4 }")}`,
    ],
    ["between requests", server("up[1]")],
    ["between requests, without an exit", server("true")],
  ])("%s is work if no process can end it", async (_, text) => {
    expect(codesIn(await checkSteps(UP + text))).toEqual([]);
  });

  it("is a wait if a process can end it", async () => {
    const text = `channel go of bool max 1  var n: 0..3 = 0
      process W { w: either { receive _ from go } or { n := (n + 1) mod 4  goto w } }
      process Q { q: either { send true to go } or { skip } }`;
    expect(codesIn(await checkSteps(text))).toEqual(["busy wait"]);
  });

  it("hides neither a loop that changes nothing nor another wait", async () => {
    const beats = `${UP} ${node("b := 1 - b", "var b: 0..1 = 0")}\n`;
    expect(codesIn(await checkSteps(`${beats} process I { a: while up[1] { z: skip } }`))).toEqual(["busy wait"]);
    expect(codesIn(await checkSteps(beats + locks("i", "", "skip")))).toEqual(["busy wait"]);
  });

  it("gets no remark if it blocks in `receive`", async () => {
    const text = `channel jobs of bool, lossy  var stop: bool = false  var n: 0..3 = 0
      process Server { s: while not stop { receive _ from jobs  n := (n + 1) mod 4 } }
      process Client { c: send true to jobs  either { goto c } or { stop := true } }
      done when Client at done`;
    expect(codesIn(await checkSteps(text))).toEqual([]);
  });
});

describe("a retry loop", () => {
  it.each([
    ["var s: 1..2 -> 0..2 = [_: 0]", "if s[i] < 2 { s[i] += 1 } else { nap: s[i] := 0 }", "busy wait"],
    ["var s: 1..2 -> {a: bool, b: bool} = [_: {a: false, b: false}]", "s[i].a := s[i].a == s[3 - i].b", "busy wait"],
    ["var s: 1..2 -> int = [_: 0]", "when s[i] >= 0  s[i] += 1", "possible busy wait"],
    ["var s: 0..2 = 0", "if s < 2 { s += 1 } else { nap: s := 0 }", "loop may hang"],
    ["var s: int = 0", "when s >= 0  s += 1", "loop may hang"],
    ["channel log of 1..2 max 2  action Drain { receive _ from log }", "send i to log", "loop may hang"],
  ])("with `%s` and `%s` has the remark `%s` only if it hangs", async (declarations, retry, code) => {
    expect(codesIn(await checkSteps(locks("i", declarations, retry)))).toEqual([code]);
    expect(codesIn(await checkSteps(locks("1", declarations, retry)))).toEqual([]);
  });

  it.each([
    "if held[3 - i] { n := (n + 1) mod 4 } else { got := true }",
    "if held[3 - i] { n := (n + 1) mod 4 } else { take: got := true }",
    "if held[3 - i] { n := (n + 1) mod 4  goto second }  got := true",
  ])("that sets its own flag is a wait: %s", async (body) => {
    const text = `var held: 1..2 -> bool = [_: false]
      process W(i in 1..2) {
        var got: bool = false  var n: 0..3 = 0
        first: held[i] := true
        second: while not got { ${body} }
        free: held[i] := false
      }`;
    expect(codesIn(await checkSteps(text))).toEqual(["busy wait"]);
  });

  it("has an entry as its local if no other process has its key", async () => {
    const pair = (key: number): string => `var a: bool = false  var b: bool = false  var s: 1..2 -> bool = [_: false]
      process A { x: a := true  w: while b { s[1] := not s[1] }  y: a := false }
      process B { x: b := true  w: while a { s[${key}] := not s[${key}] }  y: b := false }`;
    expect(codesIn(await checkSteps(pair(2)))).toEqual(["busy wait"]);
    expect(codesIn(await checkSteps(pair(1)))).toEqual(["loop may hang", "loop may hang"]);
  });

  it("that may hang qualifies the claim, and its property fails", async () => {
    const text = locks("i", "var s: bool = false  procedure nap() { p: s := not s }", "for k in 1..2 { z: nap() }");
    const result = await checkSteps(text);
    const lines = formatClaimLines(result, { expectedToFail: new Set(), isSelectedByName: false }, plain);
    expect(lines).toEqual(["  ! no deadlock   holds, but a loop may hang"]);
    const { claims } = await checkSteps(`${text}\n${propertyIn(result)}`);
    expect(claims.at(-1)).toMatchObject({ name: "Leaves_W_second", status: "fails" });
  });

  it("that fills a mailbox keeps its caveat until its property is checked", async () => {
    const text = `channel log of bool  var go: bool = false
      fair process W { w: while not go { send true to log } }  fair process Q { q: go := true }`;
    const result = await checkSteps(text);
    expect(codesIn(result)).toEqual(["loop may hang"]);
    expect(codesIn(await checkSteps(`${text}\n${propertyIn(result)}`))).toEqual([]);
  });
});

describe("in PlusCal", () => {
  function checkPlusCal(variables: string, code: string, property = ""): Promise<CheckResult> {
    const module = `---- MODULE M ----
EXTENDS Integers, Sequences, TLC
(* --algorithm M { variables ${variables}; ${code} } *)
${property}
====`;
    const text = `SPECIFICATION Spec ${property && `PROPERTY ${property.split(" ")[0]}`}`;
    return check(present(compileTla(module, { name: "M.tla", config: { name: "M.cfg", text } }).model));
  }
  const HELD = "held = [l \\in 1..2 |-> FALSE]";
  const workers = (first: string, retry: string): string => `fair process (W \\in 1..2) {
    first: await ~held[${first}]; held[${first}] := TRUE;
    second: while (held[3 - ${first}]) { ${retry} }; held[3 - ${first}] := TRUE;
    free: held := [l \\in 1..2 |-> FALSE]; goto first }`;

  it.each([
    ["s = 0", "s := (s + 1) % 4; assert s < 4", "busy wait"],
    ["s = [i \\in 1..2 |-> 0]", "if (s[self] < 2) { s[self] := s[self] + 1 } else { n: s[self] := 0 }", "busy wait"],
    ["s = 0", "if (s < 2) { s := s + 1 } else { s := 0 }", "loop may hang"],
  ])("a retry loop with `%s` and `%s` has the remark `%s` only if it hangs", async (variable, retry, code) => {
    expect(codesIn(await checkPlusCal(`${HELD}, ${variable}`, workers("self", retry)))).toEqual([code]);
    expect(codesIn(await checkPlusCal(`${HELD}, ${variable}`, workers("1", retry)))).toEqual([]);
  });

  it.each(["", "take:"])("a retry loop that sets its own flag is a wait, with the label `%s`", async (label) => {
    const code = `process (W \\in 1..2) variables got = FALSE, n = 0; {
      first: held[self] := TRUE;
      second: while (~got) { if (held[3 - self]) { n := (n + 1) % 4 } else { ${label} got := TRUE } };
      free: held[self] := FALSE }`;
    expect(codesIn(await checkPlusCal(HELD, code))).toEqual(["busy wait"]);
  });

  it("the property of a loop that may hang decides it", async () => {
    const codeWith = (first: string) => `procedure nap() { p: s := ~s; return } ${workers(first, "call nap()")}`;
    const variables = `${HELD}, s = FALSE`;
    const property = propertyIn(await checkPlusCal(variables, codeWith("self")));
    expect((await checkPlusCal(variables, codeWith("self"), property)).status).toBe("fails");
    expect((await checkPlusCal(variables, codeWith("1"), property)).status).toBe("holds");
  });

  it.each([
    "process (C = 0) variable k = 0; { c: while (on) { k := (k + 1) % 4 } }",
    "process (C \\in 1..2) { c: while (on) { t := (t + 1) % 4 } }",
    "process (S = 0) { s: while (TRUE) { t := (t + 1) % 4; if (~on) { v: on := TRUE } } } process (C = 1) { c: on := FALSE }",
  ])("a loop that counts is work if no process can end it: %s", async (code) => {
    expect(codesIn(await checkPlusCal("on = TRUE, t = 0", code))).toEqual([]);
  });
});
