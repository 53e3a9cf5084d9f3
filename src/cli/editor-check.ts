import { setPriority } from "node:os";

/** The command with which the language server checks a model. `--help` does not list it. */
export const EDITOR_CHECK = "editor-check";

/** Lowers the priority of a check that an editor started. */
export function lowerPriority(): void {
  try {
    setPriority(10);
  } catch {
    // It runs all the same.
  }
}
