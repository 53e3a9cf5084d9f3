import { RefinementCheck } from "../../../check/temporal/refinement.js";
import { present } from "../../../core/base/present.js";
import type { CheckResult, FaultResult, Trace } from "../../../core/contracts/result.js";
import { type Fault, visitBranches } from "../../../core/contracts/transition-system.js";
import { interpret } from "../../../core/interpreter/engine.js";
import { State } from "../../../core/interpreter/semantics/frame.js";
import { withinWork } from "../../../core/interpreter/semantics/work.js";
import type { Model } from "../../../core/language/model.js";
import type { PathState } from "../../../core/search/path.js";
import { faultIn, faultResult, traceOf } from "../../../core/verdict/trace.js";
import { omittedStates } from "../concrete/omitted-states.js";
import type { Runner } from "../concrete/runner.js";
import type { ProofVerdict } from "../result.js";

/* Every verdict `fails` is made here, from states that the interpreter reaches one after another. */

/** An index into `Model.claims`, or the claim that no step ends in an error. */
export type Goal = number | "errors";

export function claimsAmong(goals: readonly Goal[]): number[] {
  return goals.filter((goal) => goal !== "errors");
}

type Path = readonly PathState<State>[];

/** If the values of a trace would have more characters as JSON, only its last states are described. */
const MAX_TRACE_SIZE = 3_000_000;
const LAST_STATES = 100;
const MAX_STEP_WORK = 50_000_000;

/** The goals of a search, and the counterexamples so far. */
export class Goals {
  /** By index into `Model.claims`. Each verdict is `fails`. */
  readonly claims = new Map<number, ProofVerdict>();
  errors: ProofVerdict | undefined;
  /** True if a search has visited all states, so that no other one can find more. */
  isExhaustive = false;
  /** The number of states of the latest breadth-first search. */
  states = 0;
  /** The result of that search. */
  searched: CheckResult | undefined;
  /** The claims without a counterexample. */
  open: readonly number[];
  /** If it is set, a search offers each path as it is, and leaves here the task that offers a shorter one. */
  shortenings: Map<Goal, () => void> | undefined;

  constructor(
    readonly model: Model,
    claims: readonly number[],
  ) {
    this.open = claims;
  }

  get isSettled(): boolean {
    return this.isExhaustive || this.errors !== undefined || (this.open.length === 0 && this.claims.size > 0);
  }

  violationOf(goal: Goal): ProofVerdict | undefined {
    return goal === "errors" ? this.errors : this.claims.get(goal);
  }

  /** Records a counterexample, if the interpreter confirms it. Returns true if it does. */
  offer(goal: Goal, states: readonly State[], runner: Runner): boolean {
    const path = pathThrough(states, runner);
    if (path === undefined) return false;
    const size = path.length > LAST_STATES ? JSON.stringify(runner.engine.values(present(states.at(-1)))).length : 0;
    const shown = size * path.length > MAX_TRACE_SIZE ? path.slice(-LAST_STATES) : path;
    const found = goal === "errors" ? describeError(shown, runner) : describeViolation(goal, shown, runner);
    if (found === undefined) return false;
    const omitted = path.length - shown.length;
    const { variables } = interpret(this.model, []);
    const trace = { ...found.trace, variables, ...(omitted > 0 && { omitted }) };
    if (omitted > 0) omittedStates.set(trace.states, states.slice(0, omitted));
    const verdict: ProofVerdict = { ...found, status: "fails", trace, fault: found.fault && { ...found.fault, trace } };
    if (goal === "errors") this.errors = verdict;
    else this.claims.set(goal, verdict);
    this.open = this.open.filter((claim) => claim !== goal);
    return true;
  }
}

function pathThrough(states: readonly State[], runner: Runner): Path | undefined {
  const path: PathState<State>[] = [];
  for (const state of states) {
    const found = findBranch(runner, path.at(-1)?.state, (end) =>
      end instanceof State && end.equals(state) ? end : undefined,
    );
    if (found === undefined) return undefined;
    path.push({ state: found.end, branch: found.branch });
  }
  return path;
}

function findBranch<End>(runner: Runner, from: State | undefined, select: (end: State | Fault) => End | undefined) {
  const { system } = runner.engine;
  let found: { readonly end: End; readonly branch: number; readonly transition: number } | undefined;
  const visit = (result: State | Fault, branch: number, transition: number): boolean => {
    const end = select(result);
    if (end !== undefined) found = { end, branch, transition };
    return found === undefined && branch + 1 < MAX_STEP_WORK / 10;
  };
  withinWork(MAX_STEP_WORK, () => visitBranches(system, from, visit, visit));
  return found;
}

type Description = Pick<ProofVerdict, "why" | "fault" | "reason"> & { readonly trace: Trace };

function ofFault(fault: FaultResult): Description {
  return { fault, trace: fault.trace };
}

function describeError(path: Path, runner: Runner): Description | undefined {
  const from = path.at(-1)?.state;
  const found = findBranch(runner, from, (end) =>
    end instanceof State || runner.isLimitOfEngine(end) ? undefined : end,
  );
  if (found === undefined) return undefined;
  const during = from === undefined ? ({ kind: "init" } as const) : ({ ...found, kind: "step" } as const);
  return ofFault(faultResult(runner.engine, { fault: found.end, during }, path));
}

function describeViolation(claim: number, path: Path, runner: Runner): Description | undefined {
  const { engine } = runner;
  const { kind, name, predicate } = present(runner.model.claims[claim]);
  const [before, last] = [path.at(-2)?.state, path.at(-1)?.state];
  const truth = last && runner.truthOf(claim, before, last);
  if (last === undefined || truth === undefined || truth === true) return undefined;
  if (predicate === undefined) {
    const outcome = new RefinementCheck(claim, engine, present(runner.mappingOf(claim))).explain(path);
    if ("status" in outcome) return { trace: present(outcome.trace), reason: outcome.reason };
  }
  if (truth !== false) return ofFault(faultIn(engine, truth, { kind, name }, path));
  const isOfStep = kind === "step invariant";
  const why = isOfStep ? engine.temporal().explain(claim, present(before), last) : engine.explain(claim, last);
  return { trace: traceOf(engine, path), why };
}
