import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useId, useMemo, useRef } from "preact/hooks";
import { type Layout, layOut, type PlacedRow, type Story } from "../../src/pictures/space-time/layout.js";
import { changesOf, notesOf, numberOf, sentenceOf } from "../../src/pictures/space-time/row-texts.js";
import { drawHeader, drawLegend, drawRowText, SAMPLE } from "../../src/pictures/space-time/shapes.js";
import "./space-time.css";
import { PALETTE } from "../palette.js";
import { type Fit, fitInto, useRoom } from "./space-time-fit.js";
import { Lanes } from "./space-time-lanes.jsx";
import { describeRelations, relationsOf } from "./space-time-relations.js";
import { render } from "./space-time-shapes.jsx";

/*
 * A space-time diagram: a column for each participant, time going down, and an arrow for each message. Its rows are the
 * options of one list box. Pointing at an event marks its causal past and future.
 */

/** The width and height that are kept free for the details of a step. */
const DETAILS_SIZE = 220;
const CAPTION_ROWS = 4;

export interface SpaceTimeProps {
  readonly story: Story;
  /** Index of the state to mark. */
  readonly position: number | undefined;
  /** Shows the state after an event. */
  readonly go: ((position: number) => void) | undefined;
  /** True if the parent is a flex column of a fixed height, which the rows may fill. */
  readonly fillsHeight?: boolean;
  /** True if the steps after `position` are not yet drawn. */
  readonly hidesFuture?: boolean;
  /** Controls beside the legend. */
  readonly children?: ComponentChildren;
}

export function SpaceTime(props: SpaceTimeProps) {
  const { story, fillsHeight = false, children } = props;
  const { sentences, first = 0, states = 0 } = story;
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame, fillsHeight);
  const fit = useMemo(() => room && fitInto(story, room), [story, room]);
  const legend = useMemo(() => drawLegend(story, PALETTE), [story]);
  return (
    <>
      <div class="space-time" ref={frame}>
        {fit && <Diagram {...props} fit={fit} />}
      </div>
      <div class="space-time-legend">
        {legend.map(({ text, sample, width }) => (
          <span key={text}>
            <svg width={width} height={SAMPLE.height} aria-hidden="true">
              {sample.map(render)}
            </svg>
            {text}
          </span>
        ))}
        {sentences.length + 1 < states && (
          <span>
            States {first} to {Math.min(states - 1, first + sentences.length)} of {states - 1}
          </span>
        )}
        {children}
      </div>
    </>
  );
}

function Diagram({ story, position, go, hidesFuture, fit }: SpaceTimeProps & { readonly fit: Fit }) {
  const { causality, first = 0, states = 0, loop } = story;
  const { events } = causality;
  const current = position === undefined ? Infinity : position - first - 1;
  const opened = fit.layout.rows.find(
    (row) => row.first < row.last && row.first <= current && current <= row.last,
  )?.first;
  const layout = useMemo(
    () => (opened === undefined ? fit.layout : layOut(story, fit.room, opened)),
    [story, fit, opened],
  );
  const { rows } = layout;
  const drawn = useMemo(() => draw(layout), [layout]);
  const currentRow = rows.findIndex(({ last }) => last === current);
  // The step back to the loop, or one that fails, appears with the last state.
  const isAtEnd = position === undefined || position >= states - 1;
  const lastDrawn = hidesFuture && !isAtEnd && currentRow >= 0 ? currentRow : rows.length - 1;
  /** A step of the whole walk. The number of its row changes if a fold opens or closes. */
  const pointed = useSignal<number | undefined>(undefined);
  const pointedRow = rows.findIndex(({ last }) => first + last >= (pointed.value ?? Infinity));
  /** The event whose details the user has opened. */
  const inspected = useSignal<number | undefined>(undefined);
  /** The event whose details the user has closed. */
  const dismissed = useSignal<number | undefined>(undefined);
  const selected = rows[pointedRow]?.last ?? -1;
  const relations = useMemo(() => relationsOf(causality, selected), [causality, selected]);
  const [id, list] = [useId(), useRef<HTMLDivElement>(null)];
  const reveal = (row: number) => list.current?.children[row]?.scrollIntoView({ block: "nearest" });
  useEffect(() => {
    if (currentRow < 0) return;
    reveal(isAtEnd ? lastDrawn : currentRow);
    const frame = list.current?.closest(".space-time");
    const shown = (layout.events[currentRow - 1]?.box.x ?? 0) * fit.zoom - (frame?.scrollLeft ?? 0);
    if (frame && (shown < 0 || shown > frame.clientWidth)) frame.scrollLeft += shown - frame.clientWidth / 2;
  }, [currentRow, layout]);
  const point = (row: number | undefined) => () => {
    pointed.value = row === undefined ? undefined : first + (rows[row]?.first ?? -1);
  };
  const choose = (row: number, event = rows[row]?.first ?? -1): void => {
    inspected.value = event;
    const state = events[event]?.state ?? first;
    go?.(row === rows.length - 1 ? (loop ?? Math.min(state, states - 1)) : state);
  };
  const active = Math.min(lastDrawn, Math.max(0, pointedRow < 0 ? currentRow : pointedRow));
  const onKeyDown = (event: KeyboardEvent): void => {
    // The page may not have reached the state of the inspected event yet.
    dismissed.value = event.key === "Escape" ? (inspected.value ?? current) : undefined;
    if (event.key !== "Enter" && event.key !== " ") inspected.value = undefined;
    const offset = { ArrowDown: 1, ArrowUp: -1, Enter: 0, " ": 0 }[event.key];
    if (offset === undefined) {
      pointed.value = undefined;
      return;
    }
    event.preventDefault();
    const row = Math.max(0, Math.min(lastDrawn, active + offset));
    const target = (offset < 0 ? rows[row]?.last : rows[row]?.first) ?? -1;
    pointed.value = first + target;
    choose(row, target);
  };
  const isCurrentCut = !isAtEnd && !hidesFuture && rows[currentRow]?.whole !== undefined;
  const isOffered = isCurrentCut && dismissed.value !== current;
  const detailed = rows.find(({ last }) => last === (inspected.value ?? (isOffered ? current : undefined)));
  return (
    <>
      <div
        class={fit.room.isBare ? "bare" : undefined}
        style={{ zoom: `${fit.zoom}`, minWidth: `${layout.width}px`, "--header": `${layout.headerHeight}px` }}
      >
        <div class="columns">
          <svg width={layout.width} height={layout.headerHeight} aria-hidden="true">
            {drawn.header}
          </svg>
        </div>
        <div class="body" style={{ height: `${layout.height}px` }}>
          <div
            ref={list}
            role="listbox"
            tabIndex={0}
            aria-label="Steps of the diagram"
            aria-activedescendant={`${id}-${active}`}
            onKeyDown={onKeyDown}
            onClick={({ currentTarget, target }) => choose([...currentTarget.children].indexOf(target as Element))}
            onBlur={point(undefined)}
            onFocusOut={() => {
              inspected.value = undefined;
            }}
            onPointerLeave={point(undefined)}
          >
            {rows.slice(0, lastDrawn + 1).map((row, at) => (
              <div
                key={first + row.last}
                id={`${id}-${at}`}
                role="option"
                tabIndex={-1}
                class={`row ${at === rows.length - 1 && layout.isFailure ? "failure" : row.emphasis}`}
                title={row.first < row.last ? "Show these steps" : undefined}
                aria-selected={at === active}
                aria-current={at === currentRow ? "step" : undefined}
                onPointerMove={point(at)}
              >
                {drawn.rows[at]}
                <span class="hidden">{describeRow(story, row)}</span>
                {relations[row.last] && row.last !== selected && <span class="relation">{relations[row.last]}</span>}
              </div>
            ))}
          </div>
          <Lanes
            layout={layout}
            causality={causality}
            relations={relations}
            until={hidesFuture ? rows[lastDrawn]?.bottom : undefined}
          />
          {detailed && !fit.room.isBare && <Details story={story} row={detailed} layout={layout} />}
        </div>
      </div>
      {fit.room.isBare && <Caption story={story} event={isAtEnd ? events.length - 1 : current} />}
      <p class="hidden" role="status">
        {selected < 0 ? "" : describeRelations(causality, relations, selected)}
      </p>
    </>
  );
}

