/** What a browser has drawn of a space-time diagram. */
export interface Inspection {
  readonly flaws: readonly string[];
  /** Labels without white space, and the indices of the events that the ends touch, or -1. */
  readonly arrows: readonly { readonly label: string; readonly from: number; readonly to: number }[];
  /** Without white space. */
  readonly rows: readonly string[];
  /** The number of events that lie wholly beneath the next one. They are in no flaw. */
  readonly covered: number;
}

/** A plain copy of a `DOMRect`, whose getters are too slow for comparing all pairs. */
type Box = Pick<DOMRect, "left" | "right" | "top" | "bottom" | "width">;
type Point = Pick<DOMPoint, "x" | "y">;

/** Measures the boxes and paths of the diagram in an element. It runs in the browser, so it uses nothing outside. */
export function inspectDiagram(root: Element): Inspection {
  const flaws = new Set<string>();
  const all = <Found extends Element>(selector: string, within = root) => [...within.querySelectorAll<Found>(selector)];
  const boxOf = (element: Element | Range): Box => {
    const { left, right, top, bottom, width } = element.getBoundingClientRect();
    return { left, right, top, bottom, width };
  };
  const squeeze = (element: Element): string => (element.textContent ?? "").replace(/\s/g, "");
  const distance = ({ left, right, top, bottom }: Box, { x, y }: Point): number =>
    Math.max(left - x, x - right, top - y, y - bottom);
  const contains = (outer: Box, { left, right, top, bottom }: Box): boolean =>
    distance(outer, { x: left, y: top }) < 1 && distance(outer, { x: right, y: bottom }) < 1;

  const texts = all("text").map((element) => ({ element, box: boxOf(element) }));
  for (const { element, box } of texts) {
    const frames = [element.closest("svg"), element.parentElement?.querySelector(":scope > rect")];
    const isName = element.matches(".column [font-weight]");
    if (frames.slice(0, isName ? 1 : 2).some((frame) => frame && box.width > 0 && !contains(boxOf(frame), box)))
      flaws.add(`${squeeze(element)} is cut`);
  }

  const events = all(".event").map((element) => ({ element, box: boxOf(element) }));
  const grounds = all(".arrow rect, .column rect, .tag rect").map((element) => ({ element, box: boxOf(element) }));
  const visible = events.filter(({ box }, at) => {
    const next = events[at + 1]?.box;
    return !next || box.left < next.left || box.right > next.right || box.top < next.top || box.bottom > next.bottom;
  });
  // The upright boxes around slanted names overlap, although the names do not.
  const solids = [...visible, ...grounds, ...texts.filter(({ element }) => !element.matches(".slanted *"))];
  const isOwnText = (text: Element, other: Element): boolean =>
    text.matches("text") && !other.matches("text") && [other, other.parentElement].includes(text.parentElement);
  for (const [at, { element, box }] of solids.entries()) {
    for (const other of solids.slice(0, at)) {
      const wide = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
      const high = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
      if (wide > 0.5 && high > 1 && !isOwnText(element, other.element))
        flaws.add(`${element.outerHTML} overlaps ${other.element.outerHTML}`);
    }
  }

  const arrows = all(".arrow").map((arrow) => {
    const [path] = all<SVGPathElement>(".line", arrow);
    if (path === undefined) throw new Error("an arrow without a line");
    const [length, matrix, own] = [path.getTotalLength(), path.getScreenCTM() ?? undefined, boxOf(path)];
    const pointAt = (at: number): Point => {
      const { x, y } = DOMPoint.fromPoint(path.getPointAtLength(at)).matrixTransform(matrix);
      return { x, y };
    };
    const near = solids.filter(({ box }) => box.bottom > own.top && box.top < own.bottom);
    for (let at = 0; at < length; at += 5) {
      const point = pointAt(at);
      const hit = near.find(({ box }) => distance(box, point) < -0.5);
      if (hit) flaws.add(`the arrow ${squeeze(arrow)} runs through ${hit.element.outerHTML}`);
    }
    const [from = -1, to = -1] = [pointAt(0), pointAt(length)].map((end) =>
      events.findIndex(({ box }) => distance(box, end) < 4.5),
    );
    return { label: squeeze(arrow), from, to };
  });
  return {
    flaws: [...flaws],
    arrows,
    rows: all("g.row, .row > svg").map(squeeze),
    covered: events.length - visible.length,
  };
}
