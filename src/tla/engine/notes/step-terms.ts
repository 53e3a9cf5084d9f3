import type { StepTerms, TermKind } from "../../../core/contracts/language.js";
import type { Expr, Parameter, Spec } from "../../core.js";
import {
  bindersOf,
  bodyOf,
  childrenOf,
  isAboutNextState,
  nativeNameOf,
  reachedFrom,
  variableOf,
} from "../../expressions.js";

const LIMITS = /^([<>]=?|\.\.)$/;
const KINDS: Readonly<Record<string, TermKind>> = { "%": "mod", "\\div": "div", "*": "*" };
const ARITHMETIC = /^(Naturals|Integers)$/;
const RELATIONS: readonly string[] = ["equal", "unequal", "in", "notIn", "subsetEq"];

export function stepTermsOf({ specification, next, source }: Spec): StepTerms<Expr> {
  const roots = [specification, next].flatMap((each) => each?.expr ?? []);
  const reached = [...reachedFrom(roots)];
  const binders = reached.flatMap(bindersOf);
  const sets = new Map(binders.flatMap(({ names, set }) => names.map((name) => [name, set] as const)));
  return {
    roots,
    stores: reached.flatMap(storesOf),
    describe: (expr) => describe(expr, sets),
    numberOf: (expr) => {
      if (expr.kind === "integer") return expr.value;
      return expr.kind === "call" && expr.args.length > 0 && isArithmetic(expr) ? source.slice(expr.span) : undefined;
    },
  };
}

/** Reads `x' = value` and `x' \in value`. */
function storesOf(expr: Expr): StepTerms<Expr>["stores"] {
  if (expr.kind !== "binary" || (expr.operator !== "equal" && expr.operator !== "in")) return [];
  const variable = expr.left.kind === "unary" && isAboutNextState(expr.left) && variableOf(expr.left.operand);
  return variable ? [{ name: variable.name, value: expr.right }] : [];
}

/** Any other operator may print, or build a large set. */
function isArithmetic(expr: Expr): boolean {
  const isOther = (part: Expr) => part.kind === "native" && (!ARITHMETIC.test(part.module) || part.name === "..");
  return ![...reachedFrom([expr])].some(isOther);
}

function describe(expr: Expr, sets: ReadonlyMap<Parameter, Expr | undefined>): ReturnType<StepTerms<Expr>["describe"]> {
  const operands = childrenOf(expr);
  if (expr.kind === "apply")
    return { name: expr.key.kind === "string" ? expr.key.value : "", operands: [expr.function] };
  // `x' = 1` is an assignment.
  if (expr.kind === "binary" && RELATIONS.includes(expr.operator))
    return { kind: expr.operator === "equal" && isAboutNextState(expr.left) ? undefined : "limit", operands };
  if (expr.kind !== "call") return { operands };
  const { target } = expr;
  const [body, native] = [bodyOf(expr), nativeNameOf(expr)];
  if (target.kind === "variable") return { kind: "variable", name: target.name, operands };
  if (target.kind === "parameter") return { kind: "bound", operands: [...operands, sets.get(target) ?? []].flat() };
  if (native !== undefined) return { kind: LIMITS.test(native) ? "limit" : (KINDS[native] ?? "arithmetic"), operands };
  // Such a definition can read the parameters around it.
  const isLocal = body !== undefined && target.kind === "definition" && target.isInLet && operands.length === 0;
  return isLocal ? { operands: [body] } : { operands, body };
}
