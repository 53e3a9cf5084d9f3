import type { Action, Binder, Block, Expr, FairnessGroup, Label, Model, Process, StepReference } from "./ir.js";
import { BOOL, patternOf } from "./terms.js";
import { statementsIn } from "./visit.js";

/** Returns the actions, and then the labels of each process. */
export function allSteps({ actions, processes }: Model): readonly (Action | Label)[] {
  return [...actions, ...processes.flatMap(({ labels }) => labels)];
}

/** Returns the statements of all steps at any depth, without those of `init`. */
export function allStatements(model: Model): Block {
  return allSteps(model).flatMap(({ body }) => statementsIn(body));
}

/** Changes the body of each step, in the order of `allSteps`. An action has no `label`. */
export function withBodies<M extends Model>(model: M, change: (body: Block, label?: number) => Block): M {
  const actions = model.actions.map((action) => ({ ...action, body: change(action.body) }));
  const processes = model.processes.map((process) => ({
    ...process,
    labels: process.labels.map((label, at) => ({ ...label, body: change(label.body, at) })),
  }));
  return { ...model, actions, processes };
}

/** Returns the parameter of a process in the form of those of an action. */
export function memberBinders({ parameter, set }: Pick<Process, "parameter" | "set">): readonly Binder[] {
  return parameter && set ? [{ patterns: [patternOf(parameter)], set }] : [];
}

/** Returns the `fairness` declarations that name an action or a process. */
export function fairGroupsOf(kind: StepReference["kind"], index: number, model: Model): readonly FairnessGroup[] {
  return model.fairness.filter(({ group }) => group.some((step) => step.kind === kind && step.index === index));
}

/** Quantifies over the members of a process. For a single process, returns the body. */
export function overMembers(quantifier: "forall" | "exists", process: Process, body: Expr): Expr {
  const binders = memberBinders(process);
  if (binders.length === 0) return body;
  return { kind: "quantifier", type: BOOL, span: body.span, quantifier, binders, body, site: undefined };
}

/** Returns the sets, arguments and conditions of the `fairness` declarations. */
export function fairnessExprsOf({ fairness }: Model): readonly Expr[] {
  return fairness
    .flatMap(({ binders, group, condition }) => [
      ...binders.map(({ set }) => set),
      ...group.flatMap((step) => step.arguments),
      condition,
    ])
    .filter((expr) => expr !== undefined);
}
