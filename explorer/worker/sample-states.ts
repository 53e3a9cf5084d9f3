import type { StepperState } from "everystep";
import { sampleStates as sample } from "../../src/tools/stepping/sample-states.js";
import type { SpecInput } from "../types.js";
import type { Context } from "./calls.js";
import { modelOf } from "./compile.js";

/** A step that the user takes meanwhile waits about this long. */
const SLICE_MS = 20;

/** Returns states from which the page learns the rows and columns of its tables. If aborted, it returns fewer. */
export async function sampleStates(spec: SpecInput, { signal }: Context): Promise<readonly StepperState[]> {
  const states: StepperState[] = [];
  let start = performance.now();
  for (const state of sample(await modelOf(spec))) {
    states.push(state);
    if (performance.now() - start < SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    if (signal.aborted) break;
    start = performance.now();
  }
  return states;
}
