import { isConfig } from "../../spec-texts.js";
import { tlaTokens } from "../../tla-tokens.js";
import type { SpecInput } from "../../types.js";

/* Finds the TLA+ models among files from the disk. Texts are by path. */

type Texts = ReadonlyMap<string, string>;

/**
 * Returns the model of files that were chosen together, with all their configurations. The main module is the one that
 * has the name of a configuration, or else the one that leads to the most others.
 *
 * @throws Error if there is no module
 */
export function modelOfFiles(texts: Texts): SpecInput {
  const configs = [...texts].filter(([path]) => isConfig(path));
  const rank = ({ file, files = {} }: SpecInput): number =>
    (texts.has(`${stemOf(file)}.cfg`) ? texts.size : 0) + Object.keys(files).filter(isModule).length;
  const [main] = [...modelsOfFolder(texts).values()].sort((one, other) => rank(other) - rank(one));
  if (main === undefined) throw new Error("A configuration needs its module: choose the .tla file together with it.");
  return { ...main, files: { ...main.files, ...Object.fromEntries(configs) } };
}

/**
 * Returns each module with the modules that it needs and its configurations, from its own folder. A configuration
 * belongs to the module of its name. If there is none, it belongs to the modules whose names are a part of its name.
 */
export function modelsOfFolder(texts: Texts): ReadonlyMap<string, SpecInput> {
  const used = new Map([...texts].map(([path, text]) => [path, isModule(path) ? modulesIn(path, text, texts) : []]));
  const configs = [...texts.keys()].filter(isConfig);
  const modelOf = (path: string): SpecInput => {
    const needed = new Set([path]);
    for (const each of needed) for (const other of used.get(each) ?? []) needed.add(other);
    const isOwn = (config: string): boolean =>
      texts.has(`${stemOf(config)}.tla`)
        ? stemOf(config) === stemOf(path)
        : folderOf(config) === folderOf(path) && nameOf(config).includes(stemOf(nameOf(path)));
    const others = [...configs.filter(isOwn), ...[...needed].slice(1)];
    const files = Object.fromEntries(others.map((other) => [nameOf(other), texts.get(other) ?? ""]));
    return { file: nameOf(path), text: texts.get(path) ?? "", model: undefined, constants: {}, files };
  };
  return new Map([...texts.keys()].filter(isModule).map((path) => [path, modelOf(path)]));
}

/** Returns the paths of the modules whose names occur outside comments. */
function modulesIn(path: string, text: string, texts: Texts): readonly string[] {
  const names = tlaTokens(text, false).filter(({ type }) => type === "variable");
  return names.map(({ start, end }) => `${folderOf(path)}${text.slice(start, end)}.tla`).filter((at) => texts.has(at));
}

const isModule = (path: string): boolean => /\.tla$/i.test(path);
const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);
const nameOf = (path: string): string => path.slice(folderOf(path).length);
const stemOf = (path: string): string => path.replace(/\.\w+$/, "");
