import { afterEach, expect, test, vi } from "vitest";
import { automatonOf } from "../../../src/check/liveness/buchi.js";
import { Product } from "../../../src/check/liveness/product.js";
import { isValid, refute } from "../../../src/check/liveness/refute.js";
import type { Growth } from "../../../src/check/liveness/state-graph.js";
import { sweepSizes } from "../../../src/check/liveness/sweep-window.js";
import { isImmediate, isTautology } from "../../../src/check/liveness/vacuity.js";
import { FaultAt } from "../../../src/core/contracts/transition-system.js";
import { Arena, Bytes } from "../../../src/speed/search/storage/paged-list.js";
import { resultOf } from "../../check/liveness/graphs.js";
import { faultOf } from "../../support/graph.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { confirmedVerdict, fairGroupsOf, Translation, withGraph } from "./liveness-graphs.js";
import { groupOf, range, type Step, type System, verdictOf } from "./liveness-oracle.js";
import {
  allShapes,
  CLAIMS,
  drawPlaces,
  drawShape,
  drawSystem,
  lineOf,
  Outcomes,
  PERSISTENCE_CLAIMS,
  preferring,
} from "./liveness-systems.js";

const translation = new Translation();
const { formulas } = translation;
const usualSizes = { ...sweepSizes };
const VERDICTS = ["holds", "lasso", "prefix"];

