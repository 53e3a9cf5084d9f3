import { describe, expect, it } from "vitest";
import { listUnmet } from "../../../../src/check/expectations.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { describeNewRungs, describeRungs } from "../../../../src/check/report/remarks/ladder.js";
import { strictStatusOf } from "../../../../src/check/report/remarks/levels.js";
import { listTestRemarks } from "../../../../src/check/report/remarks/of-tests.js";
import { remarksOf } from "../../../../src/check/report/remarks/remarks.js";
import { strictStatusOfCheck } from "../../../../src/check/report/strict.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

/** Returns what `test --strict` makes of the only model. */
async function test(text: string, options: InternalOptions = {}) {
  const model = modelOf(text);
  const result = await check(model, { continue: true, ...options });
  const shown = listTestRemarks(result, model.source);
  const unmet = listUnmet(result, present(model.chosen));
  return { result, unmet, shown, codes: shown.map(({ code }) => code), strict: strictStatusOf(shown) };
}

const BEHIND = `spec Behind  var term: int = 0  var seen: int = 0  channel c of int max 3
  action Ask { term += 1  send term to c }
  action Get { receive t from c  seen := max(seen, t) }
  invariant Order: seen <= term
`;

describe("a renumbered rung", () => {
  const SPIN = `spec Spin  var term: int = 0  var seen: int = 0  var stopped: bool = false  var go: bool = false
    channel c of int max 3
    action Ask { when not stopped  term += 1  send term to c }
    action Get { receive t from c  seen := max(seen, t) }
    action Stop { when not stopped  stopped := true  go := seen < term }
    process Waiter { spin: while not go { again: skip } }
    done when Waiter at done
    invariant Order: seen <= term
    model m { bounded messages 2  holds Order }`;

  it("has the doubts of a plain rung, which changes neither its counts nor its sentence", async () => {
    const { result, unmet, codes, strict } = await test(SPIN);
    expect([unmet, codes, strict]).toEqual([[], ["busy wait", "doubts unexamined"], "fails"]);
    expect([result.counts.states, result.bounded?.rung]).toEqual([96, undefined]);
  });

  it("has those that need greater numbers than the lowest rung", async () => {
    expect((await test(SPIN.replace("seen < term }", "seen < term or term < 6 }"))).codes).toContain("busy wait");
  });

  it("names the doubts that greater numbers may raise, and passes", async () => {
    const { unmet, shown, strict } = await test(SPIN.replace("seen < term }", "seen < term or term < 90 }"));
    expect([unmet, strict]).toEqual([[], "holds"]);
    expect(shown.map(({ message }) => message)).toEqual([
      expect.stringMatching(/^only runs with .* `term` at most \d+ were searched for deadlocks of busy waits/),
    ]);
  });

  it("names the doubts that an interrupt leaves unexamined", async () => {
    const stop = new AbortController();
    const { unmet, shown, strict } = await test(SPIN, { signal: stop.signal, onRung: () => stop.abort() });
    expect([unmet, strict]).toEqual([[], "holds"]);
    expect(shown.map(({ message }) => message)).toEqual([expect.stringContaining("no run was searched for deadlocks")]);
  });

  it.each(["seen < term", "seen == 40"])("gets the witness of `%s` from a plain rung", async (goal) => {
    const { result, unmet, codes } = await test(
      `${BEHIND}reachable R: ${goal}  model m { bounded messages 2  holds Order, R }`,
    );
    expect([unmet, codes]).toEqual([[], []]);
    expect(result.claims.at(-1)?.trace?.states.length).toBe(goal === "seen < term" ? 2 : 80);
  });

  it("names a `reachable` whose witness needs more messages", async () => {
    const text = `${BEHIND}reachable R: len(c) == 3  model m { bounded messages 1  holds Order, R }`;
    const { result, unmet } = await test(text, { maxStates: 500 });
    expect(unmet).toEqual([expect.stringMatching("`holds R`.*bound `numbers` too")]);
    expect(describeRungs(result)).toContain("Other runs may have a bug. R is not covered.");
  });

  it("reports a violation of a plain rung, but not as the shortest one", async () => {
    const text = `${BEHIND}invariant Odd: seen * seen != 4  reachable R: seen == 9  model m { bounded messages 2  holds Order`;
    expect((await test(`${text}  fails Odd  holds R }`)).result.status).toBe("fails");
    const { unmet } = await test(`${text}  fails Odd in 3 steps  holds R }`);
    expect(unmet).toContainEqual(expect.stringContaining("`fails Odd in 3 steps`, but it is undecided"));
  });

  it("names its claims in the progress line", async () => {
    const said: string[] = [];
    const text = `${BEHIND}invariant Sum: seen + seen <= 2 * term  model m { bounded messages 2  holds Order, Sum }`;
    await test(text, { onRung: (each) => said.push(...describeNewRungs(each)) });
    expect(said).toEqual([expect.stringMatching(/^no violation of Order in any run with/)]);
  });
});

