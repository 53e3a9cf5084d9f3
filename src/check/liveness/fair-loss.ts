import { type FairLoss, NO_TRANSFERS, type Transfers } from "../../core/contracts/temporal.js";
import { type Arena, Numbers, type Slice } from "../../speed/search/storage/paged-list.js";
import type { Vertices } from "./fair-cycles.js";
import type { FairGroups } from "./fairness.js";
import type { Graph } from "./state-graph.js";

/*
 * `FairLoss` is a Streett condition on edges, for each message. If a component loses a message and never receives it, a
 * fair run that stays there eventually avoids these losses. They are removed, and the rest is split into components
 * again. The condition never forces a step, so it does not matter for where a behaviour may stop.
 *
 * A stuttering step can receive a message too. It is no edge, because formulas and fair groups must not see it. But a
 * behaviour can take it whenever it visits its state. So a cycle receives the message if it contains that state.
 */

export type TransfersOf = (step: number) => Transfers;

/** Returns undefined if no channel is `fair lossy`. */
export function transfersIn({ actors }: Graph, { loss }: FairGroups): TransfersOf | undefined {
  return loss && ((step) => (step < 0 ? NO_TRANSFERS : loss.transfersOf(actors.at(step))));
}

/** The messages that stuttering steps can receive, by state. */
export class StutteringReceptions {
  readonly #loss: StepTransfers;
  /** By state: the index of its last entry, plus one. */
  readonly #last: Numbers;
  /** By entry: a message, and the index of the entry before it in the same state, plus one. */
  readonly #messages: Numbers;
  readonly #previous: Numbers;

  constructor(loss: StepTransfers, arena: Arena) {
    this.#loss = loss;
    this.#last = new Numbers(arena);
    this.#messages = new Numbers(arena);
    this.#previous = new Numbers(arena);
  }

  /** Records a step if it stutters, and returns whether it does. */
  take(from: number, to: number, actor: number): boolean {
    if (!(this.#loss.isStuttering?.(actor) ?? from === to)) return false;
    for (const message of this.#loss.transfersOf(actor).received) {
      this.#messages.push(message);
      this.#previous.push(this.#last.at(from));
      this.#last.set(from, this.#messages.length);
    }
    return true;
  }

  /** Returns the transfers of all stuttering steps of a state together. */
  at(state: number): Transfers {
    if (this.#messages.length === 0) return NO_TRANSFERS;
    const received: number[] = [];
    for (let entry = this.#last.at(state); entry > 0; entry = this.#previous.at(entry - 1))
      received.push(this.#messages.at(entry - 1));
    return { lost: undefined, received };
  }
}

export interface StepTransfers extends Pick<FairLoss, "transfersOf"> {
  /** Defined for a graph of orbits, in which other steps can lead back to their state too. */
  isStuttering?(label: number): boolean;
}

/** The messages that some steps lose, and none of them receives. */
export class Unreceived {
  readonly messages = new Set<number>();
  readonly #received = new Set<number>();

  add({ lost, received }: Transfers): void {
    for (const message of received) {
      this.#received.add(message);
      this.messages.delete(message);
    }
    if (lost !== undefined && !this.#received.has(lost)) this.messages.add(lost);
  }
}

export function unreceivedOn(steps: readonly Transfers[]): ReadonlySet<number> {
  const unreceived = new Unreceived();
  for (const each of steps) unreceived.add(each);
  return unreceived.messages;
}

/** Some vertices without the losses that no fair run takes infinitely often. */
export class WithoutUnfairLosses implements Vertices {
  readonly size: number;
  readonly #all: Vertices;
  readonly #transfersOf: TransfersOf;
  readonly #receptions: Graph["receptions"];
  /** By vertex: an index into `#sets`. All vertices of a component have the same. */
  readonly #indices: Numbers;
  /** Sets of messages that may not be lost. */
  readonly #sets: ReadonlySet<number>[] = [new Set()];

  constructor(all: Vertices, transfersOf: TransfersOf, receptions: Graph["receptions"], arena: Arena) {
    this.size = all.size;
    this.#all = all;
    this.#transfersOf = transfersOf;
    this.#receptions = receptions;
    this.#indices = new Numbers(arena, all.size);
  }

  state(vertex: number): number {
    return this.#all.state(vertex);
  }

  edges(vertex: number): number {
    return this.#all.edges(vertex);
  }

  step(vertex: number, edge: number): number {
    return this.#all.step(vertex, edge);
  }

  /** A loss changes the state, so it is no loop. */
  hasLoop(vertex: number): boolean {
    return this.#all.hasLoop(vertex);
  }

  target(vertex: number, edge: number): number {
    const { lost } = this.#transfersOf(this.step(vertex, edge));
    return lost !== undefined && this.keptAt(vertex).has(lost) ? -1 : this.#all.target(vertex, edge);
  }

  /** Returns the messages whose losses are removed at a vertex. */
  keptAt(vertex: number): ReadonlySet<number> {
    return this.#sets[this.#indices.at(vertex)] ?? new Set();
  }

  /** Removes the losses of the messages that a component never receives. Returns false if it has no such loss. */
  removeFrom(component: Slice, isInside: (vertex: number) => boolean): boolean {
    const unreceived = new Unreceived();
    for (let at = 0; at < component.length; at++) {
      const vertex = component.at(at);
      if (this.#receptions) unreceived.add(this.#receptions.at(this.state(vertex)));
      for (let edge = 0, edges = this.edges(vertex); edge < edges; edge++)
        if (isInside(this.target(vertex, edge))) unreceived.add(this.#transfersOf(this.step(vertex, edge)));
    }
    if (unreceived.messages.size === 0) return false;
    const index = this.#sets.push(new Set([...this.keptAt(component.at(0)), ...unreceived.messages])) - 1;
    for (let at = 0; at < component.length; at++) this.#indices.set(component.at(at), index);
    return true;
  }
}
