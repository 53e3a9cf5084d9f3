import { describe, expect, it } from "vitest";
import { prove } from "../../src/prove/prove.js";
import { proofTable } from "../../src/prove/table/proof-table.js";
import { describeCrashCaveat } from "../../src/report/advice/crashes.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

const solver = await testSolver();

const specOf = (crash: string, rest = "invariant Kept: not lost") => `spec S
const N = 2
assume N >= 1
var lost: bool = false
var ticks: int = 0
process P(i in 1..N) {
  var acked: bool = false
  a: acked := true  ticks := ticks + 1  goto done
  on crash { ${crash}  goto a }
}
${rest}`;

const WOULD = "A crash after the last statement would";

describe("a proof of a spec whose processes end and can crash", () => {
  it.each([
    ["lost := acked", undefined, [`${WOULD} break Kept.`]],
    ["lost := acked and i >= 5", "N", [expect.stringMatching(/would break Kept, for N = [5-9]\.$/)]],
    ["acked := false", "N", undefined],
    ["when not (P(i) at done)  lost := acked", "N", undefined],
  ])("with `%s`", async (crash, every, sentences) => {
    const result = await prove({ text: specOf(crash) }, solver, {
      every,
      seconds: AMPLE_SECONDS,
      isInductionOnly: true,
    });
    expect([result.status, result.crashCaveats?.map(describeCrashCaveat)]).toEqual(["proved", sentences]);
  });

  it("places an assertion in the text as written", async () => {
    const text = specOf("assert not acked", "");
    const result = await prove({ text }, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true });
    const span = result.crashCaveats?.[0]?.faults[0]?.fault.span;
    expect(text.slice(span?.start, span?.end)).toMatch(/^(assert )?not acked$/);
  });

  it("has the caveat in its table", async () => {
    const text = specOf("lost := acked", "invariant Kept: not lost and forall i in 1..N: P(i).acked => P(i) at done");
    const table = await proofTable({ text }, solver, { seconds: AMPLE_SECONDS });
    expect([table.status, table.crashCaveats?.map(describeCrashCaveat)]).toEqual(["proved", [`${WOULD} break Kept.`]]);
  });
});
