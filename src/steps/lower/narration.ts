import { cached } from "../../base/cached.js";
import type { DeclaredComparison } from "../../base/claims.js";
import type * as ir from "../../typed/ir/ir.js";
import type * as ast from "../syntax/ast.js";
import { narratedName, narratedSteps } from "../syntax/narration.js";
import { lineOf } from "../syntax/print/expressions.js";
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
  const templates = cached(templatesBySpec, context.typed.resolved.spec, templatesIn);
  const find = (word: ast.NarrationWord) =>
    templates.get(`${narratedName(owner, label)} ${word}`) ?? templates.get(`${owner.text} ${word}`);
  return context.inDisplay(() => ({
    says: lowerTemplate(inline ?? find("says"), context),
    marks: lowerTemplate(find("marks"), context),
    by: lowerTemplate(find("by"), context),
  }));
}

export function lowerComparison({ title, model, view, ends }: ast.Comparison): DeclaredComparison {
  return { title, model: model?.text, view: view && lineOf(view), ends: ends && lineOf(ends) };
}
