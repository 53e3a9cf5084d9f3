import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../src/check/options.js";
import { adviseOnSize } from "../../src/check/report/advice/large-search.js";
import { wrapBriefly } from "../../src/check/report/verdict/basis.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { formatVerdictLines } from "../support/reports.js";
import { modelOf } from "../support/spec.js";
import { interruptAt, rounds } from "./next-step.js";
import { obeySymmetry } from "./obey-symmetry.js";

/* Obeys each `Next:` on a right spec and on its faulty twin. The bug stays visible, or the result is no plain Holds. */

/** Returns the last line of advice. Requires a report that fits its limits. */
async function nextAfter(model: Outline, options: InternalOptions): Promise<string> {
  const result = await check(model, options);
  const advice = adviseOnSize(result, model, { isBrief: true });
  const lines = [...formatVerdictLines(result, plain), ...advice.flatMap(wrapBriefly)];
  expect(result.status).toBe("incomplete");
  expect(lines.length, lines.join("\n")).toBeLessThanOrEqual(12);
  expect(lines.filter((line) => line.length > 120)).toEqual([]);
  expect(lines.filter((line) => line.startsWith("Next:"))).toHaveLength(1);
  return present(advice.at(-1));
}

const lock = (isFaulty: boolean) => `spec Lock
type P = 1..3
var inside: set of P = {}
process Q(p in P) { test: when inside == {}  ${isFaulty ? "enter:" : ""} inside += {p}  leave: inside -= {p} }
invariant Alone: size(inside) <= 1`;

function tla(isFaulty: boolean, constraint = ""): Outline {
  const text = `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1
Right == n >= 0 /\\ ${isFaulty ? "n # 900" : "TRUE"}\nSmall == n <= 3\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next INVARIANT Right ${constraint}` };
  return present(compileTla(text, { name: "M.tla", config }).model);
}

function isPlainHolds({ status, claims }: CheckResult): boolean {
  return status === "holds" && claims.every((claim) => claim.status !== "holds within");
}

describe.each([false, true])("with a bug: %s", (isFaulty) => {
  const verdict = isFaulty ? "fails" : "holds";

  it("symmetry keeps the verdict", async () => {
    const next = await nextAfter(modelOf(lock(isFaulty)), { maxStates: 1 });
    expect(next).toBe("Next: Write `type P = symmetric 3` in line 2. That saves states, and hides no bug.");
    const result = await check(modelOf(present(obeySymmetry([next], { "": lock(isFaulty) })[""])));
    expect([result.status, result.symmetry?.permutations]).toEqual([verdict, 6]);
  });

  it("`--reduce` keeps the verdict", async () => {
    const model = modelOf(`spec S  var x: 0..3 = 0  done when true
      process P { var t: 0..3 = 0  read: pick v in 0..3 { t := v }  write: x := t  rest: x := ${isFaulty ? 3 : 0}  last: skip }
      invariant Low: P at last => x < 3`);
    expect(await nextAfter(model, { maxStates: 1 })).toMatch(/^Next: `t` keeps a value .* --reduce`/);
    expect((await check(model, { reduce: true })).status).toBe(verdict);
  });

  it("a higher limit gives the verdict", async () => {
    const model = modelOf(
      `spec S  var n: 0..9 = 0  action Up { n := (n + 1) mod ${isFaulty ? 10 : 9} }  invariant Low: n < 9`,
    );
    expect(await nextAfter(model, { maxStates: 3 })).toMatch(/^Next: Raise `--max-states` to cover more\.$/);
    expect(await nextAfter(model, { maxDepth: 3 })).toBe("Next: Raise `--max-depth` to cover more.");
    expect((await check(model, { maxStates: 30 })).status).toBe(verdict);
  });

  it("renumbering gives no false verdict", async () => {
    const model = modelOf(`spec S  var a: int = 0  var b: int = 0  action Up { a += 1 }
      action Follow { ${isFaulty ? "b := a + 1" : "b := a"} }  invariant Behind: b <= a`);
    expect(await nextAfter(model, { maxStates: 1 })).toMatch(/^Next: `--max-states` switches off renumbering/);
    expect((await check(model, { seconds: 1000 })).status).toBe(verdict);
  });

  it("rising bounds give no *holds*", async () => {
    // `mod` prevents renumbering.
    const model = modelOf(`${rounds(isFaulty)}  action Even { when round mod 2 == 0  skip }`);
    expect(await nextAfter(model, interruptAt(3000))).toMatch(
      /^Next: Give all the time to rising bounds: .* --bounded`/,
    );
    expect((await check(model, { bounded: true, maxStates: 3000 })).status).toBe("incomplete");
  });

  it("the accepted bounds give no plain *holds*", async () => {
    const next = await nextAfter(modelOf(rounds(isFaulty)), { bounded: true, maxStates: 3000 });
    const line = present(/^Next: To accept these bounds, add the line `(.*?)`/.exec(next)?.[1]);
    const result = await check(modelOf(`${rounds(isFaulty)}\n${line}`));
    expect([result.status, isPlainHolds(result)]).toEqual(["holds", false]);
  });

  it("a `CONSTRAINT` gives no plain *holds*", async () => {
    expect(await nextAfter(tla(isFaulty), { maxStates: 200 })).toMatch(/^Next: If numbers .* `CONSTRAINT`/);
    expect(isPlainHolds(await check(tla(isFaulty, "CONSTRAINT Small")))).toBe(false);
  });
});
