import { correcting, error } from "../../../../base/diagnostic.js";
import { suggest } from "../../../../base/suggest.js";
import * as errors from "../../errors.js";
import { findOpenBracket } from "../../tokens.js";
import { CLAUSES } from "../../visit.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";

const HEAD = "write `linearizable Name from r: Type = value { … }`, where r is the state of a single copy";
const ARM = "an arm is `f(a, b) when p pick x in S becomes e returns e pending e`, with optional clauses in this order";
const CHOICE = "to let an arm choose a value, write `f() pick x in S becomes e returns x`";

/** Mistakes in a `linearizable` claim, outside its expressions. */
export function linearizableClaims(failure: ParseFailure): readonly Repair[] {
  const { tokens, index, head } = failure;
  const start = failure.lastIndexOf(["linearizable"]);
  const word = tokens[start];
  if (word === undefined || failure.declaredNames.has(word.text) || failure.depthAt(start - index) > 0) return [];
  if (head !== undefined && head.span.start > word.span.start) return [];
  if (failure.depth === 0) return inHead(failure, start);
  const isInArms = failure.depth === 1 && tokens[findOpenBracket(tokens.slice(0, index))]?.text === "{";
  return isInArms ? inArms(failure) : typedParameter(failure);
}

function inHead(failure: ParseFailure, start: number): readonly Repair[] {
  const { tokens, index, token, before, gap } = failure;
  if (before.text === "pending")
    return [{ diagnostic: errors.missing(gap, "`max`", "after `pending`"), edits: [insert(gap.end, " max ")] }];
  if (before.text === "=" && token.text === "any") {
    const hint = "start the claim and the design with the same constant, such as `none` of an optional type";
    const diagnostic = error("E0145", token.span, "a `linearizable` claim has only one initial value", { hint });
    return [{ diagnostic, edits: [replace(token.span, "(1)")] }];
  }
  const end = failure.lineEnd(before.span.start);
  const brace = tokens.findLast(({ text, span }, at) => at >= index && text === "{" && span.end <= end);
  // Mistakes within the type or the value have messages of their own.
  if (index > start + 4 && !["{", "in"].includes(token.text)) return [];
  const name = failure.at(start - index + 1);
  const span = { start: failure.at(start - index).span.start, end: brace?.span.start ?? end };
  const diagnostic = error("E0113", span, "the head of this `linearizable` claim is incomplete", { hint: HEAD });
  const head = `linearizable ${name.kind === "word" ? name.text : "X"} from x: int = 0 `;
  return [head, `${head}{ x() }`].map((text) => ({ diagnostic, edits: [replace(span, text)] }));
}

function typedParameter(failure: ParseFailure): readonly Repair[] {
  const { token, tokens, index } = failure;
  const bracket = findOpenBracket(tokens.slice(0, index));
  if (token.text !== ":" || !["{", ","].includes(tokens[bracket - 2]?.text ?? "")) return [];
  const diagnostic = error("E0113", token.span, "the parameters of an arm take their types from the procedure", {
    hint: "write only their names",
  });
  return [{ diagnostic, edits: [remove({ start: token.span.start, end: failure.phraseEnd(token.span.start) })] }];
}

function inArms(failure: ParseFailure): readonly Repair[] {
  const { token, before, after, gap } = failure;
  const { text, span } = token;
  const earlier = failure.at(-2);
  const rest = { start: span.start, end: failure.phraseEnd(span.start) };
  const skipping = (message: string, hint: string): Repair => ({
    diagnostic: error("E0113", span, message, { hint }),
    edits: [replace(rest, failure.slice(rest).replace(/[^,]|,(?!$)/g, " "))],
  });
  if (before.text === "{" && text === "}") {
    const hint = "write an arm for each operation, such as `read() returns r`";
    return [{ diagnostic: error("E0114", span, "this claim has no arms", { hint }), edits: [insert(gap.end, "x()")] }];
  }
  const bound = skipping("`pending max` does not belong among the arms", "write it before the `{` of the claim");
  if (earlier.text === "pending" && before.text === "max") return [bound];
  if (before.kind === "word" && ["{", ","].includes(earlier.text)) {
    const edits = [insert(gap.end, "()")];
    if (before.text === "pending" && text === "max") return [{ ...bound, edits: [...edits, ...bound.edits] }];
    const hint = correcting("remove it", "remove");
    const comma = error("E0113", earlier.span, "a `,` separates arms, not clauses", { hint });
    return [
      { diagnostic: errors.missing(gap, "`(…)`", `after \`${before.text}\``), edits },
      ...(earlier.text === "," ? [{ diagnostic: comma, edits: [remove(earlier.span)] }] : []),
    ];
  }
  if (CLAUSES.some((word) => word === text)) return [skipping(`\`${text}\` is out of place in this arm`, ARM)];
  if (["for", "let", "any"].includes(text)) return [skipping(`an arm takes no \`${text}\` here`, CHOICE)];
  const meant = text === "if" ? "when" : suggest(text, CLAUSES);
  // `tick()` begins the next arm.
  if (meant !== undefined && !(meant === "pick" && after.text === "("))
    return [{ diagnostic: errors.foreignSymbol(span, text, meant), edits: [replace(span, meant)] }];
  if (token.kind === "word" && ["(", "."].includes(after.text))
    return [{ diagnostic: errors.missingSign(gap, ",", "between two arms"), edits: [insert(gap.end, ",")] }];
  if (text === ";") return [{ diagnostic: errors.foreignSymbol(span, text, ","), edits: [replace(span, ",")] }];
  const isAfterHead = text === "=" && failure.lastIndexOf(CLAUSES) < failure.lastIndexOf(["{", ","]);
  return isAfterHead || [":", ":=", "->", "=>", "{"].includes(text)
    ? [skipping(`an arm takes no \`${text}\` here`, ARM)]
    : [];
}
