import { type Diagnostic, error, joinCode, suggestionHint } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { firstNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

export function narratedTwice({ word, span }: ast.NarrationClause, step: string, first: Span): Diagnostic {
  return error("E0201", span, `\`${step}\` has \`${word}\` twice`, { notes: firstNote(first) });
}

export function labelOfAction(label: ast.Name, action: string): Diagnostic {
  return error("E0205", label.span, `\`${action}\` is an action, which is one step and has no labels`);
}

export function unknownBranch({ text, span }: ast.Name, owner: string, known: readonly ast.Name[]): Diagnostic {
  const names = [...new Set(known.map((name) => name.text))];
  return error("E0205", span, `\`${owner}\` has no label or branch \`${text}\``, {
    hint: suggestionHint(text, names) ?? `it has ${joinCode(names)}`,
  });
}

export function labelWithoutProcess({ text, span }: ast.Name, process: string): Diagnostic {
  return error("E0218", span, `\`${text}\` is a label, so its step is called \`${process}.${text}\``);
}
