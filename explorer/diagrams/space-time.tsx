import { useSignal } from "@preact/signals";
import type { CausalArrow, Causality } from "everystep";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { causalFuture, causalPast } from "../../src/explore/causal-order.js";
import { moveFocus, rovingItem } from "../page/roving-focus.js";
import "./space-time.css";

/*
 * A space-time diagram: a column for each participant, time going down, and an arrow for each message. Each event has a
 * row with its text, which is a button. Pointing at an event marks its causal past and future.
 */

const ROW = 40;
const DOT = 6;
const MIN_COLUMN = 56;
const MAX_COLUMN = 170;
/** The share of the diagram's width that the columns take. The texts take the rest. */
const COLUMNS_SHARE = 0.52;
/** Width of a character in the label of an arrow. */
const CHARACTER = 7.3;
/** Width of the arrow from the last event back to the start of the loop. */
const LOOP = 24;

export interface SpaceTimeProps {
  readonly causality: Causality;
  /** The text of each event. */
  readonly texts: readonly string[];
  /** Index of the state before the first event. */
  readonly first: number;
  /** Index of the state that all parts of the page show. */
  readonly position: number;
  /** Index of the state to which the last event returns, if it does. */
  readonly loop: number | undefined;
  /** Shows the state after an event. */
  go(position: number): void;
}

type Relation = "selected" | "before" | "after" | "concurrent";

export function SpaceTime({ causality, texts, first, position, loop, go }: SpaceTimeProps) {
  const { columns, events } = causality;
  const pointed = useSignal<number | undefined>(undefined);
  const selected = pointed.value ?? events.findIndex(({ state }) => state === position);
  const relations = useMemo(() => relationsOf(causality, selected), [causality, selected]);
  const frame = useRef<HTMLDivElement>(null);
  const available = useSignal(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => (available.value = entry?.contentRect.width ?? 0));
    if (frame.current?.parentElement) observer.observe(frame.current.parentElement);
    return () => observer.disconnect();
  }, []);
  const width = Math.min(MAX_COLUMN, Math.max(MIN_COLUMN, (COLUMNS_SHARE * available.value) / columns.length));
  const x = (column: number): number => (column + 0.5) * width;
  const height = (events.length + 1) * ROW;
  const loopTop = (Math.max(0, (loop ?? 0) - first) + 0.5) * ROW;
  const lanes = columns.length * width + (loop === undefined ? 0 : LOOP);
  useEffect(() => {
    frame.current?.querySelector("[aria-current]")?.parentElement?.scrollIntoView({ block: "nearest" });
  }, [position, causality]);
  const point = (event: number | undefined) => () => {
    pointed.value = event;
  };
  return (
    <div class="space-time" ref={frame} style={{ "--lanes": `${lanes}px`, "--row": `${ROW}px` }}>
      <div class="columns" aria-hidden="true">
        {columns.map((name) => (
          <span key={name} style={{ width: `${width}px` }}>
            {name}
          </span>
        ))}
      </div>
      <div class="body">
        <svg class="lanes" width={lanes} height={height} aria-hidden="true">
          <defs>
            <marker
              id="message-end"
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
          {columns.map((name, column) => (
            <line key={name} class="lane" x1={x(column)} x2={x(column)} y1={ROW / 2} y2={height} />
          ))}
          {causality.arrows.map((arrow) => (
            <Arrow
              key={`${arrow.kind} ${arrow.from} ${arrow.to} ${arrow.text}`}
              arrow={arrow}
              height={height}
              x={x}
              isMarked={isOnCausalPath(arrow, relations)}
            />
          ))}
          {loop !== undefined && (
            <path
              class="loop"
              d={`M${lanes - LOOP} ${height - ROW / 2}h${LOOP / 2}V${loopTop}h${-LOOP / 2}`}
              marker-end="url(#message-end)"
            />
          )}
          {events.map(({ state, column, isLoss }, event) =>
            isLoss ? null : (
              <circle key={state} class={`event ${relations[event]}`} cx={x(column)} cy={rowOf(event)} r={DOT} />
            ),
          )}
        </svg>
        <ol onKeyDown={moveFocus} onPointerLeave={point(undefined)}>
          <li>
            <button type="button" {...rovingItem(position === first)} onClick={() => go(first)}>
              <span class="number">{first + 1}</span>
              <span class="what">{first === 0 ? "Initial state" : ""}</span>
            </button>
          </li>
          {events.map(({ state }, event) => {
            const isReturn = loop !== undefined && event === events.length - 1;
            const shown = isReturn ? loop : state;
            return (
              <li key={state} class={relations[event]} onPointerEnter={point(event)}>
                <button
                  type="button"
                  {...rovingItem(state === position)}
                  title={texts[event]}
                  onFocus={point(event)}
                  onBlur={point(undefined)}
                  onClick={() => go(shown)}
                >
                  <span class="number">{isReturn ? `↺ ${shown + 1}` : shown + 1}</span>
                  <span class="what">{texts[event]}</span>
                  {relations[event] !== "selected" && <span class="relation">{relations[event]}</span>}
                </button>
              </li>
            );
          })}
        </ol>
      </div>
      <p class="hidden" role="status">
        {pointed.value === undefined ? "" : describeRelations(causality, relations, selected)}
      </p>
    </div>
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

interface ArrowProps {
  readonly arrow: CausalArrow;
  /** Of the diagram. */
  readonly height: number;
  readonly isMarked: boolean;
  x(column: number): number;
}

function Arrow({ arrow: { kind, from, to, fromColumn, toColumn, text }, height, isMarked, x }: ArrowProps) {
  const start = { x: x(fromColumn), y: from === undefined ? ROW / 2 : rowOf(from) };
  const end = { x: x(toColumn), y: to === undefined ? Math.min(start.y + ROW, height - DOT) : rowOf(to) };
  if (to === undefined) end.x = start.x + (end.x - start.x) * 0.7;
  const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  // The arrow ends at the edge of the event.
  const short = kind === "received" || kind === "variable" ? (DOT + 1) / length : 0;
  const tip = { x: end.x - (end.x - start.x) * short, y: end.y - (end.y - start.y) * short };
  const isOwn = fromColumn === toColumn;
  const angle = isOwn ? 90 : (Math.atan((end.y - start.y) / (end.x - start.x)) * 180) / Math.PI;
  const middle = `${(start.x + end.x) / 2 + (isOwn ? DOT : 0)} ${(start.y + end.y) / 2}`;
  const room = Math.max(1, Math.floor((length - 3 * DOT) / CHARACTER));
  const bend = `Q${start.x + 2.5 * DOT} ${(start.y + tip.y) / 2} `;
  return (
    <g class={`arrow ${kind.replace(" ", "-")}${isMarked ? " marked" : ""}`}>
      <title>{text}</title>
      <path
        d={`M${start.x} ${start.y}${isOwn ? bend : "L"}${tip.x} ${tip.y}`}
        marker-end={kind === "lost" ? undefined : "url(#message-end)"}
      />
      <text transform={`translate(${middle}) rotate(${angle})`} y={-5}>
        {text.length <= room ? text : `${text.slice(0, room - 1)}…`}
      </text>
      {kind === "lost" && <path class="cross" d={`M${end.x - 5} ${end.y - 5}l10 10m0 -10l-10 10`} />}
    </g>
  );
}

/** The first row is that of the initial state. */
function rowOf(event: number): number {
  return (event + 1.5) * ROW;
}
