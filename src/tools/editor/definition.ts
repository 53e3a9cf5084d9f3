import { rangeOf } from "../../core/base/editor/positions.js";
import type { DocumentLink, Location } from "../../core/base/editor/protocol.js";
import type { Source, Span } from "../../core/base/source.js";
import { isAbsolutePath, normalizePath } from "../../core/base/sources/paths.js";
import { isBuiltInText, isInSync } from "../../core/language/modules/sync.js";
import { referencesAmong } from "../../core/language/syntax/references.js";
import { resolveUri, type SpecDocument } from "./document.js";
import { declaringFile } from "./hover.js";
import { type Named, spanOfDeclaration } from "./occurrences.js";
import type { RelatedSpecs } from "./related-specs.js";

/** Returns where the name at an offset is declared, or the start of the file that is named there. */
export function definitionAt(document: SpecDocument, offset: number): Location | undefined {
  const { analysis, uri } = document;
  const file = referencesAmong(analysis.parsed.tokens).find(({ span }) => span.start <= offset && offset <= span.end);
  if (file !== undefined) {
    const target = resolveUri(uri, file.path);
    const start = { line: 0, character: 0 };
    const isRead = analysis.resolved.files.some(
      ({ path, text }) => resolveUri(uri, path) === target && !isBuiltInText(text),
    );
    return isRead ? { uri: target, range: { start, end: start } } : undefined;
  }
  const named = analysis.nameAt(offset)?.named;
  const place = named && placeOfDeclaration(document, named);
  return place && { uri: place.uri, range: rangeOf(place.source, place.span) };
}

/** Returns the paths after `import` and `refines`, each with the URI of its file. */
export function linksIn({ analysis, source, uri }: SpecDocument): readonly DocumentLink[] {
  const isBuiltIn = (path: string): boolean =>
    analysis.resolved.files.some((file) => file.path === normalizePath(path) && isBuiltInText(file.text));
  return referencesAmong(analysis.parsed.tokens)
    .filter(({ path }) => path !== "" && !isAbsolutePath(path) && !isBuiltIn(path))
    .map(({ path, span: { start, end } }) => ({
      range: rangeOf(source, { start: start + 1, end: end - 1 }),
      target: resolveUri(uri, path),
    }));
}

/** A span in the offsets of its own file. */
export interface Place {
  readonly uri: string;
  readonly source: Source;
  readonly span: Span;
}

/** Returns where a name of a document is declared; undefined if it is built in. */
export function placeOfDeclaration({ analysis, uri }: SpecDocument, named: Named): Place | undefined {
  const span = spanOfDeclaration(named);
  if (span === undefined) return undefined;
  const { table, path } = declaringFile(analysis.resolved, named);
  if (isInSync(span, table)) return undefined;
  return { uri: path === undefined ? uri : resolveUri(uri, path), ...table.locate(span) };
}

/** Returns the uses of the name at an offset, also those in specs that import or refine its own. */
export function referencesAt(
  document: SpecDocument,
  offset: number,
  specs: RelatedSpecs,
): readonly (Location & { readonly isDeclaration: boolean })[] {
  const named = document.analysis.nameAt(offset)?.named;
  const declared = named && specs.findDeclaration(document, named);
  if (declared === undefined) return [];
  const found = [...specs.occurrences(declared)].flatMap(([{ uri, source }, occurrences]) =>
    occurrences.map(({ span, isDeclaration }) => ({ uri, range: rangeOf(source, span), isDeclaration })),
  );
  // Those of this document come first.
  const isHere = ({ uri }: Location): boolean => uri === document.uri;
  return [...found.filter(isHere), ...found.filter((each) => !isHere(each))];
}
