// Bundles the command with the engine and the packages that it needs, and the scripts of its other threads. Finding and
// reading some four hundred modules takes half of the time of `everystep check` on a small spec. The library (dist/index.js
// and what it imports) stays as it is.
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { licences } from "./licences.mjs";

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
