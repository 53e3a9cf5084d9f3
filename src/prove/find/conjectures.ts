import { compileConditions } from "../../steps/compile-queries.js";
import type { Model } from "../../steps/model.js";
import { evaluateConstants } from "../../typed/interpreter/semantics/abstract-program.js";
import type { Value } from "../../typed/values/value.js";
import { encode } from "../encode/encode.js";
import { type Branches, type FreshState, type SymbolicState, type System, Unencodable } from "../encode/system.js";
import type { Solution } from "../solver/session.js";
import { all, and, isNode, not, some, type Term } from "../terms/term.js";
import type { Lemma } from "./lemma.js";

/** A goal or a lemma, as terms. */
export interface Conjecture {
  readonly lemma?: Lemma;
  /** Index into the model's claims. */
  readonly claim?: number;
  /** What it says about the state before a step. */
  readonly hypothesis: Term;
  readonly failsInitially: Term;
  /** For each step: true if the step breaks it, given the hypothesis. */
  readonly breaks: readonly Term[];
}

/** Encodes conjectures about one model, over one arbitrary state and its successors. */
export class ConjectureEncoder {
  readonly system: System;
  readonly state: FreshState;
  readonly initial: Branches;
  readonly steps: readonly Branches[];

  constructor(
    readonly model: Model,
    room: number | undefined,
  ) {
    this.system = encode(model, { room });
    this.state = this.system.freshState("now");
    this.initial = this.system.initial();
    this.steps = this.system.steps(this.state);
  }

  absenceOfErrors(): Conjecture {
    const fails = ({ faults }: Branches): Term => some(faults.map(({ condition }) => condition));
    return { hypothesis: true, failsInitially: fails(this.initial), breaks: this.steps.map(fails) };
  }

  /** Returns undefined if the claim cannot be encoded. */
  claim(claim: number): Conjecture | undefined {
    const holds = (state: SymbolicState, next?: SymbolicState): Term => this.system.claim(claim, state, next).holds;
    const kind = this.model.claims[claim]?.kind;
    return unlessUnencodable(() => {
      if (kind === "invariant" || kind === "inductive invariant") return { claim, ...this.#invariant(holds) };
      return {
        claim,
        hypothesis: true,
        failsInitially: kind !== "step invariant" && and(this.initial.guard, not(holds(this.initial.next))),
        breaks: this.steps.map(({ guard, next }) => and(guard, not(holds(this.state, next)))),
      };
    });
  }

  /** Compiles the texts of the lemmas. Leaves out those that have errors or cannot be encoded. */
  lemmas(lemmas: readonly Lemma[]): Conjecture[] {
    if (lemmas.length === 0) return [];
    const texts = lemmas.map(({ text }) => text);
    const { model, expressions } = compileConditions(this.model, texts, evaluateConstants);
    if (model === undefined) return lemmas.length === 1 ? [] : lemmas.flatMap((lemma) => this.lemmas([lemma]));
    return expressions.flatMap((expr, index) => {
      const holds = (state: SymbolicState): Term => this.system.condition(expr, state, { model }).holds;
      return unlessUnencodable(() => ({ lemma: lemmas[index] as Lemma, ...this.#invariant(holds) })) ?? [];
    });
  }

  /** Returns the arbitrary state, or the one after `branches`. Undefined if it is too large for the interpreter. */
  decode(solution: Solution, branches?: Branches): readonly Value[] | undefined {
    const unknowns = [...this.state.unknowns.flat(), ...(branches?.choices ?? [])];
    const integers = unknowns.flatMap((unknown) => {
      if ("operator" in unknown) return branches === undefined ? [] : [solution.value(unknown)];
      return solution.entries(unknown).flatMap(({ keys }) => keys);
    });
    try {
      return this.system.decodeState(branches?.next ?? this.state, {
        evaluate: (term) => solution.value(term),
        integers: [...new Set(integers)].filter((value) => typeof value !== "boolean"),
      });
    } catch (error) {
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  /** A conjunct that a step leaves alone is the same term afterwards, so it stays out of the query. */
  #invariant(holds: (state: SymbolicState) => Term): Conjecture {
    const hypothesis = holds(this.state);
    const before = new Set(conjunctsOf(hypothesis));
    const changed = (next: SymbolicState): Term => all(conjunctsOf(holds(next)).filter((part) => !before.has(part)));
    return {
      hypothesis,
      failsInitially: and(this.initial.guard, not(holds(this.initial.next))),
      breaks: this.steps.map(({ guard, next }) => and(guard, not(changed(next)))),
    };
  }
}

function conjunctsOf(term: Term): readonly Term[] {
  return isNode(term) && term.operator === "and" ? term.operands.flatMap(conjunctsOf) : [term];
}

function unlessUnencodable(make: () => Conjecture): Conjecture | undefined {
  try {
    return make();
  } catch (error) {
    if (error instanceof Unencodable) return undefined;
    throw error;
  }
}
