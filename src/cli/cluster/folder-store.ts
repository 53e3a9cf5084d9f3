import { randomUUID } from "node:crypto";
import { readSync } from "node:fs";
import { type FileHandle, link, mkdir, open, readdir, readFile, realpath, rm, rmdir } from "node:fs/promises";
import { constants } from "node:os";
import { dirname, join, relative, resolve, sep } from "node:path";
import { confined, type Store, StoreError } from "../../features/cluster/store.js";
import { withOpenFile } from "../../node/atomic-write.js";
import { errorCode } from "../../node/errors.js";

const OPEN_ATTEMPTS = 20;

/** A store in a folder that all machines share. `link` makes a file appear whole, and fails if it exists. */
export class FolderStore implements Store {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  get(name: string, range?: { readonly start: number; readonly length: number }): Promise<Uint8Array | undefined> {
    return this.#attempt("read", async () => {
      const path = join(this.#root, confined(name));
      try {
        return range === undefined ? await readFile(path) : withOpenFile(path, "r", (file) => readRange(file, range));
      } catch (error) {
        return ignore("ENOENT")(error);
      }
    });
  }

  put(name: string, pieces: readonly Uint8Array[]): Promise<void> {
    return this.#attempt("written", async () => {
      const path = join(this.#root, confined(name));
      await this.#write(path, pieces);
      await syncFolder(dirname(path));
    });
  }

  create(name: string, bytes: Uint8Array): Promise<void> {
    return this.#attempt("written", async () => {
      const path = join(this.#root, confined(name));
      const draft = `${path}.${randomUUID()}.draft`;
      await this.#write(draft, [bytes]);
      await link(draft, path)
        .catch(ignore("EEXIST"))
        .finally(() => rm(draft, { force: true }));
      await syncFolder(dirname(path));
    });
  }

  /** It includes the drafts of `create`, so that those of a killed process can be removed. */
  list(folder: string): Promise<string[]> {
    const below = async (path: string): Promise<string[]> => {
      const entries = (await readdir(path, { withFileTypes: true }).catch(ignore("ENOENT"))) ?? [];
      const found = entries.map((entry) => {
        const inner = join(path, entry.name);
        return entry.isDirectory() ? below(inner) : inner;
      });
      return (await Promise.all(found)).flat();
    };
    const nameOf = (path: string): string => relative(this.#root, path).split(sep).join("/");
    return this.#attempt("read", async () => {
      const path = join(this.#root, confined(folder));
      const real = await realpath(path).catch(ignore("ENOENT"));
      // What is listed gets removed, and a symbolic link may lead to the files of anything else.
      const isOwn = real !== undefined && real === resolve(await realpath(this.#root), folder);
      return isOwn ? (await below(path)).map(nameOf) : [];
    });
  }

  /** It also removes the folders that become empty. */
  remove(names: readonly string[]): Promise<void> {
    return this.#attempt("written", async () => {
      for (const name of names) await rm(join(this.#root, confined(name)), { force: true });
      for (const first of new Set(names.map((name) => dirname(name))))
        for (let folder = first; folder !== "."; folder = dirname(folder))
          await rmdir(join(this.#root, folder)).catch(() => undefined);
    });
  }

  async #write(path: string, pieces: readonly Uint8Array[]): Promise<void> {
    const file = await this.#openNew(path);
    try {
      let written = pieces.length === 0 ? 0 : (await file.writev(pieces)).bytesWritten;
      // After a short write, the next call reports the cause.
      for (const piece of pieces) {
        for (let done = written; done < piece.length;) done += (await file.write(piece, done)).bytesWritten;
        written = Math.max(0, written - piece.length);
      }
      await file.datasync();
    } catch (error) {
      await rm(path, { force: true });
      throw error;
    } finally {
      await file.close();
    }
  }

  /** Another process can remove a folder between `mkdir` and `open`, while it is empty. */
  async #openNew(path: string): Promise<FileHandle> {
    for (let attempt = 1; attempt < OPEN_ATTEMPTS; attempt++) {
      const file = await open(path, "wx").catch(ignore("ENOENT"));
      if (file !== undefined) return file;
      await this.#makeFolderOf(path).catch(ignore("ENOENT"));
    }
    return open(path, "wx");
  }

  async #makeFolderOf(path: string): Promise<void> {
    await mkdir(dirname(path), { recursive: true });
    for (let folder = dirname(relative(this.#root, path)); folder !== "."; folder = dirname(folder))
      await syncFolder(join(this.#root, dirname(folder)));
  }

  async #attempt<T>(done: "read" | "written", act: () => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (error) {
      const code = errorCode(error);
      if (code === undefined) throw error;
      // Node has no code for EDQUOT.
      const isFull = code === "ENOSPC" || (error as NodeJS.ErrnoException).errno === -constants.errno.EDQUOT;
      throw new StoreError(`the store ${this.#root} ${isFull ? "is full" : `cannot be ${done}`} (${code})`, isFull);
    }
  }
}

function ignore(code: string): (error: unknown) => undefined {
  return (error) => {
    if (errorCode(error) !== code) throw error;
    return undefined;
  };
}

/** A job reads thousands of small ranges in a thread of its own. Asynchronous calls would cost more than the reads. */
function readRange(file: number, { start, length }: { start: number; length: number }): Uint8Array {
  const bytes = Buffer.allocUnsafeSlow(length);
  let done = 0;
  for (let count = 1; done < length && count > 0; done += count)
    count = readSync(file, bytes, done, length - done, start + done);
  return bytes.subarray(0, done);
}

/** Makes the names in a folder durable. Windows and some network file systems cannot, and need not. */
async function syncFolder(path: string): Promise<void> {
  const folder = await open(path).catch(() => undefined);
  try {
    await folder?.sync();
  } catch (error) {
    if (errorCode(error) === "EIO" || errorCode(error) === "ENOSPC") throw error;
  } finally {
    await folder?.close();
  }
}
