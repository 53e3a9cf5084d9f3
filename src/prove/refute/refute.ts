import type { Model } from "../../steps/model.js";
import type { Deadline } from "../deadline.js";
import { encode } from "../encode/encode.js";
import { Unencodable } from "../encode/system.js";
import type { ProofVerdict } from "../result.js";
import type { Session, Solver } from "../solver/session.js";
import { searchBreadthFirst } from "./breadth.js";
import { farVisitsOf, repeatCycles } from "./cycles.js";
import { Explorer } from "./explorer.js";
import { Goals } from "./replay.js";
import { shorten } from "./shorten.js";
import { type FarStarts, Unrolling } from "./unroll.js";
import { climb, walkRandomly } from "./walks.js";

/* Searches for real counterexamples at a fixed size. Constraints and unbounded overflows are ignored. */

export interface Refutations {
  /** By index into `Model.claims`. Each verdict is `fails`. */
  readonly claims: ReadonlyMap<number, ProofVerdict>;
  readonly errors: ProofVerdict | undefined;
  /** True if all states were visited, so that there is no further counterexample. */
  readonly isExhaustive: boolean;
}

const FEW_STATES = 50_000;
const MANY_STATES = 5_000_000;
const FIRST_TURN_SECONDS = 0.5;
const SHORTENING_SECONDS = 10;

/** Visits the states near the initial ones. */
export async function searchBriefly(model: Model, claims: readonly number[], deadline: Deadline): Promise<Refutations> {
  const goals = new Goals(model, claims);
  await searchBreadthFirst(goals, FEW_STATES, deadline);
  return goals;
}

type Method = (turn: Deadline) => void | Promise<void>;

/**
 * Gives several methods ever longer turns. It ends at the deadline, or if all claims fail, a step has an error, or all
 * states are visited.
 *
 * @param patience a later deadline, for a long path that is likely to end in a violation
 */
export async function searchDeeply(
  model: Model,
  claims: readonly number[],
  solver: Solver,
  deadline: Deadline,
  patience = deadline,
): Promise<Refutations> {
  const goals = new Goals(model, claims);
  const sessions: Session[] = [];
  const open = (): Session => {
    const session = solver.open();
    sessions.push(session);
    return session;
  };
  try {
    const methods: readonly Method[] = [
      bySolver(goals, open),
      byInterpreter(goals, repeatCycles, patience),
      byInterpreter(goals, walkRandomly, deadline),
      byInterpreter(goals, climb, deadline),
      (turn) => searchBreadthFirst(goals, MANY_STATES, turn.share(0.5)),
      fromFarStates(goals, open, deadline),
    ];
    for (let seconds = FIRST_TURN_SECONDS; ; seconds *= 2) {
      for (const method of methods) {
        if (goals.isSettled || deadline.secondsLeft < 0.05) return goals;
        await method(deadline.share(0.5, seconds));
      }
    }
  } finally {
    for (const session of sessions) session.close();
  }
}

/** Repeats cycles in the interpreter, and has the solver continue from states on their paths. */
export function fromFarStates(goals: Goals, open: () => Session, end: Deadline): Method {
  let solve: Method | undefined;
  function* prepare(explorer: Explorer): Generator<void> {
    const visits = yield* farVisitsOf(explorer);
    if (visits.length > 0) solve = bySolver(goals, open, { visits, choices: explorer.choices });
  }
  const travel = byInterpreter(goals, prepare, end);
  return async (turn) => {
    await travel(turn);
    await solve?.(turn);
  };
}

function bySolver(goals: Goals, open: () => Session, far?: FarStarts): Method {
  let unrolling: Unrolling | undefined;
  let isRefused = false;
  return (turn) => {
    if (isRefused) return;
    try {
      unrolling ??= new Unrolling(encode(goals.model, {}), open(), goals, far);
      unrolling.search(turn);
    } catch (error) {
      if (!(error instanceof Unencodable)) throw error;
      isRefused = true;
    }
  };
}

/** Runs a search that yields at each violation and at the end of each turn. */
export function byInterpreter(goals: Goals, search: (explorer: Explorer) => Iterator<void>, end: Deadline): Method {
  const explorer = new Explorer(goals, end, end);
  const running = search(explorer);
  return (turn) => {
    while (!goals.isSettled && !turn.isOver && !end.isOver) {
      explorer.deadline = turn;
      const { done } = running.next();
      const { violation } = explorer;
      if (violation !== undefined) {
        explorer.hasLead = false;
        explorer.deadline = end.share(0.5, end.allowance(0.1, SHORTENING_SECONDS));
        const states = shorten(violation, explorer).map(({ state }) => state);
        goals.offer(violation.goal, states, explorer.runner);
        explorer.violation = undefined;
      }
      if (done) return;
    }
  };
}
