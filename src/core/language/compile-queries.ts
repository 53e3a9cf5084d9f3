import { type Diagnostic, isError } from "../base/diagnostic.js";
import { Source } from "../base/source.js";
import { locateDiagnostic } from "../base/sources/locate.js";
import { storedReader } from "../base/sources/read-log.js";
import { type Expr, typeName } from "../model/ir.js";
import { notACondition } from "./errors/types.js";
import type { EvaluateConstants } from "./lower/interpreted-bounds.js";
import { lowerToIr } from "./lower/lower-to-ir.js";
import { hasNow } from "./lower/time/lower.js";
import type { Model } from "./model.js";
import { resolveNames } from "./names/resolve-names.js";
import type { Resolution } from "./names/symbols.js";
import { symmetricParametersOf, withSymmetricValues } from "./runs/symmetric-values.js";
import { requireStage } from "./stages.js";
import type * as ast from "./syntax/ast.js";
import { parseExpression } from "./syntax/parse.js";
import { allExpressions, declarationsOf, definedOnly } from "./syntax/visit.js";
import { inferTypes } from "./typing/infer-types.js";

/*
 * Compiles expressions about the states of a model that its spec does not contain. They become `show` declarations of a
 * copy of the spec, so that they mean there what they would mean in the spec. In the copy, each claim about single
 * states is also a definition of the same name: an expression can use `MutualExclusion` as a value.
 */

export interface Queries {
  /**
   * The copy, with the same variables, steps and constants. Of the claims it has those about single states. Undefined
   * if an expression has errors.
   */
  readonly model: Model | undefined;
  /** One for each text. They belong to `model`. */
  readonly expressions: readonly Expr[];
  /** Errors, each with the text of its expression as its source. */
  readonly diagnostics: readonly Diagnostic[];
}

function refusal(diagnostics: readonly Diagnostic[]): Queries {
  return { model: undefined, expressions: [], diagnostics };
}

/** Compiles expressions whose values are true or false. */
export function compileConditions(
  model: Model,
  texts: readonly string[],
  evaluate: EvaluateConstants,
  isInterpreted = false,
): Queries {
  const queries = compileQueries(model, texts, evaluate, isInterpreted);
  const errors = queries.expressions.flatMap(({ type }, at): readonly Diagnostic[] => {
    const text = texts[at] ?? "";
    if (type.kind === "bool") return [];
    const wrong = notACondition({ start: 0, end: text.length }, text.trim(), typeName(type));
    return [{ ...wrong, source: new Source("expression", text) }];
  });
  return errors.length === 0 ? queries : refusal(errors);
}

/** `isInterpreted`: true if only the interpreter evaluates them, so that they may name symmetric values. */
export function compileQueries(
  model: Model,
  texts: readonly string[],
  evaluate: EvaluateConstants,
  isInterpreted = false,
): Queries {
  const { values, source, errors } = parseQueries(model, texts, isInterpreted);
  if (errors.length > 0) return refusal(errors);
  return compileExpressions(model, values, source, evaluate, isInterpreted);
}

/** `source`: the file table to which the spans of the trees refer. The trees may be changed. */
export function compileExpressions(
  model: Model,
  values: readonly ast.Expr[],
  source: Source,
  evaluate: EvaluateConstants,
  isInterpreted: boolean,
): Queries {
  const { spec, chosen, imported, files } = model.tree;
  const queries = values.map((value, at): ast.ShowDeclaration => {
    const { span } = value;
    const parameters = isInterpreted ? symmetricParametersOf(value) : [];
    // No name of a spec has a blank.
    const name = { text: `query ${at}`, span };
    return { kind: "show", name, parameters, value, says: undefined, doc: undefined, span };
  });
  const bare = chosen && { ...chosen, expectations: [] };
  const own = spec.declarations.filter((each) => !imported.has(each));
  const declarations = [...own.flatMap(declarationsInCopy), ...queries];
  const resolve = (copy: ast.Spec): Resolution => resolveNames(copy, storedReader(files), source);
  const resolved = resolveWithShows({ ...spec, declarations, original: spec.original ?? own }, queries, resolve);
  const typed = inferTypes(resolved.resolved);
  const found = [...resolved.diagnostics, ...typed.diagnostics].filter(isError);
  const lowered =
    found.length > 0
      ? undefined
      : lowerToIr({ language: model.language, typed: typed.typed, model: bare, source }, evaluate, model.proof?.every);
  const inQueries = (all: readonly Diagnostic[]): readonly Diagnostic[] => all.map((each) => inQuery(each, source));
  if (lowered?.model === undefined) return refusal(inQueries([...found, ...(lowered?.diagnostics ?? [])]));
  const timed = hasNow(lowered.model)
    ? requireStage(model, "time").rewrite(lowered.model, { searched: model, count: values.length })
    : { model: lowered.model, diagnostics: [] };
  if (timed.model === undefined) return refusal(inQueries(timed.diagnostics));
  const { shows } = timed.model;
  const unknown: Diagnostic[] = [];
  const expressions = shows
    .slice(shows.length - values.length)
    .flatMap(({ value, parameters }) => (value ? [withSymmetricValues(value, parameters, unknown)] : []));
  if (unknown.length > 0) return refusal(inQueries(unknown));
  const trimNames = <T extends { readonly name: string }>(all: readonly T[]): readonly T[] =>
    all.map((each) => ({ ...each, name: each.name.trim() }));
  const [claims, constraints] = [trimNames(timed.model.claims), trimNames(timed.model.constraints)];
  const proof = lowered.model.proof && { proof: { ...model.proof, ...lowered.model.proof } };
  const copy = { ...timed.model, ...proof, claims, constraints, chosen: model.chosen };
  if (model.memory === undefined) return { model: copy, expressions, diagnostics: [] };
  const split = requireStage(model, "memory").rewrite(copy, {
    ...model.memory.settings,
    flushed: lowered.memory?.flushed,
  });
  const refusals = inQueries(split.diagnostics.filter(isError));
  return { model: split.model, expressions: split.model ? expressions : [], diagnostics: refusals };
}

