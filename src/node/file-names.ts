/* The names of files as people save them. The case of an ending never counts, so all platforms find the same files. */
import { readdirSync } from "node:fs";
import { dirname, join, parse } from "node:path";
import { attempt } from "./attempt.js";

/** @param ending in lower case */
export function hasEnding(path: string, ending: string): boolean {
  return path.toLowerCase().endsWith(ending);
}

export function filesBeside(path: string, ending = ""): string[] {
  const names = attempt(() => readdirSync(dirname(path))) ?? [];
  return names.filter((name) => hasEnding(name, ending)).sort();
}

/** Returns the path of `A.CFG` for `A.cfg`, if only that file exists. */
export function withActualEnding(path: string): string {
  const { base, name, ext } = parse(path);
  // On Windows and macOS, `existsSync` is true for both spellings.
  const files = filesBeside(path, ext.toLowerCase());
  if (files.includes(base)) return path;
  const found = files.find((each) => parse(each).name === name);
  return found === undefined ? path : join(dirname(path), found);
}

/** Returns a path from `folder` as it is spelt on the disk, if only the case of its letters differs. */
export function findInAnyCase(folder: string, path: string): string | undefined {
  const found: string[] = [];
  for (const part of path.split("/")) {
    const names = ["..", ...(attempt(() => readdirSync(join(folder, ...found))) ?? [])];
    const name = names.includes(part) ? part : names.find((each) => each.toLowerCase() === part.toLowerCase());
    if (name === undefined) return undefined;
    found.push(name);
  }
  return found.join("/");
}
