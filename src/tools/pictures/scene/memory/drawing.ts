import { present } from "../../../../core/base/present.js";
import type { Box } from "../../geometry.js";
import { colourOf, drawText, group, type Palette, type Shape } from "../../space-time/shapes.js";
import { abridge, wrap } from "../../text.js";
import type { Scene } from "../frames.js";
import { headOf, path, rect } from "../shapes.js";
import { PAD, titleOf } from "../stage.js";
import type { Access, Memory } from "./content.js";
import { BADGE, hasAllCells, heightOf, heightOfRows, type MemoryLayout, placeValue } from "./layout.js";

/* Draws processes and their memory. Yellow is a write, pale if it is old, and orange a line that the model changes. */

interface Pen {
  readonly scene: Scene;
  readonly memory: Memory;
  readonly layout: MemoryLayout;
  readonly palette: Palette;
  /** The index of the frame. */
  readonly at: number;
}

/** Returns the shapes of a frame, and the place of each card's store buffer. */
export function drawMemory(pen: Pen) {
  const cards = pen.scene.cards.map((_, card) => drawProcess(card, pen));
  return { shapes: [...cards.map(({ shape }) => shape), drawCells(pen)], buffers: cards.map(({ buffer }) => buffer) };
}

/** Returns a part of a box, over its whole width. */
function bandOf({ x, width }: Box, top: number, height: number, inset = 0): Box {
  return { x, y: top + height / 2, width: width - 2 * inset, height };
}

function drawProcess(index: number, pen: Pen): { readonly shape: Shape; readonly buffer: Box | undefined } {
  const { scene, memory, layout, palette, at } = pen;
  const [card, box, frame] = [present(scene.cards[index]), present(layout.cards[index]), present(scene.frames[at])];
  const { wait } = present(memory.frames[at]?.processes[index]);
  const { words, notes } = present(layout.views[at]?.[index]);
  const isFault = card.isFault && at >= scene.endsAt;
  const isActive = isFault || card.name === frame.actor;
  const colour = isFault ? palette.bad : colourOf(card.colour, palette);
  const [left, top, ink] = [box.x - box.width / 2 + PAD, box.y - box.height / 2, isActive ? palette.panel : colour];
  const room = box.width - 2 * PAD - BADGE;
  const name = abridge(
    titleOf(card.title, isFault, frame.down.includes(card.name)),
    { ...layout.font, isBold: true, isConfined: false },
    room,
  );
  const shapes = [
    rect(box, { fill: palette.panel, stroke: colour, "stroke-width": isActive ? 3.5 : 1.5, rx: 8 }),
    rect(bandOf(box, top, layout.head), { fill: colour, "fill-opacity": isActive ? 1 : 0.12, rx: 8 }),
    ...drawText(name, left, top + 3, ink),
    ...drawText(
      abridge(words, { ...layout.font, isConfined: false }, room - name.width),
      left + name.width + 10,
      top + 3,
      ink,
    ),
    ...drawCode(index, wait === "" || isFault ? colour : palette.muted, pen),
  ];
  let [bottom, buffer]: [number, Box?] = [top + box.height - 3];
  for (const { kind, text } of notes.toReversed()) {
    bottom -= text.height + 4;
    const band = bandOf(box, bottom + 1, text.height + 2, 4);
    const edge = kind === "buffer" ? { stroke: palette.muted, "stroke-dasharray": "4 3" } : {};
    const ground = rect(band, { fill: kind === "wait" ? palette.text : palette.hover, rx: 4, ...edge });
    shapes.push(
      group(kind, [ground, ...drawText(text, left, bottom + 2, kind === "wait" ? palette.panel : palette.text)]),
    );
    if (kind === "buffer") buffer = band;
  }
  return { shape: group(isFault ? "actor fault" : "actor", shapes), buffer };
}

