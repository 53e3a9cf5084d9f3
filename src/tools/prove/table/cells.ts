import { present } from "../../../core/base/present.js";
import type { TraceState } from "../../../core/contracts/result.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import { Checker, FIRST_ROOM } from "../check/checker.js";
import { findCounterexample, findViolatingState } from "../check/counterexample.js";
import type { Sizes } from "../check/every.js";
import type { Effort, Failure, Induction } from "../check/induction.js";
import { type Goal, isHypothesis, type Obligation } from "../check/obligations.js";
import { Runner } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import { mayBeBag } from "../encode/spec.js";
import { BAGS, unlessRefused } from "../encode/system.js";
import type { Problem, Size } from "../problem.js";
import { isSmall } from "../proof-state.js";
import { NO_BOUND, type ProofVerdict } from "../result.js";
import { withSize } from "../scope.js";
import { type Solver, withSession } from "../solver/session.js";
import { and } from "../terms/term.js";
import type { Subject } from "../verdicts.js";
import type { TableCell } from "./result.js";

export interface Cell {
  readonly subject: Subject;
  /** Undefined for the initial states. A premise about single states has one cell for `all` its obligations. */
  readonly transition: number | "all" | undefined;
  value: TableCell;
}

export interface TableTask {
  readonly problem: Problem;
  readonly solver: Solver;
  readonly sizes: Sizes | undefined;
  readonly claims: readonly number[];
  /** Those of `errors` come first. */
  readonly cells: readonly Cell[];
  readonly deadline: Deadline;
}

/** In seconds of work. If a cell is broken, the others cannot make a proof, so they get less. */
const [PASS_SECONDS, QUERY_SECONDS, QUERY_SECONDS_IF_BROKEN] = [192, 32, 2];
const COUNTEREXAMPLE_SECONDS = 15;

export const undecided = (reason: string): TableCell => ({ status: "undecided", reason });

/** Decides cells by the obligations of a `Checker`. */
export class CellChecker {
  readonly #checker: Checker;
  readonly #induction: Induction;
  /** The claims that can be encoded. */
  readonly #given: readonly number[];

