// Turns V8's block coverage into the places of src/ that ran. A place is the start of a word, as "line:column".
//
// Tests run a source both as a module and in the bundle with small thresholds. Places are the same for both, whereas the
// ranges of V8 are not.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { decode } from "@jridgewell/sourcemap-codec";
import { root } from "./stages.mjs";

/** Bundlers rewrite these lines and words, and they run whenever a module loads. */
const DECLARATION = /^(import|export|function|class|async function) /;
const KEYWORD = /^(const|let|var|else|undefined)\b/;

const scripts = new Map();

/** Returns the places of a file of src/. */
export function placesOf(source) {
  const module = join(root, source.replace(/^src(.*)\.ts$/, ".modules$1.js"));
  return new Set(wordsOf(module).map(({ place }) => place));
}

/** Returns the words of a script that ran, each with its source and place. */
export function executedWords({ url, functions }) {
  const words = wordsOf(fileURLToPath(url));
  const hasRun = new Uint8Array((words.at(-1)?.offset ?? 0) + 1);
  // V8 lists a range before those inside it.
  for (const { ranges } of functions)
    for (const { count, startOffset, endOffset } of ranges) hasRun.fill(Math.min(count, 1), startOffset, endOffset);
  return words.filter(({ offset }) => hasRun[offset] === 1);
}

function wordsOf(script) {
  if (!scripts.has(script)) scripts.set(script, existsSync(`${script}.map`) ? readWords(script) : []);
  return scripts.get(script);
}

function readWords(script) {
  const map = JSON.parse(readFileSync(`${script}.map`, "utf8"));
  const sources = map.sources.map((path) => relative(root, resolve(dirname(script), path)).replaceAll(sep, "/"));
  const lines = readFileSync(script, "utf8").split("\n");
  const words = [];
  let start = 0;
  for (const [at, segments] of decode(map.mappings).entries()) {
    const text = lines[at] ?? "";
    for (const [column, source, line, sourceColumn] of DECLARATION.test(text) ? [] : segments) {
      const word = text.slice(column, column + 10);
      if (source !== undefined && /^[\w"`]/.test(word) && !KEYWORD.test(word))
        words.push({ offset: start + column, source: sources[source], place: `${line + 1}:${sourceColumn}` });
    }
    start += text.length + 1;
  }
  return words;
}
