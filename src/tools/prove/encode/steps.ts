import { present } from "../../../core/base/present.js";
import { type TransitionSource, transitionSources } from "../../../core/interpreter/semantics/successors.js";
import { isTemporary } from "../../../core/model/analysis/scopes.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Block, ExprNode, Stepper, StepReference } from "../../../core/model/ir.js";
import { hasFunction } from "../../../core/model/values/maps.js";
import { add, and, not, or, some, type Term, variablesOf } from "../terms/term.js";
import { equal, equalLists } from "./compare.js";
import { locate, refuse } from "./errors.js";
import { evaluate, isAt } from "./expressions.js";
import { conjunctsOf, forSomeChoice, given } from "./logic.js";
import { holds } from "./quantifiers.js";
import {
  bind,
  close,
  isFaultless,
  joinedFaults,
  joinedWitnesses,
  newScope,
  report,
  type Scope,
  under,
} from "./scope.js";
import type { Spec } from "./spec.js";
import { type Flow, firstState, lose, pick, pickAll, type RequiredArguments, runBlock } from "./statements.js";
import type { Branches, SymbolicStep, Unknown } from "./system.js";
import { asKind, isConstant, type SymbolicValue } from "./values.js";

export function newFlow(scope: Scope): Flow {
  return { ...scope, faults: [], witnesses: [], path: true, choices: [], ended: [], receipts: [] };
}

/** Joins a flow with those that have left it by `goto`. The sequences of the next state may exceed the room. */
export function branchesOf(last: Flow): Branches {
  const ends = [...last.ended, last];
  const witness = joinedWitnesses(present(last.witnesses));
  const faults = joinedFaults(last.faults, (condition) => and(witness.guard, condition));
  const unblocked = and(witness.guard, some(ends.map(({ guard }) => guard)));
  return {
    choices: [...last.choices, ...witness.unknowns],
    witness,
    receipts: last.receipts,
    guard: and(unblocked, isFaultless(joinedFaults(last.faults))),
    unblocked,
    next: { values: firstState(ends.map((value) => ({ guard: value.path, value }))) ?? last.state },
    faults,
  };
}

/** Blocks the branches that enter none of these named ones. */
function branchesThrough(paths: readonly string[], last: Flow): Branches {
  const branches = branchesOf(last);
  const enters = some(present(last.entered).map(({ guard, value }) => paths.includes(value) && guard));
  return { ...branches, guard: and(branches.guard, enters), unblocked: and(branches.unblocked, enters) };
}

/** Encodes the steps from a state, in structural order: all, or those of one reference, without a crash. */
export function stepsFrom(scope: Scope, only?: StepReference, required: RequiredArguments = []): SymbolicStep[] {
  const { model, universe } = scope.spec;
  const sources = universe.order.sortedBy([...transitionSources(model).entries()], ([, { stepper }]) => stepper);
  return sources.flatMap(([transition, source]) => {
    if (only !== undefined && !isReferenced(source.stepper, only)) return [];
    const { name, span } = source.transition;
    const wanted = only?.part?.labels.includes(source.label) ? undefined : only?.part?.branches;
    const start = (): Flow => ({ ...newFlow(scope), entered: wanted && [] });
    return locate(span, model.source, () =>
      runTransition(source, start, required, only !== undefined).map((flow) => {
        const branches = wanted === undefined ? branchesOf(flow) : branchesThrough(wanted, flow);
        const next = withOldTemporaries(branches.next, scope);
        return { ...branches, next, transition, name, member: flow.running?.member };
      }),
    );
  });
}

/** A step leaves its temporaries blank, as they were. The terms of their assignments would only burden the solver. */
function withOldTemporaries({ values }: Branches["next"], { spec, state }: Scope): Branches["next"] {
  return { values: spec.model.variables.map((each, slot) => present((isTemporary(each) ? state : values)[slot])) };
}

function isReferenced(stepper: Stepper, { kind, index }: StepReference): boolean {
  return stepper.kind === kind && (stepper.kind === "action" ? stepper.action : stepper.process) === index;
}

function runTransition(
  source: TransitionSource,
  start: () => Flow,
  required: RequiredArguments,
  omitsCrash: boolean,
): readonly Flow[] {
  const { stepper, label, transition } = source;
  const { spec } = start();
  const { model } = spec;
  switch (stepper.kind) {
    case "action": {
      const { parameters, body } = present(model.actions[stepper.action]);
      return [runBlock(body, pickAll(parameters, start(), required))];
    }
    case "process": {
      const members = spec.membersOf(stepper.process);
      const isListed = members !== undefined && required[0] === undefined && isConstant(members);
      const wanted = isListed ? members.members().map(({ value }) => value) : [required[0]];
      const { body } = present(model.processes[stepper.process]?.labels[label]);
      const block = omitsCrash ? withoutCrash(body) : body;
      return wanted.map((member) => runLabel(stepper.process, label, block, member, start()));
    }
    case "lose":
      return [lose(present(model.channels[stepper.channel]), transition.span, start())];
  }
}

function runLabel(process: number, label: number, body: Block, required: SymbolicValue | undefined, start: Flow): Flow {
  const { pc, parameter } = present(start.spec.model.processes[process]);
  const run = (flow: Flow, current: SymbolicValue, member?: SymbolicValue): Flow =>
    runBlock(body, { ...under(flow, isAt(current, [label])), running: { pc, member } });
  const all = present(start.state[pc]);
  if (parameter === undefined) return run(start, all);
  const [member, flow] = pick(present(start.spec.membersOf(process)), start, required);
  return run(bind(flow, parameter, member), asKind(all, "function").at(member), member);
}

