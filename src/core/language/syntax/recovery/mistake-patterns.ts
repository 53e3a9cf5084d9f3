import type { Correction, CorrectionKind } from "../../../base/correction.js";
import { type Diagnostic, error } from "../../../base/diagnostic.js";
import type { Span } from "../../../base/source.js";
import { isReserved } from "../errors.js";
import { nestingOf, scan } from "../tokens.js";
import type { ParseFailure, Repair } from "./parse-failure.js";
import type { Edit } from "./repaired-text.js";

/*
 * A small language for phrases that people write by mistake, mostly those of other languages. A row of a table is
 *
 *     phrase # replacement # example # CODE message # hint ⇒ correction
 *
 * Blanks separate the parts of the phrase:
 *
 *     when  :=  ::      these tokens; within a part, no blank separates them, nor before a `~`
 *     pick/for          one of several tokens; `x` is any name, `1` any number, `""` any string
 *     …  ⋮              any tokens with balanced brackets: on one line, on several
 *     →  ‥              a name with its keys and fields; the tokens of one simple expression
 *     $x  $w=pick/for  $p…   a name, a token, tokens that the other fields may repeat; `$p|`: with bars for commas
 *     ^  ^^             zero tokens, at the start of a statement, of a declaration
 *     &                 zero tokens, not at the start of a line
 *     !                 zero tokens, where parsing fails; otherwise it fails in the phrase or directly after it
 *     ¶                 zero tokens, at the end of a line or a block
 *     «…»               the message is about this part of the phrase
 *
 * After ` ‖ ` the replacement has other texts to try, which no message shows. In the message, `$0` is the part in
 * question, and `$ours` the replacement or its part in `«…»`. A row without a message has the usual one of its code,
 * and the usual correction. A correction is a `CorrectionKind`, followed by its code unless that is `$ours`.
 */

/** A parsed row. */
export interface CommonMistake {
  readonly pattern: TokenPattern;
  readonly replacements: readonly string[];
  readonly example: string;
  readonly code: string;
  readonly message: string;
  readonly hint: string | undefined;
  readonly correction: Correction | undefined;
}

const MESSAGES: Readonly<Record<string, string>> = {
  E0107: "write `$ours`, not `$0`",
  E0118: "`$0` is not a name: a name is a letter, followed by letters, digits and `_`",
  E0122: "write `:` here, not `$0`",
  E0124: "there is no `.$m(…)`: values have no methods",
  E0135: "there is no `$0` in the language",
  E0145: "`$0` is not a value",
  E0147: "write this type as `$ours`",
};

const CORRECTIONS: Readonly<Record<string, string>> = { E0107: "replace", E0122: "replace :", E0147: "retype" };

export function parseMistake(row: string): CommonMistake {
  const [fields = "", edit] = row.split(" ⇒ ");
  const [phrase = "", replacement = "", example = "", error = "E0107", hint] = fields.split(" # ");
  const code = error.slice(0, 5);
  const message = error.slice(6) || (MESSAGES[code] ?? "");
  const [kind, ...words] = (edit ?? CORRECTIONS[error])?.split(" ") ?? [];
  const correction = kind ? { kind: kind as CorrectionKind, code: words.join(" ") } : undefined;
  const replacements = replacement.split(" ‖ ");
  return { pattern: parsePattern(phrase), replacements, example, code, message, hint, correction };
}

/** A part that matches zero tokens. */
type Anchor = "statement" | "declaration" | "inline" | "end" | "failure";

interface PatternPart {
  readonly kind: "token" | "line" | "lines" | "path" | "value" | Anchor;
  readonly texts: readonly string[];
  readonly name: string | undefined;
  /** True if no blank may separate it from the part before. */
  readonly isAttached: boolean;
}

interface TokenPattern {
  readonly parts: readonly PatternPart[];
  /** The part in question: from the start of one part to the start of another. */
  readonly shown: readonly [from: number, to: number];
  readonly maxTokens: number;
  /** Every match has a token of each of these lists. */
  readonly required: readonly (readonly string[])[];
}

