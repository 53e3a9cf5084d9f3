import { expect, test } from "vitest";
import { AssumedBehaviours } from "../../../src/check/liveness/assumptions.js";
import { present } from "../../../src/core/base/present.js";
import { resultOf } from "../../check/liveness/graphs.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { confirmedVerdict, Translation, withGraph } from "./liveness-graphs.js";
import { type Group, isOfStates, range, type System, verdictOf } from "./liveness-oracle.js";
import {
  drawPlaces,
  drawShape,
  drawSystem,
  drawTruths,
  GROUPS,
  lineOf,
  Outcomes,
  STATE_CLAIMS,
  TAKEN_CLAIMS,
} from "./liveness-systems.js";

/* Fairness as formulas, as in TLA+. The atoms `s1` and `t1` say that group 1 is enabled, and that it is taken. */

const translation = new Translation("tla");
const CLAIMS = [...STATE_CLAIMS, ...TAKEN_CLAIMS];

/** Formulas that are fair groups, and others that nearly are. */
const ASSUMPTIONS = [
  ...["[]<>r", "[]<>u", "[]<>(r | t | u)", "[]<>(r | s | u)", "[]<>(r & u)", "[]<>(r | []s)", "[]<>r & []<>u"],
  ...["<>[]r", "<>[]~u", "<>[](r & ~u)", "<>[](r | ~u)", "<>[]r & <>[]s & <>r", "<>[]~t & <>[]~u", "<>r & <>s", "<>u"],
  ...["<>[]r | []<>u", "[]<>t | <>[]r | []<>u", "<>[]r | []<>s", "<>[]r | []<>(s | u)", "<>[]r | <>[]s"],
  ...[
    "<>[]r | <>[]s | []<>u",
    "<>[]~t | []<>u",
    "<>[]r | []<>u | s",
    "<>[]r | <>u",
    "[]r | []s",
    "r ~> s",
    "[]r",
    "s => []<>u",
  ],
];

/** An actor decides the atoms of its steps. A group may be enabled without a step, and taken while disabled. */
function drawAssumed(random: Random): System {
  const system = drawSystem(random, drawShape(random, 3 + random(3), random(8) === 0));
  const truthOf = drawTruths(random);
  const groups = system.groups.map((group): Group => {
    const flipped = random(4 * system.states);
    return { ...group, isEnabled: (state) => group.isEnabled(state) !== (state === flipped) };
  });
  const isTrue: System["isTrue"] = (atom, state, step) => {
    if (atom.length === 1)
      return isOfStates(atom) ? truthOf(atom, state) : step !== undefined && truthOf(atom, step.actor);
    const group = groups[Number(atom.slice(1))];
    return (
      group !== undefined && (isOfStates(atom) ? group.isEnabled(state) : step !== undefined && group.isTaken(step))
    );
  };
  return { ...system, groups, isTrue };
}

function fairnessOf({ groups }: System, places: readonly number[]): string[] {
  return range(Math.max(...places) + 1).map((place) => {
    const group = places.includes(place) ? places.indexOf(place) : GROUPS + place;
    return groups[group]?.strength === "strong" ? `([]<>s${group} => []<>t${group})` : `[]<>(s${group} => t${group})`;
  });
}

function withBehaviours<T>(system: System, assumed: readonly string[], use: (behaviours: AssumedBehaviours) => T): T {
  const conjuncts = assumed.map((text) => ({
    formula: translation.formulaOf(text),
    span: { start: 0, end: 0 },
    name: /\d/.test(text) ? text : undefined,
  }));
  const truthOfActor = (atom: number, actor: number): boolean => {
    const step = present(system.steps.find((each) => each.actor === actor));
    return system.isTrue(present(translation.atoms[atom]), step.from, step);
  };
  return withGraph(system, (graph) => {
    const hasTables = system.steps.length % 2 === 0 && assumed.length < 8;
    const truths = translation.truthsOf(system, graph.arena, hasTables ? () => true : undefined);
    const behaviours = new AssumedBehaviours(
      { ...graph, growth: { finished: graph.states, arena: graph.arena, parts: new Map() } },
      translation.formulas,
      { name: "", conjuncts, truthOfActor },
      truths,
    );
    resultOf(behaviours.prepare());
    return use(behaviours);
  });
}

class Sweep extends Outcomes {
  /** `meaning`: the claim for the oracle, which already has the groups of the system. */
  check(system: System, assumed: readonly string[], claim: string, meaning = claim, allowsPrefix = true): void {
    const formula = translation.formulaOf(claim);
    const lasso = withBehaviours(system, assumed, (behaviours) => resultOf(behaviours.refute(formula, allowsPrefix)));
    const verdict = verdictOf(system, meaning);
    const isIgnored = verdict === "prefix" && (!allowsPrefix || assumed.length > 0 || meaning !== claim);
    this.compare(confirmedVerdict(lasso, system, meaning), isIgnored ? "holds" : verdict, { claim, assumed, system });
  }
}

