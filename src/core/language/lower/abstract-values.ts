import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import { withoutAlias } from "../../contracts/types.js";
import * as ir from "../../model/ir.js";
import { mayBeSparse } from "../../model/sizes.js";
import { INT, readBinding, setOf, WILDCARD } from "../../model/terms.js";
import { type Context, LoweredTerms } from "./context.js";
import { withAnyBounds, withoutMax } from "./range-checks.js";

/*
 * How a value of one spec becomes a value of another. This is the only such rule: it serves the variables, channels,
 * labels, locals, constants and process members of a refinement. A conversion is an ordinary expression, so both
 * engines evaluate the same one.
 *
 * Fields, variants and symmetric types correspond by name, variants without their alias. Functions correspond by their
 * entries. Ranges, lengths and `none` are checked. The conversion of any other value ends in an error.
 */

type TypeOf<K extends ir.Type["kind"]> = Extract<ir.Type, { kind: K }>;

/** @param isSorted true if `to` is the type of an unordered channel, whose messages are in canonical order */
export function conversionOf(
  from: ir.Type,
  to: ir.Type,
  span: Span,
  context: Context,
  isSorted = false,
): ir.Conversion {
  const converter = new Converter(span, context, "item");
  const parameter = context.newBinding("value", from);
  const checked = converter.check(converter.convert(readBinding(parameter, span), to), to);
  return { parameter, body: isSorted ? converter.sortMailboxes(checked) : checked };
}

export function isSameType(left: ir.Type, right: ir.Type): boolean {
  return JSON.stringify(left) === JSON.stringify(right);
}

/** Returns the type with the fields of its records in alphabetical order. */
export function withSortedFields(type: ir.Type): ir.Type {
  const sorted = ir.mapComponents(type, withSortedFields);
  return sorted.kind === "record" ? { ...sorted, fields: sorted.fields.toSorted(compareNames) } : sorted;
}

function compareNames(left: { readonly name: string }, right: { readonly name: string }): number {
  return left.name < right.name ? -1 : 1;
}

/** Returns one type for all types whose values correspond one to one. */
function normalForm(type: ir.Type): ir.Type {
  const inner = ir.mapComponents(type, normalForm);
  if (inner.kind !== "variants") return withSortedFields(inner);
  const variants = inner.variants.map(({ name, fields }) => ({
    name: withoutAlias(name),
    fields: fields.toSorted(compareNames),
  }));
  return { kind: "variants", name: "", variants: variants.toSorted(compareNames) };
}

/** Drops what a `check` handles: ranges, lengths and `?`. The encoding of variants depends on all of their type. */
function withoutBounds(type: ir.Type): ir.Type {
  if (type.kind === "option") return withoutBounds(type.of);
  if (type.kind === "range") return INT;
  if (type.kind === "variants") return type;
  return ir.mapComponents(withoutMax(type), withoutBounds);
}

/** Returns the position in `from` of each field of `to`; undefined unless both have the same names. */
function positionsOf(from: readonly ir.FieldType[], to: readonly ir.FieldType[]): readonly number[] | undefined {
  const positions = to.map(({ name }) => from.findIndex((field) => field.name === name));
  return from.length === to.length && !positions.includes(-1) ? positions : undefined;
}

/** A spec writes the fields of a variant by position. So fields that are renamed, but not moved, correspond too. */
function variantPositionsOf(from: readonly ir.FieldType[], to: readonly ir.FieldType[]): readonly number[] | undefined {
  const isMoved = to.some(({ name }, at) => from.some((field, other) => field.name === name && other !== at));
  return isMoved || from.length !== to.length ? positionsOf(from, to) : [...to.keys()];
}

class Converter extends LoweredTerms {
  /** Returns a value that belongs to `to` if it passes a `check`. It may evaluate `value` several times. */
  convert(value: ir.Expr, to: ir.Type): ir.Expr {
    const from = value.type;
    if (isSameType(withoutBounds(from), withoutBounds(to))) return value;
    if (from.kind === "option") return this.#convertOptional(value, from, to);
    if (to.kind === "option") return this.convert(value, to.of);
    if (from.kind === "record" && to.kind === "record") return this.#convertRecord(value, from, to);
    if (from.kind === "tuple" && to.kind === "tuple") return this.#convertTuple(value, from, to);
    if (from.kind === "variants" && to.kind === "variants") return this.#convertVariant(value, from, to);
    if (from.kind === "set" && to.kind === "set") return this.#map(value, to, (each) => this.convert(each, to.of));
    if (from.kind === "seq" && to.kind === "seq") {
      return this.fold(this.positions(value), this.#empty(to), (converted, index) =>
        this.#append(converted, this.convert(this.element(value, index), to.of)),
      );
    }
    if (from.kind === "function" && to.kind === "function") return this.#convertFunction(value, from, to);
    return this.#fail(to);
  }

