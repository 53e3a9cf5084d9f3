import { present } from "../core/base/present.js";
import { unlessThrown } from "../core/base/unless-thrown.js";
import type { Counters, Engine, EngineFactory, Symmetry } from "../core/contracts/engine.js";
import { choiceOf, type RepresentativeChoice } from "../core/contracts/language/representative-choice.js";
import { type ClaimOutline, excerptOf } from "../core/contracts/outline.js";
import { Permutations } from "../core/contracts/permutations.js";
import type { SymmetryUsed } from "../core/contracts/reduction.js";
import { type RefinedSpec, type TemporalSemantics, TooManyCases } from "../core/contracts/temporal.js";
import {
  EvaluationFault,
  type Fault,
  type TransitionSystem,
  type Truth,
  visitBranches,
} from "../core/contracts/transition-system.js";
import { type PathState, stepTo } from "../core/search/path.js";
import type { FoundFault, Verdicts } from "../core/search/verdicts.js";
import { claimOf } from "../core/verdict/claim-outcome.js";
import { findStep, OrbitMismatch, OrbitSystem, unpermuted } from "../speed/search/orbit-system.js";
import type { SymmetryNote } from "../speed/search/packed/checkpoint.js";
import type { CheckOptions } from "./options.js";
import { isFinished, type SearchResult } from "./outcome/search-result.js";
import { propertyOrbits } from "./temporal/orbit-claims.js";
import { findAsymmetry } from "./verify-symmetry.js";

/*
 * Searches one state of each orbit (speed/symmetry/orbits.ts), if that is sufficient. A predicate of single states has
 * the same value in all states of an orbit. A step is checked before its successor is permuted. Claims about behaviours
 * follow members along the steps (temporal/orbit-claims.ts). Inductive steps are counted from type-correct states, so a
 * check of one visits every state.
 *
 * Everything that a search finds is reported with a trace of the spec itself. The trace follows the orbits that the
 * search visited, and the finding is confirmed in its last state.
 *
 * If an error may depend on the order of symmetric values, the eager model (speed/symmetry/eager-evaluation.ts) is
 * searched. As soon as that has an error, all states are searched with the original model.
 */

export interface Reduction<S> {
  readonly engine: Engine<S>;
  /** True if its states stand for orbits. */
  readonly isReduced: boolean;
  /** Returns how the search used symmetry, for the result. */
  describe(search?: SearchResult<S>): SymmetryUsed | undefined;
  /** See `BreadthOptions`. */
  readonly isDecidedByLevel: boolean;
  readonly symmetryNote: SymmetryNote;
  /** True if the checkpoint has wrong representatives, so that the search has to start again. */
  readonly isRestarted?: boolean;
  /** True if an earlier search has shown that the spec is not symmetric. */
  readonly isBroken?: boolean;
  /** Returns how to search again; undefined if the results count. `inconclusive`: see `TemporalOutcomes`. */
  retryAfter(search: SearchResult<S>, inconclusive?: number): Reduction<S> | undefined;
  /** Tests the symmetry on states of a search that has ended. Returns how to search again if the test fails. */
  verify(search: SearchResult<S>): Reduction<S> | undefined;
  /** Translates the results of the search to states of the spec itself. */
  resultFor(search: SearchResult<S>): SearchResult<S>;
}

