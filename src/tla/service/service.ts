/*
 * The language service for `.tla` and `.cfg`. Errors come from the resolver, which needs a text without syntax errors.
 * All other answers come from an index of each file, which also covers proofs, macros and broken units.
 */
import { offsetAt, rangeOf, spanOf } from "../../core/base/editor/positions.js";
import type {
  CompletionItem,
  ContentChange,
  DocumentSymbol,
  EditorDiagnostic,
  Hover,
  Location,
  TextPosition,
  TextRange,
  WorkspaceSymbol,
} from "../../core/base/editor/protocol.js";
import { flattenSymbols, matcherOf } from "../../core/base/editor/symbol-search.js";
import type { Token } from "../syntax/lexer.js";
import { completionAt } from "./completion.js";
import { Diagnosis } from "./diagnostics.js";
import { TlaFile } from "./file.js";
import { Files, type TlaWorkspace } from "./files.js";
import { describeName } from "./hover.js";
import { type Found, Names, spellingOf } from "./names.js";
import { countBefore } from "./tokens.js";

/** Its methods are those of the service for `.steps`. */
export class TlaService {
  readonly #files: Files;
  readonly #diagnoses = new WeakMap<TlaFile, readonly Diagnosis[]>();

  constructor(workspace: TlaWorkspace) {
    this.#files = new Files(workspace);
  }

  /** Without `isConfig`, the ending of the URI decides. */
  open(uri: string, text: string, isConfig?: boolean): void {
    this.#files.open.set(uri, new TlaFile(uri, text, false, isConfig));
  }

  change(uri: string, changes: readonly ContentChange[]): void {
    for (const { range, text } of changes) {
      const file = this.#document(uri);
      const { start, end } = range === undefined ? { start: 0, end: file.text.length } : spanOf(file, range);
      this.open(uri, file.text.slice(0, start) + text + file.text.slice(end), file.isConfig);
    }
  }

  close(uri: string): void {
    this.#files.open.delete(uri);
  }

  text(uri: string): string {
    return this.#document(uri).text;
  }

  /** A configuration without a module has none: it may be that of another program. */
  diagnostics(uri: string): readonly EditorDiagnostic[] {
    const file = this.#document(uri);
    return this.#diagnose(file, this.#rootsOf(file))?.diagnostics ?? [];
  }

  hover(uri: string, position: TextPosition): Hover | undefined {
    const use = this.#useAt(uri, position);
    if (use === undefined) return undefined;
    const range = rangeOf(this.#document(uri), use.token);
    return { contents: { kind: "markdown", value: describeName(use) }, range };
  }

  definition(uri: string, position: TextPosition): Location | undefined {
    const use = this.#useAt(uri, position);
    if (use === undefined || use.file.isBuiltIn) return undefined;
    return { uri: use.file.uri, range: rangeOf(use.file, use.declared.name.span) };
  }

  /** Uses in a translation of PlusCal count only if the position is in one. */
  references(uri: string, position: TextPosition, { includeDeclaration = true } = {}): readonly Location[] {
    const use = this.#useAt(uri, position);
    if (use === undefined) return [];
    const { text, span } = use.declared.name;
    const isInTranslation = this.#document(uri).index.isInTranslation(use.token);
    const { open, workspace } = this.#files;
    const uris = new Set([uri, ...workspace.filesAround(uri), ...open.keys()]);
    // An operator can have several spellings.
    const mayHave = (file: TlaFile): boolean => /\W/.test(text) || file.text.includes(text);
    const files = [...uris].flatMap((each) => this.#files.find(each) ?? []).filter(mayHave);
    return files.flatMap((file) =>
      this.#usesIn(file, use)
        .filter((token) => {
          if (file === use.file && token.start === span.start) return includeDeclaration;
          return isInTranslation || !file.index.isInTranslation(token);
        })
        .map((token) => ({ uri: file.uri, range: rangeOf(file, token) })),
    );
  }

  highlights(uri: string, position: TextPosition): readonly TextRange[] {
    const [file, use] = [this.#document(uri), this.#useAt(uri, position)];
    return use === undefined ? [] : this.#usesIn(file, use).map((token) => rangeOf(file, token));
  }

  symbols(uri: string): readonly DocumentSymbol[] {
    return this.#document(uri).symbols;
  }

  /** Finds declarations in the open documents and in these files. */
  workspaceSymbols(query: string, uris: readonly string[]): readonly WorkspaceSymbol[] {
    const matches = matcherOf(query);
    return [...new Set([...this.#files.open.keys(), ...uris])]
      .flatMap((uri) => this.#files.find(uri) ?? [])
      .filter(({ text }) => text.split(/\s+/).some(matches))
      .flatMap(({ uri, symbols }) => symbols.flatMap(({ name, children }) => flattenSymbols(uri, children, name)))
      .filter(({ name }) => matches(name));
  }

  completion(uri: string, position: TextPosition): readonly CompletionItem[] {
    const file = this.#document(uri);
    const names = this.#namesOf(file);
    return names === undefined ? [] : completionAt(names, offsetAt(file, position));
  }

  #document(uri: string): TlaFile {
    const file = this.#files.open.get(uri);
    if (file === undefined) throw new RangeError(`no document ${uri} is open`);
    return file;
  }

  #rootsOf(file: TlaFile): readonly TlaFile[] {
    if (!file.isConfig) return [file];
    return this.#files.workspace.modulesOf(file.uri).flatMap((uri) => this.#files.find(uri) ?? []);
  }

  /** Chooses the module with which a file has the fewest errors. */
  #diagnose(file: TlaFile, roots: readonly TlaFile[]): Diagnosis | undefined {
    const known = this.#diagnoses.get(file) ?? [];
    const all = roots.map(
      (root) => known.find((each) => each.root === root && each.isCurrent) ?? new Diagnosis(this.#files, file, root),
    );
    this.#diagnoses.set(file, all);
    return all.toSorted((one, other) => one.errors - other.errors)[0];
  }

  #namesOf(file: TlaFile): Names | undefined {
    const roots = this.#rootsOf(file);
    const root = roots.length > 1 ? this.#diagnose(file, roots)?.root : roots[0];
    return root && new Names(this.#files, file, root);
  }

  /** Between a name and a symbol, the name counts. */
  #useAt(uri: string, position: TextPosition): (Found & { readonly token: Token }) | undefined {
    const file = this.#document(uri);
    const { tokens } = file.index;
    const offset = offsetAt(file, position);
    const last = countBefore(tokens, offset + 1) - 1;
    const index = tokens[last - 1]?.kind === "name" && tokens[last - 1]?.end === offset ? last - 1 : last;
    const token = tokens[index];
    if (token === undefined || token.end < offset) return undefined;
    const found = this.#namesOf(file)?.resolve(index);
    return found && { ...found, token };
  }

  #usesIn(file: TlaFile, { declared }: Found): Token[] {
    const names = this.#namesOf(file);
    return file.index.tokens.filter(
      (token, index) => spellingOf(token) === declared.name.text && names?.resolve(index)?.declared === declared,
    );
  }
}
