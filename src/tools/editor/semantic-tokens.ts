import { positionAt } from "../../core/base/editor/positions.js";
import type { SemanticTokens } from "../../core/base/editor/protocol.js";
import { isInside, type Source, type Span } from "../../core/base/source.js";
import { NOW, TIME } from "../../core/language/names/builtin-names.js";
import { isAssignable } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { isReserved } from "../../core/language/syntax/errors.js";
import { MEMORY_LEVELS, MEMORY_LINE_WORDS } from "../../core/language/syntax/memory.js";
import { NO_DEADLOCK } from "../../core/language/syntax/progress.js";
import { DECLARING, type Token } from "../../core/language/syntax/tokens.js";
import { declarationStatements, declarationsOf } from "../../core/language/syntax/visit.js";
import type { Analysis } from "./document.js";
import type { ParsedText } from "./incremental-parser.js";
import { NAME_KINDS, type Occurrence } from "./occurrences.js";

/** The legend of semantic tokens, for the capabilities of a server. */
export const semanticTokensLegend = {
  tokenTypes: [
    "comment",
    "keyword",
    "string",
    "number",
    "operator",
    "type",
    "enumMember",
    "variable",
    "parameter",
    "property",
    "function",
    "event",
    "class",
    "macro",
    "label",
    "namespace",
  ],
  tokenModifiers: ["declaration", "readonly", "defaultLibrary"],
} as const;

type TokenType = (typeof semanticTokensLegend.tokenTypes)[number];

interface Piece {
  readonly span: Span;
  readonly type: TokenType;
  readonly modifiers: number;
}

const [DECLARATION, READONLY, BUILT_IN] = [1, 2, 4];

/** Words of the language that can also be names. */
export const WORDS: ReadonlySet<string> = new Set(
  (
    "spec const assume type var init def strongly fair action process fairness weak strong channel fifo lossy " +
    "duplicating max invariant inductive step property reachable possible constraint show refines from model holds " +
    "fails proved within deadlock states steps depth reduced seq symmetric at is to always taken narration"
  ).split(" "),
);

const BEFORE_STRINGS = ["import", "include", "marks", "by", "compare"];

/** Each is a keyword only at the start of the declaration or statement whose kind it is. */
const CONTEXTUAL: ReadonlySet<string> = new Set(["procedure", "return", "break", "continue"]);

/** Each is a keyword only at the start of one of `progressPhrases`. */
const PROGRESS_WORDS: ReadonlySet<string> = new Set(["progress", "decreases", "helpful", "least", "no"]);

/** Each is a keyword only in a `linearizable` claim, or after `within`. */
const LINEARIZABLE_WORDS: ReadonlySet<string> = new Set(["linearizable", "becomes", "returns", "pending"]);

/** Each is a keyword only within one of `memoryPhrases`. */
const MEMORY_WORDS: ReadonlySet<string> = new Set([
  ...MEMORY_LINE_WORDS,
  ...MEMORY_LEVELS,
  "before",
  "except",
  "up",
  "procedure",
]);

export function semanticTokensOf({ parsed, occurrences, source }: Analysis): SemanticTokens {
  const names = new Map(occurrences.map((each) => [each.span.start, each]));
  const words = parsed.tokens.flatMap((token, index): readonly Piece[] => {
    if (token.kind === "string") return stringPieces(token, occurrences);
    const name = names.get(token.span.start);
    if (name !== undefined) return [pieceOf(name)];
    const type = typeAt(parsed, index);
    return type === undefined ? [] : [{ span: token.span, type, modifiers: 0 }];
  });
  const comments = parsed.spec.comments.map(({ span }): Piece => ({ span, type: "comment", modifiers: 0 }));
  const all = [...words, ...comments].toSorted((one, other) => one.span.start - other.span.start);
  return { data: encode(all, source) };
}

/** True if a token that is no name of the spec is a word of the language, and not a field. */
export function isKeyword(parsed: ParsedText, index: number): boolean {
  return typeAt(parsed, index) === "keyword";
}

function typeAt({ tokens, spec }: ParsedText, index: number): TokenType | undefined {
  const token = tokens[index];
  if (token === undefined) return undefined;
  const type = typeOf(token, tokens[index - 1]?.text, tokens[index + 1]?.text);
  const { start } = token.span;
  if (token.text === "like" && tokens[index - 2]?.text === "model") return "keyword";
  if (
    token.text === "delay" &&
    tokens[index - 1]?.text === "," &&
    declarationsOf(spec.declarations, "channel").some(({ span }) => isInside(token.span, span)) &&
    tokens[index + 1]?.text !== ":"
  )
    return "keyword";
  if (spec.runs?.some((run) => isWordOfRun(token, run))) return "keyword";
  if (PROGRESS_WORDS.has(token.text) && progressPhrases(spec).some(({ span }) => span.start === start))
    return "keyword";
  if (
    type === undefined &&
    MEMORY_WORDS.has(token.text) &&
    memoryPhrases(spec).some(({ span }) => isInside(token.span, span))
  )
    return "keyword";
  if (type === undefined && LINEARIZABLE_WORDS.has(token.text))
    return linearizablePhrases(spec).some(({ span }) => isInside(token.span, span)) ? "keyword" : undefined;
  if (type !== undefined || !CONTEXTUAL.has(token.text) || start === spec.name.span.start) return type;
  const around = spec.declarations.find(({ span }) => span.start <= start && start < span.end);
  // A declaration with an error may have no tree.
  if (around === undefined) return "keyword";
  const nodes = [around, ...declarationStatements(around)];
  return nodes.some(({ kind, span }) => kind === token.text && span.start === start) ? "keyword" : undefined;
}

