import { type Diagnostic, error } from "../../../diagnostic.js";
import type { Algorithm } from "../ast.js";

interface Found {
  readonly algorithm: Algorithm | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** Finds the PlusCal algorithm of a module, and checks that it has a translation. */
export function findAlgorithm(text: string, start: number): Found {
  const match = /--(?:algorithm|fair\s+algorithm)\b/.exec(text);
  if (match === null) return { algorithm: undefined, diagnostics: [] };
  const span = { start: start + match.index, end: start + match.index + match[0].length };
  const hint = "translate it first, with `java -cp tla2tools.jar pcal.trans FILE` or in your editor";
  const untranslated = /BEGIN TRANSLATION/.test(text)
    ? undefined
    : error("E0855", span, "this PlusCal algorithm has no translation to TLA+", { hint });
  return { algorithm: { span, untranslated }, diagnostics: [] };
}
