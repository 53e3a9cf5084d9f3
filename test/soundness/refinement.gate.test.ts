import { describe, expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { type CheckOptions, check, compile } from "../../src/index.js";
import { refined, refinementVerdict as verdict } from "../support/refinement.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

const UP = "var x: int = 0  action Up { x := x + 1 }";
const RING = "var x: 0..3 = 0  action Up { x := (x + 1) mod 4 }";

describe.each(["reference", "generated"] as const)("the %s engine", (engine) => {
  const run = async (ours: string, files: Record<string, string>, options: CheckOptions = {}) => {
    const { model, diagnostics } = compile(`spec C ${ours}`, { read: (name) => `spec A ${files[name]}` });
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    const result = await check(present(model), { engine, maxStates: 2000, ...options });
    return { ...result, statuses: result.claims.slice(1).map(({ status }) => status) };
  };

  test.each([
    ['var x: int = 1  action Up { x := x + 1 } refines A from "a"', 1],
    ['var x: int in {0, 1}  action Up { x := x + 1 } step refines A from "a"', 2],
    ['var x: int in {0, -1}  action Up { x := x + 1 } constraint K: x >= 0  refines A from "a"', 1],
    [`${UP} type S = symmetric 3  var s: S = any  refines A from "a" with { x = x + 1 }`, 1],
    [`${UP} refines B from "a"  property L: eventually x < 0  refines A from "a" with { x = x + 1 }`, 1],
  ])("takes no step after a wrong initial state: %s", async (ours, states) => {
    const { status, claims, counts, cut } = await run(ours, { a: UP });
    expect([status, claims.at(-1)?.trace?.states.length, cut]).toEqual(["fails", 1, undefined]);
    expect(counts).toMatchObject({ states, steps: 0 });
    expect(claims.slice(0, -1).every((claim) => claim.status === "undecided")).toBe(true);
  });

  test("reports an error in the mapping of an initial state without steps", async () => {
    const ours = 'var x: int = 0  done when true  refines A from "a" with { x = 1 div x }';
    expect(await run(ours, { a: UP })).toMatchObject({ status: "fails", statuses: ["undecided"], faults: [{}] });
  });

  test("decides each of several refinements if it continues", async () => {
    const ours = `${RING} step invariant S: x' != x
      refines Late from "a" with { x = (x + 1) mod 4 }
      refines Same from "a"
      refines Back from "a" with { x = (4 - x) mod 4 }
      refines Still from "a" with { x = 0 }`;
    const { statuses } = await run(ours, { a: RING }, { continue: true });
    expect(statuses).toEqual(["holds", "fails", "holds", "fails", "holds"]);
  });

  test("does not follow the refinements of the abstract spec", async () => {
    const files = { a: `${RING} refines B from "b"`, b: "var x: 0..3 = 1" };
    expect((await run(`${RING} refines A from "a" refines B from "b"`, files, { continue: true })).statuses).toEqual([
      "holds",
      "fails",
    ]);
  });

  test.each([{ maxStates: 3 }, { maxDepth: 3 }, { seconds: 0 }])("grants nothing after %j", async (limit) => {
    expect((await run(`${UP} refines A from "a"`, { a: UP }, limit)).statuses).toEqual(["undecided"]);
  });

  test("can be stopped among the initial states of the abstract spec", async () => {
    const ours = 'var x: int = 999999999  refines A from "a"';
    const { statuses } = await run(ours, { a: "var x: 0..999999999 = any" }, { seconds: 0.05 });
    expect(statuses).toEqual(["undecided"]);
  });
});

describe("every step is checked", () => {
  test("one to a known state, which sleep sets would leave out", async () => {
    const spec = (guard: string) => `var f: 1..2 -> bool = [i in 1..2: false]
      process P(i in 1..2) { l: when ${guard}  f[i] := true }`;
    expect(await verdict(spec("true"), spec("i == 2 or not f[2]"))).toBe("fails after 2");
  });

  test("one that leaves a constraint", async () => {
    const theirs = "var x: int = 0  action Up { when x < 2  x := x + 1 }";
    expect(await verdict(`${UP} constraint K: x < 3`, theirs)).toBe("fails after 3");
    expect(await verdict(`${UP} constraint K: x < 2`, theirs)).toBe("holds within");
  });

  test("one that stays in its orbit", async () => {
    const theirs = "type S = symmetric 2  var s: S = any";
    expect(await verdict(`${theirs} action Pass(t in S) { s := t }`, theirs)).toBe("fails after 1");
  });

  test("the loss and the duplication of a message", async () => {
    const spec = (option: string) => `channel c of bool max 1${option}  var got: bool = false
      action Put { send true to c }  action Get { receive _ from c  got := not got }`;
    for (const option of [", lossy", ", duplicating"]) {
      expect(await verdict(spec(option), spec(""))).toBe("fails after 2");
      expect(await verdict(spec(""), spec(option))).toBe("holds");
    }
  });

  test("one whose entry in the table of abstract steps is taken by another step", async () => {
    const ours = "var x: 0..99999 = 0  action Jump { when x < 2  x := if x == 0 then 1 else 7 }";
    const theirs = "var x: 0..99999 = 0  action Jump(to in 0..99999) { when x == 0  x := to }";
    expect(await verdict(ours, theirs, "", { engine: "generated" })).toBe("fails after 2");
  });
});

describe("the abstract spec", () => {
  test.each([
    ["assume N > 1", "holds"],
    ["assume N > 2", "undecided"],
    ["assume 1 div (N - 2) == 1", "undecided"],
    ["constraint K: x < 1", "holds"],
    ["invariant I: x < 1  done when true", "holds"],
    ["model m with N = 0 { }  init { when N == 2 }", "holds"],
    ["init { when N == 3 }", "fails after 0"],
    ["init { x := 1 }", "fails after 0"],
    ["init { assert x == 1 }", "fails after 0"],
    ["init { either { x := 9 } or { skip } }", "holds"],
    ["action Broken { x := 9 }", "holds"],
  ])("with `%s`: %s", async (more, expected) => {
    expect(await verdict(`const N = 2 ${RING}`, `const N = 3 ${more} ${RING}`)).toBe(expected);
  });

  test("has no step where an assertion is false, and the reason says so", async () => {
    const theirs = "spec A var x: 0..3 = 0  action Up { x := (x + 1) mod 4  assert x < 2 }";
    const { trace, reason } = await refined(`spec C ${RING} refines A from "a"`, theirs);
    expect(trace?.states).toHaveLength(3);
    expect(reason).toMatch(/A branch of A ends in an error there: the assertion `x < 2` is false$/);
  });

  test.each([
    ["def first(all) = fold r = none for v in all: if r == none then v else r", "when t == first(S)"],
    ["def final(all) = fold r = none for v in all: v", "when t == final(S)"],
  ])("may depend on the order of symmetric values: %s", async (definition, guard) => {
    const spec = (when: string) => `type S = symmetric 2  var s: S? = none  var b: bool = false
      action Take(t in S) { when s == none  s := t }  action Use(t in S) { when s == t  ${when}  b := true }`;
    expect(await verdict(spec(""), `${definition} ${spec(guard)}`)).toBe("fails after 2");
  });
});

describe("abstract fairness", () => {
  const theirs = (fairness: string) =>
    `var x: 0..2 = 0  action Set(k in 1..2) { when x != k  x := k }  action Stay { skip }  ${fairness}`;
  const ours = "var x: 0..2 = 0  var b: bool = false  fair action One { x := 1 }  fair action Flip { b := not b }";

  test.each([
    ["fairness weak: Set(1)", "holds"],
    ["fairness weak: Set(2)", "fails by fairness"],
    ["fairness weak: Set(2) or Stay", "fails by fairness"],
    ["fairness strong: Stay", "holds"],
    ["fairness weak: Set(2) when x == 0", "holds"],
    ["fairness weak: Set(2) when x == 1", "fails by fairness"],
    ["fairness weak: Set(2)  constraint K: x < 2", "fails by fairness"],
    ["fairness weak: Set(2)  done when x == 1", "fails by fairness"],
    ["fair action Next(k in {x + 1}) { when k < 3  x := k }", "fails by fairness"],
    ["fairness weak: Set(1) when 1 div x == 1", "undecided"],
    ["fairness weak(k in {0}): Set(2 div k)", "undecided"],
    ["fairness weak(k in {min({1} \\ {1})}): Set(k)", "undecided"],
  ])("`%s`: %s", async (fairness, expected) => {
    expect(await verdict(ours, theirs(fairness))).toBe(expected);
    const symmetric = "type S = symmetric 2  var s: S = any";
    expect(await verdict(`${symmetric} ${ours}`, `${symmetric} ${theirs(fairness)}`)).toBe(expected);
  });

  test("applies to sorted mailboxes", async () => {
    const spec = (options: string, get: string) => `channel c of 1..2 max 2${options}
      action Put(m in 1..2) { send m to c }  ${get} action Get { receive _ from c }`;
    expect(await verdict(spec(", fifo", "fair"), spec("", "fair"))).toBe("holds");
    expect(await verdict(spec(", fifo", ""), spec("", "fair"))).toBe("fails by fairness");
  });
});
