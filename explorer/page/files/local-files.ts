import { resolvePath } from "../../../src/core/base/sources/paths.js";
import { otherFiles, withShortNames } from "../../../src/core/language/syntax/spec-graph.js";
import { isConfig, isTla, textOf } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import { readDrafts } from "../session/drafts.js";
import { MAX_TEXT } from "../session/link.js";

const TEMPLATE = `spec New

var light: bool = false

action Switch {
  light := not light
}

reachable Lit: light
`;

/** Returns a spec to start from, with a file name that no draft has. */
export function newSpec(): SpecInput {
  const used = new Set(readDrafts().map(({ spec }) => spec.file));
  let file = "new.steps";
  for (let number = 2; used.has(file); number++) file = `new-${number}.steps`;
  return { file, text: TEMPLATE, model: undefined, constants: {} };
}

const MODULE = `---- MODULE New ----
EXTENDS Integers
VARIABLE count

Init == count = 0
Next == count' = (count + 1) % 3
Spec == Init /\\ [][Next]_count

Small == count < 3
====
`;

export function newModule(): SpecInput {
  return { file: "New.tla", text: MODULE, model: undefined, constants: {}, files: {} };
}

/** Reads a spec and its other files. The main file is the one that leads to the most others. */
export async function readFiles(chosen: readonly File[]): Promise<SpecInput | undefined> {
  const texts = await readTexts(chosen);
  const names = [...texts.keys()];
  if (names.length > 0 && names.every((file) => isTla({ file })))
    return (await import("./tla-files.js")).modelOfFiles(texts);
  for (const file of names) if (isTla({ file })) texts.delete(file);
  const count = ([file, text]: readonly [string, string]): number => neededFiles(file, text, texts).length;
  const [main, ...others] = [...texts].sort((one, other) => count(other) - count(one));
  return main && { file: main[0], text: main[1], model: undefined, constants: {}, files: Object.fromEntries(others) };
}

/** Reads the specs in and below a folder, by their paths. Each has the files that it needs, and no others. */
export async function readFolder(chosen: readonly File[]): Promise<ReadonlyMap<string, SpecInput>> {
  const isSpec = ({ webkitRelativePath: path }: File): boolean =>
    /\.(steps|tla|cfg)$/i.test(path) && !/\/(\.|node_modules\/)/.test(path);
  const texts = await readTexts(chosen.filter(isSpec));
  const own = [...texts].filter(([file]) => !isTla({ file }));
  const modules = own.length === texts.size ? [] : (await import("./tla-files.js")).modelsOfFolder(texts);
  const specs = own.map(([path, text]): [string, SpecInput] => {
    const others = neededFiles(path, text, texts);
    return [path, { ...withShortNames(path, others), text, model: undefined, constants: {} }];
  });
  specs.push(...modules);
  if (specs.length === 0) throw new Error("This folder has no file that ends in .steps or .tla.");
  return new Map(specs.sort(([one], [other]) => one.localeCompare(other)));
}

async function readTexts(chosen: readonly File[]): Promise<Map<string, string>> {
  const large = chosen.find(({ size }) => size > MAX_TEXT);
  if (large !== undefined) throw new Error(`${large.name} is too large for a spec.`);
  const read = async (file: File) => [pathOf(file), await file.text()] as const;
  return new Map(await Promise.all(chosen.map(read)));
}

/** Modules and configurations find each other by endings in lower case. */
function pathOf(file: File): string {
  return (file.webkitRelativePath || file.name).replace(/\.(tla|cfg)$/i, (ending) => ending.toLowerCase());
}

function neededFiles(name: string, text: string, texts: ReadonlyMap<string, string>) {
  const read = (path: string): string => {
    const found = texts.get(resolvePath(name, path));
    if (found === undefined) throw new Error("there is no such file");
    return found;
  };
  return otherFiles({ name, text }, { read });
}

/** Saves files of a spec. Default: the main file. */
export function download(spec: SpecInput, files: readonly string[] = [spec.file]): void {
  for (const file of files) {
    // The file name may come from a link, so its extension is not trusted.
    const ending = !isTla(spec) ? "steps" : isConfig(file) ? "cfg" : "tla";
    downloadFile(`${stemOf(file)}.${ending}`, textOf(spec, file));
  }
}

/** Milliseconds that a browser has to start a download. */
const DOWNLOAD_MS = 60_000;

export function downloadFile(name: string, text: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), DOWNLOAD_MS);
}

/** Returns `bakery.steps` for `specs/bakery.steps`. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Returns `bakery` for `specs/bakery.steps`. */
export function stemOf(path: string): string {
  return nameOf(path).replace(/\.(steps|tla|cfg)$/i, "");
}
