import type { SpecInput } from "../../../../src/tla/core.js";

/** Returns a module with the variable x. */
export function moduleOf(body: string, entries = "INVARIANT Inv"): SpecInput {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSetsExt, TLC\nVARIABLE x\n${body}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next ${entries}` };
  return { name: "M.tla", text, config, modules: [], constants: {}, claims: [] };
}

/** x runs through 1, 2 and 3. `At(3)` and `Ok(3)` are errors. */
export const guardedBy = (guard: string): string => String.raw`At(k) == <<1, 2>>[k]
Ok(k) == Assert(k < 3, "too large")
Table == [k \in 1..x |-> Ok(k)]
Keys(f) == DOMAIN f
Some(f) == \E k \in DOMAIN f : LET g == f IN g[k]
Check(p, message) == Assert(p, message)
RECURSIVE Deep(_)
Deep(d) == IF d = 0 THEN x > 0 \/ At(x) > 0 ELSE Deep(d - 1)
Init == x = 1
Next == (${guard}) /\ x' = 1 + (x % 3)
Inv == x < 4`;

/** Guards with a part that a check skips, and whether TLC meets the error in it. */
export const SKIPPED_BY_CHECK: readonly (readonly [string, boolean])[] = [
  ["\\E k \\in DOMAIN Table : k = 1", true],
  ["1 \\in DOMAIN Table", true],
  ["Keys([j, k \\in 1..x |-> At(k)]) # {}", true],
  ["LET f[k \\in 1..x] == At(k) IN {1} \\subseteq DOMAIN f", true],
  ['Assert(TRUE, "at " \\o ToString(At(x)))', true],
  ["Check(TRUE, At(x))", true],
  ["[j \\in 1..2 |-> \\E k \\in 1..x : Ok(k)][1]", true],
  ["Deep(1)", true],
  ["1 \\in {k \\in 1..70000 : k # 2 \\/ Ok(x)}", true],
  ["[k \\in 1..2 |-> k = 1 \\/ At(x) > 0][1]", true],
  ["Some([k \\in 1..x |-> k = 3 \\/ At(k) > 0])", false],
  ["Table[1]", false],
  ["{} \\in DOMAIN [s \\in SUBSET {x} |-> At(x)]", false],
  ["1 \\in DOMAIN [k \\in Nat |-> At(x)]", false],
  ["LET f[k \\in 1..x] == IF k = 1 THEN At(x) ELSE f[k - 1] IN 1 \\in DOMAIN f", false],
  ['Assert(TRUE, "at " \\o ToString(x))', false],
];
