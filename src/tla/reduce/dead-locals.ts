/*
 * Finds the locals of an algorithm, and the jumps after which they are dead: every path assigns them before it reads
 * them.
 *
 * A variable is a local if only the labelled actions of one process use it, and only their own part of it. All actions
 * form one graph of labels, since procedures, and processes with the same identifier, move the same entry of `pc`.
 */
import { present } from "../../base/present.js";
import type { Declaration, Expr, Spec } from "../core.js";
import { bodyOf, childrenOf, reachedFrom } from "../evaluate/index.js";
import type { ControlFlow, Jump, LabelledAction } from "./control-flow.js";
import { isSameTree, isUseOf, tupledVariables, variablesIn } from "./patterns.js";
import { Uses } from "./uses.js";

export interface Edge extends Jump {
  readonly action: LabelledAction;
  readonly uses: Uses;
}

export interface DeadLocal {
  readonly variable: Declaration;
  /** The constant initial value of the whole variable. */
  readonly initial: Expr;
  /** The edges that leave a value behind which is never read. */
  readonly resets: readonly Edge[];
  /** True if a step that changes it may become a stuttering step. */
  readonly mayStutter: boolean;
}

/** An action with more branches gets no resets, because they would multiply its code. */
const MAX_BRANCHES = 64;

export function edgesOf({ actions }: ControlFlow, { variables }: Spec): readonly Edge[] {
  return actions.flatMap((action) =>
    action.jumps.map((jump) => ({ ...jump, action, uses: new Uses(jump, action, variables) })),
  );
}

/** Considers only the labelled actions. See `observedVariables` for the rest of the specification. */
export function findDeadLocals(flow: ControlFlow, edges: readonly Edge[], spec: Spec): readonly DeadLocal[] {
  return spec.variables.flatMap((variable) => (variable === flow.pc ? [] : (deadLocalOf(variable, flow, edges) ?? [])));
}

function deadLocalOf(variable: Declaration, flow: ControlFlow, edges: readonly Edge[]): DeadLocal | undefined {
  const users = edges.filter(({ uses }) => isRead(variable, uses) || uses.assigned.has(variable));
  const owner = users[0]?.action;
  if (owner === undefined || edges.some(({ uses }) => uses.shared.has(variable))) return undefined;
  const initial = initialValueOf(variable, owner, flow);
  const writers = users.filter(({ uses }) => uses.assigned.has(variable));
  if (initial === undefined || writers.length === 0) return undefined;
  if (!users.every(({ action }) => isSameProcess(action, owner))) return undefined;
  const live = liveLabels(variable, edges);
  const resets = edges.filter(({ action, target, uses }) => {
    const isLeftBehind = live.has(action.label) || uses.assigned.has(variable);
    return isLeftBehind && !isLiveAt(target, live) && isSameProcess(action, owner) && mayRewrite(action);
  });
  const mayStutter = writers.some(({ action: { label }, target = label }) => target === label && !live.has(label));
  return resets.length === 0 ? undefined : { variable, initial, resets, mayStutter };
}

/** After `UNCHANGED v`, `v'` is the old value too. */
function isRead(variable: Declaration, { read, assigned, primed }: Uses): boolean {
  return read.has(variable) || (!assigned.has(variable) && [...primed.values()].includes(variable));
}

function isSameProcess(one: LabelledAction, other: LabelledAction): boolean {
  return isSameTree(one.members, other.members) && (one.members !== undefined || isSameTree(one.key, other.key));
}

/** A test has branches only while some variable lacks its value. If that is `pc`, later assignments add none. */
function mayRewrite({ jumps }: LabelledAction): boolean {
  return jumps.length <= MAX_BRANCHES && jumps.every(({ isLast }) => isLast);
}

function initialValueOf(variable: Declaration, { members }: LabelledAction, flow: ControlFlow): Expr | undefined {
  const [value] = flow.initial.flatMap((expr) =>
    expr.kind === "binary" && expr.operator === "equal" && isUseOf(expr.left, variable) ? [expr.right] : [],
  );
  if (value === undefined || variablesIn([value]).length > 0) return undefined;
  const sets = value.kind === "function" ? value.binders.map(({ set }) => set) : [];
  return members === undefined || isSameTree(sets, [members]) ? value : undefined;
}

function liveLabels(variable: Declaration, edges: readonly Edge[]): ReadonlySet<string> {
  const live = new Set(edges.filter(({ uses }) => isRead(variable, uses)).map(({ action }) => action.label));
  const keeping = edges.filter(({ uses }) => !uses.assigned.has(variable));
  for (const label of live)
    for (const { action, target = label } of keeping) if (target === label) live.add(action.label);
  return live;
}

/** A computed label can be any. */
function isLiveAt(target: string | undefined, live: ReadonlySet<string>): boolean {
  return target === undefined ? live.size > 0 : live.has(target);
}

/** Returns the variables that the specification uses outside its labelled actions, other than to initialise them. */
export function observedVariables(flow: ControlFlow, hasLiveness: boolean): readonly Declaration[] {
  const conjuncts = [...flow.others.values()].flat().flatMap((branch) => branch.conjuncts);
  return variablesIn([
    ...conjuncts.flatMap((each) => (each.kind === "keep" ? [] : [each.expr])),
    ...flow.initial.filter(mayTestStep),
    ...(hasLiveness ? observedByFairness(flow) : flow.temporal.filter(mayTestStep)),
  ]);
}

/** True if a conjunct may restrict the initial states by an action, which the resets would change. */
function mayTestStep(formula: Expr): boolean {
  return [...reachedFrom([formula])].some((expr) => expr.kind === "unary" && expr.operator === "enabled");
}

/** Returns all parts of the temporal conjuncts, except for the disjuncts of `Next` and the `vars` in `WF_vars(A)`. */
function observedByFairness({ pc, actions, others, temporal }: ControlFlow): readonly Expr[] {
  const disjuncts = new Set([...actions.map(({ definition }) => definition.body), ...others.keys()]);
  const observed: Expr[] = [];
  const pending = new Set(temporal);
  for (const expr of pending) {
    if (disjuncts.has(expr)) continue;
    if (expr.kind === "fairness" && tupledVariables(expr.subscript)?.includes(pc)) pending.add(expr.action);
    else if (["and", "or", "forall", "exists", "let"].includes(expr.kind))
      for (const child of childrenOf(expr)) pending.add(child);
    else if (expr.kind === "call" && expr.target.kind === "definition") {
      observed.push(...expr.args);
      pending.add(present(bodyOf(expr)));
    } else observed.push(expr);
  }
  return observed;
}