const ANCHORS: Readonly<Record<string, PatternPart["kind"]>> = {
  "^": "statement",
  "^^": "declaration",
  "&": "inline",
  "¶": "end",
  "!": "failure",
};

const WILDCARDS = ["x", "1", '""'];

function parsePattern(pattern: string): TokenPattern {
  const parts: PatternPart[] = [];
  let shown: [number, number] | undefined;
  for (const piece of pattern.split(" ")) {
    const plain = piece.replace(/[«»]/g, "");
    const from = parts.length;
    if (plain !== "") parts.push(...partsOf(plain));
    if (piece.startsWith("«")) shown = [from, from];
    if (shown !== undefined && piece.endsWith("»")) shown = [shown[0], parts.length];
  }
  const isBounded = parts.every(({ kind }) => kind === "token" || Object.values(ANCHORS).includes(kind));
  const maxTokens = isBounded ? parts.length : Number.POSITIVE_INFINITY;
  const required = parts
    .filter(({ kind, texts }) => kind === "token" && !texts.some((text) => WILDCARDS.includes(text)))
    .map(({ texts }) => texts);
  return { parts, shown: shown ?? [0, parts.length], maxTokens, required };
}

function partsOf(piece: string): readonly PatternPart[] {
  const { name, tie, rest = "" } = /^(?:\$(?<name>\w+)=?)?(?<tie>~?)(?<rest>.*)$/u.exec(piece)?.groups ?? {};
  const part = { texts: ["x"], name, isAttached: tie === "~" };
  const anchor = ANCHORS[piece];
  if (anchor !== undefined) return [{ ...part, kind: anchor }];
  if (rest === "") return [{ ...part, kind: "token" }];
  if (rest === "…" || rest === "⋮") return [{ ...part, kind: rest === "…" ? "line" : "lines" }];
  if (rest === "→" || rest === "‥") return [{ ...part, kind: rest === "→" ? "path" : "value" }];
  const texts = rest.split("/");
  if (texts.length > 1) return [{ ...part, kind: "token", texts }];
  const { tokens } = scan(rest);
  return tokens
    .slice(0, -1)
    .map(({ text }, index) => ({ kind: "token", texts: [text], name, isAttached: index > 0 || tie === "~" }));
}

/** Returns a repair for each match of the phrase that contains the failure. */
export function repairsOf(failure: ParseFailure, mistake: CommonMistake): readonly Repair[] {
  if (!mistake.pattern.required.every((texts) => texts.some((text) => failure.hasToken(text)))) return [];
  const [first] = mistake.pattern.parts;
  const earliest = Math.max(0, failure.index - mistake.pattern.maxTokens);
  for (let start = failure.index; start >= earliest; start--) {
    if (first?.kind === "token" && !first.texts.some((text) => isTokenMatch(text, failure, start - failure.index)))
      continue;
    const found = [...findMatches(failure, mistake.pattern.parts, 0, start)];
    if (found.length > 0) {
      return found.flatMap((starts) => {
        const phrase = new MatchedPhrase(failure, mistake.pattern, starts);
        const diagnostic = phrase.diagnostic(mistake);
        return mistake.replacements.map((text) => ({ diagnostic, edits: phrase.edits(text) }));
      });
    }
  }
  return [];
}

/** Yields the index of the first token of each part and the end, if the parts from `at` on match from a token on. */
function* findMatches(
  failure: ParseFailure,
  parts: readonly PatternPart[],
  at: number,
  index: number,
): Generator<readonly number[]> {
  const part = parts[at];
  if (part === undefined) {
    if (index >= failure.index) yield [index];
    return;
  }
  for (const end of endsOf(failure, part, index, at === parts.length - 1)) {
    for (const rest of findMatches(failure, parts, at + 1, end)) yield [index, ...rest];
  }
}

