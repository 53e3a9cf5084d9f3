import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";
import { resolvePath } from "../src/core/base/sources/paths.js";
import { otherFiles } from "../src/core/language/syntax/spec-graph.js";
import { ALGORITHMS, algorithmOf } from "./algorithms.js";
import type { MenuGroup, MenuItem } from "./menu.js";

/*
 * Makes the module `virtual:menu`, a list of all specs of the repository, and puts the specs beside the page. The line
 * of each is the first sentence of its own comment.
 */

const groups = [
  { title: "The guide", folder: "examples" },
  { title: "TLA+ and PlusCal", folder: "examples/tla", ending: ".tla" },
  { title: "Exercises", folder: "docs/teaching/labs" },
  { title: "More algorithms", folder: "specs" },
  { title: "Algorithms with traitors", folder: "specs/byzantine" },
  { title: "Algorithms with time", folder: "specs/time" },
  { title: "Algorithms without bounds", folder: "specs/proofs" },
  { title: "Algorithms with one fault", folder: "specs/broken" },
  { title: "Bugs of real systems", folder: "specs/bugs" },
  { title: "Recipes", folder: "specs/recipes" },
  { title: "Algorithms that TLC checks too", folder: "specs/conformance" },
];

const ARC = "docs/algorithms/arc.md";
const id = "virtual:menu";
const root = new URL("..", import.meta.url);
const textOf = (path: string): string => readFileSync(new URL(path, root), "utf8").replaceAll("\r\n", "\n");

export function menuPlugin(): Plugin {
  return {
    name: "menu",
    resolveId: (source) => (source === id ? `\0${id}` : undefined),
    load(module) {
      if (module !== `\0${id}`) return undefined;
      return `export default ${JSON.stringify(listGroups())}`;
    },
    generateBundle() {
      const listed = groups.flatMap(({ folder, ending }) => pathsIn(folder, ending));
      for (const path of new Set([...listed, ...listed.flatMap(neededBy)]))
        this.emitFile({ type: "asset", fileName: path, source: textOf(path) });
    },
  };
}

function listGroups(): readonly MenuGroup[] {
  const main = ALGORITHMS.map(({ spec }) => spec);
  const named = new Set(textOf(ARC).match(/(?<=\.\.\/)examples\/\w+\.steps/g));
  const topics = [...named].filter((path) => !main.includes(path));
  const pages = pagesOfExamples();
  const itemOf = (path: string): MenuItem => ({
    path,
    line: lineOf(path),
    page: algorithmOf(path)?.page ?? pages.get(path),
  });
  return [
    { title: "Four algorithms", items: main.map(itemOf) },
    { title: "From the generals to gossip", items: topics.map(itemOf) },
    ...groups.map(({ title, folder, ending }) => ({
      title,
      items: pathsIn(folder, ending)
        .filter((path) => !main.includes(path) && !topics.includes(path))
        .map(itemOf),
    })),
  ];
}

/** Maps each example to the first page that names it, of the tutorial and `ARC`. */
function pagesOfExamples(): ReadonlyMap<string, string | undefined> {
  const chapters = pathsIn("docs/tutorial", ".md").filter((page) => !page.endsWith("README.md"));
  const pageOf = (path: string) => [...chapters, ARC].find((page) => textOf(page).includes(path));
  return new Map(pathsIn("examples").map((path) => [path, pageOf(path)?.replace(/^docs(.*)md$/, "manual$1html")]));
}

/** Sorts without the ending, so that a spec precedes its variants. */
function pathsIn(folder: string, ending = ".steps"): string[] {
  const names = readdirSync(fileURLToPath(new URL(folder, root))).filter((name) => name.endsWith(ending));
  const stems = names.map((name) => name.slice(0, -ending.length));
  return stems.sort(new Intl.Collator("en", { numeric: true }).compare).map((stem) => `${folder}/${stem}${ending}`);
}

/** Returns the files that a spec imports or refines. They can be in a folder that the menu does not list. */
function neededBy(name: string): string[] {
  const files = otherFiles({ name, text: textOf(name) }, { read: (path) => textOf(resolvePath(name, path)) });
  return files.flatMap((file) => (file.text === undefined ? [] : file.name));
}

function lineOf(path: string): string {
  if (path.endsWith(".tla")) return /^\\\* (.*)/.exec(textOf(path))?.[1] ?? "";
  const comment = /^(?:\/\/\/.*\n)*/.exec(textOf(path))?.[0] ?? "";
  return firstSentence(
    comment
      .replace(/^\/\/\/ ?/gm, "")
      .replace(/\s+/g, " ")
      .trim(),
  );
}

/** Leaves out the paper that a sentence names after a colon. A full stop after one letter belongs to a name. */
function firstSentence(text: string): string {
  const sentence = /^.*?[^\s.]{2}(?<! al)[.?!](?=\s|$)/.exec(text)?.[0] ?? text;
  return /^(.{3,}?): (?:[A-Z]\. )+[A-Z]/.exec(sentence)?.[1] ?? sentence;
}