describe.each(["messages 2, numbers 3", "messages 2", "events 4, late 1"])("under `bounded %s`", (bounds) => {
  const withClaim = (claim: string): string => `${BEHIND}var retired: bool = false
    fair action Retire { when len(c) == 3 and seen > term  retired := true }
    def Late = retired => seen > 0
    invariant Pos: ${claim}  model m { bounded ${bounds}  holds Pos }`;

  it("a step that is never taken, and an idle part of a claim, are notes", async () => {
    const { result, unmet, codes } = await test(withClaim("seen <= term and (retired => seen > 0)"));
    expect([unmet, codes, strictStatusOfCheck(result, [])]).toEqual([[], [], "incomplete"]);
    expect(remarksOf(result).flatMap(({ level, message }) => (level === "note" ? message : []))).toEqual([
      "Retire is never taken within the bounds",
      "in Pos, `retired` is never true within the bounds",
    ]);
  });

  it("an empty claim fails `--strict`", async () => {
    const { result, codes } = await test(withClaim("retired => seen > 0"));
    expect([codes, strictStatusOfCheck(result, [])]).toEqual([["left side never true"], "fails"]);
  });
});

it.each([
  ["invariant Pos: term >= 0 and (retired => term >= 100)", "holds"],
  ["invariant Pos: forall i in 0..1: term >= i - 1 and Late", "holds"],
  ["invariant Pos: term > 1 => term >= 0 and Late", "holds"],
  ["invariant Pos: term >= 0 and forall t in old: t > 1", "holds"],
  ["invariant Pos: Late and (term > 50 => retired or term > 2)", "fails"],
  ["invariant Pos: retired => term > 1 and term > 2", "fails"],
  ["invariant Pos: term < 0 or Late", "fails"],
  ["invariant Pos: forall t in old: t > 1 and t > 2", "fails"],
])("a claim is empty unless a conjunct is tested: %s", async (claim, strict) => {
  const text = `spec Rung  var term: int = 0  var retired: bool = false  var old: set of 0..9 = {}
    action Elect { term += 1 }  action Retire { when term >= 100  retired := true  old := {9} }
    action Cap { term := min(term, 200) }
    def Late = retired => term >= 100
    ${claim}  invariant Used: retired or old == {}  model small { bounded numbers 3  holds Pos, Used }`;
  expect((await test(text)).strict).toBe(strict);
});

it("a step that is never taken stays a finding if no bound has cut a state", async () => {
  const text = `spec S  var n: int = 0  action Up { when n < 2  n += 1 }  action Far { when n == 9  n := 0 }
    done when true  invariant Low: n < 3  invariant Zero: n == 0`;
  for (const lines of ["holds Low", "holds Low  fails Zero"]) {
    const { unmet, codes } = await test(`${text}  model m { bounded numbers 5  ${lines} }`);
    expect([unmet, codes]).toEqual([[], expect.arrayContaining(["step never taken"])]);
  }
});
