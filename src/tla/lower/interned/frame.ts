import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { TOO_LARGE, Unsupported, withSpan } from "../../../core/contracts/language/unsupported.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Declaration, Expr } from "../../core.js";
import { mayHaveModelValues } from "../../evaluate/asymmetry.js";
import { UNASKED_WARNING } from "../../evaluate/calls/arguments.js";
import { lazy } from "../../evaluate/compile.js";
import { type Cell, type Context, withoutError } from "../../evaluate/context.js";
import { compiledIfCostly } from "../../evaluate/costly-constants.js";
import { Level, type Term, type TermOf } from "../../evaluate/index.js";
import { isLogical } from "../../evaluate/logic.js";
import { BINARY } from "../../evaluate/sets.js";
import { LOOPS } from "../../evaluate/summary.js";
import { placeOf, primed } from "../../evaluate/unfold.js";
import { OutOfCredit } from "../../values/heap.js";
import { cardinality, force, isEnumerable, isExplicit, kindOf, type Value } from "../../values/index.js";
import { FILTERED, TAG } from "../../values/nodes.js";
import type { Keys } from "../expressions/keys.js";
import type { AskedDefinitions } from "./asked-definitions.js";
import { hasBoundValue } from "./conjuncts.js";
import { Constants, scalarIfAny } from "./constants.js";
import { countEvent } from "./events.js";
import { computed, logical } from "./expressions.js";
import { type MemoryCell, Procedures } from "./procedures.js";
import { Questions } from "./questions.js";
import { boolean, failed, LIMITS, truthOf, wideModules } from "./runtime/nodes.js";
import { provideTokens } from "./runtime/strings.js";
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
/** The most elements of a constant set that is built from a description. */
const MAX_CONSTANT = 1 << LIMITS.usual.built;
/** The most work for a cheap constant, and the most elements of a cheap set that is not built. */
const CHEAP = { units: 1 << 14, elements: 1 << 12 };
const POLL_INTERVAL = 1024;
/** A smaller meaning of a name is written at each use. */
const MIN_SHARED = 6;
/** The binary logarithm of the kept results of a costly term, and the most inputs that are likely to recur. */
const KEPT = { bits: 9, inputs: 6 };

/** What all modules of one lowering share. */
export interface Translation {
  readonly context: Context;
  readonly keys: Keys;
  /** The values of constant terms, by their keys. One is undefined after an error. */
  readonly constants: Map<string, { readonly value: Value | undefined; readonly hasEvent: boolean }>;
  /** See `LoweringLimits`. */
  readonly isDrawn: boolean;
  readonly asked?: AskedDefinitions | undefined;
  /** Receives each term whose results are kept. */
  onKept?(kept: KeptTerm): void;
  /** Throws to end the work. */
  poll(): void;
  /** `ENABLED action` */
  enabled(action: Term, frame: Frame): Word;
  /** `A \cdot B` */
  composes(term: TermOf<"binary">, frame: Frame): Word;
}

/** A table of `remembered`. Its inputs are the values of some cells. */
export interface KeptTerm {
  readonly term: Term;
  readonly cells: readonly Cell[];
  readonly address: number;
  readonly entries: number;
}

/** What all frames of one module share. */
export class Unit {
  readonly constants: Constants;
  readonly questions: Questions;
  readonly procedures: Procedures;
  /** By the key of a constant term: see `Frame.isFixed`. */
  readonly cheap = new Map<string, boolean>();
  #terms = 0;
  /** Whether the innermost work of `withEvents` has used a constant with an event. Undefined outside all. */
  #hasEvent: boolean | undefined;

  constructor(
    readonly translation: Translation,
    readonly module: ModuleContext,
  ) {
    this.constants = new Constants(translation.context.run.heap, module);
    this.procedures = new Procedures(module, translation.context.run.watch !== undefined);
    this.questions = new Questions(module, translation.context.run.spec.order);
    provideTokens(module, translation.context.run.heap.ranks);
  }

