import { partsOfUnion } from "./enumerate.js";
import { domainOf, tupleLength, valueAt } from "./functions.js";
import type { Heap } from "./heap.js";
import { operand } from "./lazy-sets.js";
import {
  ANYTHING,
  BOOLEAN,
  DIFFERENCE,
  FILTERED,
  FUNCTION,
  FUNCTIONS,
  INTEGER,
  INTEGERS,
  INTERSECTION,
  INTERVAL,
  MODEL,
  NATURALS,
  PRODUCT,
  SEQUENCES,
  SET,
  STRING,
  STRINGS,
  SUBSETS,
  TAG,
  TRUE,
  UNION,
  type Value,
} from "./nodes.js";
import { textOf, toInteger } from "./scalars.js";
import { elementAt, elementsOf, sizeOf } from "./sets.js";
import { TooLargeValue } from "./value-error.js";

const BRIEF_LENGTH = 60;
/** Shared parts let a small value have a text of any length. */
const MAX_LENGTH = 1 << 26;
const ESCAPES: Readonly<Record<string, string>> = { "\t": "\\t", "\n": "\\n", "\f": "\\f", "\r": "\\r" };

/** Returns a value in TLA+ notation, on one line, as TLC prints it. A lazy set is shown as its description. */
export function show(h: Heap, value: Value): string {
  const writer = new Writer(h, MAX_LENGTH);
  writer.value(value);
  if (writer.text.length > MAX_LENGTH) throw new TooLargeValue(`${brief(h, value)} is too large to print`);
  return writer.text;
}

/** Like `show`, but leaves out the later parts of a long value. */
export function brief(h: Heap, value: Value): string {
  const writer = new Writer(h, BRIEF_LENGTH);
  writer.value(value);
  return writer.text;
}

/** True for an explicit function whose keys are all strings that can be written as field names. */
export function isRecord(h: Heap, value: Value): boolean {
  return (h.header(value) & TAG) === FUNCTION && areFields(h, domainOf(h, value));
}

function areFields(h: Heap, domain: Value): boolean {
  const isField = (key: Value): boolean =>
    h.header(key) === STRING && /^(?![WS]F_.)(?=.*\p{L})[\p{L}\p{Nd}_]+$/u.test(textOf(h, key));
  return sizeOf(h, domain) > 0 && elementsOf(h, domain).every(isField);
}

class Writer {
  text = "";

  constructor(
    readonly h: Heap,
    readonly limit: number,
  ) {}

  value(value: Value): void {
    const { h } = this;
    const tag = h.header(value) & TAG;
    if (tag === BOOLEAN) this.text += value === TRUE ? "TRUE" : "FALSE";
    else if (tag === INTEGER) this.text += toInteger(h, value);
    else if (tag === MODEL) this.text += textOf(h, value);
    else if (tag === STRING) this.#string(textOf(h, value));
    else if (tag === SET) this.#list("{", ", ", "}", sizeOf(h, value), (i) => this.value(elementAt(h, value, i)));
    else if (tag === FUNCTION) this.#function(value);
    else this.#lazy(value, tag);
  }

  #string(whole: string): void {
    const text = whole.length > this.limit ? `${whole.slice(0, this.limit)}...` : whole;
    this.text += `"${text.replace(/["\\\t\n\f\r]/g, (character) => ESCAPES[character] ?? `\\${character}`)}"`;
  }

  #function(f: Value): void {
    const { h } = this;
    const domain = domainOf(h, f);
    const size = sizeOf(h, domain);
    if (tupleLength(h, f) >= 0) this.#list("<<", ", ", ">>", size, (i) => this.value(valueAt(h, f, i)));
    else if (areFields(h, domain)) {
      this.#list("[", ", ", "]", size, (i) => this.#mix(textOf(h, elementAt(h, domain, i)), " |-> ", valueAt(h, f, i)));
    } else this.#list("(", " @@ ", ")", size, (i) => this.#mix(elementAt(h, domain, i), " :> ", valueAt(h, f, i)));
  }

  #lazy(node: Value, tag: number): void {
    const { h } = this;
    const first = operand(h, node, 0);
    const second = operand(h, node, 1);
    if (this.text.length > this.limit) this.text += "...";
    else if (tag === INTERVAL) this.text += `${first}..${second}`;
    else if (tag === NATURALS) this.text += "Nat";
    else if (tag === INTEGERS) this.text += "Int";
    else if (tag === STRINGS) this.text += "STRING";
    else if (tag === ANYTHING) this.text += "Any";
    else if (tag === SUBSETS) this.#mix("SUBSET ", first);
    else if (tag === SEQUENCES) this.#mix("Seq(", first, ")");
    else if (tag === FUNCTIONS) this.#mix("[", first, " -> ", second, "]");
    else if (tag === UNION) this.#union(partsOfUnion(h, node));
    else if (tag === INTERSECTION) this.#mix("(", first, " \\cap ", second, ")");
    else if (tag === DIFFERENCE) this.#mix("(", first, " \\ ", second, ")");
    else if (tag === FILTERED) this.#mix("{x \\in ", first, " : ...}");
    else if (tag !== PRODUCT) this.#mix("[x \\in ", first, " |-> ...]");
    else if (h.header(elementAt(h, first, 0)) === STRING) {
      this.#list("[", ", ", "]", sizeOf(h, first), (i) =>
        this.#mix(textOf(h, elementAt(h, first, i)), ": ", operand(h, node, 1 + i)),
      );
    } else this.#list("(", " \\X ", ")", sizeOf(h, first), (i) => this.value(operand(h, node, 1 + i)));
  }

  #union(parts: readonly Value[]): void {
    this.#list("(", " \\cup ", ")", parts.length, (i) => this.value(parts[i] as Value));
  }

  #mix(...parts: readonly (string | Value)[]): void {
    for (const part of parts) {
      if (typeof part === "string") this.text += part;
      else this.value(part);
    }
  }

  #list(open: string, separator: string, close: string, count: number, write: (index: number) => void): void {
    this.text += open;
    for (let i = 0; i < count; i++) {
      if (i > 0) this.text += separator;
      if (this.text.length > this.limit) {
        this.text += "...";
        break;
      }
      write(i);
    }
    this.text += close;
  }
}
