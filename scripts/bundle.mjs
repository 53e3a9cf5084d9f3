// Bundles the command with the engine and the packages that it needs, and the scripts of its other threads. Finding and
// reading some four hundred modules takes half of the time of `everystep check` on a small spec. The library (dist/index.js
// and what it imports) stays as it is.
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { rolldown } from "rolldown";

/** What a package tries to load and does without. */
const external = ["msgpackr-extract"];

/** Replaces the modules in the folder `cli` of a built package by bundles of them and all that they import. */
export async function bundleCommand(cli, workshop) {
  const output = join(workshop, "cli");
  mkdirSync(output);
  const modules = [
    ...(await bundle(
      [join(cli, "main.js"), join(cli, "command-thread.js")],
      { dir: output, chunkFileNames: "[name].js" },
      workshop,
    )),
    ...(await bundle(join(cli, "../node/search-thread.js"), { dir: output, codeSplitting: false }, workshop)),
    // One script of CommonJS, for which src/cli/bytecode-cache.ts keeps bytecode.
    ...(await bundle(
      join(cli, "command.js"),
      { file: join(output, "command.cjs"), format: "cjs", codeSplitting: false },
      workshop,
    )),
    ...(await bundle(
      join(cli, "lsp/main.js"),
      { file: join(output, "language-server.cjs"), format: "cjs", codeSplitting: false },
      workshop,
    )),
  ];
  for (const name of readdirSync(output)) {
    const path = join(output, name);
    writeFileSync(path, escaped(readFileSync(path, "utf8")));
  }
  writeFileSync(join(output, "LICENSES.txt"), licences(modules));
  rmSync(cli, { recursive: true });
  renameSync(output, cli);
}

/**
 * A script in ASCII: V8 keeps that in half of the memory, and gets it without decoding it. What is beyond stands in
 * strings, patterns and comments, where the escape means the same.
 */
function escaped(script) {
  if (/String\.raw`[^`]*[^\0-\x7f]|\\[^\0-\x7f]/.test(script))
    throw new Error("an escape would mean something else there");
  return script.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Bundles a module with all that it imports; returns the paths of the modules in the bundle. */
async function bundle(input, output, cwd) {
  const made = await rolldown({ input, cwd, platform: "node", external, onLog: refuse });
  const { output: chunks } = await made.write({ format: "esm", ...output });
  await made.close();
  return chunks.flatMap((chunk) => Object.keys(chunk.modules ?? {}));
}

/** A warning is of something that would go wrong when the command runs. */
function refuse(level, log) {
  if (level === "warn") throw new Error(log.message);
}

/** The licences of the packages that modules are from: they ask to go along with their text. */
export function licences(modules) {
  const folders = modules.flatMap((path) => {
    const [before, after] = path.split(`${sep}node_modules${sep}`);
    if (after === undefined) return [];
    return [join(before, "node_modules", ...after.split(sep, after.startsWith("@") ? 2 : 1))];
  });
  return [...new Set(folders)].sort().map(licence).join("\n");
}

function licence(folder) {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (file === undefined) throw new Error(`${folder} has no licence, so it cannot be bundled`);
  const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return `${name} ${version}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
}
