import { describe, expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import { type TrialOptions, tryFiniteEdits } from "../../src/report/advice/finite-edits.js";
import { compile } from "../../src/steps/compile.js";
import { countingOf } from "../../src/steps/counting-steps.js";
import { modelOf } from "../support/spec.js";

const TICK = "spec S  var x: int = 0  action Tick { x += 1 }";
const PARITY = `${TICK}  invariant Parity: x mod 2 < 2`;

async function adviceOn(text: string, options?: TrialOptions): Promise<string | undefined> {
  const model = modelOf(text);
  return (await tryFiniteEdits(await check(model, { maxStates: 50 }), model, options))?.lines.join("\n");
}

describe("a wrap", () => {
  it.each([
    [true, PARITY],
    [true, PARITY.replace("int", "0..")],
    [false, PARITY.replace("int", "0..1000000")],
    [false, `${PARITY}  var out: {x: int} = {x: 0}  action Copy { out.x := x }`],
    [false, `${PARITY}  refines Abstract from "abstract.steps"`],
  ])("is %s for `%s`", (isWrapped, text) => {
    const { model } = compile(text, { read: () => TICK.replace("spec S", "spec Abstract") });
    expect(model && countingOf(model).raises.some(({ wrapped }) => wrapped !== undefined)).toBe(isWrapped);
  });
});

describe("a trial", () => {
  it("is not offered if only the guard breaks a claim", async () => {
    expect(await adviceOn(`${TICK}  invariant Live: enabled Tick`)).toBeUndefined();
    expect(await adviceOn(`${TICK}  invariant Low: x <= 500`)).toContain("failed: Low");
  });

  it("ends at a signal", async () => {
    const controller = new AbortController();
    const { signal } = controller;
    expect(await adviceOn(PARITY, { signal })).toContain("Wrap");
    expect(await adviceOn(PARITY, { signal, onTrial: () => controller.abort() })).toBeUndefined();
  });

  it("gets two seconds after an interrupt", async () => {
    const model = modelOf(PARITY);
    const result = await check(model, { maxStates: 50 });
    const given: number[] = [];
    await tryFiniteEdits({ ...result, cut: { kind: "interrupted" } }, model, { onTrial: (each) => given.push(each) });
    expect(given).toEqual([2]);
  });
});
