import type { Story } from "./layout.js";

/** A piece of a lane. */
export interface Stretch {
  readonly top: number;
  readonly bottom: number;
}

/** A lane is missing for this far above the box of a crash. */
const GAP = 7;

/** Returns the gaps in a lane, each from a crash to the participant's next step. `boxes`: the place of each event. */
export function findBreaks({ causality: { events }, crashes = [] }: Story, column: number, boxes: readonly Stretch[]) {
  const own = [...events.keys()].filter((event) => events[event]?.column === column && !events[event].isLoss);
  return own.flatMap((event, at) => {
    const [crash, box, next] = [crashes[event], boxes[event], boxes[own[at + 1] ?? -1]];
    if (crash === undefined || box === undefined) return [];
    const restart = next?.top ?? (crash === "stops" ? Infinity : box.bottom + 2 * GAP);
    return [{ top: box.top - GAP, bottom: restart }];
  });
}

/** Returns what remains of a stretch. The gaps are ordered from top to bottom. */
export function withoutGaps({ top, bottom }: Stretch, gaps: readonly Stretch[]): readonly Stretch[] {
  return [top, ...gaps.map((gap) => gap.bottom)]
    .map((start, at) => ({ top: Math.max(top, start), bottom: Math.min(bottom, gaps[at]?.top ?? bottom) }))
    .filter((piece) => piece.top < piece.bottom);
}
