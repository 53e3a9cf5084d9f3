import { describe, expect, test } from "vitest";
import { refinementChecks } from "../../../src/check/temporal/refinement.js";
import { present } from "../../../src/core/base/present.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import type { RefinedModel } from "../../../src/core/model/program/atoms.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { Machine, type Verdicts } from "./steps-machine.js";
import { forPairs, modelWith, outcomeText } from "./steps-sweep.js";
import {
  attempt,
  between,
  fail,
  mapping,
  nth,
  type Outcome,
  product,
  type State,
  seq,
  variant,
} from "./steps-values-oracle.js";

/* Processes, initial states, and the claims that compiled code evaluates in a state or a step. */

type Claim<Given extends unknown[]> = readonly [text: string, truth: (...given: Given) => boolean];

function verdictsOf<Given extends unknown[]>(
  kind: number,
  usual: boolean,
  claims: readonly Claim<Given>[],
  ...given: Given
): Verdicts {
  const truths = claims.map(([, truth], at) => [`${kind}.${at}`, attempt(() => truth(...given))] as const);
  return Object.fromEntries(truths.filter(([, truth]) => truth !== usual));
}

const textsOf = (branches: readonly { outcome: Outcome }[]) => branches.map(({ outcome }) => outcomeText(outcome));

describe("a process with the members 1 and 3", () => {
  const MEMBERS = [1, 3];
  type World = { readonly x: number; readonly labels: readonly string[]; readonly locals: readonly number[] };
  const indexOf = (member: number) => (MEMBERS.includes(member) ? MEMBERS.indexOf(member) : fail());
  const stateOf = ({ x, labels, locals }: World): State => ({
    x,
    "P.at": mapping(MEMBERS.map((member, at) => [member, variant(nth(labels, at))])),
    "P.v": mapping(MEMBERS.map((member, at) => [member, nth(locals, at)])),
  });
  const moved = (world: World, member: number, label: string): World => ({
    ...world,
    labels: world.labels.with(indexOf(member), label),
  });
  const labelOf = ({ labels }: World, member: number) => nth(labels, indexOf(member));
  const localOf = ({ locals }: World, member: number) => nth(locals, indexOf(member));

  const specWith = (crash: string) => `
    var x: 0..3 in {1, 2, 3}
    process P(i in {1, 3}) {
      var v: 0..3 in {0, i}
      a: when x != i  v := x
      b: when v > 0  either { x := v } or { goto a }
      ${crash}
    }
    action A(p in 0..1, q in 2..3) { when x == 0 and q > 2 * p  x := q - 2 * p }
    init { when x != 2  assert x != P(3).v }`;

  function stepsOf(world: World, member: number): World[] {
    const [label, v] = [labelOf(world, member), localOf(world, member)];
    if (label === "a" && world.x !== member)
      return [{ ...moved(world, member, "b"), locals: world.locals.with(indexOf(member), world.x) }];
    return label === "b" && v > 0 ? [{ ...moved(world, member, "done"), x: v }, moved(world, member, "a")] : [];
  }
  const actionsOf = (world: World) => (world.x === 0 ? [2, 3, 1].map((x) => ({ ...world, x })) : []);
  const isEnabled = (world: World, member: number) => MEMBERS.includes(member) && stepsOf(world, member).length > 0;
  const isAmong = (world: World, all: readonly World[]) =>
    all.some((each) => JSON.stringify(each) === JSON.stringify(world));

  const OF_STATES: Claim<[World]>[] = [
    ["P(3) at b", (world) => labelOf(world, 3) === "b"],
    ["P(x) at {a, done}", (world) => labelOf(world, world.x) !== "b"],
    ["P(x).v > 0", (world) => localOf(world, world.x) > 0],
    ["x < 2 or P(1 + 1).v > 0", ({ x }) => x < 2 || fail()],
    ["x > 2 or P(2) at a", ({ x }) => x > 2 || fail()],
    ["enabled P(x)", (world) => isEnabled(world, world.x)],
    ["enabled P(_)", (world) => MEMBERS.some((member) => isEnabled(world, member))],
    ["enabled A(_, P(3).v)", (world) => world.x === 0 && localOf(world, 3) > 1],
    ["enabled A(P(1).v, 2)", (world) => world.x === 0 && localOf(world, 1) === 0],
    ["exists k in {x} union {99}: P(1) at a and k > 3", (world) => labelOf(world, 1) === "a"],
  ];
  const OF_STEPS: Claim<[World, World]>[] = [
    ["x' >= x", (before, after) => after.x >= before.x],
    ["P(x).v' == x", (before, after) => localOf(after, after.x) === before.x],
    ["[x, 2]'[1] == x", (before, after) => after.x === before.x],
    ["(enabled P(1))'", (_, after) => isEnabled(after, 1)],
    ["taken P(3)", (before, after) => isAmong(after, stepsOf(before, 3))],
    ["taken A(0, x')", (before, after) => isAmong(after, actionsOf(before).slice(0, 2))],
    ["exists k in {x} union {99}: k == x'", (before, after) => after.x === before.x],
  ];
  const CLAIMS = [
    ...OF_STATES.map(([text], at) => `invariant I${at}: ${text}`),
    ...OF_STEPS.map(([text], at) => `step invariant S${at}: ${text}`),
    "reachable R: P(3) at b  constraint C: x < 3  constraint D: 2 div x < 2  done when x == 1",
  ];
  const LABELS = ["a", "b", "done"];
  const LOCALS = product([
    [0, 1],
    [0, 3],
  ]);
  const WORLDS = between(0, 3).flatMap((x) =>
    forPairs(product([LABELS, LABELS]), LOCALS, (labels, locals) => ({ x, labels, locals })),
  );

  test.each(["", "on crash { when x == 3  goto done }"])("has its initial states, steps and verdicts %s", (crash) => {
    const machine = new Machine(modelWith([specWith(crash), ...CLAIMS].join("\n"), []));
    const initial = forPairs(
      [1, 3],
      LOCALS,
      (x, locals): Outcome => (x === locals[1] ? "error" : stateOf({ x, labels: ["a", "a"], locals })),
    );
    expect(textsOf(machine.initial())).toEqual(initial.map(outcomeText));
    for (const world of WORLDS) {
      const crashesOf = (member: number) =>
        crash && world.x === 3 && labelOf(world, member) !== "done" ? [moved(world, member, "done")] : [];
      const steps = [
        ...MEMBERS.flatMap((member) => [...stepsOf(world, member), ...crashesOf(member)]),
        ...actionsOf(world),
      ];
      const hasOrdinaryStep = steps.length > MEMBERS.flatMap(crashesOf).length;
      const state = stateOf(world);
      const branches = machine.successors(state).map(({ outcome, verdicts }) => [outcomeText(outcome), verdicts]);
      const expected = {
        branches: steps.map((next) => [outcomeText(stateOf(next)), verdictsOf(3, true, OF_STEPS, world, next)]),
        verdicts: {
          ...verdictsOf(0, true, OF_STATES, world),
          ...verdictsOf(1, false, OF_STATES.slice(0, 1), world),
          ...(world.x === 0 && { "2.1": "error" }),
        },
        isInside: world.x === 2,
        mayTerminate:
          world.x === 1 || world.labels.every((label) => label === "done") || (crash !== "" && hasOrdinaryStep),
      };
      expect(JSON.stringify({ branches, ...machine.check(state) }), outcomeText(state)).toBe(JSON.stringify(expected));
    }
  });
});

