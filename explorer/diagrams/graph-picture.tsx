import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { pluralize } from "../../src/core/report/phrases.js";
import type { Point } from "../../src/tools/pictures/geometry.js";
import { MAX_LABELLED } from "../../src/tools/pictures/graph-dots.js";
import { type GraphLayout, sizeOf } from "../../src/tools/pictures/graph-svg.js";
import { moveFocus, rovingItem } from "../page/widgets/roving-focus.js";
import type { DrawnGraph } from "../worker/graph.js";
import { useRoom } from "./space-time-fit.js";

/* Limits of the initial zoom. Dots and small graphs are shown whole, and other labels stay readable. */
const MIN_ZOOM = { labels: 0.9, whole: 0.2 };
const MAX_ZOOM = 1.4;
/* As in the layout. */
const PADDING = 8;
const FONT = 12;
const LINE = 1.35 * FONT;

export interface PictureProps {
  readonly graph: DrawnGraph;
  /** The node of each state of the walk. */
  readonly path: readonly number[];
  readonly position: number;
  go(node: number): void;
}

export function Picture({ graph, path, position, go }: PictureProps) {
  const { nodes, edges, states, hasLabels } = graph;
  const frame = useRef<HTMLDivElement>(null);
  const zoom = useSignal(1);
  const brief = useSignal<GraphLayout | undefined>(undefined);
  const layout = graph.briefs.find((each) => each === brief.value) ?? graph.layout;
  const isFar = layout !== graph.layout;
  const changeZoom = (factor: number) => () => {
    if (isFar && factor > 1) [brief.value, zoom.value] = [undefined, 1];
    else zoom.value = Math.min(2, Math.max(0.1, zoom.value * factor));
  };
  const zoomToFit = (least: number): void => {
    const { offsetWidth = 0, offsetHeight = 0 } = frame.current ?? {};
    const zoomOf = ({ width, height }: GraphLayout): number =>
      Math.min((offsetWidth - PADDING) / width, (offsetHeight - PADDING) / height);
    const isReadable = Math.max(least, zoomOf(graph.layout)) >= MIN_ZOOM.labels;
    brief.value = isReadable ? undefined : graph.briefs.toSorted((one, other) => zoomOf(other) - zoomOf(one))[0];
    zoom.value = Math.min(MAX_ZOOM, Math.max(least, zoomOf(brief.value ?? graph.layout)));
  };
  const isSmall = !hasLabels || states <= MAX_LABELLED;
  const room = useRoom(frame, true);
  useLayoutEffect(
    () => zoomToFit(isSmall ? MIN_ZOOM.whole : MIN_ZOOM.labels),
    [graph, room?.height, frame.current?.offsetWidth],
  );
  const node = path[position];
  useEffect(() => {
    if (node !== undefined) bringIntoView(frame.current, `[data-node="${node}"]`);
  }, [node, layout, zoom.value]);
  const before = path.slice(0, position + 1);
  const taken = new Set(before.map((to, at) => `${before[at - 1]} ${to}`));
  return (
    <>
      <div class="tools">
        <p class="muted">
          {pluralize(states, "state")}
          {nodes.length < states && ` in ${pluralize(nodes.length, "group")}`}.{" "}
          {isFar ? "Zoom in for the full texts." : "Choose one to go there."}
          {nodes.some(isFailure) && <span class="bad"> Red marks a failure.</span>}
        </p>
        <button type="button" onClick={() => zoomToFit(0)}>
          Fit
        </button>
        <button type="button" aria-label="Zoom out" onClick={changeZoom(0.8)}>
          −
        </button>
        <button type="button" aria-label="Zoom in" onClick={changeZoom(1.25)}>
          +
        </button>
      </div>
      <div class="picture" ref={frame}>
        <svg
          class={isFar ? "far" : hasLabels ? "" : "dots"}
          onKeyDown={moveFocus}
          viewBox={`0 0 ${layout.width} ${layout.height}`}
          width={layout.width * zoom.value}
        >
          <title>State graph</title>
          <defs>
            <marker
              id="step-end"
              viewBox="0 0 8 8"
              refX="7"
              refY="4"
              markerWidth="10"
              markerHeight="10"
              markerUnits="userSpaceOnUse"
              orient="auto"
            >
              <path d="M0 0L8 4L0 8z" />
            </marker>
          </defs>
          {edges.map(({ from, to, steps }, at) => {
            const { x, y, path, lines } = layout.edges[at] ?? { x: 0, y: 0, path: "", lines: [] };
            const isBack = (layout.nodes[to]?.y ?? 0) <= (layout.nodes[from]?.y ?? 0);
            const kind = taken.has(`${from} ${to}`) ? "taken" : isBack && from !== node ? "back" : "";
            return (
              <g key={`${from} ${to}`} class={`edge ${kind}`}>
                <title>{steps.join("\n")}</title>
                <path d={path} marker-end="url(#step-end)" />
                <Label lines={lines} x={x} y={y} />
              </g>
            );
          })}
          {nodes.map((_, at) => (
            <Node
              key={at}
              graph={{ ...graph, layout }}
              node={at}
              visit={before.lastIndexOf(at)}
              isCurrent={at === node}
              isFar={isFar}
              go={go}
            />
          ))}
        </svg>
      </div>
    </>
  );
}

