import { afterEach, describe, expect, test, vi } from "vitest";
import type { Profile } from "../../../src/check/outcome/profile.js";
import { check } from "../../../src/features/assembly/check.js";
import { CODES, type Code } from "../../check/lowered/both.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { comparable, modelOf } from "../packed/modules.js";

useSmallBatches();

afterEach(() => vi.unstubAllEnvs());

const CONFIG = "CONSTANTS a = a b = b c = c u = u v = v none = none SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv";
const HEAD = `CONSTANTS a, b, c, u, v, none
  P == {a, b, c}
  V == {u, v}
  Perms == Permutations(P) \\cup Permutations(V)`;

/** Returns the result with lowering, which must be that of the evaluator without its shortcuts. */
async function checkLowered(code: Code, body: string, config = "") {
  const reasons: (string | undefined)[] = [];
  const onProfile = ({ notLowered }: Profile) => void reasons.push(notLowered);
  const run = (off: string, force: string) => {
    vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
    return check(modelOf(`${HEAD}\n${body}`, `${CONFIG} ${config}`), { continue: true, onProfile });
  };
  const result = await run("", code);
  expect(comparable(result)).toEqual(
    comparable(await run("lowering,candidates,element-ranks,hash-differences,chosen-fields", "")),
  );
  return { ...result, notLowered: reasons[0] };
}

describe.each(CODES)("the verification of SYMMETRY with %s", (code) => {
  const counters = (definitions: string): string => `VARIABLE n
    Init == n = [p \\in P |-> 0]
    Inc(p) == n[p] < 3 /\\ n' = [n EXCEPT ![p] = @ + 1]
    Pairs == {[a |-> p, n |-> n[p]] : p \\in P}
    ${definitions.includes("Next ==") ? "" : "Next == \\E p \\in P : Inc(p)"}
    ${definitions.includes("Inv ==") ? "" : "Inv == TRUE"}
    ${definitions}`;

  test.each([
    ["a violation", "Inv == {n[p] : p \\in P} # {1, 2, 3}"],
    ["a model value that is not permuted", "Inv == \\A p \\in P : n[p] # none"],
    ["a CHOOSE of numbers", "Inv == (CHOOSE k \\in 0..3 : \\E p \\in P : n[p] = k) < 4"],
    ["a CHOOSE with one candidate", "Inv == \\A p \\in P : p = CHOOSE q \\in P : q = p /\\ n[q] = n[p]"],
    ["a field that all candidates share", "Inv == (CHOOSE r \\in Pairs : \\A p \\in P : n[p] <= r.n).n < 4"],
  ])("allows %s", async (_, definitions) => {
    const { engine, counts } = await checkLowered(code, counters(definitions));
    expect([engine.isLowered, counts.states]).toEqual([true, 20]);
  });

  // These keep the symmetry, but only a comparison with the images of each state shows that.
  test.each([
    ["all names", "Inv == n[a] + n[b] + n[c] < 10", true],
    ["names in the set of an action", "Next == (\\E p \\in {a} : Inc(p)) \\/ \\E p \\in {b, c} : Inc(p)"],
    ["a name in an infinite set", "Inv == n \\in [P -> {k \\in Nat : k # a}]", true],
    ["a CHOOSE among several", "Inv == n[CHOOSE p \\in P : n[p] >= 0] < 4", true],
    ["a field that differs", "Inv == (CHOOSE r \\in Pairs : TRUE).n < 4", true],
    ["an error after the first candidate", "Inv == (CHOOSE r \\in Pairs \\cup {none} : r = none \\/ r.other) = none"],
    ["the text of a value", 'Inv == ToString(n) # ""', true],
  ])("verifies %s, or leaves that to the evaluator", async (_, definitions, isInterned = false) => {
    const { notLowered, counts } = await checkLowered(code, counters(definitions));
    const reason = expect.stringContaining(code === "lowering" ? "`SYMMETRY`" : "does not support");
    expect([notLowered, counts.states]).toEqual([code === "interning" && isInterned ? undefined : reason, 20]);
  });

  // `Alone(p)` is false of all representatives for two of the three members.
  const ALONE = "Alone(p) == n[p] = 3 /\\ \\A q \\in P \\ {p} : n[q] = 0";
  const BREAKING: [string, string, string?][] = [
    ["a name", "Inv == ~Alone(b)"],
    ["a name in a set", "Inv == \\A p \\in {b} : ~Alone(p)"],
    ["a name in a membership", "Inv == \\A p \\in P : Alone(p) => <<p>> \\notin Seq({b})"],
    ["a name in an infinite set", "Inv == \\A p \\in P : Alone(p) => <<p>> \\in {s \\in Seq(P) : s[1] # b}"],
    ["a name in a constant function", "F[p \\in P] == p = b Inv == \\A p \\in P : F[p] => ~Alone(p)"],
    ["a name in the set of an action", "Next == \\E p \\in P \\ {b} : Inc(p)"],
    ["a name in a guard", "Next == \\E p \\in P : (p # b \\/ n[p] < 2) /\\ Inc(p)"],
    ["the text of a value", 'Inv == \\A p \\in P : ToString(p) = "b" => ~Alone(p)'],
    ["a constant CHOOSE", "Inv == ~Alone(CHOOSE p \\in P : TRUE)"],
    ["a CHOOSE", "Inv == ~Alone(CHOOSE p \\in P : n[p] \\in {0, 3} \\/ \\A q \\in P : n[q] \\in {1, 2})"],
    ["a field of a CHOOSE", "Inv == ~Alone((CHOOSE r \\in Pairs : TRUE).a)"],
    ["a number in a field of a CHOOSE", "Inv == (CHOOSE r \\in Pairs : TRUE).n < 3"],
    ["a constraint", "Low == ~Alone(b)", "CONSTRAINT Low"],
    ["a claim about steps", "Still == [][~Alone(b)']_n", "PROPERTY Still"],
  ];
  for (const [name, definitions, config = ""] of BREAKING)
    test(`finds it broken by ${name}`, async () => {
      const { findings } = byGroup(await checkLowered(code, counters(`${ALONE} ${definitions}`), config));
      expect(findings.map(({ code }) => code)).toContain("symmetry broken");
    });
});
