import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { isInternal } from "../../../core/contracts/scopes.js";
import { type Fault, visitBranches } from "../../../core/contracts/transition-system.js";
import { type InterpretedEngine, interpret } from "../../../core/interpreter/engine.js";
import { State } from "../../../core/interpreter/semantics/frame.js";
import { withTree } from "../../../core/language/model.js";
import { traceOf } from "../../../core/verdict/trace.js";
import { Runner } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import type { SymbolicState, Valuation } from "../encode/system.js";
import type { CounterexampleToInduction } from "../result.js";
import { type Session, type Solution, withSession } from "../solver/session.js";
import { all, and, constant, eq, nodesOf, not, type Term } from "../terms/term.js";
import type { Induction } from "./induction.js";
import { type Goal, isHypothesis, isPremise, type Obligation } from "./obligations.js";
import { smallSolution } from "./small-values.js";

type Counterexample = Omit<CounterexampleToInduction, "size">;

interface Search {
  /** Has no symbolic constant. */
  readonly induction: Induction;
  readonly goal: Goal;
  /** Default: any. */
  readonly transition?: number;
  /** The first state. Default: any. */
  readonly from?: State;
  /** An earlier answer, given the same invariants. It is used if the solver does not find one again. */
  readonly known?: { readonly obligation: Obligation; readonly solution: Solution } | undefined;
  readonly deadline: Deadline;
}

/**
 * Returns a step that breaks a goal, out of a state that satisfies the invariants among `assumed`. Returns undefined if
 * the interpreter confirms none in time.
 */
export function findCounterexample(search: Search, assumed: readonly number[]): Counterexample | undefined {
  return findBreakingStep(search, assumed)?.counterexample;
}

/** Like `findCounterexample`, with the obligation that it refutes. */
export function findBreakingStep(
  search: Search,
  assumed: readonly number[],
): { readonly counterexample: Counterexample; readonly obligation: Obligation } | undefined {
  const { induction, goal, deadline } = search;
  const { obligations, solver } = induction;
  const given = firstStatesOf(search, assumed);
  return withSession(solver, (session) => {
    session.assert(given);
    for (const obligation of obligations.asWritten(goal)) {
      if (obligation.step === undefined || induction.isSettled(obligation, assumed) || deadline.isOver) continue;
      if (search.transition !== undefined && search.transition !== obligation.step.transition) continue;
      const counterexample = session.scoped(() => counterexampleTo(obligation, given, session, search, assumed));
      if (counterexample !== undefined) return { counterexample, obligation };
    }
    return undefined;
  });
}

/** Returns a trace of one state, in which the goal is false and the other invariants among `assumed` are true. */
export function findViolatingState(
  search: Search & { readonly goal: number },
  assumed: readonly number[],
): Counterexample | undefined {
  const { induction, goal, deadline } = search;
  const { system, before } = induction.obligations;
  const violation = not(induction.obligations.hypothesis(goal));
  const formula = and(firstStatesOf(search, assumed), violation);
  return withSession(induction.solver, (session) => {
    session.assert(formula);
    const answer = session.check([], deadline.share(0.5).limits);
    if (answer.kind !== "sat") return undefined;
    const solution = smallSolution(session, formula, deadline.share(0.5)) ?? answer.solution;
    const hypotheses = induction.obligations.hypothesesAmong(assumed);
    return unlessThrown([RangeError], () => {
      const state = new State(system.decodeState(before, valuationOf(solution, formula)));
      const engineFor = (claim: number) => interpret(withTree(system.model), [claim]);
      const isTrue = (claim: number): boolean => engineFor(claim).system.invariant(0, state) === true;
      if (isTrue(goal) || !hypotheses.every(isTrue)) return undefined;
      const trace = { ...traceOf(engineFor(goal), [{ state, branch: 0 }]), arbitrary: true };
      const relevant = relevantSlots(state, solution, { step: undefined, violation }, search);
      return { trace, why: undefined, error: undefined, relevant };
    });
  });
}

function firstStatesOf({ induction: { obligations }, from }: Search, assumed: readonly number[]): Term {
  const { system, assumptions, before } = obligations;
  const hypotheses = assumed.filter((claim) => isHypothesis(claim, system.model));
  return and(
    assumptions,
    before.wellFormed,
    !from || system.equalStates(before, system.liftState(from.values)),
    ...hypotheses.map((claim) => obligations.hypothesis(claim)),
  );
}

