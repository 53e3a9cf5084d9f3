import { present } from "../../../core/base/present.js";
import { arrowhead, type Box, cutOut, type Line, type Point, pointAt } from "../geometry.js";
import { centred, colourOf, drawText, group, type Palette, type Shape } from "../space-time/shapes.js";
import { RUN_GAP, wrap } from "../text.js";
import { type Frame, titleIn } from "./frames.js";
import { bandOf, linksAt, type PlacedLetter, placeLetters } from "./roads.js";
import { isBlank } from "./rows.js";
import {
  captionOf,
  headingOf,
  keyFontOf,
  PAD,
  type PlacedRow,
  refusedOf,
  SHARED_SIZE,
  SIDE,
  type Stage,
  titleOf,
} from "./stage.js";
import { briefly, fontOf, keysOf, textAt } from "./texts.js";

/* The SVG elements of one frame. Colours mean what they mean in the space-time diagram; yellow is also a change. */

export interface DrawnMessage {
  /** The same in each state that shows this message. */
  readonly id: string;
  /** The place of `shape`, which already lies there. */
  readonly at: Box;
  /** `attack from Romanos to Zoe` */
  readonly name: string;
  /** The `postOf` of the messages in transit that it stands for. */
  readonly posts: readonly string[];
  /** Where its road begins. A message that the previous state lacks comes from here. */
  readonly from: Point;
  readonly shape: Shape;
}

export interface DrawnScene {
  /** All that lies behind the messages. */
  readonly shapes: readonly Shape[];
  readonly messages: readonly DrawnMessage[];
}

/** What all parts of a frame need. */
interface Pen {
  readonly stage: Stage;
  readonly palette: Palette;
  readonly frame: Frame;
  readonly isLast: boolean;
  /** The colour of the actor of the last step. */
  readonly own: string;
}

/** Draws the frame with this index. */
export function drawScene(stage: Stage, at: number, palette: Palette): DrawnScene {
  const { scene } = stage;
  const frame = present(scene.frames[at]);
  const actor = scene.cards.find(({ name }) => name === frame.actor);
  const pen: Pen = {
    stage,
    palette,
    frame,
    isLast: at >= scene.endsAt,
    own: actor === undefined ? palette.text : colourOf(actor.colour, palette),
  };
  const { arrows, placed } = placeLetters(stage, at);
  const shapes = [
    drawCaption(pen),
    ...linksAt(stage, at).map((link) => drawLink(link, pen)),
    ...arrows.map((arrow) => drawRoad(arrow, pen)),
    ...scene.cards.map((_, card) => drawCard(card, pen)),
    group(
      "shared",
      stage.shared.flatMap((row) => drawRow(row, { x: 0, y: 0 }, SHARED_SIZE, pen)),
    ),
    ...(pen.isLast ? [drawEnding(pen)] : []),
  ];
  const messages = placed.map((letter) => ({
    id: letter.id,
    at: letter.box,
    name: `${letter.label} from ${letter.from} to ${letter.to || "anyone"}`,
    posts: letter.posts ?? [],
    from: pointAt(letter.lane, 0),
    shape: drawLetter(letter, pen),
  }));
  return { shapes, messages };
}

function drawCaption({ stage: { width, head }, frame, palette, own }: Pen): Shape {
  const text = captionOf(frame.caption, width);
  const refused = refusedOf(frame, width);
  const top = (head - text.height - refused.height) / 2;
  const number = wrap([frame.number], fontOf(frame.number.length > 4 ? 16 : 22, true), Infinity);
  return group("caption", [
    rect(
      { x: width / 2, y: head / 2, width, height: head },
      { fill: frame.isMarked ? palette.markSoft : palette.hover },
    ),
    ...centred(number, { x: 44, y: head / 2 }, own),
    ...drawText(text, 90, top, palette.text),
    ...drawText(refused, 90, top + text.height, palette.text),
  ]);
}

function drawEnding({ stage: { ending, width, height, scene }, palette }: Pen): Shape {
  const own = ending.height + 6;
  let bottom = height - own + 3;
  const texts = ending.lines.map((line): Shape => {
    bottom += line.height;
    const content = line.runs.map(({ text, font, isBad }, at): Shape => {
      const look = { "font-size": font.size, "font-weight": font.isBold ? "bold" : "normal" };
      const attributes = { ...look, fill: isBad ? palette.bad : palette.text, dx: at === 0 ? 0 : RUN_GAP };
      return { tag: "tspan", attributes, content: at === 0 ? text : ` ${text}` };
    });
    return { tag: "text", attributes: { x: SIDE, y: bottom - 6 }, content };
  });
  const fill = scene.ending.verdict === "" ? palette.panel : palette.badSoft;
  return group("ending", [rect({ x: width / 2, y: height - own / 2, width, height: own }, { fill }), ...texts]);
}

