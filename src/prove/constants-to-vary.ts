import type { ModelChoice } from "../steps/choose-model.js";
import type { Compiler } from "../steps/compile.js";
import { hasPart } from "../typed/ir/visit.js";

/** Returns the constants that `--every` accepts, without those that are defined by others. */
export function constantsToVary(compile: Compiler, { model, constants }: ModelChoice): readonly string[] {
  const plain = compile({ model, constants, every: [] }).model;
  if (plain === undefined) return [];
  return plain.constants
    .filter(({ value }) => !hasPart(value, plain.definitions, ({ kind }) => kind === "constant" || kind === "domain"))
    .map(({ name }) => name)
    .filter((name) => compile({ model, constants, every: [name] }).model !== undefined);
}