export function reductionOf<S>(
  make: EngineFactory<S>,
  engine: Engine<S>,
  selected: readonly number[],
  wanted: ReductionOptions,
): Reduction<S> {
  const saved = wanted.from?.head;
  const symmetry = engine.symmetry(selected, saved === undefined ? wanted.representatives : choiceOf(saved));
  if (symmetry === undefined) return unreduced(engine, () => undefined);
  const [types, { permutations, labellingLimit, variableOrder }] = [symmetry.types.map(({ name }) => name), symmetry];
  const all = (why: string): Reduction<S> => unreduced(engine, () => ({ types, permutations, unreduced: why }));
  const afterError = (text: string): Reduction<S> =>
    unreduced(engine, (search) => ({ types, permutations, unreduced: describeError(text, present(search)) }), text);
  const why = whyUnreduced(engine, selected, wanted, symmetry);
  if (why !== undefined) return all(why);
  if (saved?.after !== undefined) return afterError(saved.after);
  const isOld = saved !== undefined && saved.reduced === undefined;
  const isOldSearchReduced = (): boolean =>
    !selected.some((claim) => isAboutSteps(claimOf(claim, engine.model))) && symmetry.isReducedInFirstRelease();
  if (saved !== undefined && !(saved.reduced ?? isOldSearchReduced()))
    return all("because the checkpoint contains all states");
  const isRestarted = isOld && symmetry.hasOtherRepresentativesInFirstRelease?.() === true;
  const eager = isOld && !isRestarted ? undefined : symmetry.eager;
  const searched = eager ?? engine;
  const verified = new WeakSet<SearchResult<S>>();
  const reduction: Reduction<S> = {
    engine: { ...searched, system: new OrbitSystem(searched.system, symmetry.representative), reducedBy: symmetry },
    isReduced: true,
    isRestarted,
    describe: () => ({ types, permutations, unreduced: undefined }),
    isDecidedByLevel: eager !== undefined,
    symmetryNote: {
      reduced: true,
      ...(labellingLimit !== undefined && { labellingLimit }),
      ...(variableOrder && { variableOrder }),
    },
    retryAfter: ({ verdicts }, inconclusive) => {
      if (inconclusive !== undefined) return all(mayFailText(claimOf(inconclusive, engine.model)));
      const found = verdicts.faults.find(({ during }) => eager !== undefined || during.kind === "step invariant");
      return found && afterError(excerptOf(found.fault.span, engine.model));
    },
    verify: (search) => {
      // A search that was stopped has to end soon, and nothing holds in it.
      if (search.counters.end !== "violation" && !isFinished(search)) return undefined;
      // Another engine, so that its evaluations do not count for the findings.
      const found = findAsymmetry(make(searched.model, []), symmetry, selected, search);
      if (found !== undefined) return all(`because ${found} distinguishes the values in a state that was tested`);
      verified.add(search);
      return undefined;
    },
    resultFor: (search) => new OrbitSearchResult(search, engine, symmetry, searched.counters, verified.has(search)),
  };
  const { asymmetryOf } = symmetry;
  if (asymmetryOf === undefined) return reduction;
  const brokenBy = (cause: string) => ({ ...all(`because ${cause}, which breaks the symmetry`), isBroken: true });
  return {
    ...reduction,
    isDecidedByLevel: false,
    retryAfter: ({ verdicts: { faults } }) => {
      for (const { fault } of faults) {
        const cause = asymmetryOf(fault);
        if (cause !== undefined) return fault.kind === "assert" ? brokenBy(cause) : afterError(cause);
      }
      const found = faults.find(({ during }) => during.kind === "step invariant");
      return found && afterError(excerptOf(found.fault.span, engine.model));
    },
    // A state is verified after its successors are found, so a search can end at a successor that no real state has.
    verify: (search) => {
      verified.add(search);
      const confirmed = unlessThrown([OrbitMismatch], () => reduction.resultFor(search));
      if (confirmed !== undefined) return undefined;
      // The real state may have the values of a quantifier in another order.
      const [found] = search.verdicts.faults;
      if (found !== undefined) return afterError(excerptOf(found.fault.span, engine.model));
      return brokenBy("a trace up to symmetry is no trace of the spec");
    },
  };
}

/** Searches every state. `after`: the text in which a search of orbits found an error, if that is the reason. */
function unreduced<S>(engine: Engine<S>, used: Reduction<S>["describe"], after?: string): Reduction<S> {
  return {
    engine,
    isReduced: false,
    describe: used,
    isDecidedByLevel: false,
    symmetryNote: { reduced: false, after },
    retryAfter: () => undefined,
    verify: () => undefined,
    resultFor: (search) => search,
  };
}

/** Returns the reason why every state was visited after a search of orbits found an error, as a clause. */
function describeError<S>(text: string, { counters: { end }, verdicts }: SearchResult<S>): string {
  if (end !== "exhausted" || verdicts.faults.length > 0) return `because \`${text}\` has an error`;
  const advice = "rule them out before it, with `and`, `=>` or `if`";
  return `because \`${text}\` is an error for values that no state has (${advice})`;
}

export interface ReductionOptions extends Pick<CheckOptions, "symmetry" | "induct" | "from"> {
  /** That of the store of a cluster. */
  readonly representatives?: RepresentativeChoice | undefined;
}

/** The reason given if the caller disabled the reduction. */
export const DISABLED = "because it was disabled";

/** Returns the reason not to reduce the search, as a clause. */
export function whyUnreduced<S>(
  engine: Engine<S>,
  selected: readonly number[],
  wanted: ReductionOptions,
  { obstacle, eager, types }: Symmetry<S>,
): string | undefined {
  if (wanted.induct !== undefined) return "because the inductive step is checked";
  const claims = selected.map((claim) => claimOf(claim, engine.model));
  const inductive = claims.find(({ kind }) => kind === "inductive invariant");
  if (inductive !== undefined) return `because the inductive step of ${inductive.name} is checked`;
  if (obstacle !== undefined) return `because ${obstacle}`;
  const [why] = selected.flatMap((claim) => obstacleInProperty(claim, eager ?? engine, new Permutations(types)) ?? []);
  return why ?? (wanted.symmetry === false ? DISABLED : undefined);
}

function obstacleInProperty<S>(index: number, engine: Engine<S>, permutations: Permutations): string | undefined {
  const claim = claimOf(index, engine.model);
  if (claim.kind !== "property") return undefined;
  try {
    if (propertyOrbits(engine.temporal().property(index), permutations) !== undefined) return undefined;
  } catch (error) {
    if (error instanceof EvaluationFault) return mayFailText(claim);
    if (!(error instanceof TooManyCases)) throw error;
  }
  return `because ${claim.name} is about too many symmetric values at once`;
}

function mayFailText({ name }: ClaimOutline): string {
  return `because the evaluation of ${name} may end in an error`;
}

