import { existsSync, readdirSync } from "node:fs";
import { basename, delimiter, dirname, join, parse } from "node:path";
import { attempt } from "../../node/attempt.js";

/*
 * Pairs TLA+ modules with the configurations in their folder, without parsing them. In an editor, a model has the name
 * of the other file of its pair. The extension for VS Code uses this file too.
 */

/** Returns the text of an open document or a file; undefined if there is none. */
export type ReadText = (path: string) => string | undefined;

export interface ModelPaths {
  readonly module: string;
  readonly config: string;
}

export function isConfig(path: string): boolean {
  return /\.cfg$/i.test(path);
}

/** Returns the names of the configurations of a module, its own first, or those of the modules of a configuration. */
export function partnersOf(path: string, read: ReadText): readonly string[] {
  const names = (attempt(() => readdirSync(dirname(path))) ?? []).sort();
  const modules = names.filter((name) => /\.tla$/i.test(name));
  const textOf = (name: string): string => read(join(dirname(path), name)) ?? "";
  let used: readonly string[] | undefined;
  const modulesOf = (config: string): readonly string[] => {
    const namesake = modules.findLast((module) => parse(module).name === parse(config).name);
    if (namesake !== undefined) return [namesake];
    // Other programs have `.cfg` files too.
    if (!/^\s*(SPECIFICATION|INIT|CONSTANTS?)\b/m.test(textOf(config))) return [];
    const parts = modules.filter((module) => parse(config).name.includes(parse(module).name));
    if (parts.length > 0) return parts.sort((one, other) => other.length - one.length).slice(0, 1);
    used ??= modules.flatMap((module) => modulesNamedIn(textOf(module)));
    return modules.filter((module) => !used?.includes(module));
  };
  if (isConfig(path)) return modulesOf(basename(path));
  const configs = names.filter((name) => isConfig(name) && modulesOf(name).includes(basename(path)));
  const isOwn = (config: string): boolean => parse(config).name === parse(path).name;
  return configs.sort((one, other) => Number(isOwn(other)) - Number(isOwn(one)));
}

export function pairOf(path: string, partner = namesakeOf(path)): ModelPaths {
  const other = join(dirname(path), basename(partner));
  return isConfig(path) ? { module: other, config: path } : { module: path, config: other };
}

/** Returns the texts of a model by path. A missing or built-in module has none. */
export function readModel({ module, config }: ModelPaths, read: ReadText): ReadonlyMap<string, string | undefined> {
  const folders = [dirname(module), ...(process.env.TLA_LIBRARY ?? "").split(delimiter).filter(Boolean)];
  const texts = new Map([[module, read(module)]]);
  for (const text of texts.values())
    for (const name of modulesNamedIn(text ?? "")) {
      const path = folders.map((folder) => join(folder, name)).find(existsSync) ?? join(dirname(module), name);
      if (!texts.has(path)) texts.set(path, read(path));
    }
  return texts.set(config, read(config));
}

/** Returns the offset of `MODULE` in the header of a module, or 0. */
export function headerOffset(text: string): number {
  return Math.max(0, text.search(/MODULE\b(?<=----\s*MODULE)/));
}

function namesakeOf(path: string): string {
  return parse(path).name + (isConfig(path) ? ".tla" : ".cfg");
}

function modulesNamedIn(text: string): readonly string[] {
  const lists = withoutComments(text).matchAll(/\bEXTENDS\s+(\w+(?:\s*,\s*\w+)*)|\bINSTANCE\s+(\w+)/g);
  const names = [...lists].flatMap(([, extended, instance = ""]) => extended?.split(",") ?? [instance]);
  return names.map((name) => `${name.trim()}.tla`);
}

function withoutComments(text: string): string {
  const [outside, inside] = [/\(\*|\\\*.*|"(?:[^"\\\n]|\\.)*"/g, /\(\*|\*\)/g];
  let [code, depth, at] = ["", 0, headerOffset(text)];
  for (;;) {
    const pattern = depth === 0 ? outside : inside;
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (depth === 0) code += `${text.slice(at, found?.index)} `;
    if (found === null) return code;
    depth += Number(found[0] === "(*") - Number(found[0] === "*)");
    at = pattern.lastIndex;
  }
}
