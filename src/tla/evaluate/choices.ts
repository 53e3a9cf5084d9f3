import { cached } from "../../base/cached.js";
import type { Expr, ExprNode, Spec } from "../core.js";
import { armsOf } from "./arms.js";
import { childrenOf } from "./children.js";
import type { Runtime } from "./context.js";
import { bodyOf, reachedFrom } from "./reach.js";
import { part, type Term } from "./scope.js";

/*
 * A `\/` or `\E` that assigns nothing is a test, and stops at its first witness. That is wrong for a choice between
 * branches of a step, such as `with (k \in S) assert k = 0`, because a later branch can fail. A choice is a `with` or
 * `either` of PlusCal, or a formula of their shape that reaches an `Assert`. `p \/ Assert(…)` stays a test.
 */

type Choice = ExprNode<"or" | "exists">;

/** How the origin of a choice begins in PlusCal. Each later binding of a `with` is a statement of its own. */
const STATEMENT = { or: /^either\b/, exists: /^(with\b|\w+\s*(\\in|∈))/ };

const testsBySpec = new WeakMap<Spec, ReadonlyMap<Expr, Expr>>();

/** For a choice, returns a formula with the same truth that evaluates all its branches. */
export function withAllBranches(term: Term, { spec, countsWitnesses }: Runtime): Term | undefined {
  // If witnesses count, guards branch exactly where they do in TLC.
  if (countsWitnesses || (term.expr.kind !== "or" && term.expr.kind !== "exists")) return undefined;
  const test = cached(testsBySpec, spec, testsOf).get(term.expr);
  return test && part(term, test);
}

function testsOf(spec: Spec): ReadonlyMap<Expr, Expr> {
  const { specification, init, next, source } = spec;
  const formulas = new Set([specification, init, next].flatMap((each) => each?.expr ?? []));
  const hasAssertions = reachesAssertion([...formulas]);
  const isStatement = ({ kind, span }: Choice) => STATEMENT[kind].test(source.slice(source.origin(span)));
  const tests = new Map<Expr, Expr>();
  for (const expr of formulas) {
    for (const inner of formulasIn(expr)) formulas.add(inner);
    if (hasShapeOfChoice(expr) && (isStatement(expr) || (hasAssertions && reachesAssertion([expr]))))
      tests.set(expr, testOf(expr));
  }
  return tests;
}

/** Returns the parts of a formula that can branch. Conditions and values cannot. */
function formulasIn(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "and":
    case "or":
    case "let":
    case "instance":
      return childrenOf(expr);
    case "exists":
    case "forall":
      return [expr.body];
    case "box":
    case "angle":
      return [expr.action];
    case "unary":
      return expr.operator === "always" ? [expr.operand] : [];
    case "binary":
      return expr.operator === "implies" ? [expr.right] : expr.operator === "compose" ? childrenOf(expr) : [];
    case "call":
      return [bodyOf(expr) ?? []].flat();
    default:
      return armsOf(expr);
  }
}

function hasShapeOfChoice(expr: Expr): expr is Choice {
  return expr.kind === "exists" || (expr.kind === "or" && expr.items.every(({ kind }) => kind === "and"));
}

function reachesAssertion(roots: readonly Expr[]): boolean {
  return [...reachedFrom(roots)].some((expr) => expr.kind === "native" && expr.name === "Assert");
}

/** `{A, B} \ {FALSE} # {}`. A conjunction around each branch rejects a value that is not a Boolean. */
function testOf(choice: Choice): Expr {
  const { span } = choice;
  const set = (...items: Expr[]): Expr => ({ kind: "set", items, span });
  const truths: Expr =
    choice.kind === "or"
      ? set(...choice.items)
      : { kind: "image", binders: choice.binders, body: { kind: "and", items: [choice.body], span }, span };
  const right = set({ kind: "boolean", value: false, span });
  const left: Expr = { kind: "binary", operator: "difference", left: truths, right, span };
  return { kind: "binary", operator: "unequal", left, right: set(), span };
}
