import type { Diagnostic } from "../../base/diagnostic.js";
import { isInside, type Span } from "../../base/source.js";
import type { GraphFile } from "../../base/sources/import-graph.js";
import { relativePath, resolvePath } from "../../base/sources/paths.js";
import * as errors from "../errors/parts.js";
import type * as ast from "../syntax/ast.js";
import { specOfPart } from "../syntax/references.js";

/*
 * Replaces each `include` by the declarations of its part. The later phases see one spec, in which only the spans tell
 * the files apart.
 */

export interface Whole {
  /** It has no `include`. The paths of the parts' `import` and `refines` start at the folder of the main file. */
  readonly spec: ast.Spec;
  readonly imports: ReadonlyMap<ast.ImportDeclaration, GraphFile>;
}

/**
 * Returns a spec with all its parts, and adds errors to `diagnostics`. For a part, it returns the spec that it names.
 *
 * @param treeOf returns the tree of a file with the offsets of the file table, or undefined after a syntax error
 */
export function includeParts(
  start: GraphFile,
  startTree: ast.Spec,
  treeOf: (file: GraphFile) => ast.Spec | undefined,
  diagnostics: Diagnostic[],
): Whole {
  const imports = new Map<ast.ImportDeclaration, GraphFile>();
  /** The span of the path with which each part was included. */
  const included = new Map<GraphFile, Span>();
  const refuse = (diagnostic: Diagnostic): [] => {
    diagnostics.push(diagnostic);
    return [];
  };

  /** `outer`: the files whose `include` leads here. */
  const expand = (file: GraphFile, tree: ast.Spec, outer: readonly GraphFile[]): readonly ast.Declaration[] => {
    return tree.declarations.flatMap((d): readonly ast.Declaration[] => {
      if (!("file" in d)) return [d];
      const target = targetOf(file, d.file);
      if (d.kind === "include") return target ? include(target, d, [...outer, file]) : [];
      const isMoved = tree !== startTree;
      const moved = isMoved ? { ...d, file: { ...d.file, text: resolvePath(file.path, d.file.text) } } : d;
      if (moved.kind === "refines" || target === undefined) return [moved];
      // Each file that writes an alias has its import, because the parser has to know it.
      const isRepeated = [...imports].some(
        ([other, same]) =>
          same === target && other.alias?.text === moved.alias?.text && !isInside(other.span, tree.span),
      );
      if (isRepeated) return [];
      imports.set(moved, target);
      return [moved];
    });
  };

  const include = (target: GraphFile, { file }: ast.IncludeDeclaration, outer: readonly GraphFile[]) => {
    const again = outer.indexOf(target);
    if (again >= 0) return refuse(errors.includeCycle(file.span, outer.slice(again)));
    if (target.text === undefined) return refuse(errors.unreadablePart(file, target.problem ?? ""));
    const first = included.get(target);
    if (first !== undefined) return refuse(errors.includedTwice(file, first));
    included.set(target, file.span);
    const head = `part of "${relativePath(target.path, outer[0]?.path ?? "")}"`;
    if (target !== start && specOfPart(target.text) === undefined) return refuse(errors.notAPart(file, head));
    const tree = treeOf(target);
    return tree ? expand(target, tree, outer) : [];
  };

  const join = (file: GraphFile, tree: ast.Spec): Whole => ({
    spec: { ...tree, declarations: expand(file, tree, []) },
    imports,
  });

  const { partOf } = startTree;
  const main = partOf && targetOf(start, partOf);
  if (partOf === undefined || main === undefined) return join(start, startTree);
  const tree = main.text === undefined ? undefined : treeOf(main);
  const problem = main.problem ?? (tree?.partOf && "it is a part too");
  if (problem !== undefined) diagnostics.push(errors.wrongSpecOfPart(partOf, problem));
  if (tree === undefined || problem !== undefined) return join(start, startTree);
  const whole = join(main, tree);
  if (included.has(start)) return whole;
  diagnostics.push(errors.wrongSpecOfPart(partOf, "it does not include this file"));
  return {
    ...whole,
    spec: { ...whole.spec, declarations: [...whole.spec.declarations, ...expand(start, startTree, [])] },
  };
}

function targetOf({ edges }: GraphFile, { text }: ast.ImportDeclaration["file"]): GraphFile | undefined {
  return edges.find(({ reference }) => reference.path === text)?.target;
}
