import type { Model } from "../../../core/language/model.js";
import type { Deadline } from "../deadline.js";
import { encode } from "../encode/encode.js";
import { Unencodable } from "../encode/system.js";
import type { Session, Solver } from "../solver/session.js";
import { searchBreadthFirst } from "./breadth.js";
import { membersOf, walkCompiled } from "./compiled-walks.js";
import { farVisitsOf, repeatBesideStalled, repeatCycles } from "./cycles.js";
import { Explorer, pathOf, type Violation, type Visit } from "./explorer.js";
import { Goals } from "./replay.js";
import { shorten } from "./shorten.js";
import { type FarStarts, Unrolling } from "./unroll.js";
import { climb, walkRandomly } from "./walks.js";

/* Searches for real counterexamples at a fixed size. Constraints and unbounded overflows are ignored. */

const FEW_STATES = 50_000;
const MANY_STATES = 5_000_000;
const FIRST_TURN_SECONDS = 0.25;
/** The work beyond its turns that a method gets for long paths that are likely to end in a violation. */
const LEAD_SECONDS = 60;
const MAX_TURN_SECONDS = 8;
const SHORTENING_SECONDS = 10;
const SAMPLED_WALKS_PER_SECOND = 60;

/** Visits the states near the initial ones. */
export async function searchBriefly(model: Model, claims: readonly number[], deadline: Deadline): Promise<Goals> {
  const goals = new Goals(model, claims);
  await searchBreadthFirst(goals, FEW_STATES, deadline);
  return goals;
}

type Method = (turn: Deadline) => void | Promise<void>;

export type SearchMethod = "glance" | "sample" | "walk" | "resume";

/** Gives several methods ever longer turns. Each call of `resume` continues the last one. */
export class DeepSearch {
  readonly goals: Goals;
  /** Continues the random walks in compiled code, which have turns of their own. */
  readonly walk: Method;
  readonly #sessions: Session[] = [];
  readonly #methods: readonly Method[];
  #turns = 0;

  constructor(model: Model, claims: readonly number[], solver: Solver) {
    const goals = new Goals(model, claims);
    const open = (): Session => {
      const session = solver.open();
      this.#sessions.push(session);
      return session;
    };
    this.goals = goals;
    const members = membersOf(model);
    const walks = (members.length > 0 ? [members, []] : [[]]).map((more) => byInterpreter(goals, walkCompiled, more));
    this.walk = async (turn) => {
      const { secondsLeft } = turn;
      for (const walk of walks) await walk(turn.renewed(secondsLeft));
    };
    this.#methods = [
      bySolver(goals, open),
      byInterpreter(goals, repeatCycles),
      byInterpreter(goals, walkRandomly),
      byInterpreter(goals, climb),
      (turn) => searchBreadthFirst(goals, MANY_STATES, turn),
      fromFarStates(goals, open),
      byInterpreter(goals, repeatBesideStalled),
    ];
  }

  /** Like `searchBriefly`. */
  glance(deadline: Deadline): Promise<void> {
    return searchBreadthFirst(this.goals, FEW_STATES, deadline);
  }

  /** Walks at a large size. With the default `count`, it mostly ends well before the deadline. */
  async sample(deadline: Deadline, count = SAMPLED_WALKS_PER_SECOND * deadline.secondsLeft): Promise<void> {
    await byInterpreter(this.goals, (explorer) => walkCompiled(explorer, count), membersOf(this.goals.model))(deadline);
  }

  /** Ends with the turn that passes the deadline, or if all claims fail, a step has an error, or no state is left. */
  async resume(deadline: Deadline): Promise<void> {
    const { length } = this.#methods;
    for (; !this.goals.isSettled && !deadline.isOver; this.#turns++) {
      const seconds = Math.min(MAX_TURN_SECONDS, FIRST_TURN_SECONDS * 2 ** Math.floor(this.#turns / length));
      await this.#methods[this.#turns % length]?.(deadline.renewed(seconds));
    }
  }

  close(): void {
    for (const session of this.#sessions) session.close();
  }
}

/** Repeats cycles in the interpreter, and has the solver continue from states on their paths. */
export function fromFarStates(goals: Goals, open: () => Session): Method {
  let solve: Method | undefined;
  function* prepare(explorer: Explorer): Generator<void> {
    const visits = yield* farVisitsOf(explorer);
    if (visits.length > 0) solve = bySolver(goals, open, { visits, choices: explorer.choices });
  }
  const travel = byInterpreter(goals, prepare);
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
export function byInterpreter(
  goals: Goals,
  search: (explorer: Explorer) => Iterator<void>,
  moreChoices?: readonly number[],
): Method {
  let explorer: Explorer | undefined;
  let running: Iterator<void> | undefined;
  let leadSeconds = LEAD_SECONDS;
  return (turn) => {
    explorer ??= new Explorer(goals, turn, turn, moreChoices);
    running ??= search(explorer);
    explorer.patience = turn.renewed(turn.secondsLeft + leadSeconds);
    while (!goals.isSettled && !turn.isOver) {
      explorer.deadline = turn;
      const { done } = running.next();
      leadSeconds = Math.min(leadSeconds, explorer.patience.secondsLeft);
      if (explorer.violation !== undefined) offerViolation(explorer.violation, explorer);
      if (done) return;
    }
  };
}

function offerViolation(violation: Violation, explorer: Explorer): void {
  const { goals, runner } = explorer;
  const { goal, visit } = violation;
  const offer = (path: readonly Visit[]): boolean => {
    const states = path.map(({ state }) => state);
    explorer.violation = undefined;
    return goals.offer(goal, states, runner);
  };
  const offerShortened = (): void => {
    explorer.hasLead = false;
    explorer.deadline = explorer.deadline.renewed(SHORTENING_SECONDS);
    offer(shorten(violation, explorer));
  };
  explorer.hasLead = false;
  if (goals.shortenings && offer(pathOf(visit))) goals.shortenings.set(goal, offerShortened);
  else offerShortened();
}
