import { describe, expect, test } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { WITHOUT_GRAPH } from "../../../src/features/assembly/cluster-search.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { checkOnLocalCluster, MemoryStore } from "../../support/local-cluster.js";
import { byGroup } from "../../support/remarks.js";
import { checkLocally, expectSameOnCluster } from "../../support/same-on-cluster.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { LAMPS, statuses, modelOf as tlaModelOf } from "../../tla/packed/modules.js";

useSmallBatches();

const steps = (text: string): (() => Outline) => {
  const model = modelOf(`spec S\n${text}`);
  return () => model;
};
const tla = (body: string, config: string) => () => tlaModelOf(body, config);

/** Returns the result with `continue`. */
async function same(model: () => Outline, options: CheckOptions = {}): Promise<CheckResult> {
  const local = present(await checkLocally(model, options));
  if (local.whole.status === "fails") await expectSameOnCluster(local, { partitions: 16 }, false);
  await expectSameOnCluster(local, { partitions: 1 });
  return expectSameOnCluster(local, { partitions: 5, mischief: local.whole.counts.steps });
}

const GRID = `var x: 0..5 = 0
var y: 0..5 = 0
action Right { when x < 5  x := x + 1 }
action Up { when y < 5  y := y + 1 }`;

describe("a .steps spec", () => {
  test.each([
    ["the all-zero state, reached again", "var x: 0..3 = 0\naction Turn { x := (x + 1) mod 4 }"],
    ["no variable", "action Stay { skip }"],
    ["no initial state", "var x: 0..3 in {k in 0..3: k > 5}"],
    ["an error among the initial states", "var x: 0..3 in 0..5\naction Stay { skip }"],
    [
      "a deadlock, and claims of each kind",
      `${GRID}
invariant Low: x + y < 7
reachable Far: x == 4
reachable Never: x > y + 5
step invariant Slow: x' + y' < 9`,
    ],
    ["constraints", `${GRID}\nconstraint Left: x < 3\nconstraint Near: x + y < 6\ninvariant Low: x < 4`],
    ["only states outside", `${GRID}\nconstraint None: x > 0`],
    ["an inductive invariant", `${GRID}\ndone when true\ninductive invariant Low: x <= 5`],
    [
      "findings",
      `${GRID}
done when true
action Never { when x > y + 5  x := 0 }
action Idle { x := x }
invariant Vacuous: x > y + 5 => y == 1`,
    ],
    ["an interned value that stays empty", "var s: set of 0..999 = {}\nvar x: 0..1 = 0\naction Flip { x := 1 - x }"],
    [
      "nested interned values",
      `var s: set of set of 0..99 = {}
action Add(k in 0..2, t in s union {{}}) { when size(s) < 3  s := s union {t union {33 * k}} }
done when true`,
    ],
  ])("with %s has its local result", async (_, text) => {
    await same(steps(text));
  });

  test.each([1, 2, 10, 11, 12])("has its local result up to depth %i", async (maxDepth) => {
    await same(steps(`${GRID}\ndone when true\ninvariant Low: x + y < 10`), { maxDepth });
  });

  test("has its local point of no return", async () => {
    const model = steps(
      `var x: 0..4 = 0
action Go { when x < 4  x := x + 1 }
action Back { when x == 1  x := 0 }
invariant Low: x < 4`,
    );
    const local = present(await checkLocally(model, { why: true }));
    const { claims } = await expectSameOnCluster(local, { partitions: 5 });
    expect(claims[1]?.choices).toBeDefined();
    expect(claims).toEqual(local.whole.claims);
  });

  test("leaves the claims about behaviours undecided", async () => {
    const result = await same(
      steps(`${GRID}\ndone when true\nproperty Stays: always x < 6\nalways possible End: x == 5`),
    );
    expect(result.status).toBe("incomplete");
    expect(result.claims.slice(1)).toMatchObject(Array(2).fill({ status: "undecided", reason: WITHOUT_GRAPH }));
  });

  test("with many initial states and successors spills, and writes many parts", async () => {
    const text = "var x: 0..9999 in 0..9999\naction Jump { x := (7 * x + 1) mod 10000 }";
    for (const more of ["", "\nvar s: set of 0..999 = {500}"]) {
      const local = present(
        await checkLocally(steps(`${text}${more}\nvar on: bool = false\naction On { on := true }`)),
      );
      const store = new MemoryStore();
      const limits = { visitedBytes: 0, workBytes: 1 << 16 };
      const { spilled } = await expectSameOnCluster(local, { partitions: 1, store, limits });
      expect(spilled).toBeGreaterThan(0);
      expect([...store.files.keys()].filter((name) => name.includes("new-1/")).length).toBeGreaterThan(1);
    }
  });

  test.each([
    ["holds", "x div 2", "var half: 0..2 = 0\naction Up { when half < 2  half := half + 1 }"],
    ["fails", "x div 2", "var half: 0..2 = 0\naction Up { when half < 1  half := half + 1 }"],
    ["fails", "x div 2", "var half: 0..2 = 1\naction Up { when half < 2  half := half + 1 }"],
  ])("%s as a refinement", async (status, mapped, abstract) => {
    const text = `spec S\n${GRID}\ndone when true\nstep refines A from "a.steps" with { half = ${mapped} }`;
    const model = present(compile(text, { name: "s.steps", read: () => `spec A\n${abstract}` }).model);
    expect((await same(() => model)).status).toBe(status);
  });

  test("ends at once if an initial state refutes a refinement", async () => {
    const text = `spec S\n${GRID}\nstep refines A from "a.steps" with { z = x }`;
    const model = present(compile(text, { name: "s.steps", read: () => "spec A\nvar z: 0..5 = 1" }).model);
    const store = new MemoryStore();
    const { status } = await checkOnLocalCluster(() => model, {}, { partitions: 1, store });
    expect([status, store.files.size]).toEqual(["fails", 0]);
  });

  test("counts the last level of a stopped search as unexplored, and continues it", async () => {
    const model = steps(`${GRID}\ndone when true\ninvariant Low: x < 6\nreachable Near: x == 1`);
    const [store, stop] = [new MemoryStore(), new AbortController()];
    const onLevel = (level: number): void => void (level === 3 && stop.abort());
    const stopped = await checkOnLocalCluster(
      model,
      { continue: true, signal: stop.signal },
      { partitions: 5, store, onLevel },
    );
    expect(stopped).toMatchObject({ status: "incomplete", exact: false, cut: { kind: "interrupted" }, unexplored: 3 });
    expect(stopped.counts).toMatchObject({ states: 6, initial: 1, depth: 3 });
    expect(statuses(stopped)).toEqual({ deadlock: "undecided", Low: "undecided", Near: "holds" });
    await expectSameOnCluster(present(await checkLocally(model)), { partitions: 5, store });
  });
});

