import type { Source, Span } from "../../core/base/source.js";
import { importGraph } from "../../core/base/sources/import-graph.js";
import { resolvePath } from "../../core/base/sources/paths.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import type { AnySymbol, ResolvedSpec } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { referencesIn } from "../../core/language/syntax/references.js";
import { neededBy } from "../../core/language/syntax/spec-graph.js";
import { lineBefore } from "../../core/language/syntax/tokens.js";

/* A resolved spec has the declarations of all its files in one list. These functions tell the files apart. */

/** Returns the global names that an import of the spec itself adds, as the spec writes them. */
export function namesFrom({ parts, globals }: ResolvedSpec, d: ast.Declaration): readonly AnySymbol[] {
  const module = parts.at(-1)?.module.imports.find(({ declaration }) => declaration === d)?.module;
  const names = parts.find((part) => part.module === module)?.names.values() ?? [];
  return [...names].flatMap((name) => globals.get(name) ?? []);
}

/** Returns the global names that a spec can write: its own, and those of the files that it imports itself. */
export function visibleNames(resolved: ResolvedSpec): readonly AnySymbol[] {
  const { globals, parts, spec } = resolved;
  const own = [...(parts.at(-1)?.names.values() ?? [])].flatMap((name) => globals.get(name) ?? []);
  return [...own, ...spec.declarations.filter((d) => d.kind === "import").flatMap((d) => namesFrom(resolved, d))];
}

/** True if a span is in the main text of a file table. */
export function isOwn({ start }: Span, table: Source): boolean {
  return start <= table.text.length;
}

/** Returns the paths of the files in a table that an import of the main text leads to, its own file first. */
export function filesBehind(path: string, table: Source): readonly string[] {
  const files = table.others.flatMap(({ path, source }) => (path === undefined ? [] : [{ path, text: source.text }]));
  const root = { name: table.name, text: `import "${path}"` };
  const [, ...others] = importGraph(root, neededBy, { read: storedReader(files) });
  return others.map((file) => file.path);
}

/** Returns the span of the path in the `import`, `include` or `part of` of the main text that leads to a file. */
export function importOf(path: string, table: Source): Span | undefined {
  const imports = referencesIn(table.text).filter(({ kind }) => kind !== "refines");
  const direct = imports.find((each) => resolvePath("", each.path) === path);
  return (direct ?? imports.find((each) => filesBehind(each.path, table).includes(path)) ?? imports[0])?.span;
}

/** True if an `import` of the main text leads to a file. */
export function isImported(path: string, table: Source): boolean {
  return referencesIn(table.text).some(
    (each) => each.kind === "import" && filesBehind(each.path, table).includes(path),
  );
}

/** Returns the alias and its dot if they stand directly before an offset, or else an empty text. */
export function aliasBefore(text: string, offset: number, { declarations }: ast.Spec): string {
  const line = lineBefore(text, offset);
  if (!line.endsWith(".")) return "";
  const [, word = ""] = /(?:^|[^\p{L}\d_\p{M}.]|\.\.)([\p{L}\d_\p{M}]+)\.$/u.exec(line) ?? [];
  return declarations.some((d) => d.kind === "import" && d.alias?.text === word.normalize()) ? `${word}.` : "";
}
