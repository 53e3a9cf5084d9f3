import type { MatchResult } from "ohm-js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { isStackOverflow } from "../../base/limits.js";
import { characterAt, Source, type Span } from "../../base/source.js";
import type { Comment, Declaration, Expr, RunLine, Spec } from "./ast.js";
import { buildExpr, buildSpec, matchForTree } from "./build/tree.js";
import { structureErrors } from "./check-structure.js";
import { closedRun, nestedTooDeeply, stackTooSmall } from "./errors.js";
import { importedMacros, macrosIn, TooDeep, withMacros } from "./grammar.js";
import { withIntendedProcedures } from "./recovery/procedure-heads.js";
import { type Recovery, recover } from "./recovery/recover.js";
import { refusedCharacter } from "./recovery/repair-characters.js";
import { inOriginal, isInBrokenPiece, type RepairedText, tracedText } from "./recovery/repaired-text.js";
import { isFirstOnLine, MARK, scan } from "./tokens.js";

export interface Parsed {
  /** The tree; undefined if there are errors. */
  readonly spec: Spec | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** The spec that was most likely meant. Present if there are errors and no part of the text had to be left out. */
  readonly repaired: RepairedSpec | undefined;
}

/** A tree of a text with errors, parsed after its repair. Its spans refer to the repaired text. */
export interface RepairedSpec {
  readonly spec: Spec;
  readonly text: RepairedText;
}

