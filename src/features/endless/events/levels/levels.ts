import { present } from "../../../../core/base/present.js";
import type { Counts } from "../../../../core/contracts/result.js";
import type { BranchKind } from "../../../../core/contracts/split-model.js";
import { EventCode, type EventModule, TooWide } from "./event-code.js";
import { Mailboxes } from "./mailboxes.js";
import { StateTable } from "./state-table.js";

/*
 * A search by the number of events (docs/internals/events.md). A level is one event and its *burst*: all orders of any
 * number of deliveries. Before an event, all messages in flight but `late` are forgotten. The state is then *quiet*.
 * More messages only allow more, so a quiet state keeps as many as it may.
 */

/** The work between two yields. */
const STRIDE = 4096;

/** One call of compiled code cannot pause. If it has more branches, the search is given up. */
const MAX_BRANCHES = 1 << 20;

const INITIAL = 0x7fffffff;

export interface Plan {
  /** The most messages in flight at an event. */
  readonly late: number;
  readonly events: number;
  /** The most steps of a burst. What lies deeper goes on in the next level. */
  readonly deliveries: number;
}

/** What is true of the complete levels. */
export interface Coverage {
  /** Infinite if no further state exists. */
  readonly events: number;
  /** False if no run was left out because of its messages. */
  readonly isLateCut: boolean;
  /** Infinite if no burst was cut. */
  readonly deliveries: number;
  readonly counts: Counts;
  /** For each transition, whether it had a branch. */
  readonly taken: Uint8Array;
  /** The indices of the constraints that have excluded a state. */
  readonly cutting: readonly number[];
  /** The keys that `Levels.witnesses` had. */
  readonly witnessed: readonly number[];
}

/** A state on the way to a find. No step leads to a quiet one, but messages are forgotten. */
export interface Waypoint {
  readonly packed: Int32Array;
  readonly isQuiet: boolean;
}

export class Levels {
  /** Calls of compiled code, and their branches. */
  work = 0;
  coverage: Coverage | undefined;
  /** The way to a state with a violation, or with a step that has one. */
  failure: readonly Waypoint[] | undefined;
  /** By the index of a `reachable`, the first state inside the constraints in which it is not false. */
  readonly witnesses = new Map<number, number>();
  /** For each transition, whether it had a branch. */
  readonly taken: Uint8Array;
  readonly code: EventCode;
  /** The note of a state is the number of its predecessor, or the complement of that of a quiet state. */
  readonly states: StateTable;
  readonly #quiet: StateTable;
  readonly #mailboxes: Mailboxes;
  readonly #outside = new Set<number>();
  /** The first state that is not checked. */
  #next = 0;
  #initial = 0;
  #steps = 0;
  #isLateCut = false;
  #isBurstCut = false;
  #strideEnd = STRIDE;
  /** Of the running call: its part, the note of its successors, and the last step that it may take. */
  #part: BranchKind | "initial" = "initial";
  #from = INITIAL;
  #lastStep = 0;

