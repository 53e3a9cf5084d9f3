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

/** Fetches the files that a spec refines. Returns a function that reads them. */
export async function readerFor(spec: SpecInput): Promise<(path: string) => string> {
  const files = await refinedTexts(spec);
  return (path) => {
    const found = files[path];
    if (typeof found !== "string") throw new Error("there is no such file");
    return found;
  };
}

/** Returns the texts of the files that a spec names, and of those that they name, by path. */
export async function refinedTexts({ file, text, lab, files }: SpecInput): Promise<Readonly<Record<string, string>>> {
  if (files !== undefined) return files;
  const found = new Map([[file, `${text}\n${lab ?? ""}`]]);
  for (const [path, each] of found) {
    for (const named of namedIn(path, each)) {
      const other = found.has(named) ? undefined : await bundledText(named);
      if (other !== undefined) found.set(named, other);
    }
  }
  return Object.fromEntries([...found].slice(1));
}

function namedIn(file: string, text: string): readonly string[] {
  return [...text.matchAll(/"([^"\n]+\.steps)"/g)].map(([, path = ""]) => resolvePath(file, path));
}

/** Returns the path of a file that another one names. */
export function resolvePath(file: string, path: string): string {
  const parts = file.split("/").slice(0, -1);
  for (const part of path.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== ".") parts.push(part);
  }
  return parts.join("/");
}
