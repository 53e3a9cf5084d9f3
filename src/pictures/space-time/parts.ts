import type { CausalArrow } from "../../explore/causality/causality.js";
import type { Size } from "../geometry.js";
import { type Font, type Text, wrap, wrapEvenly } from "../text.js";
import { type Fold, findBookkeeping } from "./folds.js";
import type { Story } from "./layout.js";

/* The parts of a space-time diagram with their sizes, before they have a place. Row 0 is that of the first state. */

const NAME: Font = { size: 14, lineHeight: 18, isBold: true };
const LABEL: Font = { size: 12, lineHeight: 15, isBold: false };
const [DOT, SMALL_DOT, DIAMOND, FOLD_HEIGHT] = [12, 7, 16, 17];
/** How far before the lane of its receiver a message is lost. */
const LOSS_OFFSET = 22;

/** A text with the size of the box around it. */
export interface Label extends Size {
  readonly text: Text;
}

export type ArrowStyle = "message" | "in transit" | "lost" | "variable" | NonNullable<CausalArrow["access"]>;

export interface Link {
  readonly style: ArrowStyle;
  /** 1 for the second of two kinds of messages, and otherwise 0. Undefined for a variable. */
  readonly tone: number | undefined;
  readonly fromRow: number;
  /** Undefined for a message in transit. */
  readonly toRow: number | undefined;
  readonly fromColumn: number;
  readonly toColumn: number;
  readonly label: Label;
}

/** What stands on a lane: a dot, a box around labels, the cross of a loss, or the dots of a fold. */
export interface Node extends Label {
  readonly kind: "step" | "fold" | "loss" | "marked" | "crash" | "change" | "fault";
  readonly column: number;
  /** Of its centre from the lane. */
  readonly offset: number;
}

export interface Parts {
  readonly headers: readonly { readonly name: Text; readonly label: Label; readonly wait: Label }[];
  /** By row; undefined in row 0. */
  readonly events: readonly (Node | undefined)[];
  /** By row: the labels of the bands that begin there without a step of their own participant. */
  readonly tags: readonly (readonly Node[])[];
  readonly links: readonly Link[];
}

/** The height that a row needs above and below its event. */
export interface Extent {
  above: number;
  below: number;
}

export interface Row {
  readonly top: number;
  /** Of its event. */
  readonly y: number;
  readonly bottom: number;
}

/** `width`: that at which labels wrap. */
export function measureParts(story: Story, rows: readonly Fold[], width: number, isTight = false): Parts {
  const { causality, bands = [], marks } = story;
  const rowOf = new Map(rows.map(({ last }, row) => [last, row]));
  const [, dark] = kindsOf(story);
  const links = causality.arrows.map((arrow, _, all): Link => {
    const { kind, from = -1, to, fromColumn, toColumn, label = arrow.text } = arrow;
    const isCopy = (other: CausalArrow): boolean => other.from === from && (other.label ?? other.text) === label;
    const siblings = isTight ? all.filter((other) => other.from === from) : [];
    const carrier = siblings.findLast((other) => other.kind === "received") ?? siblings[0];
    const isRepeated = siblings.length > 1 && siblings.every(isCopy) && carrier !== arrow;
    return {
      style: styleOf(arrow),
      tone: kind === "variable" ? undefined : Number(firstWordOf(label) === dark),
      fromRow: rowOf.get(from) ?? 0,
      toRow: to === undefined ? undefined : rowOf.get(to),
      fromColumn,
      toColumn,
      label: labelOf(isRepeated ? [] : [label], width, kind === "variable" ? 2 : 5, 1),
    };
  });
  const boxOf = (labels: readonly string[] = []): Label => labelOf(labels, Math.min(170, 0.85 * width), 6, 2);
  const bookkeeping = findBookkeeping(story);
  const events = rows.map(({ first, last }, row): Node | undefined => {
    const event = causality.events[last];
    if (event === undefined) return undefined;
    const { column, isLoss, labels = [] } = event;
    const dot = { ...boxOf(), width: DOT, height: DOT, column, offset: 0 };
    if (first < last) return { ...dot, kind: "fold", width: SMALL_DOT, height: FOLD_HEIGHT };
    if (isLoss) {
      const sender = links.find(({ toRow }) => toRow === row)?.fromColumn ?? column;
      return { ...dot, kind: "loss", offset: sender < column ? -LOSS_OFFSET : LOSS_OFFSET };
    }
    if (bookkeeping[last]) return { ...dot, kind: "step", width: SMALL_DOT, height: SMALL_DOT };
    const band = bands.find((each) => each.from === last + 1 && each.column === column);
    const mark = marks?.[last];
    const lasting = band?.labels.filter((text) => !labels.includes(text)) ?? [];
    const box = boxOf([...(mark === undefined ? [] : [mark]), ...labels, ...lasting]);
    if (story.crashes?.[last]) return { ...dot, ...box, width: box.width + 12, height: box.height + 4, kind: "crash" };
    if (box.width === 0 && story.changes?.[last]?.length)
      return { ...dot, width: DIAMOND, height: DIAMOND, kind: "change" };
    return { ...dot, ...(box.width > 0 && box), kind: band?.isFault ? "fault" : mark ? "marked" : "step" };
  });
  const tags = rows.map(({ last }, row) =>
    bands
      .filter(({ from, column, labels }) => from === last + 1 && column !== events[row]?.column && labels.length > 0)
      .map(
        ({ column, labels, isFault }): Node => ({
          ...boxOf(labels),
          column,
          offset: 0,
          kind: isFault ? "fault" : "step",
        }),
      ),
  );
  const headers = causality.columns.map((name, column) => ({
    name: wrap([name], isTight ? { ...NAME, size: LABEL.size } : NAME, Math.min(170, width)),
    label: boxOf(causality.columnLabels?.[column]),
    wait: boxOf(causality.waits?.[column]),
  }));
  return { headers, events, tags, links };
}

