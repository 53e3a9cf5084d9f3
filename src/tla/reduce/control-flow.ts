/*
 * Recovers the labels and jumps of an algorithm from its translation. It reads only the resolved formulas, and so
 * assumes nothing about the translator, about edits, or about definitions that the configuration replaces.
 */
import { present } from "../../core/base/present.js";
import type { Declaration, Definition, Expr, Parameter, Spec } from "../core.js";
import { bodyOf, isSameTree, isTemporal, reachedFrom } from "../evaluate/index.js";
import { type Branch, type BranchTree, branchesOf, branchTreeOf, variablesSetBy } from "./branch-tree.js";
import { conjunctsIn, isUseOf, primedVariableOf, variablesIn } from "./patterns.js";

/** An action that begins with `pc[key] = "label"`, and changes no other entry of `pc`. */
export interface LabelledAction {
  readonly definition: Definition;
  readonly label: string;
  /** `self`, or a constant. Undefined for `pc = "label"`. */
  readonly key: Expr | undefined;
  /** The constant set that `self` ranges over. */
  readonly members: Expr | undefined;
  readonly tree: BranchTree;
  readonly jumps: readonly Jump[];
}

export interface Jump extends Branch {
  readonly destination: Expr;
  /** Undefined if the label is computed, as by `return`. */
  readonly target: string | undefined;
  /** True if no test follows the assignment to `pc`. */
  readonly isLast: boolean;
}

export interface ControlFlow {
  readonly pc: Declaration;
  readonly next: Expr;
  readonly actions: readonly LabelledAction[];
  /** The other disjuncts of `Next`. They keep `pc`. */
  readonly others: ReadonlyMap<Expr, readonly Branch[]>;
  readonly initial: readonly Expr[];
  /** The remaining conjuncts of the specification. */
  readonly temporal: readonly Expr[];
}

interface Disjunct {
  readonly expr: Expr;
  /** The definition whose body it is. */
  readonly definition?: Definition;
  /** The only bound name in scope, and its set. */
  readonly self?: Parameter | undefined;
  readonly members?: Expr | undefined;
}

/** Returns undefined if some step may change `pc` in another way than those of an algorithm do. */
export function controlFlowOf(spec: Spec): ControlFlow | undefined {
  const pc = spec.variables.find(({ name }) => name === "pc");
  const formula = spec.specification ?? spec.init;
  if (pc === undefined || formula === undefined) return undefined;
  const conjuncts = conjunctsIn(formula.expr);
  const next = spec.specification ? conjuncts.flatMap((each) => nextIn(each) ?? [])[0] : spec.next?.expr;
  if (next === undefined) return undefined;
  const actions = new Map<string, LabelledAction>();
  const others = new Map<Expr, readonly Branch[]>();
  for (const disjunct of disjunctsOf({ expr: next })) {
    const tree = branchTreeOf(disjunct.expr);
    const action = labelledActionOf(disjunct, tree, pc);
    if (action === undefined) others.set(disjunct.expr, branchesOf(tree));
    else if (actions.has(action.label)) return undefined;
    else actions.set(action.label, action);
  }
  const isKept = (branch: Branch): boolean =>
    branch.conjuncts.some((each) => each.kind === "keep" && each.variables.includes(pc));
  if (![...others.values()].flat().every(isKept)) return undefined;
  const rest = conjuncts.filter((each) => nextIn(each) === undefined);
  const [initial, temporal] = [rest.filter((each) => !isTemporal(each)), rest.filter(isTemporal)];
  return { pc, next, actions: [...actions.values()], others, initial, temporal };
}

/** Returns the `e` of each initial conjunct `variable = e`. */
export function initialValuesOf(variable: Declaration, { initial }: ControlFlow): readonly Expr[] {
  return initial.flatMap((expr) =>
    expr.kind === "binary" && expr.operator === "equal" && isUseOf(expr.left, variable) ? [expr.right] : [],
  );
}

/** Returns the `A` of `[][A]_v`. */
function nextIn(expr: Expr): Expr | undefined {
  const isAlways = expr.kind === "unary" && expr.operator === "always";
  return isAlways && expr.operand.kind === "box" ? expr.operand.action : undefined;
}

function disjunctsOf(disjunct: Disjunct, entered: readonly Definition[] = []): readonly Disjunct[] {
  const { expr, self, members } = disjunct;
  if (expr.kind === "or") return expr.items.flatMap((item) => disjunctsOf({ expr: item, self, members }, entered));
  if (expr.kind === "exists" && self === undefined && expr.binders.length === 1) {
    const { names, isTuple, set } = present(expr.binders[0]);
    if (!isTuple && set !== undefined && variablesIn([set]).length === 0)
      return disjunctsOf({ expr: expr.body, self: names[0], members: set }, entered);
  }
  if (expr.kind !== "call" || expr.target.kind !== "definition" || entered.includes(expr.target)) return [disjunct];
  const { target: definition, args } = expr;
  if (args.length > 1 || !args.every((each) => isUseOf(each, self))) return [disjunct];
  const bound = args.length > 0 && { self: definition.parameters[0], members };
  return disjunctsOf({ expr: present(bodyOf(expr)), definition, ...bound }, [...entered, definition]);
}

function labelledActionOf(disjunct: Disjunct, tree: BranchTree, pc: Declaration): LabelledAction | undefined {
  const { definition, self, members } = disjunct;
  const [first] = tree.conjuncts;
  if (definition === undefined || first?.kind !== "test" || first.expr.kind !== "binary") return undefined;
  const { operator, left, right } = first.expr;
  const [whole, key] = left.kind === "apply" ? [left.function, left.key] : [left, undefined];
  if (operator !== "equal" || right.kind !== "string" || !isUseOf(whole, pc)) return undefined;
  if (self === undefined ? key !== undefined && variablesIn([key]).length > 0 : !isUseOf(key, self)) return undefined;
  const branches = branchesOf(tree);
  const jumps = branches.flatMap((branch) => jumpOf(branch, pc, key) ?? []);
  return jumps.length < branches.length ? undefined : { definition, label: right.value, key, members, tree, jumps };
}

function jumpOf(branch: Branch, pc: Declaration, key: Expr | undefined): Jump | undefined {
  const { conjuncts } = branch;
  const at = conjuncts.findIndex((each) => variablesSetBy(each).includes(pc));
  const assignment = conjuncts[at];
  if (assignment?.kind !== "assign") return undefined;
  const label = key === undefined ? assignment.value : newEntryOf(assignment.value, pc, key);
  if (label === undefined) return undefined;
  const tests = conjuncts.flatMap((each) => (each.kind === "test" ? [each.expr] : []));
  const isLast =
    conjuncts.slice(at).every(({ kind }) => kind !== "test") &&
    ![...reachedFrom(tests)].some((expr) => primedVariableOf(expr) === pc);
  return { ...branch, destination: label, target: label.kind === "string" ? label.value : undefined, isLast };
}

/** Returns the `e` of `[variable EXCEPT ![key] = e]`, if it has no `@`. */
export function newEntryOf(value: Expr, variable: Declaration, key: Expr): Expr | undefined {
  if (value.kind !== "except" || !isUseOf(value.function, variable) || value.updates.length !== 1) return undefined;
  const { path, old, value: entry } = present(value.updates[0]);
  return isSameTree(path, [key]) && ![...reachedFrom([entry])].some((expr) => isUseOf(expr, old)) ? entry : undefined;
}
