import type { Diagnostic } from "../../../core/base/diagnostic.js";
import type { DataHost, SpecData, WriteMode } from "../../core.js";
import { copyValue, fromString, type Heap, isStorable, tupleOf, type Value } from "../../values/index.js";
import { missingFile, noHost, notRecorded } from "./errors.js";
import { type ChangedNumbers, NumberPlaces, type PlaceKey } from "./number-places.js";

const VALUES_PER_RESERVATION = 2 ** 13;
/** With this many places of changed numbers in a file, new keys are no longer told apart. */
const MAX_PLACES = 2 ** 12;

/** A file that is being turned into a value. */
export interface DataFile {
  readonly heap: Heap;
  readonly path: string;
  readonly text: string;
  readonly isLenient: boolean;
  intern(text: string): Value;
  /** Must be called for each value, so that the host can limit the memory. */
  count(): void;
  /** @param keys lead from the value of the file to the number */
  noteChangedNumber(keys: readonly PlaceKey[], warning: () => Diagnostic): void;
  /** Receives each sequence, with the lines on which its items begin. */
  readonly onSequence?: (value: Value, lines: readonly number[]) => void;
}

interface PlacedSequence {
  readonly path: string;
  readonly value: Value;
  readonly lines: readonly number[];
}

interface Parsed {
  readonly value: Value;
  readonly file: DataFile;
  readonly parse: (file: DataFile) => Value;
}

/** The files and the environment of a spec. A file is read once, and again only after the spec has written. */
export class DataStore {
  /** While it is set, it collects the strings that are read, in their order. */
  strings: Set<string> | undefined;
  /** By the path of the file. */
  readonly changedNumbers = new Map<string, ChangedNumbers>();
  readonly #texts: Map<string, string | undefined>;
  readonly #lookedUp = new Set<string>();
  #count = 0;
  #values = new WeakMap<Heap, Map<string, Parsed>>();
  /** The latest of each value on a lasting heap. A copy of it takes less time than parsing. */
  readonly #originals = new Map<string, Parsed>();

  /**
   * @param record receives what is read
   * @param host `recorded`: there is only the record, and the writes have already taken place
   * @param wanted the variables of the environment that the spec may look up
   */
  constructor(
    readonly record: SpecData,
    private readonly host: DataHost | "recorded" | undefined,
    private readonly wanted: readonly string[] = [],
  ) {
    this.#texts = new Map(record.files.map(({ path, text }) => [path, text]));
  }

  /** Returns undefined if there is no such file. */
  text(path: string): string | undefined {
    if (this.#texts.has(path)) return this.#texts.get(path);
    const text = this.#hostFor(`the file \`${path}\``).read(path);
    const { files } = this.record;
    const known = files.findIndex((file) => file.path === path);
    files[known < 0 ? files.length : known] = text === undefined ? { path } : { path, text };
    this.#texts.set(path, text);
    return text;
  }

  /** @param format identifies what `parse` does, on any heap */
  parsed(heap: Heap, path: string, format: string, parse: (file: DataFile) => Value): Value {
    const values = this.#values.getOrInsertComputed(heap, () => new Map<string, Parsed>());
    const key = `${format}\0${path}`;
    return values.getOrInsertComputed(key, () => {
      const text = this.text(path);
      if (text === undefined) throw missingFile(path);
      const intern = (string: string): Value => {
        this.strings?.add(string);
        return fromString(heap, string);
      };
      const count = (): void => {
        // The table of a heap grows by doubling.
        if (++this.#count % VALUES_PER_RESERVATION === 0) this.#liveHost?.reserve?.(path, heap.bytes / 2);
      };
      const { isLenient = false } = this.record;
      const file: DataFile = {
        heap,
        path,
        text,
        intern,
        count,
        isLenient,
        noteChangedNumber: (keys, warning) => this.#noteChangedNumber(path, keys, warning),
      };
      const original = this.strings === undefined ? this.#originals.get(key) : undefined;
      const value = original ? copyValue(original.file.heap, heap, original.value, count) : parse(file);
      if (heap.isLasting && isStorable(heap, value)) this.#originals.set(key, { value, file, parse });
      return { value, file, parse };
    }).value;
  }

  #noteChangedNumber(path: string, keys: readonly PlaceKey[], warning: () => Diagnostic): void {
    const { places, warnings } = this.changedNumbers.getOrInsertComputed(
      path,
      (): ChangedNumbers => ({ places: new NumberPlaces(), warnings: [] }),
    );
    const place = places.descend(keys, warnings.length < MAX_PLACES);
    if (place.warning !== undefined) return;
    place.warning = warning();
    warnings.push(place.warning);
  }

  /** Parses the files of a heap again, to list their sequences. */
  sequences(heap: Heap): readonly PlacedSequence[] {
    const found: PlacedSequence[] = [];
    for (const { file, parse } of this.#values.get(heap)?.values() ?? [])
      parse({ ...file, count: () => {}, onSequence: (value, lines) => found.push({ path: file.path, value, lines }) });
    return found;
  }

  environment(): Readonly<Record<string, string>> {
    this.record.environment ??= this.#hostFor("the environment").environment(this.wanted);
    return this.record.environment;
  }

  get mayHideVariables(): boolean {
    return this.wanted.length > 0;
  }

  /** Lets the host refuse a variable whose name the spec has computed. */
  lookUp(name: string): void {
    if (this.#lookedUp.has(name)) return;
    this.#liveHost?.environment([name]);
    this.#lookedUp.add(name);
  }

  write(path: string, text: string, mode: WriteMode): boolean {
    if (this.host === "recorded") return true;
    // Several paths can lead to one file.
    this.#texts.clear();
    this.#originals.clear();
    this.#values = new WeakMap();
    return this.#hostFor(`the file \`${path}\``).write(path, text, mode);
  }

  get #liveHost(): DataHost | undefined {
    return this.host === "recorded" ? undefined : this.host;
  }

  #hostFor(what: string): DataHost {
    if (this.host === undefined) throw noHost(what);
    if (this.host === "recorded") throw notRecorded(what);
    return this.host;
  }
}

/** Splits a text at any kind of line break. The last line needs none. */
export function* linesOf(text: string): Generator<string, void, undefined> {
  let start = 0;
  for (const { index, 0: lineBreak } of text.matchAll(/\r\n?|\n/g)) {
    yield text.slice(start, index);
    start = index + lineBreak.length;
  }
  if (start < text.length) yield text.slice(start);
}

/** Returns the sequence of the values of all lines that have one. The first line has the number 1. */
export function parseLines(
  { heap, text, onSequence }: DataFile,
  parse: (line: string, number: number) => Value | undefined,
): Value {
  const values: Value[] = [];
  const lines: number[] = [];
  let number = 0;
  for (const line of linesOf(text)) {
    const value = parse(line, ++number);
    if (value !== undefined) values.push(value);
    if (value !== undefined && onSequence) lines.push(number);
  }
  const sequence = tupleOf(heap, values);
  onSequence?.(sequence, lines);
  return sequence;
}
