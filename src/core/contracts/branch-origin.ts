/** Where a branch comes from, for the weights of a random walk. Both engines give the same 32-bit integers. */
export interface BranchOrigin {
  /** An index into `TransitionSystem.transitions`. */
  transition: number;
  /** The member of a process, or the position of an action's arguments. Actions over one set share these numbers. */
  actor: number;
  /** The sum of the indices that the branch has taken in each `either` or `\/`. Negative for a crash or a loss. */
  alternative: number;
  /** Only in a calm run: what the branch does with its first message. See `transferOf`, and `EmitTarget.atoms`. */
  transfer: number;
}

/** The code for `EmitTarget.atoms` hashes fair groups only if it finds a `transfer` other than 0. No hash is even. */
export const GROUPS_WANTED = 2;

/** A branch removes a message by a `receive`, receives it and leaves a copy, loses it, or does none of these. */
export const TRANSFER = { none: 0, delivery: 1, copy: 2, loss: 3 } as const;
export const TRANSFER_BITS = 3;
/** Distinguishes the transfer of any message from its bare kind. */
export const HAS_MESSAGE = 4;

/** Combines a kind of `TRANSFER` with the hash of a mailbox and a message. */
export function transferOf(kind: number, hash: number): number {
  return (hash << TRANSFER_BITS) | HAS_MESSAGE | kind;
}

export function kindOfTransfer(transfer: number): number {
  return transfer & (HAS_MESSAGE - 1);
}

export function messageOfTransfer(transfer: number): number {
  return transfer >> TRANSFER_BITS;
}

/** True if branches with this transfer are wanted. For a bare kind: true if some of that kind may be. */
export type TransferFilter = (transfer: number) => boolean;

/** Byte offsets in the memory of compiled code. */
export const originCells = { transition: 0, actor: 4, alternative: 8, transfer: 12 } as const;
export const ORIGIN_BYTES = 16;

/** What a crash or a loss adds to `alternative`. */
export const FAILURE = -(1 << 30);

/** @param member the position among the members of the process */
export function actorOfMember(process: number, member: number): number {
  return ((process + 1) << 16) ^ member;
}

/** True if the actor is a member of a process. An action with very many arguments has such actors too. */
export function isMember(actor: number): boolean {
  return actor >= actorOfMember(0, 0);
}
