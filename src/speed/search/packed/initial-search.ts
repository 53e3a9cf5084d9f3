import type { HostEvaluator } from "../../abi/hosted.js";
import { Instance } from "../runtime/instance.js";
import { NOWHERE } from "../storage/predecessors.js";
import { initialCode } from "./initial-code.js";
import { HOSTED_PIECE, type SearchContext, type SlowPath } from "./slow-path.js";
import { own } from "./worker/memory-map.js";

/** The most states and bytes of a piece. */
const PIECE = 1 << 15;
const PIECE_BYTES = 1 << 20;

/**
 * Finds the initial states in pieces, each of which is looked up and accepted like a batch.
 *
 * The code of the first worker lists the first piece, which is nearly always the only one. Compiled code cannot check
 * states in the middle of an enumeration, so a second copy of it (initial-code.ts) lists the others. Hosted code can.
 * A compiled `Init` of TLA+ is only in that second module, which lists all.
 */
export class InitialSearch {
  readonly #context: SearchContext;
  readonly #slowPath: SlowPath;
  readonly #observeLimits: () => void;
  readonly #piece: number;
  /** The address of a piece that ends where the first out-buffer ends. */
  readonly #records: number;
  /** 32-bit words of a record. */
  readonly #width: number;

  /** @param observeLimits ends the search if it has no room for the next piece */
  constructor(context: SearchContext, slowPath: SlowPath, observeLimits: () => void) {
    const { plan, area } = context.workers;

    this.#context = context;
    this.#slowPath = slowPath;
    this.#observeLimits = observeLimits;
    this.#piece = Math.min(
      plan.isHosted ? HOSTED_PIECE : PIECE,
      area.shardRecords,
      Math.ceil(PIECE_BYTES / plan.record),
    );
    this.#records = area.out + (area.shardRecords - this.#piece) * plan.record;
    this.#width = plan.record >>> 2;
  }

  run(): void {
    const { evaluator } = this.#context.workers.worker.instance;
    if (evaluator !== undefined) this.#searchHosted(evaluator);
    else if (this.#context.model.writeInitial || (this.#searchFirstPiece() && this.#goesOn()))
      this.#searchOtherPieces();
  }

  get #hasEnded(): boolean {
    return this.#context.counters.end !== undefined;
  }

  #goesOn(): boolean {
    const { counters, stop } = this.#context;
    if (!this.#hasEnded) this.#observeLimits();
    if (!this.#hasEnded && stop()) {
      counters.end = "stopped";
      counters.hasPartialExpansion = true;
    }
    return !this.#hasEnded;
  }

  /** Lets the first worker write up to one piece of branches in their order, with errors, as on the slow path. */
  #beginPiece(): void {
    const { workers, batch } = this.#context;
    const { plan, area, worker } = workers;
    batch.resetOutput(true);
    worker.views.put(area.start + own.outBuffers, this.#records);
    worker.views.put(area.start + own.state, plan.states);
    worker.views.put(area.start + own.isOnSlowPath, 1);
  }

  /** Searches the branches that were written since `#beginPiece`. */
  #endPiece(): void {
    const { area, worker } = this.#context.workers;
    const { views } = worker;
    views.put(area.start + own.isOnSlowPath, 0);
    const records = views.words.slice(this.#records >>> 2, views.get(area.start + own.outBuffers) >>> 2);
    const width = this.#width;
    let from = 0;
    for (let at = 0; at < records.length; at += width) {
      if ((records[at + width - 1] ?? 0) >= 0) continue;
      this.#searchStates(records.subarray(from, at));
      this.#reportError(records[at + 1] ?? 0, records[at] ?? 0);
      from = at + width;
    }
    this.#searchStates(records.subarray(from));
  }

  #searchHosted(evaluator: HostEvaluator): void {
    let branches = 0;
    evaluator.afterBranch = () => {
      const isFull = ++branches % this.#piece === 0;
      // The output of `Init` and that of the claims take turns.
      if (!isFull && !(this.#context.model.hasEffects && branches < this.#piece)) return true;
      this.#endPiece();
      if (isFull ? !this.#goesOn() : this.#hasEnded) return false;
      this.#beginPiece();
      return true;
    };
    this.#beginPiece();
    try {
      this.#context.workers.worker.call.initial();
    } finally {
      evaluator.afterBranch = undefined;
    }
    if (!this.#hasEnded) this.#endPiece();
  }

  /** Returns true if there are more branches. */
  #searchFirstPiece(): boolean {
    const { area, worker } = this.#context.workers;
    this.#beginPiece();
    worker.call.initial();
    const hasMore = worker.views.get(area.start + own.isFull) !== 0;
    this.#endPiece();
    return hasMore;
  }

  #searchOtherPieces(): void {
    const { model, workers } = this.#context;
    const sizes = { plan: workers.plan, piece: this.#piece };
    const { code, memory } = workers.load((base, maxPages) => initialCode(model, sizes, base, maxPages));
    let known = this.#context.counters.initialBranches;
    let errors = 0;
    const searchBuffer = (): void => {
      const count = views.get(code.count);
      const skipped = Math.min(known, count);
      known -= skipped;
      views.put(code.count, 0);
      const from = code.buffer >>> 2;
      this.#searchStates(views.words.subarray(from + skipped * this.#width, from + count * this.#width));
    };
    const drain = (): number => {
      searchBuffer();
      return this.#goesOn() ? 0 : 1;
    };
    const fault = (transition: number, location: number): number => {
      searchBuffer();
      if (known > 0) known -= 1;
      else this.#reportError(transition, location);
      return (++errors % this.#piece === 0 ? this.#goesOn() : !this.#hasEnded) ? 0 : 1;
    };
    const instance = new Instance(code.code, memory, { drain, fault, verdict: () => {}, hosted: code.hosted });
    const { views } = instance;
    instance.call("initial");
    searchBuffer();
  }

  #reportError(transition: number, location: number): void {
    const { listener, counters } = this.#context;
    if (!this.#hasEnded && listener.onError(-1, counters.initialBranches++, transition, location))
      counters.end = "violation";
  }

  /** Searches the next branches, which all end in states. The keys of their records are ignored. */
  #searchStates(records: Int32Array): void {
    if (records.length === 0 || this.#hasEnded) return;
    const { workers, batch, delayed, counters, maxStates } = this.#context;
    const first = counters.initialBranches;
    counters.initialBranches += records.length / this.#width;
    batch.load(NOWHERE, 1);
    batch.resetOutput();
    workers.worker.routeInitial(records);
    // An event would make hosted code evaluate its claims twice, and print twice. That pays only for many states.
    const areFew = workers.plan.isHosted && first < this.#piece;
    if (areFew || delayed.isActive || !delayed.hasRoom(batch.countRecords())) {
      workers.clearRecentStates();
      // A claim can make the memory grow, which detaches a view of it.
      this.#slowPath.searchInitial(records.slice(), first);
      return;
    }
    const found = batch.lookUp();
    if (found === undefined || counters.states + found > maxStates || !batch.accept())
      this.#slowPath.accept(NOWHERE, first);
    else counters.addFound(found, batch.append(found, first));
  }
}
