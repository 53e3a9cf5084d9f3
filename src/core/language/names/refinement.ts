import { exceedsMemory } from "../../base/call-error.js";
import { isError } from "../../base/diagnostic.js";
import { Source } from "../../base/source.js";
import type { Files } from "../../base/sources/import-graph.js";
import { resolvePath } from "../../base/sources/paths.js";
import {
  invalidAbstractSpec,
  mappedTwice,
  notALabelMapping,
  unknownMapped,
  unmapped,
  unreadableAbstract,
} from "../errors/claims.js";
import { stepArguments } from "../errors/names.js";
import { notASpec } from "../errors/parts.js";
import { processUse } from "../errors/suggested-uses.js";
import { parseOnce } from "../modules/load.js";
import type * as ast from "../syntax/ast.js";
import { lacksSpecLine } from "../syntax/errors.js";
import { isForeignText } from "../syntax/references.js";
import { resolveExpression } from "./expressions.js";
import { withCondition, withPattern } from "./patterns.js";
import { checkLabel } from "./processes.js";
import { bind, globalContext, type NameContext, type NameResolver, nestedContext, type Scope } from "./scope.js";
import type { ProcessSymbol, Resolution, ResolvedSpec } from "./symbols.js";

export type { Read } from "../../base/sources/read-log.js";

/** Resolves the names of an abstract spec, except in its own `refines`. */
type ResolveAbstract = (spec: ast.Spec, source: Source) => Resolution;

/** Reads the abstract spec of a `refines`. Reports a failure and returns undefined. */
export function readAbstract(
  r: NameResolver,
  d: ast.RefinesDeclaration,
  files: Files,
  resolveAbstract: ResolveAbstract,
): ResolvedSpec | undefined {
  const { text: file, span } = d.file;
  const text = readText(r, d, files);
  if (text === undefined) return undefined;
  const source = new Source(file, text);
  const parsed = parseOnce(text);
  if (parsed.spec?.partOf !== undefined) {
    r.report(notASpec(d.file, resolvePath(file, parsed.spec.partOf.text)));
    return undefined;
  }
  if (parsed.spec === undefined && isForeignText(text)) {
    r.report(invalidAbstractSpec(span, file, 1));
    r.report(lacksSpecLine(d.file));
    return undefined;
  }
  const resolved = parsed.spec === undefined ? undefined : resolveAbstract(parsed.spec, source);
  const errors = [...parsed.diagnostics, ...(resolved?.diagnostics ?? [])].filter(isError);
  if (errors.length === 0) return resolved?.resolved;
  r.report(invalidAbstractSpec(span, file, errors.length));
  for (const each of errors) r.report({ source: resolved?.resolved.source ?? source, ...each });
  return undefined;
}

function readText(r: NameResolver, d: ast.RefinesDeclaration, files: Files): string | undefined {
  const { text: file, span } = d.file;
  try {
    return files.read(file);
  } catch (problem) {
    if (exceedsMemory(problem)) throw problem;
    r.report(unreadableAbstract(span, file, problem instanceof Error ? problem.message : String(problem)));
    return undefined;
  }
}

/** Resolves both sides of the mappings of a `refines`, and reports parts of the abstract spec without one. */
export function resolveMappings(
  r: NameResolver,
  globals: Scope,
  d: ast.RefinesDeclaration,
  abstract: ResolvedSpec,
): void {
  const mapped = new Map<string, ast.Mapping>();
  for (const mapping of d.mappings) {
    const context = nestedContext(globalContext(globals));
    const key =
      mapping.kind === "variable"
        ? resolveVariableMapping(r, context, mapping, abstract)
        : resolveProcessMapping(r, context, mapping, abstract);
    const first = mapped.get(key);
    if (first === undefined) mapped.set(key, mapping);
    else r.report(mappedTwice(mapping.span, `\`${key}\``, first.span));
  }
  const missing = abstractParts(abstract).filter((part) => !mapped.has(part) && !hasNamesake(r, part, abstract));
  if (missing.length === 0) return;
  const defined = missing.filter((name) => ["definition", "const"].includes(r.globals.get(name)?.kind ?? ""));
  r.report(unmapped(d.name.span, abstract.spec.name.text, missing, defined));
}

