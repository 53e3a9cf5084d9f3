import type { Diagnostic } from "../../base/diagnostic.js";
import { Source, type Span } from "../../base/source.js";
import { type GraphFile, importGraph, type Reference } from "../../base/sources/import-graph.js";
import { normalizePath } from "../../base/sources/paths.js";
import type { ReadLog } from "../../base/sources/read-log.js";
import { importCycle, importedTwice, unreadableImport } from "../errors/imports.js";
import type * as ast from "../syntax/ast.js";
import { type Parsed, parse } from "../syntax/parse.js";
import { declarationsOf } from "../syntax/visit.js";
import { SYNC_FILE, SYNC_TEXT } from "./sync.js";

/** A parsed file. Its spans are offsets of the file table. */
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

/** Reads and parses all that a spec imports. `path` is that of the spec, unless it is the main file. */
export function loadModules(spec: ast.Spec, table: Source, files: ReadLog, path?: string): Loaded {
  const references = (text: string, isRoot: boolean): readonly Reference[] => {
    const declarations = (isRoot ? spec : parseOnce(text).spec)?.declarations ?? [];
    return declarationsOf(declarations, "import").map(({ file }) => ({
      path: file.text,
      span: file.span,
      builtIn: normalizePath(file.text) === SYNC_FILE ? SYNC_TEXT : undefined,
    }));
  };
  const [first] = importGraph({ name: files.name, text: table.text, ...(path && { path }) }, references, files);
  const modules = new Map<GraphFile, Module | undefined>();
  const diagnostics: Diagnostic[] = [];
  /** The imports that are being followed, the outermost first. */
  const chain: { readonly file: GraphFile; readonly span: Span }[] = [];
  let source = table;

  const load = (file: GraphFile, text: string): Module | undefined => {
    // A saved run keeps its meaning if the built-in file changes, or the user adds a file of that name.
    if (text === SYNC_TEXT) files.record(file.path, text);
    // The table of a compiled model already has the file.
    const known = source.others.find((each) => each.path === file.path);
    const start = known?.start ?? source.nextStart;
    const own = known?.source ?? new Source(file.name, text);
    if (known === undefined) source = source.withFile(own, file.path);
    const parsed = parseOnce(text);
    diagnostics.push(...parsed.diagnostics.map((each) => ({ ...each, source: own })));
    return parsed.spec && link(file, shiftedCopy(parsed.spec, start));
  };

  const follow = (target: GraphFile, { file }: ast.ImportDeclaration): Module | undefined => {
    const again = chain.findIndex((each) => each.file === target);
    if (again >= 0) {
      diagnostics.push(importCycle(chain.slice(again).map(({ file: { path }, span }) => ({ path, span }))));
    } else if (target.text === undefined) {
      diagnostics.push(unreadableImport(file.span, file.text, target.problem ?? ""));
    } else if (!modules.has(target)) modules.set(target, load(target, target.text));
    return modules.get(target);
  };

  const link = (file: GraphFile, tree: ast.Spec): Module => {
    const imports: Import[] = [];
    for (const [at, declaration] of declarationsOf(tree.declarations, "import").entries()) {
      const target = file.edges[at]?.target;
      chain.push({ file, span: declaration.file.span });
      const module = target && follow(target, declaration);
      chain.pop();
      const earlier = imports.find((each) => each.module === module);
      if (earlier !== undefined) diagnostics.push(importedTwice(declaration, earlier.declaration));
      else if (module !== undefined) imports.push({ declaration, module });
    }
    return { key: file.key, path: file.path, spec: tree, imports };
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
