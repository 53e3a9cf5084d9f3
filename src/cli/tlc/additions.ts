import { limits } from "../../core/base/limits.js";
import type { Additions } from "../../features/assembly/languages.js";
import { attempt } from "../../node/attempt.js";
import { readBytes } from "../../node/files.js";
import { FlagError, type TlcFlags } from "./flags.js";

/* What the flags add to a model, such as the invariant of `-inv 'x < 3'`, or the counterexample of `-loadTrace`. */

/** @throws FlagError or CallError if the file of `-loadTrace` has no counterexample, or cannot be read */
export function additionsOf(flags: TlcFlags): Additions {
  const { invariants, postconditions, loadedTrace, simulation, depth, workers } = flags;
  const config = simulation && {
    mode: flags.isGenerating ? "generate" : "simulate",
    depth,
    traces: simulation.runs === undefined ? -1 : Math.min(simulation.runs * workers, 2 ** 31 - 1),
  };
  return { invariants, postconditions, config, trace: loadedTrace === undefined ? undefined : readTrace(loadedTrace) };
}

function readTrace(file: string): Additions["trace"] {
  const bytes = readBytes(file, limits.dataSize.value);
  const { state, action } = attempt(() => JSON.parse(bytes.toString()).counterexample) ?? {};
  const isState = (pair: unknown, at: number): boolean =>
    Array.isArray(pair) && pair[0] === at + 1 && pair[1]?.constructor === Object;
  if (!Array.isArray(state) || !state.every(isState) || !Array.isArray(action)) {
    const advice = "If TLC wrote it with `-dumpTrace tlc`, run TLC again with `-dumpTrace json`";
    throw new FlagError(`\`${file}\` is no counterexample in the format of \`-dumpTrace json\`. ${advice}`);
  }
  // Only the step that closes a loop leads to an earlier position, or to its own.
  const loop = action.find((step) => step?.[2]?.[0] <= step?.[0]?.[0])?.[2][0];
  return { file, length: state.length, loop: Number.isInteger(loop) && loop > 0 ? loop : 0 };
}
