import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { ClaimOutline } from "../../core/contracts/outline.js";
import type { Remark } from "../../core/contracts/remark.js";
import type { Gap } from "../../core/contracts/remarks/gap.js";
import type { FaultResult } from "../../core/contracts/result.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TimeSliced, Work } from "../../core/contracts/time-slices.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";
import { announceViolation, claimOf, type Outcome } from "../../core/verdict/claim-outcome.js";
import { confirmTruth } from "../../core/verdict/confirm.js";
import { type Coverage, coverageOf, grantHolds, isGranted } from "../../core/verdict/grant-holds.js";
import { faultIn, traceOf } from "../../core/verdict/trace.js";
import { nearestWithout } from "../liveness/reachability.js";
import type { GraphWithPredicates, SearchResult } from "../outcome/search-result.js";
import { checkAbstractFairness } from "./abstract-fairness.js";
import { findFairnessProblems, hasNoFairBehaviour, unfairnessGap } from "./assumed-fairness.js";
import { ForcedBranches } from "./forced-branches.js";
import { graphClaims } from "./graph-claims.js";
import { MAY_FAIL, OrbitClaims } from "./orbit-claims.js";
import { checkProperty, findIdleFairness } from "./properties.js";
import { refinementChecks } from "./refinement.js";

/** The outcomes of claims, by index into `Outline.claims`, and the errors in evaluating them. */
export interface TemporalOutcomes {
  readonly outcomes: ReadonlyMap<number, Outcome>;
  readonly faults: readonly FaultResult[];
  readonly remarks: readonly Remark[];
  /** Those that only the graph shows. */
  readonly gaps?: readonly Gap[] | undefined;
  /** A claim whose evaluation may fail in some state of an orbit. Then the search has to visit every state. */
  readonly inconclusive?: number | undefined;
  /** What ended it early: `stop`, exhausted memory, or a disk that could not be read. */
  readonly cut: "stopped" | "memory" | "disk" | undefined;
  readonly failure?: string | undefined;
  /** Defined if a claim may hold only because fairness forces a branch. Its `find` has not yet run. */
  readonly forced?: Pick<ForcedBranches<unknown>, "find" | "failed" | "open"> | undefined;
}

const FAULTED: Outcome = { status: "undecided", reason: "its evaluation ended in an error" };

const NEARER = "A nearer state may be a counterexample, too. That depends on states";
const NEARER_OUTSIDE = `${NEARER} outside a constraint.`;
const NEARER_UNVISITED = `${NEARER} that were not visited: use --continue, without a limit.`;

/** Returns what follows the reason why a constraint leaves a claim undecided. */
function adviseOnBounds<S>(engine: Engine<S>): string {
  if (engine.mayCap?.() === false) return "";
  const capped = engine.model.language.name === "tla" ? "n' = IF n < 3 THEN n + 1 ELSE n" : "n := min(n + 1, 3)";
  const guard = "A guard would assume that the real system stops at the bound";
  return `. If no step or claim tests a counter, cap it: \`${capped}\`. ${guard}`;
}

/** Decides temporal claims. `claims` are their indices. */
export class TemporalClaims<S> implements Work {
  readonly #engine: Engine<S>;
  readonly #semantics: TemporalSemantics<S>;
  readonly #claims: readonly number[];
  /** Undefined if no claim needs the graph. */
  readonly #source: GraphWithPredicates<S> | undefined;
  /** True if the search ran out of memory while it made its states available. */
  readonly #isGraphLost: boolean;
  /** Defined for a graph of orbits. */
  readonly #orbits: OrbitClaims<S> | undefined;
  #inconclusive: number | undefined;
  readonly #outcomes = new Map<number, Outcome>();
  readonly #faults: FaultResult[] = [];
  readonly #remarks: Remark[] = [];
  readonly #search: SearchResult<S>;
  /** The claims that no fair behaviour of the graph violates. */
  readonly #unrefuted: number[] = [];
  /** The names of the claims that no behaviour violates, because none is fair. */
  readonly #vacuous: string[] = [];

  constructor(
    engine: Engine<S>,
    semantics: TemporalSemantics<S>,
    claims: readonly number[],
    stop: (() => boolean) | undefined,
    search: SearchResult<S>,
  ) {
    this.#engine = engine;
    this.#semantics = semantics;
    this.#claims = claims;
    this.#search = search;
    const onGraph = graphClaims(engine.model, claims);
    this.#source = onGraph.length === 0 ? undefined : search.buildGraph?.(onGraph, semantics, stop);
    this.#orbits = this.#source?.labels && new OrbitClaims(engine, this.#source, this.#source.labels);
    this.#isGraphLost = onGraph.length > 0 && this.#source === undefined;
  }

  get cut(): TemporalOutcomes["cut"] {
    return this.#isGraphLost ? "memory" : this.#source?.graph.cut;
  }

