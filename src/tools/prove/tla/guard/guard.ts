import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import type { Trace } from "../../../../core/contracts/result.js";
import type { State } from "../../../../core/interpreter/semantics/frame.js";
import type { Model } from "../../../../core/model/ir.js";
import { Random } from "../../../../speed/search/walk/random-walk.js";
import type { Spec } from "../../../../tla/core.js";
import { Runner, statesOf } from "../../concrete/runner.js";
import { type Problem, type Size, sizeFrom } from "../../problem.js";
import type { CounterexampleToInduction, ProofVerdict } from "../../result.js";
import { SECOND, uncounted } from "../../work.js";
import type { Translation } from "../translate/translation.js";
import { Comparer, type Coverage, Difference, INITIAL } from "./compare.js";
import { NoImage, type Strays } from "./images.js";
import { compareParts } from "./parts/compare-parts.js";
import { NotReplayed, Replay } from "./replay.js";
import { Samples } from "./samples.js";

export interface Confirmation {
  /** Why no proof of the translation counts, as a clause. */
  readonly difference: string | undefined;
  /** The actions, claims or subexpressions that no sample has exercised, or that have a case without a result. */
  readonly unconfirmed: readonly string[];
}

const WORK_PER_SIZE = 0.25 * SECOND;
/** How many values of the symbolic sets are compared at each size. */
const SET_VALUES = 3;
/** The values that a constant gets in the search for two sizes, in order. */
const SMALL_VALUES = [2, 3, 4, 5, 1];

/** Checks the prover's answers about a translation with the evaluator of TLA+. It can only withhold them. */
export class Guard {
  constructor(
    readonly spec: Spec,
    readonly translation: Translation,
  ) {}

  /** Compares initial states, successors, errors and claims. `problem` is that of `Problem.forEvery`. */
  confirm(problem: Problem, sizes: readonly Size[] = this.#sizes()): Confirmation {
    const coverage: Coverage = { all: new Set([INITIAL]), agreed: new Set(), open: new Set() };
    const random = new Random(1);
    let compared = 0;
    try {
      for (const size of sizes) {
        const { model } = (Object.keys(size).length > 0 ? problem.at(size) : problem).compilation;
        const comparers = model ? this.#comparers(model, coverage, random) : [];
        for (const comparer of comparers) new Samples(comparer, random).compare(WORK_PER_SIZE / comparers.length);
        if (comparers.length > 0 && ++compared === 2) break;
      }
    } catch (error) {
      return withheld(error);
    }
    const { all, agreed, open } = coverage;
    const unconfirmed = [...all].filter((name) => open.has(name) || !agreed.has(name));
    const isEmpty = [...agreed].every((name) => name === INITIAL);
    return { difference: isEmpty ? "the evaluator of TLA+ confirms no step and no claim" : undefined, unconfirmed };
  }

  /** Compares each subexpression. That has a budget of its own, and takes nothing from that of a running proof. */
  confirmParts(): Confirmation {
    try {
      return { difference: undefined, unconfirmed: uncounted(() => compareParts(this.spec, this.translation)) };
    } catch (error) {
      return withheld(error);
    }
  }

