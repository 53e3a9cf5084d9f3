import type { WorkspaceSymbol } from "../../core/base/editor/protocol.js";
import { flattenSymbols, matcherOf, shortestFirst } from "../../core/base/editor/symbol-search.js";
import type { SpecDocument } from "./document.js";
import { symbolsIn } from "./symbols.js";

/** Finds declarations in many specs. An editor asks after each letter, so the symbols of each text are kept. */
export class SymbolIndex {
  #known = new Map<string, { readonly text: string; readonly symbols: readonly WorkspaceSymbol[] }>();

  /** Returns the symbols whose names have the letters of the query in order, ignoring case. Short names come first. */
  find(query: string, documents: readonly SpecDocument[]): readonly WorkspaceSymbol[] {
    const uris = new Set(documents.map(({ uri }) => uri));
    this.#known = new Map([...this.#known].filter(([uri]) => uris.has(uri)));
    const matches = matcherOf(query);
    return documents
      .filter(({ source }) => source.text.match(/[\p{L}\d_\p{M}]+/gu)?.some(matches))
      .flatMap((document) => this.#symbolsOf(document).filter(({ name }) => matches(name)))
      .sort(shortestFirst);
  }

  #symbolsOf(document: SpecDocument): readonly WorkspaceSymbol[] {
    const { uri, source } = document;
    const known = this.#known.get(uri);
    if (known?.text === source.text) return known.symbols;
    const { spec } = document.analysis.parsed;
    const symbols = flattenSymbols(uri, symbolsIn(spec, source), spec.name.text);
    this.#known.set(uri, { text: source.text, symbols });
    return symbols;
  }
}
