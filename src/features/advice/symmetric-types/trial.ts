import { isError } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { isInside, Source, type Span } from "../../../core/base/source.js";
import { type Read, storedReader } from "../../../core/base/sources/read-log.js";
import { applyEdits } from "../../../core/contracts/crash-caveat.js";
import { withoutAlias } from "../../../core/contracts/types.js";
import { chooseModel } from "../../../core/language/choose-model.js";
import { compileInput, type Input } from "../../../core/language/compile.js";
import { fixOf } from "../../../core/language/errors/fixes.js";
import { evaluateBound, reportConstantErrors } from "../../../core/language/lower/bounds.js";
import { Context } from "../../../core/language/lower/context.js";
import { boundErrors, valuesOf } from "../../../core/language/lower/lower-to-ir.js";
import { choiceOf, type Model } from "../../../core/language/model.js";
import { joinParts } from "../../../core/language/modules/load.js";
import { resolveNames } from "../../../core/language/names/resolve-names.js";
import type { ResolvedSpec } from "../../../core/language/names/symbols.js";
import type * as ast from "../../../core/language/syntax/ast.js";
import { modelsOf, withInherited } from "../../../core/language/syntax/inheritance.js";
import { parse } from "../../../core/language/syntax/parse.js";
import { declarationsOf, isClaim } from "../../../core/language/syntax/visit.js";
import { displayedIn } from "../../../core/language/typing/display.js";
import { reachedFrom } from "../../../core/language/typing/reached.js";
import type { TypedSpec } from "../../../core/language/typing/typed-spec.js";
import type { Variable } from "../../../core/model/ir.js";
import { symmetricIn } from "../../../core/model/values/permute.js";
import type { Candidate, Edit } from "./candidates.js";

export interface EditedSpec {
  readonly spec: ast.Spec;
  readonly source: Source;
  readonly read: Read;
}

/** An error, or with `isSilent` a place that has changed its meaning. */
export interface Objection {
  readonly source: Source;
  readonly span: Span;
  readonly isSilent: boolean;
  readonly hint?: string | undefined;
}

export interface Trial {
  /** Undefined if there are objections. */
  readonly model: Model | undefined;
  readonly objections: readonly Objection[];
  /** The number of values, if it is known. */
  readonly size: number | undefined;
}

export function editSpec({ source: old, tree }: Model, edits: readonly Edit[]): EditedSpec | undefined {
  const ordered = edits.toSorted((one, other) => one.span.start - other.span.start);
  const editsIn = (path: string | undefined) => ordered.filter(({ file }) => file.path === path);
  const files = tree.files.map((file) => ({ ...file, text: file.text && applyEdits(file.text, editsIn(file.path)) }));
  const source = new Source(old.name, applyEdits(old.text, editsIn(undefined)));
  const { spec } = parse(source);
  const read = storedReader(files);
  const joined = spec && joinParts(spec, source, read);
  return joined?.diagnostics.length === 0 ? { spec: joined.spec, source: joined.source, read } : undefined;
}

/** Compiles a spec in which the candidate is symmetric, with the model and the constants of the original. */
export function runTrial({ spec, source, read }: EditedSpec, candidate: Candidate, original: Model): Trial {
  const chosen = chooseModel(spec, source, choiceOf(original));
  const input: Input = { language: original.language, file: source, read, parsed: chosen };
  const { model, diagnostics, source: table } = compileInput(input, { model: chosen.model?.name.text }, true);
  const { typed } = present(input.examined).typed;
  // A process may have no members in another model, but a symmetric type needs a value.
  const inModels = modelsOf(spec.declarations)
    .filter((each) => model !== undefined && each.name !== chosen.model?.name && boundErrors(typed, each).length > 0)
    .map(({ span }) => ({ ...source.locate(span), isSilent: false }));
  const errors = diagnostics.filter(isError).map((each) => ({
    source: each.source ?? source,
    span: each.span ?? spec.span,
    isSilent: false,
    hint: each.code === "E0314" && fixOf(each) ? each.hint : undefined,
  }));
  const changed = [
    ...findLostVariants(typed.resolved, candidate),
    ...findBlankReads(typed, candidate).map((span) => table.locate(span)),
    ...(model ? findMappedBlanks(model, candidate) : []).map((span) => table.locate(span)),
  ];
  const objections = [...changed.map((place) => ({ ...place, isSilent: true })), ...errors, ...inModels];
  return {
    model: objections.length === 0 ? model : undefined,
    objections,
    size: sizeOf(candidate, typed, chosen.model && withInherited(chosen.model, spec.declarations)),
  };
}

