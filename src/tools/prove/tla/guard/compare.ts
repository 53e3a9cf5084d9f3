import { causeOf } from "../../../../core/base/cause.js";
import { present } from "../../../../core/base/present.js";
import { notationOf } from "../../../../core/contracts/notation.js";
import type { Fault } from "../../../../core/contracts/transition-system.js";
import type { State } from "../../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import { withinWork } from "../../../../core/interpreter/semantics/work.js";
import type { Expr, Model } from "../../../../core/model/ir.js";
import { toDatum } from "../../../../core/model/values/datum.js";
import type { Spec } from "../../../../tla/core.js";
import type { State as Image } from "../../../../tla/engine/state.js";
import { thresholdsOf, withNeighbours } from "../../concrete/large-numbers.js";
import { type Expansion, Runner, statesOf } from "../../concrete/runner.js";
import { spend } from "../../work.js";
import type { Translation } from "../translate/translation.js";
import { integersOf, listingsFor, seekBranch } from "./branches.js";
import type { Listing } from "./loops.js";
import { isLimit, Original, type Reader } from "./original.js";

/*
 * Compares the interpreter on a translation with the evaluator on its spec, one state at a time. An error that only the
 * translation has is no difference, because a proof shows that its state is unreachable.
 */

/** For the branches out of one state, or for one claim. The initial states have `INITIAL_FACTOR` times as much. */
const [MAX_NODES, MAX_BRANCHES, MAX_VISITS, INITIAL_FACTOR] = [200_000, 1500, 50_000, 8];
/** Of the branches that only the translation lists in a state, this many are sought in the spec. */
const MAX_SOUGHT = 8;
const MAX_NUMBERS = 15;
/** Mapping the value of a variable takes as long as this many nodes. */
const IMAGE_NODES = 30;
const WHOLE: Listing = { visits: MAX_VISITS, partial: "all" };
export const INITIAL = "the initial states";

/** The message is a clause. */
export class Difference extends Error {}

/** The names of actions and claims, and `INITIAL`. */
export interface Coverage {
  readonly all: Set<string>;
  /** Those with a branch or a truth value on both sides. */
  readonly agreed: Set<string>;
  /** Those with a result that was neither an agreement nor a difference. */
  readonly open: Set<string>;
}

export interface Sample {
  readonly state: State;
  readonly image: Image;
  readonly isReachable: boolean;
}

/** A successor that both sides have. */
export interface Step extends Sample {
  readonly action: string;
}

function readerOf(model: Model, state: State): Reader {
  return (id) => {
    const slot = model.variables.findIndex(({ name }) => name === id);
    const value =
      slot >= 0 ? state.values[slot] : programOf(model).constants[model.constants.findIndex(({ name }) => name === id)];
    return value === undefined ? undefined : toDatum(value);
  };
}

export class Comparer {
  readonly original: Original;
  readonly #numbers: readonly number[];
  readonly #runners = new Map<boolean, Runner>();
  #hasLargeChoices = false;

  /** @param start has the values of the symbolic sets, which are variables of the model */
  constructor(
    spec: Spec,
    readonly translation: Translation,
    readonly model: Model,
    readonly start: State,
    readonly coverage: Coverage,
  ) {
    this.original = new Original(spec, translation, readerOf(model, start));
    const numbers = [...this.original.literals, ...thresholdsOf(model)].sort((one, other) => other - one);
    this.#numbers = withNeighbours([1, ...numbers]).slice(0, MAX_NUMBERS);
    for (const { name } of [...this.original.machine.transitions, ...translation.claims]) coverage.all.add(name);
    // This action of PlusCal only stutters, and an endless algorithm never enables it.
    if (spec.pluscal.length > 0) coverage.all.delete("Terminating");
  }

  imageOf(state: State): ReturnType<Original["imageOf"]> {
    spend("interpretedNode", IMAGE_NODES * state.values.length);
    const read = (id: string) => present(state.values[this.model.variables.findIndex(({ name }) => name === id)]);
    return this.original.imageOf(read, toDatum);
  }

