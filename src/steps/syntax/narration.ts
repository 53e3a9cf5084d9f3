import type * as ast from "./ast.js";

/** Returns the entries of all `narration` blocks. */
export function narratedSteps({ declarations }: ast.Spec): readonly ast.NarratedStep[] {
  return declarations.flatMap((d) => (d.kind === "narration" ? d.steps : []));
}

/** Returns `A` or `P.L`. */
export function narratedName(owner: ast.Name, label?: ast.Name): string {
  return label === undefined ? owner.text : `${owner.text}.${label.text}`;
}
