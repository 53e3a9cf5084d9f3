import type { StepTerms } from "../../engine/language.js";
import { resultOrFault } from "../../engine/transition-system.js";
import { evaluate } from "../../typed/interpreter/semantics/expressions.js";
import { Frame } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { withinWork } from "../../typed/interpreter/semantics/work.js";
import { componentsOf, type Expr, type Pattern, type Statement, type Type } from "../../typed/ir/ir.js";
import { allStatements } from "../../typed/ir/steps.js";
import { childrenOf, ownExpressions, subpatternsOf } from "../../typed/ir/visit.js";
import type { Model } from "../model.js";

/** The interpreter's work for one constant. A more costly one counts by its operands. */
const MAX_WORK = 100_000;

const LIMITS: readonly string[] = ["compare", "equal", "member", "subset", "interval"];
const CAPS: readonly string[] = ["min", "max", "least", "greatest", "slice"];

export function stepTermsOf(model: Model): StepTerms<Expr> {
  const sets = model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set));
  const describe: StepTerms<Expr>["describe"] = (expr) => {
    const operands = childrenOf(expr);
    switch (expr.kind) {
      case "variable":
        return { kind: "variable", name: model.variables[expr.slot]?.name.split(".").at(-1), operands };
      case "at":
      case "enabled":
        return { kind: "variable", operands };
      case "binding":
        return { kind: "bound", operands };
      case "field":
        return { name: expr.target.type.kind === "record" ? expr.target.type.fields[expr.field]?.name : "", operands };
      case "apply":
      case "element":
        return { operands: [expr.target] };
      case "constant":
        return { operands, body: model.constants[expr.index]?.value };
      case "call":
      case "recursiveCall":
        return { operands, body: model.definitions[expr.definition]?.body };
      case "domain":
        return { operands: endsOf(expr.of).map((value) => literal(value, expr)) };
      case "match":
        return { operands: [...operands, ...testsOf(expr.subject, expr.arms)] };
      case "arithmetic":
        return { kind: expr.operator === "mod" ? "limit" : "arithmetic", operands };
      case "builtin":
        return { kind: CAPS.includes(expr.name) ? "limit" : undefined, operands };
      default:
        return { kind: LIMITS.includes(expr.kind) ? "limit" : undefined, operands };
    }
  };
  const numberOf = (expr: Expr): number | undefined => {
    if (expr.type.kind !== "int" && expr.type.kind !== "range") return undefined;
    const value = resultOrFault(() => withinWork(MAX_WORK, () => evaluate(expr, new Frame(programOf(model)))));
    return typeof value === "number" ? value : undefined;
  };
  return { roots: [...sets, ...allStatements(model).flatMap(termsOf)], describe, numberOf };
}

function termsOf(statement: Statement): readonly Expr[] {
  const own = ownExpressions(statement);
  if (statement.kind === "match") return [...own, ...testsOf(statement.subject, statement.arms)];
  // A limit may read this name in place of the constant.
  if (statement.kind !== "let" || statement.pattern.kind !== "binding") return own;
  const { value, pattern } = statement;
  return [equal({ ...value, kind: "binding", binding: pattern.binding }, value)];
}

/** Returns a comparison for each number in the patterns. */
function testsOf(subject: Expr, arms: readonly { readonly pattern: Pattern }[]): readonly Expr[] {
  const numbersIn = (pattern: Pattern): number[] =>
    pattern.kind === "literal"
      ? [Number(pattern.value)]
      : [...subpatternsOf(pattern)].flatMap(([, each]) => numbersIn(each));
  return arms.flatMap(({ pattern }) => numbersIn(pattern).map((value) => equal(subject, literal(value, subject))));
}

function endsOf(type: Type): readonly number[] {
  return type.kind === "range" && !type.isOpen ? [type.low, type.high] : componentsOf(type).flatMap(endsOf);
}

function literal(value: number, { span }: Expr): Expr {
  return { kind: "literal", value, type: { kind: "int" }, span };
}

function equal(left: Expr, right: Expr): Expr {
  return { kind: "equal", negated: false, left, right, type: { kind: "bool" }, span: right.span };
}