/** True for claims about steps and behaviours. For these, everystep 0.1.0 visited every state. */
export function isAboutSteps({ kind }: { readonly kind: string }): boolean {
  return ["step invariant", "property", "always possible", "refines", "step refines"].includes(kind);
}

class OrbitSearchResult<S> implements SearchResult<S> {
  readonly #search: SearchResult<S>;
  readonly #system: TransitionSystem<S>;
  readonly symmetry: Symmetry<S>;
  readonly #paths = new Map<number, readonly PathState<S>[]>();
  readonly verdicts: Verdicts<S, number>;
  readonly evaluations: Counters;

  constructor(
    search: SearchResult<S>,
    { system }: Engine<S>,
    symmetry: Symmetry<S>,
    counted: Counters,
    readonly isSymmetryVerified: boolean,
  ) {
    this.#search = search;
    this.evaluations = search.evaluations ?? counted;
    this.#system = system;
    this.symmetry = symmetry;
    const { verdicts } = search;
    verdicts.violations.forEach((number, index) => {
      this.#verify(number, (state) => system.invariant(index, state) === false);
    });
    verdicts.witnesses.forEach((number, index) => {
      this.#verify(number, (state) => system.reachable(index, state) === true);
    });
    verdicts.constraints.forEach(({ example }, index) => {
      this.#verify(example, (state) => system.constraint(index, state) !== true);
    });
    this.#verify(verdicts.deadlock, (state) =>
      system.hasCrashes ? system.mayTerminate(state) === false : stepTo(system, state, 0) === undefined,
    );
    this.verdicts = verdicts.mapFaults((found) => this.#translateFault(found));
    for (const [index, found] of verdicts.violatingSteps.entries()) {
      if (found === undefined) continue;
      const { state } = present(this.path(found.from).at(-1));
      const step = findStep(system, state, (next) => system.stepInvariant(index, state, next) === false);
      if (step === undefined) throw orbitMismatch();
      this.verdicts.violatingSteps[index] = { from: found.from, branch: step.branch };
    }
  }

  get counters() {
    return this.#search.counters;
  }

  get taken() {
    return this.#search.taken;
  }

  get changed() {
    return this.#search.changed;
  }

  get spilled() {
    return this.#search.spilled ?? 0;
  }

  get effort() {
    return this.#search.effort;
  }

  get withoutGraph() {
    return this.#search.withoutGraph;
  }

  get isPlain() {
    return this.#search.isPlain;
  }

  get isInterpreted() {
    return this.#search.isInterpreted;
  }

  get refinedSteps() {
    return this.#search.refinedSteps;
  }

  buildGraph(claims: readonly number[], semantics: TemporalSemantics<S>, stop: (() => boolean) | undefined) {
    return this.#search.buildGraph?.(claims, semantics, stop);
  }

  abstractSteps(refined: RefinedSpec) {
    return this.#search.abstractSteps?.(refined);
  }

  sample(isByNumber?: boolean) {
    return this.#search.sample(isByNumber);
  }

  get orderDependentSites() {
    return this.symmetry.orderDependentSites;
  }

  path(number: number): readonly PathState<S>[] {
    const { representative } = this.symmetry;
    return this.#paths.getOrInsertComputed(number, () =>
      unpermuted(this.#system, representative, this.#search.path(number)),
    );
  }

  /** Confirms that what was found in a representative also holds in the real state that is reported for it. */
  #verify(number: number | undefined, isConfirmed: (state: S) => boolean): void {
    if (number === undefined) return;
    const last = this.path(number).at(-1);
    if (last === undefined || !isConfirmed(last.state)) throw orbitMismatch();
  }

  #translateFault(found: FoundFault<number>): FoundFault<number> {
    const { during, where } = found;
    const state = where === undefined ? undefined : this.path(where).at(-1)?.state;
    if (state === undefined) return found;
    switch (during.kind) {
      case "init":
      case "step invariant":
        return found;
      case "step":
        return { ...found, ...this.#failingStep(state, found.fault, during) };
      case "end":
        return { ...found, fault: requireFault(this.#system.mayTerminate(state)) };
      default:
        return { ...found, fault: requireFault(this.#system[during.kind](during.index, state)) };
    }
  }

  /** Finds the first branch of the transition that fails at the same place, or else anywhere. */
  #failingStep(
    state: S,
    { span }: Fault,
    during: Extract<FoundFault<number>["during"], { kind: "step" }>,
  ): Pick<FoundFault<number>, "fault" | "during"> {
    let found: Pick<FoundFault<number>, "fault" | "during"> | undefined;
    const onFault = (fault: Fault, branch: number, transition: number): boolean => {
      const isIt = transition === during.transition && fault.span.start === span.start && fault.span.end === span.end;
      if (isIt || (transition === during.transition && found === undefined))
        found = { fault, during: { ...during, branch } };
      return !isIt;
    };
    visitBranches(this.#system, state, () => true, onFault);
    if (found === undefined) throw orbitMismatch();
    return found;
  }
}

function requireFault(value: Truth): Fault {
  if (typeof value === "boolean") throw orbitMismatch();
  return value;
}

function orbitMismatch(): Error {
  return new OrbitMismatch("internal error: states that are alike up to symmetry differ in what is true of them");
}
