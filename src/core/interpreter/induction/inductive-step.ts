import { present } from "../../base/present.js";
import type { Induction, InductionCell, InductionCounterexample, InductionOptions } from "../../contracts/temporal.js";
import { type Fault, resultOrFault, type Truth } from "../../contracts/transition-system.js";
import { blankIn, predicateOfFact, scopeFactsOf } from "../../model/analysis/scopes.js";
import type { Binding, Expr, Model } from "../../model/ir.js";
import type { ExprChoices, ExprPart } from "../../model/program/atoms.js";
import type { Program } from "../../model/program/program.js";
import { functionFrom, MAX_SET_SIZE } from "../../model/values/domain.js";
import { withValueAt } from "../../model/values/maps.js";
import type { Value } from "../../model/values/value.js";
import { namesOfBinders } from "../../model/visit.js";
import { forEachChoice } from "../semantics/binders.js";
import { evaluate, holds } from "../semantics/expressions.js";
import { Frame, State } from "../semantics/frame.js";
import { bindArguments } from "../semantics/sets.js";
import { eachBranch } from "../semantics/successors.js";
import { type Below, cellsOf, cellsRead, drawCell, isDrawable } from "./state-cells.js";

/*
 * Checks an inductive step: every step from a type-correct state in which a predicate is true must lead to a state in
 * which it is true. Type-correct states are built cell by cell. A part of the predicate is evaluated as soon as all
 * cells that it reads have a value, so a choice that makes it false is abandoned early. After a step, only the parts
 * that read a changed variable are evaluated.
 */

interface Part extends ExprPart {
  readonly environment: readonly Value[];
  readonly slots: ReadonlySet<number>;
  /** The last cell that the part reads; -1 if it reads none. */
  readonly lastCell: number;
}

export class InterpretedInduction implements Induction<State> {
  readonly typeCorrect: number;
  readonly isEnumerable: boolean;
  satisfying = 0;
  steps = 0;
  found: InductionCounterexample<State> | undefined;
  readonly choices: ExprChoices | undefined;
  fault: { readonly fault: Fault; readonly state: State } | undefined;

  readonly #program: Program;
  readonly #predicate: Expr;
  readonly #constraints: Model["constraints"];
  readonly #cells: readonly InductionCell<Value>[];
  readonly #parts: readonly (readonly Part[])[];
  readonly #predicateParts: readonly Part[];
  readonly #samples: InductionOptions<State>["samples"];
  readonly #visit: InductionOptions<State>["visit"];
  #samplesLeft: number;
  readonly #chosen: number[];
  /** For each cell: true if a part that was evaluated with it failed. */
  readonly #hasFailed: boolean[];
  readonly #values: Value[];
  /** The cell to choose next; -1 if all choices are made. */
  #at = 0;

  constructor(predicate: Expr, program: Program, options: InductionOptions<State>) {
    this.#program = program;
    this.#predicate = predicate;
    this.#cells = cellsOf(program);
    this.typeCorrect = this.#cells.reduce((count, { size }) => count * size, 1);
    this.isEnumerable = this.#cells.every(({ size }) => size <= MAX_SET_SIZE);
    const { samples, assumed } = options;
    this.#constraints = program.model.constraints.filter(({ name }) => assumed?.includes(name) ?? true);
    this.#samples = samples;
    this.#visit = options.visit;
    this.#samplesLeft = samples && this.#cells.every((cell) => isDrawable(cell, program.model)) ? samples.count : 0;
    const partsOf = (expr: Expr): readonly Part[] => split(expr, new Frame(program), [], this.#cells);
    const constraints = this.#constraints.flatMap((each) => partsOf(each.predicate));
    this.#predicateParts = partsOf(predicate);
    const facts = scopeFactsOf(program.model).flatMap((fact) => partsOf(predicateOfFact(fact, program.model)));
    const all = [...facts, ...constraints, ...this.#predicateParts];
    this.#parts = this.#cells.map((_, cell) => all.filter(({ lastCell }) => Math.max(0, lastCell) === cell));
    this.#chosen = this.#cells.map(() => -1);
    this.#hasFailed = this.#cells.map(() => false);
    this.#values = program.model.variables.map(({ type, scope }, slot) => {
      if (scope?.kind === "temporary") return present(program.blanks?.get(slot));
      return type.kind === "function" ? functionFrom(type, []) : null;
    });
    this.choices = samples === undefined && this.isEnumerable && this.#cells.length > 0 ? this.#describe() : undefined;
  }

  slotsOfViolation({ values }: State): readonly number[] | undefined {
    const part = this.#predicateParts.find((each) => this.#evaluate(each, values) === false);
    return part && [...part.slots];
  }

