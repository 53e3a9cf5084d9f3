import { expect, it } from "vitest";
import { prove } from "../../../src/tools/prove/prove.js";
import { proveTla } from "../../../src/tools/prove/tla/prove-tla.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { moduleOf } from "./finite/support.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

/* A search at a large size overflows in these products, which a proof takes for those of mathematics. */

useSmallBatches();

const solver = await testSolver();
const seconds = AMPLE_SECONDS;

it.each([
  ["w, h \\in Nat", "w * h", "x.pc = 2 => x.held", "proved"],
  ["w, h \\in Nat", "w * h", "x.area <= 100", "fails"],
  ["w, h \\in Nat", "w * h", "x.area <= 5000000", "fails"],
  ["w, h, d \\in Nat", "w * h * d", "x.area <= 100000", "fails"],
  ["w, h, d, t \\in Nat", "w * h * d * t", "x.area < 5000", "fails"],
  ["w, h \\in Nat", "3600 * w * h", "x.area < 500000", "fails"],
  ["w \\in Int", "w * w", "x.area < 1000", "fails"],
])("decides a module that chooses %s for %s: %s", async (binders, product, claim, status) => {
  const body = String.raw`Init == x = [pc |-> 0, area |-> 0, held |-> FALSE]
Next == \/ x.pc = 0 /\ x' = [x EXCEPT !.pc = 1, !.held = TRUE]
        \/ x.pc = 1 /\ \E ${binders} : x' = [x EXCEPT !.pc = 2, !.area = ${product}]
        \/ x.pc = 2 /\ x' = [x EXCEPT !.pc = 0, !.held = FALSE]
Inv == ${claim}`;
  const { claims, errors } = await proveTla(moduleOf(body), solver, { seconds }, 0, 60);
  expect(claims[0]?.status).toBe(status);
  expect(errors.status).not.toBe("fails");
});

it.each([
  ["area := N * N * 500000000", "proved"],
  ["pick w in 0..N { area := w * w + 500000000 }", "proved"],
  ["if N > 20 { area := word * word }", "fails"],
])("decides for every N whether `%s` is an error", async (statement, status) => {
  const text = `spec S  const N = 2  var area: int = 0  var held: bool = false  var word: 0..500000000 = 500000000
    process P { a: held := true  b: ${statement}  c: held := false  goto a }
    invariant Guarded: P at c => held`;
  const result = await prove({ text }, solver, { seconds, every: "N" });
  expect([result.status, result.errors.status]).toEqual([status, status]);
});
