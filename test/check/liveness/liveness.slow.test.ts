import { describe, expect, test } from "vitest";
import type { FairGroups } from "../../../src/check/liveness/fairness.js";
import { FALSE, type Lasso, truthsAlong } from "../../../src/check/liveness/lasso.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import { nearestWithout } from "../../../src/check/liveness/reachability.js";
import { isFair, refute } from "../../../src/check/liveness/refute.js";
import type { Graph } from "../../../src/check/liveness/state-graph.js";
import { demandsProgress, isImmediate } from "../../../src/check/liveness/vacuity.js";
import { type Formula, Formulas } from "../../../src/core/contracts/ltl.js";
import { type Fault, FaultAt } from "../../../src/core/contracts/transition-system.js";
import { Arena, Bytes, Numbers } from "../../../src/speed/search/storage/paged-list.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { fairTo, graphOf, resultOf, truthsOf } from "./graphs.js";

const formulas = new Formulas();
const p = formulas.literal("state", 0);
const q = formulas.literal("state", 1);
const intoQ = formulas.literal("step", 1);
function refuted(formula: Formula, graph: Graph, fair: FairGroups, truths: PredicateTable): Lasso | undefined {
  return resultOf(refute(formula, formulas, graph, fair, truths));
}

const summary = (lasso: Lasso | undefined) =>
  lasso &&
  `${lasso.states.slice(0, lasso.start).join(" ")} (${lasso.states.slice(lasso.start).join(" ")}${(lasso.steps.at(-1) ?? 0) < 0 ? " stays" : ""})`.trim();

describe("a lasso against a formula", () => {
  const graph = graphOf(
    3,
    [0],
    [
      [0, 1, 1],
      [1, 0, 2],
      [1, 2, 3],
    ],
  );
  const truths = truthsOf([1], [2]);
  const against = (formula: Formula, ...strengths: ("weak" | "strong")[]) =>
    summary(refuted(formula, graph, fairTo(...strengths), truths));

  test("without fairness a behaviour stops where it likes", () => {
    expect(against(formulas.eventually(p))).toBe("(0 stays)");
    expect(against(formulas.always(p))).toBe("(0 stays)");
    expect(against(formulas.leadsTo(p, q))).toBe("0 (1 stays)");
    expect(against(formulas.or(formulas.not(p), q))).toBeUndefined();
  });

  test("weak fairness pushes on what stays possible, strong fairness what is possible again and again", () => {
    expect(against(formulas.eventually(p), "weak")).toBeUndefined();
    expect(against(formulas.leadsTo(p, q), "weak")).toBe("0 (1 stays)");
    expect(against(formulas.leadsTo(p, q), "weak", "weak", "weak")).toBe("(0 1)");
    expect(against(formulas.leadsTo(p, q), "weak", "weak", "strong")).toBeUndefined();
    expect(against(formulas.eventually(q), "strong", "strong", "weak")).toBe("(0 1)");
  });

  test("until, nesting and what is true from some point on", () => {
    expect(against(formulas.until(formulas.not(q), q), "weak", "weak", "strong")).toBeUndefined();
    expect(against(formulas.until(formulas.not(p), q), "weak", "weak", "strong")).toBe("0 1 (2 stays)");
    expect(against(formulas.eventually(formulas.always(q)), "weak", "weak", "strong")).toBeUndefined();
    expect(against(formulas.always(formulas.eventually(p)), "weak", "weak", "weak")).toBe("0 1 (2 stays)");
    expect(against(formulas.eventually(formulas.always(formulas.not(p))), "weak", "weak", "weak")).toBe("(0 1)");
  });

  test("`always` and `eventually` of steps do not see that none is taken", () => {
    expect(against(formulas.always(formulas.not(intoQ)), "weak", "weak", "weak")).toBe("0 1 (2 stays)");
    expect(against(formulas.always(formulas.or(intoQ, formulas.literal("step", 0))))).toBe("0 1 (0 stays)");
    expect(against(formulas.eventually(formulas.not(intoQ)))).toBe("(0 stays)");
    expect(against(formulas.always(formulas.not(formulas.literal("step", 2))))).toBeUndefined();
  });

  test("an `always` of steps ends at a step to what is outside, and meets errors", () => {
    const never = formulas.always(formulas.not(intoQ));
    const outside = { ...graph, isOpen: (state: number) => state === 2 };
    expect(summary(refuted(never, outside, fairTo(), truths))).toBe("0 1 2 ()");
    const fault: Fault = { kind: "division", message: "division by zero", span: { start: 0, end: 0 }, parts: [] };
    const broken: PredicateTable = {
      ...truths,
      ofStep(atom, step, from, to) {
        if (from === 1 && to === 0) throw new FaultAt(fault, from);
        return truths.ofStep(atom, step, from, to);
      },
    };
    expect(() => refuted(formulas.always(formulas.not(formulas.literal("step", 2))), graph, fairTo(), broken)).toThrow(
      FaultAt,
    );
  });
});

