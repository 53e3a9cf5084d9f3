import { spawnSync } from "node:child_process";
import { copyFileSync, cpSync, existsSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";
import generateParser from "./grammar.js";

/*
 * Tests import src/, and get the modules that the package has: Node then loads them itself. Through Vite, each use of
 * an imported name calls a getter, and the tests take a third longer. The modules are compiled into a folder of their
 * own, because that takes two seconds and building dist/ takes thirty.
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

/** Projects that run together compile only once. */
const COMPILED = "EVERYSTEP_MODULES_COMPILED";

/** Compiles the files that have changed, without checking their types. */
export default function compileModules(): void {
  if (process.env[COMPILED] !== undefined) return;
  generateParser();
  const tsc = [join(root, "node_modules/typescript/bin/tsc"), "-p", "tsconfig.build.json", "--outDir", modules];
  const flags = ["--noCheck", "--declaration", "false", "--sourceMap", "--incremental"];
  const command = [...tsc, ...flags, "--tsBuildInfoFile", join(modules, "state.json")];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: "utf8" });
  if (status !== 0) throw new Error(`src/ does not compile:\n${stdout}${stderr}`);
  cpSync(join(source, "steps/syntax/generated"), join(modules, "steps/syntax/generated"), { recursive: true });
  const validators = "node/validators.cjs";
  if (existsSync(join(source, validators))) copyFileSync(join(source, validators), join(modules, validators));
  process.env[COMPILED] = "yes";
}
