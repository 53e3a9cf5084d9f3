import { present } from "../../../core/language/procedures/random/interpreter.js";
import type { Read, Values } from "../../../core/language/procedures/random/program.js";
import type { Arm, Claim, Operation } from "./objects.js";

/*
 * The definition of Herlihy and Wing (1990), by brute force. A history is linearizable if the object accepts some order
 * of all returned calls and any of the others, in which no call precedes one that returned before it began.
 */

export interface Call {
  /** The index of its stack. */
  readonly client: number;
  readonly operation: Operation;
  readonly arguments: Values;
  readonly steps: readonly number[];
  readonly status: "open" | "returned" | "pending" | "crashed";
  readonly result?: number | undefined;
}

export type Order = readonly { readonly call: Call; readonly arm: Arm; readonly result: number | undefined }[];

/** An arm gives the object a value outside its type. */
export class ArmError extends Error {}

export function precedes(a: Call, b: Call): boolean {
  return a.status === "returned" && present(a.steps.at(-1)) < present(b.steps[0]);
}

/** Lists the arms whose patterns match, each with the names that it can read. */
export function armsOf(call: Call, object: Values = {}): readonly { arm: Arm; read: Read }[] {
  return call.operation.arms.flatMap((arm) => {
    const names = arm.pattern ? arm.pattern.match(present(call.arguments.p)) : call.arguments;
    return names ? { arm, read: (name: string) => present(names[name] ?? object[name]) } : [];
  });
}

/** A returned call without a `result` can have any. */
export function ordersOf({ type }: Claim, history: readonly Call[]): readonly Order[] {
  const orders: Order[] = [];
  const extend = (order: Order, r: number, rest: readonly Call[]): void => {
    if (r > 2) throw new ArmError();
    if (rest.every(({ status }) => status !== "returned")) orders.push(order);
    for (const call of rest) {
      if (rest.some((other) => precedes(other, call))) continue;
      for (const { arm, read } of armsOf(call, { r })) {
        if (arm.when?.value(read) === false) continue;
        const result = arm.returns?.value(read);
        if (call.status === "returned" && call.result !== undefined && call.result !== result) continue;
        const others = rest.filter((other) => other !== call);
        extend([...order, { call, arm, result }], arm.becomes?.value(read) ?? r, others);
      }
    }
  };
  const initial = present(type.values[0]).value(() => 0);
  extend([], initial, history);
  return orders;
}
