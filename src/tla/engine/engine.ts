import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Counters, EndedSearch, Engine, EngineEffects, IsPassed } from "../../core/contracts/engine.js";
import { noteOn } from "../../core/contracts/note.js";
import { dataFilesMember } from "../../core/contracts/outline.js";
import { listRemarks, replaceRemarks, withRemarks } from "../../core/contracts/remark.js";
import { gapsOf } from "../../core/contracts/remarks/gap.js";
import { type CheckResult, type Explanation, listSelected } from "../../core/contracts/result.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { fromDatum, toDatum, ValueError } from "../values/index.js";
import { callsOf } from "./calls.js";
import { checkPostconditions } from "./conditions.js";
import { readsOf } from "./explain/accesses.js";
import { listingAt } from "./explain/listing.js";
import { attempt } from "./explain/parts.js";
import { explainConjuncts } from "./explain/predicate.js";
import { StepDescriber } from "./explain/steps.js";
import { findingsOf, pathDependentCall } from "./findings.js";
import { fingerprintOf } from "./fingerprint.js";
import { identified } from "./identity.js";
import { hasReadAll } from "./logs/furthest.js";
import { findRejection, remarkOnUnmatched } from "./logs/rejection.js";
import type { Machine } from "./machine.js";
import type { TlaModel } from "./model.js";
import { listGaps } from "./notes/gaps.js";
import { possibleMember } from "./possible.js";
import { type CompiledQuery, compileAlias, compileQuery } from "./query.js";
import { droppedWritesOf, restoreLastWrites } from "./registers/last-writes.js";
import { refusalAt } from "./run-time-effects.js";
import { load, type State } from "./state.js";
import { symmetryFindings, symmetryOf } from "./symmetry.js";
import { TlaSystem } from "./system.js";
import { remarkOnView } from "./views/exact-view.js";

/** A check that is stopped between its search and its postconditions. */
const UNCONCLUDED = { status: "incomplete", exact: false, cut: { kind: "interrupted" } } as const;

/** Makes the reference engine. */
export function engineOf(
  model: TlaModel,
  claims: readonly number[],
  temporal: () => TemporalSemantics<State>,
): Engine<State> {
  const { machine } = model;
  const ofKind = (kind: string) => claims.filter((claim) => present(machine.claims[claim]).kind === kind);
  const [invariants, stepInvariants] = [ofKind("invariant"), ofKind("step invariant")];
  const steps = new StepDescriber(machine);
  const queries = new Map<string, CompiledQuery>();
  const engine: Engine<State> = {
    model,
    system: new TlaSystem(machine, invariants, stepInvariants),
    invariants,
    reachables: [],
    stepInvariants,
    constants: model.constants.map(({ value }) => value),
    variables: steps.processes.variables(),
    values: ({ values }) => Array.from(values, (value) => toDatum(machine.heap, value)),
    stateOf: (values) => stateOf(machine, values),
    ids: { of: ({ values }) => values, stateOf: (values) => decodedState(machine, values) },
    shows: compileAlias(machine),
    describeStep: (state, branch) => steps.step(state, branch),
    branches: (state, isBrief) => steps.branches(state, isBrief),
    actions: {
      branches: (state) => steps.branches(state, true),
      briefBranches: (state, like) => steps.branchesLike(state, like),
      eachBlocked: (state, visit) => steps.eachBlocked(state, visit),
      explainFault: (fault, state, branch) => steps.explainFault(fault, state, branch),
      positions: (state) => steps.processes.positions(state),
    },
    listingAt: (label) => listingAt(label, model),
    calls: () => callsOf(machine, steps, (other) => engineOf({ ...model, machine: other }, claims, temporal)),
    query: (text, kind) => queries.getOrInsertComputed(`${kind} ${text}`, () => compileQuery(machine, text, kind)),
    explain: (claim, state, isPassed) => explainClaim(machine, claim, state, undefined, isPassed),
    blocked: (state) => steps.blocked(state),
    whyNoInitialState: () => steps.blockedAtStart(),
    temporal,
    symmetry: (selected = claims, choice) =>
      symmetryOf(model, selected, choice?.variableOrder, (checked) => ({
        ...engine,
        model: { ...model, machine: checked } as TlaModel,
        system: new TlaSystem(checked, invariants, stepInvariants),
        counters: countersOf(checked),
        effects: effectsOf(checked, machine),
        watch: (counters) => {
          for (const { effects } of [machine, checked]) effects.watch(counters);
        },
      })),
    counters: countersOf(machine),
    gaps: (arms) => listGaps(model, arms),
    watch: (counters) => machine.effects.watch(counters),
    effects: effectsOf(machine),
    reportSlowdowns: (listener) => {
      machine.effects.onSlowdown = listener;
    },
    setReplaying: (isOn) => {
      machine.effects.isReplaying = isOn;
    },
    conclude: (result, search, isSymmetryBroken) => {
      const findings = listRemarks("finding", result).map((each) => steps.processes.reword(each));
      const faults = result.faults.map((each) => steps.processes.explainLocals(each));
      const worded = { ...replaceRemarks("finding", result, findings), faults };
      const mustRestore = search?.numbered !== undefined && result.exact && result.status !== "fails";
      const isStopped = mustRestore && !restoreLastWrites(machine, engine, search.numbered, search.stop);
      return conclude(model, isStopped ? { ...worded, ...UNCONCLUDED } : worded, search, isSymmetryBroken);
    },
    dependsOnPath: (claim) => pathDependentCall(machine, claim) !== undefined,
    identity: () => fingerprintOf(machine),
  };
  return engine;
}

