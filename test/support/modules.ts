import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";

/*
 * Tests import src/, and get the modules that the package has: Node then loads them itself. Through Vite, each use of
 * an imported name calls a getter, and the tests take a third longer.
 */

const root = fileURLToPath(new URL("../../", import.meta.url));
const [source, modules] = [join(root, "src"), join(root, ".modules")];

/** Redirects the imports of src/. */
export const builtModules: Plugin = {
  name: "built-modules",
  enforce: "pre",
  resolveId(name, importer) {
    if (importer === undefined || !name.startsWith(".")) return undefined;
    const path = relative(source, resolve(dirname(importer), name));
    // The ids of Vite have `/` on Windows too.
    return path.startsWith("..") ? undefined : join(modules, path).replaceAll(sep, "/");
  },
};
