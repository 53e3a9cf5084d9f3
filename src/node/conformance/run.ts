import { isDeepStrictEqual } from "node:util";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { actionOf, type Driver } from "./driver.js";
import { hintFor, quote, Undetermined } from "./errors.js";
import type { Edge, Graph, Node } from "./graph.js";
import { type Observable, type Observed, Observer } from "./observer.js";
import { isObject, type Members, toJson, toMembers, toPlain } from "./plain-values.js";
import type { Reply } from "./planner.js";
import { awaitWithin, settle, Timeout, within } from "./time-limit.js";

/** What all paths of a test share. */
export class Subject {
  readonly observer: Observer;
  hasObserved = false;
  /** The edge of the last call. Its choices can be looked up here without counting as read. */
  current: Edge | undefined;
  /**
   * A failed call of a process does not show which choices it has used, so all count as read. That is `unlikely` if its
   * action has only been answered without any. Such a failure is never undecided.
   */
  reads: "known" | "assumed" | "unlikely" = "known";
  /** The names of the calls that were made, and of those that were refused. */
  readonly called = new Set<string>();
  readonly refused = new Set<string>();
  /** The variables in which possible states have differed. */
  readonly undetermined = new Set<string>();
  readonly #choices = new Map<string, readonly string[]>();
  /** By the id of a node. Paths pass each state many times. */
  readonly #values = new WeakMap<Observable, (Datum | undefined)[]>();

  /** `timeout`: milliseconds for each call of the driver. */
  constructor(
    readonly graph: Graph,
    readonly driver: Driver,
    readonly timeout: number,
  ) {
    this.observer = new Observer(graph.engine, graph.calls);
  }

  agrees({ id, state }: Node, observed: readonly Observed[]): boolean {
    return observed.every(({ of, value }) => {
      const values = this.#values.getOrInsert(of, []);
      values[id] ??= of.valueIn(state);
      return this.observer.isSame(values[id], value, of.type);
    });
  }

