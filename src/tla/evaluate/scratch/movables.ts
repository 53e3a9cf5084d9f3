import { present } from "../../../core/base/present.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { NotInScratch } from "../../values/heap.js";
import { UNSET, type Value } from "../../values/index.js";
import { type Compile, truth } from "../compile.js";
import type { Code, Context, StateCells, Step, Test } from "../context.js";
import type { Term } from "../scope.js";
import { Level } from "../summary.js";
import { indicesIn } from "../unfold.js";
import type { WideSets } from "../walks/wide-sets.js";
import { Movable, type Scratch } from "./scratch.js";
import type { Twin } from "./twin.js";

/* The evaluations that can move to a scratch heap. Their terms use no name whose value is in a cell. */

export class MovableCode<T> extends Movable<T> {
  constructor(
    scratch: Scratch,
    protected readonly runOnMainHeap: () => T,
    protected readonly compileFor: (twin: Twin) => () => T,
  ) {
    super(scratch);
  }
}

/** @param copyOut replaces each id in a result */
export function movable<T>(
  scratch: Scratch,
  term: Term,
  usual: () => T,
  compile: Compile<T>,
  copyOut: (result: T, copy: (value: Value) => Value) => T,
): Movable<T> {
  return new MovableCode(scratch, usual, (twin) => {
    const { border } = twin;
    const code = compile(border.term(term), twin.context());
    return twin.entered(term, Level.action, () => copyOut(code(), border.copyOut));
  });
}

export function movableValue(scratch: Scratch, term: Term, usual: Code, compile: Compile<Value>): Movable<Value> {
  return movable(scratch, term, usual, compile, (result, copy) => copy(result));
}

/** The most truths of one predicate that are remembered. */
const MAX_TRUTHS = 1 << 12;

/** A twin memoises nothing. So the truths of a state predicate are remembered by its variables in the main heap. */
export function truthIn(twin: Twin, term: Term): Test {
  const { run, now } = twin.original;
  const code = twin.entered(term, Level.action, truth(twin.border.term(term), twin.context()));
  const used = indicesIn(term, run);
  if (run.analysis.facts(term).level > Level.state || used.length === now.values.length) return code;
  if (isSwitchedOff("scratch-truths")) return code;
  const known = new Map<string, boolean>();
  return () => {
    const key = used.map((index) => now.values[index]).join();
    const events = run.watch?.events;
    const result = known.get(key) ?? code();
    if (known.size === MAX_TRUTHS) known.clear();
    if (run.watch?.events === events) known.set(key, result);
    return result;
  };
}

/** `Init` or an action. */
export interface Solver {
  /** The conjuncts. There is at least one. */
  readonly terms: readonly Term[];
  readonly solvesFor: "now" | "next";
  /** Both compile code that has the same solutions in the same order. */
  usual(emit: Step): { run(): boolean };
  plain(terms: readonly Term[], context: Context, state: StateCells, emit: Step): Step;
  /** The same, for code that is tried first: see solving/shared-action.ts. */
  readonly shared?: ((emit: Step) => () => boolean | undefined) | undefined;
  /** Code that draws cannot start again. */
  readonly wideSets: WideSets;
}

/**
 * A solver that starts again leaves out the solutions that it has emitted. Most calls find an action disabled, and
 * would take longer to pass through closures than to find that.
 */
export class MovableSolver extends Movable<boolean> {
  #found = 0;
  #emitted = 0;
  #usual: { run(): boolean } | undefined;
  readonly #shared: (() => boolean | undefined) | undefined;
  readonly #wideSets: WideSets;
  readonly #emit: Step;
  readonly #solver: Solver;

  constructor(scratch: Scratch, solver: Solver, emit: Step) {
    super(scratch);
    this.#wideSets = solver.wideSets;
    this.#emit = emit;
    this.#solver = solver;
    this.#shared = solver.shared?.(() => this.#emitNew());
  }

  solve(): boolean {
    this.#emitted = 0;
    return this.#wideSets.draws === undefined ? this.run() : this.runOnMainHeap();
  }

  protected runOnMainHeap(): boolean {
    this.#found = 0;
    const goesOn = this.#shared?.();
    if (goesOn !== undefined) return goesOn;
    this.#found = 0;
    this.#usual ??= this.#solver.usual(() => this.#emitNew());
    return this.#usual.run();
  }

  #emitNew(): boolean {
    if (this.#found < this.#emitted) return ++this.#found > 0;
    const goesOn = this.deliver(this.#emit);
    this.#emitted = ++this.#found;
    return goesOn;
  }

  protected compileFor(twin: Twin): Step {
    const { terms, solvesFor } = this.#solver;
    const { border } = twin;
    const state = twin[solvesFor];
    const { values } = twin.original[solvesFor];
    const copies = terms.map((term) => border.term(term));
    const copyState = (): void => {
      for (let at = 0; at < values.length; at++) values[at] = border.copyOut(state.values[at] as Value);
    };
    const solve = this.#solver.plain(copies, twin.context(), state, () => {
      copyState();
      const goesOn = this.#emitNew();
      if (goesOn && twin.isSpoiled) throw new NotInScratch();
      return goesOn;
    });
    const code = (): boolean => {
      this.#found = 0;
      try {
        const goesOn = solve();
        values.fill(UNSET);
        return goesOn;
      } catch (error) {
        // Its message can show the variables that have values.
        if (error instanceof EvaluationFault) copyState();
        throw error;
      }
    };
    return twin.entered(present(terms[0]), solvesFor === "now" ? Level.constant : Level.state, code);
  }
}
