import { constants, existsSync, mkdirSync, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { quoteForShell } from "../core/base/advised-command.js";
import { limits } from "../core/base/limits.js";
import type { DataHost, WriteMode } from "../tla/core.js";
import { withOpenFile, writeFully } from "./atomic-write.js";
import { attempt } from "./attempt.js";
import { confinedVariables, inheritedVariables } from "./data-variables.js";
import { callError, unreadable } from "./errors.js";
import { isInside, orCannotWrite, readText, refuseEmptyPath, refuseMissingFolder } from "./files.js";
import { refuseOutput } from "./outputs.js";
import { reserveWithin } from "./text-memory.js";
import { onNewCommand } from "./watch/command-state.js";
import { noteInput, noteOutput } from "./watch/inputs.js";

/* The files and the environment that a TLA+ module may use. */

export interface DataOptions {
  /** Folders below which a TLA+ module may read, besides its own. */
  readonly allowRead?: readonly string[] | undefined;
  /** Folders below which it may write and read. */
  readonly allowWrite?: readonly string[] | undefined;
  /** The variables of the environment that it may read: `NAME`, or `NAME=VALUE`. */
  readonly env?: readonly string[] | undefined;
  /** Maximum resident bytes of the process. */
  readonly memory?: number | undefined;
}

const MAX_LINKS = 40;
/** While it is read, a text is in memory as bytes and as a string. */
const TEXT_COPIES = 2;
/** Bytes of a file that is read without a look at the memory. */
const SMALL_FILE = 2 ** 16;
const { O_APPEND, O_CREAT, O_EXCL, O_NOFOLLOW, O_TRUNC, O_WRONLY } = constants;
const FLAGS = { replace: O_TRUNC, append: O_APPEND, overwrite: 0, fail: O_EXCL };

let isRepeating = false;
/** The files that this command has written. */
const written = new Set<string>();
onNewCommand(() => written.clear());

/** Makes all writes of this thread do nothing, because it repeats the work of a terminated one. */
export function skipWrites(): void {
  isRepeating = true;
}

/** Follows all links in an absolute path, also those to a file that does not exist yet. */
function realPathOf(path: string, links = 0): string {
  const real = attempt(() => realpathSync.native(path));
  if (real !== undefined || dirname(path) === path) return real ?? path;
  if (links > MAX_LINKS) throw unreadable(path, "ELOOP");
  const folder = realPathOf(dirname(path), links);
  const own = join(folder, basename(path));
  const target = attempt(() => readlinkSync(own));
  return target === undefined ? own : realPathOf(resolve(folder, target), links + 1);
}

function realFolders(folders: readonly string[]): readonly string[] {
  return folders.map((folder) => realPathOf(resolve(folder)));
}

function writableFolders(folders: readonly string[]): readonly string[] {
  for (const folder of folders) refuseEmptyPath(folder, "--allow-write");
  return realFolders(folders);
}

function isBelow(file: string, folders: readonly string[]): boolean {
  return folders.some((folder) => isInside(file, folder));
}

function confine(verb: "read" | "write", path: string, file: string, folders: readonly string[]): string {
  if (isBelow(file, folders)) return file;
  const hint = `to allow it, add \`--allow-${verb} ${quoteForShell(dirname(file))}\``;
  throw callError("E1440", `the spec may not ${verb} \`${path}\``, hint);
}

function read(file: string, reserve: (bytes: number) => void): string | undefined {
  if (attempt(() => statSync(file).isDirectory())) throw unreadable(file, "it is a folder");
  const onSize = (bytes: number): void => {
    if (bytes > SMALL_FILE) reserve(TEXT_COPIES * bytes);
  };
  return existsSync(file) ? readText(file, limits.dataSize.value, onSize) : undefined;
}

function write(file: string, text: string, { existing, missing }: WriteMode): boolean {
  if (isRepeating) return true;
  const isThere = existsSync(file);
  if ((isThere ? existing : missing) === "fail") return false;
  if (isThere && !written.has(file)) refuseOutput(file, { isOwn: (start) => firstLine(start) === firstLine(text) });
  written.add(file);
  noteOutput(file);
  orCannotWrite(file, () => {
    if (!isThere) mkdirSync(dirname(file), { recursive: true });
    const flags = O_WRONLY | O_CREAT | O_NOFOLLOW | FLAGS[existing];
    withOpenFile(file, flags, (opened) => writeFully(opened, Buffer.from(text)));
  });
  return true;
}

/** A module may generate a spec, and replace it in the next check. */
function firstLine(text: string): string | undefined {
  return text.trimStart().split("\n", 1)[0];
}

/** True if the path is `start`, or continues it as a folder. Windows has `/` besides its own separator. */
export function startsAt(path: string, start: string, separator: string = sep): boolean {
  const asFolder = (text: string): string => text.replaceAll(separator, "/").replace(/\/?$/, "/");
  return start !== "" && asFolder(path).startsWith(asFolder(start));
}

/** Reads any file and variable, as TLC does. Paths start in the working directory. */
export function tlcHost({ allowWrite = [], memory }: DataOptions, onRead?: (path: string) => void): DataHost {
  const writable = writableFolders(allowWrite);
  const reserve = reserveWithin(memory);
  return {
    isLenient: true,
    reserve,
    read(path) {
      onRead?.(path);
      return read(path, (bytes) => reserve(path, bytes));
    },
    write: (path, text, mode) => write(confine("write", path, realPathOf(resolve(path)), writable), text, mode),
    environment: () => inheritedVariables(Object.keys(process.env)),
  };
}

/** Allows only the folder of the module, and what the options name. */
export function confinedHost(
  module: string,
  { allowRead = [], allowWrite = [], env = [], memory }: DataOptions,
): DataHost & { readonly readPaths: ReadonlySet<string> } {
  for (const folder of allowRead) refuseMissingFolder(folder);
  const writable = writableFolders(allowWrite);
  const readable = [...realFolders([dirname(module), ...allowRead]), ...writable];
  const variables = confinedVariables(env);
  const reserve = reserveWithin(memory);
  const readPaths = new Set<string>();
  const locate = (path: string): string => {
    const [beside, here] = [realPathOf(resolve(dirname(module), path)), realPathOf(resolve(path))];
    // A variable was typed in the working directory. A file of that name beside the module is another log.
    if (Object.values(variables.environment([])).some((value) => startsAt(path, value))) return here;
    const files = [beside, here];
    return files.find((file) => existsSync(file)) ?? files.find((file) => isBelow(file, writable)) ?? beside;
  };
  return {
    ...variables,
    readPaths,
    reserve,
    read(path) {
      for (const folder of [dirname(module), "."]) noteInput(resolve(folder, path));
      const file = confine("read", path, locate(path), readable);
      readPaths.add(file);
      return read(file, (bytes) => reserve(path, bytes));
    },
    write: (path, text, mode) => write(confine("write", path, locate(path), writable), text, mode),
  };
}
