import { describe, expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import { present } from "../../src/base/present.js";
import type { InternalOptions } from "../../src/check/options.js";
import { compareModel } from "../../src/check/test-answer.js";
import type { Outline } from "../../src/engine/outline.js";
import type { CheckResult } from "../../src/engine/result.js";
import { compileTla } from "../../src/languages/tla/index.js";
import { adviseOnSize } from "../../src/report/advice/large-search.js";
import { describeUnfinishedTest } from "../../src/report/advice/unfinished-test.js";
import { plain } from "../../src/report/style.js";
import { wrapBriefly } from "../../src/report/verdict/basis.js";
import { formatVerdictLines } from "../support/reports.js";
import { modelOf } from "../support/spec.js";
import { obeySymmetry } from "./obey-symmetry.js";

/* Obeys each `Next:` on a right spec and on its faulty twin. The bug stays visible, or the result is no plain Holds. */

/** Interrupts a check in the first pause after so many states. */
function interruptAt(states: number): InternalOptions {
  const interrupt = new AbortController();
  return { signal: interrupt.signal, onPause: ({ counts }) => counts.states >= states && interrupt.abort() };
}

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

function boundsIn(text: string): Record<string, number> {
  const written = present(/--bounded=([\w=,.]+)`/.exec(text)?.[1]).split(",");
  return Object.fromEntries(written.map((each) => each.split("=")).map(([name, most]) => [name, Number(most)]));
}

const lock = (isFaulty: boolean) => `spec Lock
type P = 1..3
var inside: set of P = {}
process Q(p in P) { test: when inside == {}  ${isFaulty ? "enter:" : ""} inside += {p}  leave: inside -= {p} }
invariant Alone: size(inside) <= 1`;

/** Endless, and no variant decides it. The faulty twin forgets its lead in round 40. */
const rounds = (isFaulty: boolean) => `spec Rounds  var round: int = 0  var heard: set of int = {}
channel air of int, lossy
action Rise { round := ${isFaulty ? "if round mod 41 == 40 then 0 else" : ""} round + 1 }
action Call { send round to air }
action Hear { receive r from air  heard += {r} }
invariant NotAhead: forall r in heard: r <= round`;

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
      /^Next: Check all runs within rising bounds: .* --bounded`/,
    );
    expect((await check(model, { bounded: true, maxStates: 3000 })).status).toBe("incomplete");
  });

  it("the repeated search gives no *holds*", async () => {
    const model = modelOf(rounds(isFaulty));
    const next = await nextAfter(model, { bounded: true, maxStates: 3000 });
    const result = await check(model, { bounded: boundsIn(next) });
    expect([result.status, result.cut]).toEqual(["incomplete", undefined]);
    expect(await nextAfter(model, { bounded: boundsIn(next) })).toBe("Next: Raise a bound to cover more.");
    expect(await nextAfter(model, { bounded: { events: 5, late: 1 } })).toBe("Next: Raise a bound to cover more.");
  });

  it("a `CONSTRAINT` gives no plain *holds*", async () => {
    expect(await nextAfter(tla(isFaulty), { maxStates: 200 })).toMatch(/^Next: If numbers .* `CONSTRAINT`/);
    expect(isPlainHolds(await check(tla(isFaulty, "CONSTRAINT Small")))).toBe(false);
  });

  it.each([
    ["whose token grows by deliveries alone", "action Pass { receive t from c  send t + 1 to c }", ""],
    ["under `memory`", "process P { a: receive t from c  send t + 1 to c  goto a }", "memory sequential"],
  ])("the line that a long test advises ends a spec %s, without *holds*", async (_, pass, memory) => {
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
    expect([result.status, result.cut]).toEqual(["incomplete", undefined]);
    expect(compareModel(result, present(bounded.chosen)).failures).toEqual([]);
  });
});

it("a long check says in one sentence what its searches have covered, and a long test names their bounds", async () => {
  const model = modelOf(rounds(false));
  const result = await check(model, { seed: 0, ...interruptAt(250_000) });
  const lines = formatVerdictLines(result, plain);
  expect(lines.join("\n")).toMatch(
    /^Incomplete: interrupted after .*, at [\d,]+ states and depth \d+\.\nNo violation of NotAhead in any run\n {2}with /,
  );
  expect(lines).toContain("Events: Rise and Call.");
  expect(lines).toContain("Other runs may have a bug. Deadlock is not covered.");
  expect(formatVerdictLines(result, plain, { isFull: true }).join()).toContain("That search is complete");
  expect(describeUnfinishedTest(result, model, undefined).join()).toMatch(/the line `bounded \w+ \d+/);
});
