import { closureOf } from "../../../core/base/closure.js";
import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { Deadline } from "../deadline.js";
import { Unencodable } from "../encode/system.js";
import type { Size } from "../problem.js";
import { type Answer, type Session, type Solution, type Solver, withSession } from "../solver/session.js";
import { hasCount } from "../terms/count.js";
import { and, hasQuantifier, not, type Term } from "../terms/term.js";
import { hasFamily } from "./arbitrary-sets.js";
import { type Goal, isInvariant, isPremise, isStatePremise, type Obligation, type Obligations } from "./obligations.js";
import { leastSize } from "./small-values.js";

/*
 * Finds the largest inductive subset of some claims, as in Houdini (Flanagan and Leino, FME 2001): assume all, drop
 * one that a step breaks, and repeat. An answer counts only while all hypotheses of its query remain. Unsat cores only
 * say which invariants a proof uses.
 */

export type Failure =
  /** `size`: the least values of the symbolic constants in a counterexample. */
  | {
      readonly kind: "broken";
      readonly obligation: Obligation;
      readonly size: Size | undefined;
      readonly isReal: boolean;
      readonly solution: Solution;
    }
  | { readonly kind: "unknown"; readonly obligation: Obligation }
  | { readonly kind: "refused"; readonly diagnostic: Diagnostic };

export interface Effort {
  readonly deadline: Deadline;
  /** The limit of one query, so that a hard claim leaves time for the others. */
  readonly querySeconds: number;
  /** A lower limit for the obligations of premises. */
  readonly premiseSeconds?: number;
  /** Called before each query. `obligation` is undefined if it derives a claim from the others. */
  readonly onQuery?: (goal: Goal, obligation: Obligation | undefined) => { end(failure?: Failure): void };
}

/** Finds counterexamples to induction at fixed sizes. They only drop goals, so they cannot make a proof. */
export interface Screen {
  /** At the sizes at which a proof has to be repeated anyway. */
  atFirstSizes(claims: readonly number[]): readonly [Goal, Failure] | undefined;
  atOtherSizes(goal: Goal, claims: readonly number[]): Failure | undefined;
}

/** A longer query pauses for the screen. If it has counts, its session keeps the instances so far. */
const UNSCREENED_SECONDS = 4;
/** The limit of a second try at a premise. One that lacks a `least` line uses it up. */
const DEEP_SECONDS = 4;

interface Query {
  readonly isUnsat: boolean;
  readonly hypotheses: readonly number[];
  readonly core: readonly number[];
  readonly script: string | undefined;
}

export function goalsOf(claims: readonly number[]): readonly Goal[] {
  return ["room", "errors", ...claims];
}

/** True if deeper instances may still refute the solution. A query with counts has had them. */
function isDoubtful(answer: Answer, formulas: readonly Term[]): boolean {
  return answer.kind === "sat" && !answer.isReal && !formulas.some(hasCount);
}

/** Follows long chains of witnesses, as of processes that wait for each other. Returns only an `unsat`. */
function refuteDeeply(session: Session, formulas: readonly Term[], { deadline, querySeconds }: Effort) {
  const { limits } = deadline.share(0.5, Math.min(querySeconds, DEEP_SECONDS));
  const answer = session.check(formulas, { ...limits, isDeep: true });
  return answer.kind === "unsat" ? answer : undefined;
}

export class Induction {
  readonly #queries = new Map<Obligation, Query[]>();
  /** The invariants that follow from others in one state, with these others. It has no cycle. */
  readonly #consequences = new Map<number, readonly number[]>();
  /** The consequences that were tried in vain. */
  readonly #tried = new Set<string>();
  #minimised = 0;

  constructor(
    readonly obligations: Obligations,
    readonly solver: Solver,
    private readonly keepsScripts = false,
  ) {}

