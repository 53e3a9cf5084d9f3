import { formatCommand } from "../../core/base/advised-command.js";
import { listAssignments } from "../../core/contracts/language/combinations.js";
import type { Outline } from "../../core/contracts/outline.js";
import { groupBy } from "../../core/report/plain-data.js";
import { givenOf } from "../../node/compile-file.js";

/** The claims that a model expects to be proved for every value of the same constants. One proof serves them all. */
export interface ProofGroup {
  readonly claims: readonly string[];
  readonly every: readonly string[];
}

export function groupProofs({ chosen }: Outline): ProofGroup[] {
  const groups = [...groupBy(chosen?.proofs ?? [], ({ every }) => every.join()).values()];
  return groups.map((proofs) => ({ claims: proofs.map(({ claim }) => claim), every: proofs[0].every }));
}

/** `config`: the TLA+ configuration that `test` has found. It takes the place of a model. */
export function formatProveCommand(outline: Outline, group: ProofGroup, config?: string): string {
  const { source, chosen } = outline;
  const given = listAssignments(givenOf(outline));
  const model = config === undefined ? [chosen?.name] : [];
  const options = { "--model": model, "--const": given, "--claim": group.claims, "--every": group.every };
  return formatCommand("prove", config ?? source.name, options);
}

/** Returns the notice of `check` about a model that expects only proofs. */
export function describeProofs(model: Outline): string {
  const commands = groupProofs(model).map((group) => formatProveCommand(model, group));
  return `This model expects only proofs, so the search may never end. See: ${commands.join("; ")}`;
}
