export { Branches, TooManyBranches } from "./branches.js";
export { DisabledActions } from "./disabled.js";
export { Memo } from "./memo.js";
export { Keys, NATIVE_OPERATIONS, NO_CHANGE, noPatch, Operation, type Patch, Patches } from "./patches.js";
export { type Probe, ProbeKind } from "./probes.js";
export { Selection } from "./selection.js";
export type { SharedGuards } from "./shared-guards.js";
export { Site, ValueSite } from "./site.js";
