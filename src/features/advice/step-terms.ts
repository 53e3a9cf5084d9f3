import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { StepTerms } from "../../core/contracts/language.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import { evaluate } from "../../core/interpreter/semantics/expressions.js";
import { Frame, UnboundName } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { withinWork } from "../../core/interpreter/semantics/work.js";
import type { Model } from "../../core/language/model.js";
import { computeBits } from "../../core/model/bits.js";
import {
  type Binder,
  type Binding,
  componentsOf,
  type Expr,
  type Pattern,
  type Statement,
  type Type,
} from "../../core/model/ir.js";
import { allStatements } from "../../core/model/steps.js";
import {
  childrenOf,
  hasPart,
  namesOfBinders,
  ownExpressions,
  subpatternsOf,
  unchecked,
} from "../../core/model/visit.js";

/** The interpreter's work for one constant. A more costly one counts by its operands. */
const MAX_WORK = 100_000;

const LIMITS: readonly string[] = ["compare", "equal", "member", "subset", "interval"];
const OPERATORS = ["mod", "div", "*"] as const;
const CAPS: readonly string[] = ["min", "max", "least", "greatest", "slice"];

export function stepTermsOf(model: Model): StepTerms<Expr> {
  const statements = allStatements(model);
  const parameters = model.actions.flatMap((action) => action.parameters);
  const sources = new Map<Binding, readonly Expr[]>();
  for (const binder of [...parameters, ...statements.flatMap((each) => bindersOf(each, model))])
    for (const name of namesOfBinders([binder])) sources.set(name, [...(sources.get(name) ?? []), binder.set]);
  const nameOf = (slot: number): string => present(present(model.variables[slot]).name.split(".").at(-1));
  const stores = statements.flatMap((each) => {
    if (each.kind === "send") return { name: nameOf(present(model.channels[each.channel]).slot), value: each.message };
    return each.kind === "assign" ? { name: nameOf(each.slot), value: each.value } : [];
  });
  const describe: StepTerms<Expr>["describe"] = (expr) => {
    const operands = childrenOf(expr);
    switch (expr.kind) {
      case "variable":
        return { kind: "variable", name: nameOf(expr.slot), operands };
      case "at":
      case "enabled":
        return { kind: "variable", operands };
      case "binding":
        return { kind: "bound", operands: sources.get(expr.binding) ?? [] };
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
        if (expr.operator === "&" || expr.operator === "& ~") return { kind: "limit", operands };
        if (expr.operator === "<<" || expr.operator === ">>") {
          const factor = literal(computeBits("<<", 1, numberOf(expr.right) ?? 0), expr.right);
          return { kind: expr.operator === "<<" ? "*" : "div", operands: [expr.left, factor, expr.right] };
        }
        return { kind: OPERATORS.find((each) => each === expr.operator) ?? "arithmetic", operands };
      case "builtin":
        return { kind: CAPS.includes(expr.name) ? "limit" : undefined, operands };
      default:
        return { kind: LIMITS.includes(expr.kind) ? "limit" : undefined, operands };
    }
  };
  const numberOf = (expr: Expr): number | undefined => {
    if (expr.type.kind !== "int" && expr.type.kind !== "range") return undefined;
    // Within a recursion, the caller cannot know yet that a definition reads the state.
    if (hasPart(expr, model.definitions, (part) => describe(part).kind === "variable")) return undefined;
    // An index is no operand, so the caller takes `[3, 4][i]` for a constant.
    const value = unlessThrown([UnboundName], () =>
      resultOrFault(() => withinWork(MAX_WORK, () => evaluate(expr, new Frame(programOf(model))))),
    );
    return typeof value === "number" ? value : undefined;
  };
  const roots = [...parameters.map(({ set }) => set), ...statements.flatMap((each) => termsOf(each, model))];
  return { roots, stores, describe, numberOf };
}

/** Returns the patterns of a statement, each with the expression that its values come from. */
function bindersOf(statement: Statement, { channels, variables }: Model): readonly Binder[] {
  if (statement.kind === "let") return [{ patterns: [statement.pattern], set: statement.value }];
  if (statement.kind !== "receive") return "binders" in statement ? statement.binders : [];
  const { slot } = present(channels[statement.channel]);
  const set: Expr = { kind: "variable", slot, type: present(variables[slot]).type, span: statement.span };
  return [{ patterns: [statement.pattern], set }];
}

function termsOf(statement: Statement, { variables }: Model): readonly Expr[] {
  const own = ownExpressions(statement);
  if (statement.kind === "match") return [...own, ...testsOf(statement.subject, statement.arms)];
  if (statement.kind !== "assign") return own;
  // `hour := n div 3600` ends in an error when the quotient leaves its range.
  const value = unchecked(statement.value);
  const { type } = present(variables[statement.slot]);
  const ends = value.kind === "arithmetic" && value.operator === "div" ? endsOf(type) : [];
  return [...own, ...ends.map((end) => equal(value, literal(end, value)))];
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
