/* A state of PlusCal is *stalled* if a process runs in a wait loop, and no step changes a shared variable. */
import { present } from "../../base/present.js";
import type { Expr, Name, Parameter, Spec, UnaryOperator } from "../core.js";
import { controlFlowOf, type LabelledAction } from "./control-flow.js";
import { type Edge, edgesOf, maySpin, sharedVariablesOf, waitEdgesOf, withCallees } from "./wait-loops.js";

/** Replaces the claims by the goal of a state that is not stalled. Returns undefined if no wait loop can spin. */
export function withBusyWaitGoal(spec: Spec, mayIdle: boolean): Spec | undefined {
  const flow = controlFlowOf(spec);
  if (flow === undefined) return undefined;
  const edges = edgesOf(flow, spec);
  const shared = sharedVariablesOf(edges, spec);
  const waits = waitEdgesOf(edges, shared, mayIdle);
  if (!maySpin(waits, edges, shared)) return undefined;

  const { span } = flow.next;
  const use = (target: Name, ...args: Expr[]): Expr => ({ kind: "call", target, args, span });
  const text = (value: string): Expr => ({ kind: "string", value, span });
  const entry = (whole: Expr, key: Expr): Expr => ({ kind: "apply", function: whole, key, span });
  const unary = (operator: UnaryOperator, operand: Expr): Expr => ({ kind: "unary", operator, operand, span });
  const some = (items: readonly Expr[]): Expr => ({ kind: "or", items, span });
  const exists = (set: Expr, bodyOf: (element: Expr) => Expr): Expr => {
    const name: Parameter = { kind: "parameter", name: "each", arity: 0, span };
    return { kind: "exists", binders: [{ names: [name], isTuple: false, set }], body: bodyOf(use(name)), span };
  };
  const actionsOf = (all: readonly Edge[]): LabelledAction[] => [...new Set(all.map(({ action }) => action))];
  const isEnabled = ({ definition }: LabelledAction, self: Expr): Expr =>
    unary("enabled", use(definition, ...definition.parameters.map(() => self)));
  const runsInCall = (call: Edge, self: Expr): Expr => {
    const stack = entry(use(present(spec.names.get("stack"))), self);
    const hasFrame = exists(unary("domain", stack), (index) => {
      const left = entry(entry(stack, index), text("pc"));
      return { kind: "binary", operator: "equal", left, right: text(present(call.returnLabel)), span };
    });
    const steps = actionsOf(withCallees([call], edges)).map((action) => isEnabled(action, self));
    return { kind: "and", items: [hasFrame, some(steps)], span };
  };
  const spins = actionsOf(waits).map((action) => {
    const calls = waits.filter((edge) => edge.action === action && edge.returnLabel !== undefined);
    const runs = (self: Expr): Expr => some([isEnabled(action, self), ...calls.map((call) => runsInCall(call, self))]);
    return action.members ? exists(action.members, runs) : runs(present(action.key));
  });
  const subscript: Expr = { kind: "tuple", items: shared.map((variable) => use(variable)), span };
  const mayChange = unary("enabled", { kind: "angle", action: flow.next, subscript, span });
  const expr = some([unary("not", some(spins)), mayChange]);
  const goal = { name: "not stalled", expr, doc: undefined, span };
  return { ...spec, invariants: [], properties: [], postconditions: [], possible: [], goal };
}
