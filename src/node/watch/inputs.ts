import { existsSync, readdirSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { attempt } from "../attempt.js";

/* Reports the files and folders on which the result of a command depends, so that `--watch` can follow them. */

export interface InputObserver {
  /** The command is about to look at this path, which need not exist. */
  onInput(path: string, stamp: string): void;
  /** A TLA+ module is about to write the file with this real path. */
  onOutput(path: string): void;
}

/** The stamp of a path that is missing, a pipe or a device. */
export const NO_STAMP = "";

let observer: InputObserver | undefined;

export function observeInputs(given: InputObserver): void {
  observer = given;
}

/** Has to precede the reading, so that a save between the two counts as a change. */
export function noteInput(path: string): void {
  observer?.onInput(resolve(path), stampOf(path));
}

/** Like `existsSync`, for a file whose appearance would change the result. */
export function hasInput(path: string): boolean {
  noteInput(path);
  return existsSync(path);
}

export function noteOutput(path: string): void {
  observer?.onOutput(path);
}

/** True for the name of a spec, a module or a configuration. */
export function isSpecName(name: string): boolean {
  return /\.(steps|tla|cfg)$/i.test(name);
}

/** Returns a text that changes if a file is saved, or if a folder gains or loses a spec or a folder. Follows links. */
export function stampOf(path: string): string {
  const stat = attempt(() => statSync(path, { bigint: true, throwIfNoEntry: false }));
  if (stat?.isFile()) return `${stat.ino} ${stat.size} ${stat.mtimeNs} ${stat.ctimeNs}`;
  if (!stat?.isDirectory()) return NO_STAMP;
  const entries = attempt(() => readdirSync(path, { withFileTypes: true })) ?? [];
  const names = entries.filter((entry) => entry.isDirectory() || isSpecName(entry.name)).map(({ name }) => name);
  return JSON.stringify(names.filter((name) => !name.startsWith(".")).sort());
}