function drawCode(index: number, colour: string, { memory, layout, palette, at }: Pen): readonly Shape[] {
  const { code, line: next } = present(memory.frames[at]?.processes[index]);
  const [box, { first, end }] = [present(layout.cards[index]), present(layout.views[at]?.[index])];
  const [placed = [], { font, small, gutter }] = [layout.lines[code], layout];
  const [left, start] = [box.x - box.width / 2 + PAD, box.y - box.height / 2 + layout.head + 3];
  const lines = placed.slice(first, end).map(({ indent, text, note, height }, row) => {
    const { label, isChanged } = present(memory.codes[code]?.lines[first + row]);
    const [top, x] = [start + heightOf(placed.slice(first, first + row)), left + gutter + indent];
    const isNext = first + row === next;
    const ink = isChanged ? palette.race : palette.text;
    const tab = { x: left + gutter / 2 - 4, y: top + height / 2, width: gutter, height };
    const name = abridge(label, { ...small, lineHeight: font.lineHeight, isBold: true }, gutter - 8);
    return group(`code${isNext ? " next-line" : ""}${isChanged ? " changed-line" : ""}`, [
      ...(isNext ? [rect(bandOf(box, top, height, 5), { fill: colour, "fill-opacity": 0.16, rx: 4 })] : []),
      ...(isNext ? [rect(tab, { fill: colour, rx: 4 })] : []),
      ...(isChanged ? [rect({ ...tab, x: x - 4, width: 3 }, { fill: palette.race })] : []),
      ...drawText(name, left, top, isNext ? palette.panel : palette.muted),
      ...drawText({ font, lines: text.lines.slice(0, 1) }, x, top, ink),
      ...drawText({ font, lines: text.lines.slice(1) }, x + font.size, top + font.lineHeight, ink),
      ...drawText(note, x, top + text.height, isChanged ? palette.race : palette.muted),
    ]);
  });
  if (lines.length === placed.length) return lines;
  // A scroll bar says where the lines are in the code.
  const track = heightOf(placed.slice(first, end));
  const [x, scale] = [box.x + box.width / 2 - 5, track / placed.length];
  const bar = (from: number, to: number, fill: string) =>
    rect(
      { x, y: start + (scale * (from + to)) / 2, width: 4, height: Math.round(scale * (to - from)) },
      { fill, rx: 2 },
    );
  return [...lines, bar(0, placed.length, palette.line), bar(first, end, palette.muted)];
}

/** If the cells do not all fit, those that were used most recently stay. */
function selectCells({ memory, layout, at }: Pen): readonly number[] {
  const { cells, columns, room, font } = layout;
  if (hasAllCells(layout)) return [...cells.keys()];
  const uses = memory.frames.slice(0, at + 1).flatMap(({ read, write }) => [write ?? [], read ?? []].flat());
  const latest = uses.sort((one, other) => other.frame - one.frame).flatMap((use) => use.cells);
  const ranked = [...new Set([...latest, ...cells.keys()])];
  const heights = ranked.map((cell) => cells[cell] ?? 0);
  const kept = ranked.filter((_, rank) => font.lineHeight + heightOfRows(heights.slice(0, rank + 1), columns) <= room);
  return kept.sort((one, other) => one - other);
}

