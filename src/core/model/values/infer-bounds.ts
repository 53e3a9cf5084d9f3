import { present } from "../../base/present.js";
import { type BitOperator, bitBounds, isBitOperator } from "../bits.js";
import {
  ALL_INTS,
  type Arithmetic,
  type Binder,
  type Binding,
  type Expr,
  type ExprNode,
  type Model,
  type Pattern,
  type Type,
  unwrapped,
  withAllInts,
} from "../ir.js";
import { eachBinding, subpatternsOf } from "../visit.js";
import {
  BOOL,
  boundsOf,
  EMPTY_TYPE,
  elementsOf,
  isEmptyType,
  isSameType,
  isSubtype,
  join,
  mapIndexed,
  range,
  type TypeOf,
  widen,
  withBounds,
} from "./bounded-types.js";
import { hasType, isSparse, MAX_SET_SIZE, MAX_STORED_INT, sizeOf } from "./domain.js";
import { type Cycle, resultOf } from "./recursive-bounds.js";
import { itemTypes, type Value } from "./value.js";

/** Maximum number of iterations of a fold whose bounds are inferred one by one. */
const MAX_ITERATIONS = 64;

export interface TypingContext {
  readonly model: Model;
  readonly program: { readonly constants: readonly Value[] };
  /** The types of calls, by definition and argument types. */
  readonly callTypes: Map<string, Type>;
  slot(slot: number): { readonly type: Type };
}

/** Infers the type of an expression with bounds that are narrow but cheap to find. */
export class Typing {
  /** Types of bound names, by binding number. */
  readonly types = new Map<number, Type>();
  /** The signatures of recursive calls, inside the function of a recursive definition. */
  cycle: Cycle | undefined;

  /** @param onTooManyKeys receives each function with more keys than a set may have elements */
  constructor(
    readonly context: TypingContext,
    readonly onTooManyKeys?: (expr: Expr) => void,
  ) {}

  /** Returns a typing without bound names. */
  fork(): Typing {
    return new Typing(this.context, this.onTooManyKeys);
  }

  of(expr: Expr): Type {
    const type = this.#of(expr);
    return isEmptyType(type) ? withBounds(expr.type) : type;
  }

