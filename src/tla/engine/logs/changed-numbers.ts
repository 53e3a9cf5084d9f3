/*
 * Finds the changed numbers of JSON files that a spec may read. This follows from the text and the files alone, so all
 * engines, workers and resumed searches agree.
 *
 * It is a flow analysis in the manner of 0-CFA: each expression and parameter has the set of places that its value may
 * have, and the sets grow to a fixed point. The constructs below pass values on without depending on their contents.
 * Any other use reads all numbers inside a value, as a comparison, an assignment to a variable or `CHOOSE` does.
 */
import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { Binder, Expr, ExprNode, Name, Spec } from "../../core.js";
import {
  accessOf,
  armsOf,
  aroundSearch,
  childrenOf,
  expressionsOf,
  guardsOf,
  searchedIn,
  setsOf,
  storeOf,
} from "../../evaluate/index.js";
import { type DataStore, NumberPlaces, type PlaceKey } from "../../library/index.js";
import { type KnownKeys, knownKeysIn } from "./known-keys.js";

type Places = readonly NumberPlaces[];
type Operator = Pick<ExprNode<"lambda">, "parameters" | "body">;

/** Returns a warning for the first such number of each file. */
export function changedNumbersRead(spec: Spec): Diagnostic[] {
  const store = storeOf(spec);
  if (store.changedNumbers.size === 0) return [];
  // An alias only shows its value.
  const roots = [...searchedIn(spec), ...aroundSearch(spec), spec.symmetry].filter((each) => each !== spec.alias);
  const read = new Flow(store, knownKeysIn(expressionsOf(spec))).readBy(
    expressionsOf(spec),
    roots.flatMap((each) => each?.expr ?? []),
  );
  const warnings = new Set(read.map(({ warning }) => warning));
  return [...store.changedNumbers.values()].flatMap((file) => file.warnings.find((each) => warnings.has(each)) ?? []);
}

/** Returns the places of the parts at a key, or of all parts. */
function partsOf(places: Places, key?: PlaceKey): Places {
  const sets = places.flatMap(({ parts }) =>
    key === undefined ? [...parts.values()] : [parts.get(key), parts.get(undefined)],
  );
  return sets.flatMap((each) => [...(each ?? [])]);
}

function isEmptyLiteral(expr: Expr): boolean {
  return (expr.kind === "tuple" || expr.kind === "set") && expr.items.length === 0;
}

class Flow {
  readonly #places = new Map<Expr | Name, Set<NumberPlaces>>();
  /** The operators that are given for a parameter or a constant. */
  readonly #operators = new Map<Name, Set<Operator>>();
  /** One for all values that an expression builds, so that recursion ends. */
  readonly #built = new Map<Expr, NumberPlaces>();
  readonly #read = new Set<NumberPlaces>();
  #hasGrown = true;

  constructor(
    private readonly store: DataStore,
    private readonly knownKeys: KnownKeys,
  ) {}