function sizeOf({ name }: Candidate, typed: TypedSpec, chosen: ast.ModelDeclaration | undefined): number | undefined {
  const types = declarationsOf(typed.resolved.spec.declarations, "type");
  const type = types.find((each) => withoutAlias(each.name.text) === name)?.definition;
  if (type?.kind !== "symmetricType") return undefined;
  const context = new Context(typed, valuesOf(typed, chosen));
  return reportConstantErrors(context, () => evaluateBound(type.size, context));
}

/** Without its enumeration, a variant in a pattern is a new name, which matches every value. */
function findLostVariants(resolved: ResolvedSpec, { variants }: Candidate) {
  return [resolved, ...resolved.abstracts.values()].flatMap(({ symbolOf, source }) =>
    [...symbolOf]
      .filter(([, { kind, name }]) => kind === "binding" && variants.includes(name))
      .map(([{ span }]) => source.locate(span)),
  );
}

/** Outside its call or loop, `P.rpc.key` is the least value of a range, but `none` for a symmetric type. */
function findBlankReads({ resolved, typeOf, bindingType }: TypedSpec, { name }: Candidate): readonly Span[] {
  const keepsBlank = (binder: ast.Node): boolean => {
    const symbol = resolved.symbolOf.get(binder);
    const type = symbol?.kind === "binding" ? bindingType.get(symbol) : undefined;
    if (type?.kind === "symmetric") return withoutAlias(type.declaration.name.text) !== name;
    return type?.kind === "option" || type?.kind === "set" || type?.kind === "seq";
  };
  const displayed = resolved.spec.declarations.flatMap(displayedIn);
  const reads = [...resolved.members]
    .filter(([read, { binders }]) => typeOf.get(read)?.kind === "option" && !binders.every(keepsBlank))
    .map(([{ span }]) => span)
    .filter((read) => !displayed.some(({ span }) => isInside(read, span)));
  // The types of an abstract spec are not at hand.
  const inAbstracts = [...resolved.abstracts].flatMap(([{ span }, { members }]) => (members.size > 0 ? span : []));
  return [...reads, ...inAbstracts];
}

/** A refinement compares such variables in every state. More orders of an abstract loop would also weaken it. */
function findMappedBlanks({ claims, variables }: Model, candidate: Candidate): readonly Span[] {
  const hasBlank = (each: Variable): boolean => each.scope !== undefined && isStoredIn(each, candidate);
  const own = new Set(variables.filter(hasBlank).map(({ name }) => name));
  return claims
    .filter(({ refinement }) => refinement?.abstract.variables.some((each) => hasBlank(each) || own.has(each.name)))
    .map(({ span }) => span);
}

export function isStoredIn({ type, scope }: Pick<Variable, "type" | "scope">, { name }: Candidate): boolean {
  return scope?.kind !== "temporary" && [...symmetricIn(type)].some((each) => withoutAlias(each) === name);
}

/** Removes what a check does not need: sentences, shows, proofs, other models and claims, and their definitions. */
export function withoutIncidentals(edited: EditedSpec, claims: readonly string[], { chosen }: Model): EditedSpec {
  const silent = withoutSentences(edited.spec) as ast.Spec;
  const needed = silent.declarations.flatMap((d): ast.Declaration[] => {
    if (d.kind === "model")
      return d.name.text === chosen?.name
        ? [{ ...withInherited(d, silent.declarations), expectations: [], comparison: undefined }]
        : [];
    if (isClaim(d)) return claims.includes(d.name.text) ? [d] : [];
    return d.kind === "show" || d.kind === "narration" || d.kind === "progress" ? [] : [d];
  });
  const { resolved } = resolveNames({ ...silent, declarations: needed }, edited.read, edited.source);
  const roots = needed.filter(({ kind }) => kind !== "def");
  const reached = reachedFrom(resolved, roots);
  return { ...edited, spec: { ...silent, declarations: needed.filter((d) => reached.has(d)) } };
}

function withoutSentences(node: unknown): unknown {
  if (typeof node !== "object" || node === null) return node;
  if (Array.isArray(node)) return node.map(withoutSentences);
  const members = Object.entries(node).filter(([key]) => key !== "says");
  return Object.fromEntries(members.map(([key, part]) => [key, withoutSentences(part)]));
}
