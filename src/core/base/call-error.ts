import type { Diagnostic } from "./diagnostic.js";

/** An error of the user. The command ends with status 2 and this diagnostic, without a stack trace. */
export class CallError extends Error {
  constructor(readonly diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.name = "CallError";
  }
}

export function callError(code: string, message: string, hint?: string): CallError {
  return new CallError({ code, severity: "error", message, notes: [], ...(hint === undefined ? {} : { hint }) });
}

export const FILE_NOT_FOUND = "E0701";

/** The codes of the only errors that end the command with status 3, as other limits do. */
export const DATA_EXCEEDS_MEMORY = "E1444";
export const SPEC_EXCEEDS_MEMORY = "E0709";

export function exceedsMemory(error: unknown): boolean {
  return error instanceof CallError && [DATA_EXCEEDS_MEMORY, SPEC_EXCEEDS_MEMORY].includes(error.diagnostic.code);
}
