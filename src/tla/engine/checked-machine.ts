import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import { excerptOf } from "../../core/contracts/outline.js";
import { EvaluationFault, type Fault, resultOrFault } from "../../core/contracts/transition-system.js";
import type { Spec } from "../core.js";
import { type AsymmetryWatch, Level, type Term } from "../evaluate/index.js";
import type { Heap } from "../values/index.js";
import { Identifier } from "./identity.js";
import { ImageCosts } from "./image-costs.js";
import { type BranchVisitor, Machine, type MachineOptions, type Predicate } from "./machine.js";
import { Orbits, watchOf } from "./orbits.js";

/*
 * Verifies SYMMETRY during the search. An evaluation can tell permuted values apart only if it uses one by name, or
 * depends on their order, and the evaluator counts these events. Without one, each permuted state gives the permuted
 * result. After one, the evaluation is repeated in all images of the state: a predicate must have the same truth, and
 * the successors must be in the same orbits. Otherwise the result is an error at the span of SYMMETRY. A permutation
 * maps the instances of a named action to each other, so it suffices if those actions agree that had an event.
 *
 * If a search of representatives finds no such error, each reachable state is in an orbit that it has visited, and has
 * the claims of its representative. `Init` need not be symmetric for that.
 */

/** The estimated work on one action or claim, in expanded states. */
const SHARE_OF_PART = 0.25;

export function machineOf(spec: Spec, heap: Heap, options: MachineOptions): Machine {
  const orbits = options.symmetry === "verified" ? Orbits.of({ spec, heap }) : undefined;
  return orbits === undefined ? new Machine(spec, heap, options) : new CheckedMachine(spec, heap, options, orbits);
}

/** Returns what tells permuted values apart, as a clause, if that is the cause of the error. */
export function asymmetryOf({ symmetry }: Spec, { span, message }: Fault): string | undefined {
  return span.start === symmetry?.expr.span.start ? message : undefined;
}

/** Makes a machine report each action and claim that it evaluates in the images of a state. */
export function profileImages(machine: Machine): void {
  if (machine instanceof CheckedMachine) machine.costs.isProfiled = true;
}

/** Tells a machine that it sees only samples of a compiled search. They then show what costs that search its speed. */
export function sampleImages(machine: Machine): void {
  if (machine instanceof CheckedMachine) machine.costs.isSampled = true;
}

class CheckedMachine extends Machine {
  readonly costs = new ImageCosts(this);
  readonly #orbits: Orbits;
  readonly #watch: AsymmetryWatch;
  /** True if there was an event while the actions and claims were taken apart. Then no evaluation is safe. */
  readonly #isAlwaysSuspect: boolean;
  readonly #firstCause: Span | undefined;
  /** The transitions that had events in this state, with a cause. -1 stands for an unknown one. */
  readonly #suspects = new Map<number, Span | undefined>();
  /** Index into `instances`. */
  #running = -1;
  #tracker: (BranchVisitor & { readonly inner: BranchVisitor }) | undefined;
  #describeBranch: (() => string) | undefined;
  /** An error among the branches that were listed last. */
  #error: Fault | undefined;

  constructor(spec: Spec, heap: Heap, options: MachineOptions, orbits: Orbits) {
    const watch = watchOf(orbits);
    super(spec, heap, options, watch);
    this.#orbits = orbits;
    this.#watch = watch;
    this.#isAlwaysSuspect = watch.events > 0;
    this.#firstCause = watch.cause;
  }

