import { present } from "../../../core/base/present.js";
import type { Branch, Engine } from "../../../core/contracts/engine.js";
import type { TraceStep } from "../../../core/contracts/result.js";
import type { Copies } from "../../../core/contracts/runs/run.js";
import type { Signal } from "../../../core/contracts/time-slices.js";
import type { Fault, StepVisitor } from "../../../core/contracts/transition-system.js";
import type { StepLine } from "./refusals.js";

/** A state, with one way to it. Ways to one state count as the same only if they have broken the same claims. */
export interface Way<S> {
  readonly state: S;
  /** Undefined in the first state. */
  readonly last: { readonly from: Way<S>; describe(): TraceStep } | undefined;
  /** In the order in which they broke. */
  readonly broken: readonly Broken<S>[];
  /** The `refused` lines that were followed in this state. */
  refused?: readonly StepLine<S>[] | undefined;
}

export interface Broken<S> {
  /** An index into `Outline.claims`. */
  readonly claim: number;
  /** Present if it could not be evaluated. */
  readonly fault: Fault | undefined;
  /** The index of the line that broke it. */
  readonly line: number;
  readonly at: Pick<Way<S>, "state" | "last">;
}

/** Thrown if a run has tried all steps that it may. */
export class TooManySteps extends Error {}

export class Interrupted extends Error {}

/** Thrown if a verdict may rest on kept copies that hide an error, or for which a mailbox has no room. */
export class NeedsRemovals extends Error {}

/** Beyond a `max`, the ways can outnumber the states of the spec. So they get only this many steps. */
const OVERFULL_STEPS = 20_000;

/** The ways of a model as a transition system. It evaluates the claims on each step, and counts the steps. */
export class Ways<S> {
  /** The index of the line that is being followed. */
  line = 0;
  readonly constraints: number;
  /** Present while each `receive` keeps its copy. */
  copies: Copies<S> | undefined;
  /** The ways at which that began. */
  #origins: ReadonlySet<Way<S>> = new Set();
  /** True once the copies have exceeded a `max`. Unless trimmed, the ways then have more steps than the spec. */
  isOverfull = false;
  #overfullSteps = 0;

  /** @param claims indices into `Outline.claims` */
  constructor(
    readonly engine: Engine<S>,
    private readonly claims: ReadonlySet<number>,
    private stepsLeft: number,
    private readonly signal: Pick<Signal, "aborted"> | undefined,
  ) {
    this.constraints = engine.system.constraints;
  }

  countStep(): void {
    if (this.stepsLeft-- <= 0) throw new TooManySteps();
    if (this.signal?.aborted) throw new Interrupted();
    if (this.isOverfull && this.#overfullSteps++ > OVERFULL_STEPS) throw new NeedsRemovals();
  }

  keep(copies: Copies<S>, origins: readonly Way<S>[]): void {
    this.copies = copies;
    this.#origins = new Set(origins);
  }

  /**
   * Returns a way with the same steps and broken claims, and without needless copies. Reports show that one.
   *
   * @param end a continuation of the way, whose steps have to stay enabled
   */
  trim(way: Way<S>, end = way): Way<S> {
    if (this.copies === undefined) return way;
    let origin = way;
    while (!this.#origins.has(origin) && origin.last !== undefined) origin = origin.last.from;
    const later = pathOf(end, way).branches.map(({ step }) => step);
    const path = pathOf(way, origin);
    const branches = this.copies.trim(origin.state, path.branches, later);
    if (branches === undefined) throw new NeedsRemovals();
    const trimmed = branches.reduce(
      (from, { step, next }, at) => ({
        ...this.to(present(next), { from, describe: () => step }),
        refused: path.refused[at + 1],
      }),
      origin,
    );
    if (this.isOverfull && breaksOf(trimmed) !== breaksOf(way)) throw new NeedsRemovals();
    const isSameState = this.engine.system.equals(trimmed.state, way.state);
    return isSameState || !this.equals({ ...trimmed, state: way.state }, way) ? way : trimmed;
  }

  to(state: S, last?: Way<S>["last"]): Way<S> {
    this.isOverfull ||= this.copies?.isOverfull(state) === true;
    const { system, invariants, stepInvariants } = this.engine;
    let broken = last?.from.broken ?? [];
    const test = (claim: number, evaluate: () => boolean | Fault): void => {
      const truth = this.claims.has(claim) ? evaluate() : true;
      if (truth === false && this.copies?.mayHideError(claim, state)) throw new NeedsRemovals();
      const fault = typeof truth === "boolean" ? undefined : truth;
      if (truth !== true && !broken.some((each) => isAlike(each, { claim, fault })))
        broken = [...broken, { claim, fault, line: this.line, at: { state, last } }];
    };
    for (const [index, claim] of invariants.entries()) test(claim, () => system.invariant(index, state));
    if (last !== undefined)
      for (const [index, claim] of stepInvariants.entries())
        test(claim, () => system.stepInvariant(index, last.from.state, state));
    return { state, last, broken };
  }

  successors(from: Way<S>, visitor: StepVisitor<Way<S>>): void {
    const { engine } = this.copies ?? this;
    let branches = 0;
    engine.system.successors(from.state, {
      step: (next, transition) => {
        this.countStep();
        const branch = branches++;
        return visitor.step(
          this.to(next, { from, describe: () => engine.describeStep(from.state, branch) }),
          transition,
        );
      },
      fault: (fault, transition) => {
        this.countStep();
        branches += 1;
        return visitor.fault(fault, transition);
      },
    });
  }

  initial(visitor: { state(way: Way<S>): boolean; fault(fault: Fault): boolean }): void {
    this.engine.system.initial({
      state: (state) => {
        this.countStep();
        return visitor.state(this.to(state));
      },
      fault: (fault) => visitor.fault(fault),
    });
  }

  constraint(index: number, { state }: Way<S>): boolean | Fault {
    return this.engine.system.constraint(index, state);
  }

  hash({ state }: Way<S>): number {
    return this.engine.system.hash(state);
  }

  equals(left: Way<S>, right: Way<S>): boolean {
    return (
      left.broken.length === right.broken.length &&
      left.broken.every((one) => right.broken.some((other) => isAlike(one, other))) &&
      this.engine.system.equals(left.state, right.state)
    );
  }
}

/** Says which claims a way breaks, and after how many steps. */
function breaksOf<S>({ broken }: Way<S>): string {
  return broken.map(({ claim, fault, at }) => [claim, fault === undefined, pathOf(at).branches.length]).join();
}

function isAlike(one: Pick<Broken<unknown>, "claim" | "fault">, other: typeof one): boolean {
  return one.claim === other.claim && (one.fault === undefined) === (other.fault === undefined);
}

/** The first state of a way, and the branches that lead on from it. */
export interface Path<S> {
  readonly start: S;
  readonly branches: readonly Branch<S>[];
  /** One entry for each state. */
  readonly refused: readonly Way<S>["refused"][];
}

export function pathOf<S>(end: Omit<Way<S>, "broken">, origin?: Way<S>): Path<S> {
  const branches: Branch<S>[] = [];
  let way = end;
  const refused = [end.refused];
  for (; way !== origin && way.last !== undefined; way = way.last.from) {
    branches.push({ step: way.last.describe(), next: way.state, fault: undefined });
    refused.push(way.last.from.refused);
  }
  return { start: way.state, branches: branches.reverse(), refused: refused.reverse() };
}
