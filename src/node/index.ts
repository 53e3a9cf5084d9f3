/// <reference types="node" preserve="true" />

/**
 * Everystep for Node: files, threads, spilling and checkpoints, as the command has them.
 *
 * @example
 * const { result, report } = await checkFile("bakery.steps", { workers: 2 });
 */

export type { ClaimProof, ListedProof as ProofResult } from "../tools/prove/result.js";
export {
  type CheckedFile,
  type CheckFileOptions,
  type CompileFileOptions,
  checkFile,
  compileFile,
  SpecError,
} from "./check-file.js";
export { CallError } from "./errors.js";
export {
  type ProvedFile,
  type ProveFileOptions,
  proveFile,
} from "./prove-file.js";
export { loadRun, type Run, saveRun } from "./saved-run.js";
export { NodeThreads } from "./search-threads.js";
export { SpillFiles } from "./spill-files.js";
