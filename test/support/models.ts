import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { expectsOnlyProofs } from "../../src/check/expectations.js";
import type { Compilation } from "../../src/core/language/compilation.js";
import { createCompiler } from "../../src/features/assembly/steps/compile.js";
import { type CheckResult, check, compareExpectations, type ExpectationOutcome } from "../../src/index.js";
import { root } from "./command.js";

/** No search of all states reaches their failures. test/project/large-specs.slow.test.ts finds them. */
export const WITH_DEEP_BUGS = ["specs/raft.steps", "specs/paxos_duel.steps"];

/** The specs in a folder of the project, as paths from the project's folder. Those in parts have tests of their own. */
export function specsIn(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".steps"))
    .map((name) => `${folder}/${name.replaceAll(sep, "/")}`)
    .filter((file) => !/^(include|part of) "/m.test(textOf(file)));
}

export function textOf(file: string): string {
  return readFileSync(join(root, file), "utf8");
}

/** Reads what a spec refines, from the file's folder. */
export function readerFor(file: string): (path: string) => string {
  return (path) => readFileSync(join(root, dirname(file), path), "utf8");
}

const compilers = new Map<string, ReturnType<typeof createCompiler>>();

/** Compiles a spec of the project. Each file is parsed once for all its models and all tests. */
export function compileSpec(file: string, model?: string): Compilation {
  return compilers.getOrInsertComputed(file, () => createCompiler(textOf(file), { name: file, read: readerFor(file) }))(
    { model },
  );
}

/** Each model of each file, except those that expect only proofs: their search may never end. */
export function modelsOf(files: readonly string[]): { readonly file: string; readonly name: string }[] {
  return files.flatMap((file) => {
    const hasProofs = textOf(file).includes("proved");
    const isSearched = (name: string) => !hasProofs || !expectsOnlyProofs(compileSpec(file, name).model?.chosen);
    return compileSpec(file)
      .models.filter(isSearched)
      .map((name) => ({ file, name }));
  });
}

/** Checks a model to the end, for every claim. With a seed, it also seeks rising loops, as the command does. */
export async function runModel(
  file: string,
  name: string,
  seed?: number,
): Promise<{ readonly result: CheckResult; readonly outcomes: readonly ExpectationOutcome[] }> {
  const { model, diagnostics } = compileSpec(file, name);
  if (model?.chosen === undefined)
    throw new Error(diagnostics.map(({ code, message }) => `${code}: ${message}`).join("\n"));
  const result = await check(model, { continue: true, seed });
  return { result, outcomes: compareExpectations(result, model.chosen) };
}
