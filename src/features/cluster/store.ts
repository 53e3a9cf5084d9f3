/** The immutable files of a search on several machines. A name is words and numbers, joined by `/`, `-` and `.`. */
export interface Store {
  /** Returns a file, or `length` bytes from `start` on, or fewer if it ends before. Undefined if it is missing. */
  get(name: string, range?: { readonly start: number; readonly length: number }): Promise<Uint8Array | undefined>;
  /** Writes a file under a name that no other writer uses. It is durable when the promise resolves. */
  put(name: string, pieces: readonly Uint8Array[]): Promise<void>;
  /** Writes a whole file at once, unless it exists. Of several writers, only one stores its bytes. */
  create(name: string, bytes: Uint8Array): Promise<void>;
  /** Returns the names of all files below a folder, which is empty or ends in `/`. */
  list(folder: string): Promise<string[]>;
  /** A file that does not exist is no error. */
  remove(names: readonly string[]): Promise<void>;
}

/** A store has failed, or a file is damaged. The message is a clause for the user, without any secret. */
export class StoreError extends Error {
  override readonly name = "StoreError";

  /** @param needsRepair true if the store is full or a file is damaged, and so the command itself is right */
  constructor(
    message: string,
    readonly needsRepair = false,
  ) {
    super(message);
  }
}

/** Parts of names come from manifests, jobs and listings, and must not lead to the files of anything else. */
export function confined(name: string): string {
  if (name.split(/[/\\]/).includes(".."))
    throw new StoreError("the store or the queue names a file outside the search");
  return name;
}
