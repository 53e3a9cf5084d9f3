import { describe, expect, it } from "vitest";
import { checkWithCaveats } from "../../../src/check/caveats.js";
import { searchToEnd } from "../../../src/check/check-claims.js";
import { type InternalOptions, splitOptions } from "../../../src/check/options.js";
import { isUnfinished } from "../../../src/check/outcome/unfinished.js";
import { strictStatusOf } from "../../../src/check/report/remarks/levels.js";
import { remarksOf } from "../../../src/check/report/remarks/remarks.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { REMARKS } from "../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { useCountingClock } from "../../support/clock.js";
import { checkOnLocalCluster } from "../../support/local-cluster.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

/* Each doubt shows in the first states, so a resumed search does not meet it again. */

const steps = (entry: string, rest = "", laps = 15): string => `spec S
var up: 1..2 -> bool = [_: false]
var n: int = 0
procedure raise(i: 1..2) { r: up[i] := true }
fair process P(i in 1..2) {
  var laps: 0..${laps} = 0
  draw: pick seat in 1..9 { if seat != 1 { goto run } }
  enter: ${entry}
  leave: up[i] := false
  run: while laps < ${laps} { laps += 1 }
}
${rest}`;

const pluscal = (entry: string): string => `---- MODULE M ----
EXTENDS Naturals
(* --algorithm M {
variable up = [i \\in 1..2 |-> FALSE], laps = 0;
process (P \\in 1..2) {
  enter: ${entry};
  leave: up[self] := FALSE;
  run: while (laps < 200) { await \\A i \\in 1..2 : pc[i] = "run"; laps := laps + 1 }
} } *)
====`;

const SPIN = "up[i] := true  spin: while up[3 - i] { skip }";
/** It has too many states for an exact search without a standstill. */
const LARGE = steps(SPIN, "", 320);

const DOUBTS: readonly (readonly [code: string, text: string])[] = [
  ["busy wait", steps(SPIN)],
  ["busy wait", LARGE],
  ["busy wait", pluscal("up[self] := TRUE; spin: while (up[3 - self]) { skip }")],
  ["wait after write", steps("up[i] := true  when not up[3 - i]")],
  ["change never visible", steps("n += 1  assert n == 1  n -= 1")],
  ["only the initial state", steps("n := 1", "property Late: n == 1 => always n == 1")],
  ["hidden race", steps("raise(i)  laps := 1", "invariant Noted: up[1] => P(1).laps == 1")],
  ["fair branch only stutters", steps("either { goto enter } or { n := 1 }", "property Ends: eventually P(1) at done")],
  ["left side never true", steps("n := 1", "invariant Idle: n == 2 => up[1]")],
  ["update outside domain", pluscal("up[3] := TRUE")],
];

/** A model of TLA+ keeps its warnings, so each check gets its own. */
function compile(text: string): Outline {
  return text.startsWith("spec") ? modelOf(text) : present(compileTla(text, { name: "M.tla" }).model);
}

const strictOf = (result: CheckResult) => (result.cut ? "incomplete" : strictStatusOf(remarksOf(result)));
const doubtsOf = (result: CheckResult) => remarksOf(result).filter(({ level }) => level === "doubt");

/** Interrupts the first search at half of its states, and a later one at its start. */
async function stopIn(search: number, text: string, states: number) {
  const model = compile(text);
  const controller = new AbortController();
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
  };
  const options: InternalOptions = {
    signal: controller.signal,
    keeper: { due: () => false, keep },
    onProgress: (now) => search === 0 && now.states > states / 2 && controller.abort(),
  };
  let begun = 0;
  const checkLater: typeof searchToEnd = (variant, given) => {
    if (++begun === search) controller.abort();
    return searchToEnd(variant, given);
  };
  const result = await checkWithCaveats(model, splitOptions(options), (first) => searchToEnd(model, first), checkLater);
  return controller.signal.aborted ? { result, saved } : undefined;
}

/** The first needs two checks, a search that draws has no checkpoints, and the last needs no further search. */
const WITHOUT_ROW = ["finding in other version", "random sample", "swallowed disjunct"];

it("each general doubt that needs a search has a row", () => {
  const codes = Object.entries(REMARKS).flatMap(([code, row]) =>
    !("group" in row) && row.level === "doubt" && row.basis !== "text" ? [code] : [],
  );
  expect(codes.filter((code) => !DOUBTS.some(([known]) => known === code))).toEqual(WITHOUT_ROW);
});

it.each(DOUBTS)("`%s` survives a stop in each search: %#", async (code, text) => {
  const whole = await check(compile(text));
  expect(doubtsOf(whole).map((each) => each.code)).toContain(code);
  useCountingClock(10);
  for (let search = 0; ; search++) {
    const stopped = await stopIn(search, text, whole.counts.states);
    if (stopped === undefined) return expect(search).toBeGreaterThan(0);
    const { result, saved } = stopped;
    expect(strictOf(result)).not.toBe("holds");
    if (isUnfinished(result)) {
      const resumed = await check(compile(text), { from: restored(present(saved)) });
      expect([strictOf(resumed), remarksOf(resumed)]).toEqual(["fails", remarksOf(whole)]);
    } else expect(doubtsOf(result)).toEqual(doubtsOf(whole));
  }
});

describe("a standstill in a large model", () => {
  const BUSY = expect.objectContaining({ code: "busy wait" });

  it.each([0, 1])("is sought again if the checkpoint of search %i does not mention it", async (search) => {
    useCountingClock(10);
    const { head, bytes } = present((await stopIn(search, LARGE, 100_000))?.saved);
    const old = JSON.stringify(head, (key, value) => (key === "standstill" || key === "sum" ? undefined : value));
    const from = restored({ head: JSON.parse(old), bytes: bytes.subarray(0, -8) });
    expect(doubtsOf(await check(compile(LARGE), { from }))).toContainEqual(BUSY);
  });

  it("is sought after a search on a cluster", async () => {
    const wide = steps(SPIN.replace("] {", "] and unused == 2999 {"), "var unused: 1..3000 = any", 1);
    const result = await checkOnLocalCluster(() => modelOf(wide), {}, { partitions: 1 });
    expect(result.counts.states).toBeGreaterThan(100_000);
    expect(doubtsOf(result)).toContainEqual(BUSY);
  });

  it.each([
    ["false", []],
    ["unused == 7", ["busy wait"]],
  ])("is decided on the slow path: %s", async (isStuck, codes) => {
    const model = modelOf(`spec S  var unused: 0..110000 = 0
      process P { a: either { unused := 7  goto w } or { skip }
        b: pick k in 8..110000 { unused := k }
        w: while unused == 0 or ${isStuck} { skip } }`);
    expect(byGroup(await check(model)).general.map(({ code }) => code)).toEqual(codes);
  });
});
