import { afterEach, describe, expect, it, vi } from "vitest";
import { hasRemark } from "../../src/core/contracts/remark.js";
import { check } from "../../src/features/assembly/check.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../tla/packed/modules.js";

useSmallBatches();

afterEach(() => vi.unstubAllEnvs());

const ANY_MEMBER = "\\E p \\in P : n = Marks(p)";

/**
 * `Yes(p)` is true, except for one member in one state of the square of `t` and `u`. There it is an error. Which member
 * comes first in the representative depends on `marked`.
 */
const moduleOf = (side: number, definitions: string, config: string, marked: number, init = ANY_MEMBER) =>
  modelOf(
    `CONSTANTS a, b, none
    P == {a, b}
    Perms == Permutations(P)
    VARIABLES n, t, u, flag
    vars == <<n, t, u, flag>>
    Marks(p) == [q \\in P |-> IF q = p THEN ${marked} ELSE ${1 - marked}]
    Init == t = 0 /\\ u = 0 /\\ flag = FALSE /\\ ${init}
    Yes(p) == 1 \\div (IF n[p] # ${marked} /\\ t = ${side - 1} /\\ u = ${side / 2} THEN 0 ELSE 1) >= 0
    Tick == UNCHANGED <<n, flag>> /\\ ((t' = (t + 1) % ${side} /\\ u' = u) \\/ (u' = (u + 1) % ${side} /\\ t' = t))
    ${definitions}
    ${definitions.includes("Next ==") ? "" : "Next == Tick"}`,
    `CONSTANTS a = a b = b none = none SYMMETRY Perms ${config}`,
  );

const INVARIANT = "INVARIANT Inv";

const CASES: [string, string, string][] = [
  ["\\E in an invariant", "Inv == \\E p \\in P : Yes(p)", INVARIANT],
  ["\\A in an invariant", "Inv == ~\\A p \\in P : ~Yes(p)", INVARIANT],
  ["several names", "Inv == \\E i \\in 1..2, p \\in P : Yes(p)", INVARIANT],
  ["records", "Inv == \\E r \\in [node : P, up : BOOLEAN] : Yes(r.node)", INVARIANT],
  ["a set that is too large to finish", "Inv == \\E r \\in P \\X (1..600) : Yes(r[1])", INVARIANT],
  ["CHOOSE", "Inv == (CHOOSE p \\in P : Yes(p)) \\in P", INVARIANT],
  ["\\subseteq", "Inv == ~(DOMAIN n \\subseteq {p \\in P \\cup Seq(P) : ~Yes(p)})", INVARIANT],
  ["ENABLED", "Inv == ENABLED \\E p \\in P : t' = 0 /\\ Yes(p)", INVARIANT],
  ["a recursion", "RECURSIVE R(_) R(k) == \\E p \\in P : Yes(p) /\\ (k = 0 \\/ R(k - 1)) Inv == R(2)", INVARIANT],
  ["a guard", "Next == (\\E p \\in P : Yes(p)) /\\ Tick", ""],
  ["a new value", "Next == Tick \\/ (flag' = (\\E p \\in P : Yes(p)) /\\ UNCHANGED <<n, t, u>>)", ""],
  ["\\A of actions", "Next == Tick \\/ ((\\A p \\in P : t' = 0 /\\ ~Yes(p)) /\\ UNCHANGED <<n, u, flag>>)", ""],
  ["a constraint", "Low == \\E p \\in P : Yes(p)", "CONSTRAINT Low"],
  ["an action constraint", "Low == \\E p \\in P : Yes(p) /\\ t' >= 0", "ACTION_CONSTRAINT Low"],
  ["a claim about steps", "Steps == [][\\E p \\in P : Yes(p) /\\ t' >= 0]_vars", "PROPERTY Steps"],
];

describe.each(["reference", "evaluator", "lowering", "interning"])("SYMMETRY with the %s", (code) => {
  // In a small square, the sample for compiled code has the error, which leaves the search to the evaluator.
  const side = code.endsWith("ing") ? 50 : 2;
  const run = (model: ReturnType<typeof moduleOf>) => {
    if (code.endsWith("ing")) vi.stubEnv("EVERYSTEP_FORCE", code);
    return check(model, { engine: code === "reference" ? code : "generated" });
  };

  it.each(CASES)("hides no error in %s", async (_, definitions, config) => {
    for (const marked of [0, 1]) {
      const result = await run(moduleOf(side, definitions, config, marked));
      expect(result.faults.map(({ fault }) => fault.message)).toEqual([expect.stringContaining("divides by zero")]);
      expect(hasRemark(result, "symmetry broken")).toBe(false);
    }
  });

  it("is kept if no order meets the error", async () => {
    const definitions = "Inv == \\E s \\in {<<>>} \\cup {<<p>> : p \\in P} : s = <<>> \\/ Yes(s[1])";
    const { status, counts, symmetry } = await run(moduleOf(side, definitions, INVARIANT, 0));
    expect([status, counts.states, symmetry?.unreduced]).toEqual(["holds", side * side, undefined]);
  });

  it("gives no error for an image that is not reachable", async () => {
    for (const marked of [0, 1]) {
      const model = moduleOf(side, "Inv == \\E p \\in P : Yes(p)", INVARIANT, marked, "n = Marks(a)");
      expect(await run(model)).toMatchObject({ status: "holds", faults: [] });
    }
  });
});
