import { STEPS_DOUBTS } from "./doubts/of-steps.js";
import type { EngineFactory } from "./engine/engine.js";
import type { Language } from "./engine/language.js";
import type { Outline } from "./engine/outline.js";
import { stepsWith } from "./steps/language.js";
import type { Model } from "./steps/model.js";

export type {
  Additions,
  CompileTlaOptions,
  GraphVisitor,
  PlusCalOptions,
  Rewritten,
  TlaCompilation,
  TlaOriginal,
  TlaService,
  TlaWorkspace,
  TlcAction,
  TlcState,
  TlcTrace,
  TlcView,
  Violation,
} from "./languages/tla/internal.js";

// The mark lets a bundle drop this. The thread of a search needs only `loadTla`.
export const steps = /* @__PURE__ */ stepsWith(STEPS_DOUBTS);

/** Returns the language of a model. */
export function languageOf(model: Outline): Language {
  return model.language ?? steps;
}

/** Returns the way to make the engine that replays and explains. With `reference`, it uses no compiled code. */
export function engineFactoryOf(model: Outline, chosen?: "reference" | "generated"): EngineFactory<unknown> {
  const { engine, compiling } = languageOf(model);
  return chosen === "reference" ? engine : (compiling?.replayEngine ?? engine);
}

export function isStepsModel(model: Outline): model is Model {
  return model.language === undefined;
}

/** Loads the code of TLA+. Only the prover and search threads import it too, so a check of `.steps` lacks it. */
export function loadTla(): Promise<typeof import("./languages/tla/internal.js")> {
  return import("./languages/tla/internal.js");
}
