import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";
import { resolvePath } from "../src/base/sources/paths.js";
import { otherFiles } from "../src/steps/syntax/spec-graph.js";
import type { MenuGroup, MenuItem } from "./menu.js";

/*
 * Makes the module `virtual:menu`, a list of all specs of the repository, and puts the specs beside the page. The line
 * of each is the first sentence of its own comment.
 */

const groups = [
  { title: "Tutorial", folder: "examples" },
  { title: "Exercises", folder: "docs/teaching/labs" },
  { title: "Algorithms", folder: "specs" },
  { title: "Algorithms with one fault", folder: "specs/broken" },
  { title: "Bugs of real systems", folder: "specs/bugs" },
  { title: "Algorithms that TLC checks too", folder: "specs/conformance" },
];

const id = "virtual:menu";
const root = new URL("..", import.meta.url);
const textOf = (path: string): string => readFileSync(new URL(path, root), "utf8");

export function menuPlugin(): Plugin {
  return {
    name: "menu",
    resolveId: (source) => (source === id ? `\0${id}` : undefined),
    load(module) {
      if (module !== `\0${id}`) return undefined;
      const menu = groups.map(({ title, folder }): MenuGroup => ({ title, items: itemsIn(folder) }));
      return `export default ${JSON.stringify(menu)}`;
    },
    generateBundle() {
      const listed = groups.flatMap(({ folder }) => pathsIn(folder));
      for (const path of new Set([...listed, ...listed.flatMap(neededBy)]))
        this.emitFile({ type: "asset", fileName: path, source: textOf(path) });
    },
  };
}

function pathsIn(folder: string): string[] {
  const names = readdirSync(fileURLToPath(new URL(folder, root))).filter((name) => name.endsWith(".steps"));
  return names.sort(new Intl.Collator("en", { numeric: true }).compare).map((name) => `${folder}/${name}`);
}

/** Returns the files that a spec imports or refines. They can be in a folder that the menu does not list. */
function neededBy(name: string): string[] {
  const files = otherFiles({ name, text: textOf(name) }, { read: (path) => textOf(resolvePath(name, path)) });
  return files.map((file) => file.name);
}

function itemsIn(folder: string): MenuItem[] {
  return pathsIn(folder).map((path) => {
    const comment = /^(?:\/\/\/.*\n)*/.exec(textOf(path))?.[0] ?? "";
    return {
      path,
      line: firstSentence(
        comment
          .replace(/^\/\/\/ ?/gm, "")
          .replace(/\s+/g, " ")
          .trim(),
      ),
    };
  });
}

/** Leaves out the paper that a sentence names after a colon. A full stop after one letter belongs to a name. */
function firstSentence(text: string): string {
  const sentence = /^.*?[^\s.]{2}(?<! al)[.?!](?=\s|$)/.exec(text)?.[0] ?? text;
  return /^(.{8,}?): (?:[A-Z]\. )+[A-Z]/.exec(sentence)?.[1] ?? sentence;
}
