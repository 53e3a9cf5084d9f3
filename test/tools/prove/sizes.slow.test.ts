import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { sizesOf } from "../../../src/tools/prove/check/every.js";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { Problem, type Size } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { doublings, literals } from "../../../src/tools/prove/sizes/queue.js";
import { shrink } from "../../../src/tools/prove/sizes/shrink.js";
import { SizeSpace } from "../../../src/tools/prove/sizes/space.js";
import { textOf } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const BYTES = textOf("bench/models/sizes/bytes.steps");

afterEach(() => void vi.restoreAllMocks());

const proofOf = (text: string, options: ProofOptions = {}) =>
  prove({ text }, solver, { every: "N", seconds: AMPLE_SECONDS, ...options });

function spaceOf(text: string, every = ["N"]): SizeSpace {
  const problem = new Problem({ text: `spec S\nconst N = 4\nconst T = 1\nvar x: int = 0\n${text}` });
  const session = solver.open();
  onTestFinished(() => session.close());
  return new SizeSpace(problem, sizesOf(problem, every, solver, ample()).range, session, ample());
}

it("shows the least size of a violation that no literal is near, and keeps the small search", async () => {
  const { claims, smallSearch } = await proofOf(BYTES);
  expect([claims[0]?.size, claims[0]?.trace?.states.length, smallSearch?.states]).toEqual([44, 45, 4]);
});

it("shrinks an error too, and leaves needless steps out", async () => {
  const { errors } = await proofOf(`spec S
    const N = 2
    var used: 0..1000 = 0
    process P(i in 1..N) { wake: skip  take: used := used + 90  rest: skip }`);
  expect([errors.size, errors.trace?.states.length]).toEqual([12, 24]);
});

it("gives up large sizes at which a claim gets costly along a walk", async () => {
  const { status } = await proofOf(`spec S
    const N = 3
    var voted: set of 1..N = {}
    var late: 1..N -> bool = [p in 1..N: false]
    var x: 0..10 = 0  var y: 0..10 = 0  var z: bool = false
    action Vote(p in 1..N) { voted := voted union {p} }
    action Go { when x < 10  x += 1  y := x }
    action Bad { when x != y  z := true }
    invariant Fine: not z and forall a, b, c, d in voted: late[a] and late[b] and late[c] => late[d]`);
  expect(status).toBe("proved");
});

it("keeps a violation if the time ends while it is shrunk", async () => {
  const result = await proofOf(BYTES, {
    onProgress({ activity, result: { status } }) {
      if (activity.startsWith("shrinking") && status === "fails") vi.spyOn(performance, "now").mockReturnValue(1e15);
    },
  });
  expect(result).toMatchObject({ status: "fails", claims: [{ size: 64 }], cut: undefined });
});

it.each<[string, string, Size, (n: number, t: number) => boolean, Size]>([
  ["a huge size", "", { N: 1_000_001 }, (n) => n >= 37, { N: 37 }],
  ["a lone size", "", { N: 101 }, (n) => n === 101, { N: 101 }],
  ["multiples", "", { N: 1001 }, (n) => n % 13 === 0, { N: 13 }],
  ["a gap in the range", "assume N < 10 or N > 40", { N: 64 }, (n) => n > 20, { N: 41 }],
  ["tied constants", "assume N == 3 * T + 1", { N: 97, T: 32 }, (n) => n > 20, { N: 22, T: 7 }],
  ["equal constants", "", { N: 32, T: 32 }, (n, t) => n === t && n > 20, { N: 21, T: 21 }],
  ["a needless constant", "", { N: 32, T: 32 }, (n) => n > 20, { N: 21, T: 1 }],
])("shrinks with %s", async (_, assumed, start, isWrong, least) => {
  let best = start;
  const fails = async (size: Size) => {
    if (isWrong(present(size.N), size.T ?? 0)) best = size;
    return best === size;
  };
  await shrink(start, spaceOf(assumed, Object.keys(start)), fails, ample());
  expect(best).toEqual(least);
});

it("doubles within the assumptions", () => {
  const sizes = doublings({ N: 4 }, spaceOf("assume N mod 10 == 4 and N < 60"));
  expect([...new Set(sizes)]).toEqual([{ N: 24 }, { N: 34 }, { N: 54 }]);
});

it("guesses no size with huge states", () => {
  const cube = spaceOf("var f: 1..N -> 1..N -> 1..N -> bool = any");
  expect(doublings({ N: 2 }, cube)).toEqual([{ N: 16 }, { N: 32 }]);
  expect(literals([200, 1000], { N: 2 }, cube)).toEqual({ near: [], far: [] });
  const processes = spaceOf("process P(i in 1..N) { a: skip }");
  expect(literals([1000, 1e8], { N: 2 }, processes).far).toEqual([{ N: 1001 }]);
});
