import { isReserved } from "../errors.js";
import { STATEMENT_KEYWORDS } from "../statement-kinds.js";
import { lineBefore, nestingOf, type Token } from "../tokens.js";

/* Finds the declarations that are meant as procedures, in whichever language their heads are written. */

/** The numbers are indices of tokens. */
export interface ProcedureHead {
  readonly first: number;
  readonly keyword: number;
  readonly name: string;
  /** The token after the name and the parameters. */
  readonly afterParameters: number;
  /** The braces of the body. For an indented body, the colon before it and its last token. */
  readonly open: number;
  readonly close: number;
}

const KEYWORDS = "procedure def function func fn fun proc sub method macro inline void".split(" ");
const MODIFIERS = ["fair", "strongly", "async"];

export function procedureHeads(text: string, tokens: readonly Token[]): readonly ProcedureHead[] {
  const heads = tokens.flatMap((token, at) => (KEYWORDS.includes(token.text) && headAt(text, tokens, at)) || []);
  return heads.filter(({ keyword, afterParameters, open, close }) => {
    if (tokens[keyword]?.text === "procedure") return true;
    const words = tokens.slice(open, close).map((token) => token.text);
    // `proc P(i in S)` is a process.
    if (tokens[keyword]?.text === "proc" && (afterParameters === keyword + 2 || tokens[keyword + 4]?.text === "in"))
      return false;
    const isMacro = tokens[keyword]?.text === "def" && open === afterParameters;
    const hasResult = !isMacro && words.includes("return") && words.includes(":=");
    return hasResult || words.some((_, at) => isLabel(tokens, open + at));
  });
}

function headAt(text: string, tokens: readonly Token[], keyword: number): ProcedureHead | undefined {
  const textAt = (at: number): string => tokens[at]?.text ?? "";
  const isFirstOnLine = (at: number): boolean => lineBefore(text, tokens[at]?.span.start ?? 0).trim() === "";
  let first = keyword;
  while (MODIFIERS.includes(textAt(first - 1))) first--;
  const name = textAt(keyword + 1);
  if (tokens[keyword + 1]?.kind !== "word" || isReserved(name) || !isFirstOnLine(first)) return undefined;
  const afterParameters = textAt(keyword + 2) === "(" ? endOf(tokens, keyword + 2) + 1 : keyword + 2;
  for (let open = afterParameters; open < tokens.length; open = endOf(tokens, open) + 1) {
    if (textAt(open) === ":" && isFirstOnLine(open + 1)) {
      const isOutdented = ({ span }: Token, at: number) => at > open && text[span.start - 1] === "\n";
      const next = tokens.findIndex((token, at) => token.kind === "end" || isOutdented(token, at));
      return { first, keyword, name, afterParameters, open, close: next - 1 };
    }
    const isRecord = [":", "->", "of", "returns"].includes(textAt(open - 1));
    if (textAt(open) === "{" && !isRecord)
      return { first, keyword, name, afterParameters, open, close: endOf(tokens, open) };
    if (["=", "==", ":="].includes(textAt(open)) || isFirstOnLine(open)) break;
  }
  return undefined;
}

/** Returns the index of the bracket that closes a token, or that of the token if it opens none. */
function endOf(tokens: readonly Token[], start: number): number {
  let depth = 0;
  const length = tokens.slice(start).findIndex((token) => {
    depth += nestingOf(token);
    return depth <= 0;
  });
  return length < 0 ? tokens.length - 1 : start + length;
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
  while (["[", "."].includes(textAt(sign))) sign = textAt(sign) === "." ? sign + 2 : endOf(tokens, sign) + 1;
  const isAssignment = textAt(sign) === ":=" || ["+=", "-="].includes(textAt(sign) + textAt(sign + 1));
  const isIf =
    textAt(at + 2) === "if" && tokens.slice(at).find(({ text }) => ["{", "then"].includes(text))?.text === "{";
  return isAssignment || isIf || AFTER_LABELS.includes(textAt(at + 2));
}

/** Adds the procedures with a wrong head to the names of `macrosIn`, so that their calls are no further errors. */
export function withIntendedProcedures(
  macros: ReadonlySet<string>,
  text: string,
  tokens: readonly Token[],
): ReadonlySet<string> {
  const wrong = procedureHeads(text, tokens).filter(
    ({ keyword, afterParameters, open }) =>
      tokens[keyword]?.text !== "def" ||
      tokens[open]?.text === ":" ||
      open > afterParameters ||
      afterParameters === keyword + 4,
  );
  return new Set([...macros, ...wrong.map(({ name }) => `${name.normalize()}()`)]);
}
