import type { Diagnostic } from "../../core/base/diagnostic.js";
import { Source, type Span } from "../../core/base/source.js";
import type { Comment, Declaration, RunDeclaration, Spec } from "../../core/language/syntax/ast.js";
import { macrosIn } from "../../core/language/syntax/grammar.js";
import {
  attachComments,
  parse,
  parseWithoutRecovery,
  type SurroundingNames,
} from "../../core/language/syntax/parse.js";
import {
  inOriginal,
  joinTexts,
  originalSpan,
  type TracedText,
  tracedText,
} from "../../core/language/syntax/recovery/repaired-text.js";
import { declaredNames, splitDeclarations } from "../../core/language/syntax/recovery/split-declarations.js";
import { scan, type Token } from "../../core/language/syntax/tokens.js";

/*
 * Parses a text after each keystroke. The text is split into declarations, and only those that changed are parsed. Of a
 * spec with 337 lines that takes 1 to 20 ms where Ohm's incremental matcher takes 60: it matches in 1 ms, but the tree
 * of the whole text has to be built again.
 */

export interface ParsedText {
  /** The tree. If there are errors, it has the declarations without one, and others as they were most likely meant. */
  readonly spec: Spec;
  readonly tokens: readonly Token[];
  /** The text of each declaration, the first with the line `spec`. */
  readonly pieces: readonly Span[];
  readonly diagnostics: readonly Diagnostic[];
  /** The pieces with errors. Undefined if there are none, or if a part of the text is missing in the tree. */
  readonly repaired: readonly Span[] | undefined;
}

/** The tree of one piece. Its spans move when text in front of it changes, so each piece belongs to one position. */
interface Piece {
  readonly spec: Spec;
  readonly spans: ReadonlySet<MovableSpan>;
  start: number;
}

/** Stands in front of a piece without a `spec` line. */
const HEAD = "spec x ";

/** Reuses the trees of unchanged declarations. A tree that it returned is valid until the next call. */
export class IncrementalParser {
  #known = new Map<string, Piece[]>();
  /** The names of macros decide what a statement is. */
  #macros = "";
  #recovered: Recovered | undefined;

  parse(source: Source): ParsedText {
    const { comments, tokens } = scan(source.text);
    const pieces = splitDeclarations(source.text, tokens);
    const around: SurroundingNames = { macros: macrosIn(tokens), declared: declaredNames(tokens) };
    const trees = this.#parsePieces(source.text, pieces, around);
    const correct = trees.filter((piece) => piece !== undefined);
    const head = trees[0]?.spec;
    const declarations = correct.flatMap(({ spec }) => topLevelOf(spec));
    if (head !== undefined && correct.length === pieces.length) {
      return {
        spec: withComments(head, declarations, comments, source),
        tokens,
        pieces,
        diagnostics: [],
        repaired: undefined,
      };
    }
    const broken = pieces.filter((_, index) => trees[index] === undefined);
    const { diagnostics, spec: guess } = this.#parseBroken(source, pieces, broken, around);
    const guessed = guess === undefined ? [] : declarationsIn(guess, broken);
    const all = [...declarations, ...guessed].toSorted((left, right) => left.span.start - right.span.start);
    const spec = withComments(head ?? guess ?? emptySpec(source), all, comments, source);
    return { spec, tokens, pieces, diagnostics, repaired: guess && broken };
  }

  #parsePieces(text: string, pieces: readonly Span[], around: SurroundingNames): readonly (Piece | undefined)[] {
    const macros = [...around.macros].join();
    if (macros !== this.#macros) this.#known.clear();
    this.#macros = macros;
    const next = new Map<string, Piece[]>();
    const trees = pieces.map(({ start, end }, index) => {
      const own = text.slice(start, end);
      const key = index === 0 ? own : HEAD + own;
      const piece = this.#known.get(key)?.pop() ?? parsePiece(key, around);
      if (piece === undefined) return undefined;
      move(piece, start - (key.length - own.length));
      next.getOrInsert(key, []).push(piece);
      return piece;
    });
    this.#known = next;
    return trees;
  }

