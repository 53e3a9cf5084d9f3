import { type CompileTlaOptions, compileWith, type TlaCompilation } from "../../../tla/compile.js";
import { tlaWith } from "../../../tla/language.js";
import { TLA_DOUBTS } from "./doubts.js";
import { createTlaEvaluator } from "./evaluator.js";

/* Joins TLA+ and its doubts, as languages.ts does for `.steps`. */

export const tla = tlaWith(TLA_DOUBTS, createTlaEvaluator);

/** Compiles a TLA+ module with its configuration to a model, and checks its assumptions. */
export function compileTla(text: string, options: CompileTlaOptions): TlaCompilation {
  return compileWith(tla, text, options);
}
