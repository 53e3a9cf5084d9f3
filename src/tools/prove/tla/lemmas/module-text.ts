/* Adds definitions to the text of a module. */

import type { Spec, SpecInput } from "../../../../tla/core.js";
import { parseModules } from "../../../../tla/syntax/parse.js";

/** Each module with one of its operators, and the text of those that lemmas use. */
const MODULES = [
  ["Integers", "Int", /\bInt\b|-[\w(]/],
  ["Naturals", "Nat", /\bNat\b|\.\.| (?:[-+*%<>]|[<>]=|\\div) /],
  ["FiniteSets", "Cardinality", /\bCardinality\(/],
  ["Sequences", "Len", /\b(?:Len|Head|Tail|Append|SubSeq)\(| \\o /],
  ["FiniteSetsExt", "FoldSet", /\bFoldSet\(/],
] as const;

/** Returns the standard modules that a formula needs, and that the module does not extend. */
export function missingModules(formula: string, { names }: Spec): readonly string[] {
  const code = formula.replace(/"(?:\\.|[^"])*"/g, "");
  return MODULES.filter(([, name, use]) => !names.has(name) && use.test(code)).map(([module]) => module);
}

export function textsOf(input: SpecInput): string {
  return [input, input.config, ...input.modules].map(({ text }) => text).join("\n");
}

/** Returns the first names `Lemma1`, `Lemma2`, … that no file contains. */
export function freshNames(input: SpecInput, count: number, nameOf = (number: number) => `Lemma${number}`): string[] {
  const words = new Set(textsOf(input).match(/\w+/g));
  const names: string[] = [];
  for (let number = 1; names.length < count; number++) if (!words.has(nameOf(number))) names.push(nameOf(number));
  return names;
}

/** All lines move by the same distance, so bullets stay aligned. */
export function definitionOf(name: string, formula: string): string {
  return formula.includes("\n") ? `${name} ==\n${formula.replace(/^/gm, "  ")}` : `${name} == ${formula}`;
}

export function instancesOf(modules: readonly string[]): string {
  return modules.map((name) => `LOCAL INSTANCE ${name}\n`).join("");
}

/** Puts text before the `====` of the first module. */
export function appended(module: string, text: string): string {
  const end = parseModules(module, 0).modules[0]?.span.end ?? module.length;
  const before = module.slice(0, end).replace(/=+$/, "");
  return `${before}${before.endsWith("\n") ? "" : "\n"}${text}\n${module.slice(before.length)}`;
}