  override successors(visitor: BranchVisitor): boolean {
    const watch = this.#watch;
    const suspects = this.#suspects;
    const isTracked = !this.#isAlwaysSuspect;
    watch.events = 0;
    watch.cause = undefined;
    this.costs.expanded += 1;
    if (suspects.size > 0) suspects.clear();
    if (!super.successors(isTracked ? this.#tracking(visitor) : visitor)) return false;
    if (watch.events === 0 && suspects.size === 0 && !this.#isAlwaysSuspect) return true;
    if (isTracked) this.#blame();
    const { permutations } = watch;
    if (isTracked && !suspects.has(-1)) {
      for (const [at, cause] of suspects)
        this.costs.add(present(this.transitions[at]).name, cause, permutations * SHARE_OF_PART);
      const isSkipped = (instance: number): boolean => !suspects.has(present(this.instances[instance]).transition);
      // Another action may make up for a difference.
      if (this.#findDifference(isSkipped) === undefined) return true;
    } else this.costs.add(present(this.behaviour).next.name, watch.cause ?? this.#firstCause, permutations);
    const transition = this.#findDifference(() => false);
    if (transition === undefined) return true;
    return visitor.fault(this.#asymmetry(present(this.transitions[transition]).name, this.#error), transition);
  }

  /** Returns a visitor that also finds the transitions with events. */
  #tracking(visitor: BranchVisitor): BranchVisitor {
    this.#running = -1;
    if (this.#tracker?.inner === visitor) return this.#tracker;
    const { isSkipped: isUnwanted } = visitor;
    const isSkipped = (instance: number): boolean => {
      this.#blame();
      this.#running = instance;
      return isUnwanted?.(instance) === true;
    };
    this.#tracker = { ...visitor, isSkipped, inner: visitor };
    return this.#tracker;
  }

  #blame(): void {
    const watch = this.#watch;
    if (watch.events === 0) return;
    const transition = this.instances[this.#running]?.transition ?? -1;
    this.#suspects.set(transition, watch.cause ?? this.#suspects.get(transition));
    watch.events = 0;
    watch.cause = undefined;
  }

  /** Returns a transition with a branch that `now` or one of its images lacks. */
  #findDifference(isSkipped: (instance: number) => boolean): number | undefined {
    const own = this.effects.aside(() => this.#branches(isSkipped));
    return this.#findInImages([this.now], () => {
      const other = this.#branches(isSkipped);
      return firstMissing(own, other) ?? firstMissing(other, own);
    });
  }

  override predicate(terms: readonly Term[], name = "a predicate", salt?: () => string): Predicate {
    const code = super.predicate(terms, name, salt);
    const watch = this.#watch;
    const isOfSteps = terms.some((term) => this.evaluator.level(term) > Level.state);
    const states = isOfSteps ? [this.now, this.next] : [this.now];
    return () => {
      const { events: before, cause: outer } = watch;
      watch.cause = undefined;
      const truth = code();
      const { cause } = watch;
      watch.cause = outer;
      if (watch.events === before && !this.#isAlwaysSuspect) return truth;
      this.costs.add(name, cause ?? this.#firstCause, watch.permutations * SHARE_OF_PART);
      const other = this.#findInImages(states, () => [resultOrFault(code)].find((each) => each !== truth));
      watch.events = before;
      watch.cause = outer;
      if (other === undefined) return truth;
      throw new EvaluationFault(this.#asymmetry(name, typeof other === "boolean" ? undefined : other));
    };
  }

  /** Calls `find` with each image in place of the states, until it returns something. */
  #findInImages<T>(states: readonly Int32Array[], find: () => T | undefined): T | undefined {
    const orbits = this.#orbits;
    const originals = states.map((state) => state.slice());
    const seen = new Set([states.join()]);
    const { repeats } = this.#watch;
    this.#watch.repeats *= orbits.group.length;
    try {
      for (let permutation = 1; permutation < orbits.group.length; permutation++) {
        for (const [at, original] of originals.entries())
          states[at]?.set(original.map((value) => orbits.image(value, permutation)));
        const found = seen.size < seen.add(states.join()).size ? this.effects.aside(find) : undefined;
        if (found !== undefined) return found;
      }
      return undefined;
    } finally {
      this.#watch.repeats = repeats;
      for (const [at, original] of originals.entries()) states[at]?.set(original);
    }
  }

  /** Returns the transitions of the branches of `now`, by what a search of orbits sees of each. */
  #branches(isSkipped: (instance: number) => boolean): ReadonlyMap<string, number> {
    this.#describeBranch ??= this.#compileDescription();
    const describe = this.#describeBranch;
    const branches = new Map<string, number>();
    this.#error = undefined;
    super.successors({
      isSkipped,
      state: (transition) => branches.set(describe(), transition).size > 0,
      fault: (fault, transition) => {
        this.#error ??= fault;
        return branches.set("error", transition).size > 0;
      },
    });
    return branches;
  }

  #compileDescription(): () => string {
    const identifier = new Identifier(this, true);
    const orbits = this.#orbits;
    const claims = this.claims.flatMap(({ part }, index) => (part === "step" ? [this.claim(index)] : []));
    const least = new Int32Array(this.next.length);
    return () => {
      const identity = identifier.identify(false);
      const orbit = this.spec.view === undefined ? orbits.least(this.next, least).join() : identity.key;
      const truths = claims.map((claim) => resultOrFault(claim) === true);
      return `${orbit} ${identity.dropped} ${identity.isOutside} ${truths}`;
    };
  }

  /** See `Symmetry.asymmetryOf`. `error`: that of an image, if the difference is one. */
  #asymmetry(name: string, error: Fault | undefined): Fault {
    const { span } = present(this.spec.symmetry).expr;
    if (error !== undefined) return { kind: "limit", span, message: excerptOf(error.span, this.spec), parts: [] };
    return { kind: "assert", span, message: `\`${name}\` tells the values apart`, parts: [] };
  }
}

function firstMissing(branches: ReadonlyMap<string, number>, others: ReadonlyMap<string, number>): number | undefined {
  for (const [branch, transition] of branches) if (!others.has(branch)) return transition;
  return undefined;
}
