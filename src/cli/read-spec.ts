import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { skipWrites } from "../node/data-files.js";
import { readSpec as readFile, refuseEmpty } from "../node/files.js";
import type { LargeSpec } from "../node/text-memory.js";
import { send, termination } from "./supervisor/supervisor-messages.js";

let openTexts: ReadonlyMap<string, string> = new Map();

/** Takes the texts of open documents, by path, instead of their files. */
export function useOpenTexts(texts: Readonly<Record<string, string>>): void {
  openTexts = new Map(Object.entries(texts).map(([path, text]) => [realPath(path), text]));
}

/** Lets the main thread end the command if compiling takes too much memory. */
export function onLargeSpec(spec: LargeSpec): void {
  if (termination() === undefined) send({ kind: "compiling", spec });
}

/** Follows links in the folder of a file that need not exist. */
function realPath(path: string): string {
  const folder = resolve(dirname(path));
  return join(existsSync(folder) ? realpathSync(folder) : folder, basename(path));
}

/**
 * Reads the text of a spec. A thread that reports for a terminated one gets the text that this one has read.
 *
 * @throws CallError E0701 to E0707
 */
export function readSpec(path: string): string {
  if (termination() !== undefined) skipWrites();
  const cached = termination()?.texts.get(path);
  if (cached !== undefined) return cached;
  const open = openTexts.size === 0 ? undefined : openTexts.get(realPath(path));
  const text = open === undefined ? readFile(path) : refuseEmpty(open, path);
  send({ kind: "read", path, text });
  return text;
}
