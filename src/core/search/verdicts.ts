import type { Passed } from "../contracts/outline.js";
import type { Fault, TransitionSystem } from "../contracts/transition-system.js";

/** What was evaluated when an error occurred. Indices are those of `TransitionSystem`. */
export type During =
  | { readonly kind: "init" }
  | { readonly kind: "step"; readonly transition: number; readonly branch: number }
  | { readonly kind: "invariant" | "reachable" | "constraint"; readonly index: number }
  | { readonly kind: "step invariant"; readonly index: number; readonly branch: number }
  | { readonly kind: "end" };

/** An error and its state. `where` is undefined if it occurred before there was an initial state. */
export interface FoundFault<W> {
  readonly fault: Fault;
  readonly during: During;
  readonly where: W | undefined;
}

/** A step, given by the state before it and the index of its branch there. */
export interface FoundStep<W> {
  readonly from: W;
  readonly branch: number;
}

/** Returns a key for the source location of an error. One error is reported per location. */
export function locationOf({ span }: Fault): string {
  return `${span.start} ${span.end}`;
}

export function isPassed({ span }: Fault, passed: Passed | undefined): boolean {
  return passed?.errors.some(({ start, end }) => start === span.start && end === span.end) === true;
}

/**
 * The verdicts so far: for each claim, the first state that decided it. `W` is how a search refers to a visited state.
 * A decided claim is not evaluated again. With `isDecidedByLevel`, it is evaluated until the end of the level. For each
 * source location, only the first error is kept.
 */
export class Verdicts<S, W> {
  readonly #system: TransitionSystem<S>;
  readonly #isDecidedByLevel: boolean;
  /** Claims decided at this level, with `isDecidedByLevel`. */
  readonly #fresh = new Set<string>();
  readonly #locations = new Set<string>();
  readonly violations: (W | undefined)[];
  /** For each reachable, a state in which it is true. */
  readonly witnesses: (W | undefined)[];
  /** For each step invariant, the first step that violates it. */
  readonly violatingSteps: (FoundStep<W> | undefined)[];
  deadlock: W | undefined;
  readonly faults: FoundFault<W>[] = [];
  /** For each constraint, the number of states that it excludes, and the first of them. */
  readonly constraints: { outside: number; example: W | undefined }[];
  /** Claims whose evaluation ended in an error: `deadlock`, or kind and index. */
  readonly #unevaluable = new Set<string>();
  /** True after a violated invariant, a deadlock or an error. */
  hasFailed = false;
  /** These errors, and a deadlock among them, are not recorded. */
  passed: Passed | undefined;

  /** @param isDecidedByLevel see `BreadthOptions` */
  constructor(system: TransitionSystem<S>, isDecidedByLevel = false) {
    this.#system = system;
    this.#isDecidedByLevel = isDecidedByLevel;
    this.violations = Array.from({ length: system.invariants }, () => undefined);
    this.witnesses = Array.from({ length: system.reachables }, () => undefined);
    this.violatingSteps = Array.from({ length: system.stepInvariants }, () => undefined);
    this.constraints = Array.from({ length: system.constraints }, () => ({ outside: 0, example: undefined }));
  }

  /** The number of decided claims and of errors. */
  get count(): number {
    const decided = [this.deadlock, ...this.violations, ...this.violatingSteps, ...this.witnesses];
    return decided.filter((each) => each !== undefined).length + this.faults.length;
  }

