import { hasSortedMailboxes } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { type Reason, Refusal } from "../../core/language/lower/time/errors.js";
import { hasInstants, type Spans } from "../../core/language/lower/time/instants.js";
import { NOW_SLOT } from "../../core/language/lower/time/lower.js";
import { isTemporary } from "../../core/model/analysis/scopes.js";
import {
  ALL_INTS,
  type Binder,
  type Block,
  componentsOf,
  type Expr,
  type ExprNode,
  fieldTypesOf,
  type Model,
  type Pattern,
  type Show,
  type Statement,
  type Type,
} from "../../core/model/ir.js";
import { eachSearchedPart } from "../../core/model/program/program.js";
import { fairGroupsOf, memberBinders } from "../../core/model/steps.js";
import { patternOf } from "../../core/model/terms.js";
import { blocksOf, childrenOf, ownExpressions, subpatternsOf } from "../../core/model/visit.js";
import { Arithmetic, asNumbers, DEADLINE, exactly, mixed, PRESENT, requirePlain } from "./arithmetic.js";
import { Floors } from "./floors.js";
import {
  FAR,
  isLeaf,
  joinLeaves,
  leavesOf,
  onlyAt,
  partOf,
  type Shape,
  shapeOf,
  signed,
  UNORDERED,
  widened,
  zip,
} from "./shapes.js";
import { isAboutSteps } from "./tick.js";

/* Runs all steps and claims on shapes. That finds what the floors must allow, and the uses that none would. */

type Located = Pick<Expr, "span">;

/** After this many rounds, the bounds that a `fold` still changes are given up. */
const EXACT_ROUNDS = 3;

export class Inference {
  readonly floors: Floors;
  readonly arithmetic: Arithmetic;
  /** The statements that may store an instant that has stopped ageing, in the steps that are watched. */
  readonly copies = new Set<Statement>();
  /** The number of primes and temporal operators around an expression. Each state has another `now`. */
  #depth = 0;
  /** True in a step of which a claim can see whether it changes anything. */
  #isWatched = false;
  readonly #names = new Map<number, { readonly shape: Shape; readonly depth: number }>();
  readonly #results = new Map<string, Shape>();

  constructor(
    readonly model: Model,
    fixed?: Spans,
  ) {
    this.floors = new Floors(fixed);
    this.arithmetic = new Arithmetic(this.floors, model.proof !== undefined);
    for (const { value } of model.constants) this.#plain(value);
    for (const process of model.processes) this.#binders(memberBinders(process));
    for (const { slot, initial, parameter } of model.initialisations) {
      if (slot === NOW_SLOT || initial.kind === "any") continue;
      const { type } = present(model.variables[slot]);
      const declared = parameter ? partOf(shapeOf(type), 1) : shapeOf(type);
      if (initial.kind === "value") this.#store(this.#of(initial.value), declared, initial.value);
      else this.#store(this.#of(initial.set), [declared], initial.set);
    }
    this.#block(model.init);
    this.#steps();
    for (const { predicate } of [...model.claims, ...model.constraints]) if (predicate) this.#of(predicate);
    for (const { value } of model.claims.flatMap(({ refinement }) => refinement?.parts ?? [])) this.#plain(value);
    for (const { binders, group, condition } of model.fairness) {
      this.#binders(binders);
      for (const expr of [...group.flatMap((step) => step.arguments), condition]) if (expr) this.#plain(expr);
    }
    if (model.done) this.#of(model.done);
  }

  /** Adds an expression whose value is shown, or that a run tests. */
  addQuery({ parameters, value }: Show): void {
    this.#binders(parameters);
    if (value) this.#plain(value);
  }

