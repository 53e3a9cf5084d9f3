import { type Diagnostic, isError } from "../diagnostic.js";
import type * as ast from "../syntax/ast.js";
import { checkLevels } from "./names/check-levels.js";
import { resolveDeclaration, resolveModel } from "./names/declarations.js";
import { declareGlobals } from "./names/globals.js";
import { orderDeclarations } from "./names/order-declarations.js";
import { findRecursion } from "./names/recursion.js";
import { type Read, readAbstract, resolveMappings } from "./names/refinement.js";
import { NameResolver, type Scope } from "./names/scope.js";
import { StateUses } from "./names/state-uses.js";
import { findUnusedNames } from "./names/unused-names.js";
import type { Resolution, ResolvedSpec } from "./symbols.js";

/**
 * Resolves every name of a spec, and checks that it is allowed there. `read` returns the text of the file
 * that a `refines` names, and throws an `Error` with the reason if there is none.
 */
export function resolveNames(spec: ast.Spec, read?: Read): Resolution {
  return resolveWith(spec, (r, globals) => resolveAbstracts(r, globals, read));
}

type Abstracts = ResolvedSpec["abstracts"];

function resolveWith(spec: ast.Spec, refine: (r: NameResolver, globals: Scope) => Abstracts): Resolution {
  const r = new NameResolver(spec);
  const globals = declareGlobals(r);
  for (const declaration of spec.declarations) resolveDeclaration(r, globals, declaration);
  for (const model of spec.declarations) if (model.kind === "model") resolveModel(r, globals, model);
  const abstracts = refine(r, globals);
  const recursion = findRecursion(r.symbolOf);
  const order = orderDeclarations(r, recursion);
  const levels = order === undefined ? [] : checkLevels(spec, new StateUses(r.symbolOf, recursion));
  const { symbolOf, processes } = r;
  const resolved: ResolvedSpec = {
    spec,
    symbolOf,
    globals: r.globals,
    processes,
    order: order ?? [],
    recursion,
    abstracts,
  };
  return { resolved, diagnostics: withoutDoubtfulWarnings([...r.diagnostics, ...levels, ...findUnusedNames(r)]) };
}

/** Drops warnings if there are errors, because a misspelt name makes another one look unused. */
function withoutDoubtfulWarnings(found: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = found.filter(isError);
  return errors.length > 0 ? errors : found;
}

function resolveAbstracts(r: NameResolver, globals: Scope, read: Read | undefined): Abstracts {
  const abstracts = new Map<ast.RefinesDeclaration, ResolvedSpec>();
  for (const d of r.spec.declarations) {
    if (d.kind !== "refines") continue;
    // A `refines` inside the abstract spec is a claim of that spec, and is checked there.
    const abstract = readAbstract(r, d, read, (spec) => resolveWith(spec, () => new Map()));
    if (abstract === undefined) continue;
    abstracts.set(d, abstract);
    resolveMappings(r, globals, d, abstract);
  }
  return abstracts;
}
