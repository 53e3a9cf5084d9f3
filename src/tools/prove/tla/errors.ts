import { type Diagnostic, hintText, suggestionHint } from "../../../core/base/diagnostic.js";
import type { Span } from "../../../core/base/source.js";
import { CANNOT_VARY } from "../../../core/language/errors/proofs.js";

function refusal(code: string, message: string, span?: Span, hint?: string): Diagnostic {
  return { code, severity: "error", message, notes: [], ...(span && { span }), ...(hint && { hint }) };
}

export function cannotTake(what: string, span?: Span, hint?: string): Diagnostic {
  return refusal("E1340", `\`prove\` cannot take ${what}`, span, hint);
}

export function noClaim(): Diagnostic {
  return refusal("E1341", "the model has no invariant to prove", undefined, "name one with `--claim NAME`");
}

export function temporalClaim(name: string, span?: Span): Diagnostic {
  const message = `\`${name}\` is neither an invariant nor of the form \`[][A]_v\``;
  const hint = `${onlyInSteps("liveness")}. For a refinement, claim its \`[][Next]_vars\``;
  return refusal("E1320", message, span, hint);
}

export function deadlockClaim(): Diagnostic {
  return refusal("E1320", "freedom from deadlock cannot be proved for a TLA+ module", undefined, onlyInSteps("it"));
}

function onlyInSteps(what: string): string {
  return `\`prove\` takes ${what} only in a \`.steps\` spec; \`everystep check\` checks it for fixed constants`;
}

export function unknownConstant(name: string, known: readonly string[]): Diagnostic {
  const hint = hintText(suggestionHint(name, known)) ?? "`--every` takes a name that `CONSTANT` declares";
  return refusal(CANNOT_VARY, `the module has no constant \`${name}\``, undefined, hint);
}
