import { describe, expect, it } from "vitest";
import { formatCaveatSentence } from "../../../src/check/report/remarks/format.js";
import { applyEdits } from "../../../src/core/contracts/crash-caveat.js";
import type { HasRemarks } from "../../../src/core/contracts/remark.js";
import { listLeadingCaveats } from "../../../src/core/contracts/remarks/caveat.js";
import { findEndingProcesses } from "../../../src/features/doubts/crashes/exits.js";
import { lastLabelRepair } from "../../../src/features/doubts/crashes/repairs.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { proofTable } from "../../../src/tools/prove/table/proof-table.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

useSmallBatches();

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

function sentencesOf(result: HasRemarks): string[] | undefined {
  const sentences = listLeadingCaveats(result).map(formatCaveatSentence);
  return sentences.length === 0 ? undefined : sentences;
}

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
    expect([result.status, sentencesOf(result)]).toEqual(["proved", sentences]);
  });

  it("places an assertion in the text as written", async () => {
    const text = specOf("assert not acked", "");
    const result = await prove({ text }, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true });
    const span = byGroup(result).caveats[0]?.evidence?.faults[0]?.fault.span;
    expect(text.slice(span?.start, span?.end)).toMatch(/^(assert )?not acked$/);
  });

  it("has the caveat in its table", async () => {
    const text = specOf("lost := acked", "invariant Kept: not lost and forall i in 1..N: P(i).acked => P(i) at done");
    const table = await proofTable({ text }, solver, { seconds: AMPLE_SECONDS });
    expect([table.status, sentencesOf(table)]).toEqual(["proved", [`${WOULD} break Kept.`]]);
  });
});

describe("a proof of progress in such a spec", () => {
  const withArgument = (crash: string, ranking: string) => `spec S
var left: 0..1 = 1
var stuck: bool = false
fair process P {
  var acked: bool = false
  a: when not stuck
  b: acked := true
  on crash { when left > 0  left := 0  ${crash}  goto a }
}
invariant Free: not stuck and (P.acked => P at done)
property Ends: always eventually P at done
progress Ends {
  decreases: left, P at ${ranking}
  helpful: P
}`;

  it.each([
    ["acked := false", "a > b", undefined],
    ["stuck := acked", "a > b > done", [`${WOULD} break Ends, and cause a deadlock.`]],
  ])("with `%s` and the ranking `%s`", async (crash, ranking, sentences) => {
    const options = { claims: ["Ends", "deadlock"], seconds: AMPLE_SECONDS, isInductionOnly: true };
    const result = await prove({ text: withArgument(crash, ranking) }, solver, options);
    expect([result.status, sentencesOf(result)]).toEqual(["proved", sentences]);
  });

  it.each([
    ["a > b", "a > b > {end, done}"],
    ["a > done > {b}", "a > {end, done} > {b}"],
    ["{a, done} > b", "{a, end, done} > b"],
  ])("keeps the value of `%s` outside a block", (ranking, repaired) => {
    const text = `${withArgument("skip", "a > b")}\ninvariant Low: (P at ${ranking}) < 9`;
    const { model } = new Problem({ text }).withPremises(["Ends", "deadlock"]);
    const edited = applyEdits(text, lastLabelRepair(findEndingProcesses(model), model).edits);
    expect(edited).toContain(`Low: (P at ${repaired}) < 9`);
    expect(findEndingProcesses(new Problem({ text: edited }).model)).toEqual([]);
  });
});
