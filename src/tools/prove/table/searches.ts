import { present } from "../../../core/base/present.js";
import type { Trace, TraceState } from "../../../core/contracts/result.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import type { Model } from "../../../core/language/model.js";
import { hasTooManySets } from "../check/arbitrary-sets.js";
import { isPremise, isStatePremise } from "../check/obligations.js";
import { compareSizes } from "../check/small-sizes.js";
import { Runner, statesOf } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import { partialSearchOf, smallSearchOf } from "../finite/small-search.js";
import { integersOf, type Problem, type Size } from "../problem.js";
import { DeepSearch, searchBriefly } from "../refute/refute.js";
import type { Goals } from "../refute/replay.js";
import type { ProofVerdict, SmallSearch } from "../result.js";
import type { Solver } from "../solver/session.js";
import type { Subject } from "../verdicts.js";
import type { TableCell, TableSearch } from "./result.js";

const BRIEF_SECONDS = 0.3;
const DEEP_SECONDS = 2;
const FEW_STATES = 5000;

/** What searches of the reachable states say about the rows. The size is undefined if no integer is symbolic. */
export class Searches {
  readonly violations = new Map<Subject, { readonly verdict: ProofVerdict; readonly at: Size | undefined }>();
  readonly #results = new Map<Size | undefined, Goals>();
  readonly #reachability = new Map<Size | undefined, (trace: Trace) => TableCell["firstState"]>();

  constructor(
    private readonly problem: Problem,
    private readonly claims: readonly number[],
    private readonly deadline: Deadline,
  ) {}

  /** A false premise refutes only an argument. */
  get hasFalseClaim(): boolean {
    return [...this.violations.keys()].some((subject) => !isPremise(subject, this.problem.model));
  }

  async search(at: Size | undefined): Promise<void> {
    const model = this.#modelAt(at);
    if (model === undefined || this.#results.has(at)) return;
    const result = await searchBriefly(model, this.claims, this.deadline.renewed(BRIEF_SECONDS));
    this.#results.set(at, result);
    this.#record(result, at);
  }

  /** A bug may need more processes than any counterexample has. Goes on while each search is small and passes. */
  async searchLarger(sizes: readonly Size[]): Promise<void> {
    for (const size of sizes) {
      const isCheap = [...this.#results.values()].every((each) => each.isExhaustive && each.states <= FEW_STATES);
      if (!isCheap || this.hasFalseClaim) return;
      await this.search(size);
    }
  }

  /** Also finds an initial state among more than a search can list. */
  async searchDeeply(subject: Subject, at: Size | undefined, solver: Solver): Promise<void> {
    const model = this.#modelAt(at);
    if (model === undefined) return;
    const search = new DeepSearch(model, subject === "errors" ? [] : [subject], solver);
    try {
      await search.resume(this.deadline.renewed(DEEP_SECONDS));
      this.#record(search.goals, at);
    } finally {
      search.close();
    }
  }

  remarksAt(at: Size | undefined): SmallSearch | undefined {
    const searched = this.#results.get(at)?.searched;
    const constants = integersOf(at);
    return searched && (smallSearchOf(searched, constants) ?? partialSearchOf(searched, constants));
  }

  passedBy(subject: Subject): readonly TableSearch[] {
    return [...this.#results]
      .filter(([, result]) => result.states > 0 && !result.violationOf(subject))
      .map(([at, { states, isExhaustive }]) => ({ at, states, isComplete: isExhaustive }))
      .sort((one, other) => compareSizes(one.at ?? {}, other.at ?? {}));
  }

  /** Returns the state from which the last step of a violation starts, or the one that a premise excludes. */
  stateBeforeViolation(subject: Subject, at: Size | undefined): TraceState | undefined {
    const result = this.#results.get(at);
    const isLast = subject === "errors" || isStatePremise(subject, this.problem.model);
    return result?.violationOf(subject)?.trace?.states.at(isLast ? -1 : -2);
  }

  /** If the first state of a step that breaks a row were reachable, the row would be false. */
  firstStateOf(trace: Trace, subject: Subject, at: Size | undefined): TableCell["firstState"] {
    const result = this.#results.get(at);
    if (result === undefined) return "unknown";
    if (!result.violationOf(subject)) return result.isExhaustive ? "unreachable" : "unknown";
    const list = () => reachabilityIn(present(this.#modelAt(at)), this.deadline.renewed(BRIEF_SECONDS));
    return this.#reachability.getOrInsertComputed(at, list)(trace);
  }

  #modelAt(at: Size | undefined): Model | undefined {
    const { model } = this.problem.at(at).compilation;
    return model && !hasTooManySets(model) ? model : undefined;
  }

  #record(result: Goals, at: Size | undefined): void {
    const lengthOf = (verdict?: ProofVerdict): number => verdict?.trace?.states.length ?? Number.POSITIVE_INFINITY;
    for (const subject of [...this.claims, "errors" as const]) {
      const verdict = result.violationOf(subject);
      if (verdict && lengthOf(verdict) < lengthOf(this.violations.get(subject)?.verdict))
        this.violations.set(subject, { verdict, at });
    }
  }
}

/** Lists reachable states in the interpreter, and returns the test for the first state of a trace. */
function reachabilityIn(model: Model, deadline: Deadline): (trace: Trace) => TableCell["firstState"] {
  const runner = new Runner(model);
  const byHash = new Map<number, State[]>();
  const isSeen = (state: State) => byHash.get(state.hash)?.some((other) => other.equals(state));
  const queue: (State | undefined)[] = [undefined];
  let isComplete = true;
  for (const from of queue) {
    isComplete &&= !deadline.isOver;
    if (!isComplete) break;
    for (const actor of from ? runner.actors : [undefined]) {
      const expansion = runner.expand(from, actor);
      isComplete &&= expansion.isComplete;
      for (const state of statesOf(expansion)) {
        if (isSeen(state)) continue;
        byHash.getOrInsert(state.hash, []).push(state);
        queue.push(state);
      }
    }
  }
  const otherwise = isComplete ? "unreachable" : "unknown";
  return ({ states }) => (isSeen(runner.engine.stateOf(present(states[0]).values)) ? "reachable" : otherwise);
}
