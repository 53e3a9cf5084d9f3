/*
 * States the claims of features/doubts/busy-waits/steps/busy-waits.ts for PlusCal. A stalled state has a process in a
 * loop.
 */

import { present } from "../../../../core/base/present.js";
import { buildersAt } from "../../../../tla/builders.js";
import type { Declaration, Expr, Spec } from "../../../../tla/core.js";
import { type ControlFlow, controlFlowOf, type LabelledAction } from "../../../../tla/reduce/control-flow.js";
import { variablesIn } from "../../../../tla/reduce/patterns.js";
import type { WaitLoop } from "../variant.js";
import { assignmentsOf, unsharedGlobalsOf } from "./loop-kinds.js";
import { type Edge, edgesOf, type Loop, loopsOf, maySpin, sharedVariablesOf, withCallees } from "./wait-loops.js";

/** In the order of their searches. */
export const BUSY_WAIT_GOALS = ["waits", "counts", "main loops", "exits"] as const;
type BusyWaitGoal = (typeof BUSY_WAIT_GOALS)[number];

/** Returns a function that replaces the claims by the goal of a state that is not stalled, if a loop can spin. */
export function busyWaitGoalsOf(spec: Spec): (goal: BusyWaitGoal) => { spec: Spec; loops: WaitLoop[] } | undefined {
  const flow = controlFlowOf(spec);
  if (flow === undefined) return () => undefined;
  const edges = edgesOf(flow, spec);
  const shared = sharedVariablesOf(edges, spec);
  const loops = loopsOf(edges, shared, spec);
  const work = loops.filter(({ whole }) => whole.counts && !whole.isOpenedByCount && !whole.isOpenedByOther);
  const waits = loops.filter((loop) => !work.includes(loop) && loop.idle.length > 0);
  const describeAll = (chosen: readonly Loop[]) => chosen.map((each) => describe(each, edges, spec));
  const spinning = (chosen: readonly Loop[], watched: readonly Declaration[]) => {
    const isWork = (edge: Edge, loop: Loop): boolean =>
      work.some((each) => isWithin(each, loop) && each.body.includes(edge));
    const idle = [...new Set(chosen.flatMap((loop) => loop.idle.filter((edge) => !isWork(edge, loop))))];
    if (!maySpin(idle, edges, watched)) return undefined;
    return { spec: withGoal(spec, flow, edges, idle, { watched }), loops: describeAll(chosen) };
  };
  return (goal) => {
    if (goal === "waits" || goal === "main loops")
      return spinning(
        waits.filter(({ mayIdle }) => mayIdle === (goal === "main loops")),
        shared,
      );
    if (goal === "counts") {
      const chosen = waits.filter(({ mayIdle, whole }) => !mayIdle && whole.isOpenedByOther);
      const ignored = chosen.length > 0 ? unsharedGlobalsOf(shared, edges, flow, spec) : [];
      return ignored.length > 0
        ? spinning(
            chosen,
            shared.filter((each) => !ignored.includes(each)),
          )
        : undefined;
    }
    const changing = loops.filter((loop) => !work.includes(loop) && keepsChanging(loop, shared));
    const exits = changing.filter((loop, at) => !changing.slice(at + 1).some((each) => isWithin(loop, each)));
    if (exits.length === 0) return undefined;
    const bodies = exits.flatMap(({ body }) => body);
    return { spec: withGoal(spec, flow, edges, bodies, { exits }), loops: describeAll(exits) };
  };
}

function isWithin(inner: Loop, outer: Loop): boolean {
  return inner.body.every((edge) => outer.body.includes(edge));
}

/** True if a loop that waits for another process can go round for ever with a count or a shared write. */
function keepsChanging({ kind, idle }: Loop, shared: readonly Declaration[]): boolean {
  const writes = kind.rounds
    .flatMap(assignmentsOf)
    .filter(({ variable }) => shared.includes(variable) && variable.name !== "pc");
  const isChange = ({ variable, value, expr }: (typeof writes)[number]): boolean =>
    variablesIn([value]).length > 0 || writes.some((each) => each.variable === variable && each.expr !== expr);
  return kind.isOpenedByOther && (idle.length > 0 || !kind.isOpenedByCount) && (kind.counts || writes.some(isChange));
}

