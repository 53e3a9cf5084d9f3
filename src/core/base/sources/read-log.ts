import type { Files } from "./import-graph.js";
import { resolvePath } from "./paths.js";

/** `Files.read`, with `Files.identify` as a member if the host has one. */
export type Read = Files["read"] & Pick<Files, "identify">;

/** A file that a compilation has read, or another path of such a file. Paths are from the folder of the main file. */
export interface StoredFile {
  readonly path: string;
  readonly text?: string | undefined;
  /** The path under which the file was found first. */
  readonly sameAs?: string | undefined;
}

/** The files of a host, with a record from which `storedReader` answers the same. Keys are first paths. */
export class ReadLog implements Files {
  readonly #firstPaths = new Map<string, string>();
  readonly #stored = new Map<string, StoredFile>();

  constructor(
    /** The name of the main file. */
    readonly name: string,
    private readonly host: Read | undefined,
  ) {}

  get stored(): readonly StoredFile[] {
    return [...this.#stored.values()];
  }

  read(path: string): string {
    if (this.host === undefined) throw new Error("no other files are available");
    const text = this.host(path);
    this.record(path, text);
    return text;
  }

  record(path: string, text: string): void {
    this.#store({ path: resolvePath("", path), text });
  }

  identify(path: string): string {
    const key = this.host?.identify?.(path) ?? resolvePath(this.name, path);
    const first = this.#firstPaths.getOrInsert(key, path);
    if (first !== path) this.#store({ path, sameAs: first });
    return first;
  }

  #store(file: StoredFile): void {
    this.#stored.set(file.path, { ...this.#stored.get(file.path), ...file });
  }
}

/** Returns a reader of stored files. `fallback` reads the others. */
export function storedReader(stored: readonly StoredFile[], fallback?: Read): Read {
  const files = new Map(stored.map((file) => [file.path, file]));
  const identify = (path: string): string => files.get(path)?.sameAs ?? path;
  const read = (written: string): string => {
    const path = resolvePath("", written);
    const text = files.get(path)?.text ?? files.get(identify(path))?.text ?? fallback?.(written);
    if (text === undefined) throw new Error("there is no such file");
    return text;
  };
  return Object.assign(read, { identify });
}