/** Scrolls only the frame, so that the node is in its middle unless it is visible. */
function bringIntoView(frame: HTMLElement | null, selector: string): void {
  const [outer, inner] = [frame, frame?.querySelector(selector)].map((each) => each?.getBoundingClientRect());
  if (outer === undefined || inner === undefined) return;
  const isVisible =
    inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom;
  if (isVisible) return;
  const middle = ({ left, right, top, bottom }: DOMRect) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });
  const [from, to] = [middle(outer), middle(inner)];
  frame?.scrollBy(to.x - from.x, to.y - from.y);
}

interface NodeProps {
  readonly graph: DrawnGraph;
  readonly node: number;
  /** Index of the last state of the walk in this node; -1 if there is none. */
  readonly visit: number;
  readonly isCurrent: boolean;
  readonly isFar: boolean;
  go(node: number): void;
}

function Node({ graph: { nodes, layout, labels, hasLabels }, node, visit, isCurrent, isFar, go }: NodeProps) {
  const [data, box] = [nodes[node], layout.nodes[node]];
  if (data === undefined || box === undefined) return null;
  const { x, y, width, height, lines } = box;
  const radius = hasLabels ? 6 : height / 2;
  const marks = {
    bad: isFailure(data),
    outside: data.outside.length > 0,
    visited: visit >= 0,
  };
  const classes = Object.entries(marks).flatMap(([name, isSet]) => (isSet ? [name] : []));
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG has no button
    <g
      data-node={node}
      class={`node ${classes.join(" ")}`}
      role="button"
      {...rovingItem(isCurrent)}
      tabindex={isCurrent || node === 0 ? 0 : -1}
      onClick={() => go(node)}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        go(node);
      }}
    >
      <title>{labels[node]?.join("\n")}</title>
      {data.isEnd && <rect x={x - 3} y={y - 3} width={width + 6} height={height + 6} rx={radius + 3} />}
      <rect x={x} y={y} width={width} height={height} rx={radius} />
      {hasLabels ? (
        <Lines lines={lines} x={x + (isFar ? width / 2 : PADDING)} y={y + (height - lines.length * LINE) / 2} />
      ) : (
        <text x={x + width / 2} y={y + height / 2}>
          {marks.bad ? "✗" : marks.visited && visit}
        </text>
      )}
      {data.isInitial && <path class="start" d={`M${x - 11} ${y + height / 2 - 6}l9 6l-9 6z`} />}
    </g>
  );
}

/** The text of an edge, on a ground that hides its line. */
function Label({ lines, x, y }: Point & { readonly lines: readonly string[] }) {
  const { width, height } = sizeOf(lines, 0);
  return (
    <>
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} />
      <Lines lines={lines} x={x} y={y - height / 2} />
    </>
  );
}

function isFailure({ isDeadlock, breaks, stepBreaks }: DrawnGraph["nodes"][number]): boolean {
  return isDeadlock || breaks.length + stepBreaks.length > 0;
}

function Lines({ lines, x, y }: { readonly lines: readonly string[]; readonly x: number; readonly y: number }) {
  return (
    <>
      {lines.map((line, at) => (
        <text key={`${at} ${line}`} x={x} y={y + at * LINE + FONT}>
          {`${line}\n`}
        </text>
      ))}
    </>
  );
}
