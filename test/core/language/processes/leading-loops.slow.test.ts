import { describe, expect, it } from "vitest";
import type { CheckOptions } from "../../../../src/check/options.js";
import { listAdvice } from "../../../../src/check/report/advice/after-check.js";
import { Source } from "../../../../src/core/base/source.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile, createLanguageService, format } from "../../../../src/index.js";
import { problemsIn } from "../../../support/problems.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

/* A body that begins with `while true` has the states and verdicts of its twin with `goto`. */

useSmallBatches();

const UP = "n := (n + 1) mod 3";
const TWINS = [
  [`while true { a: ${UP}  b: skip }`, `a: ${UP}  b: goto a`],
  [`while (true) { a: ${UP} }`, `a: ${UP}  goto a`],
  ["var v: 0..2 = any  while true { a: n := v  b: v := 2 - n }", "var v: 0..2 = any  a: n := v  b: v := 2 - n  goto a"],
  [`while true { a: if n == 2 { break }  ${UP} }  n := 1  b: skip`, `a: if n != 2 { ${UP}  goto a }  n := 1  b: skip`],
  [`while true { a: ${UP}  if n == 1 { continue }  b: skip }`, `a: ${UP}  if n == 1 { goto a }  b: goto a`],
  [`while true { a: ${UP}  if n == 2 { goto b } }  b: goto a`, `a: ${UP}  if n != 2 { goto a }  b: goto a`],
  [`while true { a: ${UP} }  n := 0  b: skip`, `a: ${UP}  goto a  b: skip`],
  [
    `while true { while true { a: ${UP}  if n == 2 { break } }  b: n := 0 }`,
    `a: ${UP}  if n != 2 { goto a }  b: n := 0  goto a`,
  ],
  [`while true { a: while n < 2 { ${UP} }  n := 0 }`, `a: if n < 2 { ${UP} } else { n := 0 }  goto a`],
  [`while true { a: skip  b: ${UP} }  on crash { goto a }`, `a: skip  b: ${UP}  goto a  on crash { goto a }`],
  ["on crash { up()  goto a }  while true { a: n := 0 }", "on crash { up()  goto a }  a: n := 0  goto a"],
  ["while true { a: skip  up() }", "a: skip  up()  goto a"],
  ["while true { a: pick k in 0..2 { n := k  b: when n > 0 } }", "a: pick k in 0..2 { n := k }  b: when n > 0  goto a"],
  ["a: skip  looping()", "a: skip  jumping()"],
] as const;

function specOf(body: string): string {
  return `spec Loop
var n: 0..2 = 0
procedure up() { add: ${UP} }
procedure looping() { var k: 0..2 = 0  while true { c: if k == 2 { return }  d: k := n  ${UP} } }
procedure jumping() { var k: 0..2 = 0  c: if k == 2 { return }  d: k := n  ${UP}  goto c }
fair process P(p in 1..2) { ${body} }
invariant Low: P(1) at a => n < 2
property Starts: P(1) at a
property Returns: always eventually P(1) at a
property Rises: always eventually n == 2`;
}

async function outcomeOf(text: string, options: CheckOptions) {
  const { counts, claims, faults } = await check(modelOf(text), { continue: true, ...options });
  return { counts, faults, claims: claims.map(({ status, trace }) => [status, trace?.states.length]) };
}

describe("`while true` at the start of a body", () => {
  const options: CheckOptions[] = [{ engine: "reference" }, { engine: "generated" }, { reduce: true }];

  it.each(TWINS)("takes no step: %s", async (loop, twin) => {
    for (const each of options)
      expect(await outcomeOf(specOf(loop), each)).toEqual(await outcomeOf(specOf(twin), each));
  });

  it.each(TWINS)("is formatted, and has no error in an editor: %s", (loop) => {
    const formatted = format(new Source("", specOf(loop)));
    const text = "text" in formatted ? formatted.text : "";
    expect(text.replace(/\s/g, "")).toBe(specOf(loop).replace(/\s/g, ""));
    expect(format(new Source("", text))).toEqual(formatted);
    const service = createLanguageService();
    service.open("file:///loop.steps", text);
    expect(service.diagnostics("file:///loop.steps").filter(({ severity }) => severity === 1)).toEqual([]);
  });

  it("keeps the step of a label before the loop", async () => {
    const { counts } = await outcomeOf("spec S  process P { start: while true { a: skip } }", {});
    expect(counts.states).toBe(2);
  });

  it.each([
    ["while true { n := 1  a: skip }", "n := 1"],
    ["while true { while true { n := 1 } }", "n := 1"],
    ["while true { if n == 0 { a: skip } }", "if n == 0 { a: skip }"],
    ["while true { for k in 1..2 { a: n := k } }", "for k in 1..2 { a: n := k }"],
    ["while n > 0 { a: skip }", "while n > 0 { a: skip }"],
    ["while false { a: skip }", "while false { a: skip }"],
  ])("skips no statement and no test: %s", (body, marked) => {
    expect(problemsIn(`spec S  var n: 0..2 = 0  process P { ${body} }`)).toEqual([`E0501 ${marked}`]);
  });

  it("needs only one more step if it begins with a call", async () => {
    const text = (start: string) => `spec S  procedure f() { a: skip }  process P { ${start} while true { f() } }`;
    const start = compile(text("")).diagnostics[0]?.hint?.split("`")[1];
    const { claims } = await check(modelOf(`${text(`${start}`)}  step invariant Once: (P at f)'`));
    expect(claims.find(({ name }) => name === "Once")?.status).toBe("holds");
  });

  it("has the label at which a crash restarts", () => {
    const { diagnostics } = compile(specOf("while true { a: skip }  on crash { n := 0 }"));
    expect(diagnostics).toMatchObject([{ code: "E0513", hint: expect.stringContaining("`goto a`") }]);
  });

  it("is a server that waits for work", async () => {
    const model = modelOf(`spec Idle
      channel jobs of 1..2
      process Client { ask: send 1 to jobs }
      process Server { while true { wait: receive _ from jobs  work: skip } }`);
    const report = JSON.stringify(listAdvice(await check(model), model));
    expect(report).toContain("`done when Client at done");
    expect(report).not.toContain("stuck");
  });
});
