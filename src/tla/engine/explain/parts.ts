import { CallError } from "../../../core/base/call-error.js";
import { isStackOverflow } from "../../../core/base/limits.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { notationOf } from "../../../core/contracts/notation.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import { EvaluationFault, type Part } from "../../../core/contracts/transition-system.js";
import type { Expr, Parameter } from "../../core.js";
import { bindersOf, childrenOf, type Evaluator, Level, part, setsOf, type Term } from "../../evaluate/index.js";
import { toDatum, type Value, ValueError } from "../../values/index.js";
import { type Binding, isConstant } from "../terms.js";
import { withArguments } from "./text.js";

/** The trace shows the whole state. */
const MAX_PARTS = 14;

/** Returns undefined if the evaluation ends in an error. */
export function attempt<T>(evaluate: () => T): T | undefined {
  try {
    return evaluate();
  } catch (error) {
    if ([EvaluationFault, ValueError, CallError].some((kind) => error instanceof kind) || isStackOverflow(error))
      return undefined;
    throw error;
  }
}

export function valueIn(evaluator: Evaluator, term: Term): Value | undefined {
  return attempt(() => evaluator.value(term)());
}

export function truthOf(evaluator: Evaluator, term: Term): boolean | undefined {
  return attempt(() => evaluator.truth(term)());
}

export function datumOf(evaluator: Evaluator, term: Term): Datum | undefined {
  return attempt(() => toDatum(evaluator.heap, evaluator.value(term)()));
}

export function namedValues({ heap }: Evaluator, bindings: readonly Binding[]): readonly NamedValue[] {
  return bindings.flatMap(({ name, value }) => attempt(() => ({ name, value: toDatum(heap, value) })) ?? []);
}

/** Collects parts of expressions with their values, each text once. It skips those that cannot be evaluated. */
export class Parts {
  readonly list: Part[] = [];

  /** The texts whose values are listed. */
  readonly known = new Set<string>();
  /** The parameters whose arguments are written in their place. */
  readonly replaced = new Set<Parameter>();

  constructor(readonly evaluator: Evaluator) {}

  textOf(term: Term): string {
    return withArguments(this.evaluator, term, this.replaced);
  }

  get isFull(): boolean {
    return this.list.length >= MAX_PARTS;
  }

  addValue(text: string, value: Datum | undefined): void {
    if (value === undefined || !this.#isNew(text) || notationOf("tla").text(value, text.length + 1) === text) return;
    this.known.add(text);
    this.list.push({ text, value });
  }

  add(term: Term): void {
    const text = this.textOf(term);
    if (!isLiteral(term.expr) && this.#isNew(text)) this.addValue(text, datumOf(this.evaluator, term));
  }

  /** Adds a predicate, both sides of a comparison, and what is inside them. */
  addWhole(term: Term): void {
    this.add(term);
    const { expr } = term;
    const isEquation = expr.kind === "binary" && (expr.operator === "equal" || expr.operator === "unequal");
    const isInfix = expr.kind === "call" && expr.args.length === 2 && !isWord(expr.target.name);
    if (isEquation || isInfix) for (const side of childrenOf(expr)) this.add(part(term, side));
    this.addWithin(term);
  }

  /** Adds the names, look-ups and calls inside a term. */
  addWithin(term: Term): void {
    for (const expr of evaluableParts(term.expr)) {
      const inner = part(term, expr);
      if (this.#isInformative(inner, term.expr)) this.add(inner);
      this.addWithin(inner);
    }
  }

  #isNew(text: string): boolean {
    return text !== "" && !this.isFull && !this.known.has(text);
  }

  #isInformative(term: Term, around: Expr): boolean {
    const { expr } = term;
    if (expr.kind === "unary") return ["prime", "enabled", "domain"].includes(expr.operator);
    if (expr.kind !== "call") return ["apply", "forall", "exists", "choose", "filter", "image"].includes(expr.kind);
    if (expr.target.kind !== "definition") return expr.target.arity === 0;
    // A constant set in a test of membership may be too large to enumerate.
    const isType = around.kind === "binary" && around.right === expr && TESTS.includes(around.operator);
    if (isType && this.evaluator.level(term) === Level.constant) return false;
    return isWord(expr.target.name);
  }
}

const TESTS = ["in", "notIn", "subsetEq"];

function isWord(name: string): boolean {
  return /^[\p{L}\p{N}_]/u.test(name);
}

function isLiteral(expr: Expr): boolean {
  if (expr.kind === "set" || expr.kind === "tuple") return expr.items.every(isLiteral);
  return ["boolean", "integer", "string", "modelValue", "builtinSet", "lambda"].includes(expr.kind);
}

/** Returns the parts that bind no further names and belong to the same state. A path has only its keys. */
function evaluableParts(expr: Expr): readonly Expr[] {
  if ("binders" in expr || "binder" in expr) return setsOf(bindersOf(expr));
  switch (expr.kind) {
    case "let":
    case "lambda":
    case "instance":
      return [];
    case "unary":
      return expr.operator === "prime" || expr.operator === "enabled" ? [] : [expr.operand];
    case "apply":
      return [...(expr.function.kind === "apply" ? evaluableParts(expr.function) : []), expr.key];
    case "except":
      return [expr.function, ...expr.updates.flatMap(({ path }) => path)];
    default:
      return childrenOf(expr);
  }
}

/** Returns the constant values of the parameters that a term names. */
export function parametersOf(evaluator: Evaluator, term: Term): readonly Binding[] {
  const found = new Map<string, Binding>();
  const parts = [term.expr];
  for (const expr of parts) {
    parts.push(...childrenOf(expr));
    if (expr.kind !== "call" || expr.target.kind !== "parameter" || expr.target.arity > 0) continue;
    const isKnown = term.scope.find(expr.target) !== undefined && isConstant(evaluator, part(term, expr));
    const value = isKnown ? valueIn(evaluator, part(term, expr)) : undefined;
    if (value !== undefined) found.set(expr.target.name, { name: expr.target.name, value });
  }
  return [...found.values()];
}
