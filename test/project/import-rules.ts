import { borders, type Row, rows } from "./edges.js";

/* Finds the imports of a file, and checks them against the table. */

/** One import: the file (`src/typed/ir/ir.ts`), and what it names (`./visit.js`, `immutable`). */
export interface Edge {
  readonly from: string;
  readonly to: string;
}

/** Returns what a module names by `import`, `export … from` or `import()`, types included. */
export function importsOf(text: string): string[] {
  const named =
    /(?:^|[;}\s])(?:import|export)\s(?:[^"';]*?\sfrom\s)?\s*["']([^"']+)["']|(?<![.\w])import\(\s*["']([^"']+)["']/g;
  return [...withoutComments(text).matchAll(named)].map(([, first, second]) => first ?? second ?? "");
}

/** The code without block comments and lines that are comments. */
export function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/^\s*\/\/.*$/gm, "");
}

/** Removes the statements that load no module. `import { type T }` loads one, because of `verbatimModuleSyntax`. */
export function withoutTypeImports(text: string): string {
  return text.replace(/^(?:import|export) type [^"';=]*\sfrom "[^"]+";/gm, "");
}

/** Returns the files of the project that a file with this text imports. */
export function importedFiles(from: string, text: string): string[] {
  const pathOf = (to: string) => (/^everystep(\/|$)/.test(to) ? "src/index.ts" : resolved({ from, to }));
  return importsOf(text).flatMap((to) => pathOf(to)?.replace(/\.js$/, ".ts") ?? []);
}

/** Returns a shortest chain, `a → b → c`, for each import by which a file first reaches one of the targets. */
export function chainsTo(targets: RegExp, start: string, imports: (file: string) => readonly string[]): string[] {
  const reached = new Map([[start, start]]);
  const found: string[] = [];
  for (const [file, chain] of reached) {
    for (const next of imports(file)) {
      if (targets.test(next)) found.push(`${chain} → ${next}`);
      else if (!reached.has(next)) reached.set(next, `${chain} → ${next}`);
    }
  }
  return found;
}

/** Why the import is forbidden; undefined if it is not. */
export function forbidden({ from, to }: Edge, table = rows): string | undefined {
  const folder = folderOf(from);
  const row = table[folder];
  if (row === undefined) return `${from} is in no folder that test/project/edges.ts knows`;
  const { folders, files = [], packages = [] } = row;
  const path = to === "everystep" && from.startsWith("explorer/") ? "src/index.ts" : resolved({ from, to });
  if (path === undefined) {
    const known = packages.some((each) => to === each || (/[:/]$/.test(each) && to.startsWith(each)));
    return known ? undefined : `${from} imports ${to}: ${folder} may import of packages [${packages.join(", ")}]`;
  }
  const [own = "", other = ""] = [from, path].map((each) => partsOf(each)[0]);
  if (borders[own]?.includes(other)) return `${from} imports ${to}: ${own} never imports ${other}`;
  const target = folderOf(path);
  if (target === folder || folders.includes(target) || files.includes(path)) return undefined;
  return `${from} imports ${to}, of ${target}: ${folder} may import [${folders.join(", ")}]`;
}

/** Returns the path that an import names; undefined for a package. */
function resolved({ from, to }: Edge): string | undefined {
  return to.startsWith(".") ? new URL(to, `file:///${from}`).pathname.slice(1) : undefined;
}

/** A folder that a chain of imports leads back to, with the chain; undefined if there is none. */
export function cycle(table: Readonly<Record<string, Row>>): readonly string[] | undefined {
  const done = new Set<string>();
  const from = (folder: string, way: readonly string[]): readonly string[] | undefined => {
    if (way.includes(folder)) return [...way.slice(way.indexOf(folder)), folder];
    if (done.has(folder)) return undefined;
    for (const next of table[folder]?.folders ?? []) {
      const found = from(next, [...way, folder]);
      if (found !== undefined) return found;
    }
    done.add(folder);
    return undefined;
  };
  for (const folder of Object.keys(table)) {
    const found = from(folder, []);
    if (found !== undefined) return found;
  }
  return undefined;
}

const owners = new Map(
  Object.entries(rows).flatMap(([name, { also = [] }]) => [name, ...also].map((path) => [path, name] as const)),
);

/** Returns the row of a file, or its top folder if it has none. */
function folderOf(path: string): string {
  const parts = partsOf(path);
  const ways = parts.map((_, at) => parts.slice(0, parts.length - at).join("/"));
  const ownerOf = (way: string) => owners.get(way) ?? owners.get(way.replace(/\/[^/]+/, "/*"));
  return ways.map(ownerOf).find((owner) => owner !== undefined) ?? parts[0] ?? "";
}

function partsOf(path: string): readonly string[] {
  return path.replace(/^src\/|\.[jt]sx?$/g, "").split("/");
}