export interface ParsedExpression {
  /** The tree; undefined if there are errors. */
  readonly expr: Expr | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** The names of a spec of which a text is only a part. */
export interface SurroundingNames {
  readonly macros: ReadonlySet<string>;
  /** All names that the spec seems to declare. */
  readonly declared: ReadonlySet<string>;
}

/** Parses a spec, or a part of one. Returns its tree, or all its syntax errors. Never throws. */
export function parse(source: Source, around?: SurroundingNames): Parsed {
  const repair = (text: Source) => recover(text, "Spec", around?.declared);
  const { tree, diagnostics, repaired } = parseRule(source, "Spec", buildSpec, repair, around?.macros);
  if (repaired !== undefined) {
    // The uses of a macro remain statements if a repair takes its body for a value.
    const macros = [source, repaired].flatMap(({ text }) => [...macrosIn(scan(text).tokens)]);
    return repairedErrors(diagnostics, repaired, around?.macros ?? new Set(macros));
  }
  if (tree === undefined) return { spec: undefined, diagnostics, repaired: undefined };
  if (diagnostics.length > 0)
    return { spec: undefined, diagnostics, repaired: repairedSpec(tree, tracedText(source.text), diagnostics) };
  const comments = source.text.includes("//") ? scan(source.text).comments : [];
  return { spec: attachComments(tree, comments, source), diagnostics, repaired: undefined };
}

/** Returns the tree of a spec without documentation and comments; undefined if the text has a syntax error. */
export function parseWithoutRecovery(source: Source, { macros }: SurroundingNames): Spec | undefined {
  const repair = () => ({ diagnostics: [], repaired: undefined });
  const { tree, diagnostics } = parseRule(source, "Spec", buildSpec, repair, macros);
  return diagnostics.length > 0 ? undefined : tree;
}

/** Returns the errors of a repaired text that only its tree shows. */
function repairedErrors(found: readonly Diagnostic[], repaired: RepairedText, macros: ReadonlySet<string>): Parsed {
  const { tree, diagnostics } = parseRule(new Source("", repaired.text), "Spec", buildSpec, undefined, macros);
  const others = diagnostics.filter(({ span }) => span !== undefined && !isInBrokenPiece(repaired, span));
  const all = [...found, ...others.map((diagnostic) => inOriginal(repaired, diagnostic))];
  return { spec: undefined, diagnostics: all, repaired: tree && repairedSpec(tree, repaired, diagnostics) };
}

function repairedSpec(
  spec: Spec,
  text: Omit<RepairedText, "broken"> & Partial<RepairedText>,
  errors: readonly Diagnostic[],
): RepairedSpec {
  const spans = errors.flatMap(({ span }): readonly Span[] => (span === undefined ? [] : [span]));
  return { spec, text: { ...text, broken: [...(text.broken ?? []), ...spans] } };
}

/**
 * Parses one expression, as in `--const N=4`, with the aliases of the imports of `spec`. Never throws.
 *
 * @param symmetric the types whose values it may name, as in `Node#1`
 */
export function parseExpression(source: Source, spec?: Spec, symmetric: readonly string[] = []): ParsedExpression {
  const known = new Set([...aliasesOf(spec), ...symmetric.map((type) => `${type}#`)]);
  const { tree, diagnostics } = parseRule(source, "Expr", buildExpr, undefined, known);
  return { expr: diagnostics.length > 0 ? undefined : tree, diagnostics };
}

const RUN_HEAD = "spec s run r{";

/** Parses the lines of a run as if they began at an offset after the text of `spec`. Never throws. */
export function parseRunLines(
  text: string,
  start: number,
  spec: Spec,
): { readonly lines: readonly RunLine[] | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const source = new Source("", `${RUN_HEAD.padEnd(start)}${text}\n}`);
  const { tree, diagnostics } = parseRule(source, "Spec", buildSpec, undefined, aliasesOf(spec));
  const end = start + text.length;
  // A brace of the text must not end the run.
  const last = tree?.runs?.[0]?.span.end ?? source.text.length;
  const found = last > end ? diagnostics : [closedRun(characterAt(last - 1))];
  const inText = (each: Diagnostic): Diagnostic => {
    const { span = { start, end } } = each;
    const from = Math.min(Math.max(span.start, start), end);
    return { ...each, span: { start: from, end: Math.min(Math.max(span.end, from), end) }, notes: [] };
  };
  return { lines: found.length > 0 ? undefined : tree?.runs?.[0]?.lines, diagnostics: found.map(inText) };
}

function aliasesOf(spec: Spec | undefined): ReadonlySet<string> {
  return new Set(spec?.declarations.flatMap((d) => (d.kind === "import" ? [importedMacros(d.alias?.text)] : [])));
}

interface ParsedRule<Tree> {
  /** Undefined if the text does not match. A text with a tree can still have errors. */
  readonly tree: Tree | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly repaired: RepairedText | undefined;
}

function parseRule<Tree extends Spec | Expr>(
  pasted: Source,
  rule: "Spec" | "Expr",
  build: (match: MatchResult) => Tree,
  repair: (source: Source) => Recovery = (source) => recover(source, rule),
  macros?: ReadonlySet<string>,
): ParsedRule<Tree> {
  const source = withPlainBlanks(pasted);
  const known = macros ?? macrosIn(scan(source.text).tokens);
  try {
    const control = refusedCharacter(source.text);
    if (control !== undefined) return refuse(control);
    const tree = withMacros(known, () => {
      const match = matchForTree(withoutCommentLines(source.text), rule);
      return match.failed() ? undefined : build(match);
    });
    if (tree === undefined) {
      const intended = withIntendedProcedures(known, source.text, scan(source.text).tokens);
      return { tree: undefined, ...withMacros(intended, () => repair(source)) };
    }
    const { diagnostics, tooDeep } = structureErrors(tree);
    return tooDeep === undefined ? { tree, diagnostics, repaired: undefined } : refuse(tooDeep);
  } catch (problem) {
    if (problem instanceof TooDeep) return refuse(nestedTooDeeply(characterAt(problem.offset)));
    if (isStackOverflow(problem)) return refuse(stackTooSmall());
    throw problem;
  }
}

/**
 * Replaces the special blanks of web pages, word processors and PDF files, which look like ordinary ones. Offsets,
 * strings and comments stay the same.
 */
export function withPlainBlanks(source: Source): Source {
  if (!/(?! )\p{Zs}/u.test(source.text)) return source;
  const text = source.text.replace(/"[^"\n]*"?|\/\/.*|\p{Zs}/gu, (piece) => (/^\p{Zs}$/u.test(piece) ? " " : piece));
  return new Source(source.name, text);
}

/**
 * Replaces comments that have a line of their own by blanks, which the grammar skips many at once. Strings end on their
 * line, so such a line can only be a comment.
 */
function withoutCommentLines(text: string): string {
  return text.replace(/^[ \t]*\/\/.*$/gm, (line) => " ".repeat(line.length));
}

function refuse(diagnostic: Diagnostic): ParsedRule<never> {
  return { tree: undefined, diagnostics: [diagnostic], repaired: undefined };
}

/** Attaches the comments to a spec, and to each declaration the `///` lines directly above it. */
export function attachComments(spec: Spec, comments: readonly Comment[], source: Source): Spec {
  const docs = docsByLine(comments, source);
  const withDoc = <T extends { readonly span: Span; readonly doc: string | undefined }>(node: T): T => {
    const doc = docs.get(source.lineOf(node.span.start));
    return doc === undefined || !isFirstOnLine(source, node.span.start) ? node : { ...node, doc };
  };
  const declarations = spec.declarations.map((declaration): Declaration => {
    const outer = withDoc(declaration);
    return outer.kind === "process" ? { ...outer, locals: outer.locals.map(withDoc) } : outer;
  });
  return { ...withDoc(spec), declarations, ...(spec.runs && { runs: spec.runs.map(withDoc) }), comments };
}

/** Maps the number of the line below each block of `///` lines to its text. Marks of a lab do not end a block. */
function docsByLine(comments: readonly Comment[], source: Source): ReadonlyMap<number, string> {
  const docs = new Map<number, string>();
  for (const comment of comments) {
    if (!isFirstOnLine(source, comment.span.start)) continue;
    const line = source.lineOf(comment.span.start);
    const above = docs.get(line);
    if (!comment.text.startsWith("///")) {
      if (above !== undefined && MARK.test(comment.text)) docs.set(line + 1, above);
      continue;
    }
    docs.delete(line);
    const text = comment.text.replace(/^\/\/\/ ?/, "");
    docs.set(line + 1, above === undefined ? text : `${above}\n${text}`);
  }
  return docs;
}
