import type { Source } from "../../base/source.js";
import type { WholeModel } from "../../base/whole-steps.js";
import type * as ast from "./ast.js";
import { modelsOf } from "./inheritance.js";

/** The first words of the lines of a model that describe the machine. */
export const MEMORY_LINE_WORDS: readonly string[] = ["memory", "atomic", "fence"];

/** After these, such a word is the name of a claim, a variable or a label. */
export const BEFORE_NAMES_IN_MODEL: ReadonlySet<string> = new Set(
  "holds fails proved within and every with view ends except , .".split(" "),
);

export const MEMORY_LEVELS: readonly string[] = ["sequential", "tso", "safe"];

export function memoryChoiceOf(model: ast.ModelDeclaration | undefined): ast.MemoryChoice | undefined {
  return model?.memory?.find((line) => line.kind === "memory");
}

export function hasMemoryModel({ declarations, original = [] }: ast.Spec): boolean {
  return [...declarations, ...original].some((d) => d.kind === "model" && d.memory !== undefined);
}

function optionsOf({ memory = [] }: ast.ModelDeclaration): readonly ast.MemoryOption[] {
  return memory.flatMap((line) => (line.kind === "memory" ? line.options : []));
}

/** Returns the expressions after `max` and `up to`. */
export function memoryBoundsOf(model: ast.ModelDeclaration): readonly ast.Expr[] {
  return optionsOf(model).flatMap((option) => (option.kind === "except" ? [] : [option.value]));
}

export function ghostsOf(model: ast.ModelDeclaration): readonly ast.Name[] {
  return optionsOf(model).flatMap((option) => (option.kind === "except" ? option.names : []));
}

export function labelListsOf({ memory = [] }: ast.ModelDeclaration): readonly ast.LabelList[] {
  return memory.filter((line) => line.kind !== "memory");
}

/**
 * Returns a model that a proof can use in place of one with `memory`, if possible with the same constants.
 * `chosen`: undefined for the first model.
 */
export function findWholeModel(spec: ast.Spec, source: Source, chosen: string | undefined): WholeModel | undefined {
  const models = modelsOf(spec.original ?? spec.declarations);
  const model = models.find(({ name }) => name.text === chosen) ?? models[0];
  if (model === undefined || memoryChoiceOf(model) === undefined) return undefined;
  const constantsOf = ({ constants }: ast.ModelDeclaration): string =>
    constants
      .map(({ name, value: { span } }) => `${name.text}=${source.slice(span)}`)
      .sort()
      .join();
  const whole = models.filter((each) => memoryChoiceOf(each) === undefined);
  const same = whole.find((each) => constantsOf(each) === constantsOf(model));
  const found = same ?? whole[0];
  return found && { name: found.name.text, hasOtherConstants: same === undefined };
}
