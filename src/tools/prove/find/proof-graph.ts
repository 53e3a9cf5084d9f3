import { closureOf } from "../../../core/base/closure.js";
import type { Deadline } from "../deadline.js";
import type { Answer, Session } from "../solver/session.js";
import { and, not, some, type Term } from "../terms/term.js";
import type { Conjecture } from "./conjectures.js";

/** The work of Z3 for one query, so that a single hard lemma does not use up the time. */
const RESOURCES = 20_000_000;

/**
 * Conjectures that are true initially. A conjecture has a *support* once no step breaks it from a state that satisfies
 * the conjectures of the support. A set that contains the support of each of its members is inductive.
 */
export class ProofGraph {
  readonly #supports = new Map<Conjecture, readonly Conjecture[] | undefined>();

  /** Counterexamples satisfy `preferred` if they can. */
  constructor(
    readonly session: Session,
    private readonly preferred: Term = true,
  ) {}

  get conjectures(): Conjecture[] {
    return [...this.#supports.keys()];
  }

  has(conjecture: Conjecture): boolean {
    return this.#supports.has(conjecture);
  }

  /** Adds the conjecture if the answer is `unsat`. A solution is an initial state in which it is false. */
  add(conjecture: Conjecture, deadline: Deadline): Answer {
    const answer = this.#check(conjecture.failsInitially, [], deadline);
    if (answer.kind === "unsat") this.#supports.set(conjecture, undefined);
    return answer;
  }

  remove(conjecture: Conjecture): void {
    this.#supports.delete(conjecture);
    for (const user of this.#usersOf(conjecture)) this.#supports.set(user, undefined);
  }

  /** Records a support if the answer is `unsat`. A solution is a counterexample to induction. */
  support(target: Conjecture, deadline: Deadline, hypotheses = this.conjectures): Answer {
    const answer = this.#check(some(target.breaks), hypotheses, deadline);
    if (answer.kind === "unsat") this.#supports.set(target, ownersOf(answer.core, hypotheses));
    if (answer.kind !== "sat" || answer.solution.value(this.preferred) === true) return answer;
    const better = this.#check(and(some(target.breaks), this.preferred), hypotheses, deadline);
    return better.kind === "sat" ? better : answer;
  }

  /** Returns the nearest conjecture without a support among those that the roots depend on. */
  firstOpen(roots: readonly Conjecture[]): Conjecture | undefined {
    return this.closureOf(roots).find((conjecture) => this.#supports.get(conjecture) === undefined);
  }

  isProved(conjecture: Conjecture): boolean {
    return this.firstOpen([conjecture]) === undefined;
  }

  closureOf(roots: readonly Conjecture[]): Conjecture[] {
    return [...closureOf(roots, (member) => this.#supports.get(member))];
  }

  /** Plain Houdini: removes conjectures until the rest is inductive. At the deadline, only the proved ones stay. */
  keepInductive(deadline: Deadline): void {
    const order = this.conjectures.sort((a, b) => costOf(a) - costOf(b));
    while (!deadline.isOver) {
      const root = order.find((conjecture) => this.has(conjecture) && !this.isProved(conjecture));
      const target = root && this.firstOpen([root]);
      if (target === undefined) break;
      if (this.support(target, deadline).kind !== "unsat") this.remove(target);
    }
    this.#retain(this.conjectures.filter((conjecture) => this.isProved(conjecture)));
  }

  /** Removes each lemma without which the proved goals still have a proof, the most expensive first. */
  minimise(goals: readonly Conjecture[], deadline: Deadline): void {
    this.#retain(this.closureOf(goals));
    for (const lemma of this.#lemmasByFallingCost()) {
      if (!this.has(lemma)) continue;
      const others = this.conjectures.filter((other) => other !== lemma);
      this.bypass(lemma, others, goals, deadline);
      this.#retain(this.closureOf(goals));
    }
  }

  /** Looks for supports among `others`. Returns true if each user of the lemma that the goals need has one. */
  bypass(lemma: Conjecture, others: Conjecture[], goals: readonly Conjecture[], deadline: Deadline): boolean {
    const needed = this.closureOf(goals);
    const users = this.#usersOf(lemma).filter((user) => needed.includes(user));
    return users.every((user) => this.support(user, deadline, [...new Set([...others, user])]).kind === "unsat");
  }

  /** Returns the conjectures without the lemmas that follow from the others. */
  withoutImplied(deadline: Deadline): Conjecture[] {
    let kept = this.conjectures;
    for (const lemma of this.#lemmasByFallingCost()) {
      const others = kept.filter((other) => other !== lemma);
      if (this.#check(not(lemma.hypothesis), others, deadline).kind === "unsat") kept = others;
    }
    return kept;
  }

  #lemmasByFallingCost(): Conjecture[] {
    return this.conjectures.filter(({ lemma }) => lemma !== undefined).sort((a, b) => costOf(b) - costOf(a));
  }

  #usersOf(used: Conjecture): Conjecture[] {
    return this.conjectures.filter((user) => user !== used && this.#supports.get(user)?.includes(used));
  }

  #retain(kept: readonly Conjecture[]): void {
    for (const conjecture of this.conjectures) if (!kept.includes(conjecture)) this.remove(conjecture);
  }

  #check(formula: Term, hypotheses: readonly Conjecture[], deadline: Deadline): Answer {
    if (formula === false) return { kind: "unsat", core: [] };
    if (deadline.isOver) return { kind: "unknown", reason: "timeout" };
    const assumptions = [formula, ...hypotheses.map(({ hypothesis }) => hypothesis)];
    const milliseconds = 1000 * deadline.secondsLeft + 1;
    return this.session.check(assumptions, { milliseconds, resources: RESOURCES, confirm: false });
  }
}

function ownersOf(core: readonly Term[], hypotheses: readonly Conjecture[]): Conjecture[] {
  return hypotheses.filter(({ hypothesis }) => hypothesis !== true && core.includes(hypothesis));
}

function costOf({ lemma }: Conjecture): number {
  return lemma?.cost ?? 0;
}