/** True for `run`, the first word of a line or of a step, and `crash`. Names are found before words. */
function isWordOfRun({ text, span: { start } }: Token, run: ast.RunDeclaration): boolean {
  const isAfterCount = (line: ast.RunLine): boolean =>
    "count" in line && line.count.span.end <= start && start < line.step.span.start;
  if (text === "times") return run.lines.some(isAfterCount);
  if (!/^(run|expect|refused|repeat|lose|flush|flicker|crash)$/.test(text)) return false;
  const steps = run.lines.flatMap((line) => ("step" in line ? [line.step, ...line.step.branches] : []));
  return [run, ...run.lines, ...steps].some(({ span }) => span.start === start);
}

/** Returns the `progress` blocks, their lines, and each `no deadlock`. */
function progressPhrases({ declarations }: ast.Spec): readonly ast.Node[] {
  return declarations.flatMap((d): readonly ast.Node[] => {
    if (d.kind === "progress") return [d, ...d.lines];
    const proved = d.kind === "model" ? d.expectations.filter((each) => each.kind === "proved") : [];
    return proved.flatMap(({ claims }) => claims).filter(({ text }) => text === NO_DEADLOCK);
  });
}

function linearizablePhrases({ declarations }: ast.Spec): readonly ast.Node[] {
  return declarations.flatMap((d): readonly ast.Node[] => {
    if (d.kind === "linearizable") return [d];
    return d.kind === "model" ? namesAfterWithin(d) : [];
  });
}

function memoryPhrases({ declarations }: ast.Spec): readonly ast.Node[] {
  return declarations.flatMap((d): readonly ast.Node[] => {
    if ("isAtomic" in d) return [{ span: { start: d.span.start, end: d.name.span.start } }];
    return d.kind === "model" && d.memory ? [...d.memory, ...namesAfterWithin(d)] : [];
  });
}

function namesAfterWithin({ expectations }: ast.ModelDeclaration): readonly ast.Name[] {
  return expectations.flatMap((each) => (each.kind === "holds" ? each.within : []));
}

function typeOf({ kind, text }: Token, before: string | undefined, after: string | undefined): TokenType | undefined {
  switch (kind) {
    case "word":
      if (before === ".") return "property";
      if (isReserved(text)) return "keyword";
      if (text === "as" && before?.startsWith('"')) return "keyword";
      if (text === "part" && after === "of" && before === undefined) return "keyword";
      if (text === "every" && before === "for") return "keyword";
      if ((text === "on" && after === "crash") || (text === "crash" && before === "on")) return "keyword";
      if (BEFORE_STRINGS.includes(text) && after?.startsWith('"')) return "keyword";
      if (after === ":" && before !== "done" && before !== "fairness") return "property";
      return WORDS.has(text) || (["view", "ends"].includes(text) && !DECLARING.has(before ?? ""))
        ? "keyword"
        : undefined;
    case "int":
      return "number";
    case "open string":
      return "string";
    case "symbol":
      return "()[]{},;:.".includes(text) ? undefined : "operator";
    default:
      return undefined;
  }
}

/** Names in the braces of a `says` sentence stand out from it. */
function stringPieces({ text, span: { start, end } }: Token, occurrences: readonly Occurrence[]): readonly Piece[] {
  const inside = !text.includes("{") ? [] : occurrences.filter(({ span }) => span.start > start && span.end < end);
  const pieces: Piece[] = [];
  let from = start;
  for (const name of inside) {
    if (name.span.start < from) continue;
    pieces.push({ span: { start: from, end: name.span.start }, type: "string", modifiers: 0 }, pieceOf(name));
    from = name.span.end;
  }
  return [...pieces, { span: { start: from, end }, type: "string", modifiers: 0 }];
}

function pieceOf({ span, named, isDeclaration }: Occurrence): Piece {
  const readonly = named.kind === "const" || (named.kind === "binding" && !isAssignable(named)) ? READONLY : 0;
  const builtIn = named.kind === "builtin" ? BUILT_IN : 0;
  return {
    span,
    type:
      named === TIME
        ? "type"
        : named === NOW || (named.kind === "binding" && named.isVar)
          ? "variable"
          : NAME_KINDS[named.kind].token,
    modifiers: (isDeclaration ? DECLARATION : 0) | readonly | builtIn,
  };
}

/** Tokens lie on one line each, as strings and comments end on theirs. */
function encode(pieces: readonly Piece[], source: Source): number[] {
  const data: number[] = [];
  let before = { line: 0, character: 0 };
  for (const { span, type, modifiers } of pieces) {
    if (span.end <= span.start) continue;
    const at = positionAt(source, span.start);
    const lines = at.line - before.line;
    const column = lines === 0 ? at.character - before.character : at.character;
    data.push(lines, column, span.end - span.start, semanticTokensLegend.tokenTypes.indexOf(type), modifiers);
    before = at;
  }
  return data;
}
