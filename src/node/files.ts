import {
  accessSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  readdirSync,
  readSync,
  realpathSync,
  statSync,
} from "node:fs";
import { basename, dirname, isAbsolute, join, normalize, relative, resolve, sep } from "node:path";
import { limits } from "../core/base/limits.js";
import { UNDECODABLE } from "../core/base/source.js";
import type { Read } from "../core/base/sources/read-log.js";
import { suggest } from "../core/base/suggest.js";
import { languageOfFile } from "../core/contracts/language.js";
import { followLinks, isOpenAs, type ReplaceOptions, replaceFile, withOpenFile, writeFully } from "./atomic-write.js";
import { attempt } from "./attempt.js";
import { decodeLoosely, isBinary, isValid, REPLACEMENT, refuseInvalid } from "./decode-text.js";
import {
  absolutePath,
  binaryFile,
  callError,
  cannotWrite,
  emptyFile,
  errorCode,
  fileNotFound,
  folderGiven,
  folderNotFound,
  noSpecs,
  otherCase,
  outsideRoot,
  tooLarge,
  unreadable,
} from "./errors.js";
import { findInAnyCase, hasEnding } from "./file-names.js";
import { packageFolder } from "./version.js";
import { noteInput } from "./watch/inputs.js";

/** Bytes of the first read from a pipe. */
const BLOCK = 2 ** 16;

/** Receives the size of a buffer before it is allocated, and may throw. */
type OnSize = (bytes: number) => void;

/**
 * Reads the text of a spec.
 *
 * @throws CallError E0701 to E0707
 */
export function readSpec(path: string): string {
  const bytes = readBytes(path, limits.fileSize.value);
  return refuseEmpty(languageOfFile(path) === "tla" ? decodeTla(bytes, path) : decodeStrictly(bytes, path), path);
}

export function refuseEmpty(text: string, path: string): string {
  if (text.trim() === "") throw emptyFile(path);
  return text;
}

export function readText(path: string, limit: number = limits.fileSize.value, onSize?: OnSize): string {
  return decodeStrictly(readBytes(path, limit, onSize), path);
}

function decodeStrictly(bytes: Buffer, path: string): string {
  if (isBinary(bytes)) throw binaryFile(path);
  const text = decodeLoosely(bytes);
  if (text.includes(REPLACEMENT)) refuseInvalid(bytes, path);
  return text;
}

/**
 * Accepts comments in another encoding, as TLC does. Invalid bytes could make two strings equal, so those after a quote
 * are marked, and the lexer refuses them if they are in a string. The others become U+FFFD, as checkpoints expect.
 */
