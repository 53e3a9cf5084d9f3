import type { JoinedCode } from "../../base/joined-code.js";
import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import { storedReader } from "../../base/sources/read-log.js";
import { applyEdits, type CrashEdit, spanBefore } from "../../engine/crash-caveat.js";
import type { LabelVariant } from "../../engine/language.js";
import type { Expr, FairnessGroup, Label, Process } from "../../typed/ir/ir.js";
import { replaceExprs } from "../../typed/ir/replace.js";
import { isInFairGroup } from "../../typed/program/fair-choices.js";
import { compile } from "../compile.js";
import { type Model, withDeadlockAllowed } from "../model.js";
import { statementsOf } from "./ending.js";

/*
 * The code after a call runs in the procedure's last step, so a claim never sees the state between the two. The variant
 * that has this state is compiled from the text with the proposed labels. So its traces are those of the repaired spec.
 */

export function labelVariant(original: Model, joined: readonly JoinedCode[]): LabelVariant | undefined {
  const edits = joined.flatMap((each) => each.edits).sort((one, other) => one.span.start - other.span.start);
  const labelled = compileWith(edits, original);
  if (labelled === undefined) return undefined;
  const isAdded = ({ span }: Label): boolean =>
    joined.some(({ label, body }) => labelled.source.slice(span) === label && isInside(spanBefore(edits, span), body));
  const added = labelled.processes.map(({ labels }) => labels.flatMap((each, at) => (isAdded(each) ? at : [])));
  // Fairness that lists labels would let a process stop at a new one.
  const fairness = labelled.processes.flatMap((process, index) =>
    isInFairGroup("process", index, labelled) ? fairnessAt(present(added[index]), process, index) : [],
  );
  const model = withDeadlockAllowed({
    ...labelled,
    fairness: [...labelled.fairness, ...fairness],
    claims: labelled.claims.map((each) =>
      each.kind === "inductive invariant" ? { ...each, kind: "invariant" } : each,
    ),
  });
  return { model, widened: withWiderAt(model, added), edits };
}

/** The edits may be in any file of the model. Returns undefined if the result has errors. */
function compileWith(edits: readonly CrashEdit[], { source, tree, chosen }: Model): Model | undefined {
  const editedFileAt = (start: number): string => {
    const own = edits.filter(({ span }) => source.fileAt(span.start).start === start);
    const local = own.map(({ span, text }) => ({ span: source.locate(span).span, text }));
    return applyEdits(source.fileAt(start).source.text, local);
  };
  const files = tree.files.map((file) => {
    const imported = source.others.find(({ path }) => path === file.path);
    return imported === undefined ? file : { ...file, text: editedFileAt(imported.start) };
  });
  const constants = (tree.chosen?.constants ?? [])
    .filter(({ name }) => name.span.start > source.text.length)
    .map(({ name }) => [name.text, source.fileAt(name.span.start).source.text.slice(name.text.length + 1)]);
  return compile(editedFileAt(0), {
    name: source.name,
    read: storedReader(files),
    model: chosen?.name || undefined,
    constants: Object.fromEntries(constants),
  }).model;
}

/** Returns `fairness weak(i in S): P(i) when P(i) at labels`. */
function fairnessAt(labels: readonly number[], { parameter, set, span }: Process, index: number): FairnessGroup[] {
  if (labels.length === 0) return [];
  const instance: Expr | undefined = parameter && { kind: "binding", type: parameter.type, span, binding: parameter };
  const binders = parameter && set ? [{ patterns: [{ kind: "binding", binding: parameter } as const], set }] : [];
  const group = [{ kind: "process", index, arguments: instance ? [instance] : [] } as const];
  const condition: Expr = { kind: "at", type: { kind: "bool" }, span, process: index, instance, labels };
  return [{ strength: "weak", binders, group, condition, writtenCondition: undefined, span }];
}

/** Lets each new label count as the labels whose steps lead to it. */
function withWiderAt(model: Model, added: readonly (readonly number[])[]): Model {
  return replaceExprs(model, "at", (use) => {
    const { labels } = present(model.processes[use.process]);
    const wider = new Set(use.labels);
    for (const label of wider)
      for (const each of statementsOf(present(labels[label]).body))
        if (each.kind === "goto" && added[use.process]?.includes(each.label)) wider.add(each.label);
    return wider.size === use.labels.length ? use : { ...use, labels: [...wider] };
  });
}