type Values = readonly SymbolicValue[];
type Equality = (left: Values, right: Values) => Term;

/** True if a branch ends in these values. */
export function leadsTo({ choices, guard, next }: Branches, values: Values, areEqual: Equality = equalLists): Term {
  return guard !== false && forSomeChoice(choices, and(guard, areEqual(next.values, values)));
}

function hasPremises({ model }: Spec): boolean {
  return model.claims.some(({ premiseOf }) => premiseOf !== undefined);
}

/** Premises compare many states, so they do that in structural order. */
function equalityOfStates(spec: Spec): Equality {
  if (!hasPremises(spec)) return equalLists;
  const slots = spec.universe.order.positions(spec.model.variables);
  return (left, right) => and(...slots.map((slot) => equal(present(left[slot]), present(right[slot]))));
}

export function evaluateEnabled(expr: ExprNode<"enabled" | "taken">, scope: Scope): Term {
  const stepsIn = (outer: Scope): readonly SymbolicStep[] => {
    // The step would get an equal function, which may have other keys.
    if (expr.step.arguments.some((each) => each && hasFunction(each.type))) refuse("a function as this argument");
    const required = expr.step.arguments.map((argument) => argument && evaluate(argument, outer));
    return referencedSteps(expr, required, scope);
  };
  if (expr.kind === "taken") {
    const next = present(scope.next);
    const areEqual = equalityOfStates(scope.spec);
    const changes = not(areEqual(scope.state, next));
    return and(changes, some(stepsIn(under(scope, changes)).map((step) => leadsTo(step, next, areEqual))));
  }
  const steps = stepsIn(scope);
  // This also counts the faults of branches after the first that ends, which the interpreter does not reach.
  if (expr.strict)
    for (const { faults, choices } of steps) report(faults, scope, (each) => forSomeChoice(choices, each));
  const { moves, outcome } = expr;
  const { spec, state, bindings } = scope;
  const hasOutcome = ({ next }: Branches): Term =>
    outcome === undefined || holds(outcome, { ...newScope(spec, state), bindings, next: next.values });
  const isWanted = (step: SymbolicStep): Term =>
    step.guard !== false && and(step.guard, !moves || isMove(step, scope), hasOutcome(step));
  const isEnabled = () => some(steps.map((step) => hasBranch(step, isWanted(step))));
  return moves ? knownMoves.getOrInsertComputed(steps, isEnabled) : isEnabled();
}

const knownMoves = new WeakMap<readonly SymbolicStep[], Term>();
const knownSteps = new WeakMap<Spec, WeakMap<Scope["state"], Map<string, readonly SymbolicStep[]>>>();

/**
 * Each premise repeats the `enabled` of the lines before it, for each step. So calls can share their results, and have
 * to quantify over the choices.
 */
function referencedSteps(expr: ExprNode<"enabled" | "taken">, required: RequiredArguments, { spec, state }: Scope) {
  const { step } = expr;
  const encode = () => stepsFrom({ ...newScope(spec, state), ignoresFaults: true }, step, required);
  // The quantifier of a `taken` in the outcome would capture shared choices.
  const hasOutcome = expr.kind === "enabled" && expr.outcome !== undefined;
  if (!hasPremises(spec) || hasOutcome || required.some((each) => typeof each === "object")) return encode();
  const byState = knownSteps.getOrInsertComputed(spec, () => new WeakMap());
  const known = byState.getOrInsertComputed(state, () => new Map<string, readonly SymbolicStep[]>());
  return known.getOrInsertComputed(JSON.stringify([step.kind, step.index, step.part, required]), encode);
}

/**
 * True if some branch meets a condition that implies its guard. There each `min`, `max` and `the` has one value,
 * so `forall` can bind it. With `exists`, the solver would have to show that a finite set has a maximum.
 */
function hasBranch({ choices, witness }: Branches, condition: Term): Term {
  if (!witness?.unknowns.length || choices.some((each) => "parameters" in each))
    return forSomeChoice(choices, condition);
  const isWitness = (unknown: Unknown): boolean => witness.unknowns.includes(unknown);
  const parts = [...conjunctsOf(given(witness.guard, condition))];
  const dependent = parts.filter((part) => variablesOf([part]).some(isWitness));
  const others = parts.filter((part) => !dependent.includes(part));
  const free = choices.filter((each) => !isWitness(each));
  return forSomeChoice(free, and(...others, not(close(witness, not(and(...dependent))))));
}

/** True if an enabled step changes the state. The first two cases imply the third, and often save its quantifiers. */
function isMove(step: SymbolicStep, scope: Scope): Term {
  const areEqual = equalityOfStates(scope.spec);
  return or(leavesLabel(step, scope), usesUpMessage(step, scope), not(areEqual(scope.state, step.next.values)));
}

function leavesLabel({ transition, next, member }: SymbolicStep, { spec: { model } }: Scope): Term {
  const { stepper, label } = present(transitionSources(model)[transition]);
  if (stepper.kind !== "process") return false;
  const labels = present(next.values[present(model.processes[stepper.process]).pc]);
  return not(isAt(member === undefined ? labels : asKind(labels, "function").at(member), [label]));
}

function usesUpMessage({ guard, receipts = [], next }: SymbolicStep, { state }: Scope): Term {
  const usedUp = receipts.filter(({ copiesIn }) => copiesIn(next.values) === add(copiesIn(state), -1));
  return some(usedUp.map((receipt) => given(guard, receipt.guard)));
}