function drawCard(at: number, pen: Pen): Shape {
  const { stage, palette, frame } = pen;
  const [card, box] = [present(stage.scene.cards[at]), present(stage.cards[at])];
  const [isFault, isDown] = [card.isFault && pen.isLast, frame.down.includes(card.name)];
  const isTraitor = frame.traitors.some(({ name }) => name === card.name);
  const isActive = isFault || card.name === frame.actor;
  const isAtRest = box.rows.every(({ row }) => row.texts[frame.state] === row.usual);
  const colour = isFault ? palette.bad : isDown ? palette.muted : colourOf(card.colour, palette);
  const corner = { x: box.x - box.width / 2, y: box.y - box.height / 2 };
  const head = { ...box, y: corner.y + box.head / 2, height: box.head };
  const title = headingOf(
    titleOf(titleIn(card, frame), isFault, isDown),
    stage.style,
    Math.min(box.room, box.width - 2 * PAD),
  );
  const isCovered = ({ row, top }: PlacedRow): boolean =>
    box.rows.some((other) => other.top === top && other.row !== row && !isBlank(other.row, frame.state));
  const edge = { stroke: colour, "stroke-width": isActive ? 3.5 : 1.5, ...(isDown && { "stroke-dasharray": "6 5" }) };
  return group(`actor${isFault ? " fault" : ""}${isTraitor ? " traitor" : ""}`, [
    ...(isTraitor ? [-1, 1].map((side) => path(hornOf(box, side), { fill: palette.text })) : []),
    rect(box, { fill: palette.panel, rx: 8 }),
    rect(box, { fill: colour, "fill-opacity": isAtRest && !isFault ? 0 : 0.08, ...edge, rx: 8 }),
    rect(head, { fill: isTraitor ? palette.text : colour, "fill-opacity": isActive || isTraitor ? 1 : 0.12, rx: 8 }),
    ...centred(title, head, isActive || isTraitor ? palette.panel : colour),
    ...box.rows.flatMap((row) => (isCovered(row) ? [] : drawRow(row, corner, stage.style.size, pen))),
    ...box.rows.flatMap((row) => drawStripName(row, corner, box.width, pen)),
  ]);
}

/** A strip without a name in front gets a small one behind it, if its card has the room. */
function drawStripName(placed: PlacedRow, corner: Point, room: number, { stage, palette }: Pen): readonly Shape[] {
  const { row, indent, left, top, width, head } = placed;
  const name = wrap([row.name], keyFontOf(stage.style), Infinity);
  const x = left + width + 3;
  const isShown = row.strip !== undefined && indent === 0 && x + name.width < room - 2;
  return isShown ? drawText(name, corner.x + x, corner.y + top + head + 4, palette.muted) : [];
}

/** Returns a horn on the left or right corner of a card, which marks a traitor also without colours. */
function hornOf({ x, y, width, height }: Box, side: number): Line {
  const [edge, top] = [x + (side * width) / 2, y - height / 2];
  return [
    { x: edge, y: top + 14 },
    { x: edge + side * 9, y: top - 10 },
    { x: edge - side * 26, y: top + 2 },
  ];
}

function drawLink({ road, gap, isCut }: ReturnType<typeof linksAt>[number], { palette, stage }: Pen): Shape {
  const look = { "stroke-width": bandOf(stage), fill: "none", opacity: isCut ? 0.25 : 0.15 };
  if (!isCut) return group("link", [path(road, { ...look, stroke: palette.muted })]);
  const pieces = cutOut(road, gap).map((piece) => path(piece, { ...look, stroke: palette.bad }));
  return group("cut", [...pieces, ...centred(wrap(["✗ cut"], fontOf(18, true), Infinity), gap, palette.bad)]);
}

function drawRow(placed: PlacedRow, corner: Point, size: number, pen: Pen): readonly Shape[] {
  const { row, indent, width } = placed;
  const { palette, frame } = pen;
  const { previous } = frame;
  const [x, y] = [corner.x + placed.left, corner.y + placed.top];
  const name = wrap([indent === 0 ? "" : row.name], fontOf(size), Infinity);
  if (row.strip !== undefined) {
    const label = drawText(name, x, y + placed.head, palette.muted);
    return [...label, ...drawStrip(placed, { x: x + indent, y }, pen)];
  }
  const text = textAt(row, frame.state, previous, size, width - indent);
  if (text.lines.length === 0) return [];
  const isNew = row.texts[frame.state] !== row.texts[previous];
  const ground = { x: x + indent + text.width / 2, y: y + text.height / 2, width: text.width + 6, height: text.height };
  const ink = isNew ? palette.onMark : row.texts[frame.state] === row.usual ? palette.muted : palette.text;
  return [
    ...drawText(name, x, y, palette.muted),
    ...(isNew ? [rect(ground, { fill: palette.mark, rx: 3 })] : []),
    ...drawText(text, x + indent, y, ink),
  ];
}

