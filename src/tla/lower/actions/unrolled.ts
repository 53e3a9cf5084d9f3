import { present } from "../../../core/base/present.js";
import { withSpan } from "../../../core/contracts/language/unsupported.js";
import type { Machine } from "../../engine/machine.js";
import type { Term } from "../../evaluate/index.js";
import { Expressions, type Frame } from "../expressions/frame.js";
import { addCell, type Cell, type Place, placeOf } from "../shapes/places.js";
import type { Shape } from "../shapes/shape.js";
import { ALWAYS, equals, Graph, ifElse, literal, NEVER, type Node, not } from "../terms/index.js";
import { type Attempt, Run } from "../values/run.js";
import type { Symbolic } from "../values/symbolic.js";
import { enabled, Solver, type SolverOptions } from "./solver.js";
import type { Step } from "./steps.js";
import { StoredValue, type Writes } from "./stored-value.js";

/** The actions and predicates of a spec, over the cells of given shapes. */
export class UnrolledSpec {
  readonly cells: Cell[] = [];
  readonly places: readonly Place[];
  readonly variables: readonly StoredValue[];
  /** Holds `Identity.dropped`. */
  readonly dropped: Cell;
  readonly #run: Run;
  readonly #options: SolverOptions;
  /** Reads the cells before and after a step. */
  readonly #frame: Frame;
  /** The same, for a step that changes a cell. */
  readonly #changingFrame: Frame;
  /** By variable. Many branches store the same value. */
  readonly #stores: readonly Map<Symbolic, Attempt<Writes>>[];

  /** @param poll throws to end the work */
  constructor(
    readonly machine: Machine,
    readonly shapes: readonly Shape[],
    depth: number,
    poll: () => void,
    maxWork?: number,
  ) {
    const { heap, evaluator, spec, options } = machine;
    const run = new Run(heap, new Graph(poll, maxWork));
    this.#run = run;
    this.places = shapes.map((shape) => placeOf(shape, this.cells));
    this.dropped = addCell(this.cells, 0, spec.actionConstraints.length);
    this.variables = this.places.map((place) => new StoredValue(run, place));
    this.#stores = shapes.map(() => new Map());
    const expressions = new Expressions(run, evaluator, {
      depth,
      enabled: (term, frame) => enabled(term, frame, this.#options),
    });
    const next = this.places.map((place) => new StoredValue(run, place, (cell) => run.graph.cell(cell, true)).value);
    this.#frame = expressions.frame(
      this.variables.map(({ value }) => value),
      next,
    );
    this.#changingFrame = expressions.frame(this.#frame.now, next);
    // Otherwise that cell may be `dropped`.
    this.#changingFrame.isChanging = spec.actionConstraints.length === 0;
    this.#options = { expressions, depth, countsWitnesses: options.countsWitnesses === true };
  }

  /** See `Graph.tick`. */
  get work(): number {
    return this.#run.graph.work;
  }

  /** Unrolls one of `Machine.instances`, which is inside the arms `around`. */
  action(term: Term, around: readonly number[] = []): Step {
    const solver = new Solver({ ...this.#options, hasLoops: true, arms: this.machine.evaluator.arms });
    const end = (frame: Frame): Step =>
      solver.after(
        frame,
        () => this.#writesOf(frame),
        (writes) => ({ kind: "end", writes, arms: [...around, ...solver.entered.flat()] }),
      );
    return withSpan(term.expr.span, () => solver.solve(term, this.#frame.now, end));
  }

  /** Unrolls a conjunction about a state or a step. With `isChanging`, that step changes a cell. */
  predicate(terms: readonly Term[], isChanging = false): Attempt<Node> {
    const frame = isChanging ? this.#changingFrame : this.#frame;
    const truthOf = (term: Term): Node => withSpan(term.expr.span, () => frame.truth(term));
    return this.#run.attempt(() => this.#run.inTurn(terms, truthOf));
  }

  /** True if a conjunction is known to hold on each step that changes no variable. */
  holdsOnStuttering(terms: readonly Term[]): boolean {
    const { now } = this.#frame;
    const frame = this.#options.expressions.frame(now, now);
    const { value, failure } = this.#run.attempt(() => this.#run.inTurn(terms, (term) => frame.truth(term)));
    return value === ALWAYS && failure === NEVER;
  }

  /** True unless the step to this state has violated an action constraint, and none before it. */
  isKeptBy(constraint: number): Node {
    return not(equals(this.#run.graph.cell(this.dropped), literal(constraint + 1)));
  }

  #writesOf(frame: Frame): Writes {
    const run = this.#run;
    const writes: Writes = new Map();
    for (const [index, value] of present(frame.next).entries()) {
      const stored = value && present(this.#stores[index]).getOrInsertComputed(value, () => this.#store(index, value));
      run.fail(stored?.failure ?? ALWAYS);
      for (const [cell, node] of stored?.value ?? []) writes.set(cell, node);
    }
    // The cell is 0 in each state that is expanded.
    const dropped = this.#firstViolated(frame, 0);
    return dropped === literal(0) ? writes : writes.set(this.dropped, dropped);
  }

  #store(index: number, value: Symbolic): Attempt<Writes> {
    return this.#run.attempt(() => {
      const writes: Writes = new Map();
      present(this.variables[index]).store(value, writes);
      return writes;
    });
  }

  #firstViolated(frame: Frame, from: number): Node {
    const { spec, evaluator } = this.machine;
    const constraint = spec.actionConstraints[from];
    if (constraint === undefined) return literal(0);
    const holds = frame.truth(evaluator.term(constraint.expr));
    const later = this.#run.under(holds, () => this.#firstViolated(frame, from + 1));
    return ifElse(holds, later, literal(from + 1));
  }
}