  #describe(): ExprChoices {
    return {
      cells: this.#cells,
      parts: this.#parts,
      predicate: this.#predicate,
      continueAt: (choice, { satisfying, steps }) => {
        this.#assignAll(choice);
        for (const [cell, index] of choice.entries()) {
          this.#chosen[cell] = index;
          this.#holdsSoFar(cell);
        }
        this.#at = choice.length - 1;
        this.#chosen[this.#at] = present(choice.at(-1)) - 1;
        this.satisfying = satisfying;
        this.steps = steps;
      },
    };
  }

  #assignAll(choice: readonly number[]): void {
    for (const [at, index] of choice.entries()) {
      const cell = present(this.#cells[at]);
      this.#assign(cell, cell.valueAt(index));
    }
  }

  advance(choices: number): boolean {
    for (let left = choices; left > 0; left--) {
      const isUnfinished = this.#samples === undefined ? this.#choose() : this.#sample(this.#samples.below);
      if (!isUnfinished || this.found !== undefined || this.fault !== undefined) return false;
    }
    return true;
  }

  #choose(): boolean {
    if (this.#cells.length === 0) return this.#checkState() && false;
    const cell = this.#cells[this.#at];
    if (cell === undefined) return false;
    const next = present(this.#chosen[this.#at]) + 1;
    const value = next < cell.size ? cell.valueAt(next) : undefined;
    if (value === undefined) {
      this.#chosen[this.#at] = -1;
      this.#at -= 1;
      return this.#at >= 0;
    }
    this.#chosen[this.#at] = next;
    this.#assign(cell, value);
    if (!this.#holdsSoFar(this.#at)) return true;
    if (this.#at === this.#cells.length - 1) return this.#checkState();
    this.#at += 1;
    return true;
  }

  /** Builds one more random state. Each cell takes the first of several values that satisfies the parts so far. */
  #sample(below: Below): boolean {
    if (this.#samplesLeft === 0) return false;
    this.#samplesLeft -= 1;
    const isComplete = this.#cells.every((cell, at) => {
      for (let tries = 0; tries < 20; tries++) {
        this.#assign(cell, drawCell(cell, this.#program.model, below, tries));
        if (this.#holdsSoFar(at)) return true;
      }
      const { model } = this.#program;
      if (model.variables[cell.slot]?.scope === undefined) return false;
      // Outside its scope, only one value fits.
      this.#assign(cell, evaluate(blankIn(cell.slot, model), new Frame(this.#program)));
      return this.#holdsSoFar(at);
    });
    return isComplete ? this.#checkState() : true;
  }

  #assign({ slot, key }: InductionCell<Value>, value: Value): void {
    const { type } = present(this.#program.model.variables[slot]);
    this.#values[slot] = key === undefined ? value : withValueAt(present(this.#values[slot]), type, key, value);
  }

  /** A part that fails is not false: it is left to the evaluation of the whole predicate. */
  #holdsSoFar(cell: number): boolean {
    this.#hasFailed[cell] = false;
    return present(this.#parts[cell]).every((part) => {
      const value = this.#evaluate(part, this.#values);
      if (typeof value !== "boolean") this.#hasFailed[cell] = true;
      return value !== false;
    });
  }

  #evaluate({ expr, environment }: Part, values: readonly Value[]): Truth {
    return resultOrFault(() => holds(expr, new Frame(this.#program, values, [...environment])));
  }

  /** Checks a complete type-correct state. Returns false to stop. */
  #checkState(): boolean {
    const values = [...this.#values];
    if (this.#hasFailed.includes(true) && !this.#holdsWholly(values, this.#constraints))
      return this.fault === undefined;
    this.satisfying += 1;
    if (this.#visit !== undefined) {
      this.#visit(new State(values));
      return true;
    }
    let branch = 0;
    eachBranch(this.#program.model, new Frame(this.#program, values), {
      end: (after) => {
        this.steps += 1;
        return this.#isPreserved(values, after.values, branch++);
      },
      fault: (fault) => {
        this.found = { before: new State(values), after: undefined, branch, fault };
        return false;
      },
    });
    return this.found === undefined && this.fault === undefined;
  }

  /** Evaluates the predicate as written, which may stop before the part that failed. */
  #holdsWholly(values: readonly Value[], constraints: Model["constraints"]): boolean {
    const frame = new Frame(this.#program, values);
    const predicates = [this.#predicate, ...constraints.map(({ predicate }) => predicate)];
    const truth = resultOrFault(() => predicates.every((predicate) => holds(predicate, frame)));
    if (typeof truth !== "boolean") this.fault = { fault: truth, state: new State(values) };
    return truth === true;
  }

  #isPreserved(before: readonly Value[], after: readonly Value[], branch: number): boolean {
    for (const part of this.#predicateParts) {
      if (![...part.slots].some((slot) => before[slot] !== after[slot])) continue;
      if (this.#evaluate(part, after) === true || this.#holdsWholly(after, [])) continue;
      if (this.fault === undefined) {
        this.found = { before: new State(before), after: new State(after), branch, fault: undefined };
      }
      return false;
    }
    return true;
  }
}

/**
 * Splits a predicate into parts that must all be true: sides of an `and`, cases of a `forall` over a constant set,
 * bodies of definitions. The names in `bound` have their values in the frame.
 */
function split(
  expr: Expr,
  frame: Frame,
  bound: readonly Binding[],
  cells: readonly InductionCell<Value>[],
): readonly Part[] {
  const isRigid = (part: Expr): boolean => !frame.summaryOf(part).isFlexible;
  if (expr.kind === "and") return split(expr.left, frame, bound, cells).concat(split(expr.right, frame, bound, cells));
  if (expr.kind === "quantifier" && expr.quantifier === "forall" && expr.binders.every(({ set }) => isRigid(set))) {
    const cases: Frame[] = [];
    forEachChoice(expr.binders, frame, () => cases.push(frame.copy()) > 0);
    return cases.flatMap((each) => split(expr.body, each, [...bound, ...namesOfBinders(expr.binders)], cells));
  }
  if (expr.kind === "call" && expr.arguments.every(isRigid)) {
    const { parameters, body } = present(frame.program.model.definitions[expr.definition]);
    return split(body, bindArguments(expr, frame.copy()), [...bound, ...parameters], cells);
  }
  const read = cellsRead(expr, cells, frame.copy(), new Set(bound.map(({ number }) => number)));
  const slots = new Set([...read].map((cell) => present(cells[cell]).slot));
  const names = frame.boundOf(bound);
  const lastCell = [...read].reduce((last, cell) => Math.max(last, cell), -1);
  return [{ expr, environment: frame.environment.slice(), names, slots, lastCell }];
}
