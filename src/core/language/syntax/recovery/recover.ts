import { type Diagnostic, inTextOrder } from "../../../base/diagnostic.js";
import { limits } from "../../../base/limits.js";
import { completeModule } from "../../../base/pasted-text.js";
import { characterAt, type Source, type Span } from "../../../base/source.js";
import {
  bracesAroundSpec,
  emptyFile,
  expected,
  FMT_REPLACES_SIGNS,
  foreignModule,
  lineNumber,
  missingSpecLine,
  nestedTooDeeply,
  secondSpecLine,
} from "../errors.js";
import { TooDeep } from "../grammar.js";
import { nestingOf, scan, type Token } from "../tokens.js";
import { isGuess, repairDraft } from "./choose-repairs.js";
import { blankEdit, repairCharacters } from "./repair-characters.js";
import {
  applyEdits,
  Draft,
  joinTexts,
  originalSpan,
  type RepairedText,
  type StartRule,
  sliceText,
  type TracedText,
} from "./repaired-text.js";
import { declaredNames, isDeclarationStart, splitDeclarations } from "./split-declarations.js";
import { withDivisionHints } from "./swallowed-code.js";

const MAX_ERRORS = 40;

export interface Recovery {
  /** All errors of the text; at least one. */
  readonly diagnostics: readonly Diagnostic[];
  /** The text as it was most likely meant. Undefined if a part had to be left out. */
  readonly repaired: RepairedText | undefined;
}

