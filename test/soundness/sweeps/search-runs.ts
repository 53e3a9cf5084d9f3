import { expect, onTestFinished } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { SearchCounters } from "../../../src/core/contracts/search-counters.js";
import type { Fault, StepVisitor, TransitionSystem } from "../../../src/core/contracts/transition-system.js";
import type { CompiledModel } from "../../../src/speed/abi/abi.js";
import type { PackedOptions } from "../../../src/speed/search/packed/options.js";
import { PackedSearch } from "../../../src/speed/search/packed/search.js";
import type { SearchListener } from "../../../src/speed/search/packed/search-listener.js";
import { TeamGrowth } from "../../../src/speed/search/runtime/team-growth.js";
import { restored } from "../../support/checkpoints.js";
import { InlineThreads } from "../../support/inline-threads.js";
import { Shelf } from "../../support/shelf.js";
import type { Branch, Graph, Limits, Outcome, Place, Truth } from "./search-oracle.js";
import { isFailure, OracleSearch, range } from "./search-oracle.js";
import { claimIndexOf } from "./search-tables.js";

/* Runs the searches of src/ on a graph, and describes their results in the terms of the oracle. */

/** Like `toEqual`, and many times faster on long lists. It shows only the first item that differs. */
export function expectSame(actual: unknown, expected: unknown, label = ""): void {
  if (JSON.stringify(actual) === JSON.stringify(expected)) return;
  if (Array.isArray(actual) && Array.isArray(expected)) {
    for (const at of range(Math.max(actual.length, expected.length)))
      expectSame(actual[at], expected[at], `${label}[${at}]`);
  }
  expect(actual, label).toEqual(expected);
}

export function expectOutcome(actual: Outcome, expected: Outcome, label: string): void {
  const listed = ({ end, counts, events, excluded }: Outcome) => [end, counts, Object.entries(events).sort(), excluded];
  expectSame(listed(actual), listed(expected), label);
  expectSame(actual.arrivals, expected.arrivals, label);
}

export function expectFlags(actual: Record<"taken" | "changed", ArrayLike<number>>, expected: OracleSearch): void {
  const flags = [actual.taken, actual.changed].map((counts) => Array.from(counts, Boolean));
  expectSame(flags, [expected.taken, expected.changed]);
}

export function countsOf({ states, initial, outside, steps, depth, expanded }: SearchCounters): Outcome["counts"] {
  return { states, initial, outside, steps, depth, expanded };
}

/** The location of an error is the start of its span. Each three nodes have one hash. */
export function systemOf(graph: Graph): TransitionSystem<number> {
  const faultAt = (start: number): Fault => ({ message: "", kind: "assert", span: { start, end: 99 }, parts: [] });
  const truthOf = (truth: Truth | undefined) => (typeof truth === "number" ? faultAt(truth) : present(truth));
  const visit = (branches: readonly Branch[], visitor: StepVisitor<number>) =>
    branches.every((each) =>
      "to" in each ? visitor.step(each.to, each.by) : visitor.fault(faultAt(each.error), each.by),
    );
  return {
    transitions: range(graph.transitions).map((at) => ({ kind: "action", name: `T${at}`, span: { start: 0, end: 0 } })),
    invariants: graph.invariants.length,
    reachables: graph.reachables.length,
    constraints: graph.constraints.length,
    stepInvariants: graph.stepInvariants.length,
    hasCrashes: graph.hasCrashes,
    initial: ({ state, fault }) => visit(graph.initial, { step: state, fault }),
    successors: (node, visitor) => visit(present(graph.branches[node]), visitor),
    hash: (node) => Math.floor(node / 3) ** 3,
    equals: (one, other) => one === other,
    invariant: (at, node) => truthOf(graph.invariants[at]?.(node)),
    reachable: (at, node) => truthOf(graph.reachables[at]?.(node)),
    constraint: (at, node) => truthOf(graph.constraints[at]?.(node)),
    stepInvariant: (at, from, to) => truthOf(graph.stepInvariants[at]?.(from, to)),
    mayTerminate: (node) => truthOf(graph.mayTerminate(node)),
  };
}

