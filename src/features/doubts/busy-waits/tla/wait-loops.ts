/* Finds the wait loops of a PlusCal algorithm, as features/doubts/busy-waits/steps/busy-waits.ts defines them. */

import { closureOf } from "../../../../core/base/closure.js";
import { hasLastingCycle } from "../../../../core/base/cycles.js";
import { present } from "../../../../core/base/present.js";
import type { Declaration, Spec } from "../../../../tla/core.js";
import { isSameTree, reachedFrom } from "../../../../tla/evaluate/index.js";
import { findLabels } from "../../../../tla/pluscal/labels.js";
import { allStatements, isEndless, type Routine, targetsIn } from "../../../../tla/pluscal/tree.js";
import type { BranchTree } from "../../../../tla/reduce/branch-tree.js";
import { type ControlFlow, type Jump, type LabelledAction, newEntryOf } from "../../../../tla/reduce/control-flow.js";
import { isUseOf, variablesIn } from "../../../../tla/reduce/patterns.js";
import { Uses } from "../../../../tla/reduce/uses.js";
import { assignmentsOf, kindOfLoop, type LoopKind } from "./loop-kinds.js";

/** A branch of the step at a label. */
export interface Edge extends Jump {
  readonly action: LabelledAction;
  readonly routine: Routine;
  /** Defined for a call. */
  readonly returnLabel: string | undefined;
  /** The indices of its label and of the next one, which for a call is the return label. -1 at an end. */
  readonly from: number;
  readonly to: number;
}

/** Returns none if the actions translate no algorithm with processes. */
export function edgesOf({ actions }: ControlFlow, spec: Spec): readonly Edge[] {
  const { source, start } = spec.source.fileAt(actions[0]?.definition.span.start ?? 0);
  const labels = findLabels(source.text, start);
  const indexOf = (label: string | undefined): number => labels.findIndex(({ name }) => name === label);
  return actions.flatMap((action) => {
    const from = indexOf(action.label);
    const routine = labels[from]?.routine;
    if (routine === undefined || action.key === undefined) return [];
    return action.jumps.map((jump) => {
      const returnLabel = returnLabelOf(jump);
      const next = indexOf(returnLabel ?? jump.target);
      return { ...jump, action, routine, returnLabel, from, to: labels[next]?.routine === routine ? next : -1 };
    });
  });
}

function returnLabelOf(jump: Jump): string | undefined {
  const stacks = assignmentsOf(jump).flatMap(({ variable, value }) => (variable.name === "stack" ? [value] : []));
  const fields = [...reachedFrom(stacks)].flatMap((expr) => (expr.kind === "record" ? expr.fields : []));
  const label = fields.find(({ name }) => name === "pc")?.value;
  return label?.kind === "string" ? label.value : undefined;
}

/** Returns the globals, and the labels and locals that another process uses. */
export function sharedVariablesOf(edges: readonly Edge[], { variables }: Spec): readonly Declaration[] {
  const localsOf = ({ routine }: Edge) => [...routine.parameters, ...routine.variables].map(({ name }) => name);
  const control = edges.some(({ routine }) => routine.kind === "procedure") ? ["pc", "stack"] : ["pc"];
  const locals = new Set([...control, ...edges.flatMap(localsOf)]);
  for (const edge of edges) {
    const { action } = edge;
    // A single process has its own entry of `pc` too, but its locals are no functions.
    const whole = action.members === undefined ? localsOf(edge) : [];
    const { shared } = new Uses(edge, { ...action, members: action.key }, variables);
    for (const { name } of shared) if (!whole.includes(name)) locals.delete(name);
  }
  return variables.filter(({ name }) => !locals.has(name));
}

/** Adds the edges of the procedures that some edges call, at any depth. */
export function withCallees(callers: readonly Edge[], edges: readonly Edge[]): readonly Edge[] {
  const found = new Set(callers);
  for (const { target, routine } of found) {
    const callee = edges.find(({ action }) => action.label === target)?.routine;
    if (callee !== routine) for (const edge of edges) if (edge.routine === callee) found.add(edge);
  }
  return [...found];
}

export interface Loop {
  readonly head: Edge;
  /** All edges from the labels of its cycle. */
  readonly body: readonly Edge[];
  /** The edges by which it can go round without progress. */
  readonly idle: readonly Edge[];
  /** True for the rounds of a main loop, which may just have nothing more to do. */
  readonly mayIdle: boolean;
  readonly kind: LoopKind;
  /** Includes the longer rounds of the same `while`. */
  readonly whole: LoopKind;
}