describe("a loop is short", () => {
  /** The steps of 1 ⇄ 2 come after those to a detour: 3 → 4 → 5 → 6 → 1. */
  const detour = (others: number): Graph =>
    graphOf(
      7,
      [0],
      [
        [0, 1, 1],
        [1, 3, others],
        [2, 3, others],
        [3, 4, 1],
        [4, 5, 1],
        [5, 6, 1],
        [6, 1, 1],
        [1, 2, 1],
        [2, 1, 1],
      ],
    );
  const truths = truthsOf([1], [2]);
  const both = formulas.not(formulas.and(p, formulas.eventually(q)));

  test("whatever step comes first where it begins", () => {
    expect(summary(refuted(formulas.always(both), detour(1), fairTo("weak"), truths))).toBe("0 (1 2)");
  });

  test("but goes round by what fairness asks for", () => {
    expect(summary(refuted(formulas.always(both), detour(2), fairTo("weak", "strong"), truths))).toBe(
      "0 1 2 (3 4 5 6 1)",
    );
  });

  test("from wherever all that fairness asks for is met soonest", () => {
    // Readers enter (1, 2) and leave (3, 4). A writer asks, writes (5) and finishes (6). No reader enters meanwhile.
    const graph = graphOf(
      6,
      [0],
      [
        [0, 1, 1],
        [0, 2, 2],
        [0, 3, 0],
        [1, 0, 3],
        [1, 5, 2],
        [2, 5, 1],
        [2, 0, 4],
        [5, 2, 3],
        [5, 1, 4],
        [3, 1, 1],
        [3, 2, 2],
        [3, 4, 5],
        [4, 0, 6],
      ],
    );
    const six = Array.from({ length: 6 }, () => "weak" as const);
    const reads = formulas.always(formulas.eventually(p));
    expect(summary(refuted(reads, graph, fairTo(...six), truthsOf([1, 5])))).toBe("(0 3 4)");
  });

  test("and may begin in the state that it comes by, by another step than at first", () => {
    // The first step 0 → 1 is in no group. The second one, and the step back, are in strongly fair groups.
    const graph = graphOf(
      2,
      [0],
      [
        [0, 1, 0],
        [1, 0, 2],
        [0, 1, 1],
      ],
    );
    const first = formulas.or(formulas.not(p), formulas.not(formulas.eventually(q)));
    expect(summary(refuted(first, graph, fairTo("strong", "strong"), truthsOf([0], [1])))).toBe("(0 1)");
  });
});

interface Drawn {
  readonly graph: Graph;
  readonly fair: FairGroups;
  readonly truths: PredicateTable;
  readonly formula: Formula;
}