afterEach(() => {
  Object.assign(sweepSizes, usualSizes);
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

class Sweep extends Outcomes {
  readonly random: Random = seeded(1);

  /** @param odds see `drawPlaces` */
  constructor(readonly odds = 8) {
    super();
  }

  /** Compares the verdict, and returns it. The numbers of the groups and the form of the predicates are drawn. */
  check(system: System, claim: string, growth?: Growth): string {
    const places = drawPlaces(this.random, this.odds);
    const isListed = [undefined, () => true, () => true, (state: number) => state % 3 !== 1][this.random(4)];
    const expected = verdictOf(system, claim);
    const formula = translation.formulaOf(claim);
    const lasso = withGraph(system, (graph) => {
      const truths = translation.truthsOf(system, graph.arena, isListed);
      return resultOf(refute(formula, formulas, { ...graph, growth }, fairGroupsOf(system, places), truths, claim));
    });
    this.compare(confirmedVerdict(lasso, system, claim), expected, { claim, system, places });
    return expected;
  }

  draw(states: number, hasLoops = false): System {
    return drawSystem(this.random, drawShape(this.random, states, hasLoops));
  }
}

/** Returns a system with one weakly fair group. Each atom lists the states in which it is true. */
function fairSystem(steps: readonly Step[], atoms: Readonly<Record<string, readonly number[]>>): System {
  return {
    states: 1 + Math.max(...steps.map(({ to }) => to)),
    initial: [0],
    steps,
    groups: [groupOf("weak", steps)],
    isOpen: () => false,
    isTrue: (atom, state) => atoms[atom]?.includes(state) === true,
  };
}

function stepsOf(states: number, targetsOf: (state: number) => readonly number[]): Step[] {
  return range(states).flatMap((from) => targetsOf(from).map((to) => ({ from, to, actor: 1 })));
}

/** Returns all claims with one binary operator that has up to one prefix on each side and around it. */
function allClaims(left: string, right: string): string[] {
  const prefixed = (claim: string): string[] => ["", "~", "[]", "<>"].map((prefix) => prefix + claim);
  return ["&", "|", "U"].flatMap((infix) =>
    prefixed(left).flatMap((one) => prefixed(right).flatMap((other) => prefixed(`(${one} ${infix} ${other})`))),
  );
}

test("all graphs of three states and two groups need a product only for a counterexample", () => {
  const sweep = new Sweep();
  const grow = vi.spyOn(Product.prototype, "grow");
  for (const shape of allShapes([1, 2])) {
    const claim = oneOf(sweep.random, PERSISTENCE_CLAIMS);
    const verdict = sweep.check(drawSystem(sweep.random, shape, false), claim);
    sweep.compare(grow.mock.calls.length === 0 ? "holds" : "lasso", verdict, { claim, shape });
    grow.mockClear();
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test.each(["pq", "at"])("all claims with one binary operator over the atoms %s", (atoms) => {
  const sweep = new Sweep();
  for (const claim of allClaims(atoms.charAt(0), atoms.charAt(1))) sweep.check(sweep.draw(3 + sweep.random(2)), claim);
  expect(sweep.seen).toEqual(VERDICTS);
});

test.each([
  { name: "with pretests", off: "", hasLoops: false, rounds: 5 },
  { name: "without pretests", off: "pretests", hasLoops: false, rounds: 2 },
  { name: "with steps back to their own state", off: "", hasLoops: true, rounds: 2 },
])("each form of claim, $name", ({ off, hasLoops, rounds }) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  const sweep = new Sweep();
  for (const claim of CLAIMS)
    for (const round of range(rounds)) sweep.check(sweep.draw(3 + (round % 5), hasLoops), claim);
  expect(sweep.seen).toEqual(expect.arrayContaining(["holds", "lasso"]));
});

test("each form of claim, on single behaviours whose last state decides", () => {
  const sweep = new Sweep(32);
  for (const claim of CLAIMS) {
    for (const [states, end] of [
      [1, "stop"],
      [2, "stop"],
      [2, "open"],
      [2, 0],
      [3, 1],
      [3, 1],
    ] as const) {
      // Each state has a bit for each atom.
      const lineWith = (bits: number): System =>
        lineOf(states, end, (atom, state) => ((bits >> (8 * state + "pqrsabtu".indexOf(atom))) & 1) === 1);
      const isRefuted = (bits: number): boolean => verdictOf(lineWith(bits), claim) !== "holds";
      const isClose = (bits: number): boolean => isRefuted(bits) && !isRefuted(bits ^ (255 << (8 * states - 8)));
      sweep.check(lineWith(preferring(10, () => sweep.random(1 << 24), isClose)), claim);
    }
  }
  expect(sweep.seen).toEqual(VERDICTS);
});

/** Returns the part of a system that a search has found after it has expanded the first states. */
function partOf(system: System, finished: number): System {
  const steps = system.steps.filter(({ from }) => from < finished);
  const states = Math.max(system.initial.length, ...steps.map(({ to }) => to + 1));
  return { ...system, states, steps, isOpen: (state) => state >= finished || system.isOpen(state) };
}

test("a growing graph has a counterexample as soon as the oracle has one, also beyond the window of a sweep", () => {
  const sweep = new Sweep();
  const pages = new Arena();
  const continued = new Set<string>();
  for (const round of range(24)) {
    Object.assign(sweepSizes, round % 3 === 0 ? usualSizes : { block: 2, window: 4 * (round % 3) });
    const system = sweep.draw(6 + (round % 9));
    const growth: Omit<Growth, "finished"> = { arena: new Arena(pages), parts: new Map() };
    let claims = [...new Set(range(4).map(() => oneOf(sweep.random, CLAIMS))), "r ~> s", "<>p => []<>q"];
    for (let finished = 0; finished < system.states;) {
      finished = Math.min(system.states, finished + 1 + sweep.random(4));
      const [part, before] = [partOf(system, finished), [...growth.parts]];
      claims = claims.filter((claim) => sweep.check(part, claim, { ...growth, finished }) === "holds");
      for (const [key, kept] of before) if (growth.parts.get(key) === kept) continued.add(kept.constructor.name);
    }
    growth.arena.release();
  }
  expect(sweep.seen).toEqual(VERDICTS);
  expect([...continued].sort()).toEqual(["ReachablePart", "ReachedNodes"]);
});

function ordersOf(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => ordersOf(items.filter((each) => each !== first)).map((rest) => [first, ...rest]));
}

/**
 * Returns a system whose only bad behaviour follows a path, and then goes to `end` or stops. The goal, state 0, leads
 * to all states. States 1 and 2 form an unfair loop. If `p` is true there, ranks cannot prove that there is no cycle.
 */
function pathSystem(path: readonly number[], end: readonly number[], p: readonly number[]): System {
  const others = range(3 + path.length).slice(1);
  const along = (from: number) => (from === path.at(-1) ? end : path.filter((_, at) => path[at - 1] === from));
  const fair = stepsOf(3 + path.length, (from) => [others, [0], [0]][from] ?? along(from));
  const unfair = [1, 2].map((from) => ({ from, to: 3 - from, actor: 0 }));
  const steps = [...fair, ...unfair].sort((one, other) => one.from - other.from);
  return { ...fairSystem(fair, { p, q: [0], t: [0] }), steps };
}

test.each(["p ~> q", "(p ~> q) & []~r", "p ~> t", "p => <>q"])(
  "%s, along a growing path in each order of its states",
  (claim) => {
    const sweep = new Sweep();
    const arena = new Arena();
    for (const path of ordersOf([3, 4, 5])) {
      for (const end of [[], [0], path.slice(0, 1), path.slice(1, 2)]) {
        for (const p of [path.slice(0, 1), [1, ...path.slice(0, 1)], path]) {
          const system = { ...pathSystem(path, end, p), initial: range(claim.includes("~>") ? 1 : 6) };
          const growth = { arena: new Arena(arena), parts: new Map() };
          for (const finished of p === path ? [4, 5, 6] : [5, 6])
            if (sweep.check(partOf(system, finished), claim, { ...growth, finished }) !== "holds") break;
          growth.arena.release();
        }
      }
    }
    expect(sweep.seen).toEqual(["holds", "lasso"]);
  },
);

test("each of more states than a time slice counts, if a later state leads to them", () => {
  const sweep = new Sweep();
  const last = 259;
  for (const stop of [255, 256, 257, last]) {
    const after = (from: number) => (from % last === 0 ? range(last + 1).filter((to) => to > 0 && to !== from) : [0]);
    const steps = stepsOf(last + 1, after).filter(({ from }) => from !== stop || from === last);
    sweep.check(fairSystem(steps, { p: [last], t: [0] }), "p ~> t");
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("strong fairness removes one end after another from two components, of which one may keep a loop", () => {
  const sweep = new Sweep(1);
  /** Group 1 leaves a chain from its last state. Group 2 is enabled in the third, and perhaps the second. */
  const chainOf = ([a, b, c, d]: readonly number[], hasLoop: boolean) => [
    ...[
      [a, b],
      [b, a],
      [b, c],
      [c, b],
      [d, c],
    ].map((step) => [...step, 1]),
    [d, 9, 2],
    [c, d, 4],
    [b, d, hasLoop ? 0 : 4],
  ];
  for (const [at, order] of ordersOf([1, 2, 3, 4]).entries()) {
    const second = order.map((state) => state + 4);
    const steps = [
      ...range(9).map((to) => [0, to + 1, 1]),
      ...chainOf(order, at % 3 === 0),
      ...chainOf(second, at % 3 === 1),
    ]
      .map(([from = 0, to = 0, actor = 0]) => ({ from, to, actor }))
      .sort((one, other) => one.from - other.from);
    const groups = [1, 2, 4].map((own) =>
      groupOf(
        own === 1 ? "weak" : "strong",
        steps.filter(({ actor }) => actor === own),
      ),
    );
    sweep.check({ ...fairSystem(steps, { p: [9] }), groups }, "<>p");
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("the first and last nodes and acceptance sets count, in automata of about 8, 32 and 64", () => {
  const sweep = new Sweep();
  const steps = stepsOf(3, (from) => [from === 2 ? 1 : from + 1]);
  const sizes = new Set<string>();
  for (const [form, counts] of [
    ["<>~p#", [7, 8, 9, 30, 31, 32, 33, 64, 65]],
    ["[]<>~p#", [4, 5, 15, 16, 33, 65]],
  ] as const) {
    for (const count of counts) {
      const claim = range(count)
        .map((at) => form.replace("#", `${at}`))
        .join(" & ");
      const { nodes, acceptance } = automatonOf(formulas.not(translation.formulaOf(claim)), formulas);
      sizes.add(`${nodes.length} nodes`).add(`${acceptance.length} sets`);
      for (const broken of [0, count - 1, count]) sweep.check(fairSystem(steps, { [`p${broken}`]: range(3) }), claim);
    }
  }
  expect([...sizes]).toEqual(
    expect.arrayContaining(["8 nodes", "9 nodes", "31 nodes", "32 nodes", "33 sets", "65 sets"]),
  );
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("a loop has more steps back than there are ranks or sweeps", () => {
  const sweep = new Sweep();
  for (const last of [25, 64, 130]) {
    for (const isClosed of [true, false]) {
      const after = (from: number): number[] => (from > 1 ? [from - 1] : [isClosed ? last : 0]);
      const steps = stepsOf(last + 1, (from) => (from === 0 ? range(last + 1).slice(1) : after(from)));
      for (const claim of ["p ~> q", "p ~> t"]) sweep.check(fairSystem(steps, { p: [last], q: [0], t: [0] }), claim);
    }
  }
  expect(sweep.seen).toEqual(["holds", "lasso"]);
});

test("the shortest of many fair loops is the counterexample, also if the actors are bytes", () => {
  const loops = 18;
  for (const shortest of [1, 8, 16]) {
    const after = (from: number): number[] => [
      from > 2 * loops || from === loops + shortest ? ((from - 1) % loops) + 1 : from + loops,
    ];
    const steps = stepsOf(3 * loops + 1, (from) => (from === 0 ? range(loops + 1).slice(1) : after(from)));
    const system = fairSystem(steps, {});
    const lasso = withGraph(system, (graph) => {
      const actors = new Bytes(graph.arena, steps.length, 255);
      const [fair, truths] = [fairGroupsOf(system, [0]), translation.truthsOf(system, graph.arena)];
      return resultOf(refute(translation.formulaOf("<>p"), formulas, { ...graph, actors }, fair, truths));
    });
    expect(lasso).toMatchObject({ states: [0, shortest, loops + shortest], start: 1 });
  }
});

test("an error in a predicate counts unless an earlier part of the claim guards it, or its state is open", () => {
  const sweep = new Sweep();
  const guarded = ["[](p => s)", "(p & s) ~> q", "s U ~p", "<>(p & s)", "[](q => [](p => s))", "[]<>(p => s)"];
  const unguarded = ["[]s", "[]<>s", "<>[]s", "[]s & <>s", "~s ~> q", "[]<>q => []<>s"];
  for (const claim of [...guarded, ...unguarded]) {
    for (const round of range(12)) {
      const drawn = sweep.draw(3);
      const isDefined = (state: number): boolean => drawn.isTrue("p", state);
      const system: System = { ...drawn, isTrue: (atom, state) => atom === "s" || drawn.isTrue(atom, state) };
      const isTrue = (atom: string, state: number): boolean => {
        if (atom === "s" && !isDefined(state)) throw new FaultAt(faultOf("error"), state);
        return system.isTrue(atom, state);
      };
      const actual = withGraph(system, (graph) => {
        const truths = translation.truthsOf({ ...system, isTrue }, graph.arena, round % 2 ? isDefined : undefined);
        const work = refute(translation.formulaOf(claim), formulas, graph, fairGroupsOf(system, range(3)), truths);
        try {
          return confirmedVerdict(resultOf(work), system, claim);
        } catch (error) {
          return (error as Error).message;
        }
      });
      const hasError =
        unguarded.includes(claim) && range(system.states).some((at) => !system.isOpen(at) && !isDefined(at));
      sweep.compare(actual, hasError ? "error" : verdictOf(system, claim), { claim, system });
    }
  }
  expect(sweep.seen).toEqual(["error", "holds", "lasso"]);
});

test("a claim is valid if the complete graph satisfies it, and immediate only if it needs no fairness", () => {
  const [validity, immediacy] = [new Outcomes(), new Outcomes()];
  const steps = stepsOf(2, (from) => [1 - from]);
  const system = { ...fairSystem(steps, { p: [0] }), groups: [] };
  const truths = translation.truthsOf(system, new Arena());
  for (const claim of [...allClaims("p", "~p"), "(p & q) => p", "(p | q) => q"]) {
    const formula = translation.formulaOf(claim);
    const expected = verdictOf({ ...system, initial: [0, 1] }, claim);
    for (const decide of [isValid, isTautology])
      validity.compare(decide(formula, formulas) ? "holds" : "lasso", expected, claim);
    if (isImmediate(formula, formulas, system, truths)) immediacy.compare("holds", verdictOf(system, claim), claim);
  }
  expect([validity.seen, immediacy.seen]).toEqual([["holds", "lasso"], ["holds"]]);
});
