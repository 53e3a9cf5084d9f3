import type * as ast from "./ast.js";

/** Returns the entries of all `narration` blocks. */
export function narratedSteps({ declarations }: ast.Spec): readonly ast.NarratedStep[] {
  return declarations.flatMap((d) => (d.kind === "narration" ? d.steps : []));
}

/** Returns `A` or `P.L`. */
export function narratedName(owner: ast.Name, label?: ast.Name): string {
  return label === undefined ? owner.text : `${owner.text}.${label.text}`;
}

/** Returns the blocks of a statement that have a name or a sentence. */
export function describedBranchesOf(s: ast.Statement): readonly ast.Branch[] {
  if (s.kind === "crash") return [s.body];
  return s.kind === "either" ? s.branches.filter(({ name, says }) => name ?? says) : [];
}

export function branchNamesOf(s: ast.Statement): readonly ast.Name[] {
  return describedBranchesOf(s).flatMap(({ name }) => name ?? []);
}

/** Returns the sentences that stand at a label or at the branches of a statement. */
export function sentencesOf(s: ast.Statement): readonly ast.Template[] {
  return (s.kind === "label" ? [s] : describedBranchesOf(s)).flatMap(({ says }) => says ?? []);
}
