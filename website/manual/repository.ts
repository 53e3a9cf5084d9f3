import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/* Reads the repository. Paths start at its root. */

export const root = fileURLToPath(new URL("../..", import.meta.url));

export function read(path: string): string {
  return readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");
}

export function isFile(path: string): boolean {
  return statSync(join(root, path), { throwIfNoEntry: false })?.isFile() ?? false;
}

/** True for a spec that the explorer can open by its path. */
export function isBundled(path: string): boolean {
  return /^(specs|examples|docs\/teaching\/labs)\/[\w/-]+\.steps$/.test(path) && isFile(path);
}