  get unexplored(): number {
    return this.#source?.graph.unexplored ?? 0;
  }

  advance(pieces: number): boolean {
    return this.#source?.graph.advance(pieces) ?? false;
  }

  /** Decides the claims after all states are explored. `within`: the constraints that exclude states. */
  *decide(within: readonly string[]): TimeSliced<void> {
    for (const claim of this.#claims) {
      if (!this.#outcomes.has(claim)) this.#outcomes.set(claim, yield* this.#outcomeOf(claim, within));
    }
    const isTemporal = (claim: number): boolean => ["property", "refines"].includes(this.#kind(claim) ?? "");
    const graph = this.#claims.some(isTemporal) ? this.#source?.graph : undefined;
    const fairness = this.#source?.labels ?? this.#semantics.fairness;
    if (!graph?.isComplete || this.#search.counters.states === 0 || this.#semantics.fairnessFault !== undefined) return;
    const { source } = this.#engine.model;
    const isClosed = within.length === 0 || this.#semantics.staysInConstraints === true;
    this.#remarks.push(...findIdleFairness(fairness, graph, source));
    this.#remarks.push(...(yield* findFairnessProblems(graph, isClosed, source)));
  }

  giveUp(reason: string): void {
    for (const claim of this.#claims) {
      this.#outcomes.getOrInsert(claim, { status: "undecided", reason });
    }
  }

  get results(): Omit<TemporalOutcomes, "cut"> {
    return {
      outcomes: this.#outcomes,
      faults: this.#faults,
      remarks: this.#remarks,
      ...(this.#vacuous.length > 0 && { gaps: [unfairnessGap(this.#vacuous)] }),
      inconclusive: this.#inconclusive,
    };
  }

  get forced(): TemporalOutcomes["forced"] {
    const [engine, semantics, search] = [this.#engine, this.#semantics, this.#search];
    const { arms = [] } = search.evaluations ?? engine.counters;
    if (this.#unrefuted.length === 0 || !semantics.choices?.hasStuttered(arms)) return undefined;
    return new ForcedBranches({ ...present(this.#source), engine, semantics, search }, this.#unrefuted);
  }

  /** The results that more states cannot change: violations and errors. Undefined if there are none. */
  get refutation(): TemporalOutcomes | undefined {
    const outcomes = new Map([...this.#outcomes].filter(([, each]) => each.status === "fails" || each === FAULTED));
    const inconclusive = outcomes.size === 0 ? this.#inconclusive : undefined;
    if (outcomes.size === 0 && inconclusive === undefined) return undefined;
    return { outcomes, faults: this.#faults, remarks: [], inconclusive, cut: undefined };
  }

  #kind(claim: number): ClaimOutline["kind"] | undefined {
    return this.#engine.model.claims[claim]?.kind;
  }

  /** Returns why the graph cannot be trusted, if it cannot. */
  #doubt(): string | undefined {
    const graph = this.#source?.graph;
    const { end, states, outside } = this.#search.counters;
    if (!graph?.isComplete || end !== "exhausted" || graph.states === states + outside) return this.#semantics.doubt;
    return `its graph has ${graph.states} states, but the search has found ${states + outside}`;
  }

  *#outcomeOf(claim: number, within: readonly string[]): TimeSliced<Outcome> {
    const reason = this.#doubt();
    if (reason !== undefined) return { status: "undecided", reason };
    switch (this.#kind(claim)) {
      case "always possible":
        return (yield* this.#checkAlwaysPossible(claim, within)) ?? this.#pass(claim, "states");
      case "refines":
      case "step refines":
        return yield* this.#checkRefinement(claim);
      case "property":
        return (yield* this.#checkProperty(claim)) ?? (yield* this.#passOnBehaviours(claim));
      default:
        return { status: "not checked yet", reason: "it is not a temporal claim" };
    }
  }

  *#checkRefinement(claim: number): TimeSliced<Outcome> {
    const [check] = refinementChecks(this.#engine, [claim]);
    if (check === undefined) return { status: "not checked yet", reason: "the refined spec is not available" };
    const assumed = check.mapping.falseAssumption;
    if (assumed !== undefined)
      return { status: "undecided", reason: `it assumes \`${assumed}\`, which is not true for these constants` };
    if (!check.isFair) return this.#pass(claim, "states");
    const fault = this.#faultOfFairness(claim);
    if (fault !== undefined) return fault;
    const { graph } = present(this.#source);
    const mapped = this.#search.abstractSteps?.(check.mapping.spec);
    const found = yield* this.#orbits?.checkAbstractFairness(check, mapped) ??
      checkAbstractFairness(check, this.#engine, graph, this.#semantics, mapped);
    return found === MAY_FAIL ? this.#addInconclusive(claim) : (found ?? (yield* this.#passOnBehaviours(claim)));
  }

  /** Reports an error in a fairness declaration. One in its `when` is found while the graph is built. */
  #faultOfFairness(claim: number): Outcome | undefined {
    const found = this.#semantics.fairnessFault;
    if (found === undefined || this.#orbits !== undefined) return undefined;
    const { graph } = present(this.#source);
    if (found.state === undefined) return this.#addFault(claim, found.fault, graph.path(0));
    let state = graph.findState?.(found.state) ?? 0;
    while (state < graph.states && !this.#engine.system.equals(graph.state(state), found.state)) state++;
    return this.#addFault(claim, found.fault, graph.path(state));
  }

  *#checkProperty(claim: number): TimeSliced<Outcome | undefined> {
    const fault = this.#faultOfFairness(claim);
    if (fault !== undefined) return fault;
    const { graph, predicates } = present(this.#source);
    const found = yield* this.#orbits?.checkProperty(claim, this.#semantics.property(claim)) ??
      checkProperty(claim, this.#engine, this.#semantics, graph, predicates);
    if (found === MAY_FAIL) return this.#addInconclusive(claim);
    if ("status" in found) return found;
    if ("remarks" in found) {
      this.#remarks.push(...found.remarks);
      return undefined;
    }
    return this.#addFault(claim, found.fault, found.path);
  }

  /** If constraints exclude states, the claim is undecided: a behaviour outside them could violate it. */
  *#passOnBehaviours(claim: number): TimeSliced<Outcome> {
    this.#unrefuted.push(claim);
    // `everystep tlc` has the rules of TLC.
    if (this.#semantics.staysInConstraints) return this.#pass(claim, "states");
    const outcome = this.#pass(claim, "behaviours");
    if (isGranted(outcome) && (yield* hasNoFairBehaviour(present(this.#source).graph))) {
      const { name } = claimOf(claim, this.#engine.model);
      this.#vacuous.push(name);
      return this.#pass(claim, "behaviours", [unfairnessGap([name])]);
    }
    if (isGranted(outcome) || !isGranted(this.#pass(claim, "states"))) return outcome;
    const { chosen, claims } = this.#engine.model;
    const advice = chosen?.proofs?.some((each) => each.claim === claims[claim]?.name)
      ? ". The model expects a proof of it: use `prove`"
      : adviseOnBounds(this.#engine);
    return { ...outcome, reason: `${outcome.reason}${advice}` };
  }

  #pass(claim: number, of: Coverage["of"], ofGraph: readonly Gap[] = []): Outcome {
    const searched = coverageOf(this.#engine, this.#search, claimOf(claim, this.#engine.model).name);
    const hasWholeGraph = this.cut === undefined && this.#source?.graph.isComplete !== false;
    const gaps = [...searched.gaps, ...ofGraph];
    return grantHolds({ ...searched, of, gaps, isComplete: searched.isComplete && hasWholeGraph });
  }

  *#checkAlwaysPossible(claim: number, within: readonly string[]): TimeSliced<Outcome | undefined> {
    let fault: { readonly fault: Fault; readonly state: number } | undefined;
    const { graph, predicates } = present(this.#source);
    const found = yield* nearestWithout(graph, (number) => {
      const value = predicates.holdsIn(claim, number);
      if (typeof value !== "boolean") fault ??= { fault: value, state: number };
      return value === true;
    });
    if (fault !== undefined) return this.#addFault(claim, fault.fault, graph.path(fault.state));
    if (found === undefined) return undefined;
    if (found.reach === "open") {
      const open = "some states could only reach it through states";
      if (!graph.isComplete) return { status: "undecided", reason: `${open} that were not visited` };
      const advice = adviseOnBounds(this.#engine);
      return { status: "undecided", reason: `${open} outside ${within.join(" and ")}${advice}` };
    }
    announceViolation(this.#engine, claim);
    const path = (this.#orbits ?? graph).path(found.state);
    const { state } = present(path.at(-1));
    confirmTruth(false, this.#semantics.holdsIn(claim, state), "the violation of an `always possible`");
    const why = this.#engine.temporal().explain(claim, state, undefined);
    const isNearest = found.nearestOpen === undefined || graph.path(found.nearestOpen).length >= path.length;
    const reason = isNearest ? undefined : graph.isComplete ? NEARER_OUTSIDE : NEARER_UNVISITED;
    return { status: "fails", trace: traceOf(this.#engine, path), why, reason };
  }

  #addInconclusive(claim: number): Outcome {
    this.#inconclusive ??= claim;
    return { status: "undecided", reason: "its evaluation may end in an error" };
  }

  #addFault(claim: number, fault: Fault, path: readonly PathState<S>[]): Outcome {
    if (this.#orbits !== undefined) return this.#addInconclusive(claim);
    this.#faults.push(faultIn(this.#engine, fault, claimOf(claim, this.#engine.model), path));
    return FAULTED;
  }
}
