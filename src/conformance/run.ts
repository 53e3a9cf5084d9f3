import { cached } from "../base/cached.js";
import { present } from "../base/present.js";
import { isSameDatum } from "../report/plain-data.js";
import { actionOf, type Driver } from "./driver.js";
import { hintFor, quote } from "./errors.js";
import type { Edge, Graph, Node } from "./graph.js";
import { type Observed, Observer } from "./observer.js";
import { isObject, type Members, toJson, toMembers } from "./plain-values.js";
import type { Reply } from "./planner.js";
import { settle, Timeout, within } from "./time-limit.js";

/** What all paths of a test share. */
export class Subject {
  readonly observer: Observer;
  hasObserved = false;
  /** The names of the calls that were made, and of those that were refused. */
  readonly called = new Set<string>();
  readonly refused = new Set<string>();
  /** The variables in which possible states have differed. */
  readonly undetermined = new Set<string>();
  readonly #choices = new Map<string, readonly string[]>();

  /** `timeout`: milliseconds for each call of the driver. */
  constructor(
    readonly graph: Graph,
    readonly driver: Driver,
    readonly timeout: number,
  ) {
    this.observer = new Observer(graph.engine, graph.calls);
  }

  namesOfChoices({ from, call }: Edge): readonly string[] {
    if (from === this.graph.root) return this.observer.variables;
    return cached(this.#choices, call.name, () => {
      const own = this.graph.calls.signatures.flat().filter(({ name }) => name === call.name);
      return [...new Set(own.flatMap(({ choices }) => choices.map(({ name }) => name)))];
    });
  }
}

/** A call that was made. `read`: the choices of the edge that the driver has read. */
export interface Made {
  readonly edge: Edge;
  readonly read: Set<string>;
}

export type Failure = { readonly during: "start" | "step" | "observe" | "stop"; readonly offered: readonly Edge[] } & (
  | { readonly kind: "mismatch"; readonly observed: readonly Observed[] }
  | { readonly kind: "timeout"; readonly isBusy: boolean }
  | { readonly kind: "error"; readonly error: unknown }
);

/**
 * One life of the program. Observations may leave several states possible. A call is made only if it is enabled in all
 * of them, because the spec says nothing about other calls.
 */
export class Run {
  /** After a failure outside `stop`, the last one is the call that has failed. */
  readonly made: Made[] = [];
  /** For each call that has passed, the edges that agree with it. */
  readonly taken: (readonly Edge[])[] = [];
  failure: Failure | undefined;
  #states: readonly Node[];
  #system: { readonly value: unknown } | undefined;

  constructor(readonly subject: Subject) {
    this.#states = [subject.graph.root];
  }

  /** Returns the edges of the possible states. */
  get enabled(): readonly Edge[] {
    return this.#states.flatMap(({ edges }) => edges);
  }

