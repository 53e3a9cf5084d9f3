import { withoutError } from "../../evaluate/context.js";
import { type Heap, kindOf, type Value } from "../../values/index.js";
import {
  ALWAYS,
  all,
  and,
  assuming,
  balanced,
  type Graph,
  type Guarded,
  implies,
  NEVER,
  type Node,
  not,
  or,
  some,
} from "../terms/index.js";
import { Clashes } from "./clashes.js";
import { type Constant, NOTHING, type Symbolic } from "./symbolic.js";

/** A result, which means nothing where `failure` holds. */
export interface Attempt<T> {
  readonly value: T;
  readonly failure: Node;
}

/**
 * Collects the condition under which operations on symbolic values fail. It holds at least wherever the evaluator has
 * an error or a warning. Anywhere else, an operation has the value that the evaluator gives.
 */
export class Run {
  readonly clashes: Clashes;
  /** The number of guards around the present operation that depend on the state. */
  guards = 0;
  readonly #constants = new Map<Value, Constant>();
  readonly #failures: Node[] = [];
  /** Where the failures of the innermost attempt start. */
  #start = 0;

  constructor(
    readonly heap: Heap,
    readonly graph: Graph,
  ) {
    this.clashes = new Clashes(heap, graph);
  }

  constant(value: Value): Constant {
    return this.#constants.getOrInsertComputed(value, (): Constant => {
      return { form: "constant", kind: kindOf(this.heap, value), value, members: undefined, table: undefined };
    });
  }

  /** Runs code of the evaluator. Its error is a failure. */
  computed(compute: () => Value): Symbolic {
    this.graph.tick();
    const value = withoutError(compute);
    return value === undefined ? this.failed() : this.constant(value);
  }

  /** True if the innermost attempt fails in every state. */
  get hasFailed(): boolean {
    return this.#failures.length > this.#start && this.#failures.at(-1) === ALWAYS;
  }

  fail(condition: Node): void {
    if (condition !== NEVER && !this.hasFailed) this.#failures.push(condition);
  }

  failed(): Symbolic {
    this.fail(ALWAYS);
    return NOTHING;
  }

  /** Returns the failure of an operation, and does not pass it on. */
  attempt<T>(operation: () => T, isGuarded = false): Attempt<T> {
    const failures = this.#failures;
    const outer = this.#start;
    const start = failures.length;
    this.#start = start;
    if (isGuarded) this.guards += 1;
    try {
      const value = operation();
      return { value, failure: failures.length === start ? NEVER : some(failures.splice(start)) };
    } finally {
      if (failures.length > start) failures.length = start;
      if (isGuarded) this.guards -= 1;
      this.#start = outer;
    }
  }

  /** Runs an operation that the evaluator reaches only where the guard holds. */
  under<T>(guard: Node, operation: () => T): T {
    if (guard === ALWAYS) return operation();
    const { value, failure } = this.attempt(operation, true);
    this.fail(within(guard, failure));
    return value;
  }

  /** Maps cases, each under its guard. */
  map<T, U>(cases: readonly Guarded<T>[], convert: (value: T) => U): Guarded<U>[] {
    return cases.map(({ guard, value }) => ({ guard, value: this.under(guard, () => convert(value)) }));
  }

  /** Restricts each case to where it passes a test. */
  filter<T>(cases: readonly Guarded<T>[], test: (value: T) => Node): Guarded<T>[] {
    return cases.map(({ guard, value }) => ({ guard: this.andThen(guard, () => test(value)), value }));
  }

  /** A conjunction that stops at its first false part. */
  inTurn<T>(items: Iterable<T>, test: (item: T) => Node): Node {
    const parts: Attempt<Node>[] = [];
    for (const item of items) {
      const part = this.attempt(() => test(item), parts.length > 0);
      if (part.value !== ALWAYS || part.failure !== NEVER) parts.push(part);
      if (part.value === NEVER) break;
    }
    if (parts.every(({ failure }) => failure === NEVER)) return all(parts.map(({ value }) => value));
    const whole = balanced(parts, (a, b) => ({
      value: and(a.value, b.value),
      failure: or(a.failure, within(a.value, b.failure)),
    }));
    this.fail(whole.failure);
    return whole.value;
  }

  /** Like `inTurn`, for the cases whose guards hold. */
  every<T>(cases: Iterable<Guarded<T>>, test: (value: T) => Node): Node {
    return this.inTurn(cases, ({ guard, value }) => {
      const holds = guard === NEVER ? ALWAYS : this.under(guard, () => test(value));
      return implies(guard, holds);
    });
  }

  exists<T>(cases: Iterable<Guarded<T>>, test: (value: T) => Node): Node {
    return not(this.every(cases, (value) => not(test(value))));
  }

  /** A conjunction whose second part is evaluated only where the first holds. */
  andThen(first: Node, second: () => Node): Node {
    return first === NEVER ? first : and(first, this.under(first, second));
  }
}

function within(guard: Node, failure: Node): Node {
  return and(guard, assuming(guard, failure));
}