describe("a TLA+ module", () => {
  const VALUES = String.raw`CONSTANTS A, P_1, P_2
VARIABLES n, v
Values == <<"token", ToString(12) \o "é", "", "A", A, P_1, -1, 0, 134217727, 134217728, 1073741823, 1073741824,
  -1073741824, -1073741825, 2147483647, -2147483647 - 1, TRUE, FALSE, {}, <<>>, {{}}, <<<<>>>>,
  1..3, {1, 2, 3}, 2..3, SUBSET {1, 2},
  [a |-> 1, b |-> <<"x">>], [k \in {2, 3} |-> [j \in {P_1, P_2} |-> {k}]], [k \in {<<1>>} |-> k], [{1} -> {A}],
  {ToString(k) : k \in 8..11}, {-2000000000, -5, 5, 2000000000}>>
Init == n = 1 /\ v = Values[1]
Next == \E k \in {n, (n % Len(Values)) + 1, ((5 * n) % Len(Values)) + 1} : n' = k /\ v' = Values[k]
Same == v = Values[n]`;

  const TOKENS = String.raw`CONSTANT P
VARIABLES has, count
Init == has = {} /\ count = [p \in P |-> 0]
Take(p) == has' = has \cup {p} /\ count' = [count EXCEPT ![p] = (@ + 1) % 3]
Sym == Permutations(P)
Few == \E p \in P : count[p] < 2`;
  const SYMMETRIC = "CONSTANT P = {a, b, c} SYMMETRY Sym INVARIANT Few";

  const WALK = String.raw`VARIABLES x, f
Init == x \in 0..1 /\ f = <<0, 0>>
Next == \E d \in 1..2 : x' = x + d /\ f' = [f EXCEPT ![d] = 1]
Bound == x < 6
Short == x' < x + 2 \/ x < 3
Low == x < 7
Grows == [][x' > x /\ x' # 5]_x
Starts == x = 0
Counted == TLCGet("distinct") = 0`;

  test.each([
    ["values of all kinds", VALUES, "CONSTANTS A = A P_1 = P_1 P_2 = P_2 INVARIANT Same"],
    ["many variables", LAMPS, "CONSTANT N = 3 INVARIANTS Few NotAll"],
    ["a SYMMETRY", `${TOKENS}\nNext == \\E p \\in P : Take(p)`, SYMMETRIC],
    ["constraints on states and steps", WALK, "CONSTRAINT Bound ACTION_CONSTRAINT Short INVARIANT Low"],
    ["properties of steps and initial states", WALK, "CONSTRAINT Bound PROPERTIES Grows Starts"],
    ["a POSTCONDITION", WALK, "CONSTRAINT Bound POSTCONDITION Counted"],
    ["an error", "VARIABLE x\nInit == x = 3\nNext == x' = x - 1 /\\ 6 \\div x > 0", ""],
    ["an infinite set as a value", "VARIABLE x\nInit == x = {}\nNext == x' = Nat", ""],
  ])("with %s has its local result", async (_, body, config) => {
    await same(tla(body, config));
  });

  test("lists many initial states in several parts", async () => {
    const local = present(await checkLocally(tla("VARIABLE x\nInit == x \\in SUBSET (1..12)\nNext == x' = {}", "")));
    await expectSameOnCluster(local, { partitions: 2, limits: { visitedBytes: 0, workBytes: 1 << 16 } });
  });

  test("without a behaviour has its local result", async () => {
    const options = { name: "M.tla", config: { name: "M.cfg", text: "" }, findModule: () => undefined };
    const result = await same(() => present(compileTla("---- MODULE M ----\nASSUME TRUE\n====", options).model));
    expect(result.status).toBe("holds");
  });

  test("has the warnings of the workers among its findings", async () => {
    const body =
      "VARIABLES x, f\nInit == x = 1 /\\ f = <<0, 0>>\nNext == x' = (x % 3) + 1 /\\ f' = [f EXCEPT ![x] = 1]";
    expect(byGroup(await same(tla(body, ""))).findings).toMatchObject([{ code: "update outside domain" }]);
  });

  test.each([true, false])("leaves a search up to a false SYMMETRY at once (continue: %s)", async (mayContinue) => {
    const model = tla(
      `${TOKENS}\nNext == \\E p \\in P : Take(p) /\\ (count[CHOOSE q \\in P : TRUE] = 0 \\/ has # {p})`,
      SYMMETRIC,
    );
    const levels = [0, 0];
    const onLevel = (level: number, search: number): void => void levels.splice(search, 1, level);
    const local = present(await checkLocally(model));
    const result = await expectSameOnCluster(local, { partitions: 5, onLevel }, mayContinue);
    expect(result.symmetry?.unreduced).toMatch(/tells the values apart/);
    expect(levels[0]).toBe(2);
  });

  test.each([
    ['TLCGet("level") < 3', "`TLCGet` during the search"],
    ["TLCSet(1, x) /\\ TLCGet(1) = x", "`TLCSet` during the search"],
    ["PrintT(x)", "`PrintT` during the search"],
    ["RandomElement({1, 2}) = 1", "`RandomElement` during the search"],
  ])("is refused before the search with %s", async (guard, construct) => {
    const store = new MemoryStore();
    const model = tla(`VARIABLE x\nInit == x = 0\nNext == x' = 1 - x /\\ ${guard}`, "");
    const error = await checkOnLocalCluster(model, {}, { partitions: 1, store }).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(Unsupported);
    expect([error.construct, store.files.size]).toEqual([construct, 0]);
  });

  test.each([
    [2, ["random sample"]],
    [4, []],
  ])("reports a random constant only if it is read: at x = %i", async (x, codes) => {
    const next = `Next == x' = (x + 1) % 4 /\\ (x = ${x} => N > 0)`;
    const model = tla(`VARIABLE x\nN == RandomElement(1..9)\nInit == x = 0\n${next}`, "");
    const { general } = byGroup(await checkOnLocalCluster(model, {}, { partitions: 2 }));
    expect(general.map(({ code }) => code)).toEqual(codes);
  });

  test("goes on after a later Print, and is refused only if another effect runs", async () => {
    const withEffectAt = (x: number) =>
      tla(
        `VARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 4 /\\ (x # 2 \\/ PrintT(x)) /\\ (x # ${x} \\/ (TLCSet(1, x) /\\ TLCGet(1) = x))`,
        "",
      );
    const result = await checkOnLocalCluster(withEffectAt(4), {}, { partitions: 1 });
    expect(result).toMatchObject({ status: "holds", counts: { states: 4 } });
    await expect(checkOnLocalCluster(withEffectAt(3), {}, { partitions: 1 })).rejects.toThrow("`TLCSet` during");
  });
});
