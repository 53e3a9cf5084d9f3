import { type Diagnostic, isError } from "../../base/diagnostic.js";
import { Source } from "../../base/source.js";
import { type Read, ReadLog } from "../../base/sources/read-log.js";
import { checkAliases, findDoubtfulNames, renameUses, scopeOf } from "../modules/file-scopes.js";
import { flatten, type Part } from "../modules/flatten.js";
import { type Loaded, loadModules, shiftedCopy } from "../modules/load.js";
import { explainUnknown } from "../modules/unknown-imports.js";
import type * as ast from "../syntax/ast.js";
import { withoutEffectsOfBrokenCalls } from "./broken-calls.js";
import { joinCallersNames } from "./callers-names.js";
import { findCalls } from "./calls.js";
import { checkLevels } from "./check-levels.js";
import { resolveDeclaration, resolveModel } from "./declarations.js";
import { declareGlobals } from "./globals.js";
import { findLabelsBeforeCalls } from "./label-paths.js";
import { resolveNarration } from "./narration.js";
import { orderDeclarations } from "./order-declarations.js";
import { resolveProgress } from "./progress.js";
import { findRecursion } from "./recursion.js";
import { readAbstract, resolveMappings } from "./refinement.js";
import { joinRestartErrors } from "./restarts.js";
import { globalContext, NameResolver, type Scope } from "./scope.js";
import { StateUses } from "./state-uses.js";
import { resolveStepParts } from "./step-parts.js";
import type { Resolution, ResolvedSpec } from "./symbols.js";
import { findUnusedNames, markReadByRuns } from "./unused-names.js";

/**
 * Resolves every name of a spec, and checks that it is allowed there. The resolved spec also has the declarations that
 * it imports. `read` returns the files that an `import` or a `refines` names.
 *
 * @param source the file table of the spec, to which imported files are added
 */
export function resolveNames(
  spec: ast.Spec,
  read?: Read,
  source = new Source("", " ".repeat(spec.span.end)),
): Resolution {
  const files = new ReadLog(source.name, read);
  return resolveWith(loadModules(spec, source, files), files, undefined);
}

/** `refining`: for an abstract spec, the files of the spec that refines it. */
function resolveWith(loaded: Loaded, files: ReadLog, refining: readonly Part[] | undefined): Resolution {
  const { source } = loaded;
  const { spec, parts } = flatten(loaded, refining ?? []);
  const r = new NameResolver(spec);
  const all = declareGlobals(r);
  const isPlain = parts.every(({ names }) => [...names].every(([written, unique]) => written === unique));
  const scopes = parts.map((part) => (parts.length === 1 && isPlain ? all : scopeOf(r, part, parts)));
  const globals = scopes.at(-1) ?? all;
  const eachPart = parts.map((part, at) => ({ ...part, scope: scopes[at] ?? all }));
  for (const { declarations, scope } of eachPart) for (const d of declarations) findCalls(r, scope, d);
  for (const { declarations, scope } of eachPart) for (const d of declarations) resolveDeclaration(r, scope, d);
  resolveProgress(r, globalContext(globals));
  resolveStepParts(r);
  resolveNarration(r, globalContext(globals));
  for (const model of spec.declarations) if (model.kind === "model") resolveModel(r, globals, model);
  // A `refines` inside an abstract spec is a claim of that spec, and is checked there.
  const abstracts = refining === undefined ? resolveAbstracts(r, globals, files, parts) : new Map();
  for (const part of eachPart) checkAliases(r, part, part.scope);
  renameUses(r.symbolOf, ({ span }) => refining !== undefined || source.fileAt(span.start).path !== undefined);
  const recursion = findRecursion(r.symbolOf);
  const order = orderDeclarations(r, recursion);
  const levels = order === undefined ? [] : checkLevels(spec, new StateUses(r.symbolOf, recursion));
  findDoubtfulNames(r, parts);
  r.diagnostics.push(...findLabelsBeforeCalls(r));
  markReadByRuns(r, spec.runs ?? [], globals);
  const unused = eachPart.flatMap(({ module, declarations, scope }) => {
    // This also collects the misspelt variants, which are errors in imported files too.
    const warnings = findUnusedNames(r, declarations, scope);
    return module === loaded.root ? warnings : [];
  });
  const { symbolOf, processes } = r;
  const resolved: ResolvedSpec = {
    spec,
    symbolOf,
    calls: r.calls,
    nonEmptyLoops: r.nonEmptyLoops,
    constantLoops: r.constantLoops,
    loopOf: r.loopOf,
    members: r.members,
    doubtfulNames: r.doubtfulNames,
    almostVariants: r.almostVariants,
    lostNames: r.lostNames,
    nestedCalls: r.nestedCalls,
    globals: r.globals,
    processes,
    order: order ?? [],
    recursion,
    abstracts,
    source,
    imported: new Set(parts.slice(0, -1).flatMap(({ declarations }) => declarations)),
    parts,
    files: files.stored,
  };
  if (loaded.diagnostics.length > 0) return { resolved, isIncomplete: true, diagnostics: loaded.diagnostics };
  const joined = joinCallersNames(r, joinRestartErrors(r, source));
  const found = withoutEffectsOfBrokenCalls(joined, resolved).map((each) =>
    parts.length > 1 ? explainUnknown(each, parts, source) : each,
  );
  return { resolved, isIncomplete: false, diagnostics: withoutDoubtfulWarnings([...found, ...levels, ...unused]) };
}

/** Drops warnings if there are errors, because a misspelt name makes another one look unused. */
function withoutDoubtfulWarnings(found: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = found.filter(isError);
  return errors.length > 0 ? errors : found;
}

function resolveAbstracts(
  r: NameResolver,
  globals: Scope,
  files: ReadLog,
  parts: readonly Part[],
): ResolvedSpec["abstracts"] {
  const abstracts = new Map<ast.RefinesDeclaration, ResolvedSpec>();
  for (const d of r.spec.declarations) {
    if (d.kind !== "refines") continue;
    // The tree is copied, because its names may change.
    const abstract = readAbstract(r, d, files, (spec, source) =>
      resolveWith(loadModules(shiftedCopy(spec, 0), source, files, d.file.text), files, parts),
    );
    if (abstract === undefined) continue;
    abstracts.set(d, abstract);
    resolveMappings(r, globals, d, abstract);
  }
  return abstracts;
}
