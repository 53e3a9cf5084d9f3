import { spawnSync } from "node:child_process";
import { setFlagsFromString } from "node:v8";
import { loadZ3 } from "../../../src/node/z3.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import type { Solver } from "../../../src/tools/prove/solver/session.js";

/** No test may depend on the speed of the machine, so these limits are far beyond the need of any. */
export const AMPLE_SECONDS = 3600;
export const ample = (): Deadline => new Deadline(AMPLE_SECONDS);

/** Returns Z3, which is loaded once for each test file. */
export async function testSolver(): Promise<Solver> {
  setFlagsFromString("--wasm-tiering-budget=100000000"); // as in src/cli/supervisor/optimiser.ts
  const solver = await loadZ3();
  if (!solver) throw new Error("these tests need the package z3-solver");
  return solver;
}

/** For `skipIf`. In CI it is false, so that a missing command `z3` fails the tests. */
export const lacksZ3 = !process.env.CI && spawnSync("z3", ["--version"]).status !== 0;
