import { editsOf } from "../../../../core/base/joined-code.js";
import { isInside, type Source } from "../../../../core/base/source.js";
import { applyEdits, spanBefore } from "../../../../core/contracts/crash-caveat.js";
import { chooseModel } from "../../../../core/language/choose-model.js";
import { examine } from "../../../../core/language/compile.js";
import { LOST_NAME } from "../../../../core/language/errors/calls.js";
import { type Edit, fixOf, replacement } from "../../../../core/language/errors/fixes.js";
import { RepairWriter } from "../../../../core/language/errors/repairs.js";
import type { Model } from "../../../../core/language/model.js";
import { takeName } from "../../../../core/language/syntax/fresh-names.js";
import { scan } from "../../../../core/language/syntax/tokens.js";
import { TypeDescriber } from "../../../../core/language/typing/describe-types.js";
import { Unifier } from "../../../../core/language/typing/unify.js";
import { compileWith, parseWith } from "./joined-steps.js";

/** Also stores the names that would be lost at the labels. Returns undefined if the spec would have errors. */
export function addLabels(labelling: readonly Edit[], model: Model) {
  const labelled = compileWith(labelling, model);
  const storing = labelled ? [] : listStoringFixes(labelling, model);
  const edits = composeEdits(labelling, editsOf(storing));
  const repaired = labelled ?? compileWith(edits, model);
  return repaired && { model: repaired, edits, sentences: storing.map(({ hint }) => `Across a label, ${hint}.`) };
}

/** Returns the fixes for the names that the edits put out of scope. Their spans are those of the edited text. */
function listStoringFixes(edits: readonly Edit[], model: Model) {
  const { spec, file, options } = parseWith(edits, model);
  if (spec === undefined) return [];
  const { typed, diagnostics } = examine(chooseModel(spec, file, options), options.read).typed;
  const writer = new RepairWriter(typed, new TypeDescriber(new Unifier()));
  return diagnostics.flatMap((each) => {
    const fix = each.code === LOST_NAME ? fixOf(each) : undefined;
    return fix === undefined ? [] : [{ hint: each.hint, edits: fix(typed.resolved.source, writer).edits }];
  });
}

/** Returns edits of the old text that have the effect of `first` and then `second`. */
function composeEdits(first: readonly Edit[], second: readonly Edit[]): readonly Edit[] {
  const rest = new Set(second);
  let growth = 0;
  const merged = first.map(({ span, text }) => {
    const start = span.start + growth;
    growth += text.length - (span.end - span.start);
    const inner = [...rest].filter((each) => isInside(each.span, { start, end: start + text.length }));
    for (const each of inner) rest.delete(each);
    const local = inner.map((each) => replacement(each.span.start - start, each.span.end - start, each.text));
    return { span, text: applyEdits(text, local) };
  });
  const others = [...rest].map(({ span, text }) => ({ span: spanBefore(first, span), text }));
  return editsOf([{ edits: merged }, { edits: others }]);
}

export function unusedName(wanted: string, source: Source): string {
  const texts = [source.text, ...source.others.map((file) => file.source.text)];
  const words = new Set(texts.flatMap((text) => scan(text).tokens).map(({ text }) => text));
  return takeName(wanted, words);
}