  #runner(isNarrow: boolean): Runner {
    return this.#runners.getOrInsertComputed(isNarrow, () => {
      const slots = this.model.proof?.sets?.slots ?? [];
      const initialisations = this.model.initialisations.map((each) => {
        if (!slots.includes(each.slot)) return each;
        const { type } = present(this.model.variables[each.slot]);
        // The interpreter returns any value of a literal as it is.
        const value = { kind: "literal", value: this.start.values[each.slot], type, span: each.span } as Expr;
        return { ...each, initial: { kind: "value", value } } as const;
      });
      return new Runner({ ...this.model, initialisations }, isNarrow ? this.#numbers : undefined);
    });
  }

  /** If the branches are too many, both sides choose only the same few numbers from a large range. */
  #expand(from: State | undefined): Expansion & { readonly listing: Listing } {
    const factor = from ? 1 : INITIAL_FACTOR;
    const expand = (isNarrow: boolean) =>
      withinWork(factor * MAX_NODES, () => this.#runner(isNarrow).expand(from, undefined, factor * MAX_BRANCHES));
    const whole = this.#hasLargeChoices ? undefined : expand(false);
    if (whole?.isComplete) return { ...whole, listing: WHOLE };
    const { ends = [], isComplete = false } = expand(true) ?? {};
    this.#hasLargeChoices ||= isComplete && from !== undefined;
    const few = integersOf(this.original.machine.heap, this.#numbers);
    return { ends, isComplete, listing: { ...WHOLE, witnesses: () => few } };
  }

  /** Compares the successors, or the initial states. `mayOccur` is false if the state violates a claim. */
  compareSteps(from: Sample | undefined, mayOccur = true): readonly Step[] {
    const { original, coverage } = this;
    const expansion = this.#expand(from?.state);
    const [states, isReachable] = [statesOf(expansion), from?.isReachable ?? true];
    const hasError = states.length < expansion.ends.length;
    const encoded = new Map<string, Sample>();
    for (const state of states) {
      const image = this.imageOf(state);
      if (typeof image !== "string") encoded.set(image.values.join(), { state, image, isReachable });
      else if (image === "no image" && isReachable)
        this.#report("the prover finds a value of an unexpected kind", from);
    }
    const steps: Step[] = [];
    const unmatched = new Map(encoded);
    original.loops.begin(expansion.listing);
    original.eachBranch(from?.image, (end, transition) => {
      const action = original.machine.transitions[transition]?.name ?? INITIAL;
      if (!(end instanceof Int32Array)) {
        if (!hasError && expansion.isComplete && mayOccur) this.#noteError(action, end, from);
        return true;
      }
      spend("interpretedBranch");
      const found = encoded.get(end.join());
      if (found !== undefined) {
        coverage.agreed.add(action);
        if (unmatched.delete(end.join())) steps.push({ ...found, action });
      } else if (expansion.listing !== WHOLE) {
        // The few numbers may stand for other choices there, as in `{2 * n : n \in 0..1000}`.
        if (isReachable && !hasError) coverage.open.add(action);
        return expansion.isComplete;
      } else if (!hasError) {
        const what = from ? `step of \`${action}\` to` : "initial state";
        this.#report(`the prover lacks the ${what} ${original.print({ values: end })}`, from);
      }
      return true;
    });
    for (const sample of [...unmatched.values()].slice(0, MAX_SOUGHT))
      if (this.#isBranch(from, sample.image)) steps.push({ ...sample, action: "" });
    return steps;
  }

  #isBranch(from: Sample | undefined, image: Image): boolean {
    const listings = listingsFor(this.original, [image, from?.image ?? image], this.#numbers, MAX_VISITS);
    const { branch, fault } = seekBranch(this.original, from?.image, image, listings);
    if (branch === undefined && fault === undefined)
      this.#report(
        `only the prover has ${from ? "a step to" : "the initial state"} ${this.original.print(image)}`,
        from,
      );
    return branch !== undefined;
  }

  /** Compares the invariants in a state, or the claims about a step. Returns true if all are true. */
  compareClaims(sample: Sample, after?: Sample): boolean {
    const claims = this.translation.claims.filter(({ kind }) => (kind === "invariant") === (after === undefined));
    const truths = claims.map(({ id, name }) => {
      const index = this.model.claims.findIndex((each) => each.name === id);
      const evaluate = () => this.#runner(false).truthOf(index, after && sample.state, (after ?? sample).state);
      const encoded = withinWork(MAX_NODES, evaluate);
      if (typeof encoded !== "boolean") return false;
      this.original.loops.begin(WHOLE);
      const truth = this.original.truthOf(this.original.claimOf(id), sample.image, after?.image);
      if (truth === encoded) this.coverage.agreed.add(name);
      else if (typeof truth === "boolean") {
        const step = after ? ` on the step to ${this.original.print(after.image)}` : "";
        this.#report(`only the prover finds \`${name}\` ${encoded}${step}`, sample);
      } else if (encoded && after?.isReachable !== false) this.#noteError(name, truth, sample);
      return encoded;
    });
    return !truths.includes(false);
  }

  /** An error that only the evaluator has. The proof does not show that its state is unreachable. */
  #noteError(name: string, fault: Fault, sample: Sample | undefined): void {
    const isReachable = sample?.isReachable ?? true;
    // A drawn state can mix the fields of two kinds of record. No proof covers the errors of such sets.
    if (!isReachable && causeOf(fault) === "mixed comparison") return;
    if (!isLimit(fault))
      this.#report(`a check meets an error in ${sample ? `\`${name}\`` : name} (${fault.message})`, sample);
    if (fault.kind !== "overflow" && isReachable) this.coverage.open.add(name);
  }

  #report(what: string, sample: Sample | undefined): never {
    const constants = this.original.constants.map(({ name, value }) => `${name} = ${notationOf("tla").text(value)}`);
    const where = sample ? ` in the state ${this.original.print(sample.image)}` : "";
    throw new Difference(`${what}${where}${constants.length > 0 ? `, with ${constants.join(", ")}` : ""}`);
  }
}
