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

/** The code of the only `CallError` that ends the command with status 3, as other limits do. */
export const DATA_EXCEEDS_MEMORY = "E1444";

export function exceedsMemory(error: unknown): boolean {
  return error instanceof CallError && error.diagnostic.code === DATA_EXCEEDS_MEMORY;
}