/** All that a step did. It lies over its own or the neighbouring sentences, so that no row moves. */
function Details({ story, row, layout }: { readonly story: Story; readonly row: PlacedRow; readonly layout: Layout }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: "nearest" });
  }, [row]);
  const phrases = story.details?.[row.last] ?? [];
  if (phrases.length === 0 && row.whole === undefined) return null;
  const isAbove = row.top > Math.max(DETAILS_SIZE, layout.height - DETAILS_SIZE);
  const side = isAbove ? { bottom: `${layout.height - row.top}px` } : { top: `${row.top}px` };
  const left = `min(${layout.numbersX}px, 100% - ${DETAILS_SIZE}px)`;
  return (
    <div ref={box} class="step-details" style={{ ...side, left }}>
      <span class="muted">{row.number}</span> <strong>{sentenceOf(story, row.last)}</strong>
      {phrases.map((phrase, at) => (
        <div key={at}>{phrase}</div>
      ))}
    </div>
  );
}

/** The texts of one row, below a diagram that has no room for them. At the end, also those of the steps with tags. */
function Caption({ story, event }: { readonly story: Story; readonly event: number }) {
  const { sentences, marks, causality } = story;
  const earlier = [...sentences.keys()].filter(
    (at) => at < event && (sentences.length <= CAPTION_ROWS || (event === sentences.length - 1 && marks?.[at])),
  );
  return (
    <div class="caption" aria-live="polite">
      {[...earlier, event].slice(-CAPTION_ROWS).map((at) => (
        <div key={at}>
          <span class="muted">{numberOf(story, { first: at, last: at })}</span> {sentenceOf(story, at)}{" "}
          <b class="broken">{changesOf(story, at).map((part) => `◆\u00a0${part} `)}</b>
          <span class="muted">{causality.events[at]?.effects?.join(", ")}</span>
        </div>
      ))}
      {event === story.sentences.length - 1 && (
        <div class={story.failure && "broken"}>
          <strong>{notesOf(story).join(" ")}</strong> {story.reason}
        </div>
      )}
    </div>
  );
}

function describeRow(story: Story, { number, last }: PlacedRow): string {
  const { causality, marks, reason } = story;
  const end = last === causality.events.length - 1 ? [...notesOf(story), reason] : [];
  const effects = causality.events[last]?.effects ?? [];
  const texts = [number, sentenceOf(story, last), marks?.[last], ...effects, ...changesOf(story, last), ...end];
  return texts.filter((text) => text).join(", ");
}

/** Returns the parts that only the layout changes. Preact skips them while it stays the same. */
function draw(layout: Layout) {
  return {
    header: drawHeader(layout, PALETTE).map(render),
    rows: layout.rows.map((row) => (
      <svg key="texts" width={layout.width} height={row.bottom - row.top} aria-hidden="true">
        {drawRowText({ ...row, y: row.y - row.top }, layout, PALETTE).map(render)}
      </svg>
    )),
  };
}
