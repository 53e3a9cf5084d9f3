import { describe, expect, test } from "vitest";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkBoth, compiled, modelOf, statuses } from "./modules.js";

useSmallBatches();

const kinds = (result: CheckResult) => byGroup(result).findings.map(({ code }) => code);

describe("ACTION_CONSTRAINT", () => {
  const body = `VARIABLE x
    Init == x = 0
    Next == x' \\in {x + 1, x + 5}
    Short == x' = x + 1 /\\ x' < 3
    Below7 == x < 7
    Below8 == x < 8
    Slow == [][x' < x + 5]_x`;

  test("drops a step, which still prevents a deadlock", async () => {
    const result = await checkBoth(modelOf(body, "ACTION_CONSTRAINT Short INVARIANT Below8"));
    expect(result.counts).toMatchObject({ states: 3, steps: 6 });
    expect(statuses(result).Below8).toBe("holds within");
    expect(result.status).toBe("holds");
  });

  test("checks the claims about a dropped step and its target", async () => {
    const model = modelOf(body, "ACTION_CONSTRAINT Short INVARIANT Below7 PROPERTY Slow");
    expect(statuses(await checkBoth(model, { continue: true }))).toMatchObject({ Below7: "fails", Slow: "fails" });
  });

  test("expands a state that a dropped step reached first", async () => {
    const model = modelOf(`${body}\nOne == x' = x + 1 /\\ x < 7`, "ACTION_CONSTRAINT One");
    expect((await checkBoth(model)).counts.states).toBe(8);
  });

  test("leaves liveness undecided behind a dropped step", async () => {
    const spec = `${body}\nSpec == Init /\\ [][Next]_x /\\ WF_x(Next)\nFar == <>(x > 20)`;
    const config = { name: "M.cfg", text: "SPECIFICATION Spec ACTION_CONSTRAINT Short PROPERTY Far" };
    expect(statuses(await check(modelOf(spec, "", { config }))).Far).toBe("undecided");
  });
});

describe("VIEW", () => {
  const body = `VARIABLES x, last
    Init == x = 0 /\\ last = 0
    Next == \\E k \\in {3, 1} : x' = (x + 1) % 4 /\\ last' = k
    Seen == x
    NotThree == last # 3
    NotOne == last # 1`;

  test("keeps the first state with each view, and leaves the others to a search without it", async () => {
    const result = await checkBoth(modelOf(body, "VIEW Seen INVARIANT NotThree"));
    expect([result.counts.states, result.status, kinds(result)]).toEqual([4, "fails", ["view assumed"]]);
    expect((await checkBoth(modelOf(body, "VIEW Seen INVARIANT NotOne"))).status).toBe("fails");
  });

  test("does not compile the search without it if a property has needed the interpreter", async () => {
    const queued = `${body}\nQueued == [](x = 0 => [](TLCGet("queue") >= 0))`;
    const engines: unknown[] = [];
    const result = await check(modelOf(queued, "VIEW Seen INVARIANT NotThree PROPERTY Queued"), {
      continue: true,
      onSearchBegin: (request, role) => void (role.searchName === "without view" && engines.push(request.engine)),
    });
    expect([result.engine.name, statuses(result).NotThree, engines]).toEqual(["reference", "fails", ["reference"]]);
  });

  test("does not let a state outside a constraint hide one inside", async () => {
    const result = await checkBoth(modelOf(body, "VIEW Seen CONSTRAINT NotOne"));
    expect(result.counts.states).toBe(4);
  });
});