export function styleOf({ kind, access }: CausalArrow): ArrowStyle {
  return kind === "received" ? "message" : kind === "variable" ? (access ?? kind) : kind;
}

/** Returns the first words of the messages if there are just two, such as `attack` and `retreat`. Each has its look. */
export function kindsOf({ causality, contents, crashes }: Story): readonly string[] {
  const labels =
    contents ?? causality.arrows.flatMap(({ kind, label, text }) => (kind === "variable" ? [] : (label ?? text)));
  const kinds = [...new Set(labels.map(firstWordOf))].sort();
  // Dark labels would hide a crash among them.
  return kinds.length === 2 && (contents || !crashes?.some(Boolean)) ? kinds : [];
}

function firstWordOf(label: string): string {
  return label.replace(/[ ,].*/, "");
}

function labelOf(paragraphs: readonly string[], width: number, padX: number, padY: number): Label {
  const text = wrapEvenly(paragraphs, LABEL, width);
  if (text.lines.length === 0) return { text, width: 0, height: 0 };
  return { text, width: text.width + 2 * padX, height: text.height + 2 * padY };
}

/** Returns the least distances from the left edge to the first lane, from lane to lane, and on to the right edge. */
export function gapsOf({ headers, events, tags, links }: Parts): readonly number[] {
  const heads = headers.map(({ name, label, wait }) => Math.max(name.width, label.width, wait.width) / 2 + 4);
  const gaps = [0, ...heads].map((_, gap) => (heads[gap - 1] ?? 0) + (heads[gap] ?? 0));
  const need = (gap: number, width: number): void => {
    gaps[gap] = Math.ceil(Math.max(gaps[gap] ?? 0, width));
  };
  const reachOf = (node: Node | undefined): number => (node ? node.width / 2 + Math.abs(node.offset) : 0);
  for (const [row, event] of events.entries()) {
    const nodes = [...(event ? [event] : []), ...(tags[row] ?? [])];
    for (const node of nodes) {
      const next = nodes.find(({ column }) => column === node.column + 1);
      need(node.column, reachOf(node) + (node.column > 0 ? 18 : 6));
      need(node.column + 1, reachOf(node) + reachOf(next) + (node.column + 1 in heads ? 18 : 6));
    }
  }
  for (const { fromColumn, toColumn, fromRow, toRow, label } of links) {
    const [left, span] = [Math.min(fromColumn, toColumn), Math.abs(fromColumn - toColumn)];
    const ends = reachOf(events[fromRow]) + reachOf(events[toRow ?? 0]);
    if (span === 0) need(left + 1, label.width + ends + 52);
    for (let gap = left + 1; gap <= left + span; gap++) need(gap, (label.width + ends / 3 + 28) / span);
  }
  return gaps;
}
