import type { Diagnostic } from "../../base/diagnostic.js";
import { present } from "../../base/present.js";
import { isInside, type Source, type Span } from "../../base/source.js";
import type { GraphFile } from "../../base/sources/import-graph.js";
import { relativePath, resolvePath } from "../../base/sources/paths.js";
import * as errors from "../errors/parts.js";
import type * as ast from "../syntax/ast.js";
import { referencesIn, specOfPart } from "../syntax/references.js";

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
  treeOf: (file: GraphFile, named: ast.IncludeDeclaration["file"]) => ast.Spec | undefined,
  diagnostics: Diagnostic[],
): Whole {
  const declarations: ast.Declaration[] = [];
  const runs: ast.RunDeclaration[] = [];
  const imports = new Map<ast.ImportDeclaration, GraphFile>();
  /** The span of the path with which each part was included. */
  const included = new Map<GraphFile, Span>();

  /** `outer`: the files whose `include` leads here. */
  const add = (file: GraphFile, tree: ast.Spec, outer: readonly GraphFile[]): void => {
    let laterRuns = tree.runs ?? [];
    for (const d of tree.declarations) {
      if (d.kind === "include") {
        runs.push(...laterRuns.filter(({ span }) => span.start < d.span.start));
        laterRuns = laterRuns.filter(({ span }) => span.start > d.span.start);
        const problem = include(targetOf(file, d.file), d, [...outer, file]);
        if (problem !== undefined) diagnostics.push(problem);
      } else if (d.kind === "import" || d.kind === "refines") {
        const moved = tree === startTree ? d : { ...d, file: { ...d.file, text: resolvePath(file.path, d.file.text) } };
        if (moved.kind === "import") addImport(moved, targetOf(file, d.file), tree);
        else declarations.push(moved);
      } else declarations.push(d);
    }
    runs.push(...laterRuns);
  };

  /** Files may repeat each other's imports, because the parser has to know the aliases that a file writes. */
  const addImport = (d: ast.ImportDeclaration, target: GraphFile, { span }: ast.Spec): void => {
    for (const [other, same] of imports)
      if (same === target && other.alias?.text === d.alias?.text && !isInside(other.span, span)) return;
    imports.set(d, target);
    declarations.push(d);
  };

  const include = (target: GraphFile, { file }: ast.IncludeDeclaration, outer: readonly GraphFile[]) => {
    if (outer.includes(target)) return errors.includeCycle(file.span, outer.slice(outer.indexOf(target)));
    if (target.text === undefined) return errors.unreadablePart(file, target.problem ?? "");
    const first = included.get(target);
    if (first !== undefined) return errors.includedTwice(file, first);
    included.set(target, file.span);
    if (target !== start && specOfPart(target.text) === undefined)
      return errors.notAPart(file, relativePath(target.path, present(outer[0]).path));
    const tree = treeOf(target, file);
    if (tree !== undefined) add(target, tree, outer);
    return undefined;
  };

  /** Adds the spec that a part names, and returns its tree. */
  const addSpecOf = (partOf: ast.IncludeDeclaration["file"]): ast.Spec | undefined => {
    const main = targetOf(start, partOf);
    const tree = main.text === undefined ? undefined : treeOf(main, partOf);
    const problem = main.problem ?? (tree?.partOf && "it is a part too");
    if (problem !== undefined) diagnostics.push(errors.wrongSpecOfPart(partOf, problem));
    if (tree === undefined || problem !== undefined) return undefined;
    add(main, tree, []);
    if (!included.has(start)) diagnostics.push(errors.wrongSpecOfPart(partOf, "it does not include this file"));
    return tree;
  };

  const head = (startTree.partOf && addSpecOf(startTree.partOf)) ?? startTree;
  if (!included.has(start)) add(start, startTree, []);
  return { spec: { ...head, declarations, ...(runs.length > 0 && { runs }) }, imports };
}

/** Warns of each part whose `part of` names no file. Specs may share a part, so a compilation never reads that file. */
export function findMissingSpecs({ name, others }: Source, exists: (name: string) => boolean): readonly Diagnostic[] {
  return others.flatMap(({ source, path }) => {
    if (path === undefined || specOfPart(source.text) === undefined) return [];
    const { path: text, span } = present(referencesIn(source.text)[0]);
    if (exists(resolvePath(source.name, text))) return [];
    const spec = relativePath(path, name.replace(/^.*[/\\]/s, ""));
    return { ...errors.missingSpecOfPart({ text, span }, spec), source };
  });
}

function targetOf({ edges }: GraphFile, { text }: ast.IncludeDeclaration["file"]): GraphFile {
  return present(edges.find(({ reference }) => reference.path === text)).target;
}
