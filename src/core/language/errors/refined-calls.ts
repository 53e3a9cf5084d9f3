import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";

/* A refinement between specs whose processes have calls, or loops with labels. */

/** `use`: `P(i)`. */
export function labelWithoutNamesake(span: Span, abstract: string, use: string, label: string): Diagnostic {
  return error("E0615", span, `there is no mapping for \`${use} at\` of \`${abstract}\`, which lacks \`${label}\``, {
    hint: `map it: \`with { ${use} at = … }\``,
  });
}

export function cellWithoutNamesake(span: Span, abstract: string, name: string): Diagnostic {
  return error("E0615", span, `\`${abstract}\` keeps \`${name}\` during a call or a loop, and this spec does not`, {
    hint: "it maps only to the same name. Use the same call or loop in both specs, or a local in the abstract one",
  });
}
