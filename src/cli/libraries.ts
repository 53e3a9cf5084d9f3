import { realpathSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { importGraph } from "../core/base/sources/import-graph.js";
import { referencesIn, specOfPart } from "../core/language/syntax/references.js";
import { attempt } from "../node/attempt.js";

interface FoundSpec {
  readonly path: string;
  /** An error if the file cannot be read. */
  readonly text: string | Error;
  /** Its models and runs. */
  readonly declared: readonly unknown[];
}

/**
 * Leaves out the files without models or runs that a spec with some imports, and the parts that a spec includes,
 * directly or not. That spec tests them.
 */
export function withoutLibraries<T extends FoundSpec>(specs: readonly T[]): readonly T[] {
  if (specs.every(({ declared }) => declared.length > 0)) return specs;
  const isPart = ({ text }: T): boolean => typeof text === "string" && specOfPart(text) !== undefined;
  const keyOf = (path: string): string => attempt(() => realpathSync.native(path)) ?? path;
  const texts = new Map(specs.map(({ path, text }) => [keyOf(path), text]));
  const imported = new Set<string>();
  for (const { path: name, text, declared } of specs.filter((each) => !isPart(each))) {
    if (typeof text !== "string") continue;
    const identify = (path: string): string => keyOf(resolve(keyOf(dirname(name)), path));
    const read = (path: string): string => {
      const found = texts.get(identify(path));
      if (typeof found !== "string") throw new Error("it is not among the tested files");
      return found;
    };
    const edges = importGraph({ name, text }, referencesIn, { read, identify }).flatMap((file) => file.edges);
    for (const {
      reference: { kind },
      target,
    } of edges)
      if (kind === "include" || (kind === "import" && declared.length > 0)) imported.add(target.key);
  }
  return specs.filter(({ path, declared }) => declared.length > 0 || !imported.has(keyOf(path)));
}