  /** Makes the call of an edge. If it fails, the reply is `lost`. */
  async take(edge: Edge): Promise<Reply> {
    const { graph, driver, observer, timeout } = this.subject;
    if (this.#states.some((node) => graph.outcomes(node, edge.call).length === 0)) {
      this.subject.refused.add(edge.call.name);
      return "refused";
    }
    this.subject.called.add(edge.call.name);
    const read = new Set<string>();
    const choices = this.#choicesOf(edge, read);
    let during: Failure["during"] = edge.from === graph.root ? "start" : "step";
    let values: unknown;
    let thrown: { readonly error: unknown } | undefined;
    try {
      if (during === "start") {
        this.#system = { value: await within(timeout, () => driver.start(choices)) };
      } else {
        const [action, args] = [present(actionOf(driver, edge.call.name)), toMembers(edge.call.args)];
        await within(timeout, () => action.call(driver.actions, this.#system?.value, args, choices));
      }
      await settle();
      during = "observe";
      values = await this.#observe();
    } catch (error) {
      thrown = { error };
    }
    const outcomes = this.#states.map((node) => graph.outcomesLike(node, edge, [...read]));
    this.made.push({ edge, read });
    // The driver has followed a choice that the true state may not allow.
    const isLost = outcomes.some(({ length }) => length === 0);
    const undecided = (cause: unknown): TypeError => {
      const names = [...read].map(quote).join(", ");
      const problem = `${edge.call.text} has failed after it read ${names}, which the observed values do not determine`;
      return new TypeError(`${problem}; observe more variables`, { cause });
    };
    if (isLost && thrown !== undefined) throw undecided(thrown.error);
    const offered = isLost ? this.#states.flatMap((node) => graph.outcomes(node, edge.call)) : outcomes.flat();
    if (thrown !== undefined) return this.#fail(failureOf(thrown.error, during, offered));
    if (!isObject(values)) throw new TypeError("the driver's `observe` must return an object of variables");
    const observed = observer.resolve(values, (name) => {
      const hint = hintFor(name, observer.names);
      throw new TypeError(
        `\`observe\` returned ${quote(name)}, which is no variable or definition of the spec; ${hint}`,
      );
    });
    this.subject.hasObserved ||= observed.length > 0;
    const taken = offered.filter(({ to }) => observer.agrees(to.state, observed));
    if (isLost && taken.length === 0) throw undecided(values);
    if (isLost) return "lost";
    if (taken.length === 0) return this.#fail({ kind: "mismatch", during, offered, observed });
    this.taken.push(taken);
    this.#states = [...new Set(taken.map(({ to }) => to))];
    if (this.#states.length > 1) this.#noteUndetermined();
    return { offered, taken };
  }

  /** An earlier failure hides one of `stop`. */
  async stop(): Promise<void> {
    const { driver, timeout } = this.subject;
    const system = this.#system;
    this.#system = undefined;
    if (system === undefined || driver.stop === undefined) return;
    try {
      await within(timeout, () => driver.stop?.(system.value));
    } catch (error) {
      this.failure ??= failureOf(error, "stop", []);
    }
  }

  /** Returns a path of the spec that agrees with all calls that have passed. */
  witness(last: Node | undefined = this.#states[0]): Edge[] {
    let node = last;
    const backwards = this.taken.toReversed().map((edges) => {
      const edge = present(edges.find(({ to }) => to === node));
      node = edge.from;
      return edge;
    });
    return backwards.reverse();
  }

  #noteUndetermined(): void {
    const { graph, undetermined } = this.subject;
    const [first = [], ...others] = [...this.#states.slice(0, 2), ...this.#states.slice(-1)].map((node) =>
      graph.valuesOf(node),
    );
    for (const [slot, { name, value }] of first.entries())
      if (others.some((values) => !isSameDatum(value, values[slot]?.value))) undetermined.add(name);
  }

  #fail(failure: Failure): Reply {
    this.failure = failure;
    return "lost";
  }

  /** The copy is made at once and within the time limit, because an iterator may be endless. */
  #observe(): Promise<unknown> {
    const { driver, timeout } = this.subject;
    const copy = (values: unknown) => (isObject(values) && !(Symbol.iterator in values) ? toJson(values) : undefined);
    return within(timeout, () => {
      const values = driver.observe(this.#system?.value);
      const isLater = isObject(values) && typeof values.then === "function";
      return isLater ? Promise.resolve(values).then((later) => within(timeout, () => copy(later))) : copy(values);
    });
  }

  #choicesOf(edge: Edge, read: Set<string>): Members {
    const choices = {};
    const names = this.subject.namesOfChoices(edge);
    const values = names.length === 0 ? {} : toMembers(this.subject.graph.choices(edge));
    const choose = (name: string): unknown => {
      read.add(name);
      return Object.hasOwn(values, name) ? values[name] : undefined;
    };
    // The branches are no property, so a driver that copies or logs its choices need not follow them.
    for (const name of names.filter((each) => each !== this.subject.graph.calls.branchChoice))
      Object.defineProperty(choices, name, { get: () => choose(name), enumerable: true });
    if (edge.from === this.subject.graph.root) return choices;
    return new Proxy(choices, {
      get(target, name) {
        if (typeof name === "symbol" || name in target || name === "then" || name === "toJSON")
          return Reflect.get(target, name);
        if (names.includes(name)) return choose(name);
        throw new TypeError(`${edge.call.name} binds no ${quote(name)}; ${hintFor(name, names)}`);
      },
    });
  }
}

function failureOf(error: unknown, during: Failure["during"], offered: readonly Edge[]): Failure {
  const common = { during, offered };
  return error instanceof Timeout ? { ...common, kind: "timeout", ...error } : { ...common, kind: "error", error };
}
