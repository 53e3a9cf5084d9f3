import { originCells } from "../../../engine/branch-origin.js";
import type { FunctionContext } from "../context/function-context.js";

/* The code of a walk keeps the `BranchOrigin` of the current branch in memory. Other code has none of this. */

export function setOrigin(actor: number, alternative: number, { code, context: { host } }: FunctionContext): void {
  if (host.origin === undefined) return;
  code.i32(host.origin).i32(actor).memory("i32.store", originCells.actor);
  code.i32(host.origin).i32(alternative).memory("i32.store", originCells.alternative);
}

export function addToOrigin(cell: keyof typeof originCells, amount: number, { code, context }: FunctionContext): void {
  if (context.host.origin === undefined || amount === 0) return;
  const address = context.host.origin + originCells[cell];
  code.i32(address).i32(address).memory("i32.load").i32(amount).op("i32.add").memory("i32.store");
}