function effectsOf(searching: Machine, describing = searching): EngineEffects {
  return {
    mute: () => {
      for (const { effects } of [searching, describing]) effects.mute();
    },
    run: (counters, evaluate, refuse) => searching.effects.unmuted(counters, evaluate, refuse),
    mayDropWrites: () => droppedWritesOf(searching) !== undefined,
    refusalAt: (offset) => refusalAt(searching, offset),
  };
}

function countersOf({ transitions, evaluator }: Machine): Counters {
  return { tried: transitions.map(() => 1), evaluated: [], witnessed: [], arms: evaluator.arms.taken };
}

/** Explains a claim that is no `liveness`, in a state or on a step. */
export function explainClaim(
  machine: Machine,
  claim: number,
  state: State,
  after: State | undefined,
  isPassed?: IsPassed,
): Explanation {
  load(machine, state, after);
  const { name, conjuncts } = present(machine.claims[claim]);
  const formula = [...machine.spec.invariants, ...machine.spec.properties].find((each) => each.name === name);
  const explain = () => explainConjuncts(machine.evaluator, conjuncts, isPassed);
  return {
    ...machine.effects.failedReads.repeat(claim, after ?? state, explain),
    reads: formula && readsOf(formula.expr),
  };
}

function stateOf(machine: Machine, data: readonly Datum[]): State {
  const { spec, heap } = machine;
  const { length } = spec.variables;
  if (data.length !== length) throw new RangeError(`a state of ${spec.name} has ${length} values, not ${data.length}`);
  try {
    return decodedState(
      machine,
      Int32Array.from(data, (datum) => fromDatum(heap, datum)),
    );
  } catch (error) {
    const isOfData = error instanceof ValueError || error instanceof TypeError || error instanceof EvaluationFault;
    throw isOfData ? new RangeError(error.message) : error;
  }
}

function decodedState(machine: Machine, values: Int32Array): State {
  const state = { values, level: 1, isDecoded: true };
  load(machine, state);
  return identified(machine, state, true);
}

function conclude(
  model: TlaModel,
  result: CheckResult,
  search?: EndedSearch<State>,
  isAsymmetric?: boolean,
): CheckResult {
  const { machine, fileFindings } = model;
  const { pluscal } = model.tla;
  const { cut, dataFiles } = result;
  const { postconditions, possible, view } = machine.spec;
  // `everystep tlc` has the report and the rules of TLC.
  const mayHaveLog = search !== undefined && dataFiles !== undefined && !machine.options.staysInConstraints;
  const hasExited = mayHaveLog && cut?.kind === "exit";
  const isAtEnd = hasExited && postconditions.length > 0 && possible.length === 0;
  const isDecided = (result.exact || isAtEnd) && result.status !== "fails";
  const ofPossible = possibleMember(machine, isDecided);
  const { faults, ...verdicts } = isDecided ? checkPostconditions(machine, result, result.unexplored) : { faults: [] };
  const samples = faults.length > 0 ? [] : machine.randomCalls.remarksOnPostconditions(result);
  const ofSearch = findingsOf(machine, result);
  const ofView =
    view !== undefined && result.status !== "fails"
      ? [remarkOnView(machine, view, listSelected(result), result.exact)]
      : [];
  const ofReduction = [...symmetryFindings(machine.spec, isAsymmetric), ...ofView];
  const notes = machine.spec.notes.map((note) => noteOn("definition reads old value", note));
  const findings = [...fileFindings, ...ofSearch, ...ofReduction];
  const concluded: CheckResult = {
    ...replaceRemarks("finding", result, [...findings, ...samples, ...notes, ...model.tla.moduleRemarks]),
    status: faults.length > 0 ? "fails" : result.status,
    ...withoutUndecided(verdicts, result),
    ...ofPossible,
    faults: [...result.faults, ...faults],
    noStart: machine.behaviour && result.noStart,
    ...(pluscal && { pluscal }),
    // A postcondition may have read more.
    ...dataFilesMember(model),
  };
  const isCutOff = mayHaveLog && cut !== undefined && !hasExited && concluded.status !== "fails";
  const unmatched = isCutOff && attempt(() => remarkOnUnmatched(machine, concluded));
  if (unmatched) return withRemarks(concluded, [unmatched]);
  if (concluded.status !== "fails")
    return isAtEnd && hasReadAll(machine, search) ? { ...concluded, cut: { ...cut, isAccepted: true } } : concluded;
  const rejection =
    mayHaveLog && (cut === undefined || hasExited) && attempt(() => findRejection(machine, concluded, search));
  return rejection ? { ...concluded, rejection } : concluded;
}

/** A postcondition that is true only up to a gap gets no verdict. */
function withoutUndecided(verdicts: Pick<CheckResult, "postconditions">, { gaps }: CheckResult) {
  const { postconditions } = verdicts;
  if (postconditions === undefined || gaps === undefined) return verdicts;
  const decided = postconditions.filter(({ name, status }) => status === "fails" || gapsOf(name, gaps).length === 0);
  return { ...verdicts, postconditions: decided };
}