describe("SYMMETRY", () => {
  const config = "CONSTANTS a = a b = b c = c SYMMETRY Perms CHECK_DEADLOCK FALSE INVARIANT Inv";
  const withSymmetry = (definitions: string): string => `CONSTANTS a, b, c
    P == {a, b, c}
    Perms == Permutations(P)
    VARIABLE n
    Init == n = [p \\in P |-> 0]
    Inc(p) == n[p] < 3 /\\ n' = [n EXCEPT ![p] = @ + 1]
    ${definitions}`;
  const ANY = "Next == \\E p \\in P : Inc(p)";

  test("visits one state of each orbit, unless it is disabled", async () => {
    const model = modelOf(withSymmetry(`${ANY} Inv == TRUE`), config);
    const result = await checkBoth(model);
    expect(result).toMatchObject({ status: "holds", counts: { states: 20 }, symmetry: { permutations: 6 } });
    expect((await checkBoth(model, { symmetry: false })).counts.states).toBe(64);
  });

  test("counts the graphs on four nodes up to isomorphism", async () => {
    const body = `CONSTANT P VARIABLE edges
      Perms == Permutations(P)
      Init == edges = {}
      Next == \\E p, q \\in P : p # q /\\ edges' = edges \\cup {<<p, q>>}`;
    const { counts } = await check(modelOf(body, "CONSTANT P = {a, b, c, d} SYMMETRY Perms"));
    expect(counts.states).toBe(218);
    for (const hasFlatKeys of [false, true]) {
      const trusted = modelOf(body, "CONSTANT P = {a, b, c, d} SYMMETRY Perms", { symmetry: "trusted", hasFlatKeys });
      expect((await check(trusted)).counts.states).toBe(218);
    }
  });

  test("shows a trace of real states", async () => {
    const model = modelOf(withSymmetry(`${ANY} Inv == {n[p] : p \\in P} # {1, 2, 3}`), config);
    const { symmetry, claims } = await checkBoth(model);
    expect(symmetry?.unreduced).toBeUndefined();
    const counts: Record<string, number> = { a: 0, b: 0, c: 0 };
    const states = claims.at(-1)?.trace?.states ?? [];
    expect(states).toHaveLength(7);
    for (const { step, values } of states) {
      for (const { variant } of (step?.arguments ?? []) as { variant: string }[])
        counts[variant] = (counts[variant] ?? 0) + 1;
      expect(values).toEqual([{ function: Object.entries(counts).map(([variant, count]) => [{ variant }, count]) }]);
    }
  });

  // Whichever member a representative puts first, one of the three invariants is true of all representatives.
  const breaking: Record<string, string> = {
    "a name in an invariant": `${ANY} Inv == ~(n[X] = 3 /\\ \\A p \\in P \\ {X} : n[p] = 0)`,
    "a name under a constant quantifier": `${ANY} Inv == \\A p \\in P : (IF p = X THEN 1 ELSE 2) = 1 => n[p] < 3`,
    "a name in the set of an action": "Next == \\E p \\in P \\ {X} : Inc(p) Inv == \\E p \\in P : n[p] = 0",
    "a name in a LET": `Next == LET q == X IN \\E p \\in P : (p = q => \\A r \\in P : n[r] = 0) /\\ Inc(p) Inv == TRUE`,
    "a constant CHOOSE": `${ANY} First == CHOOSE p \\in P : TRUE Inv == n[First] < 3`,
    "a CHOOSE in an action": `Next == Inc(CHOOSE p \\in P : n[p] < 3) \\/ \\E p \\in P : n[p] = 0 /\\ Inc(p) Inv == TRUE`,
    "a field in which the candidates of a CHOOSE differ": `${ANY}
      Inv == (CHOOSE r \\in {[a |-> p, Inc |-> n[p]] : p \\in P} : TRUE).Inc < 3`,
    "a result of a recursive function that is known already": `${ANY}
      Top[p \\in P, k \\in Nat] == IF k > 0 THEN Top[p, k - 1] ELSE IF p = X THEN 2 ELSE 3
      Inv == \\A p \\in P : n[p] <= Top[p, 1]`,
    "the text of a value": `${ANY} Inv == \\A p \\in P : ToString(p) = "b" => n[p] < 3`,
  };

  test.each(Object.entries(breaking))("is found to be broken by %s", async (_, definitions) => {
    for (const name of definitions.includes("X") ? ["a", "b", "c"] : ["a"]) {
      const model = modelOf(withSymmetry(definitions.replaceAll("X", name)), config);
      const [result, all] = [await checkBoth(model), await check(model, { symmetry: false })];
      expect(kinds(result)).toContain("symmetry broken");
      expect([result.claims, result.counts]).toEqual([all.claims, all.counts]);
    }
  });

  test("is found to be broken with `reduce` too", async () => {
    const model = modelOf(withSymmetry(`${ANY} Inv == n[b] < 3`), config);
    expect(kinds(await check(model, { reduce: true }))).toContain("symmetry broken");
  });

  test("is found to be broken by a claim about steps, and by a constraint", async () => {
    const body = withSymmetry(`${ANY} Inv == TRUE Still == [][n'[b] < 3]_n Low == n[b] < 2`);
    for (const more of ["PROPERTY Still", "CONSTRAINT Low"])
      expect(kinds(await checkBoth(modelOf(body, `${config} ${more}`)))).toContain("symmetry broken");
  });

  test.each([
    ["all names", "Next == Inc(a) \\/ Inc(b) \\/ Inc(c) Inv == n[a] + n[b] + n[c] < 10", 20],
    ["a CHOOSE among equals", "Next == Inc(CHOOSE p \\in P : \\A q \\in P : n[p] <= n[q]) Inv == TRUE", 10],
  ])("is not broken by %s", async (_, definitions, states) => {
    const result = await checkBoth(modelOf(withSymmetry(definitions), config));
    expect([result.status, result.counts.states, result.symmetry?.unreduced]).toEqual(["holds", states, undefined]);
  });

  test("is not used for liveness, unless it is trusted", async () => {
    const body = withSymmetry(`${ANY} Inv == TRUE Ends == <>(\\A p \\in P : n[p] >= 0)`);
    const result = await check(modelOf(body, `${config} PROPERTY Ends`));
    expect([result.counts.states, result.symmetry?.unreduced]).toEqual([64, "because Ends is a liveness property"]);
    const trusted = await check(modelOf(body, `${config} PROPERTY Ends`, { symmetry: "trusted" }));
    expect([trusted.counts.states, trusted.status]).toEqual([20, "holds"]);
  });

  test("applies to the view", async () => {
    const model = modelOf(withSymmetry(`${ANY} Inv == TRUE Seen == [p \\in P |-> n[p] > 0]`), `${config} VIEW Seen`);
    expect((await checkBoth(model)).counts.states).toBe(4);
  });

  test("must be a set of permutations", () => {
    const { diagnostics } = compiled(withSymmetry(`${ANY} Inv == TRUE`), config.replace("Perms", "P"));
    expect(diagnostics.map(({ code }) => code)).toEqual(["E1201"]);
  });
});
