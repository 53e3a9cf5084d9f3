import { present } from "../../base/present.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import { EvaluationFault, type Fault, resultOrFault } from "../../engine/transition-system.js";
import type { Spec } from "../core.js";
import { type AsymmetryWatch, Level, type Term } from "../evaluate/index.js";
import type { Heap } from "../values/index.js";
import { Identifier } from "./identity.js";
import { type BranchVisitor, Machine, type MachineOptions, type Predicate } from "./machine.js";
import { Orbits } from "./orbits.js";

/*
 * Verifies SYMMETRY during the search. An evaluation can tell permuted values apart only if it uses one by name, or
 * depends on their order, and the evaluator counts these events. Without one, each permuted state gives the permuted
 * result. After one, the evaluation is repeated in all images of the state: a predicate must have the same truth, and
 * the successors must be in the same orbits. Otherwise the result is an error at the span of SYMMETRY.
 *
 * If a search of representatives finds no such error, each reachable state is in an orbit that it has visited, and has
 * the claims of its representative. `Init` need not be symmetric for that.
 */

export function machineOf(spec: Spec, heap: Heap, options: MachineOptions): Machine {
  const orbits = options.symmetry === "verified" ? Orbits.of({ spec, heap }) : undefined;
  return orbits === undefined ? new Machine(spec, heap, options) : new CheckedMachine(spec, heap, options, orbits);
}

/** Returns what tells permuted values apart, as a clause, if that is the cause of the error. */
export function asymmetryOf({ symmetry }: Spec, { span, message }: Fault): string | undefined {
  return span.start === symmetry?.expr.span.start ? message : undefined;
}

export function watchOf(orbits: Orbits): AsymmetryWatch {
  return {
    events: 0,
    cause: undefined,
    permutations: orbits.group.length,
    otherOrders: (set) => orbits.otherOrders(set),
    isMoved: (value) => orbits.isMoved(value),
    comparesFields: !isSwitchedOff("chosen-fields"),
  };
}

class CheckedMachine extends Machine {
  readonly #orbits: Orbits;
  readonly #watch: AsymmetryWatch;
  /** True if there was an event while the actions and claims were taken apart. Then no evaluation is safe. */
  readonly #isAlwaysSuspect: boolean;
  #describeBranch: (() => string) | undefined;

  constructor(spec: Spec, heap: Heap, options: MachineOptions, orbits: Orbits) {
    const watch = watchOf(orbits);
    super(spec, heap, options, watch);
    this.#orbits = orbits;
    this.#watch = watch;
    this.#isAlwaysSuspect = watch.events > 0;
  }

  override successors(visitor: BranchVisitor): boolean {
    const watch = this.#watch;
    watch.events = 0;
    if (!super.successors(visitor)) return false;
    if (watch.events === 0 && !this.#isAlwaysSuspect) return true;
    const own = this.effects.aside(() => this.#branches());
    const transition = this.#findInImages([this.now], () => {
      const other = this.#branches();
      return firstMissing(own, other) ?? firstMissing(other, own);
    });
    if (transition === undefined) return true;
    return visitor.fault(this.#asymmetry(present(this.transitions[transition]).name), transition);
  }

  override predicate(terms: readonly Term[], name = "a predicate", salt?: () => string): Predicate {
    const code = super.predicate(terms, name, salt);
    const watch = this.#watch;
    const isOfSteps = terms.some((term) => this.evaluator.level(term) > Level.state);
    const states = isOfSteps ? [this.now, this.next] : [this.now];
    return () => {
      const before = watch.events;
      const truth = code();
      if (watch.events === before && !this.#isAlwaysSuspect) return truth;
      const differs = this.#findInImages(states, () => resultOrFault(code) !== truth || undefined);
      watch.events = before;
      if (differs) throw new EvaluationFault(this.#asymmetry(name));
      return truth;
    };
  }

  /** Calls `find` with each image in place of the states, until it returns something. */
  #findInImages<T>(states: readonly Int32Array[], find: () => T | undefined): T | undefined {
    const orbits = this.#orbits;
    const originals = states.map((state) => state.slice());
    const seen = new Set([states.join()]);
    try {
      for (let permutation = 1; permutation < orbits.group.length; permutation++) {
        for (const [at, original] of originals.entries())
          states[at]?.set(original.map((value) => orbits.image(value, permutation)));
        const found = seen.size < seen.add(states.join()).size ? this.effects.aside(find) : undefined;
        if (found !== undefined) return found;
      }
      return undefined;
    } finally {
      for (const [at, original] of originals.entries()) states[at]?.set(original);
    }
  }

  /** Returns the transitions of the branches of `now`, by what a search of orbits sees of each. */
  #branches(): ReadonlyMap<string, number> {
    this.#describeBranch ??= this.#compileDescription();
    const describe = this.#describeBranch;
    const branches = new Map<string, number>();
    super.successors({
      state: (transition) => branches.set(describe(), transition).size > 0,
      fault: (_, transition) => branches.set("error", transition).size > 0,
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

  #asymmetry(name: string): Fault {
    const message = `\`${name}\` tells the values apart`;
    return { kind: "assert", span: present(this.spec.symmetry).expr.span, message, parts: [] };
  }
}

function firstMissing(branches: ReadonlyMap<string, number>, others: ReadonlyMap<string, number>): number | undefined {
  for (const [branch, transition] of branches) if (!others.has(branch)) return transition;
  return undefined;
}
