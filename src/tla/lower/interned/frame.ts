import { cached } from "../../../base/cached.js";
import { present } from "../../../base/present.js";
import { TOO_LARGE, Unsupported, withSpan } from "../../../engine/abi/unsupported.js";
import type { ModuleContext } from "../../../typed/compiler/context/module-context.js";
import type { Declaration, Expr } from "../../core.js";
import { lazy } from "../../evaluate/compile.js";
import { type Cell, type Context, withoutError } from "../../evaluate/context.js";
import { Level, type Term } from "../../evaluate/index.js";
import { isLogical } from "../../evaluate/logic.js";
import { BINARY } from "../../evaluate/sets.js";
import { LOOPS } from "../../evaluate/summary.js";
import { placeOf, primed } from "../../evaluate/unfold.js";
import { type Heap, OutOfCredit } from "../../values/heap.js";
import { cardinality, force, isEnumerable, isExplicit, kindOf, type Value } from "../../values/index.js";
import type { Keys } from "../expressions/keys.js";
import { Constants } from "./constants.js";
import { computed, logical } from "./expressions.js";
import { type MemoryCell, Procedures } from "./procedures.js";
import { boolean, failed, truthOf } from "./runtime/nodes.js";
import { MAX_BUILT_BITS } from "./runtime/sets.js";
import { choice, later, load, named, type Word, write } from "./runtime/words.js";

/*
 * Compiles terms to code over interned values. Each file follows its namesake in evaluate/. The code fails at least
 * where the evaluator has an error or a warning, and has the same value everywhere else.
 *
 * A `Word` (runtime/words.ts) is no value, but code that computes 32 bits: `load(8)` reads the address 8 in the search.
 * It adds its instructions to a function only when it is *written*, and again at each further use. `later(build)` calls
 * `build` at each such time: during the compilation, never in the search, and not at all for an unused word.
 */

/** The most terms of one module. */
const MAX_TERMS = 200_000;
/** The `Heap.effort` for one constant: a few seconds. */
const MAX_EFFORT = 1 << 26;
const POLL_INTERVAL = 1024;
/** A smaller meaning of a name is written at each use. */
const MIN_SHARED = 6;
/** The binary logarithm of the kept results of a costly term, and the most inputs that are likely to recur. */
const KEPT = { bits: 9, inputs: 6 };

/** What all modules of one lowering share. */
export interface Translation {
  readonly context: Context;
  readonly keys: Keys;
  /** The values of constant terms, by their keys. Undefined after an error. */
  readonly constants: Map<string, Value | undefined>;
  /** See `LoweringLimits`. */
  readonly isDrawn: boolean;
  /** Throws to end the work. */
  poll(): void;
  /** `ENABLED action` */
  enabled(action: Term, frame: Frame): Word;
}

/** What all frames of one module share. */
export class Unit {
  readonly constants: Constants;
  readonly procedures: Procedures;
  #terms = 0;

  constructor(
    readonly translation: Translation,
    readonly module: ModuleContext,
  ) {
    this.constants = new Constants(translation.context.run.heap, module);
    this.procedures = new Procedures(module);
  }

