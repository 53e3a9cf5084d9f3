import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { resultOrFault } from "../../../src/core/contracts/transition-system.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import { loadSpec } from "../../../src/tla/modules/index.js";
import { actionGroupsOf } from "../../../src/tla/temporal/action-groups.js";
import { livenessOf } from "../../../src/tla/temporal/liveness.js";
import { Heap } from "../../../src/tla/values/index.js";
import { type RandomModel, randomTemporalModel } from "../temporal/random-temporal.js";
import { checkBoth, modelOf } from "./modules.js";
import { randomUpdates } from "./random-updates.js";

/*
 * A machine that shares work between the steps of a state is compared with one that does not: the atoms and claims of
 * each step, and then the atoms of the state.
 */

const SEEDS = Number(process.env.STEP_SEEDS ?? 4);
const MAX_STATES = 100;

/** Returns what both machines have found, as text, the number of steps, and that of atoms with an `ActionGroup`. */
function compare(files: RandomModel): { readonly text: string; readonly steps: number; readonly groups: number } {
  const file = (name: string) => ({ name, text: present(files[name]) });
  const findModule = (name: string) => (name === "Abs" ? file("Abs.tla") : undefined);
  const { spec, diagnostics } = loadSpec({ ...file("M.tla"), config: file("M.cfg"), findModule });
  if (spec === undefined) throw new Error(`${diagnostics[0]?.message}\n${files["M.tla"]}`);
  const heap = Heap.create(spec.order);
  const [plain, kept] = [new Machine(spec, heap), new Machine(spec, heap, { memoises: true })];
  const states = new Map<string, Int32Array>();
  const add = (state: Int32Array) => states.size >= MAX_STATES || states.set(state.join(), state.slice()).size > 0;
  let steps = 0;
  const describe = (machine: Machine, state: Int32Array): unknown[] => {
    const { atoms, actors } = livenessOf(machine);
    const claims = machine.claims.flatMap(({ part }, at) => (part === "step" ? [machine.claim(at)] : []));
    const lines: unknown[] = [];
    const addTruths = () => {
      for (const { index, isStep } of atoms.all) if (!isStep) lines.push(resultOrFault(atoms.code(index)));
    };
    machine.now.set(state);
    addTruths();
    atoms.steps.successors({
      state: () => {
        lines.push(actors.marksOf(actors.ofStep()), ...claims.map(resultOrFault));
        if (machine === kept) steps += 1;
        return add(machine.next);
      },
      fault: () => true,
    });
    addTruths();
    return [...lines, ...machine.effects.warnings.keys()];
  };
  plain.initial({ state: () => add(plain.now), fault: () => false });
  const all = [];
  for (const state of states.values()) {
    const [wanted, found] = [describe(plain, state), describe(kept, state)];
    if (JSON.stringify(found) !== JSON.stringify(wanted)) expect(found, files["M.tla"]).toEqual(wanted);
    all.push(found);
  }
  const groups = actionGroupsOf(kept, livenessOf(kept).atoms.all).filter(Boolean).length;
  return { text: JSON.stringify(all), steps, groups };
}

function withActions(body: string, actions: readonly (readonly [action: string, subscript: string])[]): RandomModel {
  const each = (write: (action: string, subscript: string) => string) =>
    actions.map(([action, subscript]) => ` /\\ ${write(action, subscript)}`).join("");
  return {
    "M.tla": `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
${body}
Spec == Init /\\ [][Next]_vars${each((action, subscript) => `WF_${subscript}(${action})`)}
Prop == <>(ENABLED Next)${each((action, subscript) => `[][${action}]_${subscript} /\\ <>[][${action}]_${subscript}`)}
====`,
    "M.cfg": "SPECIFICATION Spec PROPERTY Prop",
    "Abs.tla": `---- MODULE Abs ----
EXTENDS Integers
VARIABLES u, v
Up == u < 2 /\\ u' = u + 1 /\\ UNCHANGED v
UpIf(p) == p /\\ Up
Moves == u'[0] # u[0]
====`,
  };
}

