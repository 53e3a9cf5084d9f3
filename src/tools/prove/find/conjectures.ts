import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { evaluateConstants } from "../../../core/interpreter/semantics/abstract-program.js";
import { compileConditions } from "../../../core/language/compile-queries.js";
import type { Model } from "../../../core/language/model.js";
import type { Value } from "../../../core/model/values/value.js";
import { isInvariant, isStatePremise, Obligations } from "../check/obligations.js";
import { copiesOf } from "../encode/bags.js";
import { encode, type System } from "../encode/encode.js";
import { everyElement } from "../encode/sets.js";
import {
  BAGS,
  type Branches,
  LISTS,
  type SymbolicState,
  type SymbolicStep,
  type SymbolicValue,
  unlessRefused,
} from "../encode/system.js";
import { isBag, isTerm } from "../encode/values.js";
import type { Solution } from "../solver/session.js";
import { all, and, isNode, le, not, or, type Term } from "../terms/term.js";
import type { Lemma } from "./lemma.js";

const FEW_COPIES = 3;

/** A goal or a lemma, as terms. */
export interface Conjecture {
  readonly lemma?: Lemma;
  /** Index into the model's claims. */
  readonly claim?: number;
  /** What it says about the state before a step. */
  readonly hypothesis: Term;
  readonly failsInitially: Term;
  /** For each step: true if the step breaks it, given the hypothesis. A goal that has to be implied has one term. */
  readonly breaks: readonly Term[];
  /** Replaces a goal that no lemmas imply. */
  readonly byInduction?: Conjecture;
}

/** Makes conjectures from the checker's obligations for one model. */
export class ConjectureEncoder {
  readonly obligations: Obligations;
  readonly #general: { readonly model: Model; readonly system: System; readonly state: SymbolicState } | undefined;

  /**
   * Short sequences stand in for lists, as a fixed size does for every size.
   *
   * @param general the model with symbolic constants. It may refuse lemmas that a fixed size can encode.
   */
  constructor(
    readonly model: Model,
    private readonly room: number | undefined,
    general = room === LISTS ? model : undefined,
  ) {
    const system = encode(model, { room: room === LISTS ? BAGS : room });
    this.obligations = new Obligations(system, system.assumptions);
    this.#general =
      general &&
      unlessRefused(() => {
        const symbolic = encode(general, { room });
        return { model: general, system: symbolic, state: symbolic.freshState("general") };
      });
  }

  /** True if no bag has many copies of a message. The solver likes to choose thousands, which no view can show. */
  get hasFewCopies(): Term {
    const isSmall = (value: SymbolicValue): Term => {
      if (isBag(value)) return everyElement(value.counts.keys, (each) => le(copiesOf(each, value), FEW_COPIES));
      return isTerm(value) || value.kind !== "function" || everyElement(value.keys, (key) => isSmall(value.at(key)));
    };
    return all(this.model.channels.map(({ slot }) => isSmall(present(this.obligations.before.values[slot]))));
  }

  absenceOfErrors(): Conjecture {
    const { obligations } = this;
    const fails = (step?: SymbolicStep): Term =>
      or(obligations.violation("errors", step), this.room !== LISTS && obligations.violation("room", step));
    return { hypothesis: true, failsInitially: fails(), breaks: obligations.steps.map(fails) };
  }

  /** Returns undefined if the claim cannot be encoded. */
  claim(claim: number): Conjecture | undefined {
    const { obligations } = this;
    return unlessRefused(() => {
      if (isStatePremise(claim, this.model)) return this.#statePremise(claim);
      const hypothesis = !isInvariant(claim, this.model) || obligations.hypothesis(claim);
      return { claim, ...this.#conjecture(hypothesis, (step) => obligations.postcondition(claim, step)) };
    });
  }

  /** Like the checker, it first asks for a consequence, and gives no hypothesis to the others. */
  #statePremise(claim: number): Conjecture {
    const { obligations } = this;
    const holds = obligations.hypothesis(claim);
    const { failsInitially, breaks } = this.#conjecture(holds, (step) => obligations.postcondition(claim, step));
    const byInduction = { claim, hypothesis: true, failsInitially, breaks: breaks.map((each) => and(holds, each)) };
    return { ...byInduction, breaks: [not(holds)], byInduction };
  }

  /** Compiles the texts of the lemmas. Leaves out those that have errors or cannot be encoded. */
  lemmas(lemmas: readonly Lemma[]): Conjecture[] {
    if (lemmas.length === 0) return [];
    const texts = lemmas.map(({ text }) => text);
    const { model, expressions } = compileConditions(this.model, texts, evaluateConstants);
    if (model === undefined) return lemmas.length === 1 ? [] : lemmas.flatMap((lemma) => this.lemmas([lemma]));
    const { system, before, initial } = this.obligations;
    return expressions.flatMap((expr, index) => {
      if (!this.#suitsEverySize(texts[index] as string)) return [];
      const holds = (state: SymbolicState): Term => system.condition(expr, state, { model });
      return (
        unlessRefused(() => ({
          lemma: lemmas[index] as Lemma,
          ...this.#conjecture(holds(before), (step) => holds((step ?? initial).next)),
        })) ?? []
      );
    });
  }

  #suitsEverySize(text: string): boolean {
    if (this.#general === undefined || !/\b(size|sum|len)\(/.test(text)) return true;
    const { system, state } = this.#general;
    const { model, expressions } = compileConditions(this.#general.model, [text], evaluateConstants);
    return expressions.some((expr) => unlessRefused(() => system.condition(expr, state, { model })) !== undefined);
  }

  /** Returns the arbitrary state, or the one after `branches`. Undefined if it is too large for the interpreter. */
  decode(solution: Solution, branches?: Branches): readonly Value[] | undefined {
    const { system, before } = this.obligations;
    const unknowns = [...before.unknowns.flat(), ...(branches?.choices ?? [])];
    const integers = unknowns.flatMap((unknown) => {
      if ("operator" in unknown) return branches === undefined ? [] : [solution.value(unknown)];
      return solution.entries(unknown).flatMap(({ keys }) => keys);
    });
    return unlessThrown([RangeError], () =>
      system.decodeState(branches?.next ?? before, {
        evaluate: (term) => solution.value(term),
        integers: [...new Set(integers)].filter((value) => typeof value !== "boolean"),
      }),
    );
  }

  /**
   * A conjunct that a step leaves alone is the same term afterwards, so it stays out of the query. So do branches with
   * a fault, because the next state of a counterexample may become a sample.
   */
  #conjecture(hypothesis: Term, postcondition: (step?: SymbolicStep) => Term): Conjecture {
    const { initial, steps } = this.obligations;
    const assumed = new Set(conjunctsOf(hypothesis));
    const changed = (term: Term): Term => all(conjunctsOf(term).filter((part) => !assumed.has(part)));
    return {
      hypothesis,
      failsInitially: and(initial.guard, not(postcondition())),
      breaks: steps.map((step) => and(step.guard, not(changed(postcondition(step))))),
    };
  }
}

function conjunctsOf(term: Term): readonly Term[] {
  return isNode(term) && term.operator === "and" ? term.operands.flatMap(conjunctsOf) : [term];
}
