import { basename } from "node:path";
import { textOf } from "../../../test/support/models.js";
import type { SpecInput } from "../../types.js";

/** @param model the name of a model, or for a TLA+ module the text of its configuration */
export function specIn(path: string, model: string): SpecInput {
  const spec = { file: basename(path), text: textOf(path), model, constants: {} };
  if (!path.endsWith(".tla")) return spec;
  const config = spec.file.replace(/tla$/, "cfg");
  return { ...spec, model: config, files: { [config]: model } };
}
