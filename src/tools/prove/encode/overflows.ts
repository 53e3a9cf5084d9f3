import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Call } from "../../../core/model/analysis/call-graph.js";
import { bitBounds, isBitOperator } from "../../../core/model/bits.js";
import {
  type Binder,
  componentsOf,
  type Expr,
  type ExprNode,
  type Model,
  type Pattern,
  type Statement,
  type Type,
  unwrapped,
} from "../../../core/model/ir.js";
import { initialExprOf } from "../../../core/model/program/program.js";
import { sizeOf } from "../../../core/model/sizes.js";
import { MAX_SET_SIZE, MAX_STORED_INT } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { childrenOf, eachStatement, hasPart, ownExpressions, subpatternsOf } from "../../../core/model/visit.js";
import { combine, greatestIn, join, MAX_INT, type Magnitude, magnitudeOfType, partOf, widen } from "./magnitudes.js";
import { countedBy } from "./message-counts.js";

/*
 * Finds the operations whose overflow is an error in a proof, as in a check: declared ranges bound their operands, and
 * still allow a result beyond ±2^53. Operations on unbounded integers are those of mathematics.
 *
 * A sequence without `max` has any length in a proof, so a sum of such lengths is unbounded too. But `len(s) * Huge`
 * overflows in a check. So a second pass finds the operations that overflow with lengths that a check could store.
 *
 * In that pass, a sum has as many summands as its text allows, or else as the largest set of a check. In a proof for
 * every N, no number bounds them, and the sum is unbounded. A third pass then finds the summands that are too large for
 * the largest set even with short sequences.
 *
 * The text decides this, not the bounds of a term. A claim must mean the same as a hypothesis and as a goal.
 */

/** No check stores a longer sequence. */
const MAX_LENGTH = 2 ** 32;

/** What a pass takes for the sizes that the text does not bound. */
interface Sizes {
  /** Of a sequence without `max`. */
  readonly length: number;
  readonly summands: number;
}

const isInteger = ({ kind }: Type): boolean => kind === "int" || kind === "range";

const overflowsByModel = new WeakMap<Model, ReadonlySet<Span>>();

/** Returns the `span` objects of these operations, also in abstract specs. */
export function boundedOverflowsOf(model: Model): ReadonlySet<Span> {
  return overflowsByModel.getOrInsertComputed(model, () => {
    const found = new Set<Span>();
    const isForEvery = model.constants.some(({ isSymbolic }) => isSymbolic);
    const passes: readonly Sizes[] = [
      { length: Infinity, summands: Infinity },
      { length: MAX_LENGTH, summands: isForEvery ? Infinity : MAX_SET_SIZE },
      { length: 1, summands: MAX_SET_SIZE },
    ];
    for (const sizes of passes) new OverflowFinder(model, found, [], sizes).find();
    return new Set([...found].filter((span) => !model.proof?.unbounded?.has(span)));
  });
}

class OverflowFinder {
  readonly #names = new Map<number, Magnitude>();
  readonly #results = new Map<string, Magnitude>();

  /** `constants` starts with those that an abstract spec is given. */
  constructor(
    readonly model: Model,
    readonly found: Set<Span>,
    readonly constants: Magnitude[],
    readonly sizes: Sizes,
  ) {}

