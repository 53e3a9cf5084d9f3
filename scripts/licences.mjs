// Collects the licences that a bundle has to carry.
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));

/**
 * Returns the licence of Everystep, and those of the packages of these modules. It includes their dependencies, because
 * a module can be a bundle itself: that of dagre contains graphlib.
 */
export function licences(modules) {
  const folders = new Set(modules.flatMap(packageOf));
  for (const folder of folders) for (const dependency of dependenciesOf(folder)) folders.add(dependency);
  return [licence(root), ...[...folders].map(licence).sort()].join("\n");
}

/** Returns the name, the version and the licence of the package in a folder. */
export function licence(folder) {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (file === undefined) throw new Error(`${folder} has no licence, so it cannot be bundled`);
  const { name, version } = manifestOf(folder);
  return `${name} ${version}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}

/** Returns the folder of the package that has this module. Modules of Everystep and of the bundler have none. */
function packageOf(module) {
  if (module.startsWith("\0")) return [];
  const parts = relative(root, module).split(sep);
  const start = parts.lastIndexOf("node_modules") + 1;
  if (start === 0) return [];
  return [realpathSync(join(root, ...parts.slice(0, start + (parts[start].startsWith("@") ? 2 : 1))))];
}

function dependenciesOf(folder) {
  const { resolve } = createRequire(join(folder, "package.json"));
  return Object.keys(manifestOf(folder).dependencies ?? {}).map((name) => {
    const candidates = resolve.paths(name).map((path) => join(path, name));
    return realpathSync(candidates.find((path) => existsSync(path)));
  });
}

function manifestOf(folder) {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
}
