import { present } from "../../core/base/present.js";
import type { Source } from "../../core/base/source.js";
import { withTree } from "../../core/language/model.js";
import { quoteOnOneLine } from "../../core/language/quote.js";
import type { Model } from "../../core/model/ir.js";
import type { Checker } from "./check/checker.js";
import { findBreakingStep, findViolatingState } from "./check/counterexample.js";
import type { Failure, Induction } from "./check/induction.js";
import { isStatePremise, type Obligation } from "./check/obligations.js";
import { Runner } from "./concrete/runner.js";
import { type Conjunct, conjunctsOfClaim } from "./conjuncts.js";
import type { Deadline } from "./deadline.js";
import { unlessRefused } from "./encode/system.js";
import type { Size } from "./problem.js";
import { candidatesOf, isSmall, type ProofState, problemAt } from "./proof-state.js";
import type { CounterexampleToInduction, ProofObstacle } from "./result.js";
import { withSize } from "./scope.js";
import { and, not } from "./terms/term.js";
import { mayBeLemma, type Subject } from "./verdicts.js";

/** Why a subject is not kept by some step. */
export interface Gap {
  /** Absent if the counterexample is a single state. */
  readonly obstacle?: ProofObstacle;
  readonly counterexample?: CounterexampleToInduction;
  /** True if the solver gave no answer. */
  readonly isUnanswered?: boolean;
  /** True if its solution satisfies only some instances of the quantifiers. */
  readonly isDoubtful?: boolean;
  /** The file table of the spans. */
  readonly source: Source;
}

/** Finds what fails although all invariants are assumed, proved or not. Its answers only explain, and prove nothing. */
export class Obstacles {
  /** The proved claims and lemmas, or else the conjectures, which the report prints. */
  readonly #known: readonly number[];
  readonly #given: readonly number[];
  readonly #checker: Checker;
  readonly #induction: Induction;

