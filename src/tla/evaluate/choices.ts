import { closureOf } from "../../core/base/closure.js";
import type { Expr, ExprNode, Spec } from "../core.js";
import { bodyOf, childrenOf, reachedFrom, subactionsOf } from "../expressions.js";
import type { Runtime } from "./context.js";
import { part, type Term } from "./scope.js";

/*
 * A `\/` or `\E` that assigns nothing is a test, and stops at its first witness. That is wrong for a choice between
 * branches of a step, such as `with (k \in S) assert k = 0`, because a later branch can fail. A `with` or `either` of
 * PlusCal always evaluates all branches. A guard of TLA+ does so if they reach an `Assert`, and only where TLC does:
 * while a variable of the step has no value. `p \/ Assert(…)` stays a test.
 */

type Choice = ExprNode<"or" | "exists">;

/** How the origin of a choice begins in PlusCal. Each later binding of a `with` is a statement of its own. */
const STATEMENT = { or: /^either\b/, exists: /^(with\b|\w+\s*(\\in|∈))/ };

const testsBySpec = new WeakMap<Spec, ReadonlyMap<Expr, Expr>>();
const assertingBySpec = new WeakMap<Spec, Asserting>();

interface Asserting {
  /** The expressions that reach an `Assert` by their own text. */
  readonly assertions: ReadonlySet<Expr>;
  /** Those that reach a choice which reaches one, for some meaning of their names. */
  readonly choices: ReadonlySet<Expr>;
}

/** For a choice of PlusCal, returns a formula with the same truth that evaluates all its branches. */
export function withAllBranches(term: Term, { spec, countsWitnesses }: Runtime): Term | undefined {
  // If witnesses count, guards branch exactly where they do in TLC.
  if (countsWitnesses || (term.expr.kind !== "or" && term.expr.kind !== "exists")) return undefined;
  const test = testsBySpec.getOrInsertComputed(spec, testsOf).get(term.expr);
  return test && part(term, test);
}

/** True if a guard has a choice of TLA+ whose branches reach an `Assert`. */
export function hasAssertingChoice(term: Term, run: Runtime): boolean {
  const { expr } = term;
  const { choices, assertions } = assertingBySpec.getOrInsertComputed(run.spec, assertingOf);
  return choices.has(expr) && !isTestBeforeAssertion(expr) && reachesAny(term, assertions, run);
}

/** True if the term, or what one of its free names stands for here, is among the expressions. */
function reachesAny(term: Term, exprs: ReadonlySet<Expr>, { analysis }: Runtime): boolean {
  const terms = new Set([term]);
  for (const { expr, scope } of terms) {
    if (exprs.has(expr)) return true;
    for (const name of analysis.of(expr).free.keys()) {
      const binding = analysis.bindingOf(name, scope);
      if (binding?.kind === "term") terms.add(binding.term);
    }
  }
  return false;
}

function rootsOf({ specification, init, next }: Spec): readonly Expr[] {
  return [specification, init, next].flatMap((each) => each?.expr ?? []);
}

function testsOf(spec: Spec): ReadonlyMap<Expr, Expr> {
  const formulas = closureOf(rootsOf(spec), formulasIn);
  const statements = [...formulas].filter((expr) => isStatement(expr, spec));
  return new Map(statements.map((expr) => [expr, testOf(expr)]));
}

function assertingOf(spec: Spec): Asserting {
  const reached = [...reachedFrom(rootsOf(spec))];
  const natives = reached.filter((expr) => expr.kind === "native" && isAssertion(expr));
  if (natives.length === 0) return { assertions: new Set(), choices: new Set() };
  const users = new Map<Expr | undefined, Expr[]>();
  const addUses = (partsOf: (expr: Expr) => readonly (Expr | undefined)[]): void => {
    for (const expr of reached) for (const inner of partsOf(expr)) users.getOrInsert(inner, []).push(expr);
  };
  const around = (exprs: readonly Expr[]): ReadonlySet<Expr> => closureOf(exprs, (expr) => users.get(expr));
  addUses((expr) => [...childrenOf(expr), bodyOf(expr)]);
  const assertions = around(natives);
  const meanings = meaningsIn(reached);
  addUses((expr) => (expr.kind === "call" && meanings.get(expr.target)) || []);
  const choices = [...around(natives)].filter(({ kind }) => kind === "or" || kind === "exists");
  return {
    assertions,
    choices: around(choices.filter((expr) => !testsBySpec.getOrInsertComputed(spec, testsOf).has(expr))),
  };
}

/** Returns all that each parameter, and each name that an instance replaces, can stand for. */
export function meaningsIn(exprs: readonly Expr[]): ReadonlyMap<unknown, readonly Expr[]> {
  const meanings = new Map<unknown, Expr[]>();
  const add = (name: unknown, meaning: Expr) => meanings.getOrInsert(name, []).push(meaning);
  // Any `LAMBDA` may be the operator that these are passed to.
  const passed: Expr[] = [];
  for (const expr of exprs) {
    if (expr.kind === "lambda") for (const parameter of expr.parameters) meanings.set(parameter, passed);
    if (expr.kind === "instance") for (const each of expr.instance.substitutions) add(each.declaration, each.expr);
    if (expr.kind !== "call") continue;
    const { target, args } = expr;
    if (target.kind !== "definition") passed.push(...args);
    if (target.kind === "parameter") continue;
    const definition = target.kind === "definition" ? target : target.definition;
    for (const [at, argument] of args.entries()) add(definition?.parameters[at], argument);
  }
  return meanings;
}

/** Returns the parts of a formula that can branch. Conditions and values cannot. */
export function formulasIn(expr: Expr): readonly Expr[] {
  if (expr.kind === "let" || expr.kind === "instance") return childrenOf(expr);
  if (expr.kind === "unary") return expr.operator === "always" ? [expr.operand] : [];
  return expr.kind === "call" ? [bodyOf(expr) ?? []].flat() : subactionsOf(expr);
}

function isStatement(expr: Expr, { source }: Spec): expr is Choice {
  const hasShape = expr.kind === "exists" || (expr.kind === "or" && expr.items.every(({ kind }) => kind === "and"));
  return hasShape && STATEMENT[expr.kind].test(source.slice(source.origin(expr.span)));
}

/** True for `Assert(…)`, also under another name. */
function isAssertion(expr: Expr): boolean {
  const chain = closureOf([expr], (each) => [bodyOf(each) ?? each]);
  return [...chain].some((each) => each.kind === "native" && each.name === "Assert");
}

export function isTestBeforeAssertion(expr: Expr): boolean {
  return expr.kind === "or" && expr.items.findIndex(isAssertion) > 0;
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
