/*
 * A check compares the translation of PlusCal in a file with up to five new ones, which is too slow for each key. So
 * the service hides either the translation or the algorithm from the resolver. All offsets stay.
 */
import type { Span } from "../../core/base/source.js";
import { findMarkers, isEdited } from "../pluscal/markers.js";

export interface Readings {
  /** The text that decides which names the module has. */
  readonly main: string;
  /** The text for the errors of the algorithm, if `main` hides that. */
  readonly algorithm?: string;
}

export function readingsOf(text: string): Readings {
  const markers = findMarkers(text);
  if (markers === undefined) return { main: text };
  const { body } = markers;
  const asWritten = text.replace(/--(?=algorithm|fair)/g, "  ");
  if (body === undefined) return { main: asWritten };
  const translation = text.slice(body.start, body.end);
  // An algorithm may only illustrate a spec that is written by hand.
  if (translation.trim() === "") return { main: /^Next\s*==/m.test(text) ? asWritten : text };
  const algorithm = withoutTranslation(text, body);
  return isEdited(text, markers) === false ? { main: algorithm } : { main: asWritten, algorithm };
}

/** A translation with `Lbl_1` allows added labels. An option takes its place, unless the file has its own options. */
function withoutTranslation(text: string, { start, end }: Span): string {
  const blanked = `${text.slice(0, start)}${" ".repeat(end - start - 1)}\n${text.slice(end)}`;
  if (!/\bLbl_\d/.test(text.slice(start, end))) return blanked;
  return /PlusCal\s+options/.test(text) ? text : `${blanked}\n\\* PlusCal options (label)`;
}
