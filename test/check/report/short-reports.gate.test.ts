import { expect, it } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { selectionOf } from "../../../src/check/report/formats/format-result.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { formatCheck } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

async function reportOf(text: string, options: CheckOptions = {}): Promise<string> {
  const model = modelOf(`spec S  ${text}`);
  const result = await check(model, { engine: "reference", ...options });
  return formatCheck(result, {
    style: plain,
    source: model.source,
    ...selectionOf(model, undefined),
  });
}

it.each([
  ["x != 1", 1],
  ["x != 2", 2],
])("prints each different counterexample once: %s", async (second, traces) => {
  const text = `var x: 0..2 = 0  action Set(v in 1..2) { x := v }  invariant A: x == 0  invariant B: ${second}`;
  const report = await reportOf(text, { continue: true });
  expect(report.match(/initial state/g)).toHaveLength(traces);
  expect(report.match(/Why:/g)).toHaveLength(2);
});

it.each(["invariant I: x >= 0", "reachable R: x < 0"])(
  "a growing number with `%s` gets a note, and leaves advice to the list",
  async (claim) => {
    const report = await reportOf(`var x: int = 0  action Up { x += 1 }  ${claim}`, { maxStates: 100 });
    expect(report).toMatch(/Still growing: `x`/);
    expect(report).not.toMatch(/`constraint`|everystep\s+prove/);
  },
);

it.each([
  ["if Atomic { goto done }", false],
  ["if x == 1 { goto done }  if Atomic { if x == 0 { goto done } else { goto read } }", false],
  ["either { when Atomic  goto done } or { when not Atomic }", false],
  ["match Chosen { fast: { goto done }, slow: { skip } }", false],
  ["match Chosen { fast: { goto done }, _: { skip } }", false],
  ["if x == 0 { goto done }", true],
  ["if not Atomic { goto done }  if x == 0 { goto done }", true],
])("the label after `%s` is a finding: %s", async (jump, expected) => {
  const text = `type Mode = fast | slow  const Chosen = fast  const Atomic = true  var x: 0..1 = 0
    process P { read: ${jump}  write: x := 1 }`;
  expect((await reportOf(text)).includes("P.write is never reached")).toBe(expected);
});

it.each([
  ["tries <= 1", true],
  ["tries = 0", true],
  ["tries \\in 0..1", true],
  ["tries[1] <= TRUE", false],
  ["acks <= 1", false],
])("the error in `%s` says that each process has a value: %s", async (claim, expected) => {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
(* --algorithm M {
  process (P \in 1..2) variable tries = 0; { try: tries := 1 }
  process (Q = 3) variable acks = <<0, 0>>; { wait: skip } } *)
Few == ${claim}
====`;
  const config = { name: "M.cfg", text: "SPECIFICATION Spec INVARIANT Few" };
  const { faults } = await check(present(compileTla(text, { name: "M.tla", config }).model), { engine: "reference" });
  expect(faults.map(({ fault }) => fault.hint?.includes("one value for each process") ?? false)).toEqual([expected]);
});