/** A cell that the last step has cleared shows its old value, pale. */
function drawStrip({ row, cell, head, height }: PlacedRow, corner: Point, pen: Pen): readonly Shape[] {
  const { palette, stage, frame } = pen;
  const { previous } = frame;
  const [font, small] = [fontOf(stage.style.size), keyFontOf(stage.style)];
  return keysOf(row, stage.style).flatMap((key, at) => {
    const [now = "", old = ""] = [frame.state, previous].map((state) => row.strip?.cells[state]?.[at]);
    const [text, isNew] = [now || old, now !== old && now !== ""];
    const x = corner.x + (at + 0.5) * cell;
    const box = { x, y: corner.y + head + font.lineHeight / 2, width: cell - 4, height: font.lineHeight };
    const isFalse = row.strip?.lies?.[now ? frame.state : previous]?.includes(row.strip.keys[at] ?? "");
    const isDark = text === stage.scene.dark;
    const fill = isFalse ? palette.bad : isDark ? palette.text : palette.panel;
    const ink = isFalse || isDark ? palette.panel : palette.text;
    const value = [
      rect(box, { fill: text === "" ? palette.line : fill, stroke: text === "" ? "none" : palette.text, rx: 3 }),
      ...centred(wrap([briefly(text, stage.style)], font, Infinity), box, ink),
    ];
    return [
      ...(isNew ? [rect({ x, y: corner.y + height / 2, width: cell, height }, { fill: palette.mark, rx: 3 })] : []),
      ...centred(
        wrap([head === 0 ? "" : key], small, Infinity),
        { x, y: corner.y + small.lineHeight / 2 },
        isNew ? palette.onMark : palette.muted,
      ),
      ...(text === now ? value : [group("cleared", value, { opacity: 0.45 })]),
    ];
  });
}

/** A road is solid if a message has arrived, dashed if one is under way, and dotted for a read. */
function drawRoad(
  { lane: road, phase, kind }: Pick<PlacedLetter, "lane" | "phase" | "kind">,
  { palette, own }: Pen,
): Shape {
  const hasArrived = kind !== "lost" && (phase === "ending" || phase === "past");
  const isQuiet = phase === "waiting" || phase === "past";
  const stroke = isQuiet ? palette.muted : own;
  const look = { stroke, "stroke-width": isQuiet ? 1.8 : 3, "stroke-linecap": "round", "stroke-linejoin": "round" };
  const dashes = kind === "read" ? "1 7" : hasArrived ? "none" : "7 7";
  const shapes = [
    path(road, { ...look, fill: "none", "stroke-dasharray": dashes }),
    path(headOf(road), { ...look, fill: hasArrived ? stroke : palette.panel }),
  ];
  return group(`road ${phase}`, shapes, { opacity: phase === "past" ? 0.45 : 1 });
}

function drawLetter({ text, label, box, phase, kind }: PlacedLetter, { stage, palette, own }: Pen): Shape {
  if (kind === "message" && phase === "ending")
    return group("letter ending", [rect(box, { fill: own, rx: 14 }), ...centred(text, box, palette.panel)]);
  const isLost = kind === "lost" && (phase === "ending" || phase === "past");
  const isPlain = isLost || phase === "past" || kind === "read";
  const isDark = !isPlain && label.replace(/^\d+ × /, "") === stage.scene.dark;
  const stroke = isLost ? palette.bad : isPlain ? "none" : phase === "waiting" ? palette.text : own;
  const fill = isLost ? palette.badSoft : isDark ? palette.text : palette.panel;
  const ink = isLost ? palette.bad : isDark ? palette.panel : phase === "past" ? palette.muted : palette.text;
  const edge = { stroke, "stroke-width": phase === "sent" || phase === "ending" ? 3 : 1.2 };
  return group(`letter ${isLost ? "lost" : phase}`, [rect(box, { fill, ...edge, rx: 4 }), ...centred(text, box, ink)]);
}

export function rect({ x, y, width, height }: Box, look: Shape["attributes"]): Shape {
  const corner = { x: Math.round(x - width / 2), y: Math.round(y - height / 2) };
  return { tag: "rect", attributes: { ...corner, width, height, ...look } };
}

export function path(line: Line, look: Shape["attributes"]): Shape {
  const d = line.map(({ x, y }, at) => `${at === 0 ? "M" : "L"}${Math.round(x)} ${Math.round(y)}`).join("");
  return { tag: "path", attributes: { d, ...look } };
}

export function headOf(road: Line): Line {
  const [left, tip, right] = arrowhead(road, 12, 0.45);
  return [tip, left, right, tip];
}
