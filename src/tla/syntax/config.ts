import type { ParsedConfig } from "./ast.js";

/** Parses a `.cfg` file, or the CONFIG block of a `.tla` file. `start` is its offset in the file table. */
export function parseConfig(_text: string, _start: number): ParsedConfig {
  return { config: undefined, interned: { tokens: [], strings: [] }, diagnostics: [] };
}
