import { expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { Branches } from "../../../src/tla/memo/branches.js";
import { Site } from "../../../src/tla/memo/site.js";
import { compareLowered } from "../../tla/random/compare-lowered.js";
import {
  ACTIONS,
  ALL,
  BASIC,
  CONTEXTS,
  completed,
  DEFINITIONS,
  GRID,
  NESTED,
  PAIRS,
  TESTED,
} from "./tla-action-forms.js";
import {
  COUNTING,
  expectCall,
  expectNoFallback,
  inModes,
  MEMOISED,
  ON_LOG,
  PLAIN,
  RESTING,
  SCRATCH,
  sweepActions,
  sweepSteps,
  sweepValues,
} from "./tla-engines.js";
import { claimsOf, fill, list, Space } from "./tla-space.js";

test("the successors of each form of action", () => {
  const sweep = () => sweepActions(GRID, completed(ACTIONS), [PLAIN, MEMOISED, RESTING, COUNTING, SCRATCH, ON_LOG]);
  expectCall(Branches.prototype, "runEach", () => expectNoFallback(sweep));
});

test("the successors of each construct around an action", () => {
  expectNoFallback(() =>
    sweepActions(GRID, [...completed(NESTED), ...TESTED], [MEMOISED, { ...COUNTING, memoises: false }]),
  );
});

test("the successors of each pair of assignments", () => {
  expectCall(Site.prototype, "hit", () => sweepActions(GRID, completed(PAIRS), [PLAIN, MEMOISED]));
});

test("a choice inside each construct has its own successors for each way to reach it", () => {
  const choices = list`\E i \in {x, 2} : x' = i \/ (i > y /\ y' = i)`;
  const disjuncts = fill(CONTEXTS, completed(choices)).filter((action) => /^(\\E|LET|Some|Id)/.test(action));
  sweepActions(GRID, [...completed(fill(CONTEXTS, choices)), ...disjuncts], [MEMOISED, RESTING, SCRATCH, ON_LOG]);
});

test("an error follows the successors before it", () => {
  const actions = list`
    \E S \in {{n \in Nat : n > x'}} : Free /\ (y = 0 => 1 \in S); y' = 0 /\ (x = 0 => x' = 0);
    x' = 0 /\ (y' = 0 \/ x = 1); (x = 1 => y' > 0) /\ Free; (x = 1 => x'[1] = 0) /\ Free;
    \E i \in 0..y : x' = 2 \div (i + x - 2) /\ y' = i; (CASE x = 0 -> Free [] y = 0 -> UNCHANGED vars);
    x' \in 0..1 /\ y' = (IF x' = y THEN Nat ELSE 0); x' = (IF y = 0 THEN "a" ELSE 0) /\ UNCHANGED vars;
    Free /\ x' = (IF y = 0 THEN {} ELSE 0); [i \in 0..1 |-> x' = i /\ y' = y][x]; Free /\ (x > 0 \/ y);
    (x' = 0 /\ (y > 0 => y' = y)) \cdot (UNCHANGED vars); x' \in (IF y = 0 THEN Nat ELSE {0}) /\ y' = y;
    (\E i \in 0..1 : i = 0 \/ 1 \div x = 1) /\ Free; (x > 0 \/ Assert(y > 0, "")) /\ Free;
    Free /\ (\E i \in 0..x : Assert(i < 2, "")); ENABLED ((\E i \in 0..x : Assert(i < 2, "")) /\ Free) /\ Free;
    (\E i \in 1..x : Assert(i < 2, "")) /\ Free MEANS x > 0 /\ Assert(x < 2, "") /\ Free;
    (x > 0 \/ (y > 0 /\ Assert(y < 2, ""))) /\ Free MEANS Assert(y < 2, "") /\ x + y > 0 /\ Free;
    (Assert(x > 0, "") \/ Assert(y > 0, "")) /\ Free MEANS Assert(x * y > 0, "") /\ Free;
    Some(LAMBDA i : Assert(i <= x, "")) /\ Free MEANS Assert(x > 0, "") /\ Free;
    Either(TRUE, y > 0 /\ Assert(x > 0, "")) /\ Free MEANS (y > 0 => Assert(x > 0, "")) /\ Free;
    Some(LAMBDA i : 1 \div (1 - i) > 0 /\ x >= 0) /\ Free`;
  sweepActions(GRID, actions, [PLAIN, MEMOISED, RESTING, SCRATCH, ON_LOG]);
});

test("a guard that applies a function or calls a recursive operator has one witness", () => {
  const guards = list`
    [i \in 0..2 |-> i > 0 \/ y > 0][x] MEANS x + y > 0; Times(x > 0 \/ y > 0, 1) MEANS x + y > 0;
    Either(x > 0, y > 0)`;
  sweepActions(GRID, completed(guards), [COUNTING, { ...COUNTING, memoises: false }]);
});

test("UNCHANGED of about 30 and 60 variables tests, copies and undoes each", () => {
  const names = Array.from({ length: 66 }, (_, at) => `v${at}`);
  const variables = Object.fromEntries(names.map((name, at) => [name, at === 30 || at === 32 ? "0..1" : "{0}"]));
  const space = new Space({ variables, definitions: `all == <<${names}>>` });
  const actions = [0, 29, 30, 31, 32, 59, 60, 64, 65].flatMap(
    (at) => list`
      v${at}' \in 0..1 /\ UNCHANGED all;
      TRUE /\ (UNCHANGED all \/ (v${at}' = 2 /\ UNCHANGED <<${names.toSpliced(at, 1)}>>))`,
  );
  sweepActions(space, actions, [PLAIN, MEMOISED]);
});

test("an initial predicate has the solutions of the action with the same form", () => {
  const needsPrimes = /UNCHANGED|ENABLED|cdot|[\]>]_|[^xy]'|vars|Sum|Set|Keep|Grows|Moved|Below|Gain|Total/;
  const actions = completed(ALL).filter((action) => !needsPrimes.test(action));
  const withoutPrimes: Record<string, string> = { x: "2", y: "1", "x'": "x", "y'": "y", Free: "Init" };
  const predicates = actions.map((action) => action.replace(/\w+'?/g, (word) => withoutPrimes[word] ?? word));
  const space = new Space({ variables: { x: "{2}", y: "{1}" }, definitions: DEFINITIONS });
  expect(actions.length).toBeGreaterThan(50);
  inModes(GRID, GRID.modelOf([], predicates).spec, [PLAIN, SCRATCH], (run) => {
    const { evaluator, now } = run.machine;
    for (const [at, action] of actions.entries()) {
      const found: string[] = [];
      evaluator.initial([run.formula(at)], () => found.push(run.textOfState(now)) > 0)();
      expect(found.join(), predicates[at]).toBe(space.branchesOf(action).join());
    }
  });
});

test("ENABLED of each form of action", () => {
  const omissions = list`
    ENABLED <<x' = x /\ y > 0>>_vars MEANS y > 0; ENABLED <<y' = y /\ y > 0>>_vars MEANS y > 0;
    ENABLED <<x' = y>>_x; ENABLED (<<x' = y>>_x /\ y = 1);
    ENABLED (<<x' = 1>>_vars /\ FALSE) /\ x > 0 MEANS x = 1 /\ Error;
    LET RECURSIVE Can(_) Can(n) == n = 0 \/ ENABLED (x' = n /\ Can(n - 1) /\ x' = n /\ n # y) IN Can(x);
    LET can[n \in 0..2] == n = 0 \/ ENABLED (x' = n /\ can[n - 1] /\ x' = n /\ n # y) IN can[x]`;
  const formulas = [
    ...list`
      LET g[n \in 0..1] == IF n = 0 THEN x = 1 ELSE ENABLED (x' = y /\ g[0]') IN g[1];
      y \in FoldSet(LAMBDA n, S : {k \in Nat : ENABLED (x' = k /\ k + 1 \in S /\ k = x')}, {x + 2}, 1..2)`,
    ...fill(list`ENABLED <<? /\ x' = 1 /\ y' \in {0, y}>>_vars`, ALL),
    ...fill(["ENABLED ?"], ACTIONS),
    ...omissions,
  ];
  sweepValues(new Space({ ...GRID.options, extended: "FiniteSetsExt" }), formulas, [PLAIN, MEMOISED]);
});

test("the truth of each form of action on each step", () => {
  // `Free` is true of each step, but would keep any outcome from being settled.
  const actions = ALL.map((action) => action.replace(/^Free \/\\ /, ""));
  sweepSteps(GRID, actions, [PLAIN, MEMOISED, ON_LOG], "atoms");
  sweepSteps(GRID, BASIC, [{ ...SCRATCH, memoises: true }], "atoms");
  const deep = Array.from({ length: 60 }).reduce<string>((inner) => `~(x = 3 \\/ ${inner})`, "x' = y");
  sweepSteps(GRID, [deep, "\\E i \\in {x'} : i = y"], [MEMOISED], "atoms");
  const failing = list`
    CASE x = 0 -> x' = 1 [] y' > 0 -> y = 1; \E i \in 0..2 : x' = 2 \div (y - i); x' = y \/ y' = {}`;
  sweepSteps(
    GRID,
    [...fill(["[?]_y"], BASIC), ...list`\E i \in {x'} : i = 0 \/ i = y`, ...failing],
    [MEMOISED, SCRATCH, ON_LOG],
    "claims",
  );
});

test("the last case of a long quantifier decides a step", () => {
  const space = new Space({ variables: { x: "0..1" } });
  const actionsOf = (size: number) => list`
    (\E i \in 1..${size} : x' + i = ${size} + x) \/ ((\E i \in 0..1 : x' = i) /\ x' = 5) MEANS x' >= x;
    ~\E i \in 1..${size} : x' + i = ${size} + x MEANS x' < x`;
  sweepSteps(space, [32, 33, 256, 257, 2048, 2049].flatMap(actionsOf), [ON_LOG], "claims");
  sweepSteps(
    space,
    [...[4096, 4097].flatMap(actionsOf), "x' \\in {i \\in 0..1 : i = 0 \\/ x' < 2 \\/ x = 0}"],
    [MEMOISED],
    "atoms",
  );
});

const INNER = list`
  x' = 1; y' = Succ(x); UNCHANGED x; UNCHANGED <<y, x>>; x' = y /\ y' = Succ(x'); Below(x', y); [x' = 2]_y;
  Free /\ Sum' = 1 /\ Moved`;

/** Each mapping gives the instance `Inner` values for its x and y. */
function instances(mappings: readonly string[]): Space {
  const definitions = INNER.flatMap(
    (action, at) => list`Step${at} == ${action}; Can${at} == ENABLED <<Step${at} /\ x' = 1 /\ y' \in {0, y}>>_vars`,
  );
  const Inner = String.raw`EXTENDS Integers VARIABLES x, y ${DEFINITIONS} ${definitions.join("\n")}
    Choice == \E i \in 0..1 : x' = i /\ y' = x /\ ENABLED <<y' = i>>_y
    Both(A) == ENABLED (x' = 0 /\ y' = 1 /\ A)
    Can(A) == ENABLED A
    Apart == ENABLED (x' = 0 /\ y' \in 0..2 /\ (y + 1)' = 3)
    Stays == ENABLED ([FALSE]_x /\ y' = 1)
    Twice == ENABLED ((x' = y /\ y' = 0) \cdot (x = 1 /\ x' = y))
    Still == ENABLED (x' = y /\ y' = 0 /\ (ENABLED (UNCHANGED x /\ x' = 0))')
    Later == ENABLED (x' = y /\ y' = 0 /\ (ENABLED (x' = 1 /\ x' > x + y))')`;
  const units = mappings.map((mapping, at) => `I${at} == INSTANCE Inner WITH x <- ${mapping.replace(",", ", y <-")}`);
  return new Space({
    ...GRID.options,
    definitions: `${DEFINITIONS} ${definitions.join("\n")}`,
    modules: { Inner, Middle: "VARIABLES x, y Deep == INSTANCE Inner WITH x <- y, y <- x" },
    units: `${units.join("\n")}
      Shift(n) == INSTANCE Inner WITH x <- (x + n) % 3
      Outer == INSTANCE Middle WITH x <- Succ(y), y <- x`,
  });
}

test("the steps and ENABLED of an instance are those of the mapped states", () => {
  const mappings = list`x, y; y, x; x, x; Succ(x), y; (x + y) % 3, 1`;
  const space = instances(mappings);
  const usesOf = (name: string, meaning = name) => [
    ...mappings.map((mapping, at) => `I${at}!${name} MEANS Mapped(${mapping}, ${meaning})`),
    ...list`
      Outer!Deep!${name} MEANS Mapped(x, Succ(y), ${meaning});
      {k \in 0..1 : Shift(k)!${name}} = {1} MEANS {k \in 0..1 : Mapped((x + k) % 3, y, ${meaning})} = {1}`,
  ];
  const steps = INNER.flatMap((_, at) => usesOf(`Step${at}`));
  sweepSteps(space, steps, [MEMOISED], "atoms");
  const predicates = [
    ...INNER.flatMap((_, at) => usesOf(`Can${at}`)),
    ...usesOf("Apart", "TRUE"),
    ...usesOf("Stays", "TRUE"),
    ...usesOf("Twice", "y = 1"),
    ...usesOf("Still", "y = 0"),
    ...usesOf("Later", "y = 0"),
    ...list`
      I1!Can(x' = y /\ I1!Step1) MEANS FALSE; I2!Can(x' = y /\ x' = 1) MEANS y = 1;
      I2!Can(I2!Step0 /\ I2!Step1) MEANS x = 0;
      <<Shift(1)!Sum, Shift(2)!Sum>> MEANS <<Succ(x) + y, Succ(x + 1) + y>>`,
  ];
  sweepValues(space, predicates, [PLAIN, MEMOISED, SCRATCH]);
  const actions = list`
    I1!Choice MEANS \E i \in 0..1 : y' = i /\ x' = y /\ x # i;
    I0!Choice MEANS \E i \in 0..1 : x' = i /\ y' = x /\ y # i; Free /\ I3!Step2 MEANS x' = x /\ Free;
    I1!Step2 /\ Free MEANS y' = y /\ Free`;
  sweepActions(space, actions, [PLAIN, MEMOISED, SCRATCH]);
  expect(() => space.modelOf(["I2!Both(y' = 0) /\\ Free"])).toThrow("from outside");
});

test.each(["reference", "generated"] as const)("the %s engine has the counts and verdicts", async (engine) => {
  const next = String.raw`(x' = y /\ y' \in {y, 0}) \/ (x < 2 /\ x' = x + 1 /\ UNCHANGED y)`;
  const boxes = fill(["[?]_y"], BASIC);
  const model = GRID.modelOf(
    [next],
    boxes.map((box) => `[]${box}`),
    claimsOf("PROPERTY", boxes),
  );
  const result = await check(model, { engine, continue: true });
  const isViolated = boxes.map((box) => GRID.valuesOf(`ENABLED ((${next}) /\\ ~${box})`).includes("true"));
  expect(new Set(isViolated).size).toBe(2);
  expect(result.engine.name).toBe(engine);
  expect(result.counts).toMatchObject({ states: 9, steps: GRID.branchesOf(next).flat().length });
  const claims = result.claims.filter(({ name }) => name.startsWith("Formula"));
  expect(claims.map(({ status }) => status === "fails")).toEqual(isViolated);
});

test.each([false, true])("lowered code has the branches and verdicts of the evaluator, interned: %s", (isInterned) => {
  const forms = [...BASIC, ...fill(CONTEXTS, list`x' = 2 \/ UNCHANGED <<y, x>>`)].filter(
    (form) => !/cdot|Times|\|->/.test(form),
  );
  const claims = fill(list`[][?]_vars`, BASIC);
  const compared = compareLowered(GRID.modelOf(completed(forms), claims, claimsOf("PROPERTY", claims)), isInterned);
  expect(compared).toMatchObject({ states: 9, failures: { error: 0, warning: 0, result: 0 } });
});
