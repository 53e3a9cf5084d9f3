import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import { Exploration } from "../../../../src/check/liveness/explore.js";
import type { PredicateTable } from "../../../../src/check/liveness/product.js";
import type { GrowingGraph } from "../../../../src/check/liveness/state-graph.js";
import { InterpretedPredicates } from "../../../../src/check/temporal/interpreted-predicates.js";
import { Unsupported } from "../../../../src/core/contracts/language/unsupported.js";
import type { Fairness, Property } from "../../../../src/core/contracts/temporal.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { State } from "../../../../src/core/interpreter/semantics/frame.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import { modelOf } from "../../../core/language/random/compare.js";
import { randomPiece } from "../../../core/language/random/spec.js";
import { projectFiles } from "../../../support/files.js";
import { compileSpec } from "../../../support/models.js";
import { seeded } from "../../../support/mutations.js";
import { useSmallBatches } from "../../../support/small-batches.js";

/*
 * The compiled engine and the reference interpreter build the same graph for temporal claims: the same numbers, steps,
 * actors and groups in the same order, and the same values of predicates.
 */

useSmallBatches();

/** Larger graphs are left to the tests of whole results. */
const MOST = 5000;

const batch = { wave: 64, records: 1 << 14 };

function asking({ claims }: Model): readonly number[] {
  return claims.flatMap(({ kind }, index) => (kind === "property" || kind === "always possible" ? [index] : []));
}

function summary(graph: GrowingGraph<State>, fairness: Fairness) {
  // With conditional fairness, the engines find and number the actors in different orders.
  const actors = [...new Set(Array.from(graph.actors))];
  return {
    states: graph.states,
    initial: [...graph.initial],
    offsets: Array.from(graph.offsets),
    targets: Array.from(graph.targets),
    actors: Array.from(graph.actors, (actor) => actors.indexOf(actor)),
    groupsOfActors: actors.map((actor) => fairness.groupsOf(actor)),
    open: Array.from({ length: graph.states }, (_, state) => graph.isOpen(state)),
    groups: fairness.groups.map(({ name }) => name),
  };
}

function orError(truth: () => boolean): boolean | string {
  try {
    return truth();
  } catch (error) {
    return error instanceof Error ? error.message : "thrown";
  }
}

/** The values of an atomic predicate: in all states, or of all steps and of stuttering forever. */
function truthsOf(
  truths: PredicateTable,
  atom: number,
  isStep: boolean,
  { states, offsets, targets }: GrowingGraph<State>,
) {
  return Array.from({ length: states }, (_, state) => {
    if (!isStep) return [orError(() => truths.ofState(atom, state))];
    const first = offsets.at(state);
    const along = Array.from({ length: offsets.at(state + 1) - first }, (_, at) =>
      orError(() => truths.ofStep(atom, first + at, state, targets.at(first + at))),
    );
    return [orError(() => truths.ofStep(atom, -1, state, state)), ...along];
  });
}

/** Both graphs, complete. Undefined if there is an error, or if there are too many states. */
function graphsOf(model: Model, workers = 1) {
  const claims = asking(model);
  const engine = interpret(model, []);
  const { behaviours, theirs } = { behaviours: engine.temporal(), theirs: engine.temporal() };
  const limits = {
    maxStates: MOST,
    retainStates: true,
    continueAfterViolation: true,
    sizes: batch,
    workers,
    memory: 2 ** 28,
  };
  const search = new CompiledSearch(engine, compileModel(programOf(model), []), limits);
  while (search.advance(1000));
  if (search.counters.end !== "exhausted" || search.counters.states + search.counters.outside === 0) return undefined;
  const delivered = search.buildGraph(claims, behaviours, undefined);
  if (delivered === undefined) return undefined;
  while (delivered.graph.advance(100));
  // Only properties need actors.
  const ignored = claims.some((claim) => model.claims[claim]?.kind === "property") ? undefined : engine.temporal();
  const explored = new Exploration(
    engine.system,
    (state, visit) =>
      ignored ? ignored.steps(state, (next, branch) => visit(next, branch, 0)) : theirs.steps(state, visit),
    {},
  );
  while (explored.advance(1000));
  return { claims, behaviours, theirs, delivered, explored };
}

/** `toEqual` is slow, so it only sees the values that Node finds different. */
function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
}

interface Compared {
  states: number;
  steps: number;
}

