import { cover, type Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { componentsOf } from "../../model/ir.js";
import { WILDCARD } from "../../model/terms.js";
import { subpatternsOf } from "../../model/visit.js";
import type * as ast from "../syntax/ast.js";
import { inFieldOrder, namesIn } from "../syntax/visit.js";
import { asKind, BOOL, type Context, LoweredTerms } from "./context.js";
import { lowerExpr, lowerValue } from "./expressions.js";
import { asSet, byPosition } from "./sequence-binders.js";

/** A part of a value that has to equal an expression. */
export interface ComparedPart {
  readonly part: ir.Binding;
  readonly pattern: Extract<ast.Pattern, { kind: "equal" }>;
}

/**
 * Lowers a pattern. It adds each part with `==` to `compared`. Without this list, the value is known to match, and
 * these parts are ignored.
 */
export function lowerPattern(pattern: ast.Pattern, context: Context, compared?: ComparedPart[]): ir.Pattern {
  switch (pattern.kind) {
    case "wildcard":
      return { kind: "wildcard" };
    case "none":
      return { kind: "literal", value: null };
    case "bool":
    case "int":
      return { kind: "literal", value: pattern.value };
    case "equal": {
      if (compared === undefined) return { kind: "wildcard" };
      const part = context.newBinding("", context.patternType(pattern));
      compared.push({ part, pattern });
      return { kind: "binding", binding: part };
    }
    case "name": {
      const symbol = context.symbol(pattern);
      if (symbol.kind === "variant") return { kind: "variant", variant: symbol.index, arguments: [] };
      return { kind: "binding", binding: context.bindingOf(pattern) };
    }
    case "variant": {
      const symbol = asKind(context.symbol(pattern.name), "variant");
      // Comparisons keep the order of the text.
      const written = new Map(pattern.arguments.map((each) => [each, lowerPattern(each, context, compared)]));
      const inner = inFieldOrder(pattern, symbol.declaration).map((each) => (each && written.get(each)) ?? WILDCARD);
      return { kind: "variant", variant: symbol.index, arguments: inner };
    }
    case "record": {
      const { fields } = asKind(context.typed.patternType.get(pattern), "record");
      const lowered = pattern.fields.map((each) => ({
        field: fields.findIndex(({ name }) => name === each.name.text),
        pattern: lowerPattern(each.pattern, context, compared),
      }));
      return { kind: "record", fields: lowered };
    }
    case "tuple":
      return { kind: "tuple", items: pattern.items.map((item) => lowerPattern(item, context, compared)) };
  }
}

/*
 * Binders of the text may select: elements that do not match a pattern are skipped, and so are those for which the
 * `when` is false. Patterns of the model always match. So a binder that selects ranges over a filter of its set.
 */

export function lowerBinders(binders: readonly ast.Binder[], context: Context): readonly ir.Binder[] {
  return binders.flatMap((binder) => lowerBinderOver(asSet(lowerValue(binder.set, context), context), binder, context));
}

/** Like `lowerBinders`, but a name that ranges over a sequence has a value for each position. */
export function lowerCountingBinders(binders: readonly ast.Binder[], context: Context): readonly ir.Binder[] {
  return binders.flatMap((binder) => {
    const values = lowerValue(binder.set, context);
    const { type, span } = values;
    if (type.kind !== "seq") return lowerBinderOver(values, binder, context);
    return binder.patterns.flatMap((pattern, index) => {
      const { binder: positions, element } = byPosition(values, type.of, context);
      const set: ir.Expr = { kind: "set", type: { kind: "set", of: type.of }, span, elements: [element] };
      const condition = index === binder.patterns.length - 1 ? binder.condition : undefined;
      return [positions, lowerSelectingBinder({ pattern, set, condition }, context)];
    });
  });
}

/** Returns one binder for each pattern if any of them selects, and otherwise one for all. */
export function lowerBinderOver(set: ir.Expr, binder: ast.Binder, context: Context): readonly ir.Binder[] {
  const last = binder.patterns.length - 1;
  const all = binder.patterns.map((pattern, index) =>
    lowerSelectingBinder({ pattern, set, condition: index === last ? binder.condition : undefined }, context),
  );
  return all.every((each) => each.set === set) ? [{ set, patterns: all.flatMap(({ patterns }) => patterns) }] : all;
}

/** Lowers a binder with one pattern: `the x in S: p`. */
export function lowerBinder({ pattern, set }: ast.ExprNode<"the" | "filter">, context: Context): ir.Binder {
  return lowerSelectingBinder({ pattern, set: lowerValue(set, context), condition: undefined }, context);
}

interface SelectingBinder {
  readonly pattern: ast.Pattern;
  readonly set: ir.Expr;
  readonly condition: ast.Expr | undefined;
}

export function lowerSelectingBinder(written: SelectingBinder, context: Context): ir.Binder {
  return { set: selectElements(written, context), patterns: [lowerPattern(written.pattern, context)] };
}

function selectElements(written: SelectingBinder, context: Context): ir.Expr {
  const { set } = written;
  const { of } = asKind(set.type, "set");
  const test = lowerTest(written, context);
  if (isIrrefutable(test.pattern, of))
    return test.predicate === undefined ? set : filter(set, test.pattern, test.predicate, test.span);
  const element = new LoweredTerms(written.pattern.span, context).name(of);
  return filter(set, element.pattern, applyTest(test, element.value, context), test.span);
}

/** Like `byPosition`, for a binder whose `set` is a sequence. It leaves out the positions of skipped elements. */
export function selectPositions(written: SelectingBinder, context: Context): ReturnType<typeof byPosition> {
  const { of } = asKind(written.set.type, "seq");
  const test = lowerTest(written, context);
  const all = byPosition(written.set, of, context);
  if (isIrrefutable(test.pattern, of) && test.predicate === undefined) return all;
  const { binder, element } = byPosition(written.set, of, context);
  // An explanation leaves out a part without text.
  const span = { start: test.span.end, end: test.span.end };
  const predicate = applyTest(test, element, context);
  const set: ir.Expr = { kind: "filter", type: binder.set.type, span, binder, predicate };
  return { ...all, binder: { ...all.binder, set } };
}

/** An element is taken if it matches the pattern, and the predicate is then true. */
interface ElementTest {
  readonly pattern: ir.Pattern;
  readonly predicate: ir.Expr | undefined;
  readonly span: Span;
}

function lowerTest({ pattern, set, condition }: SelectingBinder, context: Context): ElementTest {
  // The names are bound twice: to an element that may be skipped, and to one that is taken.
  return context.withRebound(namesIn(pattern), () => {
    const compared: ComparedPart[] = [];
    const tested = lowerPattern(pattern, context, compared);
    const tests = compared.map((each) => lowerComparison(each, context));
    if (condition !== undefined) tests.push(lowerValue(condition, context));
    const span = cover(pattern.span, (condition ?? set).span);
    const predicate = tests.reduceRight<ir.Expr | undefined>(
      (right, left) => (right === undefined ? left : { kind: "and", type: BOOL, span, left, right }),
      undefined,
    );
    return { pattern: tested, predicate, span };
  });
}

function applyTest({ pattern, predicate, span }: ElementTest, subject: ir.Expr, context: Context): ir.Expr {
  const terms = new LoweredTerms(span, context);
  return terms.ifMatches(subject, pattern, predicate ?? terms.truth(true), terms.truth(false));
}

function filter(set: ir.Expr, pattern: ir.Pattern, predicate: ir.Expr, span: Span): ir.Expr {
  return { kind: "filter", type: set.type, span, binder: { patterns: [pattern], set }, predicate };
}

export function booleanLiteral(isTrue: boolean, span: Span): ir.Expr {
  return { kind: "literal", type: BOOL, span, value: isTrue };
}

/** Lowers the test that a part of a value equals an expression. */
export function lowerComparison({ part, pattern }: ComparedPart, context: Context): ir.Expr {
  const left: ir.Expr = { kind: "binding", type: part.type, span: pattern.span, binding: part };
  const right = lowerExpr(pattern.value, context);
  return { kind: "equal", type: BOOL, span: pattern.span, negated: false, left, right };
}

/** True if the pattern matches every value of the type. */
function isIrrefutable(pattern: ir.Pattern, type: ir.Type): boolean {
  if (pattern.kind === "wildcard" || pattern.kind === "binding") return true;
  if (type.kind === "variants" ? type.variants.length > 1 : type.kind !== pattern.kind) return false;
  const parts = componentsOf(type);
  return [...subpatternsOf(pattern)].every(([index, inner]) => isIrrefutable(inner, parts[index] ?? type));
}

/** The head of a `let` that the text does not have. */
export interface Naming {
  readonly pattern: ir.Pattern;
  readonly value: ir.Expr;
}

export function withNaming(naming: Naming | undefined, body: ir.Expr): ir.Expr {
  return naming === undefined ? body : { kind: "let", type: body.type, span: body.span, ...naming, body };
}

/** Returns a `let` that traces do not list. */
export function namingBlock(naming: Naming | undefined): ir.Block {
  return naming === undefined ? [] : [{ kind: "let", span: naming.value.span, ...naming, isParameter: true }];
}
