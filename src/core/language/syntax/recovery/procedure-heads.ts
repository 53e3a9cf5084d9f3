import { isReserved } from "../errors.js";
import { BEFORE_RECORD_TYPE } from "../grammar.js";
import { STATEMENT_KEYWORDS } from "../statement-kinds.js";
import { lineBefore, nestingOf, type Token } from "../tokens.js";
import { skip } from "./exact-rewrites.js";

/* Finds the declarations that are meant as procedures, macros or definitions, with heads of any language. */

/** The numbers are indices of tokens. */
interface Head {
  readonly first: number;
  readonly keyword: number;
  readonly name: string;
  /** The token after the name and the parameters. */
  readonly afterParameters: number;
  /** The braces of the body. For an indented body, the colon before it and its last token. */
  readonly open: number;
  readonly close: number;
}

export interface ProcedureHead extends Head {
  /** What its body suggests. */
  readonly kind: "procedure" | "macro" | "definition";
}

const KEYWORDS = "procedure def function func fn fun proc sub method macro inline void".split(" ");
const MODIFIERS = ["fair", "strongly", "async"];

/** `declared` has `f()` for each `procedure f`. */
export function procedureHeads(
  text: string,
  tokens: readonly Token[],
  declared: ReadonlySet<string>,
): readonly ProcedureHead[] {
  const heads = tokens.flatMap((token, at) => (KEYWORDS.includes(token.text) && headAt(text, tokens, at)) || []);
  return heads.flatMap((head) => {
    const kind = kindOf(head, tokens, declared);
    return kind === undefined ? [] : { ...head, kind };
  });
}

/** Returns undefined for a head that is right, or that a table of mistakes explains. */
function kindOf(
  head: Head,
  tokens: readonly Token[],
  declared: ReadonlySet<string>,
): ProcedureHead["kind"] | undefined {
  const { keyword, afterParameters, open, close } = head;
  const word = tokens[keyword]?.text ?? "";
  if (word === "procedure") return "procedure";
  // `proc P(i in S)` is a process.
  if (word === "proc" && (afterParameters === keyword + 2 || tokens[keyword + 4]?.text === "in")) return undefined;
  const words = tokens.slice(open, close + 1).map(({ text }) => text);
  if (words.some((each, at) => isLabel(tokens, open + at) || declared.has(`${each}()`))) return "procedure";
  const isOwn = (name: string | undefined): boolean =>
    words.some((each, at) => each === name && ["var", "let", "fold"].includes(words[at - 1] ?? ""));
  const assigns = words.some((each, at) => {
    const target = ["+", "-"].includes(words[at - 1] ?? "") ? words[at - 2] : words[at - 1];
    return [":=", "="].includes(each) && !isOwn(target);
  });
  const isIndented = words[0] === ":";
  if (["macro", "inline"].includes(word) || (word === "def" && !isIndented)) return undefined;
  if (assigns || words.includes("send")) return "macro";
  return word !== "def" && afterParameters > keyword + 4 && words.includes("return") ? "definition" : undefined;
}

function headAt(text: string, tokens: readonly Token[], keyword: number): Head | undefined {
  const textAt = (at: number): string => tokens[at]?.text ?? "";
  const isFirstOnLine = (at: number): boolean => lineBefore(text, tokens[at]?.span.start ?? 0).trim() === "";
  let first = keyword;
  while (MODIFIERS.includes(textAt(first - 1))) first--;
  const name = textAt(keyword + 1);
  const beginsLine = isFirstOnLine(first) || textAt(first - 1) === "atomic";
  if (tokens[keyword + 1]?.kind !== "word" || isReserved(name) || !beginsLine) return undefined;
  const afterParameters = textAt(keyword + 2) === "(" ? skip(tokens, keyword + 2) : keyword + 2;
  for (let open = afterParameters; open < tokens.length; open = skip(tokens, open)) {
    if (textAt(open) === ":" && isFirstOnLine(open + 1)) {
      const isOutdented = ({ span }: Token, at: number) => at > open && text[span.start - 1] === "\n";
      const next = tokens.findIndex((token, at) => token.kind === "end" || isOutdented(token, at));
      return { first, keyword, name, afterParameters, open, close: next - 1 };
    }
    const isRecord = BEFORE_RECORD_TYPE.includes(textAt(open - 1));
    if (textAt(open) === "{" && !isRecord)
      return { first, keyword, name, afterParameters, open, close: skip(tokens, open) - 1 };
    if (["=", "==", ":="].includes(textAt(open)) || isFirstOnLine(open)) break;
  }
  return undefined;
}

const AFTER_LABELS = [...STATEMENT_KEYWORDS.filter((word) => !["if", "match"].includes(word)), "await"];

/** Fields and arms also have a colon, but no statement follows theirs. */
function isLabel(tokens: readonly Token[], at: number): boolean {
  const textAt = (index: number): string => tokens[index]?.text ?? "";
  if (tokens[at]?.kind !== "word" || isReserved(textAt(at)) || textAt(at + 1) !== ":") return false;
  const before = tokens[at - 1];
  const isOperand = before?.kind === "symbol" ? nestingOf(before) === 0 : isReserved(textAt(at - 1));
  if (["var", "case"].includes(textAt(at - 1))) return false;
  if (isOperand && ![";", ":", "true", "false", "none", "skip"].includes(textAt(at - 1))) return false;
  let sign = at + 3;
  while (["[", "."].includes(textAt(sign))) sign = textAt(sign) === "." ? sign + 2 : skip(tokens, sign);
  const isAssignment = textAt(sign) === ":=" || ["+=", "-="].includes(textAt(sign) + textAt(sign + 1));
  const isIf =
    textAt(at + 2) === "if" && tokens.slice(at).find(({ text }) => ["{", "then"].includes(text))?.text === "{";
  return isAssignment || isIf || AFTER_LABELS.includes(textAt(at + 2));
}

/** Adds the names with a wrong head to those of `macrosIn`, so that their uses are no further errors. */
export function withIntendedProcedures(
  macros: ReadonlySet<string>,
  text: string,
  tokens: readonly Token[],
): ReadonlySet<string> {
  const wrong = procedureHeads(text, tokens, macros).filter(
    ({ keyword, afterParameters, open }) =>
      tokens[keyword]?.text !== "def" ||
      tokens[open]?.text === ":" ||
      open > afterParameters ||
      afterParameters === keyword + 4,
  );
  const names = wrong.flatMap(({ name, kind }) => ({ procedure: [`${name}()`], macro: [name], definition: [] })[kind]);
  return new Set([...macros, ...names.map((name) => name.normalize())]);
}