/** Returns where a part that begins at a token may end. */
function endsOf(failure: ParseFailure, part: PatternPart, index: number, isLast: boolean): readonly number[] {
  const distance = index - failure.index;
  switch (part.kind) {
    case "statement":
      // A type follows `var x:`.
      if (failure.at(distance - 3).text === "var" && failure.at(distance - 1).text === ":") return [];
      return failure.isFirstOnLine(distance) || ["{", "}", ";", ":"].includes(failure.at(distance - 1).text)
        ? [index]
        : [];
    case "declaration":
      return failure.isFirstOnLine(distance) && failure.depthAt(distance) === 0 ? [index] : [];
    case "inline":
      return failure.isFirstOnLine(distance) ? [] : [index];
    case "end":
      return failure.isFirstOnLine(distance) || ["}", ";", ""].includes(failure.at(distance).text) ? [index] : [];
    case "path":
      return pathEnds(failure, distance);
    case "value":
      return valueEnds(failure, index);
    case "failure":
      return distance === 0 ? [index] : [];
    case "token":
      return part.texts.some((wanted) => isTokenMatch(wanted, failure, distance)) &&
        !(part.isAttached && !failure.isAttachedToNext(distance - 1))
        ? [index + 1]
        : [];
    default: {
      const ends = balancedRunEnds(failure, index, part.kind === "lines");
      return isLast ? ends.slice(-1) : ends;
    }
  }
}

/** Words of other languages also match in capitals, but not where the author declares them. */
function isTokenMatch(wanted: string, failure: ParseFailure, distance: number): boolean {
  const { kind, text } = failure.at(distance);
  if (wanted === "x") return kind === "word" && !isReserved(text);
  if (wanted === "1") return kind === "int";
  if (wanted === '""') return kind === "string";
  return (wanted === text || wanted === text.toLowerCase()) && !failure.declaredNames.has(text);
}

/** Returns the ends of `a`, `a[k]` and `a[k].f`. */
function pathEnds(failure: ParseFailure, first: number): readonly number[] {
  if (!isTokenMatch("x", failure, first) || failure.at(first - 1).text === ".") return [];
  const ends: number[] = [];
  for (let last: number | undefined = first; last !== undefined;) {
    ends.push(failure.index + last + 1);
    const next: string = failure.at(last + 1).text;
    last = next === "[" ? failure.partner(last + 1) : next === "." ? last + 2 : undefined;
  }
  return ends;
}

const INFIX_WORDS = "and or not in subset of union intersect div mod with at then else".split(" ");

/** Returns the end of an expression: that of its line, or of the first operand that no operator follows. */
function valueEnds(failure: ParseFailure, start: number): readonly number[] {
  if (failure.isFirstOnLine(start - failure.index)) return [];
  const ends = balancedRunEnds(failure, start, false).slice(1);
  const found = ends.find((end) => {
    const [last, next] = [failure.at(end - 1 - failure.index), failure.at(end - failure.index)];
    const isField = failure.at(end - 2 - failure.index).text === ".";
    const isOperand = last.kind === "symbol" ? nestingOf(last) < 0 : ![...INFIX_WORDS, "if"].includes(last.text);
    const isEnd = next.kind === "word" ? !INFIX_WORDS.includes(next.text) : [";", ",", "{", ":"].includes(next.text);
    return (isField || isOperand) && isEnd;
  });
  return found === undefined ? ends.slice(-1) : [found];
}

/** Returns the ends of balanced runs of tokens, shortest first. */
function balancedRunEnds(failure: ParseFailure, start: number, isOverLines: boolean): readonly number[] {
  const ends = [start];
  for (let index = start; ;) {
    const token = failure.at(index - failure.index);
    if (token.kind === "end" || (!isOverLines && index > start && failure.isFirstOnLine(index - failure.index)))
      return ends;
    if (nestingOf(token) < 0) return ends;
    const close = nestingOf(token) > 0 ? failure.partner(index - failure.index) : index - failure.index;
    if (close === undefined) return ends;
    index = failure.index + close + 1;
    ends.push(index);
  }
}

