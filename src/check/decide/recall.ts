import type { Decided } from "./decision.js";

/**
 * Marks a result that was decided earlier, and has come back as plain data: from a file, a thread or a user of the
 * library. test/project/borders.ts lists the files that may import this.
 */
export function recall<R>(result: R): Decided<R> {
  return result as Decided<R>;
}
