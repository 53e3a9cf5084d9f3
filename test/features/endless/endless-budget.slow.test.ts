import { describe, expect, it } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { adviseOnSize } from "../../../src/check/report/advice/large-search.js";
import { present } from "../../../src/core/base/present.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { interruptAt } from "../../advice/next-step.js";
import { formatVerdictLines } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

/* A check that is proved endless stops after a budget of work, which is far smaller here. */

const PLAIN: InternalOptions = { seed: 0, endlessBudget: 5_000_000 };

/** `*` keeps renumbering from a verdict, but not from its proof. The faulty twin takes a late message for a new one. */
const rounds = (isFaulty: boolean) => `spec Rounds  var round: int = 0  var heard: int = 0  var best: int = 0
  channel air of int
  action Call { round += 1  send round to air }
  action Hear { receive r from air  heard := ${isFaulty ? "r" : "max(heard, r)"}  best := max(best, r) }
  invariant Newest: 2 * heard == 2 * best\n`;

it("an endless check stops by itself, and its line accepts the right spec but not the faulty one", async () => {
  const model = modelOf(rounds(false));
  const result = await check(model, PLAIN);
  expect(result).toMatchObject({ status: "incomplete", cut: { kind: "endless" }, isEndless: true });
  expect(result.bounded?.byEvents).toBeUndefined();
  const [headline, finding] = formatVerdictLines(result, plain);
  expect(headline).toMatch(/^Incomplete: the spec has infinitely many states\. Stopped after /);
  expect(finding).toBe("No violation of Newest and no deadlock in any run");
  const next = present(adviseOnSize(result, model, { isBrief: true }).at(-1));
  const line = present(/^Next: To accept these bounds, add the line `(model ci .*?)`/.exec(next)?.[1]);
  const accepted = await check(modelOf(rounds(false) + line));
  expect([accepted.status, accepted.counts.states]).toEqual(["holds", result.bounded?.rung?.counts.states]);
  expect((await check(modelOf(rounds(true) + line))).status).toBe("fails");
});

it.each(["always possible Back: a == b", "property P: forall id in 1..2000: eventually k != id"])(
  "also stops if the bounds cut nothing, but renumbering cannot decide `%s`",
  async (claim) => {
    const model = modelOf(`spec S  var a: int = 0  var b: int = 0  var k: 0..1 = 0  channel c of bool
    action A { when a == b  a += 1  send true to c }
    action B { receive m from c  b := a }
    invariant Ok: b <= a
    ${claim}
    model ci { bounded messages 3 }`);
    const { cut } = await check(model, { ...PLAIN, endlessBudget: 1, ...interruptAt(200_000) });
    expect(cut?.kind).toBe("endless");
  },
);

describe("the budget does not end", () => {
  const SMALL = { ...PLAIN, endlessBudget: 1 };
  const keeper = { due: () => false, keep: () => {} };

  it.each<InternalOptions>([{ seconds: 1000 }, { keeper }])("a check with %o", async (options) => {
    const model = modelOf(rounds(false));
    const result = await check(model, { ...SMALL, ...options, ...interruptAt(5000) });
    expect([result.cut?.kind, result.isEndless]).toEqual(["interrupted", true]);
    expect(adviseOnSize(result, model).join()).not.toContain("longer");
  });

  it("a finite search, which reports once", async () => {
    const reports: CheckResult[] = [];
    const onNoVerdict = async (soFar: CheckResult) => void reports.push(soFar);
    const model = modelOf("spec S  var n: int = 0  action Up { n := (n + 1) mod 5000 }  invariant Low: n < 5000");
    const { status, counts } = await check(model, { ...SMALL, onNoVerdict });
    expect([status, counts.states]).toEqual(["holds", 5000]);
    expect(reports.map((each) => [each.status, each.isEndless])).toEqual([["incomplete", undefined]]);
  });

  it("bounds that cut nothing, after which renumbering decides", async () => {
    const text = `spec S  channel wire of int  var round: int = 0  var heard: int = 0
      action Call { when wire == []  round += 1  send round to wire }
      action Hear { receive r from wire  heard := r }
      invariant Behind: heard <= round`;
    expect((await check(modelOf(text), { ...SMALL, bounded: { messages: 5 } })).status).toBe("holds");
    expect((await check(modelOf(`${text}  model m { bounded messages 5 }`), SMALL)).status).toBe("holds");
  });

  it("rising bounds", async () => {
    const { cut } = await check(modelOf(rounds(false)), { ...SMALL, bounded: true, maxStates: 500 });
    expect(cut?.kind).toBe("max-states");
  });
});
