/** Where a branch comes from, for the weights of a random walk. Both engines give the same 32-bit integers. */
export interface BranchOrigin {
  /** An index into `TransitionSystem.transitions`. */
  transition: number;
  /** The member of a process, or the position of an action's arguments. Actions over one set share these numbers. */
  actor: number;
  /** The sum of the indices that the branch has taken in each `either` or `\/`. Negative for a crash or a loss. */
  alternative: number;
}

/** Byte offsets in the memory of compiled code. */
export const originCells = { transition: 0, actor: 4, alternative: 8 } as const;
export const ORIGIN_BYTES = 12;

/** What a crash or a loss adds to `alternative`. */
export const FAILURE = -(1 << 30);

/** @param member the position among the members of the process */
export function actorOfMember(process: number, member: number): number {
  return ((process + 1) << 16) ^ member;
}
