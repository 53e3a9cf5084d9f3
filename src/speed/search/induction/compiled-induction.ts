import type { Induction } from "../../../core/contracts/temporal.js";
import { type InductionCode, rangeBytes } from "../../abi/induction.js";
import { MemoryViews } from "../../wasm/memory.js";
import { createMemory } from "../runtime/instance.js";
import { type MoreThreads, Team } from "../runtime/team.js";
import { ChoiceRange } from "./choice-range.js";
import { CHOICES_CELL, type InductionThreadSetup, InductionWorker } from "./worker.js";

/** Threads start after this many choices. Fewer are made before a thread would be ready. */
const CHOICES_ALONE = 1 << 20;

/**
 * Checks an inductive step in compiled code. The type-correct states are divided into ranges, one for each worker. If a
 * worker has finished, the largest range is split. If a range fails, the later ones are dropped and the earlier ones
 * are finished. Then the interpreter continues at the state that failed. So the counts and the counterexample are those
 * of the interpreter, with any number of workers.
 */
export class CompiledInduction<S> implements Induction<S> {
  readonly typeCorrect: number;
  readonly isEnumerable = true;
  readonly #interpreted: Induction<S>;
  readonly #code: InductionCode;
  readonly #worker: InductionWorker;
  readonly #helpers: MoreThreads | undefined;
  /** In the order of their states. */
  readonly #ranges: ChoiceRange[];
  #choicesAlone: number;
  #started: { readonly team: Team; readonly views: MemoryViews; readonly ranges: readonly Uint8Array[] } | undefined;
  #isInterpreted = false;

  constructor(interpreted: Induction<S>, code: InductionCode, helpers?: MoreThreads, choicesAlone = CHOICES_ALONE) {
    this.typeCorrect = interpreted.typeCorrect;
    this.#interpreted = interpreted;
    this.#code = code;
    this.#worker = new InductionWorker(code);
    this.#helpers = helpers;
    this.#ranges = [ChoiceRange.all(code.sizes)];
    this.#choicesAlone = choicesAlone;
  }

  get satisfying(): number {
    return this.#count("satisfying");
  }

  get steps(): number {
    return this.#count("steps");
  }

  get found(): Induction<S>["found"] {
    return this.#interpreted.found;
  }

  get fault(): Induction<S>["fault"] {
    return this.#interpreted.fault;
  }

  /** Lets each worker make this many choices. */
  advance(choices: number): boolean {
    if (this.#isInterpreted) return this.#interpreted.advance(choices);
    this.#advanceRanges(choices);
    const failed = this.#ranges.find((range) => range.is("failed"));
    if (failed !== undefined) this.#ranges.length = this.#ranges.indexOf(failed) + 1;
    if (this.#ranges.some((range) => range.is("open"))) return true;
    if (failed === undefined) return false;
    this.#interpreted.choices?.continueAt([...failed.chosen], this);
    this.#isInterpreted = true;
    return this.#interpreted.advance(1);
  }

  endThreads(): void {
    this.#started?.team.end();
    this.#started = undefined;
  }

  #advanceRanges(choices: number): void {
    this.#choicesAlone -= choices;
    const [own, ...others] = this.#openRanges(1 + this.#countReadyThreads());
    const runOwnPart = (): void => own && this.#worker.advance(own, choices);
    if (this.#started === undefined || others.length === 0) {
      runOwnPart();
      return;
    }
    const { team, views, ranges } = this.#started;
    for (const [at, { bytes }] of others.entries()) ranges[at]?.set(bytes);
    views.put(CHOICES_CELL, choices);
    // All threads take part in every phase. A thread without a range has one that is done.
    for (const range of ranges.slice(others.length)) new ChoiceRange(range).close();
    team.run(0, runOwnPart);
    for (const [at, { bytes }] of others.entries()) bytes.set(ranges[at] ?? []);
  }

  /** Returns the open ranges, after splitting them until there are `wanted`, if that is possible. */
  #openRanges(wanted: number): readonly ChoiceRange[] {
    const open = this.#ranges.filter((range) => range.is("open"));
    while (open.length < wanted) {
      const [largest] = open.toSorted((one, other) => one.splitCell - other.splitCell);
      const later = largest?.split();
      if (largest === undefined || later === undefined) break;
      this.#ranges.splice(this.#ranges.indexOf(largest) + 1, 0, later);
      open.push(later);
    }
    return open;
  }

  /** Starts the threads when it is time. They take part once all are ready. */
  #countReadyThreads(): number {
    if (this.#helpers === undefined || this.#choicesAlone > 0) return 0;
    const { threads, count } = this.#helpers;
    if (this.#started === undefined) {
      const memory = createMemory({ end: CHOICES_CELL + 4, hasHeap: false }, true);
      const bytes = rangeBytes(this.#code.sizes.length);
      const ranges = Array.from({ length: count }, () => new Uint8Array(new SharedArrayBuffer(bytes)));
      const shared = { kind: "induction", induction: this.#code, memory } as const;
      const setups = ranges.map((range, at): InductionThreadSetup => ({ ...shared, index: at + 1, range }));
      this.#started = { team: new Team(threads, memory, setups), views: new MemoryViews(memory), ranges };
    }
    return this.#started.team.isReady ? count : 0;
  }

  #count(name: "satisfying" | "steps"): number {
    if (this.#isInterpreted) return this.#interpreted[name];
    return this.#ranges.reduce((sum, range) => sum + range.get(name), 0);
  }
}