/** A match: the phrase in the draft. */
class MatchedPhrase {
  constructor(
    readonly failure: ParseFailure,
    readonly pattern: TokenPattern,
    /** The index of the first token of each part, and the end. */
    readonly starts: readonly number[],
  ) {}

  diagnostic({ replacements: [ours = ""], code, message, hint, correction }: CommonMistake): Diagnostic {
    const [from, to] = this.pattern.shown;
    const next = this.failure.at((this.starts[from] ?? 0) - this.failure.index).span.start;
    const isBelow = from === to && this.failure.slice({ start: this.#span(from, to).end, end: next }).includes("\n");
    const span = isBelow ? { start: next, end: next } : this.#span(from, to);
    // An operand without operators needs no parentheses.
    const wanted = (/«(.*)»/.exec(ours)?.[1] ?? ours).replace(/(?<=\$o |^\()\((\$\w+)\)/, (whole, name: string) =>
      /^[\w.[\](){}]+$/.test(this.#fill(name)) ? name : whole,
    );
    const fill = (text: string): string =>
      this.#fill(text.replace("$ours", () => wanted)).replace("$0", () =>
        this.failure.slice(span).replace(/\s+/g, " "),
      );
    const filled = correction && { ...correction, code: fill(correction.code || "$ours") };
    return error(code, span, fill(message), { hint: hint && fill(hint), correction: filled });
  }

  /** Replaces the phrase. Pieces that are repeated in order stay, so that later errors in them have their position. */
  edits(template: string): readonly Edit[] {
    const pieces = template.replace(/[«»]/g, "").split(/(\$\w+\|?)/);
    const { start, end } = this.#span(0, this.pattern.parts.length);
    const edits: Edit[] = [];
    let text = "";
    let from = start;
    for (const piece of pieces) {
      const span = piece.startsWith("$") ? this.#spanOfName(piece.slice(1)) : undefined;
      if (span === undefined || span.start < from || this.failure.text[span.start] === '"') text += this.#fill(piece);
      else {
        edits.push({ start: from, end: span.start, text });
        from = span.end;
        text = "";
      }
    }
    edits.push({ start: from, end, text });
    return edits.flatMap((edit) => this.#shorten(edit));
  }

  /** Leaves out what the replacement has in common with the text, and adds blanks between words. */
  #shorten({ start, end, text }: Edit): readonly Edit[] {
    const old = this.failure.text.slice(start, end);
    if (old.trim() === text.trim()) return [];
    const isWord = (sign: string | undefined): boolean => sign !== undefined && /[\p{L}\p{N}_]/u.test(sign);
    const before = isWord(text[0]) && isWord(this.failure.text[start - 1]) ? " " : "";
    const after = isWord(text.at(-1)) && isWord(this.failure.text[end]) ? " " : "";
    return [{ start, end, text: `${before}${text}${after}` }];
  }

  /** Fills in what the pattern names: `$x|` with bars for commas, and a string without its quotes. */
  #fill(template: string): string {
    return template.replace(/\$(\w+)(\|?)/g, (whole, name: string, bar: string) => {
      const span = this.#spanOfName(name);
      if (span === undefined) return whole;
      const text = this.failure.slice(span).replace(/^"(.*)"$/, "$1");
      return bar === "" ? text : text.replace(/\s*,\s*/g, " | ");
    });
  }

  #spanOfName(name: string): Span | undefined {
    const at = this.pattern.parts.findIndex((part) => part.name === name);
    return at < 0 ? undefined : this.#span(at, at + 1);
  }

  /** Returns the text from the start of one part to the start of another. */
  #span(from: number, to: number): Span {
    const [first, end] = [this.starts[from] ?? 0, this.starts[to] ?? 0];
    if (first < end) return this.failure.span(first - this.failure.index, end - 1 - this.failure.index);
    const gap = this.failure.at(first - 1 - this.failure.index).span.end;
    return { start: gap, end: gap };
  }
}
