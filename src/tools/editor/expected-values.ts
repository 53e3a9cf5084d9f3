import type { CompletionItem } from "../../core/base/editor/protocol.js";
import type { AnySymbol } from "../../core/language/names/symbols.js";
import type { Type } from "../../core/language/typing/typed-spec.js";
import { stateTypeOf, Unifier } from "../../core/language/typing/unify.js";
import type { Analysis } from "./document.js";

/** After other words, a condition can begin with a value of any type: `when count < 3`. */
const BEFORE_WHOLE_VALUE = ["==", "!=", ":=", "="];

/**
 * Moves to the front what fits the type that is expected at an offset: first its own values, then the names that have
 * it. An undeclared name stands at the offset.
 */
export function fittingFirst(
  items: readonly CompletionItem[],
  analysis: Analysis,
  start: number,
): readonly CompletionItem[] {
  const expected = expectedType(analysis, start);
  if (expected === undefined) return items;
  const plain = expected.kind === "option" ? expected.of : expected;
  const literals = [...(plain.kind === "bool" ? ["true", "false"] : []), ...(plain === expected ? [] : ["none"])];
  const symbols = new Map<string, AnySymbol>(analysis.resolved.globals);
  for (const { named, span, isDeclaration } of analysis.occurrences)
    if (isDeclaration && span.start < start && (named.kind === "binding" || named.kind === "local"))
      symbols.set(named.name, named);
  const rankOf = ({ label }: CompletionItem): number => {
    const symbol = symbols.get(label);
    if (symbol === undefined) return literals.includes(label) ? 0 : 2;
    const type = typeOf(symbol, analysis);
    if (type === undefined || type.kind === "unknown" || !new Unifier().unify(type, expected)) return 2;
    return symbol.kind === "variant" ? 0 : 1;
  };
  const ranks = items.map(rankOf);
  return [0, 1, 2].flatMap((rank) => items.filter((_, at) => ranks[at] === rank));
}

function expectedType({ typed, parsed }: Analysis, start: number): Type | undefined {
  const [, type] = [...typed.expectedType, ...typed.patternType].find(([{ span }]) => span.start === start) ?? [];
  if (type?.kind !== "bool") return type?.kind === "unknown" ? undefined : type;
  const before = parsed.tokens.findLast(({ span }) => span.start < start);
  return BEFORE_WHOLE_VALUE.includes(before?.text ?? "") ? type : undefined;
}

function typeOf(symbol: AnySymbol, { typed }: Analysis): Type | undefined {
  switch (symbol.kind) {
    case "variant":
      return { kind: "variants", declaration: symbol.type };
    case "const":
      return typed.declaredType.get(symbol.declaration);
    case "definition":
      return typed.signature.get(symbol)?.result;
    case "binding":
      return typed.bindingType.get(symbol);
    default:
      return stateTypeOf(symbol, typed);
  }
}