function describe({ head: { action, routine }, body }: Loop, edges: readonly Edge[], { source }: Spec): WaitLoop {
  const stays = body.filter(({ to }) => body.some(({ from }) => from === to));
  const steps = [...new Set(withCallees(stays, edges).map((edge) => edge.action.label))];
  const textOf = ({ span }: Expr): string => source.slice(span).replace(/\s+/g, " ");
  const pc = `pc[${action.members ? "self" : textOf(present(action.key))}]`;
  const labels = `{${steps.map((label) => `"${label}"`).join(", ")}}`;
  const each = action.members ? `\\A self \\in ${textOf(action.members)} : ` : "";
  const name = `Leaves_${action.label}`;
  const text = `${name} == ${each}(${pc} \\in ${labels}) ~> (${pc} \\notin ${labels})`;
  return { process: routine.name, label: action.label, span: action.definition.span, steps, property: { name, text } };
}

/** @param progress a step ends a stall if it changes a watched variable, or leaves one of the loops */
function withGoal(
  spec: Spec,
  flow: ControlFlow,
  edges: readonly Edge[],
  waits: readonly Edge[],
  { watched = [], exits }: { readonly watched?: readonly Declaration[]; readonly exits?: readonly Loop[] },
): Spec {
  const { span } = flow.next;
  const { parameter, use, text, and, or, tuple, entry, unary, binary } = buildersAt(span);
  const exists = (set: Expr, bodyOf: (element: Expr) => Expr): Expr => {
    const name = parameter("each");
    return { kind: "exists", binders: [{ names: [name], isTuple: false, set }], body: bodyOf(use(name)), span };
  };
  const actionsOf = (all: readonly Edge[]): LabelledAction[] => [...new Set(all.map(({ action }) => action))];
  const isEnabled = ({ definition }: LabelledAction, self: Expr): Expr =>
    unary("enabled", use(definition, ...definition.parameters.map(() => self)));
  const isAt = ({ label }: LabelledAction, self: Expr): Expr => binary(entry(use(flow.pc), self), "equal", text(label));
  const runsInCall = (call: Edge, self: Expr): Expr => {
    const stack = entry(use(present(spec.names.get("stack"))), self);
    const hasFrame = exists(unary("domain", stack), (index) =>
      binary(entry(entry(stack, index), text("pc")), "equal", text(present(call.returnLabel))),
    );
    const steps = actionsOf(withCallees([call], edges)).map((action) => isEnabled(action, self));
    return and([hasFrame, or(steps)]);
  };
  const spins = actionsOf(waits).map((action) => {
    const calls = waits.filter((edge) => edge.action === action && edge.returnLabel !== undefined);
    // A loop that waits at a full queue now and then has not ended.
    const isRunning = exits ? isAt : isEnabled;
    const runs = (self: Expr): Expr => or([isRunning(action, self), ...calls.map((call) => runsInCall(call, self))]);
    return action.members ? exists(action.members, runs) : runs(present(action.key));
  });
  const subscript = tuple(watched.map((variable) => use(variable)));
  const mayChange = unary("enabled", { kind: "angle", action: flow.next, subscript, span });
  const mayLeave = ({ body }: Loop): Expr[] => {
    const stays = ({ to }: Edge): boolean => body.some(({ from }) => from === to);
    const inside: Expr = { kind: "set", items: body.filter(stays).map(({ destination }) => destination), span };
    return actionsOf(body.filter((edge) => !stays(edge))).map(({ definition, members, key }) => {
      const leaves = (self: Expr): Expr => {
        const left = entry(unary("prime", use(flow.pc)), self);
        const step = use(definition, ...definition.parameters.map(() => self));
        return unary("enabled", and([step, binary(left, "notIn", inside)]));
      };
      return members ? exists(members, leaves) : leaves(present(key));
    });
  };
  const expr = or([unary("not", or(spins)), ...(exits?.flatMap(mayLeave) ?? [mayChange])]);
  const goal = { name: "not stalled", expr, doc: undefined, span };
  return { ...spec, invariants: [], properties: [], postconditions: [], possible: [], goal };
}
