import { BUILTIN_TRAITS } from "../../core/model/builtin-traits.js";
import type { Binder, Binding, Expr, ExprNode, Type } from "../../core/model/ir.js";
import { namesIn } from "../../core/model/values/evaluation-rules.js";
import { childrenOf, namesOfBinders } from "../../core/model/visit.js";

/*
 * Decides which expressions can show the canonical order of values. The rule reads the types of the instantiated model,
 * and relies on no refusal of the type checker, which sees only type variables in a generic definition.
 */

/**
 * True if permuting symmetric values in the operands of the node permutes its value in the same way. Only the kinds
 * listed here are known to do so. Errors are left to eager-evaluation.ts.
 */
export function isEquivariant(expr: Expr, hasSymmetricValues: (type: Type) => boolean): boolean {
  const hasPlainOperands = (): boolean => !childrenOf(expr).some(({ type }) => hasSymmetricValues(type));
  switch (expr.kind) {
    case "fold":
      if (expr.isUnordered) return true;
      return !hasSymmetricValues(expr.binder.set.type) || ignoresElements(expr) || aggregateOf(expr) !== undefined;
    case "builtin":
      return !BUILTIN_TRAITS[expr.name].mayShowOrder || hasPlainOperands();
    case "negate":
    case "arithmetic":
    case "compare":
    case "interval":
      return hasPlainOperands();
    default:
      return UNORDERED_KINDS.has(expr.kind);
  }
}

/** True if the body is the same for each element, so that only their number matters. */
function ignoresElements({ binder, body }: ExprNode<"fold">): boolean {
  const used = new Set(namesIn(body).map(({ number }) => number));
  return !namesOfBinders([binder]).some(({ number }) => used.has(number));
}

/** `the` has a value only if one element qualifies. order-dependence.ts examines constants, mailboxes and calls. */
const UNORDERED_KINDS = new Set<Expr["kind"]>([
  ...(["literal", "constant", "variable", "binding", "call", "recursiveCall", "domain"] as const),
  ...(["at", "enabled", "taken"] as const),
  ...(["variant", "record", "tuple", "set", "seq", "concat", "check", "require"] as const),
  ...(["not", "and", "or", "implies", "iff", "equal", "if", "let", "match"] as const),
  ...(["member", "subset", "union", "difference", "intersect"] as const),
  ...(["apply", "element", "field", "withField", "withKey", "withElement"] as const),
  ...(["quantifier", "the", "filter", "map", "function", "entries"] as const),
  ...(["prime", "always", "eventually", "until", "leadsTo"] as const),
]);

/** A `fold` that combines terms with one commutative and associative operator, like `sum(e for x in S, y in T)`. */
export interface Aggregate {
  readonly isSum: boolean;
  /** Those of the `fold`, and of nested ones that continue with its accumulator. */
  readonly binders: readonly Binder[];
  /** Includes the initial value. */
  readonly terms: readonly Expr[];
}

/** Returns undefined if the `fold` uses its accumulator in any other way. */
export function aggregateOf(fold: ExprNode<"fold">): Aggregate | undefined {
  const [binders, terms, accumulators] = [[fold.binder], [fold.initial], [fold.accumulator]];
  const operators = new Set<string>();
  const isFree = (expr: Expr): boolean =>
    !namesIn(expr).some((name) => accumulators.some(({ number }) => number === name.number));
  const isAccumulating = (expr: Expr, accumulator: Binding): boolean => {
    if (expr.kind === "binding") return expr.binding.number === accumulator.number;
    if (expr.kind === "if") {
      return isFree(expr.condition) && [expr.then, expr.else].every((branch) => isAccumulating(branch, accumulator));
    }
    if (expr.kind === "fold") {
      binders.push(expr.binder);
      accumulators.push(expr.accumulator);
      const isContinued = isFree(expr.binder.set) && isAccumulating(expr.initial, accumulator);
      return isContinued && isAccumulating(expr.body, expr.accumulator);
    }
    const operator = expr.kind === "arithmetic" ? expr.operator : expr.kind === "builtin" ? expr.name : expr.kind;
    const operands = childrenOf(expr);
    const [term, rest] = [operands.find(isFree), operands.find((operand) => !isFree(operand))];
    if (!COMMUTATIVE.has(operator) || term === undefined || rest === undefined) return false;
    operators.add(operator);
    terms.push(term);
    return isAccumulating(rest, accumulator);
  };
  if (!isAccumulating(fold.body, fold.accumulator) || operators.size > 1) return undefined;
  return { isSum: operators.has("+"), binders, terms };
}

/** `and` and `or` are missing, because they may stop before an error. */
const COMMUTATIVE: ReadonlySet<string> = new Set(["+", "union", "intersect", "least", "greatest"]);
