import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import { ownLevelOf } from "../../model/analysis/levels.js";
import type * as ir from "../../model/ir.js";
import { eachBinding, eachChild, eachExpr, hasPart, withChildren } from "../../model/visit.js";
import { evaluatedOnce, stepEvaluatedOnce } from "../errors/warnings.js";
import { type Context, readBinding } from "./context.js";
import { splitArguments } from "./pattern-parameters.js";

/*
 * A parameter of a definition is a value, which is the same in all states. So `def same(v) = v' == v` would always be
 * true, and `def often(p) = always eventually p` would mean `p`. If an operand of `'` or of a temporal operator reads
 * no state by itself, the parameters in it are passed by name: the call is replaced by the body.
 */

/** Binding numbers. */
interface Uses {
  readonly byName: Set<number>;
  readonly primed: Set<number>;
  /** Those below `'` or a temporal operator, also through a `let`, a `match`, a quantifier or a call. */
  readonly later: Set<number>;
}

const usesByDefinition = new WeakMap<ir.Definition, Uses>();

/** Returns the call, or the body of the definition if an argument is passed by name. */
export function passByName(call: ir.ExprNode<"call">, context: Context): ir.Expr {
  const { definitions } = context;
  const definition = present(definitions[call.definition]);
  const uses = usesOf(definition, definitions);
  const { body: inner, namings } = splitArguments(definition, call.arguments);
  const passed = namings.flatMap(({ pattern, value }) => {
    if (pattern.kind !== "binding") return [];
    const parameter = pattern.binding;
    const isPrimedTwice = uses.primed.has(parameter.number) && hasPart(value, definitions, isOfStep);
    return [{ parameter, value, isByName: uses.byName.has(parameter.number) && !isPrimedTwice }];
  });
  for (const { parameter, value, isByName } of passed) {
    if (isByName || !uses.later.has(parameter.number)) continue;
    // Other values of a state are often meant to be kept, as in `def stays(n) = always x == n`.
    if (
      hasPart(value, definitions, isOfStep) ||
      (value.type.kind === "bool" && hasPart(value, definitions, readsState))
    )
      context.warnings.set(value.span.start, evaluatedOnce(value.span, parameter.name, definition.name));
  }
  if (!passed.some(({ isByName }) => isByName)) return call;
  const meanings = new Map(
    passed.map(({ parameter: { number, name, type }, value, isByName }) => [
      number,
      { value, binding: isByName ? undefined : context.newBinding(name, type) },
    ]),
  );
  const substitute = (expr: ir.Expr): ir.Expr => {
    const meaning = expr.kind === "binding" ? meanings.get(expr.binding.number) : undefined;
    if (meaning === undefined) return withChildren(expr, substitute);
    return meaning.binding === undefined ? meaning.value : readBinding(meaning.binding, expr.span);
  };
  const { type, span } = call;
  return namings.reduceRight<ir.Expr>((body, { pattern, value }) => {
    if (pattern.kind !== "binding") return { kind: "let", type, span, pattern, value, body };
    const binding = meanings.get(pattern.binding.number)?.binding;
    return binding ? { kind: "let", type, span, pattern: { kind: "binding", binding }, value, body } : body;
  }, substitute(inner));
}

/**
 * Warns if a `let` or a `match` names a condition on a step, and a temporal operator in its text reads the name. As the
 * argument of a definition, the name is the way to keep a value on purpose.
 */
export function warnOfKeptStep(expr: ir.ExprNode<"let"> | ir.ExprNode<"match">, context: Context): ir.Expr {
  const value = expr.kind === "let" ? expr.value : expr.subject;
  if (value.type.kind !== "bool" || !hasPart(value, context.definitions, isOfStep)) return expr;
  const later = new Set<number>();
  eachExpr(expr, (part) => {
    if (ownLevelOf(part) === "temporal" && isInside(part.span, expr.span)) addBindings(part, later);
  });
  addSources(expr, later, []);
  for (const { pattern } of namingsOf(expr))
    eachBinding(pattern, ({ number, name }) => {
      if (later.has(number)) context.warnings.set(value.span.start, stepEvaluatedOnce(value.span, name));
    });
  return expr;
}

/** Returns the patterns of an expression, each with the expression from which its names get their values. */
function namingsOf(expr: ir.Expr): readonly { readonly pattern: ir.Pattern; readonly value: ir.Expr }[] {
  if (expr.kind === "let") return [expr];
  if (expr.kind === "match") return expr.arms.map(({ pattern }) => ({ pattern, value: expr.subject }));
  if (expr.kind !== "quantifier") return [];
  return expr.binders.flatMap(({ patterns, set }) => patterns.map((pattern) => ({ pattern, value: set })));
}

function addBindings(expr: ir.Expr, numbers: Set<number>): void {
  eachExpr(expr, (part) => part.kind === "binding" && numbers.add(part.binding.number));
}

function isOfStep(expr: ir.Expr): boolean {
  return ownLevelOf(expr) === "step";
}

function readsState(expr: ir.Expr): boolean {
  return ownLevelOf(expr) === "state" || expr.kind === "taken";
}

function usesOf(definition: ir.Definition, definitions: readonly ir.Definition[]): Uses {
  return usesByDefinition.getOrInsertComputed(definition, () => usesIn(definition.body, definitions));
}

/** Adds to `later` the names from which the others there are computed. */
function addSources(expr: ir.Expr, later: Set<number>, definitions: readonly ir.Definition[]): void {
  eachChild(expr, (child) => addSources(child, later, definitions));
  for (const { pattern, value } of namingsOf(expr).toReversed())
    eachBinding(pattern, ({ number }) => later.has(number) && addBindings(value, later));
  const called = expr.kind === "call" ? definitions[expr.definition] : undefined;
  if (expr.kind !== "call" || called === undefined) return;
  for (const [at, value] of expr.arguments.entries())
    if (usesOf(called, definitions).later.has(called.parameters[at]?.number ?? -1)) addBindings(value, later);
}

function usesIn(body: ir.Expr, definitions: readonly ir.Definition[]): Uses {
  const uses: Uses = { byName: new Set(), primed: new Set(), later: new Set() };
  eachExpr(body, (operator) => {
    if (operator.kind !== "prime" && ownLevelOf(operator) !== "temporal") return;
    eachChild(operator, (operand) => {
      const hasState = hasPart(operand, definitions, readsState);
      eachExpr(operand, (part) => {
        if (part.kind !== "binding") return;
        uses.later.add(part.binding.number);
        if (!hasState) uses.byName.add(part.binding.number);
        if (operator.kind === "prime") uses.primed.add(part.binding.number);
      });
    });
  });
  addSources(body, uses.later, definitions);
  return uses;
}
