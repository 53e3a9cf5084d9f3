import { useSignal } from "@preact/signals";
import type { CausalArrow, Causality } from "everystep";
import { type ComponentChildren, h, type RefObject, type VNode } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { causalFuture, causalPast } from "../../src/explore/causality/causal-order.js";
import { type Layout, layOut, type PlacedRow, type Room, type Story } from "../../src/pictures/space-time/layout.js";
import {
  drawArrow,
  drawEvent,
  drawHeader,
  drawLanes,
  drawLegend,
  type Palette,
  SAMPLE,
  type Shape,
} from "../../src/pictures/space-time/shapes.js";
import { moveFocus, rovingItem } from "../page/widgets/roving-focus.js";
import "./space-time.css";

/*
 * A space-time diagram: a column for each participant, time going down, and an arrow for each message. Each event has a
 * row with its text, which is a button. Pointing at an event marks its causal past and future.
 */

const PALETTE: Palette = {
  panel: "var(--panel)",
  hover: "var(--hover)",
  line: "var(--line)",
  text: "var(--text)",
  muted: "var(--muted)",
  accent: "var(--accent)",
  accentSoft: "var(--accent-soft)",
  warn: "var(--warn)",
  warnSoft: "var(--warn-soft)",
  bad: "var(--bad)",
  badSoft: "var(--bad-soft)",
};
/** Height that stays free for a horizontal scroll bar. */
const SCROLL_BAR = 16;
const ZOOMS = [1.35, 1.15];
const MIN_ZOOM = 0.8;
/** A magnified diagram keeps this height for each row, and this width, before it is magnified. */
const [ROOMY_ROW, MIN_MAGNIFIED] = [48, 540];

export interface SpaceTimeProps {
  readonly story: Story;
  /** Index of the state to mark. */
  readonly position: number | undefined;
  /** Shows the state after an event. */
  readonly go: ((position: number) => void) | undefined;
  /** True if the parent is a flex column of a fixed height, which the rows may fill. */
  readonly fillsHeight?: boolean;
  /** Controls beside the legend. */
  readonly children?: ComponentChildren;
}

type Relation = "selected" | "before" | "after" | "concurrent";

export function SpaceTime({ story, position, go, fillsHeight = false, children }: SpaceTimeProps) {
  const { causality, first = 0, states = 0, loop } = story;
  const { events } = causality;
  const pointed = useSignal<number | undefined>(undefined);
  const isPointing = pointed.value !== undefined && pointed.value < events.length;
  const current = events.findIndex(({ state }) => state === position);
  // A new step is drawn a moment later. Until then the marks stay, which saves restyling every event twice.
  const isAhead = position !== undefined && position >= states;
  const selected = isPointing ? (pointed.value ?? -1) : isAhead ? events.length - 1 : current;
  const relations = useMemo(() => relationsOf(causality, selected), [causality, selected]);
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame, fillsHeight);
  const { layout, zoom } = useMemo(() => room && fitInto(story, room), [story, room]) ?? {};
  const drawn = useMemo(() => layout && draw(layout), [layout]);
  const legend = useMemo(() => drawLegend(causality.arrows, PALETTE), [causality]);
  useEffect(() => {
    const element = isAhead ? null : frame.current;
    element?.querySelector("[aria-current]")?.parentElement?.scrollIntoView({ block: "nearest" });
    const x = layout?.events[current]?.box.x;
    if (element === null || x === undefined) return;
    const shown = x * (zoom ?? 1) - element.scrollLeft;
    if (shown < 0 || shown > element.clientWidth) element.scrollLeft += shown - element.clientWidth / 2;
  }, [position, isAhead, current, layout, zoom]);
  const point = (event: number | undefined) => () => {
    pointed.value = event;
  };
  const hasCurrent = position === first || current >= 0;
  return (
    <>
      <div class="space-time" ref={frame}>
        {layout && drawn && (
          <div style={{ zoom: `${zoom}`, minWidth: `${layout.width}px`, "--header": `${layout.headerHeight}px` }}>
            <div class="columns">
              <svg width={layout.width} height={layout.headerHeight} aria-hidden="true">
                {drawn.header}
              </svg>
            </div>
            <div class="body">
              <svg class="lanes" width={layout.numbersX} height={layout.height} aria-hidden="true">
                {drawn.lanes}
                {causality.arrows.map((arrow, at) => (
                  <g key={at} class={isOnCausalPath(arrow, relations) ? "marked" : undefined}>
                    {drawn.arrows[at]}
                  </g>
                ))}
                {events.map(({ state }, event) => (
                  <g key={state} class={relations[event]}>
                    {drawn.events[event]}
                  </g>
                ))}
              </svg>
              <ol onKeyDown={moveFocus} onPointerLeave={point(undefined)}>
                {layout.rows.map(({ top, bottom }, row) => {
                  const event = row === 0 ? undefined : row - 1;
                  const state = events[row - 1]?.state ?? first;
                  const isLast = row === events.length;
                  const relation = relations[row - 1];
                  return (
                    <li
                      key={state}
                      class={isLast && layout.isFailure ? "failure" : undefined}
                      onPointerEnter={point(event)}
                    >
                      <button
                        type="button"
                        style={{ height: `${bottom - top}px` }}
                        {...rovingItem(state === position)}
                        {...(row === 0 && !hasCurrent && { tabindex: 0 })}
                        onFocus={point(event)}
                        onBlur={point(undefined)}
                        onClick={() => go?.(isLast ? (loop ?? Math.min(state, states - 1)) : state)}
                      >
                        {drawn.rows[row]}
                        {relation && relation !== "selected" && <span class="relation hidden">{relation}</span>}
                      </button>
                    </li>
                  );
                })}
              </ol>
            </div>
          </div>
        )}
        <p class="hidden" role="status">
          {isPointing ? describeRelations(causality, relations, selected) : ""}
        </p>
      </div>
      <div class="space-time-legend">
        {legend.map(({ text, sample }) => (
          <span key={text}>
            <svg {...SAMPLE} aria-hidden="true">
              {sample.map(render)}
            </svg>
            {text}
          </span>
        ))}
        <span title="Point at a step to mark the steps that are causally before it, after it, or concurrent with it.">
          <i class="before" /> before <i class="after" /> after <i /> concurrent
        </span>
        {events.length + 1 < states && (
          <span>
            States {first + 1} to {Math.min(states, first + events.length + 1)} of {states}
          </span>
        )}
        {children}
      </div>
    </>
  );
}

