import { type AddedLabels, editsOf, placeOf } from "../../../core/base/joined-code.js";
import type { LateWait } from "../../../core/base/late-wait.js";
import { isInside } from "../../../core/base/source.js";
import type { Wait } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { addLabels } from "../../shared/doubts/steps/add-labels.js";
import { statementsOf } from "../../shared/ending.js";

/** The edits also store the names that would be lost at the labels. */
export interface WaitRepair extends AddedLabels {
  /** Sentences, with code in backquotes. */
  readonly advice: string;
}

/** Returns all, or those at which one of the `blocked` steps waits. */
export function lateWaitsOf(
  { tree, processes, source, memory }: Model,
  blocked?: readonly Wait[],
): readonly LateWait[] {
  // Under `memory`, a step that waits after a shared write is split, refused, or declared atomic.
  if (memory !== undefined) return [];
  if (tree.skipsFinerSteps) return [];
  const isAt = ({ waits, writes }: LateWait, { name, from, line }: Wait): boolean => {
    if (!waits.some(({ start }) => source.lineOf(start) === line)) return false;
    const labels = processes.find((each) => each.name === name)?.labels ?? [];
    const statements = labels.flatMap((label) => (label.name === from ? statementsOf(label.body) : []));
    return statements.some(({ span }) => writes.some((write) => isInside(span, write)));
  };
  return (tree.lateWaits ?? []).filter((late) => blocked?.some((wait) => isAt(late, wait)) ?? true);
}

/** Returns undefined if the spec would have errors. */
export function repairWaits(model: Model, waits: readonly LateWait[]): WaitRepair | undefined {
  const added = addLabels(editsOf(waits), model);
  if (added === undefined) return undefined;
  const changes = waits.map(({ span, advice }) => `${placeOf(span.start, model.source)}: ${advice}.`);
  const sentences = [
    `To let others see the write during the wait, change the spec ${changes.join(" Also ")}`,
    ...added.sentences,
  ];
  return { labels: waits.flatMap(({ labels }) => labels), edits: added.edits, advice: sentences.join(" ") };
}