function resolveVariableMapping(
  r: NameResolver,
  context: NameContext,
  mapping: Extract<ast.Mapping, { kind: "variable" }>,
  abstract: ResolvedSpec,
): string {
  const symbol = abstract.globals.get(mapping.name.text);
  if (symbol?.kind === "variable" || symbol?.kind === "channel") {
    r.symbolOf.set(mapping.name, symbol);
  } else {
    r.report(unknownMapped(mapping.name, "variable", abstract.spec.name.text, variablesOf(abstract)));
  }
  resolveExpression(r, context, mapping.value);
  return mapping.name.text;
}

function resolveProcessMapping(
  r: NameResolver,
  context: NameContext,
  mapping: Exclude<ast.Mapping, { kind: "variable" }>,
  abstract: ResolvedSpec,
): string {
  const { process: name, parameter } = mapping;
  if (parameter !== undefined) bind(r, context, parameter, parameter.text);
  const process = abstract.globals.get(name.text);
  if (process?.kind !== "process") {
    const candidates = [...abstract.processes.values()].map((each) => each.name);
    r.report(unknownMapped(name, "process", abstract.spec.name.text, candidates));
    return `${name.text} …`;
  }
  r.symbolOf.set(name, process);
  if ((parameter === undefined) !== (process.parameter === undefined)) {
    const parameters = process.parameter === undefined ? [] : [process.parameter.name];
    r.report(stepArguments(name.span, process, parameters, parameter === undefined ? 0 : 1));
  }
  if (mapping.kind === "at") {
    resolveLabels(r, context, mapping.value, process, abstract.spec.name.text);
    return labelPart(process);
  }
  if (!process.locals.some((local) => local.name === mapping.name.text)) {
    const candidates = process.locals.map((local) => local.name);
    r.report(unknownMapped(mapping.name, "local variable", name.text, candidates));
  }
  resolveExpression(r, context, mapping.value);
  return localPart(process, mapping.name.text);
}

/** Resolves a label of the abstract process, or an `if` or `match` whose branches are such labels. */
function resolveLabels(r: NameResolver, context: NameContext, e: ast.Expr, process: ProcessSymbol, spec: string): void {
  switch (e.kind) {
    case "name":
      checkLabel(r, { text: e.text, span: e.span }, process);
      return;
    case "paren":
      resolveLabels(r, context, e.inner, process, spec);
      return;
    case "if":
      resolveLabels(r, withCondition(r, context, e.condition), e.then, process, spec);
      resolveLabels(r, context, e.else, process, spec);
      return;
    case "match":
      resolveExpression(r, context, e.subject);
      for (const arm of e.arms) resolveLabels(r, withPattern(r, context, arm.pattern, "arm"), arm.body, process, spec);
      return;
    default:
      r.report(notALabelMapping(e.span, spec));
  }
}

/** Returns the parts of the abstract state that need a mapping, each as the left side of one. */
function abstractParts(abstract: ResolvedSpec): readonly string[] {
  const ofProcesses = [...abstract.processes.values()].flatMap((process) => [
    labelPart(process),
    ...process.locals.map((local) => localPart(process, local.name)),
  ]);
  return [...variablesOf(abstract), ...ofProcesses];
}

function variablesOf({ globals }: ResolvedSpec): readonly string[] {
  return [...globals.values()].filter(({ kind }) => kind === "variable" || kind === "channel").map(({ name }) => name);
}

function labelPart(process: ProcessSymbol): string {
  return `${processUse(process)} at`;
}

function localPart(process: ProcessSymbol, local: string): string {
  return `${processUse(process)}.${local}`;
}

/**
 * True if this spec has a variable, process or local of the same name, which is then the default. A process must have
 * all the labels.
 */
function hasNamesake(r: NameResolver, part: string, abstract: ResolvedSpec): boolean {
  const own = r.globals.get(part);
  if (own !== undefined) {
    r.read.add(own);
    return own.kind === abstract.globals.get(part)?.kind;
  }
  for (const process of abstract.processes.values()) {
    const namesake = r.globals.get(process.name);
    if (namesake?.kind !== "process" || (namesake.parameter === undefined) !== (process.parameter === undefined))
      continue;
    if (part === labelPart(process)) {
      return namesake.labels.every((label) => process.labelIndices.has(label.text));
    }
    const local = process.locals.find((each) => part === localPart(process, each.name));
    if (local === undefined) continue;
    const same = namesake.locals.find((each) => each.name === local.name);
    if (same !== undefined) r.read.add(same);
    return same !== undefined;
  }
  return false;
}