  /** @throws RangeError if there is no memory */
  constructor(
    module: EventModule,
    readonly plan: Plan,
  ) {
    this.states = new StateTable(module.layout.packed);
    this.#quiet = new StateTable(module.layout.packed);
    this.taken = new Uint8Array(module.compiled.transitions);
    this.code = new EventCode(module, (at, transition) => {
      if (transition >= 0) this.taken[transition] = 1;
      if (this.#part !== "forgotten") this.states.add(this.code.words, at, this.#from);
      this.work += 1;
      return ++this.#steps > this.#lastStep;
    });
    this.#mailboxes = new Mailboxes(this.code);
  }

  /** Yields every few milliseconds. Throws `TooWide`, or the trap of a full stack or heap. */
  *run(): Generator<void> {
    const { states, plan } = this;
    const quiet = this.#quiet;
    this.#expand("initial", states, 0, INITIAL);
    [this.#initial, this.#steps] = [states.size, 0];
    yield* this.#burst();
    for (let level = 0, first = 0; this.failure === undefined; level++) {
      this.#cover(first === states.size ? Infinity : level);
      if (first === states.size || level === plan.events) return;
      const firstQuiet = quiet.size;
      for (; first < this.#next; first++) {
        if (this.#outside.has(first)) continue;
        for (let isFirst = true; this.#addQuiet(first, isFirst); isFirst = false) if (this.#isDue) yield* this.#pause();
        if (this.#isDue) yield* this.#pause();
      }
      yield* this.#takeEvents(firstQuiet);
    }
  }

  /** The depth is that of the latest state. */
  get counts(): Counts {
    const outside = this.#outside.size;
    const depth = this.#next === 0 ? 0 : this.#notesTo(this.#next - 1).filter((note) => note >= 0).length;
    return { states: this.#next - outside, initial: this.#initial, steps: this.#steps, depth, outside };
  }

  wayTo(last: number): readonly Waypoint[] {
    return this.#notesTo(last).map((note) => {
      const packed = note < 0 ? this.#quiet.at(~note) : this.states.at(note);
      return { packed, isQuiet: note < 0 };
    });
  }

  #notesTo(last: number): readonly number[] {
    const notes: number[] = [];
    for (let at = last; at !== INITIAL; at = present(at < 0 ? this.#quiet.notes[~at] : this.states.notes[at]))
      notes.push(at);
    return notes.reverse();
  }

  /** Only in breadth-first order is a state as deep in its burst as it seems. */
  *#takeEvents(first: number): Generator<void> {
    for (let number = first; number < this.#quiet.size && this.failure === undefined; number++) {
      this.#expand("events", this.#quiet, number, ~number);
      this.#expand("copies", this.#quiet, number, ~number);
      if (this.#isDue) yield* this.#pause();
    }
    yield* this.#burst();
  }

  /** Checks and expands the new states. */
  *#burst(): Generator<void> {
    const { states, plan } = this;
    for (let depth = 0; this.#next < states.size; depth++) {
      if (depth > plan.deliveries) {
        this.#isBurstCut = true;
        return;
      }
      for (const last = states.size; this.#next < last; this.#next++) {
        if (this.failure !== undefined) return;
        if (this.#check(this.#next)) this.#deliver(this.#next);
        if (this.#isDue) yield* this.#pause();
      }
    }
  }

  /** Returns true if the state is to be expanded. */
  #check(number: number): boolean {
    const { code, states, witnesses } = this;
    const isInside = code.call("checkState", states.states, number * states.width) !== 0;
    for (let reachable = code.witnessed.pop(); reachable !== undefined; reachable = code.witnessed.pop()) {
      if (!isInside) continue;
      witnesses.set(reachable, number);
      code.decide(reachable);
    }
    if (code.hasFailed) this.failure = this.wayTo(number);
    if (!isInside) this.#outside.add(number);
    return isInside && !code.hasFailed;
  }

  #deliver(number: number): void {
    this.#expand("deliveries", this.states, number, number);
    if (this.code.module.compiled.stepInvariants > 0) this.#expand("forgotten", this.states, number, number);
  }

  #expand(part: BranchKind | "initial", table: StateTable, number: number, note: number): void {
    if (this.failure !== undefined) return;
    this.#part = part;
    this.#from = note;
    this.#lastStep = this.#steps + MAX_BRANCHES;
    this.work += 1;
    this.code.call(part, table.states, number * table.width);
    if (this.code.hasFailed) this.failure = this.wayTo(note);
    else if (this.#steps > this.#lastStep) throw new TooWide();
  }

  /** Adds the first or the next quiet form of a state. Returns true if there may be another. */
  #addQuiet(number: number, isFirst: boolean): boolean {
    const { code, states, plan } = this;
    const mailboxes = this.#mailboxes;
    this.work += 1;
    if (isFirst) {
      code.call("unpack", states.states, number * states.width);
      mailboxes.read();
      const room = plan.late - mailboxes.fixed;
      if (mailboxes.forgettable <= room) {
        this.#quiet.add(states.states, number * states.width, number);
        return false;
      }
      this.#isLateCut = true;
      if (room < 0) return false;
      mailboxes.keepFirst(room);
    }
    const packed = mailboxes.forget();
    this.#quiet.add(code.words, packed, number);
    return mailboxes.keepNext();
  }

  #cover(events: number): void {
    const { counts } = this;
    this.work += counts.depth;
    this.coverage = {
      events,
      isLateCut: this.#isLateCut,
      deliveries: this.#isBurstCut && events < Infinity ? this.plan.deliveries : Infinity,
      counts,
      taken: this.taken.slice(),
      cutting: this.code.listCutting(),
      witnessed: [...this.witnesses.keys()],
    };
  }

  get #isDue(): boolean {
    return this.work >= this.#strideEnd;
  }

  *#pause(): Generator<void> {
    this.code.rehash();
    this.#strideEnd = this.work + STRIDE;
    yield;
  }
}
