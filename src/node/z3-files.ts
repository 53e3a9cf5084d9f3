/* The files from which the explorer loads Z3: see explorer/worker/solver.ts. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { attempt } from "./attempt.js";

/**
 * Maps the paths of the files in the site to functions that read them. It is empty if z3-solver is not installed.
 *
 * @param compress may apply gzip to the WebAssembly
 */
export function z3Files(compress = (bytes: Buffer): Buffer => bytes): ReadonlyMap<string, () => Buffer> {
  const main = attempt(() => createRequire(import.meta.url).resolve("z3-solver"));
  if (main === undefined) return new Map();
  const read = (name: string): Buffer => readFileSync(join(dirname(main), name));
  return new Map([
    // The workers are modules, which cannot load a classic script.
    ["z3/z3.js", () => Buffer.from(`${read("z3-built.js")}\nexport default initZ3;\n`)],
    // Some hosts decode a file that ends in .gz.
    ["z3/z3.bin", () => compress(read("z3-built.wasm"))],
    ["z3/LICENSE.txt", () => read("../LICENSE.txt")],
  ]);
}