function decodeTla(bytes: Buffer, path: string): string {
  if (isBinary(bytes)) throw binaryFile(path);
  const text = decodeLoosely(bytes);
  return isValid(bytes) ? text : text.replace(/"[^\n]*/g, (rest) => rest.replaceAll(REPLACEMENT, UNDECODABLE));
}

/**
 * Reads a file or a pipe. Reads at most one byte beyond the limit, so that an endless pipe is refused too.
 *
 * @throws CallError E0701 to E0703, E0707
 */
export function readBytes(path: string, limit: number, onSize?: OnSize): Buffer {
  noteInput(path);
  try {
    return withOpenFile(path, "r", (file) => {
      const stat = fstatSync(file);
      if (stat.isDirectory()) throw folderGiven(path, findLikelyModule(path));
      if (!stat.isFile() && !stat.isFIFO()) throw unreadable(path, "not a regular file");
      if (stat.size > limit) throw tooLarge(path, stat.size, limit);
      const bytes = readUpTo(file, limit + 1, stat.size, onSize);
      if (bytes.length > limit) throw tooLarge(path, undefined, limit);
      return bytes;
    });
  } catch (error) {
    throw readError(path, error);
  }
}

/** Reads at most `max` bytes of an open file. `size` is an estimate, because a pipe has none. */
function readUpTo(file: number, max: number, size: number, onSize?: OnSize): Buffer {
  onSize?.(size);
  let bytes = Buffer.allocUnsafe(Math.min(max, Math.max(size + 1, BLOCK)));
  let length = 0;
  while (length < max) {
    if (length === bytes.length) {
      onSize?.(Math.min(max, 2 * length));
      bytes = Buffer.concat([bytes], Math.min(max, 2 * length));
    }
    const count = readSync(file, bytes, length, bytes.length - length, null);
    if (count === 0) break;
    length += count;
  }
  return bytes.subarray(0, length);
}

/** Converts an error of the file system to one for the user who named the file. */
export function readError(path: string, error: unknown): unknown {
  const code = errorCode(error);
  if (code === undefined) return error;
  if (code === "ENOENT" || code === "ENOTDIR") return fileNotFound(path, findLikelyFile(path));
  return code === "EISDIR" ? folderGiven(path, findLikelyModule(path)) : unreadable(path, code);
}

/** Returns a spec in the same folder with a name similar to that of the missing file, or else a supplied one. */
function findLikelyFile(path: string): string | undefined {
  const folder = dirname(path);
  const names = (attempt(() => readdirSync(folder)) ?? []).filter((name) => /\.(steps|tla)$/i.test(name));
  const name = basename(path);
  const likely = [`${name}.steps`, `${name}.tla`].find((each) => names.includes(each)) ?? suggest(name, names);
  return likely === undefined ? findInPackage(path) : join(folder, likely);
}

/** Returns the installed file for a path of the help or the manual, which name supplied specs as in a clone. */
export function findInPackage(path: string): string | undefined {
  const installed = join(packageFolder(), path);
  if (!/^(examples|specs)[\\/]./.test(normalize(path)) || !existsSync(installed)) return undefined;
  const near = join("node_modules", "everystep", path);
  return isSameFile(near, installed) ? near : installed;
}

/** Returns a TLA+ module of a folder without `.steps` specs, preferably one that has a configuration. */
function findLikelyModule(folder: string): string | undefined {
  const names = (attempt(() => readdirSync(folder)) ?? []).sort();
  if (names.some((name) => hasEnding(name, ".steps"))) return undefined;
  const modules = names.filter((name) => hasEnding(name, ".tla"));
  const likely = modules.find((name) => names.includes(name.replace(/tla$/i, "cfg"))) ?? modules[0];
  return likely === undefined ? undefined : join(folder, likely);
}

/**
 * Returns a function that reads the files that a spec names. It accepts only relative paths, and only files below
 * `root` after following links.
 *
 * @throws CallError E0708 and those of `readSpec`
 */
export function createFileReader(spec: string, root: string | undefined, read = readSpec): Read {
  const named = root ?? dirname(spec);
  refuseEmptyPath(named, "--root");
  const confine = (path: string): string => {
    const limit = realpathSync(named);
    const wanted = resolve(realpathSync(dirname(spec)), path);
    if (isAbsolute(path)) throw absolutePath(path);
    if (!isInside(wanted, limit)) throw outsideRoot(path, named);
    if (existsSync(wanted) && !isInside(realpathSync(wanted), limit)) throw outsideRoot(path, named);
    return wanted;
  };
  const identify = (path: string): string => attempt(() => realpathSync.native(confine(path))) ?? `unreadable ${path}`;
  const readConfined = (path: string): string => {
    const file = confine(path);
    noteInput(file);
    const actual = existsSync(file) ? undefined : findInAnyCase(dirname(spec), path);
    if (actual !== undefined && actual !== path) throw otherCase(path, actual);
    return read(file);
  };
  return Object.assign(readConfined, { identify });
}

/** @throws CallError E0734, because Node would take an empty path for the working directory */
export function refuseEmptyPath(path: string, option: string): void {
  if (path === "") throw callError("E0734", `the path of \`${option}\` is empty`, "the working directory is `.`");
}

/**
 * Checks the folder of `--root`.
 *
 * @throws CallError E0701, E0703
 */
export function refuseMissingFolder(path: string): void {
  if (!attempt(() => statSync(path).isDirectory())) noteInput(path);
  if (statSync(path, { throwIfNoEntry: false }) === undefined) throw fileNotFound(path, undefined);
  if (!statSync(path).isDirectory()) throw unreadable(path, "not a folder");
}

/**
 * Checks the folder of `--spill`.
 *
 * @throws CallError E0701, E0703, E0710
 */
export function refuseUnwritableFolder(path: string): void {
  refuseMissingFolder(path);
  orCannotWrite(path, () => accessSync(path, constants.W_OK | constants.X_OK));
}

export function isInside(path: string, folder: string): boolean {
  const relativePath = relative(folder, path);
  return relativePath !== ".." && !relativePath.startsWith(`..${sep}`) && !isAbsolute(relativePath);
}

/**
 * Returns the path in the form that GitHub and GitLab expect: relative to the root of the checkout, with `/`. Elsewhere
 * it is relative to the working directory.
 */
export function pathInCheckout(path: string): string {
  const { GITHUB_WORKSPACE, CI_PROJECT_DIR } = process.env;
  const root = resolve(GITHUB_WORKSPACE || CI_PROJECT_DIR || ".");
  const whole = resolve(path);
  return (isInside(whole, root) ? relative(root, whole) : path).replaceAll(sep, "/");
}

/**
 * Refuses an output path that cannot be written, before the command does its work.
 *
 * @throws CallError E0702, E0710, E0711
 */
export function refuseUnwritable(path: string): void {
  const folder = dirname(path);
  if (path === "") throw cannotWrite(path, "it has no name");
  orCannotWrite(path, () => {
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw folderNotFound(path, folder);
    const existing = statSync(path, { throwIfNoEntry: false });
    if (existing?.isDirectory()) throw folderGiven(path);
    if (existing !== undefined) accessSync(path, constants.W_OK);
    // A file is replaced by a draft in its folder.
    const needsDraft = existing === undefined || (existing.isFile() && !isStandardOutput(path));
    if (needsDraft) accessSync(dirname(followLinks(path)), constants.W_OK | constants.X_OK);
  });
}

/** True if two paths lead to the same file, which need not exist. */
export function isSameFile(one: string, other: string): boolean {
  const locate = (path: string): string => attempt(() => followLinks(path)) ?? resolve(path);
  return isSameInode(one, other) || locate(one) === locate(other);
}

/** True if two paths lead to one existing file, through symbolic or hard links. */
export function isSameInode(one: string, other: string): boolean {
  const [a, b] = [one, other].map((path) => attempt(() => statSync(path, { bigint: true })));
  return a !== undefined && b !== undefined && a.ino !== 0n && a.ino === b.ino && a.dev === b.dev;
}

/** Reports a failure of the file system as the reason why `path` cannot be written. */
export function orCannotWrite<T>(path: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    const code = errorCode(error);
    throw code === undefined ? error : cannotWrite(path, code);
  }
}

