import { type Diagnostic, error } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import { type ActionSymbol, type AnySymbol, declarationNote } from "../names/symbols.js";

/* Wrong uses of `taken`, and the hint that leads to it. */

/** `where`: "an `invariant`". */
export function takenOutside(span: Span, where: string, via: AnySymbol | undefined): Diagnostic {
  const message = `${where} cannot use \`taken\`: only \`step invariant\`, \`property\` and \`fairness … when\` can`;
  return error("E0606", span, message, { notes: declarationNote(via), hint: insteadOfTaken(where) });
}

function insteadOfTaken(where: string): string {
  if (where.includes("invariant")) return "for a claim about each step, write `step invariant`";
  if (where.includes("`reachable`"))
    return "to find such a step, claim that there is none: `step invariant Never: not taken A`";
  return "to remember that an action was taken, let it set a variable, and read that here";
}

export function takenPrimed(span: Span, via: AnySymbol | undefined): Diagnostic {
  return error("E0609", span, "`taken` cannot be inside `'`: it is already about a step", {
    notes: declarationNote(via),
    hint: "put the `'` on the other parts alone: `taken A and x' > 0`",
  });
}

/** The hint for an action that is used as a value. */
export function actionHint({ name, declaration }: ActionSymbol): string {
  const any = declaration.parameters.flatMap(({ patterns }) => patterns.map(() => "_"));
  const step = any.length === 0 ? name : `${name}(${any.join(", ")})`;
  return (
    `in a \`property\` or \`step invariant\`, \`taken ${step}\` says that this step is one of \`${name}\`; ` +
    `\`enabled ${step}\` says only that it could be taken`
  );
}
