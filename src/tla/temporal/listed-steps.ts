import type { BranchVisitor, Machine } from "../engine/machine.js";
import { Outcome, type StepTest } from "../evaluate/index.js";
import { equal, type Value, ValueError } from "../values/index.js";

/*
 * Lists all successors of a state before a visitor sees the first. That shows which disjuncts of `Next` make each
 * step, so fairness need not evaluate them again. Several disjuncts can make the same step.
 */

/** A state with more branches is not listed. The search for equal successors is quadratic. */
const MAX_STEPS = 1 << 10;

/** The latest state and step that a group of disjuncts has a branch for. */
interface Seen {
  state: number;
  step: number;
}

export class ListedSteps {
  /** True while a visitor sees a step from the list. */
  isVisiting = false;
  readonly #machine: Machine;
  /** By instance. */
  readonly #groups: readonly Seen[][];
  readonly #values: Int32Array;
  readonly #hashes = new Int32Array(MAX_STEPS);
  readonly #instances = new Int32Array(MAX_STEPS);
  readonly #transitions = new Int32Array(MAX_STEPS);
  /** By variable: the latest value that differs from that in `now`, or else that one. */
  readonly #changed: Int32Array;
  #count = 0;
  readonly #current: Seen = { state: 0, step: 0 };
  readonly #lister: BranchVisitor = { state: (transition) => this.#add(transition), fault: () => false };

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#groups = machine.instances.map(() => []);
    this.#values = new Int32Array(MAX_STEPS * machine.now.length);
    this.#changed = new Int32Array(machine.now.length);
  }

  /** Returns the test of the disjunction of some of `Machine.instances`. It requires `isVisiting`. */
  testOf(instances: readonly number[]): StepTest {
    const seen: Seen = { state: 0, step: 0 };
    const current = this.#current;
    for (const instance of instances) this.#groups[instance]?.push(seen);
    return () => {
      if (seen.state !== current.state) return Outcome.no;
      return (seen.step === current.step ? Outcome.yes : Outcome.no) | Outcome.varies;
    };
  }

  /** Like `Machine.successors`, but without `begin`. A state with an error is not listed. */
  successors(visitor: BranchVisitor): boolean {
    const machine = this.#machine;
    const { now } = machine;
    this.#count = 0;
    this.#current.state += 1;
    for (let at = 0; at < now.length; at++) this.#changed[at] = now[at] as Value;
    if (!machine.successors(this.#lister)) return machine.successors(visitor);
    this.isVisiting = true;
    try {
      for (let step = 0; step < this.#count; step++) {
        this.#load(step);
        if (!visitor.isSkipped?.(machine.instance) && !visitor.state(this.#transitions[step] as number)) return false;
      }
      return true;
    } finally {
      this.isVisiting = false;
    }
  }

  #add(transition: number): boolean {
    const { now, next, instance } = this.#machine;
    const step = this.#count++;
    if (step === MAX_STEPS) return false;
    let hash = 0;
    for (let at = 0; at < next.length; at++) {
      const value = next[at] as Value;
      if (value !== now[at] && !this.#isComparable(at, value)) return false;
      this.#values[step * next.length + at] = value;
      hash = Math.imul(hash ^ (hash >>> 15) ^ value, 0x9e37_79b1);
    }
    this.#hashes[step] = hash;
    this.#instances[step] = instance;
    this.#transitions[step] = transition;
    for (const seen of this.#groups[instance] as Seen[]) seen.state = this.#current.state;
    return true;
  }

  /** If a variable changes its kind, the `x' = e` of one action can have an error on the step of another. */
  #isComparable(variable: number, value: Value): boolean {
    try {
      equal(this.#machine.heap, this.#changed[variable] as Value, value);
      this.#changed[variable] = value;
      return true;
    } catch (error) {
      if (error instanceof ValueError) return false;
      throw error;
    }
  }

  #load(step: number): void {
    const { next } = this.#machine;
    const hashes = this.#hashes;
    for (let at = 0; at < next.length; at++) next[at] = this.#values[step * next.length + at] as Value;
    this.#machine.instance = this.#instances[step] as number;
    this.#current.step += 1;
    for (let other = 0; other < this.#count; other++) {
      if (other !== step && (hashes[other] !== hashes[step] || !this.#leadsToNext(other))) continue;
      for (const seen of this.#groups[this.#instances[other] as number] as Seen[]) seen.step = this.#current.step;
    }
  }

  #leadsToNext(step: number): boolean {
    const { next } = this.#machine;
    for (let at = 0; at < next.length; at++) if (next[at] !== this.#values[step * next.length + at]) return false;
    return true;
  }
}
