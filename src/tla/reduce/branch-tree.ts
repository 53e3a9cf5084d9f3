/* An action as a tree, with one path for each branch. What follows an `IF` or a `\/` is repeated in each arm. */

import type { Declaration, Expr, ExprNode } from "../core.js";
import { setsOf, variableOf } from "../expressions.js";
import { primedVariableOf, tupledVariables } from "./patterns.js";

export type Conjunct =
  | { readonly kind: "test"; readonly expr: Expr }
  | { readonly kind: "keep"; readonly variables: readonly Declaration[] }
  | { readonly kind: "assign"; readonly expr: Expr; readonly variable: Declaration; readonly value: Expr };

export type Fork = ExprNode<"if" | "or" | "exists" | "let">;

export interface BranchTree {
  readonly conjuncts: readonly Conjunct[];
  /** Follows the conjuncts. Undefined at the end of a branch. */
  readonly fork: Fork | undefined;
  readonly arms: readonly BranchTree[];
}

export interface Branch {
  /** What a fork evaluates is listed as a test. */
  readonly conjuncts: readonly Conjunct[];
  readonly end: BranchTree;
}

/** Beyond this many forks, a fork is left as a test. */
const MAX_FORKS = 1000;

export function branchTreeOf(action: Expr): BranchTree {
  let forks = 0;
  const grow = (pending: Expr[]): BranchTree => {
    const conjuncts: Conjunct[] = [];
    for (let expr = pending.shift(); expr !== undefined; expr = pending.shift()) {
      if (expr.kind === "and") pending.unshift(...expr.items);
      else if (isFork(expr) && hasAssignment(expr) && forks++ < MAX_FORKS)
        return { conjuncts, fork: expr, arms: armsOf(expr).map((arm) => grow([arm, ...pending])) };
      else conjuncts.push(conjunctOf(expr));
    }
    return { conjuncts, fork: undefined, arms: [] };
  };
  return grow([action]);
}

export function branchesOf(tree: BranchTree, before: readonly Conjunct[] = []): readonly Branch[] {
  const conjuncts = [...before, ...tree.conjuncts];
  if (tree.fork === undefined) return [{ conjuncts, end: tree }];
  conjuncts.push(...headOf(tree.fork).map((expr): Conjunct => ({ kind: "test", expr })));
  return tree.arms.flatMap((arm) => branchesOf(arm, conjuncts));
}

/** Returns the variables whose next value a conjunct determines. */
export function variablesSetBy(conjunct: Conjunct): readonly Declaration[] {
  return conjunct.kind === "keep" ? conjunct.variables : conjunct.kind === "assign" ? [conjunct.variable] : [];
}

function conjunctOf(expr: Expr): Conjunct {
  const variables = expr.kind === "unary" && expr.operator === "unchanged" ? tupledVariables(expr.operand) : undefined;
  if (variables !== undefined) return { kind: "keep", variables };
  if (expr.kind !== "binary" || expr.operator !== "equal") return { kind: "test", expr };
  const variable = primedVariableOf(expr.left);
  if (variable === undefined) return { kind: "test", expr };
  // A `keep` is rewritten to `UNCHANGED`. The other forms of kept-values.ts would lose their errors and warnings.
  if (variableOf(expr.right) === variable) return { kind: "keep", variables: [variable] };
  return { kind: "assign", expr, variable, value: expr.right };
}

function isFork(expr: Expr): expr is Fork {
  return expr.kind === "if" || expr.kind === "or" || expr.kind === "exists" || expr.kind === "let";
}

function hasAssignment(expr: Expr): boolean {
  if (expr.kind === "and") return expr.items.some(hasAssignment);
  return isFork(expr) ? armsOf(expr).some(hasAssignment) : conjunctOf(expr).kind !== "test";
}

function armsOf(fork: Fork): readonly Expr[] {
  return fork.kind === "if" ? [fork.then, fork.else] : fork.kind === "or" ? fork.items : [fork.body];
}

function headOf(fork: Fork): readonly Expr[] {
  if (fork.kind === "if") return [fork.condition];
  if (fork.kind === "let") return fork.definitions.map(({ body }) => body);
  return fork.kind === "exists" ? setsOf(fork.binders) : [];
}
