import { ORDERS } from "../../../../core/base/channel-order.js";
import { present } from "../../../../core/base/present.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import { TooComplex } from "../../../../core/language/flow/shapes.js";
import { type Site, siteOfSlot } from "../../../../core/language/flow/sites.js";
import { withAnyBounds } from "../../../../core/language/lower/range-checks.js";
import {
  type Binder,
  componentsOf,
  type Expr,
  type ExprNode,
  type Model,
  type Pattern,
  unwrapped,
} from "../../../../core/model/ir.js";
import { summaryOf } from "../../../../core/model/values/evaluation-rules.js";
import { eachChild, subpatternsOf } from "../../../../core/model/visit.js";
import { isTotal } from "../../../../speed/symmetry/totality.js";
import type { Meetings } from "./meetings.js";
import { elementTypeOf, type Facts, factsOfEqual, type Symbolic, type Symbols, type Term } from "./symbols.js";

/** What is known at one point of a step or a claim. */
export interface Scope {
  /** By binding number. */
  readonly names: ReadonlyMap<number, Symbolic>;
  /** By slot, the term of its present value. */
  readonly store: readonly Term[];
  readonly facts: Facts;
  /** True for a property, and for an operand of a temporal formula. */
  readonly isInFormula?: boolean;
}

export function withFacts(facts: Facts, scope: Scope): Scope {
  return { ...scope, facts: [...scope.facts, ...facts] };
}

function withName(number: number, value: Symbolic, scope: Scope): Scope {
  return { ...scope, names: new Map(scope.names).set(number, value) };
}

/**
 * Evaluates expressions on symbolic values, and records their meetings. A use of a stamp that neither moves nor
 * compares it has left its family with the true values in infer.ts, so such a result has no origins.
 */
export class Evaluator {
  readonly #symbols: Symbols;
  readonly #recursing = new Set<number>();

  constructor(
    readonly model: Model,
    readonly meetings: Meetings,
  ) {
    this.#symbols = meetings.symbols;
  }

