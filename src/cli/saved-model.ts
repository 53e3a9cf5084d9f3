import type { Compilation } from "../index.js";
import { createFileCompiler } from "../node/compile-file.js";
import type { loadRun } from "../node/saved-run.js";
import { splitConstants } from "./explorer-spec.js";

/** Compiles the text in a saved run, with its model and its constants, as if it stood in the file at `path`. */
export function compileSaved(path: string, { result, source }: ReturnType<typeof loadRun>, root?: string): Compilation {
  const { text, constants } = splitConstants(source.text);
  return createFileCompiler(path, text, root)({ model: result.model, constants });
}
