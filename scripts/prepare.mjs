// Builds the package. Package managers run this when they install a clone or a git URL, and again when they pack it.
// `npx everystep` runs it on every call in a clone.
import { build } from "./run-stages.mjs";
import { STAGES } from "./stages.mjs";

/** A user who edits a spec of the clone must not wait for a build at the next `npx everystep check`. */
const isNpx = process.env.npm_command === "exec";
const isMissing = (name) => STAGES[name].outputs().length === 0;

if (!isNpx || ["command", "validators", "page", "library"].some(isMissing)) await build();
