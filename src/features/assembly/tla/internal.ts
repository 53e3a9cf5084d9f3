/* All that the command and the explorer need of TLA+. They get it from `loadTla`. Users get only index.ts. */

export type { CompileTlaOptions, TlaCompilation } from "../../../tla/compile.js";
export type { Additions } from "../../../tla/core.js";
export { defaultConfig } from "../../../tla/default-config.js";
export { readVariables } from "../../../tla/engine/read-variables.js";
export type { TlcAction } from "../../../tla/engine/tlc-actions.js";
export { mutantsOfTla, type TlaOriginal } from "../../../tla/mutate/mutants.js";
export { transitionsOfTla } from "../../../tla/mutate/transitions.js";
export type { PlusCalOptions } from "../../../tla/pluscal/options.js";
export { type Rewritten, rewriteModule } from "../../../tla/pluscal/rewrite.js";
export type { TlaWorkspace } from "../../../tla/service/files.js";
export { TlaService } from "../../../tla/service/service.js";
export { parseConfig } from "../../../tla/syntax/config.js";
export { analyseModule } from "../../../tla/tlc/analyse.js";
export { formatReplay, type Violation } from "../../../tla/tlc/replay.js";
export { statusOfRefusal } from "../../../tla/tlc/status.js";
export { type GraphVisitor, type TlcState, type TlcTrace, TlcView } from "../../../tla/tlc/view.js";
export { compileMutant } from "./compile-mutant.js";
export { createTlaEvaluator } from "./evaluator.js";
export { compileTla } from "./language.js";
export { everyChoicesOf, proposeConfig, withSamples } from "./propose-config.js";
