import { editsOf, placeOf } from "../../base/joined-code.js";
import type { LateWait, WaitRepair } from "../../base/late-wait.js";
import { isInside } from "../../base/source.js";
import { applyEdits, spanBefore } from "../../engine/crash-caveat.js";
import type { Wait } from "../../engine/result.js";
import { chooseModel } from "../../steps/choose-model.js";
import { examine } from "../../steps/compile.js";
import { type Edit, fixOf, replacement } from "../../steps/errors/fixes.js";
import { RepairWriter } from "../../steps/errors/repairs.js";
import { statementsOf } from "../../steps/findings/ending.js";
import type { Model } from "../../steps/model.js";
import { TypeDescriber } from "../../steps/typing/describe-types.js";
import { Unifier } from "../../steps/typing/unify.js";
import { compileWith, parseWith } from "../shared/steps/joined-steps.js";

const LOST_NAME = "E0511";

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

/** Also stores the names that would be lost at the labels. Returns undefined if the spec would have errors. */
export function addLabels(labelling: readonly Edit[], model: Model) {
  const labelled = compileWith(labelling, model);
  const storing = labelled ? [] : listStoringFixes(labelling, model);
  const edits = composeEdits(labelling, editsOf(storing));
  const repaired = labelled ?? compileWith(edits, model);
  return repaired && { model: repaired, edits, sentences: storing.map(({ hint }) => `Across a label, ${hint}.`) };
}

/** Returns the fixes for the names that the edits put out of scope. Their spans are those of the edited text. */
function listStoringFixes(edits: readonly Edit[], model: Model) {
  const { spec, file, options } = parseWith(edits, model);
  if (spec === undefined) return [];
  const { typed, diagnostics } = examine(chooseModel(spec, file, options), options.read).typed;
  const writer = new RepairWriter(typed, new TypeDescriber(new Unifier()));
  return diagnostics.flatMap((each) => {
    const fix = each.code === LOST_NAME ? fixOf(each) : undefined;
    return fix === undefined ? [] : [{ hint: each.hint, edits: fix(typed.resolved.source, writer).edits }];
  });
}

/** Returns edits of the old text that have the effect of `first` and then `second`. */
function composeEdits(first: readonly Edit[], second: readonly Edit[]): readonly Edit[] {
  const rest = new Set(second);
  let growth = 0;
  const merged = first.map(({ span, text }) => {
    const start = span.start + growth;
    growth += text.length - (span.end - span.start);
    const inner = [...rest].filter((each) => isInside(each.span, { start, end: start + text.length }));
    for (const each of inner) rest.delete(each);
    const local = inner.map((each) => replacement(each.span.start - start, each.span.end - start, each.text));
    return { span, text: applyEdits(text, local) };
  });
  const others = [...rest].map(({ span, text }) => ({ span: spanBefore(first, span), text }));
  return editsOf([{ edits: merged }, { edits: others }]);
}
