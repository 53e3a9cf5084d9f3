import { originCells, TRANSFER_BITS, transferOf } from "../../../core/contracts/branch-origin.js";
import type { Channel } from "../../../core/model/ir.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { pushHash, writeMix } from "../symmetry/signatures.js";
import type { Place } from "../values/places.js";
import type { Branch } from "./branches.js";

/* The code of a walk keeps the `BranchOrigin` of the current branch in memory. Other code has none of this. */

export function setOrigin(actor: number, alternative: number, { code, context: { host } }: FunctionContext): void {
  if (host.origin === undefined) return;
  code.i32(host.origin).i32(actor).memory("i32.store", originCells.actor);
  code.i32(host.origin).i32(alternative).memory("i32.store", originCells.alternative);
  code.i32(host.origin).i32(0).memory("i32.store", originCells.transfer);
}

export function addToOrigin(cell: keyof typeof originCells, amount: number, { code, context }: FunctionContext): void {
  if (context.host.origin === undefined || amount === 0) return;
  code.addAt(context.host.origin + originCells[cell], amount);
}

/** Returns undefined unless the branch is emitted in a calm run. */
function transfersOf({ context: { host } }: FunctionContext, { transition }: Pick<Branch, "transition">) {
  const { origin, isWanted } = host;
  if (origin === undefined || isWanted === undefined || transition === undefined) return undefined;
  return { cell: origin + originCells.transfer, isWanted };
}

/** Writes an alternative of a choice. The next one begins with the same transfer. */
export function restoringTransfer(f: FunctionContext, branch: Pick<Branch, "transition">, write: () => void): void {
  const transfers = transfersOf(f, branch);
  if (transfers === undefined) {
    write();
    return;
  }
  const { code } = f;
  const before = code.local("i32");
  code.i32(transfers.cell).memory("i32.load").set(before);
  write();
  code.i32(transfers.cell).get(before).memory("i32.store").release(before);
}

/** Returns 0 from the function if no branch with this kind of transfer is wanted. */
export function returnUnlessWanted(kind: number, f: FunctionContext, branch: Pick<Branch, "transition">): void {
  const transfers = transfersOf(f, branch);
  if (transfers === undefined) return;
  f.code.i32(kind).call(transfers.isWanted).op("i32.eqz").returnIf(0);
}

interface Transfer {
  readonly kind: number;
  readonly channel: Channel;
  /** The index of the mailbox, if the channel has several. */
  readonly index: Local | number | undefined;
  readonly message: Place;
}

/** Sets the first transfer of a branch, and ends the branch if that is not wanted. */
export function setTransfer({ kind, channel, index, message }: Transfer, f: FunctionContext, branch: Branch): void {
  const transfers = transfersOf(f, branch);
  if (transfers === undefined) return;
  const { code } = f;
  const { cell, isWanted } = transfers;
  code.i32(cell).memory("i32.load").op("i32.eqz");
  code.if("none", () => {
    code
      .i32(cell)
      .i32(channel.slot)
      .push(index ?? 0);
    writeMix(f);
    f.scoped(() => pushHash(message, f));
    writeMix(f);
    code.i32(TRANSFER_BITS).op("i32.shl").i32(transferOf(kind, 0)).op("i32.or").memory("i32.store");
    code.i32(cell).memory("i32.load").call(isWanted).op("i32.eqz").brIf(branch.next);
  });
}
