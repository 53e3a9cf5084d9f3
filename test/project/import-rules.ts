import { type Row, rows } from "./edges.js";

/* Finds the imports of a file, and checks them against the table. */

const TEXTS = ["source", "claims", "diagnostic", "limits", "suggest", "crc32"];

/** One import: the file (`src/typed/ir/ir.ts`), and what it names (`../source.js`, `immutable`). */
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

/** Why the import is forbidden; undefined if it is not. */
export function forbidden({ from, to }: Edge): string | undefined {
  const folder = folderOf(from);
  const row = folder === undefined ? undefined : rows[folder];
  if (row === undefined) return `${from} is in no folder that test/project/edges.ts knows`;
  const { folders, packages = [] } = row;
  if (!to.startsWith(".")) {
    const known = packages.some((each) => to === each || (each.endsWith(":") && to.startsWith(each)));
    return known ? undefined : `${from} imports ${to}: ${folder} may import of packages [${packages.join(", ")}]`;
  }
  const target = folderOf(new URL(to, `file:///${from}`).pathname.slice(1));
  if (target === folder || (target !== undefined && folders.includes(target))) return undefined;
  return `${from} imports ${to}, of ${target ?? "no folder"}: ${folder} may import [${folders.join(", ")}]`;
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

function folderOf(path: string): string | undefined {
  const [top, ...parts] = path.replace(/\.(js|ts)$/, "").split("/");
  const file = parts.pop();
  if (top !== "src" || file === undefined) return undefined;
  if (path.startsWith("src/typed/ir/types.")) return "types";
  if (parts[0] === "sources") return "texts";
  if (path.startsWith("src/tla/core.")) return "tla/core";
  if (path.startsWith("src/languages.")) return "languages";
  if (parts.length === 0) return TEXTS.includes(file) ? "texts" : file === "compile" ? "compile" : "api";
  for (let length = parts.length; length > 0; length--) {
    const folder = parts.slice(0, length).join("/");
    if (Object.hasOwn(rows, folder)) return folder;
  }
  return undefined;
}
