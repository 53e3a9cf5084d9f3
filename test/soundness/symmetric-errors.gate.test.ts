import { afterEach, describe, expect, it, vi } from "vitest";
import { check } from "../../src/agenda/check.js";
import { hasRemark } from "../../src/engine/remark.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../tla/packed/modules.js";

useSmallBatches();

afterEach(() => vi.unstubAllEnvs());

/**
 * The clock `t` runs to 40, so that compiled code has begun by then. `Yes(p)` is then true of one member, and an error
 * for the other. Which of them comes first in the representative depends on `marked`.
 */
const moduleOf = (definitions: string, config: string, marked: number, init = "\\E p \\in P : n = Marks(p)") =>
  modelOf(
    `CONSTANTS a, b, none
    P == {a, b}
    Perms == Permutations(P)
    VARIABLES n, t, flag
    vars == <<n, t, flag>>
    Marks(p) == [q \\in P |-> IF q = p THEN ${marked} ELSE ${1 - marked}]
    Init == t = 0 /\\ flag = FALSE /\\ ${init}
    Yes(p) == 1 \\div (IF n[p] = ${marked} THEN 1 ELSE 40 - t) >= 0
    Tick == t' = (t + 1) % 41 /\\ UNCHANGED <<n, flag>>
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
  ["a new value", "Next == Tick \\/ (flag' = (\\E p \\in P : Yes(p)) /\\ UNCHANGED <<n, t>>)", ""],
  ["\\A of actions", "Next == Tick \\/ ((\\A p \\in P : t' = 0 /\\ ~Yes(p)) /\\ UNCHANGED <<n, flag>>)", ""],
  ["a constraint", "Low == \\E p \\in P : Yes(p)", "CONSTRAINT Low"],
  ["an action constraint", "Low == \\E p \\in P : Yes(p) /\\ t' >= 0", "ACTION_CONSTRAINT Low"],
  ["a claim about steps", "Steps == [][\\E p \\in P : Yes(p) /\\ t' >= 0]_vars", "PROPERTY Steps"],
];

describe.each(["reference", "evaluator", "lowering", "interning"])("SYMMETRY with the %s", (code) => {
  const run = (model: ReturnType<typeof moduleOf>) => {
    if (code.endsWith("ing")) vi.stubEnv("EVERYSTEP_FORCE", code);
    return check(model, { engine: code === "reference" ? code : "generated" });
  };

  it.each(CASES)("hides no error in %s", async (_, definitions, config) => {
    for (const marked of [0, 1]) {
      const result = await run(moduleOf(definitions, config, marked));
      expect(result.faults.map(({ fault }) => fault.message)).toEqual([expect.stringContaining("divides by zero")]);
      expect(hasRemark(result, "symmetry broken")).toBe(false);
    }
  });

  it("is kept if no order meets the error", async () => {
    const definitions = "Inv == \\E s \\in {<<>>} \\cup {<<p>> : p \\in P} : s = <<>> \\/ Yes(s[1])";
    const { status, counts, symmetry } = await run(moduleOf(definitions, INVARIANT, 0));
    expect([status, counts.states, symmetry?.unreduced]).toEqual(["holds", 41, undefined]);
  });

  it("gives no error for an image that is not reachable", async () => {
    for (const marked of [0, 1]) {
      const model = moduleOf("Inv == \\E p \\in P : Yes(p)", INVARIANT, marked, "n = Marks(a)");
      expect(await run(model)).toMatchObject({ status: "holds", faults: [] });
    }
  });
});
