import { present } from "../core/base/present.js";
import type { Engine } from "../core/contracts/engine.js";
import { findingOn } from "../core/contracts/finding.js";
import { FEW_ORDERS } from "../core/contracts/history.js";
import { dataFilesMember, languageMember, type Outline } from "../core/contracts/outline.js";
import type { Remark } from "../core/contracts/remark.js";
import type { Searched } from "../core/contracts/remarks/doubt.js";
import type { Gap } from "../core/contracts/remarks/gap.js";
import { type CheckResult, type ClaimResult, type FaultResult, listSelected } from "../core/contracts/result.js";
import type { PathState } from "../core/search/path.js";
import { claimResults } from "../core/verdict/claim-outcome.js";
import { pathToFault } from "../core/verdict/confirm.js";
import { coverageOf, gapsOfSearch, statusOf } from "../core/verdict/grant-holds.js";
import { faultResult, traceOf } from "../core/verdict/trace.js";
import { withDoubtsOnSearch } from "./ask-doubts.js";
import { withAssumed } from "./outcome/assumed.js";
import type { SearchResult } from "./outcome/search-result.js";
import type { FailureChoices } from "./point-of-no-return.js";
import type { DecidedCheck } from "./running/plan.js";

export function buildResult<S>(check: DecidedCheck<S>, choices: FailureChoices): CheckResult {
  const { engine, searchResult: search, outcomes: temporal } = check;
  const seconds = check.clock.totalSeconds();
  const { verdicts } = search;
  const { states, initial, steps, depth, outside, unexplored } = search.counters;
  const claims = claimResults(engine, search, check.selected, temporal.outcomes).map((claim, at) => {
    const choicesHere = choices.claims.get(at === 0 ? "deadlock" : at - 1);
    return choicesHere === undefined ? claim : { ...claim, choices: choicesHere };
  });
  const path = (id: number | undefined): readonly PathState<S>[] => (id === undefined ? [] : search.path(id));
  const ofSearch = gapsOfSearch(engine, search, listSelected({ claims }));
  const gaps = listOpenGaps([...ofSearch, ...(temporal.gaps ?? [])], claims, engine.model);
  const hasFailed = verdicts.hasFailed || temporal.faults.length > 0;
  const result: CheckResult = {
    ...headOf(engine),
    status: statusOf(claims, hasFailed, { ...coverageOf(engine, search), gaps }),
    exact: search.counters.end === "exhausted",
    counts: { states, initial, steps, depth, outside },
    cut: check.cut,
    ...(gaps.length > 0 && { gaps }),
    ...(isCutAmongInitial(search) && { isCutAmongInitial: true }),
    unexplored,
    seconds,
    noStart: hasNoInitialState(search) ? engine.whyNoInitialState() : undefined,
    claims,
    faults: [
      ...describeFaults(engine, search).map((fault, at) => {
        const choicesHere = choices.faults[at];
        return choicesHere === undefined ? fault : { ...fault, choices: choicesHere };
      }),
      ...temporal.faults,
    ],
    remarks: findCuts(engine, search),
    constraints: engine.model.constraints.flatMap(({ name, bound }, index) => {
      const { outside: count = 0, example } = verdicts.constraints[index] ?? {};
      if (count === 0) return [];
      // No report shows these. The interpreter would need much memory for a state with many orders.
      const trace = check.role.isVariant || name === FEW_ORDERS ? undefined : traceOf(engine, path(example));
      return [{ name, outside: count, example: trace, ...(bound !== undefined && { bound }) }];
    }),
    engine: check.engineUsed,
    spilled: search.spilled ?? 0,
    symmetry: check.plan.reduction.describe(check.search),
    standstill: search.counters.standstill,
  };
  const searched = searchedBy(check);
  return withAssumed(withDoubtsOnSearch(result, searched), engine, searched.counters.arms ?? []);
}

/** Leaves out the gaps whose claims have failed, or are not selected. */
function listOpenGaps(all: readonly Gap[], claims: readonly ClaimResult[], model: Outline): readonly Gap[] {
  const undecided = claims.filter(({ status }) => status === "undecided").map(({ name }) => name);
  const open = [...undecided, ...(model.tla?.postconditions ?? [])];
  return all.filter((gap) => gap.claims?.some((name) => open.includes(name)) ?? true);
}

export function describeFaults<S>(engine: Engine<S>, search: SearchResult<S>): FaultResult[] {
  return search.verdicts.faults.map((found) => faultResult(engine, found, pathToFault(engine.system, search, found)));
}

function searchedBy<S>({ request, engine, searchResult: search, outcomes, unforced }: DecidedCheck<S>): Searched {
  const { model, invariants, reachables, stepInvariants } = engine;
  const { violations, witnesses, violatingSteps, faults } = search.verdicts;
  return {
    model,
    original: model.reduction?.original ?? model,
    engine,
    hasNamedClaims: request.claims !== undefined,
    hasErrors: faults.length > 0,
    taken: search.taken,
    changed: search.changed,
    counters: search.evaluations ?? engine.counters,
    orderDependentSites: search.orderDependentSites,
    undecided: new Set([
      ...invariants.filter((_, index) => violations[index] === undefined),
      ...reachables.filter((_, index) => witnesses[index] === undefined),
      ...stepInvariants.filter((_, index) => violatingSteps[index] === undefined),
    ]),
    ofGraph: outcomes.remarks,
    unforced,
  };
}

function findCuts<S>({ model }: Engine<S>, search: SearchResult<S>): Remark[] {
  return model.constraints.flatMap(({ name, span }, index): Remark[] => {
    const outside = search.verdicts.constraints[index]?.outside ?? 0;
    const maxPending = model.claims.find((claim) => claim.span.start === span.start)?.linearizable?.maxPending;
    return outside === 0 ? [] : [findingOn("cut off by a constraint", { name, outside, maxPending, span })];
  });
}

function isCutAmongInitial<S>({ counters: { end, states, hasAllInitialStates } }: SearchResult<S>): boolean {
  return (end === "stopped" || end === "memory") && states > 0 && !hasAllInitialStates;
}

function hasNoInitialState<S>({ counters: { end, states, outside }, verdicts }: SearchResult<S>): boolean {
  return end === "exhausted" && states + outside === 0 && verdicts.faults.length === 0;
}

/** Returns the members of a result that identify the model. */
export function headOf<S>({ model, constants }: Engine<S>) {
  const derivedConstants = model.constants.flatMap(({ name, isDerived }) => (isDerived ? name : []));
  return {
    ...languageMember(model),
    spec: model.name,
    file: model.source.name,
    ...dataFilesMember(model),
    ...(model.tla?.defaultConfig && { defaultConfig: model.tla.defaultConfig }),
    // A model that consists of constants from outside has no name.
    model: model.chosen?.name || undefined,
    constants: model.constants.map(({ name }, index) => ({ name, value: present(constants[index]) })),
    ...(derivedConstants.length > 0 && { derivedConstants }),
  };
}