  /** Returns the scope in which the pattern has matched. */
  bind(pattern: Pattern, value: Symbolic, scope: Scope): Scope {
    if (pattern.kind === "binding") return withName(pattern.binding.number, value, scope);
    if (pattern.kind === "literal") return withFacts([[value.term, this.#symbols.literal(pattern.value).term]], scope);
    const variant = pattern.kind === "variant" ? pattern.variant : 0;
    return [...subpatternsOf(pattern)].reduce(
      (inner, [at, each]) => this.bind(each, value.field(variant, at), inner),
      scope,
    );
  }

  /** Binds arbitrary elements, in an order that does not matter. */
  bindAny(binders: readonly Binder[], outer: Scope): Scope {
    return binders.reduce((scope, { patterns, set }) => {
      const all = this.of(set, scope);
      return patterns.reduce((inner, pattern) => this.bind(pattern, all.element(), inner), scope);
    }, outer);
  }

  /** Binds arbitrary elements of sets that are sorted. */
  bindInOrder(binders: readonly Binder[], outer: Scope): Scope {
    return binders.reduce((scope, binder) => {
      this.meetings.compareElements(this.of(binder.set, scope), elementTypeOf(binder.set.type), "order", scope.facts);
      return this.bindAny([binder], scope);
    }, outer);
  }

  /** Returns what follows if a condition has this value. */
  factsIf(isTrue: boolean, condition: Expr, scope: Scope): Facts {
    if (condition.kind === "not") return this.factsIf(!isTrue, condition.operand, scope);
    if (condition.kind === (isTrue ? "and" : "or")) {
      const { left, right } = condition as ExprNode<"and" | "or">;
      const first = this.factsIf(isTrue, left, scope);
      return [...first, ...this.factsIf(isTrue, right, withFacts(first, scope))];
    }
    if (condition.kind !== "equal" || condition.negated === isTrue) return [];
    // The caller evaluates the condition too, which records each order that it reads.
    return factsOfEqual(this.#unordered(condition.left, scope), this.of(condition.right, scope), condition.left.type);
  }

  /** For a condition that has to be true. An error is then as bad as false, so a `forall` may take any order. */
  demand(condition: Expr, scope: Scope): void {
    if (condition.kind === "quantifier" && condition.quantifier === "forall") {
      this.demand(condition.body, this.bindAny(condition.binders, scope));
    } else if (condition.kind === "and" || condition.kind === "implies") {
      if (condition.kind === "and") this.demand(condition.left, scope);
      else this.of(condition.left, scope);
      this.demand(condition.right, withFacts(this.factsIf(true, condition.left, scope), scope));
    } else if (condition.kind === "call" && !this.model.definitions[condition.definition]?.result) {
      const { body } = present(this.model.definitions[condition.definition]);
      this.demand(body, this.#bindArguments(condition, scope));
    } else this.of(condition, scope);
  }

  of(expr: Expr, scope: Scope): Symbolic {
    if (!scope.isInFormula) return this.#evaluate(expr, scope);
    // Each predicate of a formula is evaluated in each state, whatever stands around it.
    return this.#evaluate(expr, { ...this.#inAnyState(scope), isInFormula: summaryOf(expr, this.model).isTemporal });
  }

  #inAnyState({ names, store }: Scope): Scope {
    return { names, store: store.map(() => this.#symbols.fresh()), facts: [] };
  }

  #evaluate(expr: Expr, scope: Scope): Symbolic {
    const [symbols, { meetings }, { facts }] = [this.#symbols, this, scope];
    const of = (part: Expr): Symbolic => this.of(part, scope);
    symbols.countWork();
    switch (expr.kind) {
      case "literal":
        return symbols.literal(expr.value);
      case "constant":
        return symbols.plain(symbols.termOf(`constant ${expr.index}`));
      case "variable":
        return this.#readInOrder(expr.slot, scope);
      case "binding": {
        const value = scope.names.get(expr.binding.number);
        if (value === undefined) throw new TooComplex();
        return value;
      }
      case "variant":
        return symbols.product(expr.variant, expr.arguments.map(of));
      case "record":
        return symbols.product(0, expr.fields.map(of));
      case "tuple":
        return symbols.product(0, expr.items.map(of));
      case "set":
      case "seq": {
        const elements = expr.elements.map(of);
        const element = () => symbols.oneOf(elements);
        return expr.kind === "set" ? this.#setOf(element, expr, scope) : symbols.collection(element);
      }
      case "call":
      case "recursiveCall":
        return this.#call(expr, scope);
      case "builtin":
        return this.#builtin(expr, scope);
      case "arithmetic": {
        const [left, right] = [of(expr.left), of(expr.right)];
        // The inference accepts `a - b < 3` as a comparison of a and b.
        if (expr.operator === "-") meetings.compare(left, right, expr.type, "order", facts);
        const { origins } = symbols.oneOf([left, right]);
        return { ...symbols.plain(symbols.termOf(expr.operator, left.term, right.term)), origins };
      }
      case "compare":
      case "equal":
      case "subset":
        return this.#comparison(expr, scope);
      case "member":
        meetings.compare(of(expr.element), of(expr.set).element(), expr.element.type, "equality", facts);
        return symbols.plain();
      case "interval": {
        const { origins } = symbols.oneOf([of(expr.low), of(expr.high)]);
        return symbols.collection(() => ({ ...symbols.plain(), origins }));
      }
      case "union":
      case "concat": {
        const both = symbols.oneOf([of(expr.left), of(expr.right)]);
        return expr.kind === "union" ? this.#setOf(both.element, expr, scope) : symbols.collection(both.element);
      }
      case "difference":
      case "intersect": {
        const left = of(expr.left);
        meetings.compare(left, of(expr.right), expr.type, "equality", facts);
        return symbols.collection(left.element);
      }
      case "apply":
        return of(expr.target).value(of(expr.key));
      case "element":
        return of(expr.target).element(of(expr.index).term);
      case "field":
        return of(expr.target).field(0, expr.field);
      case "withField": {
        const [target, value] = [of(expr.target), of(expr.value)];
        const types = componentsOf(unwrapped(expr.type));
        const fields = types.map((_, at) => (at === expr.field ? value : target.field(0, at)));
        return symbols.product(0, fields);
      }
      case "withElement": {
        const [target, , value] = [of(expr.target), of(expr.index), of(expr.value)];
        return symbols.collection(() => symbols.oneOf([target.element(), value]));
      }
      case "withKey":
        return this.#entries(expr.target, [expr], scope);
      case "entries":
        return this.#entries(expr.base, expr.entries, scope);
      case "function":
        return this.#function(expr, scope);
      case "if": {
        const condition = of(expr.condition);
        const branch = (isTrue: boolean, body: Expr): Symbolic => {
          const known = this.factsIf(isTrue, expr.condition, scope);
          return symbols.given(known, this.of(body, withFacts(known, scope)));
        };
        const branches = [branch(true, expr.then), branch(false, expr.else)];
        const term = symbols.termOf("if", condition.term, ...branches.map((each) => each.term));
        return { ...symbols.oneOf(branches), term };
      }
      case "and":
      case "or":
      case "implies":
        of(expr.left);
        this.of(expr.right, withFacts(this.factsIf(expr.kind !== "or", expr.left, scope), scope));
        return symbols.plain();
      case "let":
        return this.of(expr.body, this.bind(expr.pattern, of(expr.value), scope));
      case "match": {
        const subject = of(expr.subject);
        return symbols.oneOf(expr.arms.map(({ pattern, body }) => this.of(body, this.bind(pattern, subject, scope))));
      }
      case "quantifier": {
        // It stops at the element that decides it, so the order can hide an error.
        const isAnyOrder = isTotal(expr, programOf(this.model));
        this.of(expr.body, isAnyOrder ? this.bindAny(expr.binders, scope) : this.bindInOrder(expr.binders, scope));
        return symbols.plain();
      }
      case "the":
        return this.#filter(expr.binder, expr.body, scope).element();
      case "filter":
        return this.#filter(expr.binder, expr.predicate, scope);
      case "map":
        return this.#setOf(() => this.of(expr.element, this.bindAny(expr.binders, scope)), expr, scope);
      case "fold":
        return this.#fold(expr, scope);
      case "check":
      case "require":
        return of(expr.operand);
      case "prime":
        this.of(expr.operand, this.#inAnyState(scope));
        return symbols.plain();
      case "always":
      case "eventually":
      case "until":
      case "leadsTo":
      case "not":
      case "iff":
      case "negate":
      case "domain":
      case "at":
        eachChild(expr, of);
        return symbols.plain();
      default:
        throw new TooComplex();
    }
  }

  #read(slot: number, { store }: Scope): Symbolic {
    return this.#symbols.stored(present(this.model.variables[slot]).type, siteOfSlot(slot), present(store[slot]));
  }

  /** A mailbox that is not `fifo` is a sorted sequence. */
  #readInOrder(slot: number, scope: Scope): Symbolic {
    const value = this.#read(slot, scope);
    const channel = this.model.channels.find((each) => each.slot === slot);
    if (channel && ORDERS[channel.order].isSorted) {
      const mailbox = channel.key ? value.value(this.#symbols.plain()) : value;
      this.meetings.compareElements(mailbox, channel.message, "order", []);
    }
    return value;
  }

  /** For an operand of which only the length or the set of elements is used, if it is a sequence. */
  #unordered(expr: Expr, scope: Scope): Symbolic {
    if (expr.type.kind !== "seq") return this.of(expr, scope);
    if (expr.kind === "variable") return this.#read(expr.slot, scope);
    if (expr.kind !== "apply" || expr.target.kind !== "variable") return this.of(expr, scope);
    return this.#read(expr.target.slot, scope).value(this.of(expr.key, scope));
  }

  /** A set drops equal elements. */
  #setOf(element: () => Symbolic, { type }: Expr, { facts }: Scope): Symbolic {
    const set = this.#symbols.collection(element);
    this.meetings.compareElements(set, elementTypeOf(type), "equality", facts);
    return set;
  }

  #comparison(expr: ExprNode<"compare" | "equal" | "subset">, scope: Scope): Symbolic {
    const isEmpty = expr.right.kind === "seq" && expr.right.elements.length === 0;
    const left = isEmpty ? this.#unordered(expr.left, scope) : this.of(expr.left, scope);
    const right = this.of(expr.right, scope);
    this.meetings.compare(left, right, expr.left.type, expr.kind === "compare" ? "order" : "equality", scope.facts);
    if (expr.kind === "subset") return this.#symbols.plain();
    const operator = expr.kind === "compare" ? expr.operator : expr.negated ? "!=" : "==";
    return this.#symbols.plain(this.#symbols.termOf(operator, left.term, right.term));
  }

  #bindArguments(call: ExprNode<"call" | "recursiveCall">, scope: Scope): Scope {
    const { parameters, result } = present(this.model.definitions[call.definition]);
    const values = call.arguments.map((each) => this.of(each, scope));
    // One run with arbitrary arguments stands for all calls of a recursion. No stamp goes in or out.
    const valueAt = (at: number): Symbolic => (result ? this.#symbols.plain() : present(values[at]));
    return parameters.reduce((inner, { number }, at) => withName(number, valueAt(at), inner), scope);
  }

  #call(call: ExprNode<"call" | "recursiveCall">, scope: Scope): Symbolic {
    const { body, result } = present(this.model.definitions[call.definition]);
    const inner = this.#bindArguments(call, scope);
    if (result === undefined) return this.of(body, inner);
    if (!this.#recursing.has(call.definition)) {
      this.#recursing.add(call.definition);
      this.of(body, inner);
      this.#recursing.delete(call.definition);
    }
    return this.#symbols.plain();
  }

  #filter(binder: Binder, predicate: Expr, scope: Scope): Symbolic {
    this.of(predicate, this.bindAny([binder], scope));
    const all = this.of(binder.set, scope);
    return this.#symbols.collection(() => {
      const element = all.element();
      const facts = this.factsIf(true, predicate, this.bind(present(binder.patterns[0]), element, scope));
      return this.#symbols.given(facts, element);
    });
  }

  #entries(base: Expr | undefined, entries: readonly { key: Expr; value: Expr }[], scope: Scope): Symbolic {
    const others = base ? [this.of(base, scope)] : [];
    const listed = entries.map(({ key, value }) => [this.of(key, scope), key.type, this.of(value, scope)] as const);
    return this.#symbols.table((asked) => [
      ...others.map((each) => each.value(asked)),
      ...listed.map(([key, type, value]) => this.#symbols.given(factsOfEqual(key, asked, type), value)),
    ]);
  }

  #function({ binders, body }: ExprNode<"function">, scope: Scope): Symbolic {
    this.of(body, this.bindAny(binders, scope));
    const patterns = binders.flatMap((binder) => binder.patterns);
    return this.#symbols.table((key) => {
      const partAt = (at: number): Symbolic => (patterns.length > 1 ? key.field(0, at) : key);
      const atKey = patterns.reduce((inner, pattern, at) => this.bind(pattern, partAt(at), inner), scope);
      return [this.of(body, atKey)];
    });
  }

  /** The accumulator counts as a variable of its own. The names around it are further atoms. */
  #fold({ accumulator, initial, binder, body, type: written }: ExprNode<"fold">, scope: Scope): Symbolic {
    const symbols = this.#symbols;
    const path = `fold ${symbols.fresh()}`;
    const site: Site<Term> = { path, atoms: new Map([...scope.names].map(([at, { term }]) => [`name ${at}`, term])) };
    // The type of an expression does not bound its numbers.
    const type = withAnyBounds(written);
    const anyRound = (): Symbolic => symbols.stored(type, site, symbols.fresh());
    const inner = withName(accumulator.number, anyRound(), this.bindInOrder([binder], scope));
    this.meetings.copy(this.of(initial, scope), type, site, scope.facts);
    this.meetings.copy(this.of(body, inner), type, site, inner.facts);
    return anyRound();
  }

  #builtin(expr: ExprNode<"builtin">, scope: Scope): Symbolic {
    const { name, arguments: parts, type } = expr;
    const symbols = this.#symbols;
    const isUnordered = name === "len" || name === "range";
    const values = parts.map((part) => (isUnordered ? this.#unordered(part, scope) : this.of(part, scope)));
    const first = present(values[0]);
    const isFunction = unwrapped(present(parts[0]).type).kind === "function";
    const element = (): Symbolic => (isFunction ? first.value(symbols.plain()) : first.element());
    switch (name) {
      case "min":
      case "max":
        this.meetings.compare(element(), element(), type, "order", scope.facts);
        return element();
      case "least":
      case "greatest":
        this.meetings.compare(first, present(values[1]), type, "order", scope.facts);
        return symbols.oneOf(values);
      case "head":
        return first.element(symbols.literal(1).term);
      case "last":
        return element();
      case "range":
        return this.#setOf(element, expr, scope);
      case "tail":
      case "slice":
        return symbols.collection(element);
      case "append":
        return symbols.collection(() => symbols.oneOf([element(), present(values[1])]));
      case "powerset":
        return symbols.collection(() => symbols.collection(element));
      case "size":
      case "len":
      case "sum":
      case "domain":
        return symbols.plain();
    }
  }
}
