import { cutOut } from "../geometry.js";
import type { Layout } from "./layout.js";

/** Returns what has happened down to this y. An arrow that is under way ends there, so it grows as y does. */
export function layoutUntil(layout: Layout, y: number): Layout {
  if (y >= layout.height) return layout;
  const future = { x: 0, y: y + layout.height, width: 4 * layout.width, height: 2 * layout.height };
  return {
    ...layout,
    events: layout.events.filter(({ box }) => box.y <= y),
    tags: layout.tags.filter(({ box }) => box.y <= y),
    bands: layout.bands.filter(({ top }) => top < y).map((band) => ({ ...band, bottom: Math.min(band.bottom, y) })),
    arrows: layout.arrows.map((arrow) => {
      const { box, text } = arrow.label;
      const pieces = arrow.pieces.flatMap((piece) => cutOut(piece, future));
      const isReached = pieces.length > 1 || box.y <= y;
      return {
        ...arrow,
        pieces,
        label: isReached ? arrow.label : { box: { ...box, width: 0 }, text: { ...text, lines: [] } },
      };
    }),
    loop: undefined,
  };
}
