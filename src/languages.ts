import type { LanguageName } from "./engine/result.js";

export type {
  CompileTlaOptions,
  GraphVisitor,
  TlaCompilation,
  TlcAction,
  TlcState,
  TlcTrace,
  TlcView,
} from "./tla/index.js";

/** Returns the language of a file by its ending. A configuration belongs to TLA+. */
export function languageOfFile(path: string): LanguageName {
  return /\.(tla|cfg)$/i.test(path) ? "tla" : "steps";
}

/** Loads the code of TLA+. No other file outside tla/ imports it, so a check of a `.steps` file runs without it. */
export function loadTla(): Promise<typeof import("./tla/index.js")> {
  return import("./tla/index.js");
}
