import { cached } from "../../../base/cached.js";
import type { Diagnostic } from "../../../base/diagnostic.js";
import type { DataHost, SpecData, WriteMode } from "../../core.js";
import { fromString, type Heap, type Value } from "../../values/index.js";
import { missingFile, noHost, notRecorded } from "./errors.js";

/** A file that is being turned into a value. */
export interface DataFile {
  readonly heap: Heap;
  readonly path: string;
  readonly text: string;
  intern(text: string): Value;
  warnOnce(warning: () => Diagnostic): void;
}

/** The files and the environment of a spec. A file is read once, and again only after the spec has written. */
export class DataStore {
  /** While it is set, it collects the strings that are read, in their order. */
  strings: Set<string> | undefined;
  /** The first one of each file, by its path. */
  readonly warnings = new Map<string, Diagnostic>();
  readonly #texts: Map<string, string | undefined>;
  #values = new WeakMap<Heap, Map<string, Value>>();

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

  /** @param format identifies what `parse` does */
  parsed(heap: Heap, path: string, format: string, parse: (file: DataFile) => Value): Value {
    const values = cached(this.#values, heap, () => new Map<string, Value>());
    return cached(values, `${format}\0${path}`, () => {
      const text = this.text(path);
      if (text === undefined) throw missingFile(path);
      const intern = (string: string): Value => {
        this.strings?.add(string);
        return fromString(heap, string);
      };
      return parse({ heap, path, text, intern, warnOnce: (warning) => cached(this.warnings, path, warning) });
    });
  }

  environment(): Readonly<Record<string, string>> {
    this.record.environment ??= this.#hostFor("the environment").environment(this.wanted);
    return this.record.environment;
  }

  write(path: string, text: string, mode: WriteMode): boolean {
    if (this.host === "recorded") return true;
    // Several paths can lead to one file.
    this.#texts.clear();
    this.#values = new WeakMap();
    return this.#hostFor(`the file \`${path}\``).write(path, text, mode);
  }

  #hostFor(what: string): DataHost {
    if (this.host === undefined) throw noHost(what);
    if (this.host === "recorded") throw notRecorded(what);
    return this.host;
  }
}

/** Splits a text at any kind of line break. The last line needs none. */
export function linesOf(text: string): string[] {
  const lines = text.split(/\r\n?|\n/);
  if (lines.at(-1) === "") lines.pop();
  return lines;
}
