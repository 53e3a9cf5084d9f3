import { createFileCompiler } from "../node/compile-file.js";
import type { Run } from "../node/saved-run.js";
import { splitConstants } from "./explorer-spec.js";

/** Compiles the text in a saved run, with its model and its constants, as if it stood in the file at `path`. */
export function compileSaved(path: string, { result, source }: Run, root?: string) {
  const { text, constants } = splitConstants(source.text);
  const options = { model: result.model, constants };
  return { compilation: createFileCompiler(path, text, root)(options), options };
}
