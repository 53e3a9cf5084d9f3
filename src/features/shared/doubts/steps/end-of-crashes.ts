import type { ClaimResult, Trace, TraceStep } from "../../../../core/contracts/result.js";
import { recordAccesses } from "../../../../core/contracts/step-accesses.js";
import type { Model } from "../../../../core/language/model.js";
import { withCrashChanged } from "../../../../core/model/crashes.js";
import type { Action, Expr, Statement, Variable } from "../../../../core/model/ir.js";

/** The name of the added variable and action. No name of a spec has a blank. */
const ADDED = "may crash";

/**
 * Adds an action that turns all crashes off for ever. Each state then has a copy from which only paths without a crash
 * lead on. Removing `on crash` would not do: it also removes the states that follow a crash.
 */
export function withEndOfCrashes(original: Model) {
  const { span } = original.tree.spec.name;
  const node = { type: { kind: "bool" }, span } as const;
  const literal = (value: boolean): Expr => ({ kind: "literal", ...node, value });
  const slot = original.variables.length;
  const variable: Variable = { name: ADDED, doc: undefined, role: { kind: "variable" }, ...node };
  const initial = { kind: "value", value: literal(true) } as const;
  const guard: Statement = { kind: "when", span, condition: { kind: "variable", ...node, slot } };
  const body: Statement[] = [guard, { kind: "assign", span, slot, path: [], value: literal(false) }];
  const action: Action = { name: ADDED, doc: undefined, says: undefined, fairness: "none", parameters: [], body, span };
  const model: Model = {
    ...original,
    variables: [...original.variables, variable],
    initialisations: [...original.initialisations, { slot, initial, parameter: undefined, span }],
    actions: [...original.actions, action],
    steppers: [...original.steppers, { kind: "action", action: original.actions.length }],
    processes: original.processes.map((process) => withCrashChanged(process, (crash) => [guard, ...crash])),
  };
  return {
    model,
    restate: (claim: ClaimResult) => ({ ...claim, reason: undefined, trace: claim.trace && withoutAdded(claim.trace) }),
  };
}

function withoutAdded(trace: Trace): Trace {
  const own = trace.states.filter(({ step }) => step?.name !== ADDED);
  const states = own.map((state) => ({
    ...state,
    step: state.step && withoutAddedRead(state.step),
    values: state.values.slice(0, -1),
  }));
  return { ...trace, variables: trace.variables.slice(0, -1), states };
}

function withoutAddedRead({ effects = [], accesses = [], ...step }: TraceStep): TraceStep {
  const all = accesses.map((access, at) => [access, effects[at]] as const);
  return { ...step, ...recordAccesses(all.filter(([{ variable }]) => variable !== ADDED)) };
}
