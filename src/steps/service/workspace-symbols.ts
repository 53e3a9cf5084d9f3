import type { DocumentSymbol, WorkspaceSymbol } from "../../base/editor/protocol.js";
import type { SpecDocument } from "./document.js";
import { symbolsIn } from "./symbols.js";

/** Finds declarations in many specs. An editor asks after each letter, so the symbols of each text are kept. */
export class SymbolIndex {
  #known = new Map<string, { readonly text: string; readonly symbols: readonly WorkspaceSymbol[] }>();

  /** Returns the symbols whose names have the letters of the query in order, ignoring case. Short names come first. */
  find(query: string, documents: readonly SpecDocument[]): readonly WorkspaceSymbol[] {
    const uris = new Set(documents.map(({ uri }) => uri));
    this.#known = new Map([...this.#known].filter(([uri]) => uris.has(uri)));
    const letters = [...query.trim().toLowerCase()];
    const matches = (name: string): boolean => hasInOrder(name.toLowerCase(), letters);
    return documents
      .filter(({ source }) => source.text.match(/[\p{L}\d_\p{M}]+/gu)?.some(matches))
      .flatMap((document) => this.#symbolsOf(document).filter(({ name }) => matches(name)))
      .sort((one, other) => one.name.length - other.name.length);
  }

  #symbolsOf(document: SpecDocument): readonly WorkspaceSymbol[] {
    const { uri, source } = document;
    const known = this.#known.get(uri);
    if (known?.text === source.text) return known.symbols;
    const { spec } = document.analysis.parsed;
    const flatten = (all: readonly DocumentSymbol[], containerName: string): WorkspaceSymbol[] =>
      all.flatMap(({ name, kind, selectionRange: range, children }) => [
        { name, kind, containerName, location: { uri, range } },
        ...flatten(children, name),
      ]);
    const symbols = flatten(symbolsIn(spec, source), spec.name.text);
    this.#known.set(uri, { text: source.text, symbols });
    return symbols;
  }
}

function hasInOrder(name: string, letters: readonly string[]): boolean {
  let found = 0;
  for (const letter of name) if (letter === letters[found]) found += 1;
  return found === letters.length;
}