function draw(random: Random): Drawn {
  const states = 1 + random.below(4);
  const actors = 1 + random.below(3);
  const steps = Array.from({ length: random.below(2 * states + 2) }, () => [
    random.below(states),
    random.below(states),
    random.below(actors + 1),
  ]).filter(([from, to]) => from !== to);
  const strengths = Array.from({ length: actors }, () =>
    random.below(2) === 0 ? ("weak" as const) : ("strong" as const),
  );
  const subset = () => Array.from({ length: states }, (_, state) => state).filter(() => random.below(2) === 0);
  return {
    graph: graphOf(states, random.below(4) === 0 && states > 1 ? [0, 1] : [0], steps),
    fair: random.below(4) === 0 ? fairTo() : drawFair(random, actors, strengths),
    truths: truthsOf(subset(), subset()),
    formula: drawFormula(random, 3),
  };
}

/** Groups of one actor each, or of any actors. */
function drawFair(random: Random, actors: number, strengths: readonly ("weak" | "strong")[]): FairGroups {
  if (random.below(2) === 0) return fairTo(...strengths);
  const among = Array.from({ length: actors + 1 }, () =>
    strengths.flatMap((_, at) => (random.below(2) === 0 ? [at] : [])),
  );
  return { ...fairTo(...strengths), groupsOf: (actor) => among[actor] ?? [] };
}

function drawFormula(random: Random, depth: number): Formula {
  const sub = () => drawFormula(random, depth - 1);
  const step = random.below(5) === 0;
  const atom = formulas.literal(step && depth < 3 ? "step" : "state", random.below(2));
  if (depth === 0) return atom;
  switch (random.below(9)) {
    case 0:
      return atom;
    case 1:
      return formulas.not(sub());
    case 2:
      return formulas.and(sub(), sub());
    case 3:
      return formulas.or(sub(), sub());
    case 4:
      return formulas.until(sub(), sub());
    case 5:
      return formulas.leadsTo(sub(), sub());
    case 6:
      return formulas.always(sub());
    default:
      return formulas.eventually(sub());
  }
}

function* lassos(graph: Graph, most: number): Iterable<Lasso> {
  const open: { readonly states: readonly number[]; readonly steps: readonly number[] }[] = graph.initial.map(
    (state) => ({
      states: [state],
      steps: [],
    }),
  );
  for (const { states, steps } of open) {
    const last = states.at(-1) ?? 0;
    yield { states, steps: [...steps, -1], start: states.length - 1 };
    for (let step = graph.offsets.at(last); step < graph.offsets.at(last + 1); step++) {
      const to = graph.targets.at(step);
      for (const [start, state] of states.entries()) if (state === to) yield { states, steps: [...steps, step], start };
      if (states.length < most) open.push({ states: [...states, to], steps: [...steps, step] });
    }
  }
}

function first(all: Iterable<Lasso>, isSo: (lasso: Lasso) => boolean): Lasso | undefined {
  for (const each of all) if (isSo(each)) return each;
  return undefined;
}

test("random formulas over random graphs with random fairness: what is found refutes, and where nothing is, no lasso does", () => {
  const seed = Number(process.env.EVERYSTEP_SEED ?? 20261122);
  const count = Number(process.env.EVERYSTEP_RUNS ?? 3000);
  console.log(`liveness: seed ${seed}, ${count} graphs`);
  const random = new Random(seed);
  const outcomes = { refuted: 0, holds: 0, compared: 0, longer: 0 };
  for (let run = 0; run < count; run++) {
    const { graph, fair, truths, formula } = draw(random);
    const found = refuted(formula, graph, fair, truths);
    const settled = formulas.withStutterValue(formula, true);
    const refutes = (lasso: Lasso): boolean =>
      truthsAlong(lasso, settled, formulas, truths)[0] === FALSE && isFair(lasso, graph, fair);
    if (found !== undefined) {
      outcomes.refuted += 1;
      if (run % 3 > 0 || found.states.length > 6) continue;
      outcomes.compared += 1;
      const shortest = first(lassos(graph, found.states.length), refutes);
      if (shortest === undefined) expect.fail(`run ${run} of seed ${seed}: ${summary(found)} refutes nothing`);
      if (shortest.states.length < found.states.length) outcomes.longer += 1;
      continue;
    }
    outcomes.holds += 1;
    for (const lasso of lassos(graph, 6)) {
      if (refutes(lasso))
        expect.fail(`run ${run} of seed ${seed}: ${summary(lasso)} refutes ${JSON.stringify({ formula, graph })}`);
    }
  }
  // A shortest counterexample is too hard to find in general, but nearly all of these are shortest.
  expect(outcomes.compared).toBeGreaterThan(count / 10);
  expect(outcomes.longer).toBeLessThanOrEqual(outcomes.compared / 100);
  expect(outcomes.refuted).toBeGreaterThan(count / 10);
  expect(outcomes.holds).toBeGreaterThan(count / 10);
});

