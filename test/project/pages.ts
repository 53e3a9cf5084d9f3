import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../support/command.js";

export const read = (path: string): string => readFileSync(join(root, path), "utf8");
export const readProse = (path: string): string => read(path).replace(/^```.*?^```$/gms, "");

/** Returns the relative links of a page, with paths from the root of the package. */
export function linksOf(page: string): { page: string; path: string; anchor: string | undefined }[] {
  return [...readProse(page).matchAll(/\]\((?![a-z]+:)([^)#\s]*)(?:#([^)]+))?\)/g)].map(([, path, anchor]) => ({
    page,
    path: path ? posix.join(posix.dirname(page), path).replace(/\/$/, "") : page,
    anchor,
  }));
}
