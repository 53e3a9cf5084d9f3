import { EvaluationFault } from "../../../engine/transition-system.js";
import { NotInScratch } from "../../values/heap.js";
import { UNSET, type Value } from "../../values/index.js";
import { type Compile, truth } from "../compile.js";
import type { Code, Context, StateCells, Step, Test } from "../context.js";
import type { Term } from "../scope.js";
import { Level } from "../summary.js";
import type { WideSets } from "../walks/wide-sets.js";
import { Movable, type Scratch } from "./scratch.js";
import type { Twin } from "./twin.js";

/* The evaluations that can move to a scratch heap. Their terms use no name whose value is in a cell. */

/** @param copyOut replaces each id in a result */
export function movable<T>(
  scratch: Scratch,
  term: Term,
  usual: () => T,
  compile: Compile<T>,
  copyOut: (result: T, copy: (value: Value) => Value) => T,
): Movable<T> {
  return new Movable(scratch, usual, (twin) => {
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
  const used = twin.variablesOf(term);
  if (run.analysis.facts(term).level > Level.state || used.length === now.values.length) return code;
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
  /** The conjuncts. An action has one. */
  readonly terms: readonly Term[];
  readonly solvesFor: "now" | "next";
  /** Both compile code that has the same solutions in the same order. */
  usual(emit: Step): Step;
  plain(terms: readonly Term[], context: Context, state: StateCells, emit: Step): Step;
  /** Code that draws cannot start again. */
  readonly wideSets: WideSets;
}

/** A solver that starts again leaves out the solutions that it has emitted. */
export function movableSolver(scratch: Scratch, solver: Solver, emit: Step): Step {
  const { terms, solvesFor, wideSets } = solver;
  const [first] = terms;
  if (first === undefined) return solver.usual(emit);
  let found = 0;
  let emitted = 0;
  const emitNew = (): boolean => {
    if (found < emitted) return ++found > 0;
    const goesOn = evaluation.deliver(emit);
    emitted = ++found;
    return goesOn;
  };
  const fromStart = (code: Step) => (): boolean => {
    found = 0;
    return code();
  };
  const usual = fromStart(solver.usual(emitNew));
  const evaluation: Movable<boolean> = new Movable(scratch, usual, (twin) => {
    const { border } = twin;
    const state = twin[solvesFor];
    const { values } = scratch.original[solvesFor];
    const copies = terms.map((term) => border.term(term));
    const copyState = (): void => {
      for (let at = 0; at < values.length; at++) values[at] = border.copyOut(state.values[at] as Value);
    };
    const solve = solver.plain(copies, twin.context(), state, () => {
      copyState();
      const goesOn = emitNew();
      if (goesOn && twin.isSpoiled) throw new NotInScratch();
      return goesOn;
    });
    const code = (): boolean => {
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
    return twin.entered(first, solvesFor === "now" ? Level.constant : Level.state, fromStart(code));
  });
  return () => {
    emitted = 0;
    return wideSets.draws === undefined ? evaluation.run() : usual();
  };
}