test("random fairness is fair to something from every state on, whatever came before: it contradicts no graph", () => {
  const seed = Number(process.env.EVERYSTEP_SEED ?? 1994);
  console.log(`feasible: seed ${seed}`);
  const random = new Random(seed);
  for (let run = 0; run < 500; run++) {
    const { graph, fair, truths } = draw(random);
    for (let state = 0; state < graph.states; state++) {
      const lasso = refuted(formulas.false, { ...graph, initial: [state] }, fair, truths);
      expect(lasso && isFair(lasso, graph, fair), `run ${run} of seed ${seed}, state ${state}`).toBe(true);
    }
  }
});

test("what is immediate holds without fairness, and with every step removed", () => {
  const seed = Number(process.env.EVERYSTEP_SEED ?? 1988);
  console.log(`immediate: seed ${seed}`);
  const random = new Random(seed);
  let found = 0;
  for (let run = 0; run < 3000; run++) {
    const { graph, truths, formula } = draw(random);
    const settled = formulas.withStutterValue(formula, true);
    if (!demandsProgress(settled, formulas) || !isImmediate(settled, formulas, graph, truths)) continue;
    found += 1;
    const none = { ...graph, offsets: new Numbers(graph.arena, graph.states + 1) };
    for (const each of [graph, none]) {
      const lasso = refuted(formula, each, fairTo(), truths);
      expect(summary(lasso), `run ${run} of seed ${seed}: ${JSON.stringify({ formula, graph })}`).toBeUndefined();
    }
  }
  expect(found).toBeGreaterThan(100);
});

/** Each of the states has steps, and is reached from the one before. */
function drawSteps(random: Random, states: number): readonly (readonly [number, number, number])[] {
  const pairs = Array.from({ length: states }, (_, state) => [state, (state + 1) % states]);
  for (let more = random.below(states); more > 0; more--) pairs.push([random.below(states), random.below(states)]);
  return pairs.flatMap(([from = 0, to = 0]) => (from === to ? [] : [[from, to, 1 + random.below(2)] as const]));
}

test("a growing graph has a counterexample as soon as the product with an automaton has one", () => {
  const random = new Random(7);
  const states = 12;
  const all = [formulas.leadsTo(p, q), formulas.eventually(q), formulas.always(formulas.eventually(q))];
  let continued = 0;
  for (let run = 0; run < 600; run++) {
    const steps = drawSteps(random, states);
    const subset = () => Array.from({ length: 3 }, () => random.below(states));
    const [truths, fair, formula] = [truthsOf(subset(), subset()), fairTo("weak", "strong"), all[run % 3] ?? p];
    // The second operand is never true. With it, the formula needs an automaton.
    const general = formulas.or(formula, formulas.until(p, formulas.literal("step", 2)));
    const growth = { arena: new Arena(), parts: new Map() };
    for (const finished of [3, 6, 9, states]) {
      const known = graphOf(
        states,
        [0],
        steps.filter(([from]) => from < finished),
      );
      const graph = { ...known, isOpen: (state: number) => state >= finished, growth: { ...growth, finished } };
      const isContinued = growth.parts.size > 0;
      const isRefuted = resultOf(refute(formula, formulas, graph, fair, truths, "key")) !== undefined;
      expect(isRefuted, `run ${run}`).toBe(refuted(general, graph, fair, truths) !== undefined);
      if (isRefuted && isContinued) continued += 1;
    }
  }
  expect(continued).toBeGreaterThan(30);
});

