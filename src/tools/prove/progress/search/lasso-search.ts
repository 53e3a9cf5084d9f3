import { interpret } from "../../../../core/interpreter/engine.js";
import { State } from "../../../../core/interpreter/semantics/frame.js";
import type { Model } from "../../../../core/language/model.js";
import { Random } from "../../../../speed/search/walk/random-walk.js";
import { omittedStates } from "../../concrete/omitted-states.js";
import { Runner, statesOf } from "../../concrete/runner.js";
import type { Deadline } from "../../deadline.js";
import type { Size } from "../../problem.js";
import type { ProofVerdict } from "../../result.js";
import { withSpansIn } from "../../verdicts.js";
import { spend } from "../../work.js";
import { checkUnbounded } from "./check-property.js";
import { FairWalks } from "./fair-walks.js";
import { describeInstance, type Instance, instanceOf, instancesAt, modelOf, type Scope } from "./instances.js";

const STATES_PER_SECOND = 200_000;
const MEBIBYTES = 512;
/** With less, a search would do little but compile. */
const LEAST_SECONDS = 0.2;
const BREADTH_SHARE = 0.5;

interface Searched {
  readonly instance: Instance;
  readonly model: Model;
  readonly runner: Runner;
  readonly walks: FairWalks;
  /** The largest budget of a breadth-first search so far. */
  seconds: number;
  isExhausted: boolean;
}

/** Searches for a fair behaviour of the spec, without its constraints, that violates a property. */
export class LassoSearch {
  readonly #searched = new Map<string, Searched | undefined>();
  readonly #random = new Random(1);

  constructor(
    private readonly scope: Scope,
    private readonly name: string,
  ) {}

  /** Searches breadth first, and then by walks. Returns the verdict `fails`, or undefined. */
  at(size: Size | undefined, deadline: Deadline): Promise<ProofVerdict | undefined> {
    return firstAmong(this.#shuffledAt(size), deadline, (instance, turn) => this.within(instance, turn));
  }

  /** Like `at`, but compiles no code. */
  walk(size: Size | undefined, deadline: Deadline): Promise<ProofVerdict | undefined> {
    return firstAmong(this.#shuffledAt(size), deadline, async (instance, turn) => this.#walkWithin(instance, turn));
  }

  /** Like `at`, for one value of the sets. */
  async within(instance: Instance, deadline: Deadline): Promise<ProofVerdict | undefined> {
    const seconds = BREADTH_SHARE * deadline.secondsLeft;
    const searched = this.#prepare(instance);
    // Each such search starts again, so it needs a much larger budget to find more.
    if (searched !== undefined && seconds > 1.5 * searched.seconds) {
      const budget = { seconds, states: Math.ceil(STATES_PER_SECOND * seconds), mebibytes: MEBIBYTES };
      const { verdict } = await checkUnbounded(searched.model, this.name, budget, deadline);
      if (verdict?.status === "fails") return this.#inScope(verdict, searched);
      searched.seconds = seconds;
      searched.isExhausted = verdict !== undefined;
    }
    return this.#walkWithin(instance, deadline);
  }

  /** Walks on from the end of the trace that refutes another claim, such as a line of the argument. */
  after(broken: ProofVerdict, deadline: Deadline): ProofVerdict | undefined {
    const { trace } = broken;
    if (!trace?.states.length || trace.arbitrary) return undefined;
    const searched = this.#prepare(instanceOf(broken, this.scope));
    const omitted = trace.omitted ? omittedStates.get(trace.states) : [];
    if (searched === undefined || omitted === undefined) return undefined;
    // Symbolic sets are the last variables.
    const { length } = searched.model.variables;
    const path = [
      ...omitted.map(({ values }) => new State(values.slice(0, length))),
      ...trace.states.map(({ values }) => searched.runner.engine.stateOf(values.slice(0, length))),
    ];
    const found = searched.walks.search([path], deadline);
    return found && this.#inScope(found, searched);
  }

  #walkWithin(instance: Instance, deadline: Deadline): ProofVerdict | undefined {
    const searched = this.#prepare(instance);
    if (searched === undefined) return undefined;
    const starts = statesOf(searched.runner.expand(undefined)).map((state) => [state]);
    const found = searched.walks.search(starts, deadline);
    return found && this.#inScope(found, searched);
  }

  /** A budget may suffice for only a few values of the sets, and the first ones are much alike. */
  #shuffledAt(size: Size | undefined): Instance[] {
    const shuffled: Instance[] = [];
    for (const each of instancesAt(size, this.scope)) shuffled.splice(this.#random.below(shuffled.length + 1), 0, each);
    return shuffled;
  }

  /** Returns undefined if nothing can be found there. */
  #prepare(instance: Instance): Searched | undefined {
    const searched = this.#searched.getOrInsertComputed(JSON.stringify(instance), () => {
      if (instance.sets.length > 0) spend("compilation", 0.5);
      const model = modelOf(instance, this.scope);
      if (model === undefined) return undefined;
      const runner = new Runner(model);
      const claim = model.claims.findIndex(({ name }) => name === this.name);
      return { instance, model, runner, walks: new FairWalks(runner, claim), seconds: 0, isExhausted: false };
    });
    return searched?.isExhausted ? undefined : searched;
  }

  /** Gives a violation its constants, the declared types of its variables, and spans in the source of the problem. */
  #inScope(found: ProofVerdict, { instance, model }: Searched): ProofVerdict {
    const trace = found.trace && { ...found.trace, variables: interpret(model, []).variables };
    const verdict = { ...found, trace, ...describeInstance(instance, this.scope) };
    return withSpansIn(this.scope.problem.model.source, verdict, model.source);
  }
}

/** Returns the first violation. Each search gets an equal share of the work that is left. */
export async function firstAmong<Place>(
  places: readonly Place[],
  deadline: Deadline,
  search: (place: Place, turn: Deadline) => Promise<ProofVerdict | undefined>,
): Promise<ProofVerdict | undefined> {
  for (const [index, place] of places.entries()) {
    if (deadline.isOver) break;
    const seconds = Math.max(LEAST_SECONDS, deadline.secondsLeft / (places.length - index));
    const found = await search(place, deadline.share(1, seconds));
    if (found !== undefined) return found;
  }
  return undefined;
}