  namesOfChoices({ from, call }: Edge): readonly string[] {
    if (from === this.graph.root) return this.observer.variables;
    return this.#choices.getOrInsertComputed(call.name, () => {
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

interface Call extends Made {
  readonly choices: Members;
  during: Failure["during"];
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
  #running: Call | undefined;
  /** What the last call of `takeAtOnce` has observed. */
  #early: unknown;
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
    const call = this.#prepare(edge);
    if (call === undefined) return "refused";
    const acted = within(this.subject.timeout, () => this.#act(call));
    return this.#complete(call, acted);
  }

  /** Like `take`, under a time limit of the caller. If the program is not idle, returns the rest of the call. */
  takeAtOnce(edge: Edge, isIdle: () => boolean): Reply | (() => Promise<Reply>) {
    const call = this.#prepare(edge);
    if (call === undefined) return "refused";
    const { driver, timeout } = this.subject;
    let values: unknown;
    try {
      const result = this.#act(call);
      if (isThenable(result) || !isIdle()) return () => this.#complete(call, awaitWithin(timeout, result));
      this.#keep(call, result);
      values = this.#copy(driver.observe(this.#system?.value));
      if (!isIdle()) return () => this.#judgeLater(call, awaitWithin(timeout, values));
    } catch (error) {
      return this.#judge(call, undefined, { error });
    }
    this.#early = values;
    return this.#judge(call, values);
  }

  /** True if the program has moved on since `takeAtOnce`. A message to an open port starts work that no hook sees. */
  hasMovedOn(): Promise<boolean> {
    const { driver, timeout } = this.subject;
    return within(timeout, () => this.#copy(driver.observe(this.#system?.value))).then(
      (values) => !isDeepStrictEqual(values, this.#early),
      () => false,
    );
  }

  /** Ends a call that the time limit of `takeAtOnce` has stopped. Returns false if the program was not running. */
  timeOut(timeout: Timeout): boolean {
    if (this.#running === undefined) return false;
    this.#judge(this.#running, undefined, { error: timeout });
    return true;
  }

  /** Returns undefined if the call is refused. */
  #prepare(edge: Edge): Call | undefined {
    const { graph, refused, called } = this.subject;
    if (this.#states.some((node) => graph.outcomes(node, edge.call).length === 0)) {
      refused.add(edge.call.name);
      return undefined;
    }
    called.add(edge.call.name);
    const read = new Set<string>();
    return { edge, read, choices: this.#choicesOf(edge, read), during: edge.from === graph.root ? "start" : "step" };
  }

  #act(call: Call): unknown {
    const { driver } = this.subject;
    const { edge, choices, during } = call;
    this.#running = call;
    this.subject.current = edge;
    if (during === "start") return driver.start(choices);
    const action = present(actionOf(driver, edge.call.name));
    return action.call(driver.actions, this.#system?.value, toMembers(edge.call.args), choices);
  }

  #keep(call: Call, result: unknown): void {
    if (call.during === "start") this.#system = { value: result };
    call.during = "observe";
  }

  #complete(call: Call, acted: Promise<unknown>): Promise<Reply> {
    const { driver, timeout } = this.subject;
    const observed = acted.then(async (result) => {
      this.#keep(call, result);
      await settle();
      return within(timeout, () => this.#copy(driver.observe(this.#system?.value)));
    });
    return this.#judgeLater(call, observed);
  }

  #judgeLater(call: Call, observed: Promise<unknown>): Promise<Reply> {
    return observed.then(
      (values) => this.#judge(call, values),
      (error: unknown) => this.#judge(call, undefined, { error }),
    );
  }

  #judge({ edge, read, during }: Call, values: unknown, thrown?: { readonly error: unknown }): Reply {
    const { graph, observer } = this.subject;
    this.#running = undefined;
    const outcomes = this.#states.map((node) => graph.outcomesLike(node, edge, [...read]));
    this.made.push({ edge, read });
    // The driver has followed a choice that the true state may not allow.
    const isLost = outcomes.some(({ length }) => length === 0);
    const undecided = (cause: unknown): TypeError => {
      const names = [...read].map(quote).join(", ");
      const verb = this.subject.reads === "known" ? " after it read" : ", and may have used";
      const problem = `${edge.call.text} has failed${verb} ${names}, which the observed values do not determine`;
      return new Undetermined(problem, "observe more variables", { cause });
    };
    if (isLost && thrown !== undefined && this.subject.reads !== "unlikely") throw undecided(thrown.error);
    if (thrown !== undefined) return this.#fail(failureOf(thrown.error, during, outcomes.flat()));
    const offered = isLost ? this.#states.flatMap((node) => graph.outcomes(node, edge.call)) : outcomes.flat();
    if (!isObject(values)) throw new TypeError("the driver's `observe` must return an object of variables");
    const observed = observer.resolve(values, (name) => {
      const hint = hintFor(name, observer.names);
      throw new TypeError(
        `\`observe\` returned ${quote(name)}, which is no variable or definition of the spec; ${hint}`,
      );
    });
    this.subject.hasObserved ||= observed.length > 0;
    const taken = offered.filter(({ to }) => this.subject.agrees(to, observed));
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
  #copy(values: unknown): unknown {
    const copy = (all: unknown) => (isObject(all) && !(Symbol.iterator in all) ? toJson(all) : undefined);
    if (!isThenable(values)) return copy(values);
    return Promise.resolve(values).then((later) => within(this.subject.timeout, () => copy(later)));
  }

  #choicesOf(edge: Edge, read: Set<string>): Members {
    const choices = {};
    const names = this.subject.namesOfChoices(edge);
    const all = names.length === 0 ? [] : this.subject.graph.choices(edge);
    const values = new Map<string, unknown>();
    const choose = (name: string): unknown => {
      read.add(name);
      const choice = all.find((each) => each.name === name);
      return choice && values.getOrInsertComputed(name, () => toPlain(choice.value));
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

function isThenable(value: unknown): boolean {
  return typeof (value as Partial<PromiseLike<unknown>> | undefined)?.then === "function";
}

function failureOf(error: unknown, during: Failure["during"], offered: readonly Edge[]): Failure {
  const common = { during, offered };
  return error instanceof Timeout ? { ...common, kind: "timeout", ...error } : { ...common, kind: "error", error };
}
