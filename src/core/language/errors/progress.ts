import { correcting, type Diagnostic, error, suggestionHint } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type AnySymbol, declarationNote, describeKind, firstNote } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { DEADLOCK } from "../syntax/progress.js";

/* E063x: `progress` blocks and rankings of labels. */

export function notAProperty(
  { text, span }: ast.Name,
  symbol: AnySymbol | undefined,
  properties: readonly string[],
): Diagnostic {
  const hint =
    suggestionHint(text, [...properties, DEADLOCK]) ??
    "after `progress`, write the name of a `property`, or `deadlock`";
  if (symbol === undefined) return error("E0630", span, `there is no property \`${text}\``, { hint });
  const notes = declarationNote(symbol);
  if (symbol.kind !== "claim")
    return error("E0630", span, `\`${text}\` is ${describeKind(symbol)}, not a property`, { notes, hint });
  const word = symbol.declaration.kind === "claim" ? symbol.declaration.claim : symbol.declaration.kind;
  const instead = word === "linearizable" ? "remove the block: `prove` does not cover such a claim" : hint;
  return error("E0630", span, `\`${text}\` is declared with \`${word}\`, but \`progress\` needs a \`property\``, {
    notes,
    hint: word.endsWith("invariant") ? "remove the block: `prove` needs none for an invariant" : instead,
  });
}

export function secondBlock({ text, span }: ast.Name, first: Span): Diagnostic {
  return error("E0631", span, `\`${text}\` has two \`progress\` blocks`, {
    notes: firstNote(first),
    hint: "put all lines into one block",
  });
}

export function misplacedWhile(span: Span, isSecond: boolean): Diagnostic {
  return error("E0632", span, "only the first line of a `progress` block can be a `while`", {
    hint: isSecond ? "join the conditions with `and`" : "move it to the top of the block",
  });
}

export function notForDeadlock({ kind, span }: ast.ProgressLine): Diagnostic {
  return error("E0632", span, `\`progress deadlock\` takes only \`least\` lines, not \`${kind}\``, {
    hint: "remove the line: a deadlock is one state, so steps and fairness play no part",
  });
}

export function rankedTwice({ text, span }: ast.Name, first: ast.Name): Diagnostic {
  const what = text === first.text ? `\`${text}\`` : `a label of both \`${first.text}\` and \`${text}\``;
  return error("E0633", span, `${what} appears twice in this ranking`, {
    notes: firstNote(first.span),
    hint: "list each label once",
  });
}

export function provedDeadlock(span: Span): Diagnostic {
  const hint = correcting("write `no deadlock`", "replace", "no deadlock");
  return error("E0601", span, "there is no claim `deadlock`", { hint });
}

export function claimNamedDeadlock(span: Span, claim: AnySymbol): Diagnostic {
  return error("E0601", span, "`no deadlock` cannot be proved in a spec that has a claim named `deadlock`", {
    notes: declarationNote(claim),
    hint: "rename that claim",
  });
}
