import { isError } from "../../core/base/diagnostic.js";
import { rangeOf } from "../../core/base/editor/positions.js";
import type { TextEdit, WorkspaceEdit } from "../../core/base/editor/protocol.js";
import { describeKind } from "../../core/language/names/symbols.js";
import { isReserved } from "../../core/language/syntax/errors.js";
import { scan } from "../../core/language/syntax/tokens.js";
import { placeOfDeclaration } from "./definition.js";
import type { Analysis, SpecDocument } from "./document.js";
import type { Named } from "./occurrences.js";
import type { RelatedSpecs } from "./related-specs.js";

/** Either the edits, or the reason why the name cannot be changed. */
export type Renaming = WorkspaceEdit | { readonly refused: string };

interface Renamed {
  readonly text: string;
  readonly edits: readonly TextEdit[];
}

/**
 * Renames everything that means the same as the name at an offset, also in the specs that `import` and `refines`
 * relate to this one. The result is refused if another name would then mean something else, or if it would be an error.
 */
export function renameAt(document: SpecDocument, offset: number, newName: string, specs: RelatedSpecs): Renaming {
  const problem = syntaxError(document);
  if (problem !== undefined) return { refused: problem };
  const named = document.analysis.nameAt(offset)?.named;
  if (named === undefined) return { refused: "there is no name that can be changed" };
  if (named.kind === "builtin") return { refused: `\`${named.name}\` is ${describeKind(named)}` };
  if (placeOfDeclaration(document, named) === undefined) return { refused: `\`${named.name}\` is built in` };
  if (!isName(newName, named.kind === "field")) return { refused: `\`${newName}\` cannot be a name` };
  const renamed = renameInSpecs(document, named, newName, specs);
  const refused = newErrorIn(renamed, specs);
  if (refused !== undefined) return { refused };
  return { changes: Object.fromEntries([...renamed].map(([{ uri }, { edits }]) => [uri, [...edits]])) };
}

/** Returns the new text of every spec that has the name. */
function renameInSpecs(
  document: SpecDocument,
  named: Named,
  newName: string,
  specs: RelatedSpecs,
): ReadonlyMap<SpecDocument, Renamed> {
  const declared = specs.findDeclaration(document, named) ?? { document, named };
  const all = specs.findNamesakes(declared).flatMap((each) => [...specs.occurrences(each)]);
  const renamed = new Map<SpecDocument, Renamed>();
  for (const [spec, own] of Map.groupBy(all, ([spec]) => spec)) {
    const occurrences = own.flatMap(([, found]) => found);
    const sorted = [...new Map(occurrences.map(({ span }) => [span.start, span])).values()].toSorted(
      (one, other) => one.start - other.start,
    );
    let { text } = spec.source;
    for (const { start, end } of sorted.toReversed()) text = text.slice(0, start) + newName + text.slice(end);
    renamed.set(spec, { text, edits: sorted.map((span) => ({ range: rangeOf(spec.source, span), newText: newName })) });
  }
  return renamed;
}

/** Any word can be the name of a field. */
function isName(text: string, isField: boolean): boolean {
  const [token, end] = scan(text).tokens;
  return token?.kind === "word" && token.text === text && end?.kind === "end" && (isField || !isReserved(text));
}

function syntaxError({ analysis }: SpecDocument): string | undefined {
  const [problem] = analysis.parsed.diagnostics;
  return problem && `the spec has a syntax error: ${problem.message}`;
}

/** Compares all specs that the new texts affect. */
function newErrorIn(renamed: ReadonlyMap<SpecDocument, Renamed>, specs: RelatedSpecs): string | undefined {
  const texts = new Map([...renamed].map(([{ uri }, { text }]) => [uri, text]));
  const affected = new Set([...renamed.keys()].flatMap((spec) => [spec, ...specs.findDependent(spec)]));
  for (const spec of affected) {
    const text = texts.get(spec.uri) ?? spec.source.text;
    const error = syntaxError(spec) ?? newError(spec.analysis, spec.analyse(text, texts));
    if (error !== undefined)
      return spec === [...renamed.keys()][0] ? error : `${spec.uri.slice(spec.uri.lastIndexOf("/") + 1)}: ${error}`;
  }
  return undefined;
}

function newError(before: Analysis, after: Analysis): string | undefined {
  const [syntax] = after.parsed.diagnostics;
  if (syntax !== undefined) return syntax.message;
  const errors = (analysis: Analysis) => analysis.diagnostics.filter(isError);
  const [old, now] = [errors(before), errors(after)];
  if (now.length > old.length) {
    return now.find(({ message }) => !old.some((each) => each.message === message))?.message ?? now[0]?.message;
  }
  return meanings(before) === meanings(after) ? undefined : "another name would then mean something else";
}

/** Maps each occurrence to the first one with the same meaning. Renaming keeps this. */
function meanings({ occurrences, fields }: Analysis): string {
  const first = new Map<object, number>();
  return [...occurrences, ...fields]
    .map(({ named }, index) => `${named.kind} ${first.getOrInsert(named, index)}`)
    .join();
}
