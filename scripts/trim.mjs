// Removes from the built package what its users do not need. test/project/package.gate.test.ts limits its size.
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { minifySync, parseSync, Visitor } from "rolldown/utils";

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

/** The library starts the threads by their URLs. site.mjs and bench/conformance.mjs import the others. */
const OTHER_ENTRIES = [
  "node/search-thread.js",
  "node/hunt/thread.js",
  "node/proof-thread.js",
  "node/z3-files.js",
  "node/conformance/itf-paths.js",
];
/** Stands for the `#` of private names, which the minifier would shorten even in methods. */
const HASH = "$hash$";

const entries = Object.values(manifest.exports).filter((entry) => entry.types !== undefined);

/**
 * Returns the names and texts of the modules that an export reaches. Removes most blanks, and their comments, because
 * editors show those of the declarations. Names and lines stay, for debuggers and for uncaught errors.
 */
export function trimmedModules(folder) {
  const names = [...entries.map((entry) => relative("dist", entry.default)), ...OTHER_ENTRIES];
  return reachableFrom(names, folder).map(([name, text]) => [name, withoutBlanks(name, withoutComments(name, text))]);
}

/** Returns the names and texts of the declarations that an export reaches. */
export function neededDeclarations(folder) {
  const names = entries.map((entry) => relative("dist", entry.types));
  return reachableFrom(names, folder);
}

/** Removes white space and shortens variables. Functions, classes and methods keep their names for stack traces. */
export function minify(script) {
  return reprint("script.cjs", script, { mangle: { toplevel: true, keepNames: true } });
}

function withoutComments(name, module) {
  const printed = reprint(name, module, { module: true, mangle: false, codegen: { removeWhitespace: false } });
  // Only the printer indents with tabs: the source has none, so no literal does.
  return printed.replace(/^\t+/gm, "");
}

/** Removes the blanks beside signs, outside literals. None of these signs forms a token with its neighbour. */
function withoutBlanks(name, module) {
  const literals = [];
  const keep = (node) => literals.push(node);
  new Visitor({ Literal: keep, TemplateElement: keep }).visit(parseSync(name, module).program);
  const tighten = (code) => code.replace(/ (?=[:{}(=?|&])|(?<=[,:;{})=?|&]|=>) /g, "");
  let [result, from] = ["", 0];
  for (const { start, end } of literals.sort((one, other) => one.start - other.start)) {
    result += tighten(module.slice(from, start)) + module.slice(start, end);
    from = end;
  }
  return result + tighten(module.slice(from));
}

/** Prints a script anew. It rewrites no expression, so the package runs the code that the unit tests run. */
function reprint(name, script, options) {
  if (script.includes(HASH)) throw new Error(`a script must not contain ${HASH}`);
  const masked = script.replace(/#(?=[a-z])/g, () => HASH);
  const { code, errors } = minifySync(name, masked, { compress: false, ...options });
  if (errors.length > 0) throw new Error(`${name}: ${errors[0].message}`);
  return code.replaceAll(HASH, "#");
}

/** Returns these files and all that they import, with their texts. Declarations import declarations. */
function reachableFrom(names, folder) {
  const reached = new Set(names);
  const files = [];
  for (const path of reached) {
    const ending = path.endsWith(".d.ts") ? ".d.ts" : ".js";
    const text = readFileSync(join(folder, path), "utf8");
    files.push([path, text]);
    for (const [, name] of text.matchAll(/\b(?:from |import[ (])["'](\.[^"']*)\.js["']/g))
      reached.add(join(path, "..", name + ending));
  }
  return files;
}
