import { resolvePath } from "../../src/core/base/sources/paths.js";
import type { Read } from "../../src/core/base/sources/read-log.js";
import { fetchTexts, type Texts } from "../../src/core/language/syntax/spec-graph.js";
import { isTla } from "../spec-texts.js";
import type { SpecInput } from "../types.js";

/* The bundled specs are files of the site, under their paths in the repository. */

const BUNDLED = /^(specs|examples|docs\/teaching\/labs)(\/\w+)*\/[\w-]+\.(steps|tla)$/;
const texts = new Map<string, string | undefined>();

/** Returns the text of a bundled spec; undefined if there is none. */
export async function bundledText(path: string): Promise<string | undefined> {
  // The compiler has `sync.steps` and `atomics.steps`, and some servers answer a missing file with a page.
  if (!BUNDLED.test(path) || /\/(sync|atomics)\.steps$/.test(path)) return undefined;
  if (!texts.has(path)) {
    const response = await fetchBundled(path).catch(() => undefined);
    texts.set(path, response?.ok ? await response.text() : undefined);
  }
  return texts.get(path);
}

/** True if the spec, its other files and its constants are those of the site. */
export async function isAsBundled({ file, text, files, constants }: SpecInput): Promise<boolean> {
  if (Object.keys(constants).length > 0) return false;
  for (const [path, own] of Object.entries({ ...files, [file]: text }))
    if ((await bundledText(path)) !== own) return false;
  return true;
}

/** The scripts are in a folder of the site. A page in one file has no address for others, so this fails there. */
async function fetchBundled(path: string): Promise<Response> {
  return fetch(new URL(path, new URL(/* @vite-ignore */ "..", import.meta.url)));
}

/** Fetches the files that a spec imports or refines. The result takes their names. */
export async function filesOf(spec: SpecInput) {
  const [files, same] = [await otherTexts(spec), new Map(Object.entries(spec.sameFiles ?? {}))];
  const identify = (name: string): string => same.get(name) ?? name;
  const read = (name: string): string => {
    const found = files[name] ?? files[identify(name)];
    if (typeof found !== "string") throw new Error("there is no such file");
    return found;
  };
  return { read, identify };
}

/** `filesOf` for the compiler, which has paths from the folder of the spec. */
export async function readerFor(spec: SpecInput): Promise<Read> {
  const { read, identify } = await filesOf(spec);
  const nameOf = (path: string): string => resolvePath(spec.file, path);
  return Object.assign((path: string) => read(nameOf(path)), { identify: (path: string) => identify(nameOf(path)) });
}

/** Returns the texts of the files that a spec or its lab needs, by path. */
export async function otherTexts({ file, text, lab, files }: SpecInput): Promise<Texts> {
  return files ?? (isTla({ file }) ? {} : fetchTexts({ name: file, text: `${text}\n${lab ?? ""}` }, bundledText));
}
