import type { Definition, Expr } from "../core.js";
import { contextOf } from "./context.js";
import { resolve } from "./expressions.js";
import type { Levels } from "./levels.js";
import type { Loader } from "./loader.js";
import { Problems } from "./problems.js";
import type { Module } from "./scope.js";

/** What the user's modules state, whether or not the configuration uses it. */
export interface Formulas {
  /** The definitions that a configuration could name, with their levels. */
  readonly definitions: ReadonlyMap<Definition, number>;
  /** The theorems that are formulas without errors. */
  readonly theorems: readonly Expr[];
}

export function listFormulas(loader: Loader, root: Module, levels: Levels): Formulas {
  const modules = loader.modules.filter(({ isBuiltIn }) => !isBuiltIn);
  const operators = new Set(
    modules.flatMap(({ syntax }) =>
      syntax.units.flatMap((unit) => (unit.kind === "operator" ? unit.name.span.start : [])),
    ),
  );
  const definitions = root.definitions.filter(
    ({ name, parameters, span }) => parameters.length === 0 && !name.includes("!") && operators.has(span.start),
  );
  return {
    definitions: new Map(definitions.map((each) => [each, levels.of(each)])),
    theorems: modules.flatMap((module) => theoremsOf(loader, module)),
  };
}

function theoremsOf(loader: Loader, module: Module): readonly Expr[] {
  return module.syntax.units.flatMap((unit) => {
    if (unit.kind !== "theorem" || unit.body === undefined) return [];
    const problems = new Problems();
    const expr = resolve({ ...contextOf(loader, module, problems), isQuiet: true }, unit.body);
    return problems.hasError ? [] : expr;
  });
}
