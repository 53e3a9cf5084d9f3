import type { EngineFactory } from "./engine/engine.js";
import type { Language } from "./engine/language.js";
import type { Outline } from "./engine/outline.js";
import { steps } from "./steps/language.js";
import type { Model } from "./steps/model.js";

export type {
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
} from "./tla/index.js";

/** Returns the language of a model. */
export function languageOf(model: Outline): Language {
  return model.language ?? steps;
}

/** Returns the way to make the engine that replays and explains. With `reference`, it uses no compiled code. */
export function engineFactoryOf(model: Outline, chosen?: "reference" | "generated"): EngineFactory<unknown> {
  const { engine, replayEngine = engine } = languageOf(model);
  return chosen === "reference" ? engine : replayEngine;
}

export function isStepsModel(model: Outline): model is Model {
  return model.language === undefined;
}

/** Loads the code of TLA+. No other file outside tla/ imports it, so a check of a `.steps` file runs without it. */
export function loadTla(): Promise<typeof import("./tla/index.js")> {
  return import("./tla/index.js");
}
