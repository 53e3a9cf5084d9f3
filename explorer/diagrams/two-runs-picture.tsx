import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { TwoStories } from "../../src/tools/pictures/two-runs-stories.js";
import { drawSideBySide, drawStacked } from "../../src/tools/pictures/two-runs-svg.js";
import { PALETTE } from "../palette.js";
import { StepTable } from "./side-by-side.jsx";
import { render } from "./space-time-shapes.jsx";

export { formatTwoRunsSvg } from "../../src/tools/pictures/two-runs-svg.js";

/** Below this width, the diagrams are stacked, and a table pairs their steps. */
const NARROW = 760;
/** The picture shrinks to fit with wide lanes. If that is not enough, it keeps its size and scrolls. */
const SCALES = [1, 0.9, 0.8, 0.7];

/** The space-time diagrams of two runs. Screen readers get the table of their steps. */
export function TwoDiagrams({ two }: { readonly two: TwoStories }) {
  const frame = useRef<HTMLElement>(null);
  const [[width, height], setSize] = useState<readonly [number, number]>([0, 0]);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => setSize([element.clientWidth, element.offsetHeight]));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const picture = useMemo(() => {
    if (width === 0) return null;
    const { drawing, scale } = drawToFit(two, width, height);
    const size = { width: Math.floor(scale * drawing.width), height: Math.floor(scale * drawing.height) };
    return (
      <svg viewBox={`0 0 ${drawing.width} ${drawing.height}`} {...size} aria-hidden="true">
        {drawing.shapes.map(render)}
      </svg>
    );
  }, [two, width, height]);
  return (
    <section ref={frame} class="two-diagrams" aria-label="Diagrams of both runs" tabindex={0}>
      {picture}
      <div class={width < NARROW ? undefined : "hidden"}>
        <StepTable runs={two.runs} titles={two.stories.map((_, side) => two.runs.titles[side]?.name)} />
      </div>
    </section>
  );
}

function drawToFit(two: TwoStories, width: number, height: number) {
  if (width < NARROW) return { drawing: drawStacked(two, width, PALETTE), scale: 1 };
  for (const scale of SCALES) {
    const room = { width: Math.floor(width / scale), height: height / scale };
    const drawing = drawSideBySide(two, room, PALETTE);
    if (drawing.form === "wide" && drawing.width <= room.width && drawing.height <= room.height)
      return { drawing, scale };
    if (drawing.height > 2 * room.height) break;
  }
  return { drawing: drawSideBySide(two, { width, height }, PALETTE), scale: 1 };
}
