import type { State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Model } from "../../../core/model/ir.js";
import { keyRangesOf, sizeOf } from "../../../core/model/sizes.js";
import { eachInteger } from "../../../core/model/values/domain.js";
import { compileModel } from "../../../speed/compiler/compile.js";
import { type CompiledWalker, walkerIfSupported } from "../../../speed/search/walk/compiled-walker.js";
import { lockstep, type Policy, staying } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { takeSteps } from "../../../speed/search/walk/take-steps.js";
import { walkCode } from "../../../speed/search/walk/walk-code.js";
import { MAX_LISTED, withFewChoices } from "../concrete/large-numbers.js";
import { statesOf } from "../concrete/runner.js";
import { spend } from "../work.js";
import type { Explorer, Visit } from "./explorer.js";
import { MAX_BRANCHES, probe, type StateCost } from "./probe.js";

/*
 * Many short random walks in compiled code. A wrong threshold shows only after most processes have taken several
 * steps, which is too deep for a breadth-first search and for the solver.
 */

const SHORTEST_WALK = 100;
const LONGEST_WALK = 800;
const MAX_MEMBERS = LONGEST_WALK / 2;
const PROBE_SECONDS = 0.05;
/** Of the loops in one walk. Later states can cost far more than those of the probe, if a set grows. */
const MAX_ITERATIONS = { sample: 1e8, walk: 2e9 };
/** The part of the branches that a walk prefers for a while, so that some processes get ahead of the others. */
const WINDOW = 1 / 8;

/** Returns the keys of which an explorer chooses only a few. A violation may need a step of each such process. */
export function membersOf(model: Model): number[] {
  const members = keyRangesOf(model.variables).flatMap((type) =>
    type.kind === "range" && sizeOf(type) > MAX_LISTED && sizeOf(type) <= MAX_MEMBERS
      ? [...eachInteger(type.low, type.high)]
      : [],
  );
  return [...new Set(members)];
}

/**
 * Walks, unless the spec is too wide or unsupported. It yields whenever the explorer has stopped.
 *
 * @param sample limits the random walks. A sample is for large sizes, so it also pays for all its loops.
 */
export function* walkCompiled(explorer: Explorer, sample?: number): Generator<void> {
  const { goals, runner } = explorer;
  const model = withFewChoices(goals.model, explorer.choices);
  const initial = runner.expand(undefined, undefined, MAX_BRANCHES);
  const cost = probe(runner, goals.open, LONGEST_WALK, explorer.deadline.renewed(PROBE_SECONDS));
  if (initial.isTooLarge || cost === undefined) return;
  const random = new Random(3);
  const planned = lockstep();
  // The place that chooses the initial state must not also choose the first process.
  const randomPolicy = (): Policy => staying(random, 4 ** random.below(3), WINDOW, 1);
  for (let count = 1; ;) {
    const { open } = goals;
    const walker = walkerOf(model, open);
    if (walker === undefined) return;
    while (goals.open.length === open.length) {
      if (sample !== undefined && count > sample) return;
      const policy = planned.shift();
      const length = policy ? LONGEST_WALK / 2 : Math.min(SHORTEST_WALK * (count & -count), LONGEST_WALK);
      const limit = MAX_ITERATIONS[sample === undefined ? "walk" : "sample"];
      const { branches, iterations } = walk(walker, length, limit, policy ?? randomPolicy(), cost);
      if (sample !== undefined || iterations > limit) spend("compiledIteration", iterations);
      if (policy === undefined) count += 1;
      if (walker.violations.length > 0) replay(branches, statesOf(initial), explorer);
      while (explorer.isStopped) yield;
    }
  }
}

function walkerOf(model: Model, claims: readonly number[]): CompiledWalker | undefined {
  spend("compilation");
  const checked = claims.filter((claim) => model.claims[claim]?.predicate !== undefined);
  return walkerIfSupported(() =>
    walkCode(compileModel(programOf({ ...model, constraints: [] }), checked), false, true),
  );
}

/** Returns the branches taken, up to the first violation. The first one chooses the initial state. */
function walk(walker: CompiledWalker, length: number, maxIterations: number, choose: Policy, { nodes }: StateCost) {
  const branches: number[] = [];
  let iterations = 0;
  const expand = (): number => {
    if (iterations > maxIterations || walker.violations.length > 0) return 0;
    spend("compiledNode", nodes);
    const count = walker.expand();
    spend("compiledStep", 1 + count / 8);
    return walker.violations.length > 0 ? 0 : count;
  };
  const move = (branch: number): void => {
    walker.check(branch);
    walker.move(branch);
    branches.push(branch);
    iterations += walker.takeIterations();
  };
  walker.restart();
  try {
    takeSteps({ expand, move }, choose, length);
  } catch (error) {
    spend("compilation");
    walker.recoverFrom(error);
  }
  return { branches, iterations };
}

/** Takes the same branches in the explorer, without those that change nothing. */
function replay([first = 0, ...branches]: readonly number[], starts: readonly State[], explorer: Explorer): void {
  const { runner } = explorer;
  const start = starts[first];
  if (start === undefined) return;
  let last: Visit = { state: start };
  for (let branch of branches) {
    const before: Visit = last;
    for (const actor of runner.actors) {
      const states = statesOf(runner.expand(before.state, actor, MAX_BRANCHES));
      const state = states[branch];
      if (state !== undefined && !state.equals(before.state)) {
        const { length } = states.slice(0, branch).filter((each) => !each.equals(before.state));
        last = { state, before, move: { actor, branch: length } };
      }
      branch -= states.length;
      if (branch < 0) break;
    }
  }
  explorer.lookAround(last, 2);
}
