import { posix } from "node:path";
import { addressOf, FRONT_PAGE } from "./addresses.js";
import { read } from "./repository.js";

const TUTORIAL = "docs/tutorial/README.md";

interface Entry {
  readonly title: string;
  readonly address: string;
  readonly children: Entry[];
}

export interface Part {
  readonly title: string;
  readonly entries: Entry[];
}

/** Reads the table of contents on the front page: headings with lists of links, which have at most two levels. */
export function readContents(): Part[] {
  const [, ...parts] = read(FRONT_PAGE).split(/^## /m);
  return parts.map((text) => {
    const entries: Entry[] = [];
    for (const [, indent, title = "", link = ""] of text.matchAll(/^( *)- \[(.+?)\]\((.+?)\)/gm)) {
      const list = indent ? entries.at(-1)?.children : entries;
      const path = posix.join("docs", link);
      list?.push({ title, address: addressOf(path), children: path === TUTORIAL ? readChapters() : [] });
    }
    return { title: text.slice(0, text.indexOf("\n")), entries };
  });
}

function readChapters(): Entry[] {
  return [...read(TUTORIAL).matchAll(/^\d+\. \[(.+?)\]\((.+?)\)/gm)].map(([, title = "", link = ""]) => ({
    title,
    address: addressOf(posix.join(TUTORIAL, "..", link)),
    children: [],
  }));
}

/** Returns the part of a page, and its neighbours in the order of reading. */
export function placeOf(address: string, parts: readonly Part[]) {
  const order = parts.flatMap(({ title: part, entries }) =>
    entries.flatMap((entry) => [entry, ...entry.children]).map((entry) => ({ ...entry, part })),
  );
  const at = order.findIndex((entry) => entry.address === address);
  if (at >= 0) return { part: order[at]?.part, previous: order[at - 1], next: order[at + 1] };
  return address === addressOf(FRONT_PAGE) ? { next: order[0] } : {};
}
