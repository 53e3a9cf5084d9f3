import type * as ast from "../syntax/ast.js";
import { takeName } from "../syntax/fresh-names.js";
import { declaredNames, type Exports, exportsOf } from "./exports.js";
import { withImportedExits } from "./imported-exits.js";
import type { Loaded, Module } from "./load.js";
import { isYielding } from "./sync.js";

/*
 * Joins a spec and its imports into one list of declarations, so that the later phases know no files. Each declaration
 * gets a name that is unique in the list, and that reports print:
 *
 *   `N`       in the spec itself, and in a file that it imports without an alias
 *   `Q.N`     in a file that it imports as Q
 *   `Base.N`  in a file that only other files import, and that begins with `spec Base`
 *
 * A refinement relates constants and types by name. So in an abstract spec, a file that the refining spec has too takes
 * its names from there.
 */

/** A file with the declarations that it contributes. */
export interface Part {
  readonly module: Module;
  readonly exports: Exports;
  /** Those of `exports`, or all for the root. */
  readonly declarations: readonly ast.Declaration[];
  /** Maps each name that it declares, as it is written, to its name in the list. */
  readonly names: ReadonlyMap<string, string>;
}

export interface Flattened {
  /** The root, with the imported declarations before its own. */
  readonly spec: ast.Spec;
  /** The root is the last. */
  readonly parts: readonly Part[];
}

/**
 * Renames declarations in their trees. Those of the root keep their names, unless it is among `shared`.
 *
 * @param shared for an abstract spec, the parts of the refining spec
 */
export function flatten({ root, imported }: Loaded, shared: readonly Part[]): Flattened {
  const parts = [...imported, root].map((module) => {
    const spec = withImportedExits(module);
    const exports = exportsOf(spec);
    const declarations = module === root ? spec.declarations : exports.declarations;
    return { module, exports, declarations, names: new Map<string, string>() };
  });
  const prefixes = prefixesOf(root, imported);
  const wishes = parts.flatMap((part) => {
    const given = shared.find(({ module }) => module.key === part.module.key)?.names;
    const isRoot = part.module === root;
    return part.declarations.flatMap(declaredNames).map((name) => {
      if (isRoot && part.exports.withheld.has(name.text)) return { part, name, wish: name.text, rank: 0 };
      const known = given?.get(name.text);
      if (known !== undefined) return { part, name, wish: known, rank: 1 };
      const rank = isRoot ? 2 : isYielding(name.text, part.module.path) ? 4 : 3;
      return { part, name, wish: (prefixes.get(part.module) ?? "") + name.text, rank };
    });
  });
  const taken = new Set<string>();
  for (const { part, name, wish } of wishes.toSorted((one, other) => one.rank - other.rank)) {
    const { text } = name;
    // A name that its file declares twice stays so, and is reported later.
    const unique = part.names.getOrInsertComputed(text, () =>
      takeName(taken.has(wish) ? `${part.module.spec.name.text}.${text}` : wish, taken),
    );
    rename(name, unique);
  }
  const declarations = parts.flatMap((part) => part.declarations);
  return { spec: { ...root.spec, declarations }, parts };
}

function prefixesOf(root: Module, imported: readonly Module[]): ReadonlyMap<Module, string> {
  const prefixes = new Map(root.imports.map(({ module, declaration: { alias } }) => [module, alias?.text ?? ""]));
  const taken = new Set(prefixes.values());
  for (const module of imported) {
    const { text } = module.spec.name;
    if (!prefixes.has(module)) prefixes.set(module, takeName(text, taken));
  }
  return new Map([...prefixes].map(([module, prefix]) => [module, prefix && `${prefix}.`]));
}

/** Changes a node in place. Only names in copied trees ever differ. */
export function rename(node: ast.Name, text: string): void {
  if (node.text !== text) Object.assign(node, { text });
}
