import { CallError } from "../base/call-error.js";
import { unlessThrown } from "../base/unless-thrown.js";
import type { Instance } from "../engine/language.js";
import { checkAssumptions } from "./engine/conditions.js";
import { Machine } from "./engine/machine.js";
import { modelOf, type TlaModel } from "./engine/model.js";
import { Refusal } from "./engine/terms.js";
import { loadSpec } from "./modules/index.js";
import { Heap } from "./values/index.js";

export function instanceOf({ spec: { input }, machine: { options }, constants, defaultConfig }: TlaModel): Instance {
  const findModule = (name: string) => input.modules.find(({ module }) => module === name);
  return {
    config: defaultConfig ? undefined : input.config.name,
    addsClaims: input.claims.length > 0,
    given: input.constants,
    // Other constants might need data that was not read.
    free: input.data ? [] : constants,
    evaluate: (given) => {
      const { spec } = loadSpec({ ...input, constants: given, findModule });
      return unlessThrown([Refusal, CallError], () => {
        const machine = spec && new Machine(spec, Heap.create(spec.order), options);
        return machine && checkAssumptions(machine) === undefined ? modelOf(machine).constants : undefined;
      });
    },
  };
}
