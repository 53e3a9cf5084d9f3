import { BORDERS, LAYERS } from "./borders.js";

/* Finds the imports of a file, and checks them against the borders. */

/** One import: the file (`src/core/model/ir.ts`), and what it names (`./visit.js`, `immutable`). */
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
export function forbidden({ from, to }: Edge): string | undefined {
  const path = resolved({ from, to });
  const [own = "", other = ""] = [from, path ?? to].map((each) => each.replace(/^src\//, ""));
  const crossed = BORDERS.find((border) => border.from.test(own) && border.to.test(other));
  if (crossed !== undefined) return `${from} imports ${to}, but ${crossed.reason}`;
  if (path === undefined || /^(grammar|scripts)\//.test(path)) return undefined;
  const [upper, lower] = [layerOf(own), layerOf(other)];
  if (upper < 0 || lower < 0) return `${from} imports ${to}, but test/project/borders.ts has no layer for one of them`;
  if (upper < lower) return `${from} imports ${to}, of a higher layer`;
  return upper === lower && partOf(own) !== partOf(other) ? `${from} imports ${to}, of the same layer` : undefined;
}

function layerOf(path: string): number {
  return LAYERS.findIndex((layer) => layer.includes(partOf(path)));
}

function partOf(path: string): string {
  return LAYERS.flat().find((part) => path.startsWith(part)) ?? "";
}

/** Returns the path that an import names; undefined for a package. */
function resolved({ from, to }: Edge): string | undefined {
  return to.startsWith(".") ? new URL(to, `file:///${from}`).pathname.slice(1) : undefined;
}
