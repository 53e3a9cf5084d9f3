import type { CausalArrow } from "../../stepping/causality/causality.js";
import type { Size } from "../geometry.js";
import { type Font, type Text, wrap, wrapEvenly } from "../text.js";
import type { DrawnArrow, Story } from "./layout.js";

/* The parts of a space-time diagram with their sizes, before they have a place. Row 0 is that of the first state. */

const NAME: Font = { size: 14, lineHeight: 18, isBold: true };
const LABEL: Font = { size: 12, lineHeight: 15, isBold: false };
const DOT = 12;
/** How far before the lane of its receiver a message is lost. */
const LOSS_OFFSET = 22;

/** A text with the size of the box around it. */
export interface Label extends Size {
  readonly text: Text;
}

export type ArrowStyle =
  "message" | "in transit" | "lost" | "write" | "waiting write" | "variable" | NonNullable<CausalArrow["access"]>;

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

/** What stands on a lane: a dot, a box around labels, or the cross of a loss. */
export interface Node extends Label {
  readonly kind: "step" | "loss" | "marked" | "crash" | "fault";
  readonly column: number;
  /** Of its centre from the lane. */
  readonly offset: number;
}

export interface Parts {
  readonly headers: readonly { readonly name: Text; readonly label: Label }[];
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
export function measureParts(story: Story, width: number): Parts {
  const { causality, bands = [], marks } = story;
  const [, dark] = kindsOf(story);
  const links = causality.arrows.map((arrow): Link => {
    const { kind, from = -1, to, fromColumn, toColumn, label = arrow.text } = arrow;
    return {
      style: styleOf(arrow),
      tone: kind === "variable" ? undefined : Number(firstWordOf(label) === dark),
      fromRow: from + 1,
      toRow: to === undefined ? undefined : to + 1,
      fromColumn,
      toColumn,
      label: labelOf([label], width, kind === "variable" ? 2 : 5, 1),
    };
  });
  const boxOf = (labels: readonly string[] = []): Label => labelOf(labels, Math.min(170, 0.85 * width), 6, 2);
  const nodes = causality.events.map(({ column, isLoss, labels = [] }, event): Node => {
    const dot = { ...boxOf(), width: DOT, height: DOT, kind: kindOfEvent(story, event), column, offset: 0 };
    if (isLoss) {
      const sender = links.find(({ toRow }) => toRow === event + 1)?.fromColumn ?? column;
      return { ...dot, offset: sender < column ? -LOSS_OFFSET : LOSS_OFFSET };
    }
    const band = bands.find((each) => each.from === event + 1 && each.column === column);
    const lasting = band?.labels.filter((text) => !labels.includes(text)) ?? [];
    const box = boxOf([marks?.[event] ?? [], labels, lasting].flat());
    if (dot.kind === "crash") return { ...dot, ...box, width: box.width + 12, height: box.height + 4 };
    return box.width === 0 ? dot : { ...dot, ...box, kind: band?.isFault ? "fault" : dot.kind };
  });
  const events = [undefined, ...nodes];
  const tags = events.map((event, row) =>
    bands
      .filter(({ from, column, labels }) => from === row && column !== event?.column && labels.length > 0)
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
    name: wrap([name], NAME, Math.min(170, width)),
    label: boxOf(causality.columnLabels?.[column]),
  }));
  return { headers, events, tags, links };
}

export function kindOfEvent({ causality, crashes, marks }: Story, event: number): Node["kind"] {
  if (causality.events[event]?.isLoss) return "loss";
  return crashes?.[event] ? "crash" : marks?.[event] ? "marked" : "step";
}

export function styleOf({ kind, access, isWrite }: DrawnArrow): ArrowStyle {
  if (isWrite) return kind === "received" ? "write" : "waiting write";
  return kind === "received" ? "message" : kind === "variable" ? (access ?? kind) : kind;
}

export function isMessage({ kind, isWrite }: DrawnArrow): boolean {
  return kind !== "variable" && !isWrite;
}

/** Returns the first words of the messages if there are just two, such as `attack` and `retreat`. Each has its look. */
export function kindsOf({ causality, contents, crashes }: Story): readonly string[] {
  const labels = contents ?? causality.arrows.filter(isMessage).map(({ label, text }) => label ?? text);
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
  const heads = headers.map(({ name, label }) => Math.max(name.width, label.width) / 2 + 4);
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