/** Finds the errors in a text that does not match `Spec` or `Expr`. `declared`: the names that the spec declares. */
export function recover(source: Source, rule: "Spec" | "Expr", declared?: ReadonlySet<string>): Recovery {
  const module = /^\s*(-{4,}\s*MODULE|module\s+\w+\s*\{)/.exec(source.text);
  if (module !== null) {
    const start = module[0].length - (module[1] ?? "").length;
    return {
      diagnostics: [foreignModule({ start, end: module[0].length }, module[1]?.startsWith("-") ? "TLA+" : "Quint")],
      repaired: undefined,
    };
  }
  if (rule === "Spec" && !/^\s*spec\s/m.test(source.text) && completeModule(source.text) !== undefined)
    return { diagnostics: [foreignModule({ start: 0, end: 0 }, "TLA+")], repaired: undefined };
  const { text, repairs } = repairCharacters(source.text);
  const diagnostics = repairs.map(({ diagnostic }) => diagnostic);
  const tokens = scan(text.text).tokens;
  const deepest = findTooDeepBracket(tokens);
  if (deepest !== undefined)
    return { diagnostics: [nestedTooDeeply(originalSpan(text, deepest.span))], repaired: undefined };
  if (tokens.length === 1) {
    const nothing = rule === "Spec" ? emptyFile() : expected({ start: 0, end: 0 }, ["a value"], undefined);
    return { diagnostics: diagnostics.length > 0 ? diagnostics : [nothing], repaired: undefined };
  }
  const names = declared ?? declaredNames(tokens);
  const apart = rule === "Expr" ? [] : repairSpec(text, tokens, names);
  // If each piece parses on its own but the whole text does not, the whole text is repaired at once.
  const isEachPieceValid = diagnostics.length === 0 && apart.every((piece) => piece.diagnostics.length === 0);
  const pieces = isEachPieceValid ? [repairPiece(text, rule, names)] : apart;
  const doubts = repairs.flatMap(({ isDoubtful, diagnostic }) => (isDoubtful ? diagnostic : []));
  const doubtful = new Set(doubts.map((each) => source.lineOf(startOf(each))));
  const parsed = pieces
    .flatMap((piece) => piece.diagnostics)
    .filter((each) => !doubtful.has(source.lineOf(startOf(each))));
  const guesses = [...doubts, ...parsed.filter(isGuess)];
  const found = withoutFollowUps([...diagnostics, ...parsed], guesses, pieces);
  const ordered = withoutUses(firstAtEachPosition(found), source.text).slice(0, MAX_ERRORS);
  const mayFormat = rule === "Spec" && parsed.length === 0 && repairs.every(({ isExact }) => isExact);
  const first = mayFormat ? ordered.find(({ hint }) => hint === undefined) : undefined;
  if (first !== undefined) ordered[ordered.indexOf(first)] = { ...first, hint: FMT_REPLACES_SIGNS };
  return {
    diagnostics: withDivisionHints(ordered, source.text),
    repaired: rule === "Spec" ? joinPieces(pieces, diagnostics) : undefined,
  };
}

function startOf({ span }: Diagnostic): number {
  return span?.start ?? 0;
}

/** Leaves out the errors between each guess and the end of its declaration. */
function withoutFollowUps(found: readonly Diagnostic[], guesses: readonly Diagnostic[], pieces: readonly Piece[]) {
  const ends = pieces.map(({ text }) => text.origins.at(-1) ?? 0);
  const rests = guesses.map(startOf).map((start) => ({ start, end: ends.find((end) => end > start) ?? start }));
  return found.filter((each) => !rests.some(({ start, end }) => start < startOf(each) && startOf(each) < end));
}

/**
 * Returns the bracket at which more than the allowed number are open. To repair such a text bracket by bracket
 * would take minutes.
 */
function findTooDeepBracket(tokens: readonly Token[]): Token | undefined {
  let open = 0;
  return tokens.find((token) => {
    open = Math.max(0, open + nestingOf(token));
    return open > limits.nesting.value;
  });
}

/**
 * Sorts the errors by their position in the text. At each position only the first one found stays, because it caused
 * the others.
 */
function firstAtEachPosition(found: readonly Diagnostic[]): readonly Diagnostic[] {
  const starts = found.map(startOf);
  return inTextOrder(found.filter((each, index) => starts.indexOf(startOf(each)) === index));
}

/** Reports a reserved word that is declared as a name only there, and not at each use. */
function withoutUses(found: readonly Diagnostic[], text: string): readonly Diagnostic[] {
  const reserved = new Set<string>();
  return found.filter(({ code, span }) => {
    const word = span === undefined ? "" : text.slice(span.start, span.end);
    if (reserved.has(word)) return false;
    if (code === "E0117") reserved.add(word);
    return true;
  });
}

interface Piece {
  readonly diagnostics: readonly Diagnostic[];
  readonly text: TracedText;
  /** False if a part could not be parsed and was left out. */
  readonly isComplete: boolean;
}

function joinPieces(pieces: readonly Piece[], characters: readonly Diagnostic[]): RepairedText | undefined {
  if (!pieces.every(({ isComplete }) => isComplete)) return undefined;
  const broken: Span[] = [];
  let start = 0;
  for (const { text, diagnostics } of pieces) {
    const span = { start, end: start + text.text.length };
    const inOriginal = originalSpan(text, { start: 0, end: text.text.length });
    const hasWrongCharacter = characters.some(
      ({ span: at }) => at !== undefined && at.start >= inOriginal.start && at.start < inOriginal.end,
    );
    if (diagnostics.length > 0 || hasWrongCharacter) broken.push(span);
    start = span.end;
  }
  return { ...joinTexts(pieces.map(({ text }) => text)), broken };
}

type Names = ReadonlySet<string>;

function repairSpec(text: TracedText, tokens: readonly Token[], names: Names): readonly Piece[] {
  const [first, ...rest] = splitDeclarations(text.text, tokens);
  if (first === undefined) return [];
  const [one, two, three] = tokens;
  if (one?.text === "spec" && two?.kind === "word" && three?.text === "{")
    return repairWithoutBraces(text, tokens, three, names);
  if (one?.text === "spec" || (one?.text === "part" && two?.text === "of")) {
    return [
      repairPiece(sliceText(text, first), "Spec", names),
      ...rest.map((piece) => repairDeclarations(sliceText(text, piece), names)),
    ];
  }
  if (one?.kind === "int" && /^\d+[:.]?[ \t]+spec\b/.test(text.text.slice(one.span.start)))
    return [{ diagnostics: [lineNumber(originalSpan(text, one.span), one.text)], text, isComplete: false }];
  const heading = headingOf(text.text, tokens);
  const missing = missingSpecLine(originalSpan(text, heading ?? one?.span ?? { start: 0, end: 0 }));
  const late = rest.find((piece) => specLine(text.text.slice(piece.start, piece.end)) !== null);
  const opening =
    late === undefined
      ? repairPiece(
          sliceText(heading === undefined ? text : applyEdits(text, [blankEdit(text.text, heading)]), first),
          "Declarations",
          names,
        )
      : { diagnostics: [], text: sliceText(text, first) };
  const others = rest.map((piece) =>
    piece === late
      ? repairPiece(sliceText(text, piece), "Spec", names)
      : repairDeclarations(sliceText(text, piece), names),
  );
  return [{ ...opening, diagnostics: [missing, ...opening.diagnostics], isComplete: false }, ...others];
}

/** `spec X { … }` */
function repairWithoutBraces(text: TracedText, tokens: readonly Token[], open: Token, names: Names): readonly Piece[] {
  const close = tokens.findLast((token) => token.text === "}");
  const edits = [blankEdit(text.text, open.span), ...(close === undefined ? [] : [blankEdit(text.text, close.span)])];
  const [first, ...rest] = repairSpec(
    applyEdits(text, edits),
    tokens.filter((token) => token !== open && token !== close),
    names,
  );
  if (first === undefined) return rest;
  return [{ ...first, diagnostics: [bracesAroundSpec(originalSpan(text, open.span)), ...first.diagnostics] }, ...rest];
}

/** Finds a first line such as `module M`, which replaces `spec M`. */
function headingOf(text: string, [one, two, three]: readonly Token[]): Span | undefined {
  if (one?.kind !== "word" || two?.kind !== "word" || isDeclarationStart(one, two)) return undefined;
  const isAlone =
    three === undefined || text.slice(two.span.end, three.span.start).includes("\n") || three.kind === "end";
  return isAlone ? { start: one.span.start, end: two.span.end } : undefined;
}

function repairDeclarations(part: TracedText, names: Names): Piece {
  const head = specLine(part.text);
  if (head === null) return repairPiece(part, "Declarations", names);
  const span = { start: 0, end: head[0].length };
  const rest = repairPiece(applyEdits(part, [blankEdit(part.text, span)]), "Declarations", names);
  return { ...rest, diagnostics: [secondSpecLine(originalSpan(part, span)), ...rest.diagnostics], isComplete: false };
}

function specLine(text: string): RegExpExecArray | null {
  return /^spec[ \t]+[^\n]*/.exec(text);
}

/** Repairs one piece; it has no errors if it matches. */
function repairPiece(text: TracedText, rule: StartRule, names: Names): Piece {
  const draft = new Draft(text, rule, names);
  try {
    const diagnostics = repairDraft(draft);
    return { diagnostics, text: draft.traced, isComplete: draft.failureOffset() === undefined && !draft.isIncomplete };
  } catch (problem) {
    if (!(problem instanceof RangeError)) throw problem;
    const start = problem instanceof TooDeep ? problem.offset : 0;
    return { diagnostics: [nestedTooDeeply(originalSpan(draft.traced, characterAt(start)))], text, isComplete: false };
  }
}