  constructor(
    private readonly state: ProofState,
    private readonly room: number,
  ) {
    const { proof, proposal, problem, verdicts } = state;
    const isHint = mayBeLemma(problem.model);
    const written = candidatesOf(state).filter((claim) => verdicts.selected.includes(claim) || isHint(claim));
    this.#known = proof?.claims ?? (proposal ? [problem.model.claims.length] : []);
    this.#checker = (proof ?? proposal ?? state).checker;
    this.#induction = this.#checker.induction(room).copy();
    const all = [...new Set([...this.#known, ...written])];
    const refused = this.#induction.refusalsAmong(all);
    this.#given = all.filter((claim) => !refused.has(claim));
  }

  isKept(goal: Subject | "room"): boolean {
    return this.#induction.obligations.of(goal).every((each) => this.#induction.isSettled(each, this.#given));
  }

  /** Returns the unproved invariants on which a subject without a gap rests. */
  supportOf(subject: Subject): readonly number[] {
    return this.#induction.usedBy(subject, this.#given).filter((claim) => !this.#known.includes(claim));
  }

  /** Returns undefined if the subject is true initially, and each step keeps it. */
  gapOf(subject: Subject, deadline: Deadline): Gap | undefined {
    if (this.isKept(subject)) return undefined;
    // A fixed size shows most gaps sooner.
    const earlier = this.#firstFailureOf(subject);
    const [first, ...others] = this.#sizes;
    const shown = this.#gapAt([first], subject, this.#given, deadline.share(0.6), earlier);
    if (shown !== undefined) return shown;
    const effort = { deadline: deadline.share(0.6), querySeconds: deadline.secondsLeft };
    const failure = earlier ?? this.#induction.firstFailure([subject], this.#given, effort)?.[1];
    if (failure === undefined || failure.kind === "refused") return undefined;
    const size = failure.kind === "broken" ? failure.size : undefined;
    const sizes = size && isSmall(size) && size !== first ? [...new Set([size, ...others])] : others;
    const { model } = this.#induction.obligations.system;
    return (
      this.#gapAt(sizes, subject, this.#given, deadline.share(0.5), failure) ?? {
        obstacle: obstacleAt(failure.obligation, this.#openConjunct(subject, failure.obligation, deadline), model),
        isUnanswered: failure.kind === "unknown",
        isDoubtful: failure.kind === "broken" && !failure.isReal,
        source: model.source,
      }
    );
  }

  /** Returns a counterexample that only the proved invariants allow. */
  gapWithoutSupport(subject: Subject, deadline: Deadline): Gap | undefined {
    return this.#gapAt(this.#sizes, subject, subject === "errors" ? this.#known : [...this.#known, subject], deadline);
  }

  get #sizes(): readonly (Size | undefined)[] {
    const { sizes, suspectSizes } = this.state;
    return sizes ? [...new Set([...sizes.confirming, ...[...suspectSizes].filter(isSmall)])] : [undefined];
  }

  /** The first failure of the spec as written had all hypotheses, and more work than an explanation gets. */
  #firstFailureOf(subject: Subject): Failure | undefined {
    const { written } = this.state;
    const [goal, failure] = [...(written?.failures ?? [])].find(([, { kind }]) => kind !== "refused") ?? [];
    return goal === subject && written?.induction.obligations === this.#induction.obligations ? failure : undefined;
  }

  #gapAt(
    sizes: readonly (Size | undefined)[],
    goal: Subject,
    assumed: readonly number[],
    deadline: Deadline,
    failure?: Failure,
  ): Gap | undefined {
    const known = failure?.kind === "broken" && failure.isReal ? failure : undefined;
    for (const size of sizes) {
      if (deadline.isOver || problemAt(this.state, size).compilation.model === undefined) continue;
      const induction = unlessRefused(() => this.#checker.induction(this.room, size));
      if (induction === undefined) continue;
      const { model } = induction.obligations.system;
      if (goal !== "errors" && isStatePremise(goal, model)) {
        const state = unlessRefused(() => findViolatingState({ induction, goal, deadline }, assumed));
        if (state === undefined) continue;
        return { counterexample: withSize(state, size, this.state), source: model.source };
      }
      const found = unlessRefused(() => findBreakingStep({ induction, goal, known, deadline }, assumed));
      if (found === undefined) continue;
      const counterexample = withSize(found.counterexample, size, this.state);
      const conjunct = goal === "errors" ? undefined : falseConjunct(goal, counterexample, model);
      return { obstacle: obstacleAt(found.obligation, conjunct, model), counterexample, source: model.source };
    }
    return undefined;
  }

  /** Returns the first conjunct that the solver cannot show after the step of an obligation. */
  #openConjunct(subject: Subject, obligation: Obligation, deadline: Deadline): Conjunct | undefined {
    if (subject === "errors") return undefined;
    const { system, initial, before, steps } = this.#induction.obligations;
    // The obligation may be one of a fixed size, and the members of a process share their transitions.
    const alike = steps.filter(({ transition }) => transition === obligation.step?.transition);
    const tried = obligation.step === undefined || alike.includes(obligation.step) ? [obligation.step] : alike;
    const isAboutStep = system.model.claims[subject]?.kind === "step invariant";
    const obligationsOf = ({ formula }: Conjunct): readonly Obligation[] =>
      tried.map((step) => {
        const { next, unblocked } = step ?? initial;
        const holds = isAboutStep ? system.condition(formula, before, { next }) : system.condition(formula, next);
        return { title: obligation.title, step, violation: and(unblocked, not(holds)) };
      });
    let open: Conjunct | undefined;
    this.#induction.inquire(this.#given, { deadline, querySeconds: deadline.secondsLeft }, (ask) => {
      const isOpen = (conjunct: Conjunct): boolean =>
        obligationsOf(conjunct).some((each) => !deadline.isOver && ask(each) !== undefined);
      open = unlessRefused(() => conjunctsOfClaim(subject, system.model).find(isOpen));
    });
    return open;
  }
}

function falseConjunct(claim: number, { trace }: CounterexampleToInduction, model: Model): Conjunct | undefined {
  const conjuncts = conjunctsOfClaim(claim, model);
  if (conjuncts.length === 0) return undefined;
  const claims = conjuncts.map(({ formula }) => ({ ...present(model.claims[claim]), predicate: formula }));
  const runner = new Runner({ ...model, claims });
  const [before, after] = trace.states.map(({ values }) => runner.engine.stateOf(values));
  return conjuncts.find((_, at) => (runner.truthOf(at, before, present(after)) ?? true) !== true);
}

function obstacleAt({ step }: Obligation, conjunct: Conjunct | undefined, model: Model): ProofObstacle {
  const quoted = conjunct && { text: quoteOnOneLine(conjunct.span, withTree(model)), span: conjunct.span };
  return { step: step?.name, conjunct: quoted };
}
