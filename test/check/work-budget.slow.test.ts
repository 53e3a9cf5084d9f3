import { describe, expect, it } from "vitest";
import { checkClaims } from "../../src/check/check-claims.js";
import { check } from "../../src/features/assembly/check.js";
import { modelOf } from "../support/spec.js";
import { modelOf as moduleOf } from "../tla/packed/modules.js";

/** Both deadlock after one step. Another branch counts for ever, and the invariant gets ever more costly. */
const MODULE = `VARIABLES n, stuck Init == n = 0 /\\ stuck = FALSE
Next == ~stuck /\\ ((n = 0 /\\ stuck' = TRUE /\\ n' = n) \\/ (n' = n + 1 /\\ stuck' = stuck))
Inv == \\A i, j, k, l, m \\in 1..n : i + j + k + l + m > 0`;

const SPEC = `spec Costly
var stuck: bool = false
var n: int = 0
def calls(k: int): int = if k == 0 then 0 else calls(k - 1) + calls(k - 1)
action Stop { when not stuck and n == 0  stuck := true }
action Count { when not stuck  n := n + 1 }
invariant Inv: calls(n) == 0`;

describe("the budget of work", () => {
  it.each([
    ["TLA+", () => moduleOf(MODULE, "INVARIANT Inv")],
    [".steps", () => modelOf(SPEC)],
  ])("ends the search past a deadlock in %s", async (_, model) => {
    const { claims, countsAfterDeadlock } = await check(model());
    expect(claims.map(({ status }) => status)).toEqual(["fails", "undecided"]);
    expect(countsAfterDeadlock?.states).toBeGreaterThan(15);
    expect(countsAfterDeadlock?.states).toBeLessThan(35);
  });

  it("lets the search without a view reach a deep violation, if its states have an ordinary cost", async () => {
    const body = `VARIABLES x, h Init == x = 0 /\\ h = 0 Next == x' = 1 - x /\\ h' \\in {2 * h, 2 * h + 1} View == x
      Pairs == \\A i, j \\in 1..40 : (i * j + h) % 7 < 7 Low == h < 25000`;
    const { claims } = await check(moduleOf(body, "INVARIANT Pairs Low VIEW View"));
    expect(claims.find(({ name }) => name === "Low")?.status).toBe("fails");
  });

  it("leaves a search with cheap states to its limit on states", async () => {
    const model = moduleOf("VARIABLE n Init == n = 0 Next == n' = n + 1", "");
    const { cut } = await checkClaims(model, { knownStates: 1, maxStates: 5000 });
    expect(cut).toEqual({ kind: "max-states", limit: 5000 });
  });
});
