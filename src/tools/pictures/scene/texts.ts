import { abridge, type Font, type Text, wrap } from "../text.js";
import type { Row } from "./rows.js";

/* The texts that the stage measures and the shapes then draw. */

export interface Style {
  readonly size: number;
  /** True if the cells of a strip have only initials. */
  readonly isBrief: boolean;
  /** True if its keys have only initials too. */
  readonly hasBriefKeys?: boolean;
  /** True if the optional rows are left out. */
  readonly isLean: boolean;
}

export function fontOf(size: number, isBold = false): Font {
  return { size, lineHeight: Math.round(1.3 * size), isBold };
}

export function widthOf(text: string, font: Font): number {
  return wrap([text], font, Infinity).width;
}

/** Wraps a text. What exceeds this many lines becomes `…`. */
export function clamp(text: string, font: Font, width: number, most: number): Text {
  const whole = wrap([text], font, width);
  if (whole.lines.length <= most) return whole;
  const last = abridge(whole.lines.slice(most - 1).join(" "), font, width);
  return wrap([...whole.lines.slice(0, most - 1), ...last.lines], font, Infinity);
}

/** Returns the value of a row. A short one that has just changed shows its old value too, if the line has room. */
export function textAt({ texts, isWords }: Row, state: number, previous: number, size: number, room: number): Text {
  const [text = "", old = text] = [texts[state], texts[previous]];
  const change = `${old} → ${text}`;
  const isShown = !isWords && old !== text && old !== "" && text !== "" && change.length <= 24;
  return wrap([isShown && widthOf(change, fontOf(size)) <= room ? change : text], fontOf(size), room);
}

/** Returns the texts above the cells of a strip. They stay whole if two have the same initial. */
export function keysOf({ strip }: Row, { hasBriefKeys = false }: Style): readonly string[] {
  const keys = strip?.keys ?? [];
  const initials = keys.map((key) => briefly(key, { isBrief: hasBriefKeys }));
  return new Set(initials).size === keys.length ? initials : keys;
}

export function briefly(text: string, { isBrief }: Pick<Style, "isBrief">): string {
  return isBrief && /^\p{L}{3,}$/u.test(text) ? ([...text][0] ?? "").toUpperCase() : text;
}