function drawCells(pen: Pen): Shape {
  const { scene, memory, layout, palette, at } = pen;
  const { panel, font, small, head, columns, isUpright } = layout;
  const { values, read, write } = present(memory.frames[at]);
  const [left, right, top] = [
    panel.x - panel.width / 2 + PAD,
    panel.x + panel.width / 2 - PAD,
    panel.y - panel.height / 2,
  ];
  const trim = (text: string, own = small) => abridge(text, own, panel.width - 2 * PAD);
  const actorOf = (access: Access | undefined) => scene.frames[access?.frame ?? -1]?.actor;
  const cardOf = (access: Access | undefined) => scene.cards.findIndex(({ name }) => name === actorOf(access));
  const colourFor = (access: Access | undefined): string => {
    const card = scene.cards[cardOf(access)];
    return card ? colourOf(card.colour, palette) : palette.text;
  };
  const mark = (box: Box, access: Access): Shape => {
    const look = access === write ? { fill: palette.mark } : { fill: "none", stroke: colourFor(access) };
    return rect(box, { ...look, "stroke-width": 2.5, rx: 4, opacity: access.frame === at ? 1 : 0.25 });
  };
  const arrow = (cell: Box, access: Access): readonly Shape[] => {
    const card = layout.cards[cardOf(access)];
    if (card === undefined || card.x === panel.x || access.frame !== at) return [];
    const [side, reach] = [Math.sign(card.x - cell.x), card.height / 2 - 10];
    const y = Math.max(card.y - reach, Math.min(card.y + reach, cell.y));
    const tip = { x: cell.x + (side * cell.width) / 2, y: cell.y };
    const isAbove = Math.abs(card.x - cell.x) < card.width / 2;
    const start = isAbove
      ? { x: tip.x + 50, y: card.y + card.height / 2 + 3 }
      : { x: card.x - side * (card.width / 2 + 3), y };
    const ends = [start, tip];
    const [line, look] = [
      access === write ? ends : ends.toReversed(),
      { stroke: colourFor(access), "stroke-width": 2.5 },
    ];
    return [path(line, look), path(headOf(line), { fill: look.stroke })];
  };
  const shown = selectCells(pen);
  let bottom = top + head + 3;
  const cells = shown.map((cell, place) => {
    const width = panel.width / columns;
    const column = { ...panel, x: left - PAD + ((place % columns) + 0.5) * width, width };
    const [name = "", height = 0] = [memory.cells[cell], layout.cells[cell]];
    const { text, isBelow } = placeValue(name, values[cell] ?? "", font, column);
    const [box, y] = [bandOf(column, bottom + 1, height - 2, 4), bottom + 3];
    const marks = [write, read].flatMap((access) => (access?.cells.includes(cell) ? access : []));
    const ink = write?.frame === at && marks.includes(write) ? palette.onMark : palette.text;
    const comment = layout.comments[cell];
    const below = comment ? drawText(comment, left, bottom + height, palette.muted) : [];
    if ((place + 1) % columns === 0 || place + 1 === shown.length) bottom += height + (comment?.height ?? 0);
    return group(["cell", ...marks.map((each) => (each === write ? "last-write" : "last-read"))].join(" "), [
      ...(columns > 1 ? [rect(box, { fill: palette.panel, rx: 4 })] : []),
      ...marks.flatMap((access) => [mark(box, access), ...arrow(box, access)]),
      ...drawText(trim(name, font), column.x - width / 2 + PAD, y, ink),
      ...drawText(text, column.x + width / 2 - PAD, y + (isBelow ? font.lineHeight : 0), ink, "end"),
      ...below,
    ]);
  });
  const hidden = memory.cells.length - shown.length;
  const legend = [read, write].flatMap((access, row) => {
    const x = isUpright && row === 1 ? panel.x + PAD : left;
    const y = top + panel.height - 5 - (isUpright ? 1 : 2 - row) * small.lineHeight;
    const named = wrap([`${actorOf(access)} ${row === 0 ? "read" : "wrote"}`], small, Infinity);
    const isNamed = access?.frame === at && named.width + 21 <= (right - left) / (isUpright ? 2 : 1);
    const text = isNamed ? named : trim(row === 0 ? "last read" : "last write");
    const sample = { x: x + 7, y: y + small.lineHeight / 2, width: 14, height: 11 };
    return access ? [mark(sample, access), ...drawText(text, x + 21, y, palette.muted)] : [];
  });
  return group("shared", [
    rect(panel, { fill: palette.hover, rx: 8 }),
    ...drawText(trim("memory", { ...font, isBold: true }), panel.x, top + 3, palette.muted, "middle"),
    ...cells,
    ...drawText(trim(hidden > 0 ? `and ${hidden} more` : ""), left, bottom, palette.muted),
    ...legend,
  ]);
}
