import { isAllowedDeadlock } from "../check/report/claims.js";
import type { Source } from "../core/base/source.js";
import type { Outline } from "../core/contracts/outline.js";
import { createFileCompiler, type FileCompilation, type SpecOptions } from "../node/compile-file.js";
import { runWithoutModules } from "../node/errors.js";
import type { Run } from "../node/saved-run.js";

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
export function savedSpec({ text, others }: Source): { text: string; constants: Readonly<Record<string, string>> } {
  // In a run with one text, the constants follow the spec, each as `N=3` on its own line.
  const added = others.length === 0 ? (/(?:\n[\p{L}_][\p{L}\p{N}_]*=.*)*$/u.exec(text)?.[0] ?? "") : "";
  const given = others.filter(({ path }) => path === undefined).map((each) => each.source.text);
  const lines = [...added.split("\n").slice(1), ...given];
  const pairs = lines.map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]);
  return { text: text.slice(0, text.length - added.length), constants: Object.fromEntries(pairs) };
}
