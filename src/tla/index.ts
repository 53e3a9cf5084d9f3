/**
 * TLA+ for the functions of `everystep`. Like that entry point, it uses no files.
 *
 * @example
 * const { model } = compileTla(text, { name: "Clock.tla", config: { name: "Clock.cfg", text: config } });
 * if (model !== undefined) console.log((await check(model)).status);
 */

export { type CompileTlaOptions, compileTla, type TlaCompilation } from "./compile.js";
export { createTlaEvaluator } from "./hosted.js";
/** @internal */
export type { TlcAction } from "./tlc/actions.js";
/** @internal */
export { statusOfRefusal } from "./tlc/status.js";
/** @internal */
export { type GraphVisitor, type TlcState, type TlcTrace, TlcView } from "./tlc/view.js";
