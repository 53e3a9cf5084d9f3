import { expect, test } from "vitest";
import { formulaOrbits, memoize } from "../../../src/check/liveness/formula-orbits.js";
import { findLiftedLasso, type LiftedState, type Lifting } from "../../../src/check/liveness/orbit-lasso.js";
import { type Labels, OrbitProduct } from "../../../src/check/liveness/orbit-product.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import { present } from "../../../src/core/base/present.js";
import { resultOf } from "../../check/liveness/graphs.js";
import { oneOf, seeded } from "../../support/mutations.js";
import { Translation, withGraph } from "./liveness-graphs.js";
import { closureOf, range, type System, verdictAlong, verdictOf } from "./liveness-oracle.js";
import {
  casesOf,
  compose,
  drawSymmetric,
  FAIR_ACTORS,
  GENERATORS,
  orbitOf,
  permuteActor,
  permuteMember,
  permuteState,
  representativeOf,
} from "./liveness-symmetric.js";
import { CLAIMS, Outcomes, preferring, STRENGTHS } from "./liveness-systems.js";

/* The search among orbits has the verdict that the oracle finds among all states. */

const translation = new Translation();
const { formulas, atoms } = translation;

const permuteAtom = memoize((atom, by) =>
  translation.numberOf(present(atoms[atom]).replace(/\d/, (member) => `${permuteMember(Number(member), by)}`)),
);

/** Returns the graph of orbits. Step n has the label n + 1. The groups follow `idle` ones that are never enabled. */
function quotientOf(system: System, idle: number) {
  const initial = [...new Set(system.initial.map(representativeOf))];
  const inside = system.steps.filter(({ from }) => !system.isOpen(from));
  const links = inside.map(({ from, to }) => ({ from, to: representativeOf(to) }));
  const states = [...closureOf(initial, links)];
  const steps = states.flatMap((state) => inside.filter(({ from }) => from === state));
  const shape = {
    states: states.length,
    initial: range(initial.length),
    steps: steps.map(({ from, to }, at) => ({
      from: states.indexOf(from),
      to: states.indexOf(representativeOf(to)),
      actor: at + 1,
    })),
    isOpen: (state: number) => system.isOpen(present(states[state])),
  };
  const permutations = [0, ...steps.map(({ to }) => orbitOf(to).indexOf(representativeOf(to)))];
  const groups = [[], ...steps.map(({ actor }) => (actor < FAIR_ACTORS ? [idle + actor] : []))];
  const labels: Labels = {
    groups: [...range(idle).map(() => ({ strength: "weak" as const })), ...system.groups],
    groupsOf: (label) => present(groups[label]),
    permutationOf: (label) => present(permutations[label]),
    permuteGroup: (group, by) => (group < idle ? group : idle + permuteActor(group - idle, by)),
  };
  const truths: PredicateTable = {
    ofState: (atom, state) => system.isTrue(present(atoms[atom]), present(states[state])),
    ofStep: (atom, step, from) => system.isTrue(present(atoms[atom]), present(states[from]), steps[step]),
  };
  const stateOf = ({ state, permutation }: LiftedState): number =>
    present(orbitOf(present(states[state])).find((each) => permuteState(each, permutation) === states[state]));
  return { shape, labels, truths, stateOf };
}

function pathTo(state: number, system: System): number[] {
  if (system.initial.includes(state)) return [state];
  const steps = system.steps.filter(({ from }) => !system.isOpen(from));
  const isParent = (each: number): boolean => steps.some(({ from, to }) => from === each && to === state);
  return [...pathTo(present([...closureOf(system.initial, steps)].find(isParent)), system), state];
}

/** A lifted lasso ends in a state that it has visited before, and repeats the state of a stop. */
function isCounterexample(lifted: readonly number[], isPrefix: boolean, system: System, claim: string): boolean {
  const walk = [...pathTo(present(lifted[0]), system), ...lifted].filter((state, at, all) => state !== all[at - 1]);
  if (isPrefix) return verdictAlong({ states: walk, start: walk.length }, system, claim) === "prefix";
  const isLasso = (states: number[], start: number): boolean =>
    verdictAlong({ states, start }, system, claim) === "lasso";
  if (lifted.at(-1) === lifted.at(-2)) return isLasso(walk, walk.length - 1);
  return walk.slice(0, -1).some((state, start, states) => state === walk.at(-1) && isLasso(states, start));
}

function verdictAmongOrbits(system: System, claim: string, idle: number): string {
  const { shape, labels, truths, stateOf } = quotientOf(system, idle);
  const lifting: Lifting = { begin: () => 2, compose, isSame: (one, other) => stateOf(one) === stateOf(other) };
  let verdict = "holds";
  for (const orbit of present(formulaOrbits([translation.formulaOf(claim)], formulas, permuteAtom, GENERATORS))) {
    const lasso = withGraph(shape, (graph) => {
      const product = new OrbitProduct(orbit, formulas, graph, labels, truths, graph.arena);
      return resultOf(findLiftedLasso(product, labels, lifting, graph.arena));
    });
    if (lasso === undefined) continue;
    if (!isCounterexample(lasso.states.map(stateOf), lasso.isPrefix, system, claim)) return "no counterexample";
    if (!lasso.isPrefix) return "lasso";
    verdict = "prefix";
  }
  return verdict;
}