  readBy(all: readonly Expr[], roots: readonly Expr[]): Places {
    const innerFirst = all.toReversed();
    while (this.#hasGrown) {
      this.#hasGrown = false;
      for (const expr of innerFirst) this.#add(this.#places, expr, this.#evaluate(expr));
    }
    this.#use(roots);
    for (const expr of all) for (const place of this.#of(expr)) if (place.warning) this.#read.add(place);
    for (const place of this.#read) for (const part of partsOf([place])) this.#read.add(part);
    return [...this.#read];
  }

  #evaluate(expr: Expr): Places {
    switch (expr.kind) {
      case "call":
        return this.#call(expr);
      case "native":
        // Each call has its own result.
        return [];
      case "lambda":
      case "let":
        return this.#of(expr.body);
      case "instance":
        for (const each of expr.instance.substitutions) this.#pass(each.declaration, each.expr);
        return this.#of(expr.body);
      case "if":
      case "case":
        this.#use(guardsOf(expr));
        return armsOf(expr).flatMap((arm) => this.#of(arm));
      case "apply":
        this.#use([expr.key]);
        return this.#select(this.#of(expr.function), expr.key);
      case "record":
        return expr.fields.flatMap(({ name, value }) => this.#build(expr, this.#of(value), name));
      case "tuple":
        return expr.items.flatMap((item, at) => this.#build(expr, this.#of(item), at + 1));
      case "set":
        return expr.items.flatMap((item) => this.#build(expr, this.#of(item)));
      case "function":
        this.#use(setsOf(expr.binders));
        return this.#build(expr, this.#of(expr.body));
      case "except":
        for (const { path, old, value } of expr.updates) {
          const replaced = path.reduce((outer, key) => this.#select(outer, key), this.#of(expr.function));
          this.#add(this.#places, old, replaced);
          this.#use([...path, value]);
        }
        return this.#of(expr.function);
      case "forall":
      case "exists":
        this.#bind(expr.binders);
        return this.#use([expr.body]);
      case "filter":
        this.#bind([expr.binder]);
        this.#use([expr.body]);
        return this.#of(expr.binder.set);
      case "image":
        this.#bind(expr.binders);
        return this.#build(expr, this.#of(expr.body));
      case "unary":
        if (expr.operator === "prime") return this.#of(expr.operand);
        return expr.operator === "domain" ? [] : this.#use([expr.operand]);
      case "binary": {
        const { operator, left, right } = expr;
        if (operator === "union") return [...this.#of(left), ...this.#of(right)];
        const isTestForEmpty = (operator === "equal" || operator === "unequal") && [left, right].some(isEmptyLiteral);
        return isTestForEmpty ? [] : this.#use([left, right]);
      }
      default:
        return this.#use(childrenOf(expr));
    }
  }

  #call(call: ExprNode<"call">): Places {
    const { target, args } = call;
    const own = target.kind === "definition" ? target : target.kind !== "parameter" && target.definition;
    const operators = [...(own ? [own] : []), ...(this.#operators.get(target) ?? [])];
    const results = operators.flatMap(({ parameters, body }) => {
      if (body.kind === "native") return this.#callNative(body.name, call);
      for (const [at, parameter] of parameters.entries()) this.#pass(parameter, args[at]);
      return this.#of(body);
    });
    return [...this.#of(target), ...results];
  }

  #callNative(name: string, call: ExprNode<"call">): Places {
    const { args } = call;
    const [first, second, third] = args;
    const itemsOf = (expr: Expr | undefined): Places => partsOf(this.#of(expr));
    switch (name) {
      case "JsonDeserialize":
      case "ndJsonDeserialize": {
        const named = first && this.#literal(first);
        const files = [...this.store.changedNumbers].filter(([path]) => named === undefined || named === path);
        return files.map(([, { places }]) => places);
      }
      case "Len":
      case "PrintT":
      case "Assert":
        return [];
      case "Print":
        return this.#of(second);
      case "TLCEval":
      case "@@":
        return args.flatMap((each) => this.#of(each));
      case "Head":
        return partsOf(this.#of(first), 1);
      case "Tail":
      case "SubSeq":
      case "Range":
      case "\\o":
        return this.#build(call, args.flatMap(itemsOf));
      case "Append":
        return this.#build(call, [...itemsOf(first), ...this.#of(second)]);
      case "SelectSeq":
      case "SortSeq":
        this.#supply(second, [itemsOf(first), itemsOf(first)]);
        return this.#build(call, itemsOf(first));
      case "SelectInSubSeq":
      case "SelectLastInSubSeq":
        this.#supply(args.at(-1), [itemsOf(first)]);
        return [];
      case "FoldLeft":
      case "FoldRight":
      case "FoldFunctionOnSet": {
        const [base, folded] = name === "FoldRight" ? [third, second] : [second, third];
        const result = [...this.#of(first), ...this.#of(base)];
        this.#supply(first, name === "FoldLeft" ? [result, itemsOf(folded)] : [itemsOf(folded), result]);
        this.#use(args.slice(3));
        return result;
      }
      default:
        return this.#use(args);
    }
  }

  #select(places: Places, key: Expr): Places {
    if (places.length === 0) return [];
    const keys = this.knownKeys(key) ?? [this.#literal(key)];
    return keys.flatMap((each) => partsOf(places, each));
  }

  /** Returns the value of a string, a number or a variable of `IOEnv`, which may have a name of its own. */
  #literal(named: Expr): PlaceKey {
    const expr = named.kind === "call" && named.target.kind === "definition" ? named.target.body : named;
    if (expr.kind === "string" || expr.kind === "integer") return expr.value;
    if (expr.kind !== "apply" || expr.key.kind !== "string" || accessOf(expr.function) !== "environment")
      return undefined;
    return this.store.record.environment?.[expr.key.value];
  }

  #pass(name: Name, argument: Expr | undefined): void {
    if (argument?.kind === "lambda") this.#add(this.#operators, name, [argument]);
    else this.#add(this.#places, name, this.#of(argument));
  }

  /** Passes values to the operator that a native one calls. */
  #supply(operator: Expr | undefined, values: readonly Places[]): void {
    const parameters = operator?.kind === "lambda" ? operator.parameters : [];
    for (const [at, parameter] of parameters.entries()) this.#add(this.#places, parameter, values[at] ?? []);
  }

  #bind(binders: readonly Binder[]): void {
    for (const { names, isTuple, set } of binders) {
      const elements = partsOf(this.#of(set));
      for (const [at, name] of names.entries())
        this.#add(this.#places, name, isTuple ? partsOf(elements, at + 1) : elements);
    }
  }

  #build(expr: Expr, parts: Places, key?: PlaceKey): Places {
    if (parts.length === 0) return [];
    const whole = this.#built.getOrInsertComputed(expr, () => new NumberPlaces());
    this.#add(whole.parts, key, parts);
    return [whole];
  }

  /** Counts all numbers in the values as read. So the result needs no places. */
  #use(operands: readonly Expr[]): Places {
    for (const operand of operands) for (const place of this.#of(operand)) this.#read.add(place);
    return [];
  }

  #of(key: Expr | Name | undefined): Places {
    return [...((key && this.#places.get(key)) ?? [])];
  }

  #add<K, T>(sets: Map<K, Set<T>>, key: K, items: readonly T[]): void {
    if (items.length === 0) return;
    const set = sets.getOrInsertComputed(key, () => new Set<T>());
    const before = set.size;
    for (const item of items) set.add(item);
    this.#hasGrown ||= set.size > before;
  }
}
