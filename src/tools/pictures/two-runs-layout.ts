import { present } from "../../core/base/present.js";
import type { RunRow } from "../stepping/two-runs.js";
import { type Form, type Layout, layOut, type Story } from "./space-time/layout.js";
import type { Extent, Row } from "./space-time/parts.js";

/*
 * Aligns the rows of two space-time diagrams. Each shared row takes the larger extents of its two steps. Higher rows
 * move the arrows, whose labels may need more room, so the diagrams are laid out again until no row grows.
 */

const MAX_ROUNDS = 6;
/** Spare room stretches the rows by at most this factor. */
const MAX_STRETCH = 2;

export interface AlignedRuns {
  readonly layouts: readonly Layout[];
  /** One for each row of the comparison, below the headers. */
  readonly rows: readonly Row[];
}

/**
 * @param least for each row, the extents of what is drawn beside the diagrams
 * @param room the size of one diagram with its header
 */
export function alignRuns(
  stories: readonly Story[],
  pairs: readonly RunRow[],
  least: readonly Extent[],
  room: { readonly width: number; readonly height: number },
): AlignedRuns {
  const shared = least.map((extent) => ({ ...extent }));
  const heightOf = (): number => shared.reduce((sum, { above, below }) => sum + above + below, 0);
  const form = stories.every((story) => layOut(story, { width: room.width }).form === "wide") ? "wide" : "narrow";
  const layOutAll = () =>
    stories.map((story, side) =>
      layOutRun(
        story,
        pairs.map(({ cells }) => cells[side]?.state),
        shared,
        room.width,
        form,
      ),
    );
  let layouts = layOutAll();
  const free = room.height - Math.max(...layouts.map(({ headerHeight }) => headerHeight));
  const stretch = Math.max(1, Math.min(MAX_STRETCH, free / heightOf()));
  for (const extent of shared) {
    extent.above = Math.floor(stretch * extent.above);
    if (extent !== shared.at(-1)) extent.below = Math.floor(stretch * extent.below);
  }
  for (let round = 0, height = 0; round < MAX_ROUNDS && height < heightOf(); round++) {
    height = heightOf();
    layouts = layOutAll();
  }
  let bottom = 0;
  const rows = shared.map(({ above, below }) => {
    bottom += above + below;
    return { top: bottom - below - above, y: bottom - below, bottom };
  });
  return { layouts, rows };
}

/** Lays a run out in the shared rows, and enlarges those that are too low. `states`: its state in each, if any. */
function layOutRun(
  story: Story,
  states: readonly (number | undefined)[],
  shared: readonly Extent[],
  width: number,
  form: Form,
): Layout {
  const rows: Extent[] = [];
  let last = 0;
  let skipped = 0;
  for (const [at, state] of states.entries()) {
    const { above, below } = present(shared[at]);
    if (state === undefined) skipped += above + below;
    else {
      rows[state] = { above, below };
      present(rows[last]).below += skipped;
      [last, skipped] = [state, 0];
    }
  }
  const layout = layOut(story, { width, rows }, form);
  for (const [at, state = -1] of states.entries()) {
    const [row, given, extent] = [layout.rows[state], rows[state], present(shared[at])];
    if (row === undefined || given === undefined) continue;
    extent.above += Math.max(0, row.y - row.top - given.above);
    extent.below += Math.max(0, row.bottom - row.y - given.below);
  }
  return layout;
}
