import { type Diagnostic, didYouMean, error, type Hint } from "../../base/diagnostic.js";
import { suggest } from "../../base/suggest.js";
import type { AnySymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";

/** `symbol`: what the name means, if it is declared. */
export function noVariantAfterIs(
  { text, span }: ast.Name,
  symbol: AnySymbol | undefined,
  variants: readonly string[],
): Diagnostic {
  const hint = symbol === undefined ? hintForUnknown(text, variants) : hintForDeclared(text, symbol);
  return error("E0250", span, `\`is\` needs a variant, and \`${text}\` is not one`, { hint });
}

function hintForDeclared(text: string, { kind }: AnySymbol): string {
  if (kind === "type") return `to test for a value of the type, write \`in ${text}\``;
  return `to compare two values, write \`== ${text}\``;
}

function hintForUnknown(text: string, variants: readonly string[]): Hint {
  const similar = didYouMean(suggest(text, variants));
  if (similar !== undefined) return similar;
  if (text === "empty") return "write `== []` for a sequence or a channel, and `== {}` for a set";
  if (/^(none|null|nil)$/i.test(text)) return "write `== none`";
  if (/^(true|false)$/i.test(text)) return `write \`== ${text.toLowerCase()}\``;
  return `declare it as a variant, as in \`type T = ${text} | other\`. To test a label, write \`at ${text}\``;
}

export function outsideVariantTest(use: ast.Name, bound: ast.Name): Diagnostic {
  return error("E0251", use.span, `\`${use.text}\` has no value here: only code that its \`is\` guards can use it`, {
    notes: [{ message: `\`is\` binds \`${use.text}\` here`, span: bound.span }],
    hint:
      "use it after `and`, `=>` or `then`, in the block of the `if`, or after the statement `when`. " +
      "Elsewhere, write a `match`",
  });
}