  #of(expr: Expr): Type {
    if (expr.type.kind === "bool") return BOOL;
    switch (expr.kind) {
      case "literal":
        if (typeof expr.value === "number") return range(expr.value, expr.value);
        return { kind: "option", of: EMPTY_TYPE };
      case "constant": {
        const value = present(this.context.program.constants[expr.index]);
        if (typeof value === "number") return range(value, value);
        const { type } = present(this.context.model.constants[expr.index]);
        return withBounds(hasType(value, type) ? type : withAllInts(type));
      }
      case "variable":
        return this.context.slot(expr.slot).type;
      case "binding":
        return this.ofBinding(expr.binding);
      case "variant":
        return withBounds(expr.type);
      case "check": {
        const own = expr.keepsBounds ? this.of(expr.operand) : undefined;
        return own !== undefined && isSubtype(own, withBounds(expr.type)) ? own : withBounds(expr.type);
      }
      case "recursiveCall":
        return resultOf(expr, this);
      case "record":
        return mapIndexed(kindOf(expr.type, "record"), (_, at) => this.of(present(expr.fields[at])));
      case "tuple":
        return { kind: "tuple", items: expr.items.map((item) => this.of(item)) };
      case "set":
        return { kind: "set", of: this.#ofElements(expr.elements) };
      case "seq":
        return { kind: "seq", of: this.#ofElements(expr.elements), max: expr.elements.length };
      case "call":
        return this.#ofCall(expr);
      case "builtin":
        return this.#ofBuiltin(expr);
      case "negate": {
        const { low, high } = boundsOf(this.of(expr.operand));
        return range(-high, -low);
      }
      case "arithmetic":
        return range(...arithmeticBounds(expr.operator, this.of(expr.left), this.of(expr.right)));
      case "union":
      case "concat":
        return this.#ofBoth(expr.left, expr.right, expr.kind === "concat");
      case "difference":
      case "intersect":
        return this.of(expr.left);
      case "interval":
        return { kind: "set", of: range(boundsOf(this.of(expr.low)).low, boundsOf(this.of(expr.high)).high) };
      case "domain":
        return { kind: "set", of: withBounds(expr.of) };
      case "apply":
        return kindOf(this.of(expr.target), "function").value;
      case "element":
        return kindOf(this.of(expr.target), "seq").of;
      case "field":
        return present(itemTypes(this.of(expr.target))[expr.field]);
      case "withField":
        return mapIndexed(this.of(expr.target), (type, at) =>
          at === expr.field ? join(type, this.of(expr.value)) : type,
        );
      case "withKey": {
        const { key, value } = kindOf(this.of(expr.target), "function");
        return { kind: "function", key, value: join(value, this.of(expr.value)) };
      }
      case "withElement": {
        const { of, max } = kindOf(this.of(expr.target), "seq");
        return { kind: "seq", of: join(of, this.of(expr.value)), max };
      }
      case "if":
        return join(this.of(expr.then), this.of(expr.else));
      case "let":
        this.bind(expr.pattern, this.of(expr.value));
        return this.of(expr.body);
      case "match": {
        const subject = this.of(expr.subject);
        return expr.arms
          .map(({ pattern, body }) => {
            this.bind(pattern, subject);
            return this.of(body);
          })
          .reduce(join);
      }
      case "the":
      case "filter": {
        const set = this.of(expr.binder.set);
        return expr.kind === "the" ? elementsOf(set) : set;
      }
      case "map":
        this.bindAll(expr.binders);
        return { kind: "set", of: this.of(expr.element) };
      case "function":
        this.bindAll(expr.binders);
        return this.#ofFunctionTo(this.of(expr.body), expr);
      case "entries":
        return this.#ofEntries(expr);
      case "fold":
        return this.#ofFold(expr);
      case "require":
        return unwrapped(this.of(expr.operand));
      case "prime":
        return this.of(expr.operand);
      default:
        throw new Error(`internal error: the type of ${expr.kind}`);
    }
  }

  ofBinding(binding: Binding): Type {
    const type = this.types.get(binding.number);
    if (type === undefined) throw new Error(`internal error: the type of ${binding.name} is not known`);
    return type;
  }

  /** Binds the names of a pattern for values of the type. */
  bind(pattern: Pattern, type: Type): void {
    if (isImpossible(pattern, type)) {
      eachBinding(pattern, (binding) => this.types.set(binding.number, withBounds(binding.type)));
      return;
    }
    if (pattern.kind === "binding")
      this.types.set(pattern.binding.number, isUnwrapping(pattern, type) ? unwrapped(type) : type);
    const variant = pattern.kind === "variant" ? pattern.variant : 0;
    for (const [at, inner] of subpatternsOf(pattern))
      this.bind(inner, present(itemTypes(unwrapped(type), variant)[at]));
  }

  bindAll(binders: readonly Binder[]): void {
    for (const { patterns, set } of binders) {
      const elements = elementsOf(this.of(set));
      for (const pattern of patterns) this.bind(pattern, elements);
    }
  }

  /** The result is cached for each definition and argument types. */
  #ofCall(expr: ExprNode<"call">): Type {
    const { parameters, body } = present(this.context.model.definitions[expr.definition]);
    const types = expr.arguments.map((argument) => this.of(argument));
    const key = `${expr.definition} ${JSON.stringify(types)}`;
    return this.context.callTypes.getOrInsertComputed(key, () => {
      for (const [at, { number }] of parameters.entries()) this.types.set(number, present(types[at]));
      return this.of(body);
    });
  }

