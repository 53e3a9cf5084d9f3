import { describe, expect, it } from "vitest";
import { describeUnfinishedTest } from "../../src/check/report/advice/unfinished-test.js";
import { compareModel } from "../../src/check/test-answer.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { formatVerdictLines } from "../support/reports.js";
import { modelOf } from "../support/spec.js";
import { interruptAt, rounds } from "./next-step.js";

describe.each([false, true])("with a bug: %s", (isFaulty) => {
  it.each([
    ["whose token grows by deliveries alone", "action Pass { receive t from c  send t + 1 to c }", ""],
    ["under `memory`", "process P { a: receive t from c  send t + 1 to c  goto a }", "memory sequential"],
  ])("the line that a long test advises ends a spec %s, within its bounds", async (_, pass, memory) => {
    const text = (line: string) => `spec Ring  channel c of int  var isOn: bool = false  done when true
      action Start { when not isOn  isOn := true  send 0 to c }  ${pass}
      invariant Plain: forall t in range(c): t mod 1000000 != ${isFaulty ? 999_999 : -1}
      model m { ${memory}  ${line}  holds Plain }`;
    const model = modelOf(text(""));
    const tested = present(model.chosen);
    const cut = await check(model, { continue: true, tested, ...interruptAt(2000) });
    const line = present(/`(bounded .*?)`/.exec(describeUnfinishedTest(cut, model, tested).join())?.[1]);
    const bounded = modelOf(text(line.replaceAll(" N", " 3")));
    const result = await check(bounded, { continue: true, tested: bounded.chosen });
    expect([result.status, result.cut]).toEqual(["holds", undefined]);
    expect(compareModel(result, present(bounded.chosen)).failures).toEqual([]);
  });
});

it("a long check says in one sentence what its searches have covered, and a long test names their bounds", async () => {
  const model = modelOf(rounds(false));
  const result = await check(model, { seed: 0, ...interruptAt(250_000) });
  const lines = formatVerdictLines(result, plain);
  expect(lines.join("\n")).toMatch(
    /^Incomplete: interrupted after .*, at [\d,]+ states and depth \d+\.\nNo violation of NotAhead and no deadlock in any run\n {2}with /,
  );
  expect(lines).toContain("  These runs take each step.");
  expect(lines).toContain("Other runs may have a bug.");
  expect(formatVerdictLines(result, plain, { isFull: true }).join()).toContain("That search is complete");
  expect(describeUnfinishedTest(result, model, undefined).join()).toMatch(/the line `bounded \w+ \d+/);
});
