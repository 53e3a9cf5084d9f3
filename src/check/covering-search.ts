import { present } from "../core/base/present.js";
import type { Counters, Engine } from "../core/contracts/engine.js";
import type { SearchCounters } from "../core/contracts/search-counters.js";
import type { Arrival } from "../core/search/path.js";
import type { CompiledModel } from "../speed/abi/abi.js";
import { armsIn } from "../speed/abi/arm-sets.js";
import { noNodes } from "../speed/abi/stored-layout.js";
import { Covering, type CoveringOptions } from "../speed/search/covering/covering.js";
import { sampledNumbers } from "../speed/search/storage/state-sample.js";
import { type EventOptions, ReplayedEvents } from "./replayed-events.js";
import type { Search } from "./search.js";

/** A piece of a search takes about as long as a batch of the usual one. */
const STATES_PER_PIECE = 16;

/** Adapts the search that keeps only maximal sets of messages to `SearchResult`. It has no graph, and no snapshots. */
export class CoveringSearch<S> extends ReplayedEvents<S> implements Search<S> {
  readonly #search: Covering;
  #limit = Number.POSITIVE_INFINITY;
  position = 0;

  /** @throws Unsupported */
  constructor(engine: Engine<S>, compiled: CompiledModel, options: CoveringOptions & EventOptions) {
    super(engine, { ...options, isDecidedByLevel: false });
    this.#search = new Covering(compiled, this, options);
  }

  get counters(): SearchCounters {
    return this.#search.counters;
  }

  get taken(): ArrayLike<number> {
    return this.#search.taken;
  }

  /** A step that stutters here may change a covered state. */
  get changed(): ArrayLike<number> {
    return this.#search.taken;
  }

  get evaluations(): Counters {
    const { code, model } = this.#search;
    return {
      tried: this.#wordsAt(code.emitted.tried, model.transitions),
      evaluated: this.#wordsAt(code.emitted.evaluated, model.sites),
      witnessed: this.#wordsAt(code.emitted.witnessed, model.sites),
      arms: [...armsIn(code.instance.views.words, code.emitted)].map((word) => word >>> 0),
    };
  }

  yieldAt(position: number): void {
    this.#limit = position;
  }

  advance(pieces: number): boolean {
    const count = Math.min(STATES_PER_PIECE * pieces, this.#limit - this.position);
    const hasMore = this.#search.advance(count);
    this.position += count;
    for (const index of this.verdicts.constraints.keys()) {
      const [outside = 0, first] = this.#wordsAt(this.#search.code.emitted.excluded + 8 * index, 2);
      this.verdicts.constraints[index] = { outside, example: outside === 0 ? undefined : first };
    }
    return hasMore;
  }

  sample(): readonly (() => S)[] {
    const { states, splitter, model } = this.#search;
    const storage = present(model.storage?.());
    const nodes = { ...noNodes, words: (node: number) => Uint32Array.from(splitter.wordsOf(node)) };
    const valuesOf = (number: number) => storage.values(Uint32Array.from(present(states[number]).packed), nodes);
    return sampledNumbers(states.length).map((number) => () => this.engine.stateOf(valuesOf(number)));
  }

  protected arrival(number: number): Arrival {
    return present(this.#search.states[number]);
  }

  protected markDecided(index: number): void {
    const { instance, emitted } = this.#search.code;
    instance.views.bytes[emitted.undecided + index] = 0;
  }

  #wordsAt(address: number, count: number): Uint32Array {
    return Uint32Array.from(this.#search.code.instance.views.words.subarray(address / 4, address / 4 + count));
  }
}