test("random modules with fairness and instances", { timeout: 600_000 }, () => {
  let steps = 0;
  for (let seed = 0; seed < 15 * SEEDS; seed++) steps += compare(randomTemporalModel(seed)).steps;
  expect(steps).toBeGreaterThan(700 * SEEDS);
});

test("random modules with quantifiers, `LET` and errors", { timeout: 600_000 }, () => {
  const actions = [
    ["Next", "vars"],
    ["A0(1)", "<<f, s>>"],
    ["\\A i \\in K : f[i] = 1 => A1(i)", "vars"],
    ["\\E m \\in s : A2(m.a) \\/ ~A3(m.b)", "Lows"],
  ] as const;
  let steps = 0;
  for (let seed = 0; seed < SEEDS; seed++)
    steps += compare(withActions(`${randomUpdates(seed)}\nvars == <<n, f, r, s, q>>`, actions)).steps;
  expect(steps).toBeGreaterThan(700 * SEEDS);
});

const COUNTERS = `VARIABLES x, y
vars == <<x, y>>
Init == x = 0 /\\ y = 0
Next == x' \\in 0..2 /\\ y' \\in 0..2
Step(k) == x' = k /\\ y' = y
I(k) == INSTANCE Abs WITH u <- (x + k) % 3, v <- y
J == INSTANCE Abs WITH u <- 2 \\div (2 - x), v <- y
K == INSTANCE Abs WITH u <- x, v <- 0
L == INSTANCE Abs WITH u <- [n \\in Nat |-> n + x], v <- 0`;

test.each<[string, string, string, boolean]>([
  ["a first guard of one variable", "y = 1 /\\ Step(1)", "vars", false],
  ["a first guard of two variables", "x < y /\\ Step(1)", "vars", false],
  ["a first guard with an error", "1 \\div y = 1 /\\ Step(1)", "vars", true],
  ["a guard after an assignment", "x' = 1 /\\ y = 0", "vars", false],
  ["a comparison of two kinds before a false guard", `x' = "a" /\\ y = 7`, "vars", true],
  ["an error in the subscript of a disabled action", "y = 7 /\\ Step(1)", "(1 \\div x)", true],
  ["an error that only `ENABLED` meets", "(x = 0 \\/ x' = 1 \\div x) /\\ y = 7", "vars", true],
  ["the same in a quantifier", "(\\E k \\in 0..1 : k = 0 \\/ x' = 1 \\div x) /\\ y = 7", "vars", true],
  ["a condition on the next state", "x' \\in 0..2 /\\ IF x' = 1 THEN y = 1 ELSE y' = x", "x", false],
  ["a `CASE` without a true guard", "CASE x = 0 -> Step(1) [] x = 1 -> Step(2)", "vars", true],
  ["a range that reads the next state", "y' \\in 0..2 /\\ \\E k \\in 0..y' : x' = k", "vars", false],
  ["nested ranges that read the state", "\\E k \\in 0..x : \\E l \\in k..y : k # l /\\ Step(l - k)", "vars", false],
  ["an empty range", "\\E k \\in 1..x : Step(k)", "vars", false],
  ["too many cases", "x = y /\\ \\E k \\in 0..5000 : k >= 4999 /\\ Step(k % 3)", "vars", false],
  ["a bound name in `UNCHANGED`", "Next /\\ \\E k \\in 1..2 : UNCHANGED ((x * k) % 2) /\\ y' = k", "vars", false],
  ["an infinite value", "Next /\\ \\E k \\in 0..1 : [n \\in Nat |-> n + k + y][x'] = 2", "vars", false],
  ["a mapping with a parameter", "\\E k \\in 0..1 : I(k)!Up", "y", true],
  ["an abstract action with an argument that reads the state", "Next /\\ K!UpIf(y = 1)", "vars", false],
  ["an abstract action with a bound name", "Next /\\ \\E k \\in 0..y : K!UpIf(k = 2)", "vars", false],
  ["an infinite value of an abstract variable", "Next /\\ L!Moves", "vars", false],
  ["an error in a mapping", "J!Up", "vars", true],
])("%s", (_, action, subscript, hasError) => {
  const { text, steps } = compare(withActions(COUNTERS, [[`(${action})`, subscript]]));
  expect(steps).toBe(81);
  expect(text.includes("message")).toBe(hasError);
});

