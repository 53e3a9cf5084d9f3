/* What `everystep pcal` needs of TLA+. */

export type { PlusCalOptions } from "./pluscal/options.js";
export { type Rewritten, rewriteModule } from "./pluscal/rewrite.js";
