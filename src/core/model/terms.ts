import { present } from "../base/present.js";
import type { Span } from "../base/source.js";
import type { Pattern, Type } from "./ir.js";
import { type Binder, type Binding, type Builtin, componentsOf, type Expr, type ExprOf } from "./ir.js";

export const BOOL: Type = { kind: "bool" };
export const INT: Type = { kind: "int" };
export const WILDCARD: Pattern = { kind: "wildcard" };

/** The body of a loop or a `let`, from the expression that reads its name. */
type Body = (name: Expr) => Expr;

export function setOf(of: Type): Type {
  return { kind: "set", of };
}

/** Returns the expression that reads a binding. */
export function readBinding(binding: Binding, span: Span): Expr {
  return { kind: "binding", type: binding.type, span, binding };
}

export function patternOf(binding: Binding): Pattern {
  return { kind: "binding", binding };
}

/** Builds expressions that no text has. */
export abstract class Terms {
  /** `span` is that of new nodes. */
  constructor(public span: Span) {}

  protected abstract newBinding(type: Type): Binding;

  node<K extends keyof ExprOf>(kind: K, type: Type, parts: ExprOf[K]): Expr {
    return { kind, type, span: this.span, ...parts } as unknown as Expr;
  }

  /** Returns a new name, as a pattern and as an expression. */
  name(type: Type): { readonly binding: Binding; readonly pattern: Pattern; readonly value: Expr } {
    const binding = this.newBinding(type);
    return { binding, pattern: { kind: "binding", binding }, value: readBinding(binding, this.span) };
  }

  truth(value: boolean): Expr {
    return this.node("literal", BOOL, { value });
  }

  number(value: number): Expr {
    return this.node("literal", INT, { value });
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
    return this.node("builtin", INT, { name: "size", arguments: [set] });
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

  less(left: Expr, right: Expr): Expr {
    return this.node("compare", BOOL, { operator: "<", left, right });
  }

  builtin(name: Builtin, type: Type, ...values: Expr[]): Expr {
    return this.node("builtin", type, { name, arguments: values });
  }

  len(sequence: Expr): Expr {
    return this.builtin("len", INT, sequence);
  }

  interval(low: Expr, high: Expr): Expr {
    return this.node("interval", setOf(INT), { low, high });
  }

  domain(of: Type): Expr {
    return this.node("domain", setOf(of), { of });
  }

  positions(sequence: Expr): Expr {
    return this.interval(this.number(1), this.len(sequence));
  }

  element(target: Expr, index: Expr): Expr {
    return this.node("element", present(componentsOf(target.type)[0]), { target, index });
  }

  plus(left: Expr, right: Expr): Expr {
    return this.node("arithmetic", INT, { operator: "+", left, right });
  }

  if(condition: Expr, then: Expr, otherwise: Expr): Expr {
    return this.node("if", then.type, { condition, then, else: otherwise });
  }

  ifMatches(subject: Expr, pattern: Pattern, body: Expr, otherwise: Expr): Expr {
    const rest = { pattern: WILDCARD, body: otherwise };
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

  fold(set: Expr, initial: Expr, write: (sum: Expr, element: Expr) => Expr, more?: { isUnordered: true }): Expr {
    const [binder, element] = this.each(set);
    const { binding: accumulator, value } = this.name(initial.type);
    return this.node("fold", initial.type, { accumulator, initial, binder, body: write(value, element), ...more });
  }

  sum(set: Expr, write: Body): Expr {
    return this.fold(set, this.number(0), (sum, element) => this.plus(sum, write(element)));
  }
}