const KINDS = ["invariant", "reachable", "constraint", "step invariant"];

export const eventOf = (kind: number, index: number, truth: number): string =>
  truth >= 2 ? `error ${truth - 2}` : `${KINDS[kind]} ${index}`;

export type RunOptions = PackedOptions & Limits;

export class PackedRun implements SearchListener {
  search: PackedSearch;
  readonly #events: Outcome["events"] = {};
  readonly #decided: number[] = [];
  #options: RunOptions;

  constructor(
    readonly graph: Graph,
    model: CompiledModel,
    options: RunOptions = {},
  ) {
    this.#options = options;
    this.search = new PackedSearch(model, this, options);
  }

  onVerdict(kind: number, index: number, truth: number, ...place: Place): boolean {
    if (truth < 2) {
      this.#decided.push(claimIndexOf(this.graph, kind, index));
      this.search.markDecided(claimIndexOf(this.graph, kind, index));
    }
    return this.#report(eventOf(kind, index, truth), place);
  }

  onStepVerdict(index: number, truth: number, from: number, branch: number): boolean {
    return this.onVerdict(3, index, truth, from, branch);
  }

  onError(state: number, branch: number, transition: number, location: number): boolean {
    if (state < 0) expectSame(this.graph.initial[branch], { error: location, by: 0 });
    else expectSame(transition, 1);
    return this.#report(`error ${location}`, state < 0 ? [state] : [state, branch]);
  }

  onDeadlock(state: number, truth: number): boolean {
    return this.#report(truth === 0 ? "deadlock" : `error ${truth - 2}`, [state]);
  }

  onLevelEnd(): void {}

  #report(event: string, place: Place): boolean {
    this.#events[event] ??= place;
    return this.#options.endsAtFailure === true && isFailure(event);
  }

  /** Searches until the states below a number are expanded. */
  advanceTo(position: number): this {
    this.search.pauseAt = position;
    while (this.search.advance(3) && this.search.position < position);
    return this;
  }

  /** Goes on from a checkpoint, with other code and options. */
  resume(model: CompiledModel, options: RunOptions = {}): this {
    const { search, pieces } = present(this.search.save());
    const bytes = Buffer.concat(Array.from(pieces(), (piece) => piece.slice()));
    const from = restored({ head: { told: [], search }, bytes });
    this.search.release();
    this.#options = options;
    this.search = new PackedSearch(model, this, { ...options, from });
    from.end();
    for (const index of this.#decided) this.search.markDecided(index);
    return this;
  }

  get outcome(): Outcome {
    const { search } = this;
    const { counters, excluded } = search;
    const events = { ...this.#events };
    for (const [at, { count, first }] of excluded.entries()) if (count > 0) events[`outside ${at}`] = [first];
    const arrivals = range(search.found).map((state): Place => {
      const { from = -1, branch } = search.arrival(state);
      return [from, branch];
    });
    const counts = countsOf(counters);
    return { end: counters.end, counts, arrivals, events, excluded: excluded.map(({ count }) => count) };
  }

  /** Finishes the search, and compares it with the oracle. */
  expectRight(label = "", expected = new OracleSearch(this.graph, this.#options)): OracleSearch {
    expectOutcome(this.advanceTo(Infinity).outcome, expected.outcome, label);
    if (expected.outcome.end === "exhausted") expectFlags(this.search, expected);
    return expected;
  }
}

export function everyNthTime(period: number): () => boolean {
  let calls = 0;
  return () => ++calls % period === 0;
}

export const sharedShelf = () => Object.assign(new Shelf(), { isShared: true });

export function inlineThreads(): InlineThreads {
  const threads = new InlineThreads();
  onTestFinished(() => threads.end());
  return threads;
}

/** Returns the options for workers of which one more joins at every fourth batch. */
export function teamOf(workers: number) {
  let batches = 0;
  const allowed = (most: number): number => Math.min(most, Math.ceil(++batches / 4));
  return { workers, threads: inlineThreads(), growth: Object.assign(new TeamGrowth(), { allowed }) };
}
