import { type FaultSubject, faultPlace } from "../base/claims.js";
import type { Engine } from "../contracts/engine.js";
import { notationOf } from "../contracts/notation.js";
import { dataFilesMember, languageMember, type Outline } from "../contracts/outline.js";
import type {
  CheckResult,
  FaultResult,
  LanguageName,
  Rising,
  Trace,
  TraceState,
  TraceStep,
} from "../contracts/result.js";
import type { Fault } from "../contracts/transition-system.js";
import { type PathState, stepTo } from "../search/path.js";
import type { During, FoundFault } from "../search/verdicts.js";

/** The most states that are described at once, if the spec reads data. The report of a rejected log shows none. */
const MAX_EAGER_STATES = 200;

/** The model of a trace by its `variables`, if it has time. The evidence for a remark does not name its variant. */
export const timedModels = new WeakMap<Trace["variables"], Outline>();

/** Describes a path for people. Each step is run again to record its events. */
export function traceOf<S>(engine: Engine<S>, path: readonly PathState<S>[]): Trace {
  if (engine.model.time) timedModels.set(engine.variables, engine.model);
  const isLazy = path.length > MAX_EAGER_STATES && dataFilesMember(engine.model).dataFiles !== undefined;
  const states = path.map((state, index) => {
    const describe = () => traceStateOf(engine, state, path[index - 1], path[index + 1]);
    return isLazy ? onDemand(describe) : describe();
  });
  return { ...languageMember(engine.model), states, variables: engine.variables };
}

/** The getters are enumerable, so a copy or a serialisation is plain data. */
function onDemand(describe: () => TraceState): TraceState {
  let known: TraceState | undefined;
  const state = (): TraceState => (known ??= describe());
  return {
    get step() {
      return state().step;
    },
    get values() {
      return state().values;
    },
    get shows() {
      return state().shows;
    },
  };
}

export function traceStateOf<S>(
  engine: Engine<S>,
  { state, branch }: PathState<S>,
  before?: PathState<S>,
  after?: PathState<S>,
): TraceState {
  return {
    step: before === undefined ? undefined : engine.describeStep(before.state, branch),
    values: engine.values(state),
    shows: engine.shows(state, after?.state),
  };
}

/** Returns the path that ends with a step. */
export function pathOfStep<S>(
  { system }: Engine<S>,
  path: readonly PathState<S>[],
  branch: number,
): readonly PathState<S>[] {
  const step = stepTo(system, path.at(-1)?.state, branch);
  if (step === undefined || !("state" in step)) throw new Error("internal error: a step that only compiled code takes");
  return [...path, { state: step.state, branch }];
}

/** Describes an error of the search, with the path to the state or step in which it occurred. */
export function faultResult<S>(
  engine: Engine<S>,
  { fault, during }: Pick<FoundFault<unknown>, "fault" | "during">,
  found: readonly PathState<S>[],
): FaultResult {
  // No report has this trace, which would cost the evaluation many times over.
  if (fault.isAtLimit && !engine.model.tla?.followsTlc)
    return { fault, ...placeOfFault(engine, during, undefined), step: undefined, trace: traceOf(engine, []) };
  const path = during.kind === "step invariant" ? pathOfStep(engine, found, during.branch) : found;
  const last = path.at(-1);
  const step =
    during.kind === "step" && last !== undefined ? engine.describeStep(last.state, during.branch) : undefined;
  const explained = during.kind === "step" && last && engine.actions?.explainFault(fault, last.state, during.branch);
  return {
    fault: explained || fault,
    ...placeOfFault(engine, during, step),
    step,
    trace: traceOf(engine, path),
  };
}

/** Describes an error outside the search. `isArbitrary`: true if the path does not begin in an initial state. */
export function faultIn<S>(
  engine: Engine<S>,
  fault: Fault,
  subject: FaultSubject,
  path: readonly PathState<S>[],
  isArbitrary = false,
): FaultResult {
  const trace = traceOf(engine, path);
  return {
    fault,
    ...faultPlace(subject),
    step: undefined,
    trace: isArbitrary ? { ...trace, arbitrary: isArbitrary } : trace,
  };
}

export function placeOfFault<S>(
  { model, invariants, reachables, stepInvariants }: Engine<S>,
  during: During,
  step: TraceStep | undefined,
): Pick<FaultResult, "during" | "subject"> {
  switch (during.kind) {
    case "init":
      return { during: "the initial values" };
    case "step":
      return { during: step === undefined ? "a step" : describeStart(step, model.language.name) };
    case "constraint":
      return faultPlace({ kind: during.kind, name: model.constraints[during.index]?.name ?? "" });
    case "end":
      return faultPlace({ kind: "done when", name: "" });
    default: {
      const claims = { invariant: invariants, reachable: reachables, "step invariant": stepInvariants }[during.kind];
      return faultPlace({ kind: during.kind, name: model.claims[claims[during.index] ?? -1]?.name ?? "" });
    }
  }
}

/** `Read(John)`, `P(2) at Li3`, `lose road[John]` */
export function describeStart(step: TraceStep, language: LanguageName | undefined): string {
  const { from } = step.written ?? step;
  return step.kind === "label" ? `${describeActor(step)} at ${from}` : describeActor(step, language);
}

/** `Read(John)`, `P(2): Li3 → Li4`, `lose road[John]` */
export function stepName(step: TraceStep): string {
  const { from, to } = step.written ?? step;
  if (step.isUnfinished) return `${describeActor(step)}: in ${from}`;
  return step.kind === "label" ? `${describeActor(step)}: ${from} → ${to}` : describeActor(step);
}

export function describeActor(
  { kind, name, arguments: values }: Pick<TraceStep, "kind" | "name" | "arguments">,
  language?: LanguageName,
): string {
  const list = values.map((value) => notationOf(language).text(value)).join(", ");
  if (kind === "lose") return list === "" ? `lose ${name}` : `lose ${name}[${list}]`;
  return list === "" ? name : `${name}(${list})`;
}

/** Returns the number of steps of a trace. A loop counts once. */
export function lengthOf({ states, loop }: Trace): number {
  return states.length - (loop?.back === undefined ? 1 : 0);
}

export function isFromLasso(trace: Trace | undefined): boolean {
  return trace?.loop !== undefined || trace?.lassoSteps !== undefined;
}

/** Returns the steps of the shortest counterexample, or a huge number. */
export function shortestFailureIn({ claims, faults }: Pick<CheckResult, "claims" | "faults">): number {
  const failures = [...claims.filter(({ status }) => status === "fails"), ...faults];
  return Math.min(Number.MAX_SAFE_INTEGER, ...failures.flatMap(({ trace }) => (trace ? lengthOf(trace) : [])));
}

export const RANDOM_RUN = "a random run";

/** Returns the `finder` of each failure, without repeats. Undefined stands for the first search. */
export function listFinders({ claims, faults, walks }: CheckResult): readonly (string | undefined)[] {
  const finders = [...claims.filter(({ status }) => status === "fails"), ...faults].map(({ finder }) => finder);
  // The saved runs of releases up to 0.12.0 have only `walks`.
  return walks && finders.length > 0 && !finders.some(Boolean) ? [RANDOM_RUN] : [...new Set(finders)];
}

/** True if a search for bugs has found one of the failures. */
export function hasFinder(result: CheckResult): boolean {
  return listFinders(result).some(Boolean);
}

/** True if the loop rises, and no round leaves a constraint. */
export function staysInside(rising: Omit<Rising, "to"> | undefined): boolean {
  return rising !== undefined && rising.leaves === undefined;
}
