import { useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { type Layout, layOut, type Room, type Story } from "../../src/pictures/space-time/layout.js";

/** Height that stays free, against rounding. */
const SLACK = 4;
const MAX_ZOOM = 1.2;
/** A magnified diagram keeps this height for each row, and this width, before it is magnified. */
const [ROOMY_ROW, MIN_MAGNIFIED] = [48, 540];
/** The height of the caption below a diagram without sentences. */
const CAPTION = 160;
/** A longer trace fits no room. */
const MAX_FITTED_ROWS = 40;

export interface Fit {
  /** Before the zoom. */
  readonly room: Room;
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

/**
 * Magnifies a short trace if that costs no line, and tightens one that is too large. If the sentences have no room
 * beside the lanes, it leaves them out.
 */
export function fitInto(story: Story, { width, height }: Room): Fit {
  const fitAt = (zoom: number, isBare = false, isTight = false): Fit => {
    const size = { width: width / zoom, height: height && (height - (isBare ? CAPTION : 0)) / zoom };
    const room = { ...size, isBare, hasNumbersFirst: isBare, isTight };
    return { room, zoom, layout: layOut(story, room) };
  };
  const across = ({ layout }: Fit): number => width / layout.width;
  const whole = (fit: Fit): number =>
    Math.min(across(fit), (height ?? Infinity) / (fit.layout.headerHeight + fit.layout.height));
  const isShort =
    (Math.max(story.sentences.length, 1.5 * story.causality.arrows.length) + 2) * ROOMY_ROW * MAX_ZOOM <= (height ?? 0);
  const large = isShort && width >= MIN_MAGNIFIED * MAX_ZOOM ? fitAt(MAX_ZOOM) : undefined;
  const plain = fitAt(1);
  if (large && whole(large) >= MAX_ZOOM && countLines(large) <= countLines(plain)) return large;
  if (across(plain) < 1) {
    const bare = fitAt(1, true);
    return across(bare) >= 1 ? bare : fitAt(1, true, true);
  }
  if (whole(plain) >= 1 || width < MIN_MAGNIFIED || plain.layout.rows.length > MAX_FITTED_ROWS) return plain;
  const tight = fitAt(1, false, true);
  return across(tight) >= 1 && whole(tight) > whole(plain) ? tight : plain;
}

function countLines({ layout: { rows, events, arrows } }: Fit): number {
  const texts = [
    ...rows.flatMap((row) => [row.sentence, row.note, row.reason, ...(row.isInline ? [] : [row.changes, row.effects])]),
    ...events.map(({ text }) => text),
    ...arrows.map(({ label }) => label.text),
  ];
  return texts.reduce((count, { lines }) => count + lines.length, 0);
}
