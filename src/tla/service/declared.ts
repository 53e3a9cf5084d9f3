import type { Span } from "../../core/base/source.js";
import type { Name } from "../syntax/ast.js";

/** The `SymbolKind` and the `CompletionItemKind` of each kind of declaration. */
export const KINDS = {
  module: { symbol: 2, item: 9 },
  instance: { symbol: 3, item: 9 },
  constant: { symbol: 14, item: 21 },
  variable: { symbol: 13, item: 6 },
  definition: { symbol: 12, item: 3 },
  assumption: { symbol: 17, item: 3 },
  theorem: { symbol: 17, item: 3 },
  parameter: { symbol: 13, item: 6 },
  "bound name": { symbol: 13, item: 6 },
  algorithm: { symbol: 3, item: 9 },
  macro: { symbol: 12, item: 3 },
  procedure: { symbol: 6, item: 2 },
  process: { symbol: 5, item: 7 },
  label: { symbol: 6, item: 18 },
  "name in the translation": { symbol: 12, item: 3 },
} as const;

export interface Declared {
  readonly kind: keyof typeof KINDS;
  readonly name: Name;
  /** Its whole text. */
  readonly span: Span;
  readonly isLocal?: boolean;
  /** The module of an instance. */
  readonly module?: string | undefined;
  readonly children?: readonly Declared[];
}

/** A name that is visible only in a range of the text. */
export interface Scoped {
  readonly declared: Declared;
  readonly start: number;
  end: number;
}

/** The names inside the units of a file. */
export interface Inside {
  readonly scoped: Scoped[];
  /** The fields of records, by their offsets. */
  readonly fields: Map<number, string>;
}