test.each([
  ["a conjunct", "WF_x(Rise)"],
  ["a disjunct", "WF_x(Rise) \\/ SF_x(Rise)"],
])("fairness that is %s, and has an error outside a constraint", async (_, fairness) => {
  const body = `VARIABLE x
Rise == x' = x + 1 + 0 \\div (3 - x)
Spec == x = 0 /\\ [][Rise]_x /\\ (${fairness})
Small == x < 3
Prop == <>(x = 2) /\\ [](x = 3 => [](x = 3))`;
  const config = { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY Prop CONSTRAINT Small" };
  await checkBoth(modelOf(body, "", { config }));
});

const FRAMED = "(Put(0) /\\ UNCHANGED y) \\/ (Put(2) /\\ UNCHANGED y)";
const PROCESSES = `VARIABLES x, y
vars == <<x, y>>
Init == x = 0 /\\ y = 0
Set(k) == x' = k /\\ y' = y
Put(k) == x' = k
Turn(k) == y = k /\\ y' = 1 - k /\\ x' = x
Rise == x < 2 /\\ x' = x + 1 /\\ y' = y
P(k) == Set(k) \\/ Turn(k)
Copy(from) == x' = from /\\ y' = y
In(S) == Set(0) /\\ x - 1 \\in S
I(k) == INSTANCE Abs WITH u <- x, v <- y`;

test.each<[string, string, string, string, boolean]>([
  ["all of `Next`", "FALSE", "Next", "vars", true],
  ["a step that a later disjunct makes too", "FALSE", "Rise", "vars", true],
  ["a step that an earlier disjunct makes too", "FALSE", "P(1)", "vars", true],
  ["a subscript that some steps leave unchanged", "FALSE", "P(0)", "y", true],
  ["a guard", "FALSE", "x # 1 /\\ P(0)", "vars", true],
  ["an error in a guard", "FALSE", "1 \\div x = 1 /\\ Turn(1)", "vars", true],
  ["an error in a disjunct", "Set(2 \\div x)", "Next", "vars", true],
  ["a variable that changes its kind", `y = 1 /\\ x' = 0 /\\ y' = "a"`, "P(0)", "vars", true],
  ["very many branches", "x + y = 0 /\\ \\E k \\in 0..1100 : Set(k % 3)", "Rise", "vars", true],
  ["an action of an instance", "I(0)!Up", "I(0)!Up", "vars", true],
  ["an `UNCHANGED` after a disjunction", FRAMED, "(Put(0) \\/ Put(2)) /\\ UNCHANGED <<y>>", "vars", true],
  ["such a disjunct that `Next` lacks", FRAMED, "(Put(0) \\/ Put(1)) /\\ UNCHANGED y", "vars", false],
  ["an `UNCHANGED` of more variables", FRAMED, "Put(0) /\\ UNCHANGED vars", "vars", false],
  ["a part of such a disjunction", "(Put(0) \\/ Put(2)) /\\ UNCHANGED y", "Put(0) /\\ UNCHANGED y", "vars", false],
  ["an argument that `Next` lacks", "FALSE", "P(2)", "vars", false],
  ["another variable as the argument", "Copy(x)", "Copy(y)", "vars", false],
  ["another infinite set as the argument", "In(Nat)", "In(Int)", "vars", false],
  ["a condition on the next state", "FALSE", "x' = 1 /\\ Rise", "vars", false],
])("fairness from the origin of a step: %s", (_, more, action, subscript, isGroup) => {
  const body = `${PROCESSES}\nNext == (\\E k \\in 0..1 : P(k)) \\/ Rise \\/ (${more})`;
  const { steps, groups } = compare(withActions(body, [[`(${action})`, subscript]]));
  expect(steps).toBeGreaterThanOrEqual(22);
  expect(groups).toBe(isGroup ? 1 : 0);
});