test("the nearest state that reaches no goal is the one that a search from each state finds", () => {
  const random = new Random(8);
  const all = Array.from({ length: 10 }, (_, state) => state);
  const kinds = new Set<string | undefined>();
  for (let run = 0; run < 500; run++) {
    const [goal, open] = [random.below(10), random.below(15)];
    const steps = drawSteps(random, 10).filter(([from]) => from !== open && random.below(20) > 0);
    const reaches = all.map((state) => {
      const reached = new Set([state]);
      for (const each of reached) for (const [from, to] of steps) if (from === each) reached.add(to);
      return { state, reach: reached.has(goal) || state === open ? "yes" : reached.has(open) ? "open" : "no" };
    });
    const expected = reaches.find(({ reach }) => reach === "no") ?? reaches.find(({ reach }) => reach === "open");
    const graph = { ...graphOf(10, [0], steps), isOpen: (state: number) => state === open };
    const unknown = reaches.find(({ state, reach }) => reach === "open" || (state === open && open !== goal));
    const nearestOpen = expected && unknown && unknown.state <= expected.state ? unknown.state : undefined;
    expect(resultOf(nearestWithout(graph, (state) => state === goal))).toEqual(
      expected && { ...expected, nearestOpen },
    );
    kinds.add(expected?.reach);
  }
  expect(kinds.size).toBe(3);
});

test("with tables of truths, a recurrence that implies another has the lasso that a product finds", () => {
  const random = new Random(1995);
  const often = (formula: Formula): Formula => formulas.always(formulas.eventually(formula));
  const claims = [formulas.implies(often(p), often(q)), formulas.or(often(p), often(formulas.not(q)))];
  let held = 0;
  for (let run = 0; run < 1000; run++) {
    const { graph, fair, truths } = draw(random);
    const tableOf = (atom: number): Bytes => {
      const table = new Bytes(graph.arena, graph.states);
      for (let state = 0; state < graph.states; state++) table.set(state, Number(truths.ofState(atom, state)));
      return table;
    };
    for (const claim of claims) {
      const lasso = refuted(claim, graph, fair, truths);
      expect(refuted(claim, graph, fair, { ...truths, tableOf })).toEqual(lasso);
      if (lasso === undefined) held += 1;
    }
  }
  expect(Math.min(held, 2000 - held)).toBeGreaterThan(200);
});

test("formulas that look like fairness get the verdict of their lassos, also behind 40 idle groups", () => {
  const random = new Random(7);
  const literal = () => (random.below(2) === 0 ? p : q);
  const moment = () => (random.below(2) === 0 ? literal() : formulas.not(literal()));
  const often = () => formulas.always(formulas.eventually(moment()));
  const limit = () => (random.below(2) === 0 ? often() : formulas.not(often()));
  const clause = () => (random.below(3) === 0 ? limit() : formulas.or(limit(), limit()));
  const idle = fairTo(...Array<"weak">(40).fill("weak")).groups;
  let refutations = 0;
  for (let run = 0; run < 600; run++) {
    const { graph, fair, truths } = draw(random);
    const formula = formulas.not(formulas.and(clause(), clause()));
    const groupsOf = (actor: number) => fair.groupsOf(actor).map((group) => group + idle.length);
    const found = refuted(formula, graph, { ...fair, groups: [...idle, ...fair.groups], groupsOf }, truths);
    const refutes = (lasso: Lasso): boolean =>
      truthsAlong(lasso, formula, formulas, truths)[0] === FALSE && isFair(lasso, graph, fair);
    expect(first(found ? [found] : lassos(graph, 4), refutes), `run ${run}`).toBe(found);
    if (found !== undefined) refutations += 1;
  }
  expect(refutations).toBeGreaterThan(100);
});