  /** Builds the code of a term when it is written. */
  compile({ expr }: Term, build: () => Word): Word {
    return (output) => {
      if (++this.#terms > MAX_TERMS) throw new Unsupported(TOO_LARGE, undefined);
      if (this.#terms % POLL_INTERVAL === 0) this.translation.poll();
      withSpan(expr.span, () => write(output, this.countingEvents(build)));
    };
  }

  /** Counts an event of `SYMMETRY`: see events.ts. */
  get event(): Word {
    this.procedures.eventSites += 1;
    return countEvent;
  }

  /** Builds code when it is written. If that takes a constant with an event, the code counts one. */
  countingEvents(build: () => Word): Word {
    if (this.translation.context.run.watch === undefined) return later(build);
    return (output) => {
      if (this.withEvents(() => write(output, build())).hasEvent) write(output, this.event);
    };
  }

  withEvents<T>(work: () => T): { readonly result: T; readonly hasEvent: boolean } {
    const outer = this.#hasEvent;
    this.#hasEvent = false;
    try {
      return { result: work(), hasEvent: this.#hasEvent };
    } finally {
      this.#hasEvent = outer;
    }
  }

  /** Notes the use of a constant with an event. */
  noteEvent(): void {
    if (this.#hasEvent === undefined) throw new Unsupported("a constant that tells symmetric values apart", undefined);
    this.#hasEvent = true;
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
      if (this.isFixed(term)) return this.constant(this.#built(term));
      const code = later(() => {
        if (isCostly(expr)) this.unit.procedures.cost += 1;
        return isLogical(term) ? boolean(logical(term, this)) : computed(term, this);
      });
      // A set that is only counted is a temporary value of the count.
      return isLoop(expr) || (isCount(expr) && !this.#isSmall(term)) ? this.#kept(term, code) : code;
    });
  }

  truth(term: Term): Word {
    const isDirect = isLogical(term) && !isLoop(term.expr) && !this.isFixed(term);
    return isDirect ? this.unit.compile(term, () => logical(term, this)) : truthOf(this.value(term));
  }

  /** The value of what a name stands for. All uses share its code and its results. */
  meaning(term: Term): Word {
    const isDirect = isLoop(term.expr) || isCount(term.expr) || this.isFixed(term) || this.#isSmall(term);
    return isDirect ? this.value(term) : this.#kept(term, this.value(term));
  }

  /**
   * Calls a term with parameters.
   *
   * @param termWith returns it with the parameters in these cells
   * @param compile by default, for its value
   * @param result what `compile` returns of the term
   */
  procedure(
    termWith: (cells: readonly Cell[]) => Term,
    operands: readonly Word[],
    compile?: (cells: readonly MemoryCell[]) => Word,
    result: "value" | "witnesses" | "selection" = "value",
  ): Word {
    const { translation, procedures } = this.unit;
    return later(() => {
      const general = termWith(operands.map(() => ANY_CELL));
      const { level } = this.context.run.analysis.facts(general);
      const frames = [this.now, this.next].slice(0, level === Level.constant ? 0 : level === Level.state ? 1 : 2);
      const key = `${translation.keys.of(general)} ${operands.length} ${frames} ${compile && result}`;
      return procedures.call(key, operands, (cells) => {
        const { inputs, free } = this.#inputsOf(general, frames);
        const bits = inputs.length + operands.length > KEPT.inputs ? 0 : KEPT.bits;
        const onTable = (address: number): void => {
          if (result !== "value" || (compile !== undefined && operands.length > 0)) return;
          translation.onKept?.({ term: termWith(cells), cells: [...cells, ...free], address, entries: 1 << bits });
        };
        const isFunction = general.expr.kind === "function" && compile !== undefined && operands.length > 0;
        const body = this.unit.countingEvents(() => compile?.(cells) ?? this.value(termWith(cells)));
        // A selection depends on the order of the elements.
        const isVerifiable = () => result !== "selection" && !this.#hasBoundModelValue(general);
        return { body, inputs, bits, onTable, isFunction, isVerifiable };
      });
    });
  }

  /** True if the evaluator computes the term. In a wide module, it leaves a costly constant to the code. */
  isFixed(term: Term): boolean {
    const { module, translation, cheap } = this.unit;
    if (!this.context.run.analysis.isFixed(term)) return false;
    return !wideModules.has(module) || cheap.getOrInsertComputed(translation.keys.of(term), () => this.#isCheap(term));
  }

  #isCheap(term: Term): boolean {
    const { heap } = this.context.run;
    const isSmall = (value: Value | undefined): boolean => {
      if (value === undefined || isExplicit(heap, value) || kindOf(heap, value) !== "set") return true;
      return !isEnumerable(heap, value) || (withoutError(() => cardinality(heap, value)) ?? 0) <= CHEAP.elements;
    };
    return unlessThrown([OutOfWork], () => withinUnits(CHEAP.units, () => isSmall(this.fixed(term)))) ?? false;
  }

  /** Returns the value of a constant term, which may be lazy. Undefined if it has an error. */
  fixed(term: Term): Value | undefined {
    const { constants, keys, context } = this.unit.translation;
    // A value that `Init` has computed has not counted its events.
    const key = `${keys.of(term)} ${this.context.run === context.run}`;
    const { value, hasEvent } = constants.getOrInsertComputed(key, () => {
      const { watch } = this.context.run;
      const before = watch?.events;
      try {
        return { value: withinEffort(this.context, lazy(term, this.context)), hasEvent: watch?.events !== before };
      } finally {
        if (watch !== undefined) watch.events = before ?? 0;
      }
    });
    if (hasEvent) this.unit.noteEvent();
    return value;
  }

  /** Returns the word of a constant that is no node. */
  scalar(term: Term): number | undefined {
    const value = this.isFixed(term) ? this.fixed(term) : undefined;
    return value && scalarIfAny(this.context.run.heap, value);
  }

  /** Like `fixed`. A filter is built. */
  #built(term: Term): Value | undefined {
    const { heap } = this.context.run;
    const value = this.fixed(term);
    if (value === undefined || (heap.header(value) & TAG) !== FILTERED || !isEnumerable(heap, value)) return value;
    return withinEffort(this.context, () => compiledIfCostly(term, this.context, () => force(heap, value)));
  }

  constant(value: Value | undefined): Word {
    const { heap } = this.context.run;
    const forced =
      value && withinEffort(this.context, () => (this.#isLarge(value) ? refuseLarge() : force(heap, value)));
    return forced === undefined ? failed : this.unit.constants.of(forced);
  }

  /** True for a set that is too costly to build. */
  #isLarge(value: Value): boolean {
    const { heap } = this.context.run;
    if (isExplicit(heap, value) || kindOf(heap, value) !== "set") return false;
    return !isEnumerable(heap, value) || (withoutError(() => cardinality(heap, value)) ?? 0) > MAX_CONSTANT;
  }

  /** A permutation maps such a term to that of another instance, so its own results on images show nothing. */
  #hasBoundModelValue(term: Term): boolean {
    const { run } = this.context;
    return hasBoundValue(term, run, (value) => mayHaveModelValues(run.heap, value));
  }

  #isSmall(term: Term): boolean {
    return this.context.run.analysis.facts(term).size < MIN_SHARED;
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

  #inputsOf(term: Term, frames: readonly (number | undefined)[]) {
    const { analysis, indices } = this.context.run;
    const [variables, cells] = [new Set<Declaration>(), new Set<Cell>()];
    analysis.addFree(term, variables, cells);
    cells.delete(ANY_CELL);
    const used = Array.from(variables, (variable) => present(indices.get(variable)));
    const ofStates = frames.flatMap((frame, at) => {
      const ofInstance = (at === 0 ? this.context.now : this.context.next)?.solved?.indices.values() ?? [];
      return frame === undefined ? [] : [...used, ...ofInstance].map((index) => frame + 4 * index);
    });
    return { inputs: [...Array.from(cells, (cell) => this.unit.procedures.addressOf(cell)), ...ofStates], free: cells };
  }
}

/** The nodes that at most select a value, or compute a number. */
const QUICK: ReadonlySet<string> = new Set(["call", "let", "instance", "if", "case", "apply", "and", "or"]);

function isLoop(expr: Expr): boolean {
  return LOOPS.has(expr.kind) || (expr.kind === "binary" && expr.operator === "subsetEq");
}

function isCount(expr: Expr): boolean {
  return expr.kind === "native" && expr.name === "Cardinality";
}

function isCostly(expr: Expr): boolean {
  if (expr.kind === "native") return expr.module !== "Naturals" && expr.name !== "Len";
  if (expr.kind === "unary") return expr.operator === "unionAll" || expr.operator === "enabled";
  return expr.kind === "binary" ? expr.operator in BINARY || expr.operator === "subsetEq" : !QUICK.has(expr.kind);
}

/** Stands for each parameter in the key of a procedure. */
const ANY_CELL: Cell = { value: 0 };

/** The search may never reach a constant. So it need not have an end, and its warnings count as errors. */
function withinEffort({ run }: Context, evaluate: () => Value): Value | undefined {
  const { heap } = run;
  const { effort, maxEffort } = heap;
  heap.maxEffort = Math.min(maxEffort, effort + MAX_EFFORT);
  run.unasked += 1;
  try {
    return withoutError(evaluate);
  } catch (error) {
    if (error === UNASKED_WARNING) return undefined;
    if (!(error instanceof OutOfCredit) || heap.effort <= heap.maxEffort) throw error;
    throw new Unsupported("a constant that takes so long", undefined);
  } finally {
    run.unasked -= 1;
    heap.maxEffort = maxEffort;
  }
}

function refuseLarge(): never {
  throw new Unsupported(`a set of more than ${MAX_CONSTANT} elements as a value`, undefined);
}
