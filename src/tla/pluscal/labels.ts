/* The labels of an algorithm under the names that its translation has, and the text that a step from each runs. */
import type { Span } from "../../core/base/source.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { renameClashes } from "./names.js";
import { readProgram } from "./read.js";
import {
  allStatements,
  hasInnerLabel,
  isEndless,
  isJump,
  labelsOf,
  type Routine,
  type Statement,
  Unreadable,
} from "./tree.js";

export interface Label {
  readonly name: string;
  readonly routine: Routine;
  /** For a label that the translator adds, its statement. */
  readonly span: Span;
}

/** Returns the labels in the order of the text; none if the text has no algorithm that can be read. */
export function findLabels(text: string, start: number): readonly Label[] {
  const labels = unlessThrown([Unreadable], () => {
    const { program } = readProgram(text, start, { label: true });
    renameClashes(program);
    return [...program.procedures, ...program.threads].flatMap((own) => {
      const routine = { ...own, name: own.name || program.name };
      return labelsOf(own).map(({ name, span }) => ({ name, routine, span }));
    });
  });
  return labels ?? [];
}

/**
 * Returns the label and the statements that a step runs. `choices` are the branches that the translation takes at each
 * `IF` and `\/` of actions. If they do not fit the algorithm, it returns only the label.
 */
export function executedFrom({ name, routine: { body }, span }: Label, choices: readonly number[]): readonly Span[] {
  const spans: Span[] = [];
  let used = 0;
  /** Returns true if the step goes on after the block. */
  const run = (block: readonly Statement[]): boolean =>
    block.every((each) => {
      if (each.label !== "" && spans.length > 0) return false;
      spans.push(...each.spans);
      if (each.blocks.length === 0) return !isJump(each);
      if (each.kind === "with" || isEndless(each)) return run(each.blocks.flat()) && each.kind === "with";
      if (!isAction(each)) return true;
      const branch = each.blocks[choices[used++] ?? -1];
      return branch === undefined || (run(branch) && each.kind !== "while");
    });
  for (const block of [body, ...allStatements(body).flatMap(({ blocks }) => blocks)]) {
    const at = block.findIndex(({ label }) => label === name);
    if (at >= 0) run(block.slice(at));
  }
  return used === choices.length ? spans : [span];
}

/** True if the translation of a statement assigns a variable, which may be `pc`. */
function isAction(whole: Statement): boolean {
  const assigns = (each: Statement): boolean => each.kind === "assignment" || each.kind === "while" || isJump(each);
  return hasInnerLabel(whole) || allStatements([whole]).some(assigns);
}