/**
 * Writes a complete file or nothing. Writes directly to a device or a pipe.
 *
 * @throws CallError E0702, E0710, E0711
 */
export function writeOutput(path: string, content: string | Uint8Array, options?: ReplaceOptions): void {
  refuseUnwritable(path);
  orCannotWrite(path, () => {
    // The stream keeps this in order with other output.
    if (isStandardOutput(path)) process.stdout.write(content);
    else replaceFile(path, (file) => writeFully(file, Buffer.from(content)), options);
  });
}

/** True if the path is standard output, like `/dev/stdout`. */
export function isStandardOutput(path: string): boolean {
  return isOpenAs(path, 1);
}

/**
 * Returns the spec files at and below some paths, each once, in the order of the paths and of names within a folder.
 * Skips links to folders, `node_modules`, and folders whose names begin with a dot.
 *
 * @throws CallError E0701, E0740 for a path without specs
 */
export function findSpecs(paths: readonly string[]): string[] {
  const found = new Set<string>();
  for (const path of paths) {
    noteInput(path);
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat === undefined) throw fileNotFound(path, findLikelyFile(path));
    const files = stat.isDirectory() ? listSpecs(path) : [path];
    if (files.length === 0) throw noSpecs(path);
    for (const file of files) found.add(file);
  }
  return [...found];
}

export function listSpecs(folder: string, ending = ".steps"): string[] {
  noteInput(folder);
  const names = readdirSync(folder).sort();
  return names.flatMap((name) => {
    const path = join(folder, name);
    if (name.startsWith(".") || name === "node_modules") return [];
    if (lstatSync(path).isDirectory()) return listSpecs(path, ending);
    const stat = () => statSync(path, { throwIfNoEntry: false });
    // A broken link with another ending may have nothing to do with specs.
    return hasEnding(name, ending) && (ending === ".steps" ? stat() : attempt(stat))?.isFile() ? [path] : [];
  });
}