function counterexampleTo(
  obligation: Obligation,
  given: Term,
  session: Session,
  search: Search,
  assumed: readonly number[],
) {
  const { system, before } = search.induction.obligations;
  const { next, guard } = present(obligation.step);
  const formula = and(given, obligation.violation, search.goal === "errors" || guard);
  session.assert(formula);
  const answer = session.check([], search.deadline.share(0.5).limits);
  const known = answer.kind === "unknown" && search.known?.obligation === obligation ? search.known : undefined;
  const first = answer.kind === "sat" ? answer.solution : known?.solution;
  if (first === undefined) return undefined;
  const engine = interpret(withTree(system.model), typeof search.goal === "number" ? [search.goal] : []);
  const runner = new Runner(system.model);
  const hypotheses = search.induction.obligations.hypothesesAmong(assumed);
  for (const solution of [smallSolution(session, formula, search.deadline.share(0.5)), first]) {
    if (solution === undefined) continue;
    const decode = (state: SymbolicState) => new State(system.decodeState(state, valuationOf(solution, formula)));
    try {
      const state = decode(before);
      // A solution may satisfy only some instances of a quantifier.
      if (hypotheses.some((claim) => (runner.truthOf(claim, undefined, state) ?? true) !== true)) continue;
      const replayed = replay(engine, state, () => decode(next), obligation, search);
      if (replayed) return { ...replayed, relevant: relevantSlots(state, solution, obligation, search) };
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  }
  return undefined;
}

export function valuationOf(solution: Solution, formula: Term): Valuation {
  const symbols = new Set(nodesOf([formula]).flatMap(({ symbol }) => symbol ?? []));
  const keys = [...symbols].flatMap((symbol) => solution.entries(symbol)).flatMap((entry) => entry.keys);
  return {
    evaluate: (term) => solution.value(term),
    integers: [...new Set(keys)].filter((key) => typeof key === "number"),
  };
}

/** Looks for a branch of the obligation's transition that breaks the goal. `expected` is the solver's successor. */
function replay(
  engine: InterpretedEngine,
  state: State,
  expected: () => State,
  { step }: Obligation,
  { induction, goal, deadline }: Search,
): Omit<Counterexample, "relevant"> | undefined {
  const { system } = engine;
  if (system.invariants > 0 && system.invariant(0, state) !== true) return undefined;
  const successor = goal === "errors" ? undefined : expected();
  const isBreaking = (next: State): boolean => {
    if (system.invariants > 0) return system.invariant(0, next) !== true;
    if (system.stepInvariants > 0) return system.stepInvariant(0, state, next) !== true;
    return successor?.equals(next) ?? false;
  };
  const ends: { branch: number; next?: State; fault?: Fault }[] = [];
  const onStep = (next: State, branch: number, transition: number): boolean => {
    if (transition !== step?.transition || !isBreaking(next)) return !deadline.isOver;
    ends.push({ branch, next });
    return !successor?.equals(next) && !deadline.isOver;
  };
  visitBranches(system, state, onStep, (fault, branch, transition) => {
    if (goal !== "errors" || transition !== step?.transition) return !deadline.isOver;
    ends.push({ branch, fault });
    return false;
  });
  const end = ends.at(-1);
  if (end === undefined) return undefined;
  const { next, fault } = end;
  const path = [{ state, branch: 0 }, ...(next ? [{ state: next, branch: end.branch }] : [])];
  const isFalse = next !== undefined && system.invariants > 0 && system.invariant(0, next) === false;
  const isQuotable = !isPremise(goal, induction.obligations.system.model);
  return {
    trace: { ...traceOf(engine, path), arbitrary: true },
    why: isFalse && isQuotable ? engine.explain(present(engine.invariants[0]), next) : undefined,
    error: fault && { fault, step: engine.describeStep(state, end.branch) },
  };
}

/** Returns a minimal set of variables whose values, with the choices of the step, force the violation. */
function relevantSlots(
  state: State,
  solution: Solution,
  { step, violation }: Omit<Obligation, "title">,
  search: Search,
): number[] {
  const { system, before } = search.induction.obligations;
  const pins = state.values.map((value, slot) => system.equal(present(before.values[slot]), system.lift(value)));
  const choices = (step?.choices ?? []).map(
    (choice) => !("operator" in choice) || eq(choice, constant(solution.value(choice))),
  );
  return withSession(search.induction.solver, (session) => {
    session.assert(and(before.wellFormed, all(choices), not(violation)));
    let slots = [...pins.keys()];
    for (const slot of pins.keys()) {
      const others = slots.filter((each) => each !== slot);
      const pinned = pins.filter((_, each) => others.includes(each));
      if (session.check(pinned, { ...search.deadline.limits, confirm: false }).kind === "unsat") slots = others;
    }
    return slots.filter((slot) => !isInternal(present(system.model.variables[slot])));
  });
}
