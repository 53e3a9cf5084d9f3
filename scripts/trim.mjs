// Removes from the built package what its users do not need. test/project/package.test.ts limits its size.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { minifySync } from "rolldown/utils";

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

/** The library starts the threads by their URLs. site.mjs and bench/conformance.mjs import the others. */
const OTHER_ENTRIES = ["node/search-thread.js", "node/proof-thread.js", "node/z3-files.js", "conformance/itf-paths.js"];
/** Stands for the `#` of private names, which the minifier would shorten even in methods. */
const HASH = "$hash$";

/**
 * Removes the modules and declarations that no export reaches. Removes the comments of the other modules, because
 * editors show those of the declarations. Names and lines stay, for debuggers and for uncaught errors.
 */
export function trimLibrary(dist) {
  const entries = Object.values(manifest.exports).filter((entry) => entry.types !== undefined);
  const paths = entries.flatMap(Object.values).map((path) => relative("dist", path));
  const needed = reachableFrom([...paths, ...OTHER_ENTRIES].map((path) => join(dist, path)));
  for (const name of readdirSync(dist, { recursive: true })) {
    if (!/\.(js|d\.ts)$/.test(name) || ["cli", "site"].includes(name.split(sep)[0])) continue;
    const path = join(dist, name);
    if (!needed.has(path)) rmSync(path);
    else if (name.endsWith(".js")) writeFileSync(path, withoutComments(name, readFileSync(path, "utf8")));
  }
}

/** Removes white space and shortens variables. Functions, classes and methods keep their names for stack traces. */
export function minify(script) {
  return reprint("script.cjs", script, { mangle: { toplevel: true, keepNames: true } });
}

function withoutComments(name, module) {
  return reprint(name, module, { module: true, mangle: false, codegen: { removeWhitespace: false } });
}

/** Prints a script anew. It rewrites no expression, so the package runs the code that the unit tests run. */
function reprint(name, script, options) {
  if (script.includes(HASH)) throw new Error(`a script must not contain ${HASH}`);
  const masked = script.replace(/#(?=[a-z])/g, () => HASH);
  const { code, errors } = minifySync(name, masked, { compress: false, ...options });
  if (errors.length > 0) throw new Error(`${name}: ${errors[0].message}`);
  return code.replaceAll(HASH, "#");
}

/** Returns these files and all that they import. Declarations import declarations. */
function reachableFrom(paths) {
  const reached = new Set(paths);
  for (const path of reached) {
    const ending = path.endsWith(".d.ts") ? ".d.ts" : ".js";
    for (const [, name] of readFileSync(path, "utf8").matchAll(/\b(?:from |import[ (])["'](\.[^"']*)\.js["']/g))
      reached.add(join(path, "..", name + ending));
  }
  return reached;
}