  /** Sorts a mailbox, or each one of a channel with keys: appends the copies of each distinct message in turn. */
  sortMailboxes(value: ir.Expr): ir.Expr {
    const { type } = value;
    if (type.kind === "function")
      return this.let(value, (whole) => this.#tabulate(type, (key) => this.sortMailboxes(this.apply(whole, key))));
    if (type.kind !== "seq") return this.#fail(type);
    return this.let(value, (whole) => {
      const at = (index: ir.Expr): ir.Expr => this.element(whole, index);
      return this.fold(this.map(this.positions(whole), at), this.#empty(type), (earlier, message) =>
        this.fold(this.positions(whole), earlier, (sorted, index) =>
          this.if(this.equal(at(index), message), this.#append(sorted, message), sorted),
        ),
      );
    });
  }

  #convertOptional(value: ir.Expr, from: TypeOf<"option">, to: ir.Type): ir.Expr {
    const body = this.convert(this.node("require", from.of, { operand: value }), to);
    if (to.kind !== "option") return body;
    const ofNone = { pattern: { kind: "literal", value: null }, body: this.none(to.of) } as const;
    return this.node("match", to, { subject: value, arms: [ofNone, { pattern: WILDCARD, body }] });
  }

  /** An argument may have other keys than the type of its parameter. So the keys are checked first. */
  #convertFunction(value: ir.Expr, from: TypeOf<"function">, to: TypeOf<"function">): ir.Expr {
    return this.let(this.check(value, withAnyBounds(from)), (table) => {
      const held = this.builtin("domain", setOf(from.key), table);
      const keys =
        mayBeSparse(to) || !isSameType(normalForm(from.key), normalForm(to.key))
          ? this.#map(held, { kind: "set", of: to.key }, (key) => this.check(this.convert(key, to.key), to.key))
          : undefined;
      const valueAt = (key: ir.Expr) =>
        this.convert(this.node("apply", from.value, { target: table, key: this.convert(key, from.key) }), to.value);
      return this.#tabulate(to, valueAt, keys);
    });
  }

  #convertRecord(value: ir.Expr, from: TypeOf<"record">, to: TypeOf<"record">): ir.Expr {
    const positions = positionsOf(from.fields, to.fields);
    if (positions === undefined) return this.#fail(to);
    const own = from.fields.map((_, field) => this.field(value, field));
    return this.node("record", to, { fields: this.#convertItems(own, positions, ir.componentsOf(to)) });
  }

  #convertTuple(value: ir.Expr, from: TypeOf<"tuple">, to: TypeOf<"tuple">): ir.Expr {
    if (from.items.length !== to.items.length) return this.#fail(to);
    const { patterns, values } = this.#nameItems(from.items);
    const node = { type: to, span: this.span };
    const body: ir.Expr = { kind: "tuple", ...node, items: this.#convertItems(values, [...values.keys()], to.items) };
    return { kind: "let", ...node, pattern: { kind: "tuple", items: patterns }, value, body };
  }

  #convertVariant(subject: ir.Expr, from: TypeOf<"variants">, to: TypeOf<"variants">): ir.Expr {
    const node = { type: to, span: this.span };
    const arms = from.variants.map(({ name, fields }, own): ir.ExprOf["match"]["arms"][number] => {
      const { patterns, values } = this.#nameItems(fields.map(({ type }) => type));
      const pattern: ir.Pattern = { kind: "variant", variant: own, arguments: patterns };
      // The labels of calls differ only before their last dot.
      const same = to.variants.findIndex((each) => each.name === name);
      const variant =
        same >= 0 ? same : to.variants.findIndex((each) => withoutAlias(each.name) === withoutAlias(name));
      const theirs = to.variants[variant]?.fields;
      const positions = theirs && variantPositionsOf(fields, theirs);
      if (theirs === undefined || positions === undefined) return { pattern, body: this.#fail(to) };
      const types = theirs.map(({ type }) => type);
      const items = this.#convertItems(values, positions, types);
      return { pattern, body: { kind: "variant", ...node, variant, arguments: items } };
    });
    return { kind: "match", ...node, subject, arms };
  }

  #convertItems(items: readonly ir.Expr[], positions: readonly number[], types: readonly ir.Type[]): ir.Expr[] {
    return types.map((type, at) => this.check(this.convert(present(items[positions[at] ?? -1]), type), type));
  }

  #nameItems(types: readonly ir.Type[]): { readonly patterns: ir.Pattern[]; readonly values: ir.Expr[] } {
    const names = types.map((type) => this.name(type));
    return { patterns: names.map(({ pattern }) => pattern), values: names.map(({ value }) => value) };
  }

  /** Returns an expression that always ends in an error. `type` is not optional. */
  #fail(type: ir.Type): ir.Expr {
    return this.check(this.none(type), type);
  }

  #map(set: ir.Expr, type: ir.Type, image: (element: ir.Expr) => ir.Expr): ir.Expr {
    const [binder, element] = this.each(set);
    return { kind: "map", type, span: this.span, binders: [binder], element: image(element) };
  }

  #tabulate(type: TypeOf<"function">, valueAt: (key: ir.Expr) => ir.Expr, keys?: ir.Expr): ir.Expr {
    const [binder, key] = this.each(keys ?? this.domain(type.key));
    return this.node("function", type, { binders: [binder], body: valueAt(key) });
  }

  #empty(type: ir.Type): ir.Expr {
    return { kind: "seq", type, span: this.span, elements: [] };
  }

  #append(sequence: ir.Expr, element: ir.Expr): ir.Expr {
    return this.check(this.builtin("append", withoutMax(sequence.type), sequence, element), sequence.type);
  }
}
