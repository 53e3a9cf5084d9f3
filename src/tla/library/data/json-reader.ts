import { limits } from "../../../core/base/limits.js";
import { FALSE, fromInteger, functionFrom, TRUE, textOf, tupleOf, type Value } from "../../values/index.js";
import { changedNumber, malformed } from "./errors.js";
import type { PlaceKey } from "./number-places.js";
import { type DataFile, linesOf, parseLines } from "./store.js";

/* `JSON.parse` would reorder keys that are numbers, and round the long numbers of which TLC keeps the low bits. */

const NUMBER = /(-?\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?/y;
const SHOWN_LENGTH = 20;

export function readJson(file: DataFile): Value {
  return new JsonReader(file, file.text, 1, "for a file with one value in each line, use `ndJsonDeserialize`").read();
}

export function readJsonLines(file: DataFile): Value {
  const hint = "each line must be one whole value; for a value of several lines, use `JsonDeserialize`";
  let count = 0;
  return parseLines(file, (line, number) =>
    line.trim() === "" ? undefined : new JsonReader(file, line, number, hint, [++count]).read(),
  );
}

/** As in TLC, a number loses its fraction, and all but its lowest 32 bits. */
function integerOf([all, whole = "", fraction = "", exponent = "0"]: RegExpExecArray): number {
  if (all === whole && whole.length < 16) return Number(whole) | 0;
  const shift = Number(exponent) - fraction.length;
  if (shift >= 32 || shift < -all.length) return 0;
  const [digits, scale] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(shift))];
  return Number(BigInt.asIntN(32, shift < 0 ? digits / scale : digits * scale));
}

/** Also compares the digits, because `Number` rounds. */
function isExact([all, whole, fraction = ""]: RegExpExecArray, integer: number): boolean {
  const significant = (digits: string): string => digits.replace(/[-0]/g, "");
  return Number(all) === integer && (all === whole || significant(whole + fraction) === significant(String(integer)));
}

class JsonReader {
  #at = 0;
  /** The line breaks before an offset. */
  #breaks = 0;
  #counted = 0;

  /**
   * @param hint for a text that has more or less than one value
   * @param keys lead from the value of the file to the one that is being read
   */
  constructor(
    private readonly file: DataFile,
    private readonly text: string,
    private readonly firstLine: number,
    private readonly hint: string,
    private readonly keys: PlaceKey[] = [],
  ) {}

  read(): Value {
    const value = this.#value(0);
    if (this.#peek() !== undefined) throw this.#error("goes on after the end of its JSON value", this.hint);
    return value;
  }

  #value(depth: number): Value {
    this.file.count();
    if (depth > limits.nesting.value) throw this.#error(`is nested more than ${limits.nesting.value} levels deep`);
    if (this.#peek() === '"') return this.#string();
    if (this.#take("{")) return this.#object(depth);
    if (this.#take("[")) return this.#array(depth);
    if (this.#take("true")) return TRUE;
    if (this.#take("false")) return FALSE;
    if (this.#take("null"))
      throw this.#error("has `null`, which is no value of TLA+", "leave the field out, or write a string");
    NUMBER.lastIndex = this.#at;
    const number = NUMBER.exec(this.text);
    if (number === null) return this.#nonFinite();
    this.#at = NUMBER.lastIndex;
    const integer = integerOf(number);
    const { heap, path, noteChangedNumber } = this.file;
    if (!isExact(number, integer))
      noteChangedNumber(this.keys, () => changedNumber(path, this.#line(), number[0], integer));
    return fromInteger(heap, integer);
  }

  /** Python writes these words. */
  #nonFinite(): Value {
    const word = ["NaN", "Infinity", "-Infinity"].find((each) => this.#take(each));
    if (word === undefined) throw this.#expected("a value");
    if (this.file.isLenient) return this.file.intern(word);
    throw this.#error(`has \`${word}\`, which is no value of JSON`, "write a string; `everystep tlc` reads it as one");
  }

  #array(depth: number): Value {
    const items: Value[] = [];
    const lines: number[] = [];
    const { heap, onSequence } = this.file;
    while (this.#hasMore("]", items.length)) {
      if (onSequence && this.#peek()) lines.push(this.#line());
      items.push(this.#part(items.length + 1, depth));
    }
    const sequence = tupleOf(heap, items);
    onSequence?.(sequence, lines);
    return sequence;
  }

  #object(depth: number): Value {
    const keys: Value[] = [];
    const values: Value[] = [];
    while (this.#hasMore("}", keys.length)) {
      if (this.#peek() !== '"') throw this.#expected("a name in double quotes");
      const key = this.#string();
      keys.push(key);
      if (!this.#take(":")) throw this.#expected("`:`");
      values.push(this.#part(textOf(this.file.heap, key), depth));
    }
    // The last value of a repeated key counts.
    return functionFrom(this.file.heap, keys.reverse(), values.reverse());
  }

  #part(key: PlaceKey, depth: number): Value {
    this.keys.push(key);
    const value = this.#value(depth + 1);
    this.keys.pop();
    return value;
  }

  #hasMore(closing: string, count: number): boolean {
    if (this.#take(closing)) return false;
    if (count > 0 && !this.#take(",")) throw this.#expected(`\`,\` or \`${closing}\``);
    return true;
  }

  #string(): Value {
    const { text } = this;
    let end = this.#at + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === "\\" ? 2 : 1;
    if (end >= text.length) throw this.#error("has a string that does not end");
    const raw = text.slice(this.#at + 1, end);
    const value = this.file.intern(raw.includes("\\") ? this.#unescape(raw) : raw);
    this.#at = end + 1;
    return value;
  }

  #unescape(raw: string): string {
    return raw.replace(/\\(?:(["\\/bfnrt]|u[\da-fA-F]{4})|.)/gs, (sequence, valid) => {
      if (valid === undefined) throw this.#error(`has the unknown escape \`${sequence}\``, "write `\\\\` for `\\`");
      return JSON.parse(`"${sequence}"`);
    });
  }

  /** Skips white space, and the byte order marks of files that were joined. */
  #peek(): string | undefined {
    for (; ; this.#at++) {
      const sign = this.text[this.#at];
      if (sign !== " " && sign !== "\n" && sign !== "\r" && sign !== "\t" && sign !== "\ufeff") return sign;
    }
  }

  #take(word: string): boolean {
    const isThere = this.#peek() === word[0] && this.text.startsWith(word, this.#at);
    if (isThere) this.#at += word.length;
    return isThere;
  }

  #expected(what: string): Error {
    const [found] = linesOf(this.text.slice(this.#at, this.#at + SHOWN_LENGTH));
    if (found !== undefined) return this.#error(`is not JSON: expected ${what}, but found \`${found}\``);
    return this.#error(`ends where ${what} must follow`, this.text === this.file.text ? undefined : this.hint);
  }

  #error(problem: string, hint?: string): Error {
    return malformed(this.file.path, this.#line(), problem, hint);
  }

  #line(): number {
    this.#breaks += this.text.slice(this.#counted, this.#at).match(/\r\n?|\n/g)?.length ?? 0;
    this.#counted = this.#at;
    return this.firstLine + this.#breaks;
  }
}
