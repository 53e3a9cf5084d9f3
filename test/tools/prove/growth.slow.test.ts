import { afterEach, expect, test, vi } from "vitest";
import { BAGS } from "../../../src/tools/prove/encode/system.js";
import { LemmaFinder } from "../../../src/tools/prove/find/find-lemmas.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { Explorer } from "../../../src/tools/prove/refute/explorer.js";
import { outgrows, roomNeeded } from "../../../src/tools/prove/refute/growth.js";
import { Goals } from "../../../src/tools/prove/refute/replay.js";
import { workDone } from "../../../src/tools/prove/work.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

const solver = await testSolver();
const modelOf = (text: string) => new Problem({ text: `spec S\n${text}` }).model;

afterEach(() => void vi.restoreAllMocks());

/** Returns a proof of a claim that needs a lemma, and the rooms with which the finder has searched. */
async function proofWith(text: string) {
  const find = vi.spyOn(LemmaFinder.prototype, "find");
  const spec = `spec S\n${text}
    var x: int = 0  var y: int = 0  action Up { x := x + 1  y := y + x }  invariant Y: y >= 0`;
  const options = { seconds: AMPLE_SECONDS, isInductionOnly: true };
  const { status, claims } = await prove({ text: spec, name: "s.steps" }, solver, options, 0, 3);
  return { status, reason: claims[0]?.reason, rooms: find.mock.calls.map(([, { room }]) => room) };
}

const QUEUE = "var q: seq of int = []  action Put { q := append(q, 1) }";
/** The mailbox has to shrink before it grows, so a walk that always keeps its length misses that. */
const DOUBLING = `channel c of bool  var owed: 0..2 = 1
  action Take { when owed == 0  receive _ from c  owed := 2 }
  action Pay { when owed > 0  owed -= 1  send true to c }`;

test.each([
  [
    `${QUEUE}  action Keep { q := [k for k in q when k > 0] }`,
    "`[k for k in q when k > 0]` in line 2 of s.steps needs",
  ],
  [`${QUEUE}  channel c of seq of int  action Post { when c == []  send q to c }`, "`c` needs a bound, because its"],
  [`${QUEUE}  var s: set of seq of int = {}  action Keep { s := {q} }`, "the sequences in the sets of `s` need"],
])("the finder does not pursue a false bound: %s", async (text, cause) => {
  expect(await proofWith(text)).toEqual({ status: "undecided", reason: expect.stringContaining(cause), rooms: [] });
});

test("the finder takes bags first if only a walk with detours sees the growth", async () => {
  expect(outgrows(4, modelOf(`${DOUBLING}  action Idle { skip }`))).toBe(false);
  expect(await proofWith(DOUBLING)).toMatchObject({ status: "proved", rooms: [BAGS] });
});

test.each([
  ["var q: seq of int max 20 = []  action Put { when len(q) < 20  q := append(q, 1) }", false, 0],
  ["channel c of (seq of int) max 20  action Put { send [1, 2] to c }", false, 2],
  ["channel c of int  action Put { send 1 to c }", false, 17],
  ["channel c of int  action Put { send 1 to c }", true, 0],
  ["var q: (seq of int)? = none  action Put { q := [1, 2, 3] }", true, 3],
])("a walk measures only the sequences that need room: %s", (text, hasBags, length) => {
  expect(roomNeeded(16, modelOf(text), hasBags)).toBe(length);
});

test("a search pays for the copy of a mailbox in each branch", () => {
  const priceOf = (length: number): number => {
    const model = modelOf(`var q: seq of int = [k for k in 1..${length}]
      action Drop { pick k in 1..32 { q := append(q, k) } }`);
    const explorer = new Explorer(new Goals(model, []), ample(), ample());
    const before = workDone();
    explorer.spread(explorer.starts, 2);
    return workDone() - before;
  };
  expect(priceOf(1000) - priceOf(1)).toBeGreaterThan(32 * 999 * 100);
});
