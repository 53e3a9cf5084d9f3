/*
 * Shortens a failing walk by delta debugging (Zeller and Hildebrandt, 2002). A trial leaves some moves out. The caller
 * makes the others where they are enabled, and adopts the result if it is shorter and fails in the same way.
 */

export interface Trial<Move> {
  /** The number of moves at the start that stay, and need no replay. */
  readonly kept: number;
  readonly rest: readonly Move[];
}

const SMALL_BLOCK = 6;

/**
 * Leaves out all moves of an actor, and then ever smaller blocks of moves.
 *
 * @param walk the caller replaces its moves after a successful trial
 * @param isThorough true to try each small size, because halving can miss the length of a cycle
 */
export function* trialsOf<Move extends { readonly actor: unknown }>(
  walk: { readonly moves: readonly Move[] },
  isThorough = true,
): Generator<Trial<Move>> {
  for (const actor of new Set(walk.moves.map((move) => move.actor))) {
    const kept = walk.moves.findIndex((move) => move.actor === actor);
    if (kept >= 0) yield { kept, rest: walk.moves.slice(kept).filter((move) => move.actor !== actor) };
  }
  for (let size = walk.moves.length >> 1; size > 0; size = isThorough && size <= SMALL_BLOCK ? size - 1 : size >> 1) {
    for (let at = 0; at < walk.moves.length;) {
      const { moves } = walk;
      yield { kept: at, rest: moves.slice(at + size) };
      if (walk.moves === moves) at += size;
    }
  }
}
