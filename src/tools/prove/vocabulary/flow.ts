import { present } from "../../../core/base/present.js";
import type {
  Access,
  Binder,
  Binding,
  Block,
  Expr,
  ExprNode,
  Model,
  Pattern,
  Statement,
} from "../../../core/model/ir.js";
import { eachChild, eachStatement, ownExpressions, subpatternsOf } from "../../../core/model/visit.js";
import { conjunctsIn } from "../order/model-graph.js";
import { orderOf } from "../order/structural-order.js";

/*
 * Finds the values that are related by data flow: one is assigned to, added to or compared with the other. Only those
 * are worth comparing in a lemma. The analysis unifies, like Steensgaard's (POPL 1996).
 */

/** A class of related values. */
export class Sort {
  #parent: Sort | undefined;
  readonly #parts = new Map<string, Sort>();
  readonly #marks = {
    constants: new Set<string>(),
    moduli: new Set<string>(),
    offsets: new Set<string>(),
    isAmount: false,
  };

  get root(): Sort {
    let root: Sort = this;
    while (root.#parent !== undefined) root = root.#parent;
    if (root !== this) this.#parent = root;
    return root;
  }

  /** The texts of the numbers and named constants that these values meet. */
  get constants(): Set<string> {
    return this.root.#marks.constants;
  }

  /** The texts of the divisors of `mod`, if these values are its operands or results. */
  get moduli(): Set<string> {
    return this.root.#marks.moduli;
  }

  /** The named constants that are added to these values, or compared with their differences. */
  get offsets(): Set<string> {
    return this.root.#marks.offsets;
  }

  /** True if two of these values are added or subtracted, and neither is a constant. */
  get isAmount(): boolean {
    return this.root.#marks.isAmount;
  }

  set isAmount(isAmount: boolean) {
    this.root.#marks.isAmount = isAmount;
  }

  /** The elements of a set or a sequence, and the values of a function. */
  get element(): Sort {
    return this.#part("element");
  }

  /** The keys of a function, and the positions and the size of a collection. */
  get key(): Sort {
    return this.#part("key");
  }

  field(field: number, variant = 0): Sort {
    return this.#part(`${variant}.${field}`);
  }

  is(other: Sort): boolean {
    return this.root === other.root;
  }

  join(other: Sort): Sort {
    const [kept, merged] = [this.root, other.root];
    if (kept === merged) return kept;
    merged.#parent = kept;
    kept.isAmount ||= merged.#marks.isAmount;
    for (const kind of ["constants", "moduli", "offsets"] as const)
      for (const text of merged.#marks[kind]) kept[kind].add(text);
    for (const [name, part] of merged.#parts) kept.root.#parts.getOrInsert(name, part).join(part);
    return kept;
  }

  #part(name: string): Sort {
    return this.root.#parts.getOrInsertComputed(name, () => new Sort());
  }
}

export class Flow {
  /** The sorts of all expressions in claims, steps, initial values and the definitions that they call. */
  readonly expressions = new Map<Expr, Sort>();
  /** The values of the names of `let`, by binding number. */
  readonly namedValues = new Map<number, Expr>();
  readonly #model: Model;
  readonly #named = new Map<string, Sort>();

  constructor(model: Model) {
    this.#model = model;
    const order = orderOf(model);
    for (const { kind, predicate, refinement, premiseOf } of order.sorted(model.claims)) {
      if (premiseOf !== undefined) this.#argument(premiseOf);
      else if (predicate !== undefined && kind.endsWith("invariant")) this.of(predicate);
      for (const { value } of refinement?.parts ?? []) this.of(value);
    }
    for (const { parameter, set, pc, locals, labels } of order.sorted(model.processes)) {
      const member = parameter && set && this.binding(parameter).join(this.of(set).element);
      for (const slot of [pc, ...locals]) member?.join(this.variable(slot).key);
      for (const { body } of labels) this.#block(body);
    }
    for (const { parameters, body } of order.sorted(model.actions)) {
      this.#bind(parameters);
      this.#block(body);
    }
    for (const { slot, initial, parameter } of order.initialisationsOf(model)) {
      const sort = parameter === undefined ? this.variable(slot) : this.variable(slot).element;
      if (initial.kind === "value") sort.join(this.of(initial.value));
      if (initial.kind === "in") sort.join(this.of(initial.set).element);
    }
    this.#block(model.init);
    for (const { body } of order.sorted(model.definitions)) if (body.type.kind === "bool") this.of(body);
  }

  variable(slot: number): Sort {
    return this.#sortNamed(`variable ${slot}`);
  }

  binding({ number }: Binding): Sort {
    return this.#sortNamed(`binding ${number}`);
  }

  of(expr: Expr): Sort {
    return this.expressions.getOrInsertComputed(expr, () => {
      if (expr.kind === "and") for (const each of orderOf(this.#model).sorted(conjunctsIn(expr))) this.of(each);
      eachChild(expr, (child) => this.of(child));
      if ("binders" in expr) this.#bind(expr.binders);
      if ("binder" in expr) this.#bind([expr.binder]);
      if ("right" in expr && expr.right.kind === "constant" && (isSum(expr) || isSum(expr.left)))
        this.of(expr.left).offsets.add(present(this.#model.constants[expr.right.index]).name);
      const sort = new Sort();
      this.#relate(expr, sort);
      return sort;
    });
  }

  /** Terms are quoted from the spec. A premise has no text there, so its property and its block stand for it. */
  #argument(name: string): void {
    const { claims, proof } = this.#model;
    const property = claims.find((claim) => claim.name === name);
    const block = proof?.progress?.find(({ claim }) => claim === name);
    for (const expr of [property?.predicate, block?.wait?.condition]) if (expr !== undefined) this.of(expr);
    for (const line of block?.lines ?? []) {
      this.#bind(line.binders);
      if (line.kind === "decreases") this.of(line.measure);
      else if (line.kind === "least") this.of(line.key);
      else if (line.condition !== undefined) this.of(line.condition);
    }
  }

  #sortNamed(name: string): Sort {
    return this.#named.getOrInsertComputed(name, () => new Sort());
  }

  #join(sort: Sort, ...exprs: readonly (Expr | undefined)[]): Sort {
    for (const expr of exprs) if (expr !== undefined) sort.join(this.of(expr));
    return sort;
  }

  #relate(expr: Expr, sort: Sort): unknown {
    switch (expr.kind) {
      case "literal":
        return typeof expr.value === "number" && sort.constants.add(`${expr.value}`);
      case "constant":
        if (expr.type.kind !== "int" && expr.type.kind !== "range") return sort.join(this.#sortNamed(`${expr.index}`));
        return sort.constants.add(present(this.#model.constants[expr.index]).name);
      case "variable":
        return sort.join(this.variable(expr.slot));
      case "binding":
        return sort.join(this.binding(expr.binding));
      case "domain":
        return sort.element.join(this.#sortNamed(`type ${this.#model.source.slice(expr.span)}`));
      case "call": {
        const { parameters, body } = present(this.#model.definitions[expr.definition]);
        for (const [at, parameter] of parameters.entries()) this.#join(this.binding(parameter), expr.arguments[at]);
        return this.#join(sort, body);
      }
      case "arithmetic":
        sort.isAmount = [expr.left, expr.right].every(({ kind }) => kind !== "literal" && kind !== "constant");
        if (expr.operator !== "mod") return this.#join(sort, expr.left, expr.right);
        return [sort, this.of(expr.left)].map(({ moduli }) => moduli.add(this.#model.source.slice(expr.right.span)));
      case "compare":
      case "equal":
      case "subset":
        return this.#join(this.of(expr.left), expr.right);
      case "if":
        return this.#join(sort, expr.then, expr.else);
      case "let":
        this.#name(expr.pattern, expr.value);
        return this.#join(sort, expr.body);
      case "match":
        for (const { pattern } of expr.arms) this.#match(pattern, this.of(expr.subject));
        return this.#join(sort, ...expr.arms.map(({ body }) => body));
      case "fold":
        return this.#join(sort, expr.initial, expr.body).join(this.binding(expr.accumulator));
      case "at":
        return this.#join(this.variable(present(this.#model.processes[expr.process]).pc).key, expr.instance);
      default:
        return "operand" in expr ? this.#join(sort, expr.operand) : this.#relateParts(expr, sort);
    }
  }

  #relateParts(expr: Expr, sort: Sort): unknown {
    switch (expr.kind) {
      case "variant":
        return expr.arguments.map((each, at) => this.#join(sort.field(at, expr.variant), each));
      case "record":
        return expr.fields.map((each, at) => this.#join(sort.field(at), each));
      case "tuple":
        return expr.items.map((each, at) => this.#join(sort.field(at), each));
      case "set":
      case "seq":
        return this.#join(sort.element, ...expr.elements);
      case "interval":
        return this.#join(sort.element, expr.low, expr.high);
      case "member":
        return this.#join(this.of(expr.set).element, expr.element);
      case "union":
      case "difference":
      case "intersect":
      case "concat":
        return this.#join(sort, expr.left, expr.right);
      case "apply":
      case "element":
      case "field":
        return sort.join(this.#access(this.of(expr.target), expr));
      case "withKey":
      case "withElement":
      case "withField":
        return this.#join(this.#access(this.#join(sort, expr.target), expr), expr.value);
      case "the":
        return sort.join(this.of(expr.binder.set).element);
      case "filter":
        return sort.element.join(this.of(expr.binder.set).element);
      case "map":
        return this.#join(sort.element, expr.element);
      case "function": {
        const keys = expr.binders.flatMap(({ patterns, set }) => patterns.map(() => this.of(set).element));
        for (const [at, key] of keys.entries()) key.join(keys.length === 1 ? sort.key : sort.key.field(at));
        return this.#join(sort.element, expr.body);
      }
      case "entries":
        return expr.entries.map((entry) => this.#join(this.#access(sort, entry), entry.value));
      default:
        return expr.kind === "builtin" && this.#relateBuiltin(expr, sort);
    }
  }

  #relateBuiltin({ name, arguments: [first, second] }: ExprNode<"builtin">, sort: Sort): Sort {
    const operand = this.of(present(first));
    switch (name) {
      case "size":
      case "len":
        return sort.join(operand.key);
      case "least":
      case "greatest":
        return this.#join(sort, first, second);
      case "append":
        return this.#join(sort.join(operand).element, second);
      case "tail":
      case "slice":
        return sort.join(operand);
      case "range":
        return sort.element.join(operand.element);
      case "domain":
        return sort.element.join(operand.key);
      case "powerset":
        return sort.element.join(operand);
      case "min":
      case "max":
      case "sum":
      case "head":
      case "last":
        return sort.join(operand.element);
    }
  }

  #access(target: Sort, access: Access | { key: Expr } | { index: Expr } | { field: number }): Sort {
    if ("field" in access) return target.field(access.field);
    this.#join(target.key, "key" in access ? access.key : access.index);
    return target.element;
  }

  #bind(binders: readonly Binder[]): void {
    for (const { patterns, set } of binders) for (const each of patterns) this.#match(each, this.of(set).element);
  }

  #name(pattern: Pattern, value: Expr): void {
    if (pattern.kind === "binding") this.namedValues.set(pattern.binding.number, value);
    this.#match(pattern, this.of(value));
  }

  #match(pattern: Pattern, sort: Sort): void {
    if (pattern.kind === "binding") sort.join(this.binding(pattern.binding));
    const variant = pattern.kind === "variant" ? pattern.variant : 0;
    for (const [at, inner] of subpatternsOf(pattern)) this.#match(inner, sort.field(at, variant));
  }

  #block(block: Block): void {
    eachStatement(block, { statement: (statement) => this.#statement(statement) });
  }

  #statement(statement: Statement): void {
    for (const expr of ownExpressions(statement)) this.of(expr);
    if ("binders" in statement) this.#bind(statement.binders);
    else if (statement.kind === "let") this.#name(statement.pattern, statement.value);
    else if (statement.kind === "match")
      for (const { pattern } of statement.arms) this.#match(pattern, this.of(statement.subject));
    else if (statement.kind === "assign") {
      const target = statement.path.reduce((sort, each) => this.#access(sort, each), this.variable(statement.slot));
      this.#join(target, statement.value);
    } else if ("channel" in statement) {
      const channel = this.variable(present(this.#model.channels[statement.channel]).slot);
      const { element } = statement.key === undefined ? channel : this.#access(channel, { key: statement.key });
      if (statement.kind === "send") this.#join(element, statement.message);
      else this.#match(statement.pattern, element);
    }
  }
}

function isSum(expr: Expr): boolean {
  return expr.kind === "arithmetic" && (expr.operator === "+" || expr.operator === "-");
}
