import { present } from "../../core/base/present.js";
import type { RunRow } from "../stepping/two-runs.js";
import type { Size } from "./geometry.js";
import { type Form, layOut } from "./space-time/layout.js";
import { drawText, group, type Palette, type Shape } from "./space-time/shapes.js";
import { drawDiagram, drawLegendLines, formatDocument, moved, PALETTE } from "./svg-file.js";
import { type Font, type Text, wrap } from "./text.js";
import { alignRuns } from "./two-runs-layout.js";
import type { TwoStories } from "./two-runs-stories.js";

/* Two space-time diagrams side by side. Between them stand the views, or the differences of a replay. */

const TITLE: Font = { size: 20, lineHeight: 26, isBold: true };
const NAME: Font = { size: 14, lineHeight: 19, isBold: true };
const CAPTION: Font = { ...NAME, isBold: false };
const NOTE: Font = { size: 12, lineHeight: 15, isBold: false };
/** With its margin, a slide of 1280 × 720. */
const SLIDE = { width: 1240, height: 680 };
const NOTE_WIDTH = 120;
const GAP = 8;

export interface Drawing extends Size {
  readonly shapes: readonly Shape[];
}

/** Returns an SVG document with a title, the result of the comparison, and both diagrams. */
export function formatTwoRunsSvg(two: TwoStories, title: string): string {
  const sentences = [two.runs.headline, ...two.runs.details].map((text) => text.replace(/`([^`]*)`/g, "“$1”"));
  const head = stack(
    [paragraph([title], TITLE, SLIDE.width, PALETTE.text), paragraph(sentences, CAPTION, SLIDE.width, PALETTE.muted)],
    2,
  );
  const runs = drawSideBySide(two, { ...SLIDE, height: SLIDE.height - head.height - 2 * GAP }, PALETTE);
  const { shapes, width, height } = stack([head, runs], 2 * GAP);
  return formatDocument(shapes, width, height, title);
}

/** The drawing fills the room, and exceeds it if the runs need more. */
export function drawSideBySide(two: TwoStories, room: Size, palette: Palette): Drawing & { readonly form: Form } {
  const { runs, stories } = two;
  const notes = runs.rows.map((row) => wrap(notesOf(row), NOTE, NOTE_WIDTH));
  const heading = wrap(headingOf(two), { ...NOTE, isBold: true }, NOTE_WIDTH);
  const middle = notes.reduce((most, { width }) => Math.max(most, width), heading.width) + 3 * GAP;
  const width = Math.floor((room.width - middle) / stories.length);
  const titles = stories.map((_, side) =>
    stack([drawTitle(two, side, width, palette), paragraph([two.comments[side] ?? ""], NOTE, width, palette.muted)], 2),
  );
  const titleHeight = Math.max(...titles.map(({ height }) => height)) + GAP;
  const least = notes.map(({ height }) => Math.ceil(height / 2) + 5).map((half) => ({ above: half, below: half }));
  const { layouts, rows } = alignRuns(stories, runs.rows, least, {
    width,
    height: room.height - titleHeight - NOTE.lineHeight - GAP,
  });
  const { form } = present(layouts[0]);
  const legend = drawLegend(two, form, room.width, palette);
  const top = titleHeight + Math.max(...layouts.map(({ headerHeight }) => headerHeight));
  const [left = 0, right = 0] = layouts.map((layout) => Math.max(width, layout.width));
  const stopAt = runs.rows.findIndex(({ cells }) => cells[1]?.mark === "stop");
  const stop = drawStop(runs.rows[stopAt], right, palette);
  const stopTop = top + (rows[stopAt]?.top ?? 0);
  const centre = left + middle / 2;
  const shapes = [
    ...layouts.map((layout, side) =>
      moved("one-run", side * (left + middle), 0, [
        ...present(titles[side]).shapes,
        moved("lanes", 0, top - layout.headerHeight, drawDiagram(layout, palette, side === 0 ? left : right)),
      ]),
    ),
    ...drawText(heading, centre, top - heading.height - 4, palette.text, "middle"),
    ...notes.flatMap((note, at) => drawNote(note, centre, top + present(rows[at]).y, middle - GAP, palette)),
    moved("replay-stop", left + middle, stopTop, stop.shapes),
  ];
  const bottom = top + Math.max(rows.at(-1)?.bottom ?? 0, ...layouts.map(({ height }) => height));
  const both = { shapes, width: left + middle + right, height: Math.max(bottom, stopTop + stop.height) };
  return { ...stack([both, legend]), form };
}

/** For a narrow room: one diagram above the other. */
export function drawStacked(two: TwoStories, width: number, palette: Palette): Drawing {
  const runs = two.stories.flatMap((story, side) => {
    const layout = layOut(story, { width }, "narrow");
    const wide = Math.max(width, layout.width);
    return [
      drawTitle(two, side, width, palette),
      { shapes: drawDiagram(layout, palette, wide), width: wide, height: layout.headerHeight + layout.height },
    ];
  });
  const stop = drawStop(
    two.runs.rows.find(({ cells }) => cells[1]?.mark === "stop"),
    width,
    palette,
  );
  return stack([...runs, stop, drawLegend(two, "narrow", width, palette)], GAP / 2);
}

function headingOf({ runs, stories, observer = "The observer" }: TwoStories): readonly string[] {
  return runs.view === undefined ? [] : [`${observer} sees${stories.length > 1 ? " in both runs" : ""}`];
}

function notesOf({ view, isFirstDifference, cells: [, second] }: RunRow): readonly string[] {
  const notes = second?.mark === "stop" ? [] : (second?.notes ?? []).map((note) => `! ${note}`);
  return [
    ...(view?.split(/ (?== )|(?<=,) (?=\S+ = )/) ?? []),
    isFirstDifference ? "the states first differ here" : "",
    ...notes,
  ];
}

function drawNote(text: Text, x: number, y: number, width: number, palette: Palette): readonly Shape[] {
  if (text.height === 0) return [];
  const top = y - text.height / 2;
  const box = { x: x - width / 2, y: top - 3, width, height: text.height + 6, rx: 5, fill: palette.hover };
  return [group("between", [{ tag: "rect", attributes: box }, ...drawText(text, x, top, palette.text, "middle")])];
}

function drawTitle({ runs }: TwoStories, side: number, width: number, palette: Palette): Drawing {
  const { name, constants } = present(runs.titles[side]);
  return paragraph([constants === "" ? name : `${name}: ${constants}`], NAME, width, palette.text);
}

/** Draws why the replay does not take the step of this row. */
function drawStop(row: RunRow | undefined, width: number, palette: Palette): Drawing {
  const cell = row?.cells[1];
  if (cell === undefined) return stack([]);
  const inner = width - 2 * GAP;
  const title = row?.cells[0] === undefined ? cell.text : `Step ${row.cells[0].state}: ${cell.text}`;
  const text = stack(
    [paragraph([title], NAME, inner, palette.text), paragraph(cell.notes, NOTE, inner, palette.text)],
    2,
  );
  const height = text.height + 2 * GAP;
  const box = { x: 1, y: 2, width: width - 2, height: height - 3, rx: 5, fill: palette.hover, stroke: palette.text };
  return { shapes: [{ tag: "rect", attributes: box }, moved("reasons", GAP, GAP, text.shapes)], width, height };
}

function drawLegend({ stories }: TwoStories, form: Form, width: number, palette: Palette): Drawing {
  const first = present(stories[0]);
  const causality = { ...first.causality, arrows: stories.flatMap((story) => story.causality.arrows) };
  const bands = stories.flatMap((story) => story.bands ?? []);
  return { ...drawLegendLines({ ...first, causality, bands }, form, width, palette), width };
}

function paragraph(lines: readonly string[], font: Font, width: number, fill: string): Drawing {
  const text = wrap(lines, font, width);
  return { shapes: drawText(text, 0, 0, fill), width: text.width, height: text.height };
}

function stack(parts: readonly Drawing[], gap = GAP): Drawing {
  let [width, top] = [0, 0];
  const shapes: Shape[] = [];
  for (const part of parts.filter(({ height }) => height > 0)) {
    shapes.push(moved("part", 0, top, part.shapes));
    [width, top] = [Math.max(width, part.width), top + part.height + gap];
  }
  return { shapes, width, height: Math.max(0, top - gap) };
}
