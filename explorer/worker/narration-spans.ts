import { Source, type Span } from "../../src/core/base/source.js";
import type { Declaration, Template } from "../../src/core/language/syntax/ast.js";
import { sentencesOf } from "../../src/core/language/syntax/narration.js";
import { parse } from "../../src/core/language/syntax/parse.js";
import { declarationStatements } from "../../src/core/language/syntax/visit.js";

/**
 * Returns the parts of a spec that only describe its steps: each inline `says` with the blanks before it, and the
 * inside of each `narration` block. A text with syntax errors has none.
 */
export function narrationSpans(text: string): readonly Span[] {
  const spanOf = (sentence: Template): Span => {
    const before = text.slice(0, text.lastIndexOf("says", sentence.span.start));
    return { start: before.trimEnd().length, end: endOf(sentence) };
  };
  return (parse(new Source("", text)).spec?.declarations ?? []).flatMap((declaration) => {
    if (declaration.kind !== "narration") return sentencesIn(declaration).map(spanOf);
    const { steps, span } = declaration;
    return steps.length === 0 ? [] : [{ start: text.indexOf("{", span.start) + 1, end: span.end - 1 }];
  });
}

function sentencesIn(declaration: Declaration): readonly Template[] {
  const own = declaration.kind === "action" && declaration.says !== undefined ? [declaration.says] : [];
  return [...own, ...declarationStatements(declaration).flatMap(sentencesOf)].sort(
    (a, b) => a.span.start - b.span.start,
  );
}

function endOf({ span, condition, otherwise }: Template): number {
  return otherwise === undefined ? (condition?.span ?? span).end : endOf(otherwise);
}
