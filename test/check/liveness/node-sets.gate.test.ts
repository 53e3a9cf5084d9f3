import { expect, test } from "vitest";
import { automatonOf } from "../../../src/check/liveness/buchi.js";
import { bitsOf } from "../../../src/check/liveness/fairness.js";
import type { PredicateTable } from "../../../src/check/liveness/product.js";
import { mayAccept } from "../../../src/check/liveness/reached-nodes.js";
import { type RefuteOptions, refute } from "../../../src/check/liveness/refute.js";
import { type MappedGroups, starvedGroups } from "../../../src/check/liveness/starvation.js";
import { type Formula, Formulas } from "../../../src/core/contracts/ltl.js";
import { type Fault, FaultAt } from "../../../src/core/contracts/transition-system.js";
import { Arena, Bytes } from "../../../src/speed/search/storage/paged-list.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { fairTo, graphOf, resultOf, truthsOf } from "./graphs.js";

const STATES = 8;
const ATOMS = 3;
const RUNS = Number(process.env.EVERYSTEP_RUNS ?? 400);
const formulas = new Formulas();
const fault: Fault = { kind: "division", message: "division by zero", span: { start: 0, end: 0 }, parts: [] };

function drawFormula(random: Random, depth: number): Formula {
  const sub = () => drawFormula(random, depth - 1 - random.below(2));
  if (depth <= 0) {
    const [kind, atom] = [random.below(8), random.below(ATOMS)];
    return kind === 0 ? formulas.evaluatedOnStutter(atom) : formulas.literal(kind === 1 ? "step" : "state", atom);
  }
  const kind = random.below(7);
  if (kind < 3) return formulas[(["not", "always", "eventually"] as const)[kind] ?? "not"](sub());
  return formulas[(["and", "or", "until", "leadsTo"] as const)[kind - 3] ?? "and"](sub(), sub());
}

/** In half of the tables, some predicates have errors. */
function drawTruths(random: Random): PredicateTable {
  const hasErrors = random.below(2) === 0;
  const draw = (length: number) =>
    Uint8Array.from({ length }, () => (hasErrors && random.below(12) === 0 ? 2 : random.below(2)));
  const ofSteps = draw(ATOMS * STATES * STATES);
  const tables = Array.from({ length: ATOMS }, () => new Bytes());
  for (const table of tables) table.append(draw(STATES));
  const isTrue = (truth: number | undefined, state: number): boolean => {
    if (truth === 2) throw new FaultAt(fault, state);
    return truth === 1;
  };
  return {
    ofState: (atom, state) => isTrue(tables[atom]?.at(state), state),
    ofStep: (atom, _step, from, to) => isTrue(ofSteps[(atom * STATES + from) * STATES + to], from),
    ...(random.below(4) === 0 ? {} : { tableOf: (atom) => tables[atom] ?? new Bytes() }),
  };
}

function drawSteps(random: Random): readonly (readonly [number, number, number])[] {
  const pairs = Array.from({ length: STATES }, (_, state) => [state, (state + 1) % STATES]);
  for (let more = random.below(STATES); more > 0; more--) pairs.push([random.below(STATES), random.below(STATES)]);
  return pairs.flatMap(([from = 0, to = 0]) =>
    from === to ? [] : [[from, to, random.below(8) === 0 ? 0 : 1 + random.below(2)] as const],
  );
}

/** Properties that often hold, and whose runs reach old states only after the graph has grown. */
function drawResponse(random: Random): Formula {
  const [p, q, r] = [0, 1, 2].map((atom) => formulas.literal("state", atom)) as [Formula, Formula, Formula];
  const response = random.below(2) === 0 ? formulas.leadsTo(q, r) : formulas.until(formulas.or(p, q), r);
  return formulas.always(formulas.implies(formulas.and(p, formulas.not(q)), response));
}