/** Returns the size of an element, which does not depend on its scroll bars. */
function useRoom(frame: RefObject<HTMLElement | null>, hasHeight: boolean): Room | undefined {
  const room = useSignal<Room | undefined>(undefined);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const [width, height] = [element.clientWidth - 1, hasHeight ? element.offsetHeight - SCROLL_BAR : undefined];
      if (width !== room.peek()?.width || height !== room.peek()?.height) room.value = { width, height };
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [frame, hasHeight, room]);
  return room.value;
}

/** Magnifies a short trace as far as it fits its room. Shrinks a diagram that is only a little too large. */
function fitInto(story: Story, room: Room): { readonly layout: Layout; readonly zoom: number } {
  const { width, height = 0 } = room;
  const rows = story.causality.events.length + 2;
  for (const zoom of ZOOMS.filter((each) => rows * ROOMY_ROW * each <= height && width / each >= MIN_MAGNIFIED)) {
    const layout = layOut(story, { width: Math.floor(width / zoom), height: Math.floor(height / zoom) });
    const isFitting = layout.width * zoom <= width && (layout.headerHeight + layout.height) * zoom <= height;
    if (isFitting) return { layout, zoom };
  }
  const layout = layOut(story, room);
  const across = Math.min(1, width / layout.width);
  const whole = Math.min(across, (room.height ?? Number.POSITIVE_INFINITY) / (layout.headerHeight + layout.height));
  return { layout, zoom: [whole, across].find((zoom) => zoom >= MIN_ZOOM) ?? 1 };
}

/** Returns the parts that the causal marks do not change. Preact skips them while the layout stays the same. */
function draw(layout: Layout) {
  return {
    header: drawHeader(layout, PALETTE).map(render),
    lanes: drawLanes(layout, PALETTE).map(render),
    arrows: layout.arrows.map((arrow) => render(drawArrow(arrow, PALETTE))),
    events: layout.events.map((event) => render(drawEvent(event, PALETTE))),
    rows: layout.rows.map((row) => drawRow(row, layout)),
  };
}

function render({ tag, attributes, content }: Shape): VNode {
  return h(tag, attributes, typeof content === "string" ? content : content?.map(render));
}

function drawRow({ top, y, number, sentence, effects, note }: PlacedRow, { numbersX, sentencesX }: Layout): VNode {
  const { lineHeight, size } = sentence.font;
  const above = y - top - Math.max(lineHeight, sentence.height) / 2;
  const style = { padding: `${above}px 0 0 ${numbersX}px`, fontSize: `${size}px`, lineHeight: `${lineHeight}px` };
  return (
    <span class="row" style={style}>
      <span class="number" style={{ width: `${sentencesX - numbersX}px` }}>
        {number}
      </span>
      <span class="what">
        {sentence.lines.join(" \n")}
        {effects.lines.length > 0 && (
          <span
            class="effects"
            style={{ fontSize: `${effects.font.size}px`, lineHeight: `${effects.font.lineHeight}px` }}
          >
            {effects.lines.join(" \n")}
          </span>
        )}
        {note.lines.length > 0 && <strong>{note.lines.join(" \n")}</strong>}
      </span>
    </span>
  );
}

function relationsOf(causality: Causality, selected: number): readonly (Relation | undefined)[] {
  if (selected < 0) return [];
  const [past, future] = [causalPast(causality, selected), causalFuture(causality, selected)];
  return causality.events.map((_, event) => {
    if (event === selected) return "selected";
    return past.has(event) ? "before" : future.has(event) ? "after" : "concurrent";
  });
}

/** True if the arrow is on a causal path to or from the selected event. */
function isOnCausalPath({ from, to }: CausalArrow, relations: readonly (Relation | undefined)[]): boolean {
  const ends = [from, to].map((end) => (end === undefined ? undefined : relations[end]));
  return (
    ends.every((end) => end === "before" || end === "selected") ||
    ends.every((end) => end === "after" || end === "selected")
  );
}

function describeRelations(
  { events, arrows }: Causality,
  relations: readonly (Relation | undefined)[],
  selected: number,
): string {
  const states = (relation: Relation): string => {
    const found = events.flatMap(({ state }, event) => (relations[event] === relation ? [state + 1] : []));
    return `${relation}: ${found.length === 0 ? "none" : found.join(", ")}`;
  };
  const messages = arrows.flatMap(({ kind, from, to, text }) => {
    if (kind === "variable") return [];
    const number = (event: number | undefined) => (event === undefined ? "the start" : (events[event]?.state ?? 0) + 1);
    if (to === selected) return [`${kind === "lost" ? "loses" : "receives"} ${text}, sent at ${number(from)}`];
    if (from === selected) return [`sends ${text}, ${to === undefined ? "in transit" : `${kind} at ${number(to)}`}`];
    return [];
  });
  return [...messages, states("before"), states("after"), states("concurrent")].join("; ");
}