  /**
   * Finds the errors in the pieces that have some, and the tree of what was most likely meant; undefined if a part had
   * to be left out. Recovery tries many repairs, so it gets no more text than these pieces and the first, with the line
   * `spec`. While they stay the same, the result does too.
   */
  #parseBroken(source: Source, pieces: readonly Span[], broken: readonly Span[], around: SurroundingNames) {
    const text = joinPieces(source, new Set([...pieces.slice(0, 1), ...broken]));
    const key = JSON.stringify([text.text, [...around.macros], [...around.declared]]);
    if (this.#recovered?.key !== key) this.#recovered = recover(key, text.text, around);
    const { diagnostics, spec, places } = this.#recovered;
    for (const { span, place } of places) Object.assign(span, originalSpan(text, place));
    return { diagnostics: diagnostics.map((each) => inOriginal(text, each)), spec };
  }
}

function parsePiece(text: string, around: SurroundingNames): Piece | undefined {
  const spec = parseWithoutRecovery(new Source("", text), around);
  return spec === undefined ? undefined : { spec, spans: spansIn(spec), start: 0 };
}

function move(piece: Piece, start: number): void {
  const distance = start - piece.start;
  if (distance === 0) return;
  for (const span of piece.spans) {
    span.start += distance;
    span.end += distance;
  }
  piece.start = start;
}

type TopLevel = Declaration | RunDeclaration;

function topLevelOf({ declarations, runs = [] }: Spec): readonly TopLevel[] {
  return [...declarations, ...runs];
}

function declarationsIn(spec: Spec, pieces: readonly Span[]): readonly TopLevel[] {
  return topLevelOf(spec).filter(({ span }) =>
    pieces.some(({ start, end }) => span.start >= start && span.start < end),
  );
}

function withComments(head: Spec, all: readonly TopLevel[], comments: readonly Comment[], source: Source): Spec {
  const span = { start: head.span.start, end: Math.max(head.span.end, all.at(-1)?.span.end ?? 0) };
  const declarations = all.filter((each) => each.kind !== "run");
  const runs = all.filter((each) => each.kind === "run");
  const { runs: _, ...rest } = head;
  return attachComments({ ...rest, declarations, ...(runs.length > 0 && { runs }), span }, comments, source);
}

function emptySpec({ text }: Source): Spec {
  const span = { start: 0, end: text.length };
  return { name: { text: "", span: { start: 0, end: 0 } }, doc: undefined, declarations: [], comments: [], span };
}

/** The errors of some pieces, and the tree of what was most likely meant. */
interface Recovered {
  readonly key: string;
  /** The errors, with spans in the text of the pieces. */
  readonly diagnostics: readonly Diagnostic[];
  readonly spec: Spec | undefined;
  /** The spans of the tree with their places in the text of the pieces. */
  readonly places: readonly { readonly span: MovableSpan; readonly place: Span }[];
}

function recover(key: string, text: string, around: SurroundingNames): Recovered {
  const { diagnostics, repaired } = parse(new Source("", text), around);
  if (repaired === undefined) return { key, diagnostics, spec: undefined, places: [] };
  const places = [...spansIn(repaired.spec)].map((span) => ({ span, place: originalSpan(repaired.text, span) }));
  return { key, diagnostics, spec: repaired.spec, places };
}

/** Returns the lines of some pieces. Each piece begins on a line of its own. */
function joinPieces({ text }: Source, pieces: ReadonlySet<Span>): TracedText {
  const lineStart = (offset: number): number =>
    offset === text.length ? offset : text.lastIndexOf("\n", offset - 1) + 1;
  return joinTexts(
    [...pieces].map(({ start, end }) => tracedText(text.slice(lineStart(start), lineStart(end)), lineStart(start))),
  );
}

/** A span of a tree, which moves when the text in front of it changes. */
interface MovableSpan {
  start: number;
  end: number;
}

/** Returns every span object in a tree once, also if several nodes share it. */
function spansIn(tree: object): ReadonlySet<MovableSpan> {
  const spans = new Set<MovableSpan>();
  const rest: object[] = [tree];
  for (let value = rest.pop(); value !== undefined; value = rest.pop()) {
    if (isSpan(value)) spans.add(value);
    else for (const part of Object.values(value)) if (typeof part === "object" && part !== null) rest.push(part);
  }
  return spans;
}

function isSpan(value: object): value is MovableSpan {
  return "start" in value && "end" in value;
}
