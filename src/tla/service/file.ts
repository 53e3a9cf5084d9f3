import { rangeOf } from "../../core/base/editor/positions.js";
import type { DocumentSymbol } from "../../core/base/editor/protocol.js";
import { hasOffset, isInside, Source, type Span } from "../../core/base/source.js";
import { findMarkers } from "../pluscal/markers.js";
import type { Module, Name } from "../syntax/ast.js";
import { nameOf } from "../syntax/cursor.js";
import type { Token } from "../syntax/lexer.js";
import { addedNames, scanAlgorithm, translatedNames } from "./algorithm.js";
import { scanUnits } from "./bound-names.js";
import { type Declared, type Inside, KINDS } from "./declared.js";
import { algorithmTokens, tokensOf } from "./tokens.js";
import { declaredBy, parseBody } from "./units.js";

export interface ModuleIndex extends Declared {
  /** Of two with one name, the first counts. So an algorithm comes before its translation. */
  readonly names: readonly Declared[];
  /** `EXTENDS`, and `INSTANCE` without a name. */
  readonly imports: readonly { readonly name: Name; readonly isInstance: boolean; readonly isLocal: boolean }[];
}

/** One version of a module or a configuration. */
export class TlaFile extends Source {
  #index: FileIndex | undefined;

  constructor(
    readonly uri: string,
    text: string,
    readonly isBuiltIn = false,
    readonly isConfig = /\.cfg$/i.test(uri),
  ) {
    super(uri, text);
  }

  get index(): FileIndex {
    this.#index ??= new FileIndex(this);
    return this.#index;
  }

  get symbols(): readonly DocumentSymbol[] {
    const symbolOf = ({ kind, name, span, children = [] }: Declared): DocumentSymbol => ({
      name: name.text,
      detail: kind,
      kind: KINDS[kind].symbol,
      range: rangeOf(this, span),
      selectionRange: rangeOf(this, name.span),
      children: children.map(symbolOf),
    });
    return this.index.outermost.map(symbolOf);
  }
}

/** What a file declares, whether or not it has errors. */
class FileIndex implements Inside {
  readonly scoped: Inside["scoped"] = [];
  readonly fields: Inside["fields"] = new Map();
  /** With those of the algorithm, in the order of the text. */
  readonly tokens: readonly Token[];
  /** An inner module comes before the one around it. */
  readonly modules: ModuleIndex[] = [];
  readonly outermost: ModuleIndex[] = [];
  readonly algorithm: Declared | undefined;
  readonly translation: Span | undefined;

  constructor({ text, isConfig }: TlaFile) {
    if (isConfig) {
      this.tokens = tokensOf(text, 0);
      return;
    }
    const markers = findMarkers(text);
    const words = markers === undefined ? [] : algorithmTokens(text, markers.keyword.start);
    this.algorithm = markers && scanAlgorithm(markers.keyword, words, this);
    this.translation = markers?.body;
    const parts = [words];
    for (const { index } of text.matchAll(/----[ \t]*MODULE\b/g))
      if (index >= (this.outermost.at(-1)?.span.end ?? 0)) parts.push(this.#read(text, index));
    this.tokens = parts.flat().sort((one, other) => one.start - other.start);
  }

  isInTranslation(span: Span): boolean {
    return this.translation !== undefined && isInside(span, this.translation);
  }

  isInAlgorithm(offset: number): boolean {
    return this.algorithm !== undefined && hasOffset(this.algorithm.span, offset);
  }

  #read(text: string, start: number): Token[] {
    const tokens = tokensOf(text, start);
    const [, name] = tokens;
    if (name === undefined) return tokens;
    const closing = tokens.at(-1)?.kind === "====" ? tokens.at(-1) : undefined;
    const body = parseBody(tokens.slice(tokens[2]?.kind === "----" ? 3 : 2, closing && -1));
    const span = { start, end: closing?.end ?? text.length };
    const algorithm = this.outermost.length === 0 ? this.algorithm : undefined;
    this.outermost.push(this.#add({ ...body, kind: "module", name: nameOf(name), span }, tokens, algorithm));
    return tokens;
  }

  #add(syntax: Module, tokens: readonly Token[], algorithm?: Declared): ModuleIndex {
    const { name, span, units } = syntax;
    scanUnits(units, tokens, span.end + 1, this);
    const own = units.flatMap(declaredBy);
    const written = own.filter((each) => !this.isInTranslation(each.span));
    const inner = units.flatMap((unit) => (unit.kind === "module" ? this.#add(unit, tokens) : []));
    const children = [...written, ...inner, ...(algorithm ? [algorithm] : [])];
    children.sort((one, other) => one.span.start - other.span.start);
    const names = algorithm ? [...written, ...translatedNames(algorithm), ...own, ...addedNames(algorithm)] : own;
    const instances = units.filter((unit) => unit.kind === "instance");
    const imports = [
      ...syntax.extends.map((base) => ({ name: base, isInstance: false, isLocal: false })),
      ...instances.map(({ module, isLocal }) => ({ name: module, isInstance: true, isLocal })),
    ];
    const module = { kind: "module", name, span, children, names, imports } as const;
    this.modules.push(module);
    return module;
  }
}