  /** @throws Unencodable if the initial states or a step cannot be encoded */
  constructor(private readonly task: TableTask) {
    const { problem, solver, sizes, claims, cells } = task;
    const newChecker = () => new Checker(problem, solver, { sizes, isScreening: true });
    const checker = newChecker();
    const attempt = needsAttempt(checker, claims) ? checker.attempt(claims, this.#effort()) : undefined;
    // A failed attempt may have settled a claim as the consequence of one that a step breaks.
    this.#checker = attempt?.failures.size ? newChecker() : checker;
    this.#induction = this.#checker.induction(attempt?.induction.obligations.system.room ?? FIRST_ROOM);
    const refusals = this.#induction.refusalsAmong(claims);
    this.#given = claims.filter((claim) => !refusals.has(claim));
    for (const cell of cells) {
      const refusal = refusals.get(cell.subject);
      if (refusal) cell.value = cellOf(refusal);
    }
  }

  get room(): number | undefined {
    const { usesRoom, room } = this.#induction.obligations.system;
    return usesRoom ? (room < BAGS ? room : FIRST_ROOM) : undefined;
  }

  /** For every N, a fixed size comes first: it shows most broken cells sooner, and a proof needs it anyway. */
  decide(onChange: () => void): void {
    const { sizes, cells } = this.task;
    const fixed = sizes?.confirming.slice(0, this.#induction.usesCounts(this.#given) ? 2 : 1) ?? [];
    for (const size of fixed) this.#decideAt(size, () => {});
    this.#decideAt(undefined, onChange);
    if (cells.some(({ transition, value }) => transition === undefined && value.status !== "kept") && this.#isEmpty())
      for (const cell of cells)
        if (cell.transition !== undefined) cell.value = undecided("no state satisfies all rows");
  }

  /**
   * Returns a broken cell with its counterexample. It is undecided if the interpreter confirms none.
   *
   * @param reached a reachable state, which is preferred as the first one
   */
  explained({ subject: goal, transition, value }: Cell, reached: TraceState | undefined): TableCell {
    const { problem, claims } = this.task;
    const { at } = value;
    const unconfirmed = undecided("the solver found neither a proof nor a counterexample that can be replayed");
    const model = at && !isSmall(at) ? undefined : problem.at(at).compilation.model;
    if (model === undefined) return { ...unconfirmed, at };
    const deadline = this.task.deadline.renewed(COUNTEREXAMPLE_SECONDS);
    const explain = (): TableCell => {
      const find = (from?: State) => {
        const search = { induction: this.#at(at), deadline, ...(from && { from }) };
        return transition === "all"
          ? findViolatingState({ ...search, goal: Number(goal) }, this.#given)
          : findCounterexample({ ...search, goal, transition: present(transition) }, this.#given);
      };
      const runner = new Runner(model);
      const real = reached && find(runner.engine.stateOf(reached.values));
      const found = real ?? find();
      if (found === undefined) return unconfirmed;
      const state = runner.engine.stateOf(present(found.trace.states[0]).values);
      const isGiven = claims.every((claim) => {
        const truth = !isHypothesis(claim, model) || runner.truthOf(claim, undefined, state);
        return (truth ?? this.#given.includes(claim)) === true;
      });
      if (!isGiven) return unconfirmed;
      return { ...value, counterexample: withSize(found, at, this.task), firstState: real && "reachable" };
    };
    return unlessRefused(explain) ?? unconfirmed;
  }

  conclude(): ProofVerdict {
    const { claims, deadline } = this.task;
    const attempt = { induction: this.#induction, claims, failures: new Map() };
    return this.#checker.conclude(attempt, { deadline, querySeconds: Number.POSITIVE_INFINITY });
  }

  #at(size: Size | undefined): Induction {
    return this.#checker.induction(this.#induction.obligations.system.room, size);
  }

  #effort(): Effort {
    const isBroken = this.task.cells.some(({ value }) => value.status === "broken");
    const querySeconds = isBroken ? QUERY_SECONDS_IF_BROKEN : QUERY_SECONDS;
    return { deadline: this.task.deadline.renewed(PASS_SECONDS), querySeconds };
  }

  /** A fixed size can only break a cell. */
  #decideAt(size: Size | undefined, onChange: () => void): void {
    const induction = this.#at(size);
    const faulty = new Set<Cell["transition"]>();
    // The next state of a branch with an error has no meaning. The row of errors answers for such a branch.
    const withoutFaults = (each: Obligation): Obligation => ({
      ...each,
      violation: and(each.violation, (each.step ?? induction.obligations.initial).guard),
    });
    const settled = this.task.cells.filter(
      ({ transition, value }) => transition === "all" && value.status !== "working",
    );
    const open = this.#given.filter((claim) => !settled.some(({ subject }) => subject === claim));
    induction.derivePremises(open, this.#effort());
    induction.inquire(this.#given, this.#effort(), (ask) => {
      const failureOf = (goal: Goal, transition: Cell["transition"]): Failure | undefined => {
        let failure: Failure | undefined;
        for (const each of induction.obligations.of(goal))
          if ((transition === "all" || each.step?.transition === transition) && failure?.kind !== "broken")
            failure = ask(faulty.has(each.step?.transition) ? withoutFaults(each) : each) ?? failure;
        return failure;
      };
      for (const cell of this.task.cells) {
        const { subject, transition } = cell;
        let { value } = cell;
        if (value.status === "working") {
          const failure = failureOf(subject, transition);
          const lacksRoom = !failure && subject === "errors" && failureOf("room", transition);
          value = lacksRoom ? { ...undecided(NO_BOUND), cause: "no bound" } : cellOf(failure, size);
          if (size === undefined || (failure?.kind === "broken" && failure.isReal)) cell.value = value;
          onChange();
        }
        if (subject === "errors" && value.status !== "kept") faulty.add(transition);
      }
    });
  }

  #isEmpty(): boolean {
    const { obligations, solver } = this.#induction;
    const { system, assumptions, before } = obligations;
    const rows = this.#given.filter((claim) => isHypothesis(claim, system.model));
    const formulas = [assumptions, before.wellFormed, ...rows.map((claim) => obligations.hypothesis(claim))];
    const { limits } = this.task.deadline.renewed(QUERY_SECONDS_IF_BROKEN);
    return withSession(solver, (session) => session.check(formulas, { ...limits, confirm: false })).kind === "unsat";
  }
}

/** True if the checker has to choose the room of sequences, or may prove claims with counts as consequences. */
function needsAttempt(checker: Checker, claims: readonly number[]): boolean {
  if (checker.problem.model.channels.some(mayBeBag)) return true;
  const induction = checker.induction(FIRST_ROOM);
  const refusals = induction.refusalsAmong(claims);
  return induction.obligations.system.usesRoom || induction.usesCounts(claims.filter((claim) => !refusals.has(claim)));
}

function cellOf(failure: Failure | undefined, size?: Size): TableCell {
  if (failure === undefined) return { status: "kept" };
  if (failure.kind === "broken") return { status: "broken", at: size ?? failure.size };
  if (failure.kind === "refused") return { ...undecided(failure.diagnostic.message), refusal: failure.diagnostic };
  return undecided("the solver gave no answer");
}