test("each member runs the code of its label, if there are too many for one table", () => {
  const labels = [...between(0, 129).map((at) => `l${at}`), "done"];
  const code = labels.slice(0, -1).map((label) => `${label}: x := i`);
  const machine = new Machine(modelWith(`var x: 0..2 = 0  process P(i in 1..2) { ${code.join("\n")} }`, []));
  const stateOf = (x: number, at: readonly number[]) => ({
    x,
    "P.at": mapping(at.map((each, member) => [member + 1, variant(nth(labels, each))])),
  });
  for (const first of labels.keys()) {
    const at = [first, code.length - first];
    const steps = at.flatMap((label, member) =>
      label < code.length ? [stateOf(member + 1, at.with(member, label + 1))] : [],
    );
    expect(textsOf(machine.successors(stateOf(0, at)))).toEqual(steps.map(outcomeText));
  }
});

test("an error within `enabled` leaves nothing in the set around it", () => {
  const text = `var x: 0..2 = 0  action A { when {500, 600 div x} != {} }
    invariant I: {99, if enabled A then x else 0} == {99, x}  invariant J: enabled A`;
  const machine = new Machine(modelWith(text, []));
  expect([0, 1, 2].map((x) => machine.check({ x }).verdicts)).toEqual([{ "0.1": false }, {}, {}]);
});