  find(): void {
    const { constants, processes, actions, claims, init, initialisations } = this.model;
    for (const { isSymbolic, value, type } of constants.slice(this.constants.length))
      this.constants.push(isSymbolic ? magnitudeOfType(type) : this.#of(value));
    for (const { parameter, set } of processes) if (parameter && set) this.#names.set(parameter.number, this.#of(set));
    for (const { parameters } of actions) this.#bindAll(parameters);
    for (const expr of [...initialisations.map(initialExprOf), ...claims.map(({ predicate }) => predicate)])
      if (expr !== undefined) this.#of(expr);
    for (const { body } of [{ body: init }, ...actions, ...processes.flatMap(({ labels }) => labels)])
      eachStatement(body, { statement: (each) => this.#visit(each) });
    for (const { abstract, parts, constants: given } of claims.flatMap(({ refinement }) => refinement ?? [])) {
      for (const { value } of parts) this.#of(value);
      // A conversion may reorder fields.
      const magnitudes = given.map(({ value }) => greatestIn(this.#of(value)));
      new OverflowFinder(abstract, this.found, magnitudes, this.sizes).find();
    }
  }

  #visit(statement: Statement): void {
    if ("binders" in statement) this.#bindAll(statement.binders);
    const [value = 0] = ownExpressions(statement).map((each) => this.#of(each));
    if (statement.kind === "let") this.#bind(statement.pattern, value);
    if (statement.kind === "match") for (const { pattern } of statement.arms) this.#bind(pattern, value);
    if (statement.kind === "receive")
      this.#bind(statement.pattern, magnitudeOfType(present(this.model.channels[statement.channel]).message));
  }

  #bind(pattern: Pattern, value: Magnitude): void {
    if (pattern.kind === "binding") this.#names.set(pattern.binding.number, value);
    const items = pattern.kind === "variant" ? partOf(value, pattern.variant) : value;
    for (const [at, inner] of subpatternsOf(pattern)) this.#bind(inner, partOf(items, at));
  }

  /** Returns the magnitude for each pattern. */
  #bindAll(binders: readonly Binder[]): readonly Magnitude[] {
    return binders.flatMap(({ patterns, set }) => {
      const element = this.#of(set);
      for (const pattern of patterns) this.#bind(pattern, element);
      return patterns.map(() => element);
    });
  }

  #of(expr: Expr): Magnitude {
    const chosen = this.#bindAll("binders" in expr ? expr.binders : "binder" in expr ? [expr.binder] : []);
    switch (expr.kind) {
      case "let":
        this.#bind(expr.pattern, this.#of(expr.value));
        return this.#of(expr.body);
      case "match": {
        const subject = this.#of(expr.subject);
        for (const { pattern } of expr.arms) this.#bind(pattern, subject);
        return join(expr.arms.map(({ body }) => this.#of(body)));
      }
      case "quantifier":
        return this.#of(expr.body);
      case "map":
        return this.#of(expr.element);
      case "the":
      case "filter":
        this.#of(expr.kind === "the" ? expr.body : expr.predicate);
        return join(chosen);
      case "function":
        return [chosen.length === 1 ? join(chosen) : chosen, this.#of(expr.body)];
      case "entries":
        return join([
          expr.base ? this.#of(expr.base) : 0,
          ...expr.entries.map(({ key, value }) => [this.#of(key), this.#of(value)]),
        ]);
      case "fold": {
        const [initial, counted] = [this.#of(expr.initial), countedBy(expr)];
        if (counted === undefined) return this.#ofSum(expr, initial) ?? this.#ofFold(expr, initial);
        this.#of(counted.selected);
        // It adds at most the length of the sequence.
        return this.#ofResult(counted, greatestIn(initial) + this.#lengthOf(counted.mailbox));
      }
      default: {
        const operands = childrenOf(expr).map((child) => this.#of(child));
        const result = this.#ofOperation(expr, operands);
        return expr.type.kind === "bool" ? 0 : result;
      }
    }
  }

  #lengthOf({ type }: Expr): number {
    return type.kind === "seq" && type.max === undefined ? this.sizes.length : MAX_STORED_INT;
  }

  /** After the first pass, bounds a fold whose last iteration adds no more than its first. */
  #ofSum(fold: ExprNode<"fold">, initial: Magnitude): number | undefined {
    if (this.sizes.length === Infinity || typeof initial !== "number" || !isInteger(fold.type)) return undefined;
    const growthAt = (before: number): number => {
      this.#names.set(fold.accumulator.number, before);
      return Math.max(0, greatestIn(this.#of(fold.body)) - before);
    };
    const growth = growthAt(initial);
    const summands = this.#countOf(fold.binder.set);
    if (summands === Infinity) return Infinity;
    const total = initial + growth * summands;
    return total <= MAX_INT && growthAt(total) <= growth ? total : undefined;
  }

  /** Returns the most elements of a set. */
  #countOf(set: Expr): number {
    const { of } = kindOf(unwrapped(set.type), "set");
    const values = isInteger(of) ? 2 * greatestIn(this.#of(set)) + 1 : sizeOf(of);
    const count = Math.min(values, this.#countByText(set));
    return Number.isFinite(count) ? count : this.sizes.summands;
  }

  #countByText(set: Expr): number {
    switch (set.kind) {
      case "set":
        return set.elements.length;
      case "filter":
        return this.#countOf(set.binder.set);
      case "map":
        return set.binders.reduce((count, each) => count * this.#countOf(each.set) ** each.patterns.length, 1);
      default:
        return Infinity;
    }
  }

  #ofFold(fold: ExprNode<"fold">, before: Magnitude): Magnitude {
    this.#names.set(fold.accumulator.number, before);
    const after = widen(before, this.#of(fold.body));
    return JSON.stringify(after) === JSON.stringify(before) ? after : this.#ofFold(fold, after);
  }

  #ofOperation(expr: Expr, operands: readonly Magnitude[]): Magnitude {
    const [first = 0, second = 0, third = 0] = operands;
    switch (expr.kind) {
      case "literal":
        return Math.abs(Number(expr.value));
      case "constant":
        return present(this.constants[expr.index]);
      case "variable":
        return magnitudeOfType(present(this.model.variables[expr.slot]).type);
      case "binding":
        return this.#names.get(expr.binding.number) ?? magnitudeOfType(expr.type);
      case "domain":
        return magnitudeOfType(expr.of);
      case "check":
        return combine(first, magnitudeOfType(expr.type), Math.min);
      case "record":
      case "tuple":
        return operands;
      case "variant":
        return kindOf(expr.type, "variants").variants.map((_, at) => (at === expr.variant ? operands : 0));
      case "field":
        return partOf(first, expr.field);
      case "apply":
        return partOf(first, 1);
      case "element":
      case "difference":
        return first;
      case "intersect":
        return combine(first, second, Math.min);
      case "withField":
        return componentsOf(unwrapped(expr.type)).map((_, at) => (at === expr.field ? second : partOf(first, at)));
      case "withKey":
        return join([first, [second, third]]);
      case "withElement":
        return join([first, third]);
      case "call":
      case "recursiveCall":
        return this.#ofCall(expr, expr.kind === "call" ? operands : operands.map((each) => widen(0, each)));
      case "builtin":
        return this.#ofBuiltin(expr, first, second);
      case "arithmetic": {
        const [a, b] = [greatestIn(first), greatestIn(second)];
        if (isBitOperator(expr.operator))
          return this.#ofResult(expr, bitBounds(expr.operator, { low: 0, high: a }, { low: 0, high: b })[1]);
        return this.#ofResult(expr, { "+": a + b, "-": a + b, "*": a && b && a * b, div: a, mod: b }[expr.operator]);
      }
      default:
        return join(operands);
    }
  }

  #ofResult({ span }: Pick<Expr, "span">, magnitude: number): number {
    if (magnitude <= MAX_INT || magnitude === Infinity) return magnitude;
    this.found.add(span);
    return MAX_INT;
  }

  #ofBuiltin(expr: ExprNode<"builtin">, first: Magnitude, second: Magnitude): Magnitude {
    const isOfFunction = expr.arguments[0]?.type.kind === "function";
    switch (expr.name) {
      case "len":
        return this.#lengthOf(present(expr.arguments[0]));
      case "size":
        return Math.max(MAX_STORED_INT, 2 * greatestIn(first) + 1);
      case "sum":
        return this.#ofResult(expr, greatestIn(first) ** 2);
      case "domain":
        return isOfFunction ? partOf(first, 0) : MAX_STORED_INT;
      case "range":
        return isOfFunction ? partOf(first, 1) : first;
      case "min":
      case "max":
      case "head":
      case "tail":
      case "last":
      case "slice":
      case "powerset":
        return first;
      case "least":
      case "greatest":
      case "append":
        return join([first, second]);
    }
  }

  #ofCall(call: Call, values: readonly Magnitude[]): Magnitude {
    const { definitions } = this.model;
    const { parameters, body, result } = present(definitions[call.definition]);
    const key = JSON.stringify([call.definition, values]);
    return this.#results.getOrInsertComputed(key, () => {
      const outer = result ? [...this.#names] : [];
      if (result !== undefined) {
        // A recursive call with these arguments may return any integer, unbounded if an input is.
        const isUnbounded = (part: Expr): boolean =>
          ["variable", "constant", "domain"].includes(part.kind) && greatestIn(this.#of(part)) === Infinity;
        this.#results.set(key, hasPart(body, definitions, isUnbounded) ? Infinity : greatestIn([MAX_INT, values]));
      }
      for (const [at, { number }] of parameters.entries()) this.#names.set(number, present(values[at]));
      const returned = this.#of(body);
      for (const [number, value] of outer) this.#names.set(number, value);
      return returned;
    });
  }
}
