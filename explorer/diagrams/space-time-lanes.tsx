import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Layout } from "../../src/tools/pictures/space-time/layout.js";
import { layoutUntil } from "../../src/tools/pictures/space-time/moment.js";
import { drawArrow, drawEvent, drawLanes } from "../../src/tools/pictures/space-time/shapes.js";
import { PALETTE } from "../palette.js";
import { isOnCausalPath, type Relation } from "./space-time-relations.js";
import { render } from "./space-time-shapes.jsx";

const MOTION_MS = 600;

interface LanesProps {
  readonly layout: Layout;
  /** By event; empty unless the user points at one. */
  readonly relations: readonly (Relation | undefined)[];
  /** The y down to which the run is drawn. Default: all of it. */
  readonly until: number | undefined;
}

/** The lanes of a diagram with their bands, events and arrows. */
export function Lanes({ layout, relations, until }: LanesProps) {
  const now = useDescent(until ?? Infinity);
  // Preact skips these elements while only the causal marks change.
  const drawn = useMemo(() => {
    const past = layoutUntil(layout, now);
    return {
      lanes: drawLanes(past, PALETTE).map(render),
      arrows: past.arrows.map((arrow) => render(drawArrow(arrow, PALETTE))),
      events: past.events.map((event) => render(drawEvent(event, PALETTE))),
    };
  }, [layout, now]);
  return (
    <svg class="lanes" width={layout.numbersX} height={layout.height} aria-hidden="true">
      {drawn.lanes}
      {layout.arrows.map((arrow, at) => (
        <g key={at} class={relations.length === 0 || isOnCausalPath(arrow, relations) ? undefined : "concurrent"}>
          {drawn.arrows[at]}
        </g>
      ))}
      {drawn.events.map((event, at) => (
        <g key={at} class={relations[at]}>
          {event}
        </g>
      ))}
    </svg>
  );
}

/** Returns a y that glides down to the target. It jumps if the target is above it, or the user prefers less motion. */
function useDescent(target: number): number {
  const [now, setNow] = useState(target);
  useLayoutEffect(() => {
    if (target <= now || target === Infinity || matchMedia("(prefers-reduced-motion: reduce)").matches)
      return setNow(target);
    const start = performance.now();
    let frame = requestAnimationFrame(function glide() {
      const left = Math.max(0, 1 - (performance.now() - start) / MOTION_MS);
      setNow(target - (target - now) * left ** 2);
      if (left > 0) frame = requestAnimationFrame(glide);
    });
    return () => cancelAnimationFrame(frame);
  }, [target]);
  return now;
}