  #ofElements(exprs: readonly Expr[]): Type {
    return exprs.map((each) => this.of(each)).reduce(join, EMPTY_TYPE);
  }

  #ofBoth(left: Expr, right: Expr, isConcatenation: boolean): Type {
    const one = this.of(left);
    const other = this.of(right);
    const both = join(one, other);
    if (!isConcatenation || both.kind !== "seq" || both.max === undefined) return both;
    return { ...both, max: (kindOf(one, "seq").max ?? 0) + (kindOf(other, "seq").max ?? 0) };
  }

  #ofBuiltin(expr: ExprNode<"builtin">): Type {
    const first = this.of(present(expr.arguments[0]));
    switch (expr.name) {
      case "size":
        return range(0, Math.min(sizeOf(elementsOf(first)), Number.MAX_SAFE_INTEGER));
      case "len":
        return range(0, maxLength(first));
      case "min":
      case "max":
      case "head":
      case "last":
        return elementsOf(first);
      case "least":
      case "greatest": {
        const a = boundsOf(first);
        const b = boundsOf(this.of(present(expr.arguments[1])));
        const pick = expr.name === "least" ? Math.min : Math.max;
        return range(pick(a.low, b.low), pick(a.high, b.high));
      }
      case "sum":
        return ALL_INTS;
      case "tail":
      case "slice":
        return first;
      case "append": {
        const { of, max } = kindOf(first, "seq");
        const type = join(of, this.of(present(expr.arguments[1])));
        return { kind: "seq", of: type, max: max === undefined ? undefined : max + 1 };
      }
      case "range":
        return { kind: "set", of: first.kind === "function" ? unwrapped(first.value) : elementsOf(first) };
      case "domain":
        if (first.kind === "function") return { kind: "set", of: first.key };
        return { kind: "set", of: range(1, maxLength(first)) };
      case "powerset":
        return { kind: "set", of: first };
    }
  }

  /** Widens the accumulator once for each possible element, or until it contains every later value. */
  #ofFold({ accumulator, initial, binder, body }: ExprNode<"fold">): Type {
    const elements = elementsOf(this.of(binder.set));
    let accumulated = this.of(initial);
    for (let iteration = 0; iteration < sizeOf(elements); iteration++) {
      this.bindAll([binder]);
      this.types.set(accumulator.number, accumulated);
      const next = join(accumulated, this.of(body));
      if (isSameType(next, accumulated)) break;
      accumulated = iteration < MAX_ITERATIONS ? next : widen(accumulated, next);
    }
    return accumulated;
  }

  #ofEntries(expr: ExprNode<"entries">): Type {
    const listed = this.#ofElements(expr.entries.map(({ value }) => value));
    return this.#ofFunctionTo(expr.base ? join(listed, kindOf(this.of(expr.base), "function").value) : listed, expr);
  }

  /** Returns the type of a function that has the keys of the node's type, and values of type `of`. */
  #ofFunctionTo(of: Type, expr: Expr): Type {
    const { key, value } = kindOf(withBounds(expr.type), "function");
    if (isSparse(expr.type)) {
      // A type with one value would be taken for a small one, and its keys enumerated.
      return {
        kind: "function",
        key,
        value: sizeOf(unwrapped(of)) === 0 ? value : { kind: "option", of: unwrapped(of) },
      };
    }
    if (sizeOf(key) > MAX_SET_SIZE) this.onTooManyKeys?.(expr);
    return { kind: "function", key, value: value.kind === "option" ? { kind: "option", of: unwrapped(of) } : of };
  }
}

/** Returns the least and the greatest result, which may be outside ±2^53. */
export function arithmeticBounds(
  operator: Arithmetic | BitOperator,
  left: Type,
  right: Type,
): readonly [low: number, high: number] {
  const [a, b] = [boundsOf(left), boundsOf(right)];
  if (isBitOperator(operator)) return bitBounds(operator, a, b);
  switch (operator) {
    case "+":
      return [a.low + b.low, a.high + b.high];
    case "-":
      return [a.low - b.high, a.high - b.low];
    case "*": {
      const products = [a.low * b.low, a.low * b.high, a.high * b.low, a.high * b.high];
      return [Math.min(...products), Math.max(...products)];
    }
    case "div":
      return [Math.min(a.low, 0), Math.max(a.high, 0)];
    case "mod":
      return [0, Math.max(0, b.high - 1)];
  }
}

export function maxLength(type: Type): number {
  return kindOf(type, "seq").max ?? MAX_STORED_INT;
}

/** True if the pattern matches no value because the type, or the T of a `T?` that it looks into, has none. */
export function isImpossible(pattern: Pattern, type: Type): boolean {
  return isEmptyType(type.kind === "option" && mayMatchNone(pattern) ? type : unwrapped(type));
}

function mayMatchNone(pattern: Pattern): boolean {
  if (pattern.kind === "binding") return pattern.binding.type.kind === "option";
  return pattern.kind === "wildcard" || (pattern.kind === "literal" && pattern.value === null);
}

/** True if the pattern names the T of a `T?` because an earlier arm of its `match` takes `none`. */
export function isUnwrapping(pattern: Pattern, type: Type): boolean {
  return pattern.kind === "binding" && type.kind === "option" && !mayMatchNone(pattern);
}

export function kindOf<K extends Type["kind"]>(type: Type, kind: K): TypeOf<K> {
  if (type.kind === kind) return type as TypeOf<K>;
  throw new Error(`internal error: a ${type.kind} where a ${kind} is expected`);
}