  /** Builds the code of a term when it is written. */
  compile({ expr }: Term, build: () => Word): Word {
    return (output) => {
      if (++this.#terms > MAX_TERMS) throw new Unsupported(TOO_LARGE, undefined);
      if (this.#terms % POLL_INTERVAL === 0) this.translation.poll();
      withSpan(expr.span, () => write(output, build()));
    };
  }
}

/** Evaluates in one state or step. */
export class Frame {
  /**
   * @param now the address of a word for each variable
   * @param next the same, where 0 is no value yet. Undefined in a predicate of states, and under a prime.
   */
  constructor(
    readonly unit: Unit,
    readonly now: number,
    readonly next: number | undefined,
    readonly context = unit.translation.context,
  ) {}

  primed(): Frame | undefined {
    return this.next === undefined ? undefined : new Frame(this.unit, this.next, undefined, primed(this.context));
  }

  /** The value is finite and built. */
  value(term: Term): Word {
    return this.unit.compile(term, () => {
      const { expr, scope } = term;
      const binding = expr.kind === "call" && expr.target.kind === "parameter" ? scope.get(expr.target) : undefined;
      if (binding?.kind === "cell") return load(this.unit.procedures.addressOf(binding.cell));
      const place = placeOf(term, this.context);
      if (place !== undefined) return this.#variable(place.index);
      if (this.context.run.analysis.isFixed(term)) return this.constant(this.fixed(term));
      const code = later(() => {
        if (isCostly(expr)) this.unit.procedures.cost += 1;
        return isLogical(term) ? boolean(logical(term, this)) : computed(term, this);
      });
      return LOOPS.has(expr.kind) ? this.#kept(term, code) : code;
    });
  }

  truth(term: Term): Word {
    const isDirect = isLogical(term) && !LOOPS.has(term.expr.kind) && !this.context.run.analysis.isFixed(term);
    return isDirect ? this.unit.compile(term, () => logical(term, this)) : truthOf(this.value(term));
  }

  /** The value of what a name stands for. All uses share its code and its results. */
  meaning(term: Term): Word {
    const { analysis } = this.context.run;
    const isDirect = LOOPS.has(term.expr.kind) || analysis.isFixed(term) || analysis.facts(term).size < MIN_SHARED;
    return isDirect ? this.value(term) : this.#kept(term, this.value(term));
  }

  /**
   * Calls a term with parameters.
   *
   * @param termWith returns it with the parameters in these cells
   * @param compile by default, for its value
   */
  procedure(
    termWith: (cells: readonly Cell[]) => Term,
    operands: readonly Word[],
    compile?: (cells: readonly MemoryCell[]) => Word,
  ): Word {
    const { translation, procedures } = this.unit;
    return later(() => {
      const general = termWith(operands.map(() => ANY_CELL));
      const { level } = this.context.run.analysis.facts(general);
      const frames = [this.now, this.next].slice(0, level === Level.constant ? 0 : level === Level.state ? 1 : 2);
      const key = `${translation.keys.of(general)} ${operands.length} ${frames} ${compile === undefined}`;
      return procedures.call(key, operands, (cells) => {
        const inputs = this.#inputsOf(general, frames);
        const bits = inputs.length + operands.length > KEPT.inputs ? 0 : KEPT.bits;
        return { body: compile?.(cells) ?? this.value(termWith(cells)), inputs, bits };
      });
    });
  }

  /** Returns the value of a constant term, which may be lazy. Undefined if it has an error. */
  fixed(term: Term): Value | undefined {
    const { constants, keys } = this.unit.translation;
    return cached(constants, keys.of(term), () => withinEffort(this.context.run.heap, lazy(term, this.context)));
  }

  constant(value: Value | undefined): Word {
    const { heap } = this.context.run;
    const forced = value && withoutError(() => (this.isLarge(value) ? refuseLarge() : force(heap, value)));
    return forced === undefined ? failed : this.unit.constants.of(forced);
  }

  /** True for a set that is too costly to build. */
  isLarge(value: Value): boolean {
    const { heap } = this.context.run;
    if (isExplicit(heap, value) || kindOf(heap, value) !== "set") return false;
    return !isEnumerable(heap, value) || (withoutError(() => cardinality(heap, value)) ?? 0) > 1 << MAX_BUILT_BITS;
  }

  #variable(index: number): Word {
    const value = load(this.now + 4 * index);
    return this.context.isPrimed ? named(value, (word) => choice(word, word, failed)) : value;
  }

  #kept(term: Term, code: Word): Word {
    return this.procedure(
      () => term,
      [],
      () => code,
    );
  }

  #inputsOf(term: Term, frames: readonly (number | undefined)[]): readonly Word[] {
    const { analysis, indices } = this.context.run;
    const [variables, cells] = [new Set<Declaration>(), new Set<Cell>()];
    analysis.addFree(term, variables, cells);
    cells.delete(ANY_CELL);
    const offsets = Array.from(variables, (variable) => 4 * present(indices.get(variable)));
    const ofStates = frames.flatMap((frame) => (frame === undefined ? [] : offsets.map((offset) => frame + offset)));
    return [...Array.from(cells, (cell) => this.unit.procedures.addressOf(cell)), ...ofStates].map((address) =>
      load(address),
    );
  }
}

/** The nodes that at most select a value, or compute a number. */
const QUICK: ReadonlySet<string> = new Set(["call", "let", "instance", "if", "case", "apply", "and", "or"]);

function isCostly(expr: Expr): boolean {
  if (expr.kind === "native") return expr.module !== "Naturals" && expr.name !== "Len";
  if (expr.kind === "unary") return expr.operator === "unionAll" || expr.operator === "enabled";
  return expr.kind === "binary" ? expr.operator in BINARY || expr.operator === "subsetEq" : !QUICK.has(expr.kind);
}

/** Stands for each parameter in the key of a procedure. */
const ANY_CELL: Cell = { value: 0 };

/** The search may never reach a constant, so it need not have an end. */
function withinEffort(heap: Heap, evaluate: () => Value): Value | undefined {
  const { effort, maxEffort } = heap;
  heap.maxEffort = Math.min(maxEffort, effort + MAX_EFFORT);
  try {
    return withoutError(evaluate);
  } catch (error) {
    if (!(error instanceof OutOfCredit) || heap.effort <= heap.maxEffort) throw error;
    throw new Unsupported("a constant that takes so long", undefined);
  } finally {
    heap.maxEffort = maxEffort;
  }
}

function refuseLarge(): never {
  throw new Unsupported(`a set of more than ${1 << MAX_BUILT_BITS} elements as a value`, undefined);
}