/**
 * Resolves the copy. An undeclared name in an expression means the `show` of that name. Its value becomes a definition
 * whose name ends in a blank, because the spec may bind the name of a `show` for something else.
 */
function resolveWithShows(
  copy: ast.Spec,
  queries: readonly ast.ShowDeclaration[],
  resolve: (copy: ast.Spec) => Resolution,
): Resolution {
  const plain = resolve(copy);
  const undeclared = new Set(
    plain.diagnostics.filter(({ code }) => code === "E0203" || code === "E0231").map(({ span }) => span?.start),
  );
  const shows = new Set(
    declarationsOf(copy.declarations, "show").flatMap((show) => (shownValue(show) ? [show.name.text] : [])),
  );
  const uses = allExpressions(definedOnly(queries.map(({ value }) => value)))
    .filter((e) => e.kind === "name")
    .filter(({ text, span }) => shows.has(text) && undeclared.has(span.start));
  if (uses.length === 0) return plain;
  const used = new Set(uses.map(({ text }) => text));
  // These nodes belong to the expressions alone.
  for (const use of uses) Object.assign(use, { text: `${use.text} ` });
  const declarations = copy.declarations.flatMap((each): readonly ast.Declaration[] => {
    if (each.kind !== "show" || each.value === undefined || !used.has(each.name.text)) return [each];
    const name = { ...each.name, text: `${each.name.text} ` };
    return [define({ ...each, name }, each.value), { ...each, value: nameAt(name, each.value) }];
  });
  return resolve({ ...copy, declarations });
}

/** Parses the expressions, each at its offsets in the file table. */
function parseQueries(model: Model, texts: readonly string[], isInterpreted: boolean) {
  const { spec } = model.tree;
  const types = isInterpreted ? declarationsOf(spec.declarations, "type") : [];
  const symmetric = types.filter(({ definition }) => definition.kind === "symmetricType").map(({ name }) => name.text);
  const values: ast.Expr[] = [];
  const errors: Diagnostic[] = [];
  let { source } = model;
  for (const query of texts) {
    const start = source.nextStart;
    source = source.withFile(new Source("expression", query));
    const show = model.tree.spec.declarations.find((each) => each.kind === "show" && each.name.text === query.trim());
    const shown = show?.kind === "show" && !isDeclared(query.trim(), model.tree.spec) ? shownValue(show) : undefined;
    const parsed =
      shown === undefined ? parseExpression(new Source("", " ".repeat(start) + query), spec, symmetric) : undefined;
    const value = shown ?? parsed?.expr;
    if (value !== undefined) values.push(value);
    errors.push(...(parsed?.diagnostics ?? []).map((each) => inQuery(each, source)));
  }
  return { values, errors, source };
}

/** Returns the expression that the name of a `show` stands for. One with parameters has no single value. */
function shownValue({ parameters, value }: ast.ShowDeclaration): ast.Expr | undefined {
  return parameters.length === 0 ? value : undefined;
}

/** True if a declaration other than a `show` has the name. Shows have a namespace of their own. */
function isDeclared(name: string, { declarations }: ast.Spec): boolean {
  return declarations.some((each) => each.kind !== "show" && "name" in each && each.name.text === name);
}

/** Returns the declarations that replace a declaration in the copy. */
function declarationsInCopy(declaration: ast.Declaration): readonly ast.Declaration[] {
  switch (declaration.kind) {
    case "refines":
    case "fairness":
      return [];
    // The values of constants in all models decide their types.
    case "model":
      return [{ ...declaration, expectations: [] }];
    case "claim":
      return declaration.claim === "step invariant" || declaration.claim === "property"
        ? [declaration]
        : asDefinition(declaration);
    case "constraint":
      return asDefinition(declaration);
    default:
      return [declaration];
  }
}

function asDefinition(claim: ast.ClaimDeclaration | ast.ConstraintDeclaration): readonly ast.Declaration[] {
  const { name, predicate } = claim;
  const renamed = { ...name, text: `${name.text} ` };
  return [define(claim, predicate), { ...claim, name: renamed, predicate: nameAt(name, predicate) }];
}

function define(
  { name, doc, span }: Pick<ast.ShowDeclaration, "name" | "doc" | "span">,
  body: ast.Expr,
): ast.Declaration {
  return { kind: "def", name, doc, span, parameters: [], result: undefined, body };
}

function nameAt({ text }: ast.Name, { span }: ast.Expr): ast.Expr {
  return { kind: "name", text, span };
}

/** Words a diagnostic for an expression, and gives it the text of its span as its source. */
function inQuery(diagnostic: Diagnostic, table: Source): Diagnostic {
  const message = diagnostic.message.replace(/^a `show`/, "an expression about a state");
  return { source: table, ...locateDiagnostic(diagnostic, table), message };
}
