import type { DeclaredComparison } from "../../base/claims.js";
import { isInside } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { isTemporary } from "../names/symbols.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { narratedName, narratedSteps } from "../syntax/narration.js";
import { labelsIn } from "../syntax/visit.js";
import type { Context } from "./context.js";
import { lowerTemplate } from "./expressions.js";

/** The keys have the form `P.L says`. */
const templatesBySpec = new WeakMap<ast.Spec, ReadonlyMap<string, ast.Template>>();

function templatesIn(spec: ast.Spec): ReadonlyMap<string, ast.Template> {
  return new Map(
    narratedSteps(spec).flatMap(({ owner, label, clauses }) =>
      clauses.map(({ word, template }) => [`${narratedName(owner, label)} ${word}`, template] as const),
    ),
  );
}

/** Returns the narration of an action or a label. `inline` is the sentence that stands at the step. */
export function lowerNarration(
  owner: ast.Name,
  label: ast.Name | undefined,
  inline: ast.Template | undefined,
  context: Context,
): ir.Narration {
  const templates = templatesBySpec.getOrInsertComputed(context.typed.resolved.spec, templatesIn);
  const find = (word: ast.NarrationWord) =>
    templates.get(`${narratedName(owner, label)} ${word}`) ??
    templates.get(`${owner.text} ${word}`) ??
    (context.copy && templates.get(`${context.copy.layout.process.name} ${word}`));
  return lowerClauses(find, inline, context);
}

/** Returns undefined for a branch without a name and a sentence. */
export function lowerNamedBranch(branch: ast.Branch, context: Context): ir.NamedBranch | undefined {
  const { name, says, span } = branch;
  if (name === undefined && says === undefined) return undefined;
  const { spec } = context.typed.resolved;
  const steppers = spec.declarations.filter(
    (d) => d.kind === "action" || d.kind === "process" || d.kind === "procedure",
  );
  const owner = steppers.find((each) => isInside(span, each.span));
  // If a label has the same name, the entry is the label's.
  const hasEntry = owner && name && labelsIn(owner.body).every((label) => label.name.text !== name.text);
  const templates = templatesBySpec.getOrInsertComputed(spec, templatesIn);
  const find = (word: ast.NarrationWord) =>
    hasEntry ? templates.get(`${narratedName(owner.name, name)} ${word}`) : undefined;
  const { copy } = context;
  const paths = name && {
    path: [...(copy?.path ?? []), name.text].join("."),
    writtenPath: copy?.caller ? `${copy.routine.name}.${name.text}` : name.text,
  };
  return { name: name?.text, ...paths, ...lowerClauses(find, says, context) };
}

function lowerClauses(
  find: (word: ast.NarrationWord) => ast.Template | undefined,
  inline: ast.Template | undefined,
  context: Context,
): ir.Narration {
  // A sentence follows the end of a temporary, so it reads the name that has its last value.
  const temporaries = [...context.targets].filter(([symbol]) => isTemporary(symbol));
  for (const [symbol] of temporaries) context.targets.delete(symbol);
  const narration = context.inDisplay(() => ({
    says: lowerTemplate(inline ?? find("says"), context),
    marks: lowerTemplate(find("marks"), context),
    by: lowerTemplate(find("by"), context),
  }));
  for (const [symbol, target] of temporaries) context.targets.set(symbol, target);
  return narration;
}

export function lowerComparison({ title, model, view, ends }: ast.Comparison): DeclaredComparison {
  return { title, model: model?.text, view: view && lineOf(view), ends: ends && lineOf(ends) };
}
