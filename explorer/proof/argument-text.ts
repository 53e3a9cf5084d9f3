/* The sentences about a property or deadlock, and about the lines of its argument. */

import { joinWords } from "../../src/core/report/phrases.js";
import { isArgued, type ProofTable, type TableLine, type TableRow } from "../../src/tools/prove/table/result.js";

export function titleOf({ name, title = name }: Pick<TableRow, "name" | "title">): string {
  return title;
}

export function sentenceOf(clause: string): string {
  return `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;
}

/** Returns the first row of the argument that a line belongs to. */
export function claimOf({ rows }: Pick<ProofTable, "rows">, line: TableLine | undefined): TableRow | undefined {
  return rows.find((row) => isArgued(row) && row.name === line?.claim);
}

/** Empty unless the row is a proved property. */
export function listFairness({ kind, name, fairness }: TableRow): readonly string[] {
  if (kind !== "property" || fairness === undefined) return [];
  return [`${name} assumes ${joinWords(fairness) || "no fairness"}.`];
}

/** Says what a proved table leaves to a check. */
export function describeUncovered({ basis, untried = [] }: ProofTable, hasBoxes: boolean): string {
  if (basis)
    return (
      "A proof covers neither deadlock nor liveness, " +
      "nor overflow, incomparable set elements or errors in unread values. Check does."
    );
  const names = untried.map(({ kind, name }) => (kind === "deadlock" ? "the absence of deadlock" : name));
  const advice = hasBoxes ? " To try that, tick a box above the table." : "";
  return names.length === 0 ? "" : `Not proved: ${joinWords(names)}.${advice}`;
}

/** Says what a tick in the row of a line means. `step` is undefined in the first column. */
export function describeKept({ kind }: TableLine, step: string | undefined, isOfDeadlock: boolean): string {
  if (kind === "least")
    return "A finite set that is not empty has a least member. This needs no proof, and the rows below can use it.";
  if (isOfDeadlock) return "Given the invariants, each state has an enabled step, or the spec is done there.";
  if (kind === "start") return "Given the invariants, the condition of `while` is true whenever the wait begins.";
  if (kind === "end")
    return (
      "By the lines above, an endless wait would leave no helpful step enabled. " +
      "Given the invariants, that happens only if the goal holds."
    );
  if (step === undefined) return "This line is about steps, so it demands nothing of the initial states.";
  if (kind === "fairness") return `The conditions of the fairness have no error in the step \`${step}\`.`;
  if (kind === "wait") return `The step \`${step}\` keeps this condition true, or reaches the goal.`;
  const given = `Once the lines above have settled during the wait, the step \`${step}\``;
  if (kind === "decreases") return `${given} does not raise this measure.`;
  return `${given} is not this helpful step, and leaves it due. Fairness forbids that to go on for ever.`;
}
