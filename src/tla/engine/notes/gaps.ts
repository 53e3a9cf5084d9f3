import type { ArmSet } from "../../../core/contracts/arms.js";
import { type Gap, gapsOfWarnings } from "../../../core/contracts/remarks/gap.js";
import type { Spec } from "../../core.js";
import { lateAccess } from "../data.js";
import { changedNumbersRead } from "../logs/changed-numbers.js";
import type { TlaModel } from "../model.js";
import { gapOfSampling, listSamplings, type Sampling } from "./samples.js";

const samplings = new WeakMap<Spec, readonly Sampling[]>();

/** See `Engine.gaps`. `everystep tlc` has none, because it keeps the statuses of TLC. */
export function listGaps({ machine, misreadings = [] }: TlaModel, arms: ArmSet): readonly Gap[] {
  const { spec, options, randomCalls } = machine;
  if (options.staysInConstraints) return [];
  // The search may have chosen further data files by its state.
  const numbers = lateAccess(spec) === undefined ? [] : gapsOfWarnings(changedNumbersRead(spec));
  const late = numbers.filter(({ reason }) => !misreadings.some((known) => known.reason === reason));
  const samples = samplings
    .getOrInsertComputed(spec, () => listSamplings(spec))
    .flatMap((each) => gapOfSampling(each, spec, (call) => randomCalls.hasDrawn(call, arms)) ?? []);
  return [...misreadings, ...late, ...samples];
}
