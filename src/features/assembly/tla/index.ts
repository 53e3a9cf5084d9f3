/**
 * TLA+ for the functions of `everystep`. Like that entry point, it uses no files.
 *
 * @example
 * const { model } = compileTla(text, { name: "Clock.tla", config: { name: "Clock.cfg", text: config } });
 * if (model !== undefined) console.log((await check(model)).status);
 */

export type { CompileTlaOptions, TlaCompilation } from "../../../tla/compile.js";
export type { DataHost } from "../../../tla/core.js";
export type { PlusCalOptions } from "../../../tla/pluscal/options.js";
export { type Rewritten, rewriteModule } from "../../../tla/pluscal/rewrite.js";
export { compileTla } from "./language.js";