  invariants(state: S, where: W): void {
    for (let index = 0; index < this.violations.length; index++) {
      if (this.violations[index] !== undefined && !this.#fresh.has(`invariant ${index}`)) continue;
      const truth = this.#system.invariant(index, state);
      if (truth === true) continue;
      if (truth === false) this.violated(index, where);
      else this.fault(truth, { kind: "invariant", index }, where);
    }
  }

  reachables(state: S, where: W): void {
    for (let index = 0; index < this.witnesses.length; index++) {
      if (this.witnesses[index] !== undefined && !this.#fresh.has(`reachable ${index}`)) continue;
      const truth = this.#system.reachable(index, state);
      if (truth === true) this.witnessed(index, where);
      else if (truth !== false) this.fault(truth, { kind: "reachable", index }, where);
    }
  }

  /** Checks the step invariants on a step. */
  step(before: S, after: S, where: FoundStep<W>): void {
    for (let index = 0; index < this.violatingSteps.length; index++) {
      if (this.violatingSteps[index] !== undefined) continue;
      const truth = this.#system.stepInvariant(index, before, after);
      if (truth === true) continue;
      if (truth === false) this.violatedByStep(index, where);
      else this.fault(truth, { kind: "step invariant", index, branch: where.branch }, where.from);
    }
  }

  /** True if the state is inside all constraints. A constraint whose evaluation ends in an error excludes it. */
  isInside(state: S, where: W): boolean {
    let isInside = true;
    for (let index = 0; index < this.constraints.length; index++) {
      const truth = this.#system.constraint(index, state);
      if (truth === true) continue;
      isInside = false;
      this.excluded(index, where);
      if (truth !== false) this.fault(truth, { kind: "constraint", index }, where);
    }
    return isInside;
  }

  /** Checks a state without an enabled step. Returns true if it may terminate. */
  checkDeadlock(state: S, where: W): boolean {
    const truth = this.#system.mayTerminate(state);
    if (truth === false) this.deadlocked(where);
    else if (truth !== true) this.fault(truth, { kind: "end" }, where);
    return truth === true;
  }

  violated(index: number, where: W): void {
    if (this.#isDecidedByLevel && this.violations[index] === undefined) this.#fresh.add(`invariant ${index}`);
    this.violations[index] ??= where;
    this.hasFailed = true;
  }

  violatedByStep(index: number, where: FoundStep<W>): void {
    this.violatingSteps[index] ??= where;
    this.hasFailed = true;
  }

  witnessed(index: number, where: W): void {
    if (this.#isDecidedByLevel && this.witnesses[index] === undefined) this.#fresh.add(`reachable ${index}`);
    this.witnesses[index] ??= where;
  }

  /** Must be called once all states of a level are found. */
  endLevel(): void {
    if (this.#fresh.size > 0) this.#fresh.clear();
  }

  excluded(index: number, where: W): void {
    const constraint = this.constraints[index];
    if (constraint === undefined) return;
    constraint.outside += 1;
    constraint.example ??= where;
  }

  deadlocked(where: W): void {
    if (this.passed?.claims.includes("deadlock")) return;
    this.deadlock ??= where;
    this.hasFailed = true;
  }

  fault(fault: Fault, during: During, where: W | undefined): void {
    if (isPassed(fault, this.passed)) return;
    this.hasFailed = true;
    if ("index" in during && during.kind !== "constraint") this.#unevaluable.add(`${during.kind} ${during.index}`);
    if (during.kind === "end") this.#unevaluable.add("deadlock");
    const location = locationOf(fault);
    if (this.#locations.has(location)) return;
    this.#locations.add(location);
    this.faults.push({ fault, during, where });
  }

  mapFaults(word: (found: FoundFault<W>) => FoundFault<W>): Verdicts<S, W> {
    const copy = new Verdicts<S, W>(this.#system);
    copy.violations.splice(0, copy.violations.length, ...this.violations);
    copy.witnesses.splice(0, copy.witnesses.length, ...this.witnesses);
    copy.constraints.splice(0, copy.constraints.length, ...this.constraints);
    copy.violatingSteps.splice(0, copy.violatingSteps.length, ...this.violatingSteps);
    copy.deadlock = this.deadlock;
    copy.hasFailed = this.hasFailed;
    copy.faults.push(...this.faults.map(word));
    for (const claim of this.#unevaluable) copy.#unevaluable.add(claim);
    return copy;
  }

  /** True if the evaluation of a claim ended in an error in some state. */
  isUnevaluable(
    claim: "deadlock" | { readonly kind: "invariant" | "reachable" | "step invariant"; readonly index: number },
  ): boolean {
    return this.#unevaluable.has(claim === "deadlock" ? claim : `${claim.kind} ${claim.index}`);
  }
}