test("sets of nodes change no lasso and no error of a growing graph, and spare most products", () => {
  const random = new Random(35);
  const counts = { holds: 0, spared: 0, lassos: 0, errors: 0, continued: 0 };
  for (let run = 0; run < RUNS; run++) {
    const formula = run % 2 === 0 ? drawFormula(random, 3) : drawResponse(random);
    const [steps, truths] = [drawSteps(random), drawTruths(random)];
    const [fair, outside, allowsPrefix] = [fairTo("weak", "strong"), random.below(4 * STATES), random.below(3) > 0];
    const growth = { arena: new Arena(), parts: new Map() };
    for (const finished of [2, 5, STATES]) {
      const isOpen = (state: number): boolean => state >= finished || state === outside;
      const known = steps.filter(([from]) => !isOpen(from));
      const graph = { ...graphOf(STATES, [0], known), isOpen, growth: { ...growth, finished } };
      const outcome = (key: string, options: RefuteOptions) => {
        try {
          return resultOf(refute(formula, formulas, graph, fair, truths, key, { allowsPrefix, ...options }));
        } catch (error) {
          if (error instanceof FaultAt) return `error in ${error.state}`;
          throw error;
        }
      };
      if (growth.parts.has(`nodes ${allowsPrefix} key`)) counts.continued += 1;
      const expected = outcome("", { usesNodeSets: false });
      expect(outcome("key", {}), `run ${run}`).toEqual(expected);
      counts[expected === undefined ? "holds" : typeof expected === "string" ? "errors" : "lassos"] += 1;
      if (expected !== undefined) continue;
      const automaton = automatonOf(formulas.not(formulas.withStutterValue(formula, true)), formulas);
      const conditions = { graph, bits: bitsOf(graph, fair), allowsPrefix };
      if (!resultOf(mayAccept(automaton, truths, conditions, ""))) counts.spared += 1;
    }
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(RUNS / 10);
  expect(counts.spared).toBeGreaterThan(0.8 * counts.holds);
}, 600_000);

test("a run reaches a cycle of old states after the graph has grown", () => {
  // The cycles 1 ⇄ 2 and 3 ⇄ 4 count only after p. It is true in 5, which leads to 3, and in 6, which leads to 1.
  const steps = [0, 1, 0, 3, 1, 2, 2, 1, 3, 4, 4, 3, 0, 5, 5, 3, 0, 6, 6, 1];
  const all = steps.flatMap((from, at) => (at % 2 === 0 ? [[from, steps[at + 1] ?? 0, 1]] : []));
  const [p, q, r] = [0, 1, 2].map((atom) => formulas.literal("state", atom)) as [Formula, Formula, Formula];
  const formula = formulas.always(formulas.implies(p, formulas.leadsTo(q, r)));
  const growth = { arena: new Arena(), parts: new Map() };
  const lassos = [5, 6, 7].map((finished) => {
    const known = all.filter(([from = 0]) => from < finished);
    const isOpen = (state: number): boolean => state >= finished;
    const graph = { ...graphOf(7, [0], known), isOpen, growth: { ...growth, finished } };
    return resultOf(refute(formula, formulas, graph, fairTo("weak"), truthsOf([5, 6], [1, 3], [4]), "key"))?.states;
  });
  expect(lassos).toEqual([undefined, undefined, [0, 6, 1, 2]]);
});

test("the same groups are starved with few and with many mapped states", () => {
  const random = new Random(36);
  const sizes = new Set<number>();
  for (let run = 0; run < RUNS / 3; run++) {
    const [graph, fair] = [graphOf(STATES, [0], drawSteps(random)), fairTo("weak", "strong")];
    const { groups } = fairTo("weak", run % 2 === 0 ? "strong" : "weak");
    const enabled = Array.from({ length: STATES }, () => random.below(4) | random.below(4));
    const taken = Array.from({ length: STATES }, () => random.below(4));
    const starvedWith = (mappedStates: number): ReadonlySet<number> => {
      const truths: MappedGroups = {
        groups,
        mappedStates,
        findGroups: () => {},
        hasEnabled: (state) => enabled[state] !== 0,
        enabledIn: (state) => enabled[state] ?? 0,
        takenBy: (from, to) => (enabled[from] ?? 0) & (taken[to] ?? 0),
      };
      return resultOf(starvedGroups(graph, fair, truths));
    };
    expect(starvedWith(0), `run ${run}`).toEqual(starvedWith(STATES));
    sizes.add(starvedWith(0).size);
  }
  expect(sizes.size).toBe(3);
}, 600_000);
