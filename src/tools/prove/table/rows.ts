import { present } from "../../../core/base/present.js";
import type { Model } from "../../../core/language/model.js";
import { quoteOnOneLine } from "../../../core/language/quote.js";
import { isProvable } from "../check/obligations.js";
import { conjunctsOf } from "../find/format-invariant.js";
import type { ProofInput } from "../problem.js";
import { mayBeLemma, Verdicts } from "../verdicts.js";
import { splitByLabels } from "./by-labels.js";
import type { TableOptions, TableRow } from "./result.js";

/* The rows of a table, from the text of a `.steps` spec. */

export type RowHead = Omit<TableRow, "cells">;

export const ERRORS_ROW: RowHead = {
  kind: "errors",
  name: "no errors",
  formula: "no step ends in an error, except overflow",
  span: undefined,
};

/** Returns the claims that get a row, as indices into `Model.claims`. */
export function writtenClaims(model: Model, { claims, without = [] }: Pick<TableOptions, "claims" | "without">) {
  const isDefault = mayBeLemma(model);
  const named = claims && (claims.length === 0 ? [] : new Verdicts(model, claims).selected);
  const chosen = named ?? [...model.claims.keys()].filter((claim) => isProvable(claim, model) && isDefault(claim));
  return chosen.filter((claim) => !without.includes(present(model.claims[claim]).name));
}

export function writtenRow(claim: number, model: Model): RowHead {
  const { name, span, kind } = present(model.claims[claim]);
  const declared = model.tree.spec.declarations
    .filter((each) => each.kind === "claim")
    .find((each) => each.name.text === name);
  const formula = quoteOnOneLine(declared?.predicate.span ?? span, model);
  const isExpectedToFail = model.chosen?.expectations.some((each) => each.kind === "fails" && each.claim === name);
  return {
    kind: "written",
    name,
    formula,
    span: declared?.span ?? span,
    ...(isExpectedToFail && { isExpectedToFail }),
    ...(kind === "step invariant" && { isStepInvariant: true }),
  };
}

/** `declaration` is a `FoundInvariant.text`. */
export function lemmasIn(declaration: string | undefined): readonly string[] {
  return declaration ? conjunctsOf(declaration.slice(declaration.indexOf(":") + 1)).flatMap(splitByLabels) : [];
}

/** Gives each formula a name that no file of the spec contains. */
export function foundRows(formulas: readonly string[], input: ProofInput): readonly RowHead[] {
  const words = new Set([input, ...(input.files ?? [])].flatMap(({ text }) => text?.match(/\bLemma\d+\b/g) ?? []));
  let number = 0;
  return formulas.map((formula) => {
    do number += 1;
    while (words.has(`Lemma${number}`));
    return { kind: "found", name: `Lemma${number}`, formula, span: undefined };
  });
}

export function declarationsOf(rows: readonly RowHead[]): string {
  return rows.map(({ name, formula }) => `invariant ${name}: ${formula}`).join("\n");
}
