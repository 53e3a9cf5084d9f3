import type * as ast from "./ast.js";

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