/** Returns the loops that have an exit and use a shared variable. A loop follows those within it. */
export function loopsOf(edges: readonly Edge[], shared: readonly Declaration[], spec: Spec): Loop[] {
  const usesShared = ({ conjuncts }: Edge): boolean =>
    conjuncts.slice(1).some((each) => "expr" in each && variablesIn([each.expr]).some((used) => shared.includes(used)));
  const writesShared = (edge: Edge): boolean => assignmentsOf(edge).some(({ variable }) => shared.includes(variable));
  const loopOf = (back: Edge): Loop[] => {
    const { to: first, from: last, routine } = back;
    // A process that neither ends nor writes has nothing to wait for.
    const all = edges.filter((edge) => edge.routine === routine);
    if (all.every(({ to }) => to >= 0) && !withCallees(all, edges).some(writesShared)) return [];
    const isInside = (label: number): boolean => first <= label && label <= last;
    const inside = all.filter(({ from }) => isInside(from));
    const code = withCallees(inside, edges);
    const hasExit = inside.some((edge) => !isInside(edge.to) && !hasOnlyConstantTests(edge));
    if (!hasExit || !code.some(usesShared)) return [];
    const idle = inside.filter((edge) => isInside(edge.to) && !isProgress(edge, code));
    const idleFrom = (label: number): Edge[] => idle.filter(({ from }) => from === label);
    const reached = closureOf(idleFrom(first), ({ to }) => idleFrom(to));

    const cycleOf = (among: readonly Edge[]): readonly Edge[] => {
      const labels = closureOf([first], (label) => among.filter(({ to }) => to === label).map(({ from }) => from));
      return among.filter(({ from }) => labels.has(from));
    };
    const kindOf = (body: readonly Edge[]): LoopKind => {
      const stays = ({ to }: Edge): boolean => body.some(({ from }) => from === to);
      const exits = body.filter((edge) => !stays(edge) && !hasOnlyConstantTests(edge));
      return kindOfLoop({ routine, rounds: withCallees(body.filter(stays), edges), exits }, edges, spec);
    };
    const body = cycleOf(inside);
    const labels = labelsOfWhile(back);
    const kind = kindOf(body);
    const whole = labels.includes(back.action.label)
      ? kindOf(cycleOf(all.filter(({ action }) => labels.includes(action.label))))
      : kind;
    const head = present(body.find(({ from }) => from === first));
    const spins = [...reached].some(({ to }) => to === first);
    return [{ head, body, idle: spins ? [...reached] : [], mayIdle: endsRound(back), kind, whole }];
  };
  const backwards = edges.filter(({ from, to }) => 0 <= to && to <= from);
  const distinct = new Map(backwards.map((edge) => [`${edge.from} ${edge.to}`, edge]));
  return [...distinct.values()].sort((one, other) => one.from - other.from || other.to - one.to).flatMap(loopOf);
}

/** Returns the labels of the `while` to whose head an edge leads, unless a `goto` in it does that too. */
function labelsOfWhile({ routine, returnLabel, target }: Edge): readonly string[] {
  const loop = allStatements(routine.body).find(({ label }) => label === (returnLabel ?? target));
  if (loop?.kind !== "while" || targetsIn([loop]).includes(loop.label)) return [];
  return allStatements([loop]).map(({ label }) => label);
}

/** False if each cycle in the routines of `waits` makes progress, or has a label at which it is free to leave. */
export function maySpin(waits: readonly Edge[], edges: readonly Edge[], shared: readonly Declaration[]): boolean {
  const own = edges.filter(({ routine }) => waits.some((each) => each.routine === routine));
  const all = withCallees(own, edges);
  const isFree = ({ conjuncts, returnLabel, action }: Edge): boolean =>
    returnLabel === undefined && !mayBlock(action.tree) && conjuncts.slice(1).every(({ kind }) => kind !== "test");
  return hasLastingCycle([...new Set(all.map(({ from }) => from))], (cycle) => {
    const body = all.filter(({ from }) => cycle.includes(from));
    const code = withCallees(body, edges);
    return (label) => {
      const next = body.filter(({ from }) => from === label);
      if (next.some((edge) => isFree(edge) && !cycle.includes(edge.to))) return [];
      return next.filter((edge) => !isProgress(edge, code) && !isProgress(edge, [], shared)).map(({ to }) => to);
    };
  });
}

/** True if the step has a fork other than an `either`. */
function mayBlock({ fork, arms }: BranchTree): boolean {
  return fork !== undefined && (fork.kind !== "or" || arms.some(mayBlock));
}

/** True if an edge leads to the head of a process's `while (TRUE)` that no jump restarts or leaves. */
function endsRound({ routine, returnLabel, target }: Edge): boolean {
  const loop = allStatements(routine.body).find(({ label }) => label === (returnLabel ?? target));
  if (routine.kind === "procedure" || loop === undefined || !isEndless(loop)) return false;
  const labels = allStatements(loop.blocks.flat()).map(({ label }) => label);
  return targetsIn([loop]).every((each) => labels.includes(each));
}

/** The first test is that of the label. */
function hasOnlyConstantTests({ conjuncts }: Edge): boolean {
  const tests = conjuncts.slice(1).flatMap((each) => (each.kind === "test" ? [each.expr] : []));
  return tests.length > 0 && variablesIn(tests).length === 0;
}

/** True if an edge moves a counter that the code assigns nowhere else. `among` restricts the counters. */
function isProgress(edge: Edge, code: readonly Edge[], among?: readonly Declaration[]): boolean {
  const { key } = edge.action;
  return assignmentsOf(edge).some(({ expr, variable, value }) => {
    if (among && !among.includes(variable)) return false;
    const sum = (key && newEntryOf(value, variable, key)) ?? value;
    const [left, right] = sum.kind === "call" && ["+", "-"].includes(sum.target.name) ? sum.args : [];
    const isOwnEntry = left?.kind === "apply" && isSameTree(left.key, key);
    if (!isUseOf(isOwnEntry ? left.function : left, variable) || right?.kind !== "integer") return false;
    return (
      right.value !== 0 && code.flatMap(assignmentsOf).every((each) => each.variable !== variable || each.expr === expr)
    );
  });
}
