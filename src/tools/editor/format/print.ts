import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { withinStack } from "../../../core/base/limits.js";
import { Source } from "../../../core/base/source.js";
import { PrintContext } from "../../../core/language/print/context.js";
import { type SequenceItem, sequence } from "../../../core/language/print/lists.js";
import { render } from "../../../core/language/print/pretty-printer.js";
import type { Spec } from "../../../core/language/syntax/ast.js";
import { stackTooSmall } from "../../../core/language/syntax/errors.js";
import { parse, withPlainBlanks } from "../../../core/language/syntax/parse.js";
import { refusedCharacter, replaceForeignSigns } from "../../../core/language/syntax/recovery/repair-characters.js";
import { inOriginal } from "../../../core/language/syntax/recovery/repaired-text.js";
import { restoreColumnAlignment } from "./print/column-alignment.js";
import { declarationItem } from "./print/declarations.js";
import { runItem } from "./print/runs.js";

/** Prints a spec in the canonical style. With its source, the author's line breaks are respected. */
export function print(spec: Spec, source?: Source): string {
  const ctx = new PrintContext(source, spec.comments);
  const head: SequenceItem = {
    span: { start: spec.span.start, end: spec.name.span.end },
    documentation: spec.doc,
    doc: () => (spec.partOf ? `part of "${spec.partOf.text}"` : `spec ${spec.name.text}`),
  };
  const items = spec.declarations.map((declaration) => declarationItem(declaration, ctx));
  for (const run of spec.runs ?? []) {
    const next = items.findIndex(({ span }) => span.start > run.span.start);
    items.splice(next < 0 ? items.length : next, 0, runItem(run, ctx));
  }
  const text = render(sequence([head, ...items], { start: 0, end: Number.POSITIVE_INFINITY }, ctx, false));
  return source === undefined ? text : restoreColumnAlignment(text, source.text);
}

export type Formatted = { readonly text: string } | { readonly diagnostics: readonly Diagnostic[] };

/**
 * Formats a spec in the canonical style, with all its comments and the line endings of its first line. If the only
 * syntax errors are foreign signs for those of the language, they are replaced. A text with other errors is returned
 * unchanged.
 */
export function format(pasted: Source): Formatted {
  return withinStack(() => formatSource(pasted)) ?? { diagnostics: [stackTooSmall()] };
}

function formatSource(pasted: Source): Formatted {
  const source = withPlainBlanks(pasted);
  const { spec, diagnostics } = parse(source);
  if (spec !== undefined) return { text: withLineEndsOf(pasted, print(spec, source)) };
  const replaced = refusedCharacter(source.text) === undefined ? replaceForeignSigns(source.text) : undefined;
  if (replaced === undefined) return { diagnostics };
  const plain = new Source(source.name, replaced.text);
  const reparsed = parse(plain);
  if (reparsed.spec !== undefined) return { text: withLineEndsOf(pasted, print(reparsed.spec, plain)) };
  return { diagnostics: reparsed.diagnostics.map((diagnostic) => inOriginal(replaced, diagnostic)) };
}

function withLineEndsOf(source: Source, text: string): string {
  return /^[^\n]*\r\n/.test(source.text) ? text.replace(/\r?\n/g, "\r\n") : text;
}
