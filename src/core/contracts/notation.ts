import type { Datum } from "./datum.js";
import { briefText, keyText, writeElements, writeParts } from "./datum-text.js";

/* How each language writes values. A saved run is shown without its language, so this file imports none. */

/** `steps` is the language of `.steps` files, `tla` is TLA+. */
export type LanguageName = "steps" | "tla";

export interface Notation {
  /** Formats a value in about `maxLength` characters. Default: the whole value. */
  text(datum: Datum, maxLength?: number): string;
  /** Formats the text between the brackets of `m[a, b]`. */
  key(key: Datum): string;
  /** The text before the entries of a function, between a key and its value, after an entry, and after the last. */
  readonly entries: readonly [open: string, arrow: string, separator: string, close: string];
  /** The operator that joins two sequences. */
  readonly concatenation: string;
  /** The operator that compares two values. */
  readonly equality: string;
  /** The text between the name of a field and its value. */
  readonly fieldArrow: string;
  /** True if a function can end with `_: value`, which stands for all other keys. */
  readonly hasDefaultEntry: boolean;
  /** True if variables have types. Otherwise only its values show the form of a variable. */
  readonly isTyped: boolean;
  /** True if a sequence is a function on `1..n`, so that such a function has the form `seq`. */
  readonly sequenceIsFunction: boolean;
  /** True if a record is a function on strings, so that any string can be a field. */
  readonly recordIsFunction: boolean;
  /** True if a tuple has the form `seq`. The form `tuple` is then free for the keys of nested functions. */
  readonly tupleIsSequence: boolean;
}

const NOTATIONS: Readonly<Record<LanguageName, Notation>> = {
  steps: {
    text: (datum, maxLength = Infinity) => briefText(datum, maxLength),
    key: keyText,
    entries: ["[", ": ", ",", "]"],
    concatenation: "++",
    equality: "==",
    fieldArrow: ": ",
    hasDefaultEntry: true,
    isTyped: true,
    sequenceIsFunction: false,
    recordIsFunction: false,
    tupleIsSequence: false,
  },
  tla: {
    text: (datum, maxLength = Infinity) => tlaText(datum, maxLength),
    key: tlaKey,
    entries: ["(", " :> ", " @@", ")"],
    concatenation: "\\o",
    equality: "=",
    fieldArrow: " |-> ",
    hasDefaultEntry: false,
    isTyped: false,
    sequenceIsFunction: true,
    recordIsFunction: true,
    tupleIsSequence: true,
  },
};

export function notationOf(language: LanguageName = "steps"): Notation {
  return NOTATIONS[language];
}

/** `TRUE`, `"s"`, `<<1, 2>>`, `[a |-> 1]`, `(1 :> a @@ 3 :> b)` */
function tlaText(datum: Datum, maxLength: number): string {
  if (typeof datum === "boolean") return datum ? "TRUE" : "FALSE";
  if (typeof datum === "number") return String(datum);
  if (datum === null) return "?";
  if ("string" in datum) return briefString(datum.string, Math.max(maxLength, MIN_CUT_LENGTH));
  if ("variant" in datum) return datum.variant;
  if ("set" in datum) return `{${writeElements(datum.set, maxLength, tlaText)}}`;
  if ("tuple" in datum) return `<<${writeParts(datum.tuple, maxLength, tlaText)}>>`;
  if ("seq" in datum) return `<<${writeElements(datum.seq, maxLength, tlaText)}>>`;
  if ("record" in datum && datum.record.length > 0 && datum.record.every(([name]) => isFieldName(name)))
    return `[${writeParts(datum.record, maxLength, ([name, part], room) => `${name} |-> ${tlaText(part, room)}`)}]`;
  const entries =
    "record" in datum ? datum.record.map(([name, part]) => [{ string: name }, part] as const) : datum.function;
  if (entries.length === 0) return "<<>>";
  const writeEntry = ([key, part]: readonly [Datum, Datum], room: number): string =>
    `${tlaText(key, room)} :> ${tlaText(part, room)}`;
  return `(${writeElements(entries, maxLength, writeEntry, " @@ ")})`;
}

/** `f[a, b]` means `f[<<a, b>>]`. */
function tlaKey(key: Datum): string {
  const items = typeof key !== "object" || key === null ? [] : "tuple" in key ? key.tuple : "seq" in key ? key.seq : [];
  return (items.length > 1 ? items : [key]).map((item) => tlaText(item, Infinity)).join(", ");
}

/** True if the name can follow a dot. A TLA+ record can have any string as a key. */
export function isFieldName(name: string): boolean {
  return /^[\d_]*[\p{L}][\p{L}\p{M}\p{N}_]*$/u.test(name);
}

const ESCAPES: Readonly<Record<string, string>> = { "\t": "t", "\n": "n", "\f": "f", "\r": "r" };

/** A shorter string is never cut. */
const MIN_CUT_LENGTH = 120;

/** `"abc"… 4,094 more` */
function briefString(text: string, maxLength: number): string {
  if (text.length <= 2 * maxLength) return quote(text);
  const start = text.slice(0, maxLength).replace(/\p{Surrogate}$/u, "");
  return `${quote(start)}… ${(text.length - start.length).toLocaleString("en-US")} more`;
}

function quote(text: string): string {
  return `"${text.replace(/["\\\t\n\f\r]/g, (sign) => `\\${ESCAPES[sign] ?? sign}`)}"`;
}
