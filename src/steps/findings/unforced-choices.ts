import { present } from "../../base/present.js";
import { componentsOf } from "../../engine/types.js";
import type { Action, Binder, Expr, FairnessGroup, Process, StepReference } from "../../typed/ir/ir.js";
import { hasPart } from "../../typed/ir/visit.js";
import { fairChoicesOf } from "../../typed/program/fair-choices.js";
import type { Model } from "../model.js";

/**
 * Returns a model with the same states and steps, and weaker fairness. A step counts for a group only if its process or
 * action instance could not stutter instead, within the part that the group names. A busy wait has no such choice.
 */
export function withoutForcedBranches(model: Model): Model {
  const choices = fairChoicesOf(model);
  const node = { type: { kind: "bool" }, span: model.tree.spec.name.span } as const;
  let { bindings } = model;

  const hasChoice = (step: StepReference): boolean => {
    const stepper = stepperOf(step, model);
    return ("labels" in stepper ? stepper.labels : [stepper]).some(({ body }) => choices.has(body));
  };

  /** Returns `exists p in S: taken A(p) and not stutters A(p)`, with one quantifier for each missing argument. */
  const isWithoutAlternative = (step: StepReference, values: readonly Expr[] = []): Expr => {
    const parameter = parametersOf(stepperOf(step, model))[values.length];
    if (parameter === undefined) {
      const instance = { ...step, arguments: values };
      const operand: Expr = { kind: "enabled", ...node, step: instance, stutters: true };
      const left: Expr = { kind: "taken", ...node, step: instance };
      return { kind: "and", ...node, left, right: { kind: "not", ...node, operand } };
    }
    const { pattern, set } = parameter;
    const binding = { number: bindings++, name: "", type: present(componentsOf(set.type)[0]) };
    const value: Expr = { kind: "binding", ...node, type: binding.type, binding };
    // The sets of later parameters may use the names of this one.
    const rest: Expr = { kind: "let", ...node, pattern, value, body: isWithoutAlternative(step, [...values, value]) };
    const given = step.arguments[values.length];
    const isGiven: Expr | undefined = given && { kind: "equal", ...node, negated: false, left: value, right: given };
    const body: Expr = isGiven ? { kind: "and", ...node, left: isGiven, right: rest } : rest;
    const binders: Binder[] = [{ patterns: [{ kind: "binding", binding }], set }];
    return { kind: "quantifier", ...node, quantifier: "exists", binders, body, site: undefined };
  };

  const weakenOwn = <T extends Action | Process>(kind: StepReference["kind"], all: readonly T[]): T[] =>
    all.map((each, index) => {
      const step = { kind, index, arguments: [] };
      return each.fairness !== "none" && hasChoice(step) ? { ...each, fairWhen: isWithoutAlternative(step) } : each;
    });

  const weaken = (declared: FairnessGroup): FairnessGroup => {
    const { group, writtenCondition: right } = declared;
    if (!group.some(hasChoice) || namesOutcome(declared, model)) return declared;
    const left = group
      .map((step): Expr => (hasChoice(step) ? isWithoutAlternative(step) : { kind: "taken", ...node, step }))
      .reduce((one, other) => ({ kind: "or", ...node, left: one, right: other }));
    return { ...declared, condition: right ? { kind: "and", ...node, left, right } : left };
  };

  const actions = weakenOwn("action", model.actions);
  const processes = weakenOwn("process", model.processes);
  const fairness = model.fairness.map(weaken);
  return { ...model, actions, processes, fairness, bindings };
}

function stepperOf({ kind, index }: StepReference, { actions, processes }: Model): Action | Process {
  return present(kind === "action" ? actions[index] : processes[index]);
}

function parametersOf(stepper: Action | Process) {
  if ("labels" in stepper) return stepper.set ? [{ pattern: { kind: "wildcard" } as const, set: stepper.set }] : [];
  return stepper.parameters.flatMap(({ patterns, set }) => patterns.map((pattern) => ({ pattern, set })));
}

/** True if the declaration itself says which change it forces. */
function namesOutcome({ writtenCondition }: FairnessGroup, { definitions }: Model): boolean {
  const isOfStep = ({ kind }: Expr): boolean => kind === "prime" || kind === "taken";
  return writtenCondition !== undefined && hasPart(writtenCondition, definitions, isOfStep);
}
