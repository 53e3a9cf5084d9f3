import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { Model, Pattern, Type } from "../../typed/ir/ir.js";
import { type Binder, type Binding, componentsOf, type Definition, type Expr, type ExprOf } from "../../typed/ir/ir.js";
import { BOOL, readBinding } from "../lower/context.js";

/** Returns a call of a definition. */
export type Callable = (...values: Expr[]) => Expr;

/** The body of a loop or a `let`, from the expression that reads its name. */
type Body = (name: Expr) => Expr;

export function setOf(of: Type): Type {
  return { kind: "set", of };
}

/** Builds expressions and definitions that no text has, for one model. */
export class Terms {
  readonly definitions: Definition[];
  bindings: number;

  constructor(
    model: Model,
    readonly span: Span,
  ) {
    this.definitions = [...model.definitions];
    this.bindings = model.bindings;
  }

  node<K extends keyof ExprOf>(kind: K, type: Type, parts: ExprOf[K]): Expr {
    return { kind, type, span: this.span, ...parts } as unknown as Expr;
  }

  /** Returns a new name, as a pattern and as an expression. */
  name(type: Type): { readonly binding: Binding; readonly pattern: Pattern; readonly value: Expr } {
    const binding = { number: this.bindings++, name: "", type };
    return { binding, pattern: { kind: "binding", binding }, value: readBinding(binding, this.span) };
  }

  /** Adds a definition. One with a `result` is recursive, and its body has to add no other. */
  define(
    types: readonly Type[],
    write: Callable,
    more?: Pick<Definition, "result" | "isOfMonitor" | "isOutlined">,
  ): Callable {
    const names = types.map((type) => this.name(type));
    const body = write(...names.map(({ value }) => value));
    const parameters = names.map(({ binding }) => binding);
    const definition = this.definitions.length;
    this.definitions.push({ name: "", doc: undefined, span: this.span, parameters, body, ...more });
    return (...values) => this.node("call", body.type, { definition, arguments: values });
  }

  /** Calls the definition whose body is being written. */
  recur(result: Type, ...values: Expr[]): Expr {
    return this.node("recursiveCall", result, { definition: this.definitions.length, arguments: values });
  }

  truth(value: boolean): Expr {
    return this.node("literal", BOOL, { value });
  }

  number(value: number): Expr {
    return this.node("literal", { kind: "int" }, { value });
  }

  none(of: Type): Expr {
    return this.node("literal", { kind: "option", of }, { value: null });
  }

  check(operand: Expr, type: Type): Expr {
    return this.node("check", type, { operand });
  }

  tuple(...items: Expr[]): Expr {
    return this.node("tuple", { kind: "tuple", items: items.map(({ type }) => type) }, { items });
  }

  field(target: Expr, field: number): Expr {
    return this.node("field", present(componentsOf(target.type)[field]), { target, field });
  }

  withField(target: Expr, field: number, value: Expr): Expr {
    return this.node("withField", target.type, { target, field, value });
  }

  emptyMap(type: Type): Expr {
    return this.node("entries", type, { base: undefined, entries: [] });
  }

  apply(target: Expr, key: Expr): Expr {
    return this.node("apply", present(componentsOf(target.type)[1]), { target, key });
  }

  withKey(target: Expr, key: Expr, value: Expr): Expr {
    return this.node("withKey", target.type, { target, key, value });
  }

  keys(map: Expr): Expr {
    return this.node("builtin", setOf(present(componentsOf(map.type)[0])), { name: "domain", arguments: [map] });
  }

  set(of: Type, ...elements: Expr[]): Expr {
    return this.node("set", setOf(of), { elements });
  }

  size(set: Expr): Expr {
    return this.node("builtin", { kind: "int" }, { name: "size", arguments: [set] });
  }

  isEmpty(set: Expr): Expr {
    return this.equal(this.size(set), this.number(0));
  }

  /** Joins at least one operand. */
  join(kind: "and" | "or" | "union" | "difference", ...operands: Expr[]): Expr {
    return operands.reduce((left, right) => this.node(kind, left.type, { left, right }));
  }

  not(operand: Expr): Expr {
    return this.node("not", BOOL, { operand });
  }

  equal(left: Expr, right: Expr): Expr {
    return this.node("equal", BOOL, { negated: false, left, right });
  }

  atMost(left: Expr, right: Expr): Expr {
    return this.node("compare", BOOL, { operator: "<=", left, right });
  }

  plus(left: Expr, right: Expr): Expr {
    return this.node("arithmetic", { kind: "int" }, { operator: "+", left, right });
  }

  if(condition: Expr, then: Expr, otherwise: Expr): Expr {
    return this.node("if", then.type, { condition, then, else: otherwise });
  }

  ifMatches(subject: Expr, pattern: Pattern, body: Expr, otherwise: Expr): Expr {
    const rest = { pattern: { kind: "wildcard" }, body: otherwise } as const;
    return this.node("match", otherwise.type, { subject, arms: [{ pattern, body }, rest] });
  }

  let(value: Expr, write: Body): Expr {
    const name = this.name(value.type);
    const body = write(name.value);
    return this.node("let", body.type, { pattern: name.pattern, value, body });
  }

  /** Returns a binder over a set, and the expression for its element. */
  each(set: Expr): readonly [Binder, Expr] {
    const { pattern, value } = this.name(present(componentsOf(set.type)[0]));
    return [{ patterns: [pattern], set }, value];
  }

  collect(binders: readonly Binder[], element: Expr): Expr {
    return this.node("map", setOf(element.type), { binders, element });
  }

  map(set: Expr, write: Body): Expr {
    const [binder, element] = this.each(set);
    return this.collect([binder], write(element));
  }

  filter(set: Expr, write: Body): Expr {
    const [binder, element] = this.each(set);
    return this.node("filter", set.type, { binder, predicate: write(element) });
  }

  quantify(quantifier: "forall" | "exists", set: Expr, write: Body): Expr {
    const [binder, element] = this.each(set);
    return this.node("quantifier", BOOL, { quantifier, binders: [binder], body: write(element), site: undefined });
  }

  sum(set: Expr, write: Body): Expr {
    const [binder, element] = this.each(set);
    const { binding: accumulator, value } = this.name({ kind: "int" });
    const body = this.plus(value, write(element));
    return this.node("fold", body.type, { accumulator, initial: this.number(0), binder, body });
  }
}
