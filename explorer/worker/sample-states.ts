import type { StepperState } from "everystep";
import { sampleStates as sample } from "../../src/explore/sample-states.js";
import type { SpecInput } from "../types.js";
import { modelOf } from "./compile.js";

/** A step that the user takes meanwhile waits for the sample. */
const MAX_SAMPLING_MS = 400;

/** Returns states from which the page learns the rows and columns of its tables. */
export async function sampleStates(spec: SpecInput): Promise<readonly StepperState[]> {
  const model = await modelOf(spec);
  const end = performance.now() + MAX_SAMPLING_MS;
  return sample(model, () => performance.now() > end);
}
