import type { LanguageName } from "./engine/result.js";

/** Returns the language of a file by its ending. A configuration belongs to TLA+. */
export function languageOfFile(path: string): LanguageName {
  return /\.(tla|cfg)$/i.test(path) ? "tla" : "steps";
}
