import type { Source } from "../base/source.js";
import type { Outline } from "../engine/outline.js";
import { createFileCompiler, type FileCompilation, type SpecOptions } from "../node/compile-file.js";
import { runWithoutModules } from "../node/errors.js";
import type { Run } from "../node/saved-run.js";
import { isAllowedDeadlock } from "../report/claims.js";
import { splitConstants } from "./explorer-spec.js";

/** Like `compileSaved`, for a run of any language. */
export async function compileAnySaved(
  path: string,
  run: Run,
  root?: string,
): Promise<{ readonly compilation: FileCompilation<Outline>; readonly options: SpecOptions }> {
  if (run.result.language !== "tla") return compileSaved(path, run, root);
  if (run.input === undefined) throw runWithoutModules();
  const { compileTlaInput } = await import("../node/tla-files.js");
  return { compilation: await compileTlaInput(run.input), options: { constants: run.input.constants } };
}

/** Compiles a saved `.steps` spec with its model and its constants, as if it stood in the file at `path`. */
export function compileSaved(path: string, { result, source, files }: Run, root?: string) {
  const { text, constants } = savedSpec(source);
  const options = { model: result.model, constants, deadlock: !result.claims.some(isAllowedDeadlock) };
  const stored =
    files ?? source.others.flatMap((each) => (each.path ? [{ path: each.path, text: each.source.text }] : []));
  return { compilation: createFileCompiler(path, text, root, undefined, stored)(options), options };
}

/** Returns the text of the spec in a saved run, and the values of `--const`. */
export function savedSpec(source: Source): ReturnType<typeof splitConstants> {
  if (source.others.length === 0) return splitConstants(source.text);
  const given = source.others.filter(({ path }) => path === undefined).map((each) => each.source.text);
  const pairs = given.map((text) => [text.slice(0, text.indexOf("=")), text.slice(text.indexOf("=") + 1)]);
  return { text: source.text, constants: Object.fromEntries(pairs) };
}

/** Joins the texts of a file table. A run of 0.2.0 has the values of `--const` in this form. */
export function wholeText({ text, others }: Source): string {
  return [text, ...others.map(({ source }) => source.text)].join("\n");
}
