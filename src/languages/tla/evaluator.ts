import { SPEC_VARIANTS } from "../../doubts/of-tla.js";
import type { EvaluatorFactory } from "../../engine/abi/hosted.js";
import { evaluatorWith } from "../../tla/hosted.js";

/** Builds the evaluator of an instance, in any thread. A search thread loads nothing else of TLA+. */
export const createTlaEvaluator: EvaluatorFactory = (data, instance) => evaluatorWith(SPEC_VARIANTS, data, instance);
