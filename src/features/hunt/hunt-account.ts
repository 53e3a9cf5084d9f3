import type { Account } from "../../check/agenda/account.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, Trace } from "../../core/contracts/result.js";
import { ActionCounts, type HuntedAction, type Obstacle } from "../../core/contracts/search-counters.js";
import { type Transition, writtenTransitions } from "../../core/contracts/transition-system.js";
import { languageOf } from "../../speed/language.js";
import type { Simulation } from "../../speed/search/walk/simulation.js";
import { FEATURES } from "./rarity/rounds/rating.js";

/*
 * Counts what the random runs and the search by rarity do in a hunt. For example, it says that `Commit` was never taken
 * in 2,000,000 steps, and that `role[n] = "Leadr"` has stopped it. See docs/internals/agenda.md.
 */

/** It keeps up to this many states, evenly spaced, and looks at about this many of their blocked branches. */
const SAMPLE = { states: 64, branches: 20_000 };

export class HuntAccount implements Account {
  readonly #transitions: readonly Transition[];
  readonly #counts: ActionCounts;
  #steps = 0;
  #depth = 0;
  /** True for each feature of any round. */
  readonly #isSeen = new Uint8Array(FEATURES);
  #seen = 0;
  #lastNewSituation: number | undefined;
  #sample: { readonly model: Outline; readonly values: readonly Datum[] }[] = [];
  #offers = 0;
  #stride = 1;
  /** Once this is true, no action needs the sample. */
  #isAllTaken = false;

  constructor(transitions: readonly Transition[]) {
    this.#transitions = transitions;
    this.#counts = new ActionCounts(transitions.length);
  }

  addRuns({ actions, steps, longest }: Simulation): void {
    if (actions !== undefined) this.#counts.addAll(actions.cells);
    this.#steps += steps;
    this.onState(longest[0]?.draws ?? 0);
  }

  onStep(transition: number): void {
    this.#counts.add(transition, 1, 0);
    this.#steps += 1;
  }

  onState(depth: number): void {
    this.#depth = Math.max(this.#depth, depth);
  }

  onFeature(feature: number): void {
    if (this.#isSeen[feature]) return;
    // In a full table, nothing would seem new.
    if (++this.#seen % (FEATURES / 2) === 0) this.#isSeen.fill(0);
    this.#isSeen[feature] = 1;
    this.#lastNewSituation = this.#steps;
  }

  offer(model: Outline, decode: () => readonly Datum[]): void {
    if (this.#offers++ % this.#stride > 0 || this.#isAllTaken) return;
    this.#isAllTaken = this.#transitions.every((_, at) => this.#counts.of(at).steps > 0);
    if (this.#sample.push({ model, values: decode() }) < SAMPLE.states) return;
    this.#sample = this.#sample.filter((_, at) => at % 2 === 0);
    this.#stride *= 2;
  }

  /** Adds the counts to a result. `isExplained`: true to look for what has stopped the untaken actions. */
  addTo(result: CheckResult, { isExplained = false } = {}): CheckResult {
    const steps = new Map<string, number>();
    const names: string[] = [];
    const traced = namesInTraces(result);
    let total = this.#steps;
    for (const { name, copies } of writtenTransitions(this.#transitions))
      for (const copy of copies) {
        // The other searches count nothing, and a step that ends in an error has no successor.
        const count = this.#counts.of(copy).steps || Number(traced.has(present(this.#transitions[copy]).name));
        total += count - this.#counts.of(copy).steps;
        steps.set(name, (steps.get(name) ?? 0) + count);
        names[copy] = name;
      }
    const untaken = names.map((name) => (steps.get(name) === 0 ? name : undefined));
    const obstacles = isExplained && untaken.some(Boolean) ? this.#findObstacles(untaken) : undefined;
    const actions = [...steps].map(([name, steps]): HuntedAction => {
      const stoppedBy = obstacles?.get(name);
      return { name, steps, ...(stoppedBy && { stoppedBy }) };
    });
    const depth = Math.max(this.#depth, ...tracesIn(result).map(({ states }) => states.length));
    const counts = { ...result.counts, steps: total, depth };
    return { ...result, counts, hunt: { lastNewSituation: this.#lastNewSituation, actions } };
  }

  /** @param names those of the wanted actions, by transition */
  #findObstacles(names: readonly (string | undefined)[]): ReadonlyMap<string, readonly Obstacle[]> {
    const points = new Map<string, Map<string, Obstacle & { count: number; isFixed: boolean }>>();
    const engines = new Map<Outline, Engine<unknown>>();
    let left = SAMPLE.branches;
    for (const { model, values } of this.#sample.toReversed()) {
      if (left <= 0) break;
      const engine = engines.getOrInsertComputed(model, () => languageOf(model).engine(model, []));
      (engine.code ?? engine.actions)?.eachBlocked(engine.stateOf(values), (branch) => {
        left -= 1;
        const name = names[branch.transition];
        if (name === undefined) return;
        const ofAction = points.getOrInsertComputed(name, () => new Map());
        const obstacle = ofAction.getOrInsertComputed(branch.point, () => {
          const { line, file, text } = branch.describe();
          return { line, file, text, count: 0, isFixed: true };
        });
        obstacle.count += 1;
        obstacle.isFixed &&= branch.isImpossible;
      });
    }
    // A condition on the arguments alone, such as `i # j`, matters only if there is no other.
    const rank = (all: readonly (Obstacle & { readonly isFixed: boolean })[]): readonly Obstacle[] =>
      all
        .filter(({ isFixed }) => !isFixed || all.every((each) => each.isFixed))
        .sort((one, other) => other.count - one.count)
        .map(({ isFixed: _, ...obstacle }) => obstacle);
    return new Map([...points].map(([name, ofAction]) => [name, rank([...ofAction.values()])]));
  }
}

function tracesIn({ claims, faults }: CheckResult): readonly Trace[] {
  return [...claims, ...faults].flatMap(({ trace }) => trace ?? []);
}

/** Returns the names of the transitions that the failures show. */
function namesInTraces(result: CheckResult): ReadonlySet<string> {
  const complete = tracesIn(result).flatMap(({ states, loop }) => [...states.map(({ step }) => step), loop?.back]);
  const steps = [...complete, ...result.faults.map(({ step }) => step)].filter((step) => step !== undefined);
  return new Set(
    steps.map(({ kind, name, from }) => ({ action: name, label: `${name}.${from}`, lose: `lose ${name}` })[kind]),
  );
}

/** Adds the counts of another worker or turn to a result. Each knows only its own situations. */
export function withCountsOf(result: CheckResult, other: CheckResult): CheckResult {
  const steps = result.counts.steps + other.counts.steps;
  const counts = { ...result.counts, steps, depth: Math.max(result.counts.depth, other.counts.depth) };
  const lateness = ({ hunt, counts }: CheckResult) => (hunt?.lastNewSituation ?? 0) / Math.max(1, counts.steps);
  const lastNewSituation = Math.round(steps * Math.max(lateness(result), lateness(other))) || undefined;
  const actions = (result.hunt?.actions ?? []).map((action, at) => {
    const more = other.hunt?.actions[at]?.steps ?? 0;
    return more === 0 ? action : { name: action.name, steps: action.steps + more };
  });
  return { ...result, counts, hunt: { lastNewSituation, actions } };
}
