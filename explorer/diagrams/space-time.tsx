import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useId, useMemo, useRef } from "preact/hooks";
import type { Layout, Story } from "../../src/tools/pictures/space-time/layout.js";
import { paragraphsOf } from "../../src/tools/pictures/space-time/row-texts.js";
import { drawHeader, drawLegend, drawRowText, SAMPLE } from "../../src/tools/pictures/space-time/shapes.js";
import "./space-time.css";
import { isCalm, isLow } from "../page/layout.js";
import { PALETTE } from "../palette.js";
import { type Fit, fitInto, fitIntoLow, useRoom } from "./space-time-fit.js";
import { Lanes } from "./space-time-lanes.jsx";
import { describeRelations, relationsOf } from "./space-time-relations.js";
import { render } from "./space-time-shapes.jsx";

/*
 * A space-time diagram: a column for each participant, time going down, and an arrow for each message. Its rows are the
 * options of one list box. Pointing at an event marks its causal past and future.
 */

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
  /** The steps of the selected call. */
  readonly ofCall?: readonly number[] | undefined;
  /** Controls beside the legend. */
  readonly children?: ComponentChildren;
}

export function SpaceTime(props: SpaceTimeProps) {
  const { story, fillsHeight = false, children } = props;
  const { sentences, first = 0, states = 0 } = story;
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame, fillsHeight);
  const isTight = fillsHeight && isLow.value;
  const isLarge = fillsHeight && isCalm.value;
  const fit = useMemo(
    () => room && (isTight ? fitIntoLow : fitInto)(story, room, isLarge),
    [story, room, isTight, isLarge],
  );
  const legend = useMemo(() => listLegend(story, fit), [story, fit]);
  return (
    <>
      <div
        class="space-time"
        ref={frame}
        onScroll={({ currentTarget }) => currentTarget.toggleAttribute("data-scrolled", currentTarget.scrollTop > 0)}
      >
        {fit && <Diagram {...props} fit={fit} />}
      </div>
      <div class="space-time-legend">
        {legend.map(({ text, sample, width, isUsed }) => (
          <span key={text} class={isUsed ? undefined : "unused"}>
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

/** The entries that the fit omits keep their room. Otherwise the legend and the fit would change each other. */
function listLegend(story: Story, fit: Fit | undefined) {
  const used = drawLegend(fit?.story ?? story, fit?.layout.form ?? "wide", PALETTE);
  const all = [...used, ...drawLegend(story, "wide", PALETTE), ...drawLegend(story, "narrow", PALETTE)];
  const distinct = all.filter((entry) => entry === all.find(({ text }) => text === entry.text));
  return distinct.map((entry) => ({ ...entry, isUsed: used.includes(entry) }));
}

function Diagram({ story, position, go, hidesFuture, ofCall, fit }: SpaceTimeProps & { readonly fit: Fit }) {
  const { causality, first = 0, states = 0, loop } = story;
  const { events } = causality;
  const { layout } = fit;
  const { rows } = layout;
  const drawn = useMemo(() => draw(story, layout), [story, layout]);
  const rowOf = (state = -1): number => (state - first in rows ? state - first : -1);
  const currentRow = rowOf(position);
  // The step back to the loop, or one that fails, appears with the last state.
  const isAtEnd = position === undefined || position >= states - 1;
  const lastDrawn = hidesFuture && !isAtEnd && currentRow >= 0 ? currentRow : rows.length - 1;
  /** A state of the whole walk. */
  const pointed = useSignal<number | undefined>(undefined);
  const pointedRow = rowOf(pointed.value);
  const selected = pointedRow - 1;
  const relations = useMemo(() => relationsOf(causality, selected), [causality, selected]);
  const [id, list] = [useId(), useRef<HTMLDivElement>(null)];
  const reveal = (row: number) => list.current?.children[row]?.scrollIntoView({ block: "nearest" });
  useEffect(() => {
    if (currentRow >= 0) reveal(isAtEnd ? lastDrawn : currentRow);
    if (currentRow >= 0 && isAtEnd) showStepsBefore(list.current?.children[lastDrawn]);
  }, [currentRow, layout]);
  const point = (row: number | undefined) => () => {
    pointed.value = row === undefined ? undefined : first + row;
  };
  const choose = (row: number): void => {
    const state = events[row - 1]?.state ?? first;
    go?.(row === rows.length - 1 ? (loop ?? Math.min(state, states - 1)) : state);
  };
  const classOf = (row: number): string => {
    const tone = row === rows.length - 1 && layout.isFailure ? "failure" : rows[row]?.isMarked ? "marked" : "";
    return ofCall?.includes(first + row) ? `row ${tone} of-call` : `row ${tone}`;
  };
  const active = Math.min(lastDrawn, Math.max(0, pointedRow < 0 ? currentRow : pointedRow));
  const onKeyDown = (event: KeyboardEvent): void => {
    const offset = { ArrowDown: 1, ArrowUp: -1, Enter: 0, " ": 0 }[event.key];
    if (offset === undefined) {
      pointed.value = undefined;
      return;
    }
    event.preventDefault();
    const row = Math.max(0, Math.min(lastDrawn, active + offset));
    pointed.value = first + row;
    choose(row);
  };
  return (
    <>
      <div
        class={`${layout.form}-form`}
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
            onPointerLeave={point(undefined)}
          >
            {rows.slice(0, lastDrawn + 1).map((_, at) => (
              <div
                key={first + at}
                id={`${id}-${at}`}
                role="option"
                tabIndex={-1}
                class={classOf(at)}
                aria-selected={at === active}
                aria-current={at === currentRow ? "step" : undefined}
                onPointerMove={point(at)}
              >
                {drawn.rows[at]}
                <span class="hidden">{drawn.spoken[at]}</span>
                {relations[at - 1] && at !== pointedRow && <span class="relation">{relations[at - 1]}</span>}
              </div>
            ))}
          </div>
          <Lanes layout={layout} relations={relations} until={hidesFuture ? rows[lastDrawn]?.bottom : undefined} />
        </div>
      </div>
      <p class="hidden" role="status">
        {selected < 0 ? "" : describeRelations(causality, relations, selected)}
      </p>
    </>
  );
}

/** If the waiting steps of the last row would nearly fill the frame, leaves only its lowest third to that row. */
function showStepsBefore(last: Element | undefined): void {
  const frame = last?.closest(".space-time");
  if (!last || !frame) return;
  const [row, room] = [last.getBoundingClientRect(), frame.getBoundingClientRect()];
  if (row.height > 0.75 * room.height) frame.scrollTop += row.top - (room.bottom - room.height / 3);
}

/** Returns the parts that only the layout changes. Preact skips them while it stays the same. */
function draw(story: Story, layout: Layout) {
  return {
    header: drawHeader(layout, PALETTE).map(render),
    // The narrow form has all words in its rows.
    spoken: layout.rows.map(({ number }, row) => {
      const words = paragraphsOf(story, row, "narrow").flat();
      return [number, ...words.flatMap(({ text }) => text || [])].join(", ");
    }),
    rows: layout.rows.map((row) => (
      <svg key="texts" width={layout.width} height={row.bottom - row.top} aria-hidden="true">
        {drawRowText({ ...row, y: row.y - row.top }, layout, PALETTE).map(render)}
      </svg>
    )),
  };
}
