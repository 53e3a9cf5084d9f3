import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import {
  AccessWalk,
  type Facts,
  firstKeyOf,
  isRunningProcess,
  type StateAccess,
} from "../../../core/model/analysis/accesses.js";
import { isTemporary } from "../../../core/model/analysis/scopes.js";
import type { Block, Expr, Model, Process, Stepper } from "../../../core/model/ir.js";

/*
 * Decides which steps of two members of a process, or of two steppers, are independent. Two steps are independent if
 * neither changes whether the other is enabled, its branches or its errors, and if both orders lead to the same state
 * (P. Godefroid, Partial-Order Methods for the Verification of Concurrent Systems, LNCS 1032, 1996, section 3.3).
 *
 * The result may report a dependence that does not exist, never the opposite. The footprint of a step records for each
 * variable whether the step uses all of it, or only the element whose key is the running process. Two members of one
 * process have different keys, so they do not share these elements. Sends to an unordered channel without a bound are
 * independent, too.
 */

/** The step from a label of a process, an action, or the losses of a channel. */
export interface Step {
  readonly owner: number;
  readonly kind: "action" | "process" | "lose";
  readonly uses: ReadonlyMap<number, number>;
}

/** How a variable is used, as bits. */
export const use = { readsOwn: 1, reads: 2, writesOwn: 4, writes: 8, adds: 16 } as const;
export const OWN = use.readsOwn | use.writesOwn;
const WHOLE = use.reads | use.writes;
const CHANGES = use.writesOwn | use.writes | use.adds;

export function stepsOf(model: Model): readonly (readonly Step[])[] {
  return model.steppers.map((stepper, owner) => stepsOfStepper(model, stepper, owner));
}

function stepsOfStepper(model: Model, stepper: Stepper, owner: number): readonly Step[] {
  if (stepper.kind === "action") {
    const { parameters, body } = present(model.actions[stepper.action]);
    const sets = parameters.map(({ set }) => set);
    return [{ owner, kind: "action", uses: footprintOf(sets, body, model) }];
  }
  if (stepper.kind === "lose") {
    const { slot } = present(model.channels[stepper.channel]);
    return [{ owner, kind: "lose", uses: new Map([[slot, WHOLE]]) }];
  }
  const process = present(model.processes[stepper.process]);
  const labels = process.labels.slice(0, -1);
  return labels.map(({ body }) => ({ owner, kind: "process", uses: footprintOf([], body, model, process) }));
}

/** True if two steps are independent when different members of a process, or different steppers, take them. */
export function isIndependent(one: Step, other: Step): boolean {
  const hasDisjointKeys = one.kind === "process" && one.owner === other.owner;
  return [...one.uses].every(([slot, uses]) => isCompatible(uses, other.uses.get(slot) ?? 0, hasDisjointKeys));
}

/** True if the step never leaves the constraints. This holds if it changes nothing that they read. */
export function isInsideConstraints({ uses }: Step, model: Model): boolean {
  const constraints = model.constraints.map(({ predicate }) => predicate);
  return variablesReadBy(constraints, model).every((slot) => ((uses.get(slot) ?? 0) & CHANGES) === 0);
}

export function variablesReadBy(predicates: readonly Expr[], model: Model): readonly number[] {
  return [...footprintOf(predicates, [], model).keys()];
}

function isCompatible(one: number, other: number, hasDisjointKeys: boolean): boolean {
  if (one === 0 || other === 0 || ((one | other) & CHANGES) === 0) return true;
  if (hasDisjointKeys && ((one | other) & ~OWN) === 0) return true;
  return one === use.adds && other === use.adds;
}

function footprintOf(exprs: readonly Expr[], body: Block, model: Model, running?: Process): Step["uses"] {
  const uses = new Map<number, number>();
  const own = new Map<number, boolean>();
  if (running !== undefined) uses.set(running.pc, running.parameter === undefined ? WHOLE : OWN);
  if (running?.parameter !== undefined) own.set(running.parameter.number, true);
  const access = (each: StateAccess, facts: Facts<boolean>): void => {
    if (isTemporary(present(model.variables[each.slot]))) return;
    uses.set(each.slot, (uses.get(each.slot) ?? 0) | useOf(each, isRunningProcess(firstKeyOf(each), facts), model));
  };
  const walk = new AccessWalk(model, { access, factOf: isRunningProcess }, own);
  for (const expr of exprs) walk.visitExpr(expr);
  walk.visitBlock(body);
  return uses;
}

function useOf({ slot, mode }: StateAccess, isOwn: boolean, { channels }: Model): number {
  switch (mode) {
    case "read":
    case "enabled":
      return isOwn ? use.readsOwn : use.reads;
    // An assignment to a part reads the rest of the value.
    case "assign":
    case "receive":
      return isOwn ? OWN : WHOLE;
    case "send": {
      const { order, max } = present(channels.find((channel) => channel.slot === slot));
      return ORDERS[order].isSorted && max === undefined ? use.adds : WHOLE;
    }
  }
}
