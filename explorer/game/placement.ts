/** Pixels between a list and its button, or the edge of the window. */
const GAP = 6;
/** With fewer pixels above and below its button, a list that does not fit covers the button. With more, it scrolls. */
const MIN_HEIGHT = 240;
/** The places of a badge on the border of its card, best first. game.css has their positions. */
const CORNERS = ["bottom right", "top right", "bottom left", "top left", "above", "below"];

/** Puts a list below its button, or else above it, and always inside the window. */
export function placeBeside(list: HTMLElement, { top, bottom, left, width }: DOMRect): void {
  const within = (wish: number, room: number): string => `${Math.max(GAP, Math.min(wish, room - GAP))}px`;
  const [roomAbove, roomBelow] = [top - 2 * GAP, innerHeight - bottom - 2 * GAP];
  const room = Math.max(roomAbove, roomBelow);
  if (list.offsetHeight > room && room >= MIN_HEIGHT) list.style.maxHeight = `${Math.floor(room)}px`;
  const { offsetWidth, offsetHeight } = list;
  const isAbove = offsetHeight > roomBelow && offsetHeight <= roomAbove;
  list.style.left = within(left + (width - offsetWidth) / 2, innerWidth - offsetWidth);
  list.style.top = within(isAbove ? top - GAP - offsetHeight : bottom + GAP, innerHeight - offsetHeight);
}

/** Moves the badge of a card to the first place where it covers no text and no message, or else the least. */
export function placeBadge(card: HTMLElement): void {
  const [badge, picture] = [card.querySelector("span"), card.closest(".picture")];
  if (badge === null || picture === null) return;
  // A message may still glide. Its button already lies where it will.
  const obstacles = [...picture.querySelectorAll("svg text:not(.message *), .target:not(.card)")];
  const boxes = obstacles.map((each) => each.getBoundingClientRect());
  const costs = CORNERS.map((corner) => {
    badge.dataset.corner = corner;
    const own = badge.getBoundingClientRect();
    const outside = overlapOf(own, own) - overlapOf(own, picture.getBoundingClientRect());
    return Math.round(boxes.reduce((sum, box) => sum + overlapOf(own, box), outside));
  });
  badge.dataset.corner = CORNERS[costs.indexOf(Math.min(...costs))];
}

/** In square pixels. */
function overlapOf(one: DOMRect, other: DOMRect): number {
  const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return Math.max(0, width) * Math.max(0, height);
}
