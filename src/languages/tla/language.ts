import { SPEC_VARIANTS, TLA_DOUBTS } from "../../doubts/of-tla.js";
import type { EvaluatorFactory } from "../../engine/abi/hosted.js";
import { type CompileTlaOptions, compileWith, type TlaCompilation } from "../../tla/compile.js";
import { evaluatorWith } from "../../tla/hosted.js";
import { tlaWith } from "../../tla/language.js";

/* Joins TLA+ and its doubts, as languages.ts does for `.steps`. */

/** Builds the evaluator of an instance, in any thread. */
export const createTlaEvaluator: EvaluatorFactory = (data, instance) => evaluatorWith(SPEC_VARIANTS, data, instance);

export const tla = tlaWith(TLA_DOUBTS, createTlaEvaluator);

/** Compiles a TLA+ module with its configuration to a model, and checks its assumptions. */
export function compileTla(text: string, options: CompileTlaOptions): TlaCompilation {
  return compileWith(tla, text, options);
}
