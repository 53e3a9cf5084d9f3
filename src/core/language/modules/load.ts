import type { Diagnostic } from "../../base/diagnostic.js";
import { Source, type Span } from "../../base/source.js";
import { type GraphFile, importGraph, type Reference } from "../../base/sources/import-graph.js";
import { normalizePath, resolvePath } from "../../base/sources/paths.js";
import { type Read, ReadLog } from "../../base/sources/read-log.js";
import { importCycle, importedTwice, unreadableImport } from "../errors/imports.js";
import { notASpec } from "../errors/parts.js";
import type * as ast from "../syntax/ast.js";
import { lacksSpecLine } from "../syntax/errors.js";
import { type Parsed, parse } from "../syntax/parse.js";
import { isForeignText } from "../syntax/references.js";
import { includeParts } from "./parts.js";
import { BUILT_IN_FILES, isBuiltInText } from "./sync.js";

/** A parsed file, with the declarations of its parts. Its spans are offsets of the file table. */
export interface Module {
  /** See `GraphFile`. */
  readonly key: string;
  readonly path: string;
  readonly spec: ast.Spec;
  readonly imports: readonly Import[];
}

export interface Import {
  readonly declaration: ast.ImportDeclaration;
  readonly module: Module;
}

export interface Loaded {
  readonly root: Module;
  /** The files that the root imports, directly or not, each after those that it imports. Their trees are copies. */
  readonly imported: readonly Module[];
  /** The file table, with the imported files. */
  readonly source: Source;
  /** If there are any, some imports are missing. */
  readonly diagnostics: readonly Diagnostic[];
}

/** A spec with the declarations of its parts, and the file table that has them. */
export interface Joined extends Pick<Loaded, "source" | "diagnostics"> {
  readonly spec: ast.Spec;
}

/** Replaces each `include`, for callers that need all declarations before they resolve names. */
export function joinParts(spec: ast.Spec, table: Source, read: Read | undefined): Joined {
  if (!spec.declarations.some(({ kind }) => kind === "include")) return { spec, source: table, diagnostics: [] };
  const { root, source, diagnostics } = loadModules(spec, table, new ReadLog(table.name, read));
  return { spec: root.spec, source, diagnostics };
}

/**
 * Reads and parses all that a spec includes and imports. `path` is that of the spec, unless it is the main file. If the
 * main file is a part, as in an editor, the root is the spec that it names.
 */
export function loadModules(spec: ast.Spec, table: Source, files: ReadLog, path?: string): Loaded {
  const references = (text: string, isRoot: boolean): readonly Reference[] => {
    const tree = isRoot ? spec : parseOnce(text).spec;
    const named = (tree?.declarations ?? []).filter((d) => d.kind === "import" || d.kind === "include");
    const whole = isRoot && spec.partOf ? [{ path: spec.partOf.text, span: spec.partOf.span }] : [];
    const builtIn = ({ kind, file }: (typeof named)[number]) =>
      kind === "import" ? BUILT_IN_FILES.get(normalizePath(file.text)) : undefined;
    return [...whole, ...named.map((d) => ({ path: d.file.text, span: d.file.span, builtIn: builtIn(d) }))];
  };
  const [first] = importGraph({ name: files.name, text: table.text, ...(path && { path }) }, references, files);
  const modules = new Map<GraphFile, Module | undefined>();
  const diagnostics: Diagnostic[] = [];
  /** The imports that are being followed, the outermost first. */
  const chain: { readonly file: GraphFile; readonly span: Span }[] = [];
  let source = table;
  // The parts of a joined spec are not read again.
  for (const each of table.others) if (each.path !== undefined) files.record(each.path, each.source.text);

  const treeOf = (file: GraphFile, named: ast.ImportDeclaration["file"]): ast.Spec | undefined => {
    if (file === first) return spec;
    const { text = "" } = file;
    const parsed = parseOnce(text);
    if (parsed.spec === undefined && isForeignText(text)) {
      diagnostics.push(lacksSpecLine(named));
      return undefined;
    }
    // A saved run keeps its meaning if the built-in file changes, or the user adds a file of that name.
    if (isBuiltInText(text)) files.record(file.path, text);
    // The table of a compiled model already has the file.
    const known = source.others.find((each) => each.path === file.path);
    const start = known?.start ?? source.nextStart;
    const own = known?.source ?? new Source(file.name, text);
    if (known === undefined) source = source.withFile(own, file.path);
    diagnostics.push(...parsed.diagnostics.map((each) => ({ ...each, source: own })));
    return parsed.spec && shiftedCopy(parsed.spec, start);
  };

  const load = (target: GraphFile, file: ast.ImportDeclaration["file"]): Module | undefined => {
    const tree = treeOf(target, file);
    if (tree?.partOf === undefined) return tree && link(target, tree);
    diagnostics.push(notASpec(file, resolvePath(target.path, tree.partOf.text)));
    return undefined;
  };

  const follow = (target: GraphFile, { file }: ast.ImportDeclaration): Module | undefined => {
    const again = chain.findIndex((each) => each.file === target);
    if (again >= 0) {
      diagnostics.push(importCycle(chain.slice(again).map(({ file: { path }, span }) => ({ path, span }))));
    } else if (target.text === undefined) {
      diagnostics.push(unreadableImport(file.span, file.text, target.problem ?? ""));
    } else if (!modules.has(target)) modules.set(target, load(target, file));
    return modules.get(target);
  };

  const link = (file: GraphFile, own: ast.Spec): Module => {
    const whole = includeParts(file, own, treeOf, diagnostics);
    const imports: Import[] = [];
    for (const [declaration, target] of whole.imports) {
      chain.push({ file, span: declaration.file.span });
      const module = follow(target, declaration);
      chain.pop();
      const earlier = imports.find((each) => each.module === module);
      if (earlier !== undefined) diagnostics.push(importedTwice(declaration, earlier.declaration));
      else if (module !== undefined) imports.push({ declaration, module });
    }
    return { key: file.key, path: file.path, spec: whole.spec, imports };
  };

  const root = link(first, spec);
  return { root, imported: [...modules.values()].filter((each) => each !== undefined), source, diagnostics };
}

const RECENT_TREES = 32;
const recentTrees = new Map<string, Parsed>();

/** Keeps the last few trees: an editor compiles a spec after every keystroke, and its other files stay the same. */
export function parseOnce(text: string): Parsed {
  const parsed = recentTrees.get(text) ?? parse(new Source("", text));
  recentTrees.delete(text);
  recentTrees.set(text, parsed);
  const [oldest = ""] = recentTrees.keys();
  if (recentTrees.size > RECENT_TREES) recentTrees.delete(oldest);
  return parsed;
}

/** Returns a deep copy of a tree, with all spans moved by a distance. */
export function shiftedCopy(spec: ast.Spec, distance: number): ast.Spec {
  const copy = (value: unknown): unknown => {
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map(copy);
    if (isSpan(value)) return { start: value.start + distance, end: value.end + distance };
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, copy(part)]));
  };
  return copy(spec) as ast.Spec;
}

function isSpan(value: object): value is Span {
  return "start" in value && typeof value.start === "number" && "end" in value;
}