/** Conjunctions that may be split, others that may not, and conjuncts that differ in little. */
const COMPOUND_CLAIMS = [
  ...["p# ~> q%", "(p# & p%) ~> q#", "[]<>p# | []<>p%", "<>p0 | <>p1 | <>p2", "[](<>p# & <>q%)", "<>([]p# & []q#)"],
  ...["r# | <>p# & <>q#", "(<>p# & q#) | (<>r# & s#)", "<>p# & <>~p#", "<>p# & []p#", "<>p# & <>q#"],
  ...["(p# ~> q#) & (p# ~> q%)", "~(p# U <>q# | <>r#)", "~(p# U q#)", "[]p# & []<>q#"],
];

test.each([
  { name: "each form of claim", claims: CLAIMS.map((claim) => claim.replace(/[a-z]/g, "$&#")), rounds: 2 },
  { name: "claims about several members", claims: COMPOUND_CLAIMS, rounds: 7 },
  { name: "claims that fairness decides", claims: ["<>p#", "[]<>p#", "[]<>a#", "[]p#"], rounds: 30 },
])("$name, with the groups around a word boundary", ({ claims, rounds }) => {
  const [outcomes, random] = [new Outcomes(), seeded(1)];
  for (const claim of claims) {
    const cases = casesOf(claim);
    const draw = () => {
      const system = drawSymmetric(random);
      // All cases have the same verdict.
      return { system, expected: verdictOf(system, present(cases[0])) };
    };
    for (const round of range(rounds)) {
      const { system, expected } = preferring(3, draw, (drawn) => (drawn.expected === "holds") === (round % 2 === 1));
      const idle = oneOf(random, [0, 0, 28, 31, 62]);
      outcomes.compare(verdictAmongOrbits(system, cases.join(" & "), idle), expected, { claim, system, idle });
    }
  }
  expect(outcomes.seen).toEqual(["holds", "lasso", "prefix"]);
});

test("one member takes one step, to a stop or to an open state, with all truths of two atoms", () => {
  const outcomes = new Outcomes();
  const drawn = drawSymmetric(seeded(3), { used: [1, 2], links: [{ from: 0, to: 1, actor: 0 }] });
  for (const claim of ["[]p#", "[](p# | a#)", "~(p# U q#)", "p# U q#"].map((each) => casesOf(each).join(" & "))) {
    for (const bits of range(32)) {
      const isEnd = (state: number): boolean => representativeOf(state) === 2;
      const isTrue = (atom: string, state: number): boolean =>
        ((bits >> ((atom.startsWith("p") ? 0 : 2) + Number(isEnd(state)))) & 1) === 1;
      const system = { ...drawn, initial: [1, 3, 9], isTrue, isOpen: (state: number) => bits >= 16 && isEnd(state) };
      outcomes.compare(verdictAmongOrbits(system, claim, 0), verdictOf(system, claim), { claim, bits });
    }
  }
  expect(outcomes.seen).toEqual(["holds", "lasso", "prefix"]);
});

test("strong fairness removes some orbits from a chain of three, and the others may keep a loop", () => {
  const [outcomes, random] = [new Outcomes(), seeded(2)];
  const chain = [0, 1].flatMap((at) => [
    { from: at, to: at + 1, actor: 0 },
    { from: at + 1, to: at, actor: 0 },
  ]);
  for (const round of range(100)) {
    const used = [oneOf(random, [1, 4]), oneOf(random, [2, 8]), oneOf(random, [14, 17, 5]), 0];
    const strong = [3, random(4)].slice(0, 1 + (round % 2)).map((to) => ({ from: random(3), to, actor: 1 }));
    const drawn = drawSymmetric(random, { used, links: [...chain, ...strong] }, STRENGTHS);
    const system: System = { ...drawn, isOpen: () => false, isTrue: (_, state) => state === 0 };
    outcomes.compare(verdictAmongOrbits(system, "<>p", round % 5 === 0 ? 28 : 0), verdictOf(system, "<>p"), system);
  }
  expect(outcomes.seen).toEqual(["holds", "lasso"]);
});

test("a claim has no orbits if an atom lacks an image, or if it has too many instances", () => {
  const instancesOf = (permute: (atom: number) => number) =>
    formulaOrbits([formulas.eventually(formulas.literal("state", 0))], formulas, permute, [1])?.[0]?.instances.flat();
  expect(instancesOf((atom) => (atom + 1) % 24)).toEqual(range(24));
  expect(instancesOf((atom) => (atom + 1) % 25)).toBeUndefined();
  expect(instancesOf(() => -1)).toBeUndefined();
});
