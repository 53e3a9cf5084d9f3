/*
 * Finds the locals of an algorithm, and the jumps after which they are dead: every path assigns them before it reads
 * them.
 *
 * A variable is a local if only the labelled actions of one process use it, and only their own part of it. All actions
 * form one graph of labels, since procedures, and processes with the same identifier, move the same entry of `pc`.
 */
import { present } from "../../core/base/present.js";
import type { Declaration, Expr, Spec } from "../core.js";
import { bodyOf, childrenOf, isSameTree, reachedFrom } from "../evaluate/index.js";
import { type ControlFlow, initialValuesOf, type Jump, type LabelledAction } from "./control-flow.js";
import { tupledVariables, variablesIn } from "./patterns.js";
import { returnLabelsOf } from "./return-labels.js";
import { Uses } from "./uses.js";

export interface Edge extends Jump {
  readonly action: LabelledAction;
  readonly uses: Uses;
  /** The labels that it may jump to. */
  readonly targets: readonly string[];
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

/**
 * Considers only the labelled actions. See `observedVariables` for the rest of the specification.
 *
 * @param hasOldResets see `Language.reduce`
 */
export function findDeadLocals(
  flow: ControlFlow,
  spec: Spec,
  hasOldResets: boolean,
): { readonly edges: readonly Edge[]; readonly locals: readonly DeadLocal[] } {
  const returns = (hasOldResets ? undefined : returnLabelsOf(flow, spec)) ?? flow.actions.map(({ label }) => label);
  const edges = flow.actions.flatMap((action) =>
    action.jumps.map((jump): Edge => {
      const targets = jump.target === undefined ? [...returns] : [jump.target];
      return { ...jump, action, uses: new Uses(jump, action, spec.variables), targets };
    }),
  );
  const candidates = spec.variables.filter((variable) => variable !== flow.pc);
  return { edges, locals: candidates.flatMap((variable) => deadLocalOf(variable, flow, edges, hasOldResets) ?? []) };
}

function deadLocalOf(
  variable: Declaration,
  flow: ControlFlow,
  edges: readonly Edge[],
  hasOldResets: boolean,
): DeadLocal | undefined {
  const users = edges.filter(({ uses }) => isRead(variable, uses) || uses.assigned.has(variable));
  const owner = users[0]?.action;
  if (owner === undefined || edges.some(({ uses }) => uses.shared.has(variable))) return undefined;
  const initial = initialValueOf(variable, owner, flow);
  const writers = users.filter(({ uses }) => uses.assigned.has(variable));
  if (initial === undefined || writers.length === 0) return undefined;
  if (!users.every(({ action }) => isSameProcess(action, owner))) return undefined;
  const mayReset = ({ action }: Edge): boolean => isSameProcess(action, owner) && mayRewrite(action);
  const live = liveLabels(variable, edges);
  const isLeftBehind = ({ action, uses }: Edge): boolean => live.has(action.label) || uses.assigned.has(variable);
  const isReset = (edge: Edge): boolean => mayReset(edge) && !edge.targets.some((label) => live.has(label));
  // If only some edges to a label had a reset, one state would become two. So such a label counts as live.
  const own = labelsOfProcess(owner, edges);
  for (let known = -1; !hasOldResets && known < live.size;) {
    known = live.size;
    const carrying = edges.filter((edge) => own.has(edge.action.label) && isLeftBehind(edge) && !isReset(edge));
    for (const label of carrying.flatMap(({ targets }) => targets)) if (own.has(label)) live.add(label);
    addKeepingLabels(live, variable, edges);
  }
  const resets = edges.filter((edge) => isLeftBehind(edge) && isReset(edge));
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
  const [value] = initialValuesOf(variable, flow);
  if (value === undefined || variablesIn([value]).length > 0) return undefined;
  const sets = value.kind === "function" ? value.binders.map(({ set }) => set) : [];
  return members === undefined || isSameTree(sets, [members]) ? value : undefined;
}

function liveLabels(variable: Declaration, edges: readonly Edge[]): Set<string> {
  const live = new Set(edges.filter(({ uses }) => isRead(variable, uses)).map(({ action }) => action.label));
  addKeepingLabels(live, variable, edges);
  return live;
}

/** Adds the labels from which a path leads to one of them, and does not assign the variable. */
function addKeepingLabels(labels: Set<string>, variable: Declaration, edges: readonly Edge[]): void {
  const keeping = edges.filter(({ uses }) => !uses.assigned.has(variable));
  for (const label of labels)
    for (const { action, targets } of keeping) if (targets.includes(label)) labels.add(action.label);
}

/** Returns the labels of a process and of the procedures that it may call, with those at which they end. */
function labelsOfProcess(owner: LabelledAction, edges: readonly Edge[]): ReadonlySet<string> {
  const entered = new Set([owner]);
  const labels = new Set<string>();
  for (const member of entered)
    for (const { action, target } of edges) {
      if (!isSameProcess(action, member)) continue;
      labels.add(action.label).add(target ?? action.label);
      const next = edges.find((edge) => edge.action.label === target)?.action;
      if (next !== undefined && ![...entered].some((each) => isSameProcess(each, next))) entered.add(next);
    }
  return labels;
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
