import { describe, expect, test } from "vitest";
import { listAdvice } from "../../../src/check/report/advice/after-check.js";
import { check, remarksOf } from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";

async function reportOn(text: string, lines: string, engine: "reference" | "generated" = "reference") {
  const model = modelOf(`spec S\nvar a: bool = true  var b: bool = true\n${text}\nmodel m { ${lines} }`);
  const result = await check(model, { engine });
  const remarks = remarksOf(result);
  return {
    status: result.status,
    codes: remarks.map(({ code }) => code),
    doubts: remarks.flatMap(({ level, message }) => (level === "doubt" ? message : [])).sort(),
    untaken: remarks.flatMap(({ code, message }) => (code === "branch never taken" ? message : [])),
    assumptions: remarks.flatMap(({ level, message }) => (level === "assumption" ? message : [])),
    advice: listAdvice(result, model)
      .map((each) => each.text)
      .join(" "),
  };
}

const KEEPER = "process K { one: a := true  two: b := true }";

describe.each(["reference", "generated"] as const)("the %s engine", (engine) => {
  test.each([
    ["process W { spin: while a and b { skip } }", "step changes nothing"],
    ["process W { spin: while a and b { pause: skip } }", "busy wait"],
    ["process W { wait: when a and not b }  done when true", "step never taken"],
    ["process W { look: if a and not b { a := false } }", "branch never taken"],
    ["var n: 0..1 = 0  process W { count: n := 1 - n }  invariant Up: a and b", "no claim depends on"],
    [
      "process W { var v: bool = false  s: a := true  v := true  v := false }  invariant Out: a and b and not W.v",
      "change never visible",
    ],
    ["const On = false  process W { look: if On and a and b { more: skip } }", "order of accesses assumed"],
  ])("reports the same with and without memory on %s", async (text, code) => {
    const { doubts, untaken } = await reportOn(`${KEEPER} ${text}`, "", engine);
    for (const level of ["sequential", "tso"]) {
      const split = await reportOn(`${KEEPER} ${text}`, `memory ${level}`, engine);
      expect(split).toMatchObject({ status: "holds", doubts, untaken });
      expect(split.codes).toContain(code);
    }
  });
});

test("a crash can fall within a split broadcast", async () => {
  const text = "channel c of bool  process P { tell: a := b  send true to c  send false to c  on crash { goto done } }";
  expect((await reportOn(text, "memory sequential")).codes).not.toContain("no crash within broadcast");
  expect((await reportOn(text, "memory sequential  atomic P.tell")).codes).toContain("no crash within broadcast");
});

test("a verdict names what the model assumes", async () => {
  const text = "atomic procedure flip() { swap: a := not a }  process P { s: b := a  t: flip() }";
  expect((await reportOn(text, "memory tso except b  atomic P.s")).assumptions).toEqual([
    "assumes that P.s and flip.swap are atomic",
    "assumes that `b` is a ghost, whose accesses take no steps",
    "assumes accesses in the written order. ARM and compilers reorder more",
  ]);
});

test("a verdict about safe registers does not seem to cover x86", async () => {
  expect((await reportOn("process P { s: b := a }", "memory safe")).assumptions).toEqual([
    "assumes accesses in the written order. Processors and compilers can reorder them",
  ]);
});

describe("advice on a violation", () => {
  test("proposes `flushed`, and names what that assumes", async () => {
    const spec = (premise: string) => `process P { s: a := false  b := false }  invariant Same: ${premise} a == b`;
    expect((await reportOn(spec(""), "memory sequential")).advice).toMatch(
      /Only if nothing in the real .*`flushed =>`/,
    );
    expect((await reportOn(spec("flushed =>"), "memory sequential")).status).toBe("holds");
  });

  test("proposes a label, and names what that assumes", async () => {
    const spec = (start: string) => `process P { ${start} a := false  b := false }
      process Q { wait: when not a  cs: skip }  invariant Mutex: not (P at cs and Q at cs)`;
    expect((await reportOn(spec("cs:"), "memory sequential")).advice).toMatch(/Only if the real .*`cs: skip {2}leave:/);
    expect((await reportOn(spec("cs: skip  leave:"), "memory sequential")).status).toBe("holds");
  });

  test("does not excuse a lock that lacks a fence", async () => {
    const text = `process P { ask: a := false  wait: when b  cs: skip }  done when true
      process Q { ask: b := false  wait: when a  cs: skip }  invariant Mutex: not (P at cs and Q at cs)`;
    const { status, advice } = await reportOn(text, "memory tso");
    expect(status).toBe("fails");
    expect(advice).not.toContain("flushed");
  });
});
