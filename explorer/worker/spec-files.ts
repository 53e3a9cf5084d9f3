import { fetchTexts, type Texts } from "../../src/syntax/spec-graph.js";
import type { SpecInput } from "../types.js";

/* The bundled specs are files of the site, under their paths in the repository. */

const BUNDLED = /^(specs|examples|docs\/teaching\/labs)(\/\w+)*\/[\w-]+\.steps$/;
const texts = new Map<string, string | undefined>();

/** Returns the text of a bundled spec; undefined if there is none. */
export async function bundledText(path: string): Promise<string | undefined> {
  if (!BUNDLED.test(path)) return undefined;
  if (!texts.has(path)) {
    const response = await fetchBundled(path).catch(() => undefined);
    texts.set(path, response?.ok ? await response.text() : undefined);
  }
  return texts.get(path);
}

/** The scripts are in a folder of the site. A page in one file has no address for others, so this fails there. */
async function fetchBundled(path: string): Promise<Response> {
  return fetch(new URL(path, new URL(/* @vite-ignore */ "..", import.meta.url)));
}

/** Fetches the files that a spec imports or refines. Returns a function that reads them. */
export async function readerFor(spec: SpecInput): Promise<(path: string) => string> {
  const files = await otherTexts(spec);
  return (path) => {
    const found = files[path];
    if (typeof found !== "string") throw new Error("there is no such file");
    return found;
  };
}

/** Returns the texts of the files that a spec or its lab needs, by path. */
export async function otherTexts({ file, text, lab, files }: SpecInput): Promise<Texts> {
  return files ?? fetchTexts({ name: file, text: `${text}\n${lab ?? ""}` }, bundledText);
}
