import type { Diagnostic } from "../../diagnostic.js";
import { Source } from "../../source.js";
import type { Expr, Spec, SpecInput } from "../core.js";

export interface TextFile {
  /** Its name in messages, usually its path. */
  readonly name: string;
  readonly text: string;
}

export interface LoadOptions extends TextFile {
  readonly config: TextFile;
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly claims?: readonly string[] | undefined;
  /** Returns the file of a module. It may throw an `Error` with the reason why the file cannot be read. */
  findModule(module: string): TextFile | undefined;
  /** The folders that `findModule` searches, for the message about a missing module. */
  readonly folders?: readonly string[] | undefined;
}

export interface Loaded {
  /** Undefined if there is an error. */
  readonly spec: Spec | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly source: Source;
}

export function loadSpec({ name, text }: LoadOptions): Loaded {
  return { spec: undefined, diagnostics: [], source: new Source(name, text) };
}

/** Makes a `Spec` again from its `input`, as another thread does. */
export function specOf(input: SpecInput): Spec {
  const { spec } = loadSpec({ ...input, findModule: (name) => input.modules.find(({ module }) => module === name) });
  if (spec === undefined) throw new Error(`${input.name} has errors`);
  return spec;
}

/** Resolves an expression in the root module. `source` is the file table with the query as its last file. */
export function resolveQuery(
  spec: Spec,
  _text: string,
): { readonly expr: Expr | undefined; readonly diagnostics: readonly Diagnostic[]; readonly source: Source } {
  return { expr: undefined, diagnostics: [], source: spec.source };
}

/** The exit status of TLC for an error of `loadSpec`. */
export function tlcStatusOf(_diagnostic: Diagnostic): 150 | 151 | 255 {
  return 150;
}