  /** Lists sizes, of which the `ASSUME`s may exclude any but that of the configuration. Their constants differ. */
  #sizes(): readonly Size[] {
    const integers = this.translation.constants.filter((each) => "sample" in each);
    const sizeWith = (choose: (constant: (typeof integers)[number], at: number) => number): Size =>
      sizeFrom(integers.map((each, at) => [each.id, Math.max(choose(each, at), "least" in each ? each.least : 1)]));
    const small = SMALL_VALUES.map((value) => sizeWith((_, at) => (at % 2 === 0 ? value : value === 2 ? 3 : 2)));
    const near = [0, 1, 2].flatMap((gain) =>
      integers.map((raised) => sizeWith((each) => each.sample + (each === raised ? gain : 0))),
    );
    return [...new Set([...small, ...near])];
  }

  /** Returns one for each of some values of the symbolic sets. */
  #comparers(model: Model, coverage: Coverage, random: Random): readonly Comparer[] {
    const initialisations = model.initialisations.filter(({ slot }) => model.proof?.sets?.slots.includes(slot));
    const starts: State[] = statesOf(new Runner({ ...model, initialisations, init: [] }).expand(undefined));
    const comparers: Comparer[] = [];
    while (starts.length > 0 && comparers.length < SET_VALUES)
      for (const start of starts.splice(random.below(starts.length), 1)) {
        unlessThrown([NoImage], () =>
          comparers.push(new Comparer(this.spec, this.translation, model, start, coverage)),
        );
      }
    return comparers;
  }

  /**
   * Restates a verdict `fails` in TLA+. It becomes `undecided` unless the evaluator replays it.
   *
   * @param claim its id; undefined for an error of a step
   */
  replay(verdict: ProofVerdict, claim: string | undefined): ProofVerdict {
    const replayed = this.#replay(verdict, claim, false);
    // The error may be in a value that a check skips, and TLC does not.
    return replayed.status === "fails" || verdict.fault === undefined ? replayed : this.#replay(verdict, claim, true);
  }

  #replay(verdict: ProofVerdict, claim: string | undefined, isEager: boolean): ProofVerdict {
    try {
      const replay = this.#follow(verdict, "refused", isEager);
      const found = claim ? replay.violation(claim, verdict.why) : { fault: replay.error(verdict.fault?.step) };
      // The evaluator gives some value to what TLA+ leaves open, such as a `CHOOSE` with several candidates.
      if (verdict.fault && !found.fault) throw new NotReplayed("the claim may have no definite value at its end");
      return { status: "fails", trace: replay.trace, ...found, ...constantsOf(replay) };
    } catch (error) {
      if (!(error instanceof NotReplayed)) throw error;
      return { status: "undecided", reason: `the prover has found a trace, but ${error.message}` };
    }
  }

  /** Restates a counterexample to induction. Returns undefined unless the evaluator replays it. */
  counterexample(given: CounterexampleToInduction, claim: string | undefined): CounterexampleToInduction | undefined {
    return this.#restate(given, claim, "replaced") ?? this.#restate(given, claim, "kept");
  }

  #restate(
    given: CounterexampleToInduction,
    claim: string | undefined,
    strays: Strays,
  ): CounterexampleToInduction | undefined {
    return unlessThrown([NotReplayed], () => {
      const replay = this.#follow(given, strays);
      const { fault, step } = given.error ? replay.error(given.error.step) : {};
      const why = claim && !given.error ? replay.violation(claim, given.why).why : undefined;
      const ids = given.relevant.map((slot) => given.trace.variables[slot]?.name);
      const relevant = this.translation.variables.flatMap(({ id }, at) => (ids.includes(id) ? at : []));
      return { trace: replay.trace, relevant, why, error: fault && step && { fault, step }, ...constantsOf(replay) };
    });
  }

  #follow(
    { trace = NO_TRACE, size, constants }: Pick<ProofVerdict, "trace" | "size" | "constants">,
    strays: Strays,
    isEager = false,
  ): Replay {
    const read = (id: string) => (constants ? constants.find(({ name }) => name === id)?.value : size);
    try {
      return new Replay(this.spec, this.translation, read, trace, strays, isEager);
    } catch (error) {
      throw error instanceof NoImage ? new NotReplayed("a constant has a value of an unexpected kind") : error;
    }
  }
}

function withheld(error: unknown): Confirmation {
  if (!(error instanceof Difference)) throw error;
  return { difference: `the evaluator of TLA+ does not confirm the proof: ${error.message}`, unconfirmed: [] };
}

const NO_TRACE: Trace = { states: [], variables: [] };

function constantsOf({ original: { constants } }: Replay): Pick<CounterexampleToInduction, "size" | "constants"> {
  const size = constants.length === 1 ? constants[0]?.value : undefined;
  return { size: typeof size === "number" ? size : undefined, ...(constants.length > 0 && { constants }) };
}