test.each([
  { name: "each form of claim", claims: CLAIMS, inClaims: [0, 1, 3], isWide: false },
  { name: "up to 65 groups", claims: range(12).map(() => "[]<>p"), inClaims: [0, 1, 1, 2, 34], isWide: true },
])("$name, with fairness in the spec and in the claim", ({ claims, inClaims, isWide }) => {
  const [sweep, random] = [new Sweep(), seeded(1)];
  for (const claim of claims) {
    for (const moved of inClaims) {
      const system = drawAssumed(random);
      const assumed = fairnessOf(system, isWide ? drawPlaces(random) : range(GROUPS));
      const inClaim = assumed.splice(Math.max(0, assumed.length - moved));
      sweep.check(system, assumed, [...inClaim, claim].join(" => "), claim);
    }
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("each form of assumption, in the spec and in the claim", () => {
  const [sweep, random] = [new Sweep(), seeded(2)];
  for (const assumption of ASSUMPTIONS) {
    for (const round of range(3)) {
      const claim = oneOf(random, ["<>p", "[]p", "[]<>p"]);
      const system = drawAssumed(random);
      const [fairness, meaning] = [fairnessOf(system, range(GROUPS)), `(${assumption}) => ${claim}`];
      if (round > 0) sweep.check(system, [assumption, ...fairness], claim, meaning);
      else sweep.check(system, fairness, meaning);
    }
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

/** Returns a loop of two states, for each choice of the truths of the atoms up to the order of the states. */
function allLoops(atoms: readonly string[]): System[] {
  return range(2 ** atoms.length).flatMap((second) =>
    range(second + 1).map((first): System => {
      const line = lineOf(
        2,
        0,
        (atom, state) => /^.0$/.test(atom) || (((state ? second : first) >> atoms.indexOf(atom)) & 1) === 1,
      );
      return {
        ...line,
        isTrue: (atom, state, step) => (isOfStates(atom) || step !== undefined) && line.isTrue(atom, state),
      };
    }),
  );
}

test("each form of assumption, on all loops of two states", () => {
  const sweep = new Sweep();
  for (const assumption of ASSUMPTIONS)
    for (const system of allLoops([...new Set(assumption.match(/[a-z]/g))]))
      sweep.check(system, ["[]<>t0"], `~(${assumption})`);
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("a single group at a word boundary forbids a stop", () => {
  const sweep = new Sweep();
  const truthOf = (atom: string, state: number) => (atom === "p" ? state === 1 : /^.0$/.test(atom) && state === 0);
  const system = lineOf(2, "stop", truthOf);
  for (const place of [30, 31, 32, 63, 64]) {
    for (const claim of ["<>p", "[]<>~p"]) sweep.check(system, fairnessOf(system, [place]), claim);
    expect(withBehaviours(system, [...fairnessOf(system, [place]), "[]<>~p"], (all) => resultOf(all.exist()))).toBe(
      false,
    );
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("assumptions that are no groups join the automaton one after another", () => {
  const sweep = new Sweep();
  const system = { ...lineOf(3, "stop", (atom, state) => atom === "pqr".charAt(state)), groups: [] };
  const assumptions = ["<>q", "<>r", "[]~q", "[]~r", "q ~> r"];
  for (const one of assumptions)
    for (const other of assumptions) sweep.check(system, [one, other], "<>s", `(${one}) => (${other}) => <>s`);
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("a bad prefix counts only if nothing is assumed", () => {
  const [sweep, random] = [new Sweep(), seeded(3)];
  const steps = [0, 1].map((from) => ({ from, to: from + 1, actor: from }));
  for (const claim of ["[]p", "[]~t", "[]p & <>q", "<>q & []p", "[]p & []q", "[]<>q => []p", "[](q => []p)"]) {
    for (const round of range(8)) {
      const truthOf = drawTruths(random);
      const isTrue: System["isTrue"] = (atom, state, step) =>
        atom === "t" ? step?.actor === 1 : atom === "p" ? state < 2 : truthOf(atom, state);
      const system = { states: 3, initial: [0], steps, groups: [], isOpen: (state: number) => state === 2, isTrue };
      sweep.check(system, [], claim, claim, round > 1);
      sweep.check(system, ["[]<>r"], claim, `[]<>r => ${claim}`);
    }
  }
  expect(sweep.seen).toEqual(["holds", "lasso", "prefix"]);
});

test("a claim has more cases than are multiplied out", () => {
  const sweep = new Sweep();
  const claim = [...range(6).map((at) => `(s${at} | <>p)`), "<>q & <>r"].join(" => ");
  for (const missing of ["q", "r", ""])
    sweep.check(
      lineOf(2, 0, (atom) => atom !== missing),
      ["[]<>t0"],
      claim,
    );
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("assumptions without a behaviour, and groups that are never enabled or taken, are found", () => {
  const [outcomes, random] = [new Outcomes(), seeded(5)];
  for (const _ of range(40)) {
    const [system, places, assumption] = [drawAssumed(random), drawPlaces(random, 3), oneOf(random, ASSUMPTIONS)];
    const expanded = range(system.states).filter((state) => !system.isOpen(state));
    const steps = system.steps.filter(({ to }) => !system.isOpen(to));
    withBehaviours(system, [assumption, ...fairnessOf(system, places)], (behaviours) => {
      const hasBehaviour = verdictOf(system, `~(${assumption})`) === "lasso";
      outcomes.compare(`${resultOf(behaviours.exist())}`, `${hasBehaviour}`, { assumption, system });
      expect(places.map((place) => [behaviours.isEverEnabled(place), behaviours.isEverTaken(place)])).toEqual(
        system.groups.map(({ isEnabled, isTaken }) => [expanded.some(isEnabled), steps.some(isTaken)]),
      );
    });
  }
  expect(outcomes.seen).toEqual(["false", "true"]);
});
