import { posix } from "node:path";
import { isBundled, isFile } from "./repository.js";

/* Maps paths of the repository to addresses, which start at the folder of the manual. */

export const FRONT_PAGE = "docs/README.md";
export const ERRORS = "docs/errors/README.md";
export const EXPLORER = "../explorer.html";

/** Returns the code of an error, if this is its file. All errors share one page. */
export function errorCodeOf(path: string): string | undefined {
  return /^docs\/errors\/([EW]\d+)\.md$/.exec(path)?.[1];
}

export function addressOf(path: string): string {
  if (errorCodeOf(path) !== undefined) return addressOf(ERRORS);
  const name = path.startsWith("docs/") ? path.slice("docs/".length) : `project/${path}`;
  if (name.endsWith(".md")) return name.replace(/README\.md$/, "index.md").replace(/\.md$/, ".html");
  // A browser would download source code under its own name.
  return /\.(svg|png|webp|json)$/.test(name) ? name : `${name}.txt`;
}

/** Returns an address as the page of the file `from` has to write it. */
export function relativeTo(from: string, address: string): string {
  const folders = addressOf(from).split("/").slice(0, -1);
  return "../".repeat(folders.length) + address;
}

export interface Target {
  readonly href: string;
  /** The file that the manual needs for this link. */
  readonly path?: string;
  readonly isSpec?: boolean;
}

/** Translates a link in the file `from`. A link to a missing file stays as it is. */
export function targetOf(from: string, link: string): Target {
  if (/^([a-z]+:|#)/.test(link)) return { href: link };
  const [name = "", fragment] = link.split("#");
  const named = posix.join(posix.dirname(from), decodeURI(name));
  if (isBundled(named)) {
    const query = /^(model=|run=|(proof|scene|play|graph|diagram)(&|$))/.test(fragment ?? "") ? `?${fragment}` : "";
    return { href: relativeTo(from, `${EXPLORER}#${named}${query}`), isSpec: true };
  }
  const index = /^(specs|examples)[\w/]*$/.test(named) ? "specs/README.md" : posix.join(named, "README.md");
  const path = [named, index].find(isFile);
  if (path === undefined) return { href: link };
  const anchor = errorCodeOf(path) ?? fragment;
  return { href: relativeTo(from, addressOf(path)) + (anchor ? `#${anchor}` : ""), path };
}
