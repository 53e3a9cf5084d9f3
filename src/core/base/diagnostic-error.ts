import type { Diagnostic } from "./diagnostic.js";

/** Carries a diagnostic to the stage that catches its subclass. */
export abstract class DiagnosticError extends Error {
  constructor(readonly diagnostic: Diagnostic) {
    super(diagnostic.message);
  }
}