  #steps(): void {
    const { model } = this;
    let isAllWatched = isAboutSteps("property", model);
    eachSearchedPart(model, { statement() {}, expr: ({ kind }) => (isAllWatched ||= kind === "taken") });
    const hasLiveness = model.claims.some(({ kind }) => kind === "property" || kind === "refines");
    for (const stepper of model.steppers) {
      if (stepper.kind === "lose") continue;
      const index = stepper.kind === "action" ? stepper.action : stepper.process;
      const step = present(stepper.kind === "action" ? model.actions[index] : model.processes[index]);
      const isFair = step.fairness !== "none" || fairGroupsOf(stepper.kind, index, model).length > 0;
      this.#isWatched = isAllWatched || (hasLiveness && isFair);
      if ("labels" in step) for (const { body } of step.labels) this.#block(body);
      else {
        const parameters = this.#binders(step.parameters);
        if (isFair) this.#withoutInstants(parameters, "asParameter", present(step.parameters[0]?.set ?? step));
        this.#block(step.body);
      }
    }
    this.#isWatched = false;
  }

  #block(block: Block): void {
    for (const statement of block) {
      this.#statement(statement);
      for (const inner of blocksOf(statement)) this.#block(inner);
    }
  }

  #statement(statement: Statement): unknown {
    switch (statement.kind) {
      case "assign": {
        const declared = statement.path.reduce(
          (whole, access) => {
            if (access.kind !== "field") this.#key(access.kind === "key" ? access.key : access.index);
            return partOf(whole, access.kind === "field" ? access.field : access.kind === "key" ? 1 : 0);
          },
          shapeOf(present(this.model.variables[statement.slot]).type),
        );
        const stored = this.#store(this.#of(statement.value), declared, statement.value);
        return isTemporary(present(this.model.variables[statement.slot])) || this.#watch(stored, statement);
      }
      case "let":
        return this.#bind(statement.pattern, this.#of(statement.value), statement);
      case "match":
        return statement.arms.map(({ pattern }) => this.#bind(pattern, this.#of(statement.subject), statement));
      case "pick":
        return this.#binders(statement.binders);
      case "for":
        return statement.binders.map((binder) => this.#eachOnce(binder));
      case "send":
      case "receive": {
        const message = shapeOf(present(this.model.channels[statement.channel]).message);
        if (statement.key) this.#key(statement.key);
        if (statement.kind === "receive") return this.#bind(statement.pattern, message, statement);
        return this.#watch(this.#store(this.#of(statement.message), message, statement.message), statement);
      }
      case "assert":
        return this.#of(statement.condition);
      default:
        return ownExpressions(statement).map((expr) => this.#of(expr));
    }
  }

  /** Lets a stored value differ from each older one, so that a change is seen. That needs a bound on its age. */
  #watch(stored: Shape, statement: Statement): void {
    for (const leaf of this.#isWatched ? leavesOf(stored) : []) {
      if (leaf.kind !== "instant") continue;
      if (leaf.least > -FAR / 2) this.floors.keepAbove(leaf.least - 1, leaf, statement);
      else this.copies.add(statement);
    }
  }

  /** @param mayPass true for a `check`. A part without bounds is then not stored, and keeps its shape. */
  #store(value: Shape, declared: Shape, at: Located, mayPass = false): Shape {
    return zip(this.#ordered(value, at), declared, (given, place) => {
      if (mayPass && place.kind === "range" && place.low === -FAR && place.high === FAR) return given;
      if (given.kind === "instant" && place.kind === "range") throw new Refusal("instantAsNumber", at);
      if (given.kind !== place.kind) throw mixed(given, place, at);
      if (given.kind !== "instant" || place.kind !== "instant") return place;
      this.floors.addStore({ value: given, place: present(Object.keys(place.sources)[0]), span: at.span });
      return { ...place, least: given.least };
    });
  }

  #bind(pattern: Pattern, shape: Shape, at: Located): Shape {
    if (pattern.kind === "binding") this.#names.set(pattern.binding.number, { shape, depth: this.#depth });
    if (pattern.kind === "literal" && typeof pattern.value === "number") this.#join(at, shape, ALL_INTS);
    const parts = pattern.kind === "variant" ? partOf(shape, pattern.variant) : shape;
    for (const [index, inner] of subpatternsOf(pattern)) this.#bind(inner, partOf(parts, index), at);
    return shape;
  }

  #binders(binders: readonly Binder[]): readonly Shape[] {
    return binders.map(({ patterns, set }) => {
      const element = partOf(this.#of(set), 0);
      for (const pattern of patterns) this.#bind(pattern, element, set);
      return element;
    });
  }

  /** For a binder in which the number or the order of the elements matters. */
  #eachOnce(binder: Binder): Shape {
    const isSingle = (set: Expr): boolean =>
      set.kind === "filter" ? isSingle(set.binder.set) : set.kind === "set" && set.elements.length === 1;
    const [element] = this.#binders([binder]);
    return isSingle(binder.set) ? element : this.#withoutInstants(element, "inSet", binder.set);
  }

  #withoutInstants(shape: Shape, reason: Reason, at: Located): Shape {
    if (leavesOf(shape).some(({ kind }) => kind !== "range")) throw new Refusal(reason, at);
    return shape;
  }

  #ordered(shape: Shape, at: Located): Shape {
    if (leavesOf(shape).includes(UNORDERED)) throw new Refusal("inOrder", at);
    return shape;
  }

  #plain(expr: Expr): Shape {
    return requirePlain(this.#of(expr), expr);
  }

  #key(expr: Expr): Shape {
    return this.#withoutInstants(this.#of(expr), "inSet", expr);
  }

  #join(at: Located, ...shapes: readonly Shape[]): Shape {
    const join = (one: Shape, other: Shape): Shape =>
      zip(one, other, (left, right) => {
        const both = joinLeaves(left, right);
        if (both === undefined) throw mixed(left, right, at);
        return both;
      });
    return shapes.reduce(join, undefined);
  }

  #of(expr: Expr): Shape {
    const of = (part: Expr): Shape => this.#of(part);
    const inOrder = (part: Expr): Shape => this.#ordered(of(part), part);
    switch (expr.kind) {
      case "literal":
        if (typeof expr.value !== "number") return undefined;
        // The value of a local outside its call has the type of that local.
        return hasInstants(expr.type) ? shapeOf(expr.type) : exactly(expr.value);
      case "constant": {
        const value = programOf(this.model).constants[expr.index];
        if (typeof value === "number") return exactly(value);
        return this.#results.getOrInsertComputed(`${expr.index}`, () =>
          of(present(this.model.constants[expr.index]).value),
        );
      }
      case "variable": {
        if (expr.slot === NOW_SLOT) return PRESENT;
        const { type } = present(this.model.variables[expr.slot]);
        if (!hasSortedMailboxes(expr.slot, this.model) || !hasInstants(type)) return shapeOf(type);
        return this.#join(
          expr,
          shapeOf(type),
          type.kind === "seq" ? onlyAt(1, UNORDERED) : onlyAt(1, onlyAt(1, UNORDERED)),
        );
      }
      case "binding": {
        const { shape, depth } = present(this.#names.get(expr.binding.number));
        return depth === this.#depth ? shape : this.#withoutInstants(shape, "acrossStates", expr);
      }
      case "variant": {
        const types = present(fieldTypesOf(expr.type)[expr.variant]);
        const fields = expr.arguments.map((each, at) => this.#store(of(each), shapeOf(present(types[at])), each));
        return onlyAt(expr.variant, fields);
      }
      case "record":
      case "tuple":
        return childrenOf(expr).map(of);
      case "set":
      case "seq": {
        const [only] = expr.elements;
        // `sum(e for m in c)` takes each message as a set of its own, by a position that has no text.
        if (expr.kind === "set" && only?.kind === "element" && only.index.span.start === only.index.span.end)
          return [partOf(of(only.target), 0)];
        return [this.#join(expr, ...expr.elements.map(of))];
      }
      case "call":
      case "recursiveCall":
        return this.#call(expr);
      case "builtin":
        return this.#builtin(expr);
      case "negate":
        return signed(asNumbers(of(expr.operand), expr.operand), -1);
      case "arithmetic":
        return this.arithmetic.compute(expr, of(expr.left), of(expr.right));
      case "compare": {
        const [left, right] = [of(expr.left), of(expr.right)];
        if (!isLeaf(left)) requirePlain([left, right], expr);
        return this.arithmetic.compare(expr, expr.operator, left, right);
      }
      case "equal":
      case "subset":
      case "difference":
      case "intersect": {
        const isEmpty = childrenOf(expr).some((side) => side.kind === "seq" && side.elements.length === 0);
        const [left, right] = childrenOf(expr).map(isEmpty ? of : inOrder);
        this.arithmetic.compare(expr, "==", left, right);
        return expr.type.kind === "bool" ? undefined : left;
      }
      case "member":
        return this.arithmetic.compare(expr, "==", inOrder(expr.element), partOf(inOrder(expr.set), 0));
      case "union":
      case "concat":
        return this.#join(expr, inOrder(expr.left), inOrder(expr.right));
      case "interval":
        return [this.#join(expr, this.#plain(expr.low), this.#plain(expr.high))];
      case "domain":
        return this.#withoutInstants([shapeOf(expr.of)], "inSet", expr);
      case "apply":
        this.#key(expr.key);
        return partOf(of(expr.target), 1);
      case "element":
        this.#plain(expr.index);
        return partOf(inOrder(expr.target), 0);
      case "field":
        return partOf(of(expr.target), expr.field);
      case "withField":
        return this.#join(expr, of(expr.target), onlyAt(expr.field, of(expr.value)));
      case "withKey":
        return this.#join(expr, of(expr.target), [this.#key(expr.key), of(expr.value)]);
      case "withElement":
        this.#plain(expr.index);
        return this.#join(expr, inOrder(expr.target), [of(expr.value)]);
      case "if":
        of(expr.condition);
        return this.#join(expr, of(expr.then), of(expr.else));
      case "let":
        this.#bind(expr.pattern, of(expr.value), expr);
        return of(expr.body);
      case "match": {
        const subject = of(expr.subject);
        for (const { pattern } of expr.arms) this.#bind(pattern, subject, expr);
        return this.#join(expr, ...expr.arms.map(({ body }) => of(body)));
      }
      case "quantifier":
      case "map": {
        this.#binders(expr.binders);
        return expr.kind === "map" ? [of(expr.element)] : of(expr.body);
      }
      case "the":
      case "filter": {
        const element = expr.kind === "the" ? this.#eachOnce(expr.binder) : this.#binders([expr.binder])[0];
        of(expr.kind === "the" ? expr.body : expr.predicate);
        return expr.kind === "the" ? element : [element];
      }
      case "function":
        this.#withoutInstants(this.#binders(expr.binders), "inSet", expr);
        return [shapeOf(present(componentsOf(expr.type)[0])), of(expr.body)];
      case "entries": {
        const entries = expr.entries.map(({ key, value }) => [this.#key(key), of(value)]);
        return this.#join(expr, expr.base && of(expr.base), ...entries);
      }
      case "fold":
        return this.#fold(expr);
      case "check":
        return this.#store(of(expr.operand), shapeOf(expr.type), expr, true);
      case "require":
        return of(expr.operand);
      case "prime":
      case "always":
      case "eventually":
      case "until":
      case "leadsTo": {
        this.#depth += 1;
        const [operand] = childrenOf(expr).map((child) => this.#withoutInstants(of(child), "acrossStates", expr));
        this.#depth -= 1;
        return operand;
      }
      case "not":
      case "and":
      case "or":
      case "implies":
      case "iff":
      case "at":
      case "enabled":
      case "taken":
        for (const child of childrenOf(expr)) this.#plain(child);
        return "isDeadline" in expr ? DEADLINE : undefined;
    }
  }

  #fold(fold: ExprNode<"fold">): Shape {
    let sum = this.#of(fold.initial);
    for (let round = 1; ; round++) {
      this.#eachOnce(fold.binder);
      this.#bind(patternOf(fold.accumulator), sum, fold);
      const next = this.#join(fold, sum, this.#of(fold.body));
      if (JSON.stringify(next) === JSON.stringify(sum)) return sum;
      sum = round < EXACT_ROUNDS ? next : zip(sum, next, widened);
    }
  }

  #call(call: ExprNode<"call" | "recursiveCall">): Shape {
    const { parameters, body, result } = present(this.model.definitions[call.definition]);
    const given = call.arguments.map((each) => this.#of(each));
    const plainOf = (type: Type): Shape => this.#withoutInstants(shapeOf(type), "inRecursion", call);
    if (result) this.#withoutInstants(given, "inRecursion", call);
    const values = result ? parameters.map(({ type }) => plainOf(type)) : given;
    const key = `${call.definition} ${JSON.stringify(values)}`;
    if (this.#results.has(key)) return this.#results.get(key);
    for (const [at, each] of parameters.entries()) this.#bind(patternOf(each), values[at], call);
    if (result) this.#results.set(key, plainOf(result));
    const shape = this.#of(body);
    if (result) this.#withoutInstants(shape, "inRecursion", call);
    if (this.#results.get(key) === undefined) this.#results.set(key, shape);
    return this.#results.get(key);
  }

  #builtin(expr: ExprNode<"builtin">): Shape {
    const [first, ...rest] = expr.arguments.map((each) => this.#of(each));
    const isFunction = expr.arguments[0]?.type.kind === "function";
    switch (expr.name) {
      case "len":
        return { ...ALL_INTS, low: 0 };
      case "size":
        this.#withoutInstants(partOf(first, 0), "inSet", expr);
        return { ...ALL_INTS, low: 0 };
      case "domain":
        return [(isFunction && partOf(first, 0)) || shapeOf(present(componentsOf(expr.type)[0]))];
      case "range":
        return [partOf(first, isFunction ? 1 : 0)];
      case "least":
      case "greatest":
        return this.arithmetic.choose(expr, expr.name === "least" ? -1 : 1, first, rest[0]);
      case "min":
      case "max": {
        const element = partOf(first, isFunction ? 1 : 0);
        return isLeaf(element) ? element : this.#withoutInstants(element, "latestEntry", expr);
      }
      case "head":
      case "last":
        return partOf(this.#ordered(first, expr), 0);
      case "tail":
      case "slice":
        requirePlain(rest, expr);
        return this.#ordered(first, expr);
      case "append":
        return this.#join(expr, this.#ordered(first, expr), rest);
      case "sum":
        requirePlain(first, expr);
        return ALL_INTS;
      case "powerset":
        return [this.#withoutInstants(first, "inSet", expr)];
    }
  }
}
