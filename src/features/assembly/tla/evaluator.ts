import type { EvaluatorFactory, HostedInstance } from "../../../speed/abi/hosted.js";
import { evaluatorWith, specWith } from "../../../tla/hosted.js";
import { answer } from "../../../tla/lower/interned/answers.js";
import { SPEC_VARIANTS } from "./doubts.js";

/** Builds the evaluator of an instance, in any thread. A search thread loads nothing else of TLA+. */
export const createTlaEvaluator: EvaluatorFactory = Object.assign(
  (data: unknown, instance: HostedInstance) => evaluatorWith(SPEC_VARIANTS, data, instance),
  { answer: answer.bind(undefined, (source) => specWith(SPEC_VARIANTS, source)) },
);
