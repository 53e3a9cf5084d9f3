import { listedTwice } from "../errors/claims.js";
import {
  boundOfOtherLevel,
  listWithoutMemory,
  registerOfOtherLevel,
  unknownGhost,
  unknownListedLabel,
} from "../errors/memory-lines.js";
import type * as ast from "../syntax/ast.js";
import { ghostsOf, labelListsOf, memoryBoundsOf, memoryChoiceOf } from "../syntax/memory.js";
import { repeatedNames } from "../syntax/visit.js";
import { resolveExpression } from "./expressions.js";
import { followWrittenPath, proceduresBelow } from "./label-paths.js";
import { globalContext, type NameResolver, type Scope } from "./scope.js";
import type { ProcessSymbol } from "./symbols.js";

const LEVEL_OF_BOUND = { max: "tso", "up to": "safe" } as const;

/** Resolves `memory`, `atomic` and `fence before`. `whole` is the model with the lines that it inherits. */
export function resolveMemoryLines(
  r: NameResolver,
  globals: Scope,
  model: ast.ModelDeclaration,
  whole: ast.ModelDeclaration,
): void {
  if (model.memory === undefined) return;
  const choices = model.memory.filter((line) => line.kind === "memory");
  reportRepeated(r, choices);
  for (const { level, options } of choices) {
    reportRepeated(r, options);
    for (const option of options)
      if (option.kind !== "except" && LEVEL_OF_BOUND[option.kind] !== level) r.report(boundOfOtherLevel(option, level));
  }
  for (const bound of memoryBoundsOf(model)) resolveExpression(r, globalContext(globals), bound);
  for (const name of ghostsOf(model)) resolveGhost(r, globals, name);
  for (const list of labelListsOf(model)) {
    if (memoryChoiceOf(whole) === undefined) r.report(listWithoutMemory(list));
    for (const label of list.labels) {
      const symbol = globals.find(label.owner.text);
      if (list.kind === "atomic" && symbol?.kind === "variable" && label.path === undefined) {
        r.symbolOf.set(label.owner, symbol);
        checkRegister(r, label.owner, whole);
      } else resolveListedLabel(r, globals, label, list);
    }
  }
}

/** True for the `memory` of `holds I within memory`, which is the bound of `max` or `up to`. */
export function isMemoryBound({ globals }: NameResolver, { text }: ast.Name, model: ast.ModelDeclaration): boolean {
  return text === "memory" && globals.get(text)?.kind !== "constraint" && memoryChoiceOf(model) !== undefined;
}

function reportRepeated(r: NameResolver, parts: readonly (ast.MemoryChoice | ast.MemoryOption)[]): void {
  const words = parts.map(({ kind, span }) => ({ text: kind, span }));
  for (const { name, first } of repeatedNames(words)) r.report(listedTwice(name, first.span));
}

function resolveGhost(r: NameResolver, globals: Scope, name: ast.Name): void {
  const locals = [...r.processes.values()].flatMap((process) => process.locals);
  const symbol = globals.find(name.text) ?? locals.find((local) => local.name === name.text);
  if (symbol?.kind === "variable") r.symbolOf.set(name, symbol);
  else if (!r.isAmbiguous(symbol)) r.report(unknownGhost(name, symbol, r.namesOf("variable")));
}

function checkRegister(r: NameResolver, name: ast.Name, model: ast.ModelDeclaration): void {
  const choice = memoryChoiceOf(model);
  const ghost = ghostsOf(model).find(({ text }) => text === name.text);
  if (choice !== undefined && choice.level !== "safe") r.report(registerOfOtherLevel(name));
  else if (ghost !== undefined) r.report(listedTwice(name, ghost.span));
}

/** A path to a whole call is refused: it would read as one atomic call, or as one fence. */
function resolveListedLabel(r: NameResolver, globals: Scope, listed: ast.ListedLabel, { kind }: ast.LabelList): void {
  const symbol = globals.find(listed.owner.text);
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "process" || symbol?.kind === "procedure") {
    r.symbolOf.set(listed.owner, symbol);
    const ends = followWrittenPath(listed.path?.text ?? "", symbol);
    if (ends.some(({ label }) => label !== undefined)) return;
  }
  r.report(unknownListedLabel(kind, listed, symbol, [...r.processes.values()].flatMap(labelsOf)));
}

function labelsOf(process: ProcessSymbol): readonly string[] {
  const inCalls = proceduresBelow(process).flatMap(({ name, labels }) => labels.map(({ text }) => `${name}.${text}`));
  return [...process.labels.map(({ text }) => text), ...inCalls].map((path) => `${process.name}.${path}`);
}
