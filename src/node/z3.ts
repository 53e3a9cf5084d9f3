/* Loads Z3 from the optional package z3-solver. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Solver } from "../tools/prove/solver/session.js";
import { instantiate, solverOf, type Z3Instance } from "../tools/prove/solver/z3-instance.js";
import { attempt } from "./attempt.js";

async function load(): Promise<Solver | undefined> {
  const require = createRequire(import.meta.url);
  if (attempt(() => require.resolve("z3-solver")) === undefined) return undefined;
  const { init } = require("z3-solver") as { init(options: object): Promise<{ readonly em: Z3Instance }> };
  const module = await WebAssembly.compile(readFileSync(require.resolve("z3-solver/build/z3-built.wasm")));
  const z3 = await instantiate(init, module);
  return solverOf(z3.em);
}

let loaded: Promise<Solver | undefined> | undefined;

/** Returns the solver of this thread, or undefined if the package is not installed. */
export function loadZ3(): Promise<Solver | undefined> {
  loaded ??= load();
  return loaded;
}