/** Fails unless both graphs are the same. Returns false if there are none. */
function agree(model: Model, compared: Compared): boolean {
  const graphs = graphsOf(model);
  if (graphs === undefined) return false;
  const { claims, behaviours, theirs, delivered, explored } = graphs;
  expectEqual(summary(delivered.graph, behaviours.fairness), summary(explored, theirs.fairness));
  const interpreted = new InterpretedPredicates(theirs, explored);
  for (const claim of claims) {
    const { states } = explored;
    if (model.claims[claim]?.kind === "always possible") {
      for (let state = 0; state < states; state++, compared.states++) {
        expectEqual(delivered.predicates.holdsIn(claim, state), interpreted.holdsIn(claim, state));
      }
      continue;
    }
    const property = formed(() => behaviours.property(claim));
    const mine = property && delivered.predicates.tableFor(claim, property);
    for (let atom = 0; property !== undefined && mine !== undefined && atom < property.atoms.length; atom++) {
      const isStep = property.isStep(atom);
      const reference = truthsOf(interpreted.tableFor(claim, property), atom, isStep, explored);
      expectEqual(truthsOf(mine, atom, isStep, explored), reference);
      compared[isStep ? "steps" : "states"] += reference.flat().length;
    }
  }
  return true;
}

function formed(property: () => Property<State>): Property<State> | undefined {
  try {
    return property();
  } catch {
    return undefined;
  }
}

describe("of every small model of the repository that claims something about behaviours", () => {
  const files = projectFiles().filter((path) => /^(specs|examples|test\/specs)\/.*\.steps$/.test(path));
  const infinite = [
    "examples/bakery.steps",
    "specs/lamport_mutex.steps",
    "specs/lamport_slim.steps",
    "specs/paxos_duel.steps",
    "specs/ricart_agrawala.steps",
    "specs/suzuki_kasami.steps",
  ];
  const cases = files.flatMap((file) => {
    const { models, model: only } = compileSpec(file);
    if (only === undefined || asking(only).length === 0) return [];
    if (infinite.includes(file)) return [];
    return (models.length === 0 ? [undefined] : models).flatMap((name) => {
      const { model } = compileSpec(file, name);
      // Without symmetry, which this test does not use, these have too many states.
      if (file === "specs/byzantine/echo.steps" || (file === "specs/byzantine/bracha.steps" && name !== "three"))
        return [];
      // These are large too, but expect no count.
      if (file === "specs/time/generals.steps" || file === "specs/futex_rwlock.steps") return [];
      if (file === "examples/job_queue/job_queue.steps" && name === "no_keys") return [];
      const isLarge = model?.chosen?.expectations.some((each) => each.kind === "states" && each.count > MOST);
      return isLarge ? [] : [{ file, name, model }];
    });
  });
  const compared: Compared = { states: 0, steps: 0 };

  test.each(cases)("$file $name", ({ model }) => {
    expect(model && agree(model, compared)).toBe(true);
  });

  test("truths were compared", () => {
    console.log(`${cases.length} models, truths: ${JSON.stringify(compared)}`);
    expect(compared.states).toBeGreaterThan(10_000);
  });
});

test("of more steps than a block has room for, some states in the midst of theirs", () => {
  const compared: Compared = { states: 0, steps: 0 };
  const { model } = compile(`spec Many
var g: 0..230 = any
fair action A { pick n in 0..230 { g := n } }
property Climbs: always eventually g' >= g
property Near: (g == 3) ~> (g' - g < 9 or 7 div (g' - 5) > 0)`);
  expect(model && agree(model, compared)).toBe(true);
  expect(compared).toEqual({ states: 231, steps: 2 * 231 * 231 });
});

const SEED = Number(process.env.SEED ?? 20_261_122);
const SPECS = Number(process.env.SPECS ?? 60);

test(`of ${SPECS} random specs (seed ${SEED})`, () => {
  let graphs = 0;
  const compared: Compared = { states: 0, steps: 0 };
  for (let at = 0; at < SPECS; at++) {
    const { text, ...piece } = randomPiece(seeded(SEED + at));
    const model = modelOf({ text, ...piece });
    if (model === undefined) continue;
    try {
      if (agree(model, compared)) graphs += 1;
    } catch (error) {
      if (error instanceof Unsupported) continue;
      console.log(`seed ${SEED + at}\n${text}`);
      throw error;
    }
  }
  console.log(`${graphs} graphs, truths: ${JSON.stringify(compared)}`);
  expect(graphs).toBeGreaterThan(SPECS / 4);
  expect(compared.states).toBeGreaterThan(SPECS);
  expect(compared.steps).toBeGreaterThan(SPECS);
});