test("a crash is no way out of a deadlock, but a loss and an error are", () => {
  const text = `var x: 0..2 = 0  channel c of bool max 1, lossy
    process P { a: when false  on crash { goto a } }  action A { assert x != 1  when x == 2 }`;
  const machine = new Machine(modelWith(text, []));
  const found = forPairs([1, 0, 2], [[], [true]], (x, messages) => machine.check({ x, c: seq(messages) }).mayTerminate);
  expect(found).toEqual([true, true, false, true, true, true]);
});

function refining(text: string, abstract: string): Machine {
  const model = present(compile(text, { read: () => abstract }).model);
  const refinements = refinementChecks(interpret(model, []), [0]).map(({ mapping: { spec } }) => spec as RefinedModel);
  return new Machine(model, { refinements });
}

test("a mapping gives each member of an abstract process its own local", () => {
  const machine = refining(
    `spec C  var x: 0..2 = 0  var y: 0..2 = 0  action Jump(i, j in 0..2) { x := i  y := j }
     step refines A from "a.steps" with { P(i) at = a, P(i).v = if i == 1 then x else y }`,
    "spec A  process P(i in {1, 3}) { var v: 0..1 = 0  a: v := i div 2  goto a }",
  );
  const states = forPairs(between(0, 2), between(0, 2), (x, y) => ({ x, y }));
  for (const { x, y } of states) {
    const truths = states.map((next) => {
      if ([x, y, next.x, next.y].includes(2)) return "error";
      return (next.x === x && next.y >= y) || (next.y === y && next.x === 0);
    });
    expect(machine.successors({ x, y }).map(({ verdicts }) => verdicts["3.0"] ?? true)).toEqual(truths);
  }
});

test.each([2, 3, 9])("a step refines a spec of %i words exactly if that has its mapped step", (words) => {
  const declarations = `const N = ${words}  var f: 1..N -> int = [_: 0]`;
  const abstract = `spec A  ${declarations}  action Up(k in {1, N}) { assert k == N or f[N] != 1  f[k] += 1 }`;
  const mapped = "[k in 1..N: if k == 1 then x else if k == N then y + 0 div (3 - y) else 0]";
  const text = `spec C  const N = ${words}  var x: int = 0  var y: int = 0
    action Jump(i in 0..2, j in 0..3) { x := i  y := j }
    step refines A from "a.steps" with { f = ${mapped} }`;
  const machine = refining(text, abstract);
  const states = forPairs(between(0, 2), between(0, 3), (x, y) => ({ x, y }));
  // The second round finds the abstract steps in the cache.
  for (const { x, y } of [...states, ...states.toSorted((one, other) => one.y - other.y)]) {
    const truths = states.map((next) => {
      if (y === 3 || next.y === 3) return "error";
      return next.x === x ? [y, y + 1].includes(next.y) : next.x === x + 1 && next.y === y && y !== 1;
    });
    expect(machine.successors({ x, y }).map(({ verdicts }) => verdicts["3.0"] ?? true)).toEqual(truths);
  }
});
