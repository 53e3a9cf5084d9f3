import { useLayoutEffect, useRef } from "preact/hooks";
import { type Pane, resize, sizeOf } from "../panels.js";

/** Bounds of a pane's size, and its change by one key, in percent. */
const [MIN, MAX, STEP] = [10, 85, 3];

const names: Readonly<Record<Pane, string>> = {
  source: "Width of the source",
  state: "Height of the state",
  side: "Width of the state",
  next: "Height of the next steps",
};

/** The line that resizes a pane, by pointer or arrow keys. It follows the source, and precedes any other pane. */
export function Splitter({ pane }: { readonly pane: Pane }) {
  const line = useRef<HTMLHRElement>(null);
  const isUpright = pane === "source" || pane === "side";
  const sign = pane === "source" ? 1 : -1;
  /** Returns the size that the pane has with the line at a coordinate, by default where the line is. */
  const sizeAt = (at?: number): number => {
    const [own, all] = [line.current?.getBoundingClientRect(), line.current?.parentElement?.getBoundingClientRect()];
    if (own === undefined || all === undefined) return 0;
    const bottom = line.current?.nextElementSibling?.getBoundingClientRect().bottom ?? all.bottom;
    if (!isUpright) return (100 * (bottom - (at ?? own.y))) / all.height || 0;
    const share = ((at ?? own.x) - all.x) / all.width;
    return 100 * (sign > 0 ? share : 1 - share) || 0;
  };
  const set = (percent: number): void => resize(pane, Math.round(10 * Math.min(MAX, Math.max(MIN, percent))) / 10);
  const announce = (): void => line.current?.setAttribute("aria-valuenow", String(Math.round(sizeAt())));
  useLayoutEffect(announce, [sizeOf(pane)["--size"]]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = (isUpright ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"]).indexOf(event.key);
    if (event.key === "Enter") resize(pane, undefined);
    else if (direction >= 0) set(sizeAt() + sign * (direction === 0 ? -STEP : STEP));
    else return;
    event.preventDefault();
  };
  return (
    <hr
      ref={line}
      class="splitter"
      tabIndex={0}
      aria-label={names[pane]}
      aria-orientation={isUpright ? "vertical" : "horizontal"}
      title="Drag to resize. A double click restores the size."
      onFocus={announce}
      onKeyDown={onKeyDown}
      onDblClick={() => resize(pane, undefined)}
      onPointerDown={(event) => {
        // The default would select text and take the arrow keys from the trace.
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={({ currentTarget, pointerId, clientX, clientY }) => {
        if (currentTarget.hasPointerCapture(pointerId)) set(sizeAt(isUpright ? clientX : clientY));
      }}
    />
  );
}
