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

/** Fetches the files that a spec names, and those that they name. Returns a function that reads them. */
export async function readerFor({ file, text, files }: SpecInput): Promise<(path: string) => string> {
  if (files === undefined) await fetchNamed(file, text);
  return (path) => {
    const found = files === undefined ? texts.get(path) : files[path];
    if (typeof found !== "string") throw new Error("there is no such file");
    return found;
  };
}

async function fetchNamed(file: string, text: string): Promise<void> {
  const named = [...text.matchAll(/"([^"\n]+\.steps)"/g)].map(([, path = ""]) => resolvePath(file, path));
  const fetchOne = async (path: string): Promise<void> => {
    const found = await bundledText(path);
    if (found !== undefined) await fetchNamed(path, found);
  };
  await Promise.all(named.filter((path) => !texts.has(path)).map(fetchOne));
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
