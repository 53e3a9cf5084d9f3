import { STEPS_DOUBTS } from "./steps/doubts.js";
import { stepsWith } from "./steps/language.js";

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
} from "./tla/internal.js";

// The mark lets a bundle drop this. The thread of a search needs only `loadTla`.
export const steps = /* @__PURE__ */ stepsWith(STEPS_DOUBTS);

/** Loads the code of TLA+. Only the prover and search threads import it too, so a check of `.steps` lacks it. */
export function loadTla(): Promise<typeof import("./tla/internal.js")> {
  return import("./tla/internal.js");
}
