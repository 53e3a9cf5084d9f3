/**
 * TLA+ for the functions of `everystep`. Like that entry point, it uses no files.
 *
 * @example
 * const { model } = compileTla(text, { name: "Clock.tla", config: { name: "Clock.cfg", text: config } });
 * if (model !== undefined) console.log((await check(model)).status);
 */

export type { CompileTlaOptions, TlaCompilation } from "../../tla/compile.js";
export type { DataHost, SpecData, WriteMode } from "../../tla/core.js";
/** Internal to the command. It can change in any release. */
export { defaultConfig } from "../../tla/default-config.js";
/** Internal to the command and the explorer. It can change in any release. */
export { readVariables } from "../../tla/engine/read-variables.js";
/** Internal to `everystep mutate`. It can change in any release. */
export { mutantsOfTla, type TlaOriginal } from "../../tla/mutate/mutants.js";
/** Internal to `everystep mutate`. It can change in any release. */
export { transitionsOfTla } from "../../tla/mutate/transitions.js";
export type { PlusCalOptions } from "../../tla/pluscal/options.js";
export { type Rewritten, rewriteModule } from "../../tla/pluscal/rewrite.js";
/** Internal to `everystep lsp`. It can change in any release. */
export type { TlaWorkspace } from "../../tla/service/files.js";
/** Internal to `everystep lsp`. It can change in any release. */
export { TlaService } from "../../tla/service/service.js";
/** Internal to `everystep test`. It can change in any release. */
export { parseConfig } from "../../tla/syntax/config.js";
/** Internal to `everystep tlc`. It can change in any release. */
export { analyseModule } from "../../tla/tlc/analyse.js";
/** Internal to `everystep mutate`. It can change in any release. */
export { compileMutant } from "./compile-mutant.js";
export { createTlaEvaluator } from "./evaluator.js";
export { compileTla } from "./language.js";
/** Internal to the command and the explorer. It can change in any release. */
export { everyChoicesOf, proposeConfig, withSamples } from "./propose-config.js";

/* These serve `everystep tlc`. Release 0.3.0 exported them, so they stay. */

/** @deprecated Internal to `everystep tlc`. */
export type { TlcAction } from "../../tla/engine/tlc-actions.js";
/** @deprecated Internal to `everystep tlc`. Use the codes of the diagnostics. */
export { statusOfRefusal } from "../../tla/tlc/status.js";
/** @deprecated Internal to `everystep tlc`. Use `createStepper` and `stateGraph` of `everystep`. */
export { type GraphVisitor, type TlcState, type TlcTrace, TlcView } from "../../tla/tlc/view.js";
