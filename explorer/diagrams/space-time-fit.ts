import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import {
  type DrawnArrow,
  type Layout,
  layOut,
  layOutInWindow,
  type Room,
  type Story,
} from "../../src/tools/pictures/space-time/layout.js";

/** Height that stays free, against rounding. */
const SLACK = 4;
const MAX_ZOOM = 1.2;
/** A magnified diagram keeps this height for each row, and this width, before it is magnified. */
const [ROOMY_ROW, MIN_MAGNIFIED] = [48, 540];

export interface Fit {
  /** What is drawn. */
  readonly story: Story;
  /** Before the zoom. */
  readonly layout: Layout;
  readonly zoom: number;
}

/** Returns the size of an element, which does not depend on its scroll bars. */
export function useRoom(frame: RefObject<HTMLElement | null>, hasHeight: boolean): Room | undefined {
  const room = useSignal<Room | undefined>(undefined);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const [width, height] = [element.clientWidth - 1, hasHeight ? element.offsetHeight - SLACK : undefined];
      if (width !== room.peek()?.width || height !== room.peek()?.height) room.value = { width, height };
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [frame, hasHeight, room]);
  return room.value;
}

function isGrey({ kind, access }: DrawnArrow): boolean {
  return kind === "variable" && access !== "read-write";
}

/** The label of an arrow from a write to a later use takes the height of three steps. */
export function withoutGreyLabels({ causality, ...story }: Story): Story {
  const arrows = causality.arrows.map((arrow) => (isGrey(arrow) ? { ...arrow, label: "" } : arrow));
  return { ...story, causality: { ...causality, arrows } };
}

/** Omits why a loop is a failure, and who waits during it. The steps of the loop and the verdict stay. */
function withoutReasonsOfLoop(story: Story): Story {
  if (story.loop === undefined) return story;
  return { ...story, reason: undefined, causality: { ...story.causality, waits: undefined } };
}

/** Keeps the arrows of messages, of races and of writes on their way to memory. */
function withoutGreyArrows({ causality, ...story }: Story): Story {
  const arrows = causality.arrows.filter((arrow) => !isGrey(arrow) || arrow.isWrite);
  return { ...story, causality: { ...causality, arrows } };
}

/**
 * Fits a diagram into a low window. One that is too high loses its grey labels. A large one loses more if it then needs
 * no scrolling, but never a step or a message.
 */
export function fitIntoLow(story: Story, room: Room, isLarge: boolean): Fit {
  const { height = 0 } = room;
  const whole = fitInto(story, room, isLarge);
  const isInSight = ({ layout, zoom }: Fit): boolean => (layout.headerHeight + layout.height) * zoom <= height + SLACK;
  if (isLarge ? isInSight(whole) : whole.layout.height * whole.zoom <= height) return whole;
  const unlabelled = fitInto(withoutGreyLabels(story), room, isLarge);
  if (!isLarge || isInSight(unlabelled)) return unlabelled;
  const brief = withoutReasonsOfLoop(unlabelled.story);
  return [brief, withoutGreyArrows(brief)].map((each) => fitInto(each, room, true)).find(isInSight) ?? unlabelled;
}

/** Magnifies a short trace if that costs no line. With `isLarge`, it magnifies every trace that has the width. */
export function fitInto(story: Story, { width, height }: Room, isLarge = false): Fit {
  if (isLarge && width >= MIN_MAGNIFIED * MAX_ZOOM) {
    const room = { width: width / MAX_ZOOM, height: height && height / MAX_ZOOM };
    return { story, zoom: MAX_ZOOM, layout: layOutInWindow(story, room) };
  }
  const magnify = (): Fit => ({
    story,
    zoom: MAX_ZOOM,
    layout: layOut(story, { width: width / MAX_ZOOM, height: height && height / MAX_ZOOM }),
  });
  const isShort =
    (Math.max(story.sentences.length, 1.5 * story.causality.arrows.length) + 2) * ROOMY_ROW * MAX_ZOOM <= (height ?? 0);
  const large = isShort && width >= MIN_MAGNIFIED * MAX_ZOOM ? magnify() : undefined;
  const plain = { story, zoom: 1, layout: layOutInWindow(story, { width, height }) };
  return large?.layout.form === "wide" && countLines(large) <= countLines(plain) ? large : plain;
}

function countLines({ layout: { rows, events, arrows } }: Fit): number {
  const texts = [
    ...rows.map(({ text }) => text),
    ...events.map(({ text }) => text),
    ...arrows.map(({ label }) => label.text),
  ];
  return texts.reduce((count, { lines }) => count + lines.length, 0);
}