  /** Returns an induction with the answers so far. Its further answers do not count for this one. */
  copy(): Induction {
    const copy = new Induction(this.obligations, this.solver);
    for (const [obligation, queries] of this.#queries) copy.#queries.set(obligation, [...queries]);
    for (const [claim, sources] of this.#consequences) copy.#consequences.set(claim, sources);
    return copy;
  }

  /** Returns the goals that have to be dropped. It stops at `errors` or `room`, without which nothing is proved. */
  failuresAmong(claims: readonly number[], effort: Effort, screen?: Screen): ReadonlyMap<Goal, Failure> {
    const { model } = this.obligations.system;
    const written = claims.filter((claim) => !isPremise(claim, model));
    const hasPremises = written.length < claims.length;
    // No other claim depends on a premise. So the premises wait until their hypotheses and the room are final.
    const failures = new Map(hasPremises ? this.failuresAmong(written, effort, screen) : []);
    if (failures.has("room")) return failures;
    for (const refusal of this.refusalsAmong(claims)) failures.set(...refusal);
    const isScreened = hasPremises || hasFamily(model);
    while (!failures.has("errors") && !failures.has("room")) {
      const left = claims.filter((claim) => !failures.has(claim));
      const used = screen && (isScreened || this.usesCounts(left)) ? screen : undefined;
      const failure = used?.atFirstSizes(left) ?? this.firstFailure(goalsOf(left), left, effort, used);
      if (failure === undefined) break;
      failures.set(...failure);
    }
    return failures;
  }

  /** True if the solver has answered `unsat` to all obligations, with no hypotheses but these claims. */
  isDischarged(claims: readonly number[]): boolean {
    return this.#obligationsOf(claims).every((each) => this.isSettled(each, claims));
  }

  usesCounts(claims: readonly number[]): boolean {
    return this.#obligationsOf(claims).some(({ violation }) => hasCount(violation));
  }

  isSettled(obligation: Obligation, claims: readonly number[]): boolean {
    return this.#proofOf(obligation, claims) !== undefined;
  }

  /** Returns the other invariants that the proof of a goal needs, directly or not. */
  usedBy(goal: Goal, claims: readonly number[]): readonly number[] {
    const used = new Set<Goal>([goal, "room"]);
    for (const user of used)
      for (const obligation of this.obligations.of(user))
        for (const claim of this.#proofOf(obligation, claims)?.core ?? []) used.add(claim);
    return claims.filter((claim) => claim !== goal && used.has(claim));
  }

  /** Returns the queries about some goals in SMT-LIB: those that prove them from `claims`, or else the latest ones. */
  scriptsOf(goals: readonly Goal[], claims: readonly number[]): readonly string[] {
    return goals
      .flatMap((goal) => this.obligations.asWritten(goal))
      .flatMap((obligation) => {
        const query = this.#proofOf(obligation, claims) ?? this.#queries.get(obligation)?.at(-1);
        return query?.script ? `; ${obligation.title}${query.isUnsat ? "" : " (open)"}\n${query.script.trim()}\n` : [];
      });
  }

  #obligationsOf(claims: readonly number[]): readonly Obligation[] {
    return this.obligations.sorted(goalsOf(claims)).flatMap((goal) => this.obligations.of(goal));
  }

  #proofOf(obligation: Obligation, claims: readonly number[]): Query | undefined {
    if (obligation.violation === false) return { isUnsat: true, hypotheses: [], core: [], script: undefined };
    const queries = this.#queries.get(obligation) ?? [];
    return queries.find(({ isUnsat, hypotheses }) => isUnsat && hypotheses.every((each) => claims.includes(each)));
  }

  refusalsAmong(claims: readonly number[]): Map<Goal, Failure> {
    const refusals = new Map<Goal, Failure>();
    for (const claim of this.obligations.sorted(claims)) {
      try {
        if (isInvariant(claim, this.obligations.system.model)) this.obligations.hypothesis(claim);
        this.obligations.of(claim);
      } catch (error) {
        if (!(error instanceof Unencodable)) throw error;
        refusals.set(claim, { kind: "refused", diagnostic: error.diagnostic });
      }
    }
    return refusals;
  }

  /** Returns the first of some goals, in structural order, that is not shown from the claims. */
  firstFailure(
    goals: readonly Goal[],
    claims: readonly number[],
    effort: Effort,
    screen?: Screen,
  ): readonly [Goal, Failure] | undefined {
    const { system, assumptions, before } = this.obligations;
    const brief = screen ? { ...effort, querySeconds: Math.min(effort.querySeconds, UNSCREENED_SECONDS) } : effort;
    const check = (isBase: boolean) => (session: Session) => {
      const hypotheses = isBase ? [] : this.obligations.hypothesesAmong(claims);
      session.assert(and(assumptions, isBase || before.wellFormed));
      for (const goal of this.obligations.sorted(goals)) {
        if (!isBase && typeof goal === "number" && isStatePremise(goal, system.model)) {
          // If the solver cannot decide it for one state, the steps are harder still.
          const obligation = this.#stepsOf(goal).find((each) => !this.isSettled(each, claims));
          const half = { ...effort, querySeconds: effort.querySeconds / 2 };
          if (obligation && !this.#tryAsConsequence(session, goal, hypotheses, half))
            return [goal, screen?.atOtherSizes(goal, claims) ?? { kind: "unknown", obligation }] as const;
        } else if (
          typeof goal === "number" &&
          hypotheses.includes(goal) &&
          !this.#tryAsConsequence(session, goal, hypotheses, brief) &&
          screen
        ) {
          const failure = screen.atOtherSizes(goal, claims);
          if (failure !== undefined) return [goal, failure] as const;
          this.#tryAsConsequence(session, goal, hypotheses, effort);
        }
        for (const obligation of this.obligations.of(goal)) {
          if (isBase !== (obligation.step === undefined) || this.isSettled(obligation, claims)) continue;
          const query = effort.onQuery?.(goal, obligation);
          let failure = this.#ask(session, obligation, hypotheses, brief);
          if (failure?.kind === "unknown" && obligation.isOfPremise && effort.premiseSeconds)
            return [goal, failure] as const;
          if (failure && screen) failure = screen.atOtherSizes(goal, claims) ?? failure;
          if (failure?.kind === "unknown" && screen) failure = this.#ask(session, obligation, hypotheses, effort);
          query?.end(failure);
          if (failure !== undefined) return [goal, failure] as const;
        }
      }
      return undefined;
    };
    return withSession(this.solver, check(true)) ?? withSession(this.solver, check(false));
  }

  /** Lets `body` ask about single obligations, given all claims. Their answers count as those of `firstFailure` do. */
  inquire(claims: readonly number[], effort: Effort, body: (ask: (each: Obligation) => Failure | undefined) => void) {
    const { assumptions, before } = this.obligations;
    const hypotheses = this.obligations.hypothesesAmong(claims);
    const sessions = new Map<boolean, Session>();
    const sessionFor = (isBase: boolean) =>
      sessions.getOrInsertComputed(isBase, () => {
        const session = this.solver.open();
        session.assert(and(assumptions, isBase || before.wellFormed));
        return session;
      });
    try {
      body((obligation) => {
        if (this.isSettled(obligation, claims)) return undefined;
        const isBase = obligation.step === undefined;
        return this.#ask(sessionFor(isBase), obligation, isBase ? [] : hypotheses, effort);
      });
    } finally {
      for (const session of sessions.values()) session.close();
    }
  }

  /** Settles the steps of each premise about single states that the invariants among the claims imply. */
  derivePremises(claims: readonly number[], effort: Effort): void {
    const { obligations } = this;
    const premises = obligations.sorted(claims).filter((claim) => isStatePremise(claim, obligations.system.model));
    if (premises.length === 0) return;
    withSession(this.solver, (session) => {
      session.assert(and(obligations.assumptions, obligations.before.wellFormed));
      for (const premise of premises)
        this.#tryAsConsequence(session, premise, obligations.hypothesesAmong(claims), effort);
    });
  }

  /**
   * An invariant that others imply needs no steps. None of those rests on it, so there is no circle.
   * Returns false if the solver gave no answer.
   */
  #tryAsConsequence(session: Session, claim: number, claims: readonly number[], effort: Effort): boolean {
    const { model } = this.obligations.system;
    const mayFollow = (each: number): boolean =>
      (isPremise(each, model) || hasCount(this.obligations.hypothesis(each))) &&
      !this.#stepsOf(each).every((step) => this.isSettled(step, claims));
    if (!mayFollow(claim)) return true;
    const hypotheses = claims.filter((each) => !this.#restsOn(each, claim));
    if (this.#tried.has(`${claim} ${hypotheses}`)) return true;
    const derive = () => this.#derive(session, claim, hypotheses, effort);
    const query = effort.onQuery?.(claim, undefined);
    const core = isPremise(claim, model) ? session.scoped(derive) : derive();
    // Any other claim goes on to its steps.
    if (core !== "unknown" || !isStatePremise(claim, model)) query?.end();
    if (core === "sat") this.#tried.add(`${claim} ${hypotheses}`);
    if (typeof core === "string") return core === "sat";
    // Without its needless hypotheses, it can help to derive them. So it does not matter which of two comes first.
    if (hypotheses.some((each) => !core.includes(each) && mayFollow(each))) this.#derive(session, claim, core, effort);
    return true;
  }

  /** Returns the unsat core if the hypotheses imply the claim. That query then stands for all its steps. */
  #derive(session: Session, claim: number, hypotheses: readonly number[], effort: Effort) {
    const termOf = (each: number): Term => this.obligations.hypothesis(each);
    const formulas = [...hypotheses.map(termOf), not(termOf(claim))];
    const first = session.check(formulas, effort.deadline.share(0.5, effort.querySeconds).limits);
    const isRetried = isPremise(claim, this.obligations.system.model) && isDoubtful(first, formulas);
    const answer = isRetried ? refuteDeeply(session, formulas, effort) : first;
    if (answer?.kind !== "unsat") return answer?.kind ?? "unknown";
    this.#consequences.set(claim, hypotheses);
    const core = hypotheses.filter((each) => answer.core.includes(termOf(each)));
    const script = this.keepsScripts ? session.script(formulas) : undefined;
    for (const each of this.#stepsOf(claim)) this.#queries.set(each, [{ isUnsat: true, hypotheses, core, script }]);
    return core;
  }

  #stepsOf(claim: number): readonly Obligation[] {
    return this.obligations.of(claim).filter(({ step }) => step !== undefined);
  }

  /** True if the claim is the other one, or was derived from it, directly or not. */
  #restsOn(claim: number, other: number): boolean {
    return closureOf([claim], (each) => this.#consequences.get(each)).has(other);
  }

  /**
   * The instances of one query would slow the later ones down, and by how much would depend on their order. Without
   * them, the steps of Boulanger.tla take 4 seconds of work. With them, they take over 14.
   */
  #ask(session: Session, obligation: Obligation, hypotheses: readonly number[], effort: Effort): Failure | undefined {
    const formulas = [obligation.violation, ...hypotheses.map((claim) => this.obligations.hypothesis(claim))];
    const querySeconds = Math.min(effort.querySeconds, (obligation.isOfPremise && effort.premiseSeconds) || Infinity);
    const decide = () => this.#decide(session, obligation, hypotheses, { ...effort, querySeconds });
    return obligation.isOfPremise || formulas.some(hasQuantifier) ? session.scoped(decide) : decide();
  }

  #decide(
    session: Session,
    obligation: Obligation,
    hypotheses: readonly number[],
    effort: Effort,
  ): Failure | undefined {
    if (effort.deadline.isOver) return { kind: "unknown", obligation };
    const termOf = (claim: number): Term => this.obligations.hypothesis(claim);
    const formulas = [...hypotheses.map(termOf), obligation.violation];
    const isDeep = hasFamily(this.obligations.system.model);
    const record = (answer: Answer): void => {
      const isUnsat = answer.kind === "unsat";
      const core = hypotheses.filter((claim) => isUnsat && answer.core.includes(termOf(claim)));
      const script = this.keepsScripts ? session.script(formulas) : undefined;
      this.#queries.set(obligation, [...(this.#queries.get(obligation) ?? []), { isUnsat, hypotheses, core, script }]);
    };
    const answer = session.check(formulas, { ...effort.deadline.share(0.5, effort.querySeconds).limits, isDeep });
    record(answer);
    const isRetried = obligation.isOfPremise && !isDeep && isDoubtful(answer, formulas);
    const refutation = isRetried && refuteDeeply(session, formulas, effort);
    if (refutation) record(refutation);
    if (refutation || answer.kind === "unsat") return undefined;
    if (answer.kind === "unknown") return { kind: "unknown", obligation };
    const { constants } = this.obligations.system;
    // With counts, each query starts anew. One wrong threshold breaks many claims, and mostly at the same size.
    const seconds =
      isDeep || formulas.some(hasCount) ? Math.min(effort.querySeconds, 3 / ++this.#minimised) : effort.querySeconds;
    const size =
      constants.size === 0
        ? undefined
        : leastSize(session, formulas, constants, answer.solution, effort.deadline.share(0.2, seconds));
    return { kind: "broken", obligation, size, isReal: answer.isReal, solution: answer.solution };
  }
}
