import { closureOf } from "../../../../core/base/closure.js";
import type { AddedLabels } from "../../../../core/base/joined-code.js";
import { present } from "../../../../core/base/present.js";
import { isInside, Source } from "../../../../core/base/source.js";
import { storedReader } from "../../../../core/base/sources/read-log.js";
import { type CrashEdit, editFiles, spanBefore } from "../../../../core/contracts/crash-caveat.js";
import { asPlainInvariant, type Outline } from "../../../../core/contracts/outline.js";
import type { ClaimResult, Trace, TraceStep } from "../../../../core/contracts/result.js";
import { compileTree } from "../../../../core/language/compile.js";
import { choiceOf, type Model, withDeadlockAllowed } from "../../../../core/language/model.js";
import { joinParts } from "../../../../core/language/modules/load.js";
import type { Spec } from "../../../../core/language/syntax/ast.js";
import { parse } from "../../../../core/language/syntax/parse.js";
import type { Claim, Expr, Label } from "../../../../core/model/ir.js";
import { replaceExprs } from "../../../../core/model/replace.js";
import { fairGroupsOf } from "../../../../core/model/steps.js";
import { hasPart } from "../../../../core/model/visit.js";
import { statementsOf } from "../../ending.js";

/*
 * The code after a call runs in the procedure's last step, so a claim never sees the state between the two. The variant
 * that has this state is compiled from the text with the proposed labels. So its traces are those of the repaired spec.
 */

/** A model in which some joined code has steps of its own. It lacks the refinements if these reject its labels. */
export interface LabelVariant {
  readonly model: Outline;
  /** The same, but a process at a new label is also `at` its neighbours. Empty if no `at` names them. */
  readonly widened: readonly Outline[];
  /** The model in which such a process is also `at` the label that follows. */
  readonly ahead: Outline;
  /** True if the counterexample may be fair only because a new label changes what the fairness means. */
  mayBeUnfair(failed: ClaimResult): boolean;
}

/** Returns undefined if the spec has errors with these labels. */
export function labelVariant(
  original: Model,
  { labels: joined, edits }: AddedLabels,
  checksDeadlock: boolean,
): LabelVariant | undefined {
  const labelled = compileWith(edits, original);
  if (labelled === undefined) return undefined;
  const isAdded = ({ span }: Label): boolean =>
    joined.some(({ label, body }) => labelled.source.slice(span) === label && isInside(spanBefore(edits, span), body));
  const added = labelled.processes.map(({ labels }) => labels.flatMap((each, at) => (isAdded(each) ? at : [])));
  const model = asVariant(labelled, checksDeadlock && !original.isDeadlockAllowed);
  const { claims } = model;
  const ahead = withWiderAt(model, added, "after");
  const widened = [withWiderAt(model, added, "before"), ahead];
  const changesFairness = (step: TraceStep): boolean =>
    model.processes.some(
      ({ name, labels }, process) =>
        name === step.name &&
        labels.some((label) => label.name === step.to && isAdded(label)) &&
        !hasPlainFairness(process, model),
    );
  const mayBeUnfair = ({ name, trace }: ClaimResult): boolean =>
    claims.some((each) => each.name === name && isLiveness(each, model)) && stepsInto(trace).some(changesFairness);
  return { model, widened: widened.filter((each) => each !== model), ahead, mayBeUnfair };
}

/** An invariant need not stay inductive with finer steps. */
export function asVariant(model: Model, checksDeadlock: boolean): Model {
  const claims = model.claims.map(asPlainInvariant);
  return checksDeadlock ? { ...model, claims } : withDeadlockAllowed({ ...model, claims });
}

/** Returns the steps that lead to the labels at which processes are in the loop of a trace. */
function stepsInto(trace: Trace | undefined): TraceStep[] {
  if (trace?.loop === undefined) return [];
  const steps = trace.states.flatMap(({ step }) => step ?? []);
  const stem = steps.slice(0, trace.loop.start);
  const latest = new Map(stem.map((step) => [JSON.stringify([step.name, step.arguments]), step]));
  return [...latest.values(), ...steps.slice(stem.length)];
}

/** True if a new label cannot change what the fairness of the process means: it is weak, and for all of its steps. */
function hasPlainFairness(process: number, model: Model): boolean {
  const declared = fairGroupsOf("process", process, model);
  return (
    model.processes[process]?.fairness !== "strong" &&
    declared.every(({ strength, condition }) => strength === "weak" && condition === undefined)
  );
}

export function isLiveness({ kind, predicate }: Claim, { definitions }: Pick<Model, "definitions">): boolean {
  const operators: readonly Expr["kind"][] = ["eventually", "leadsTo", "until"];
  return predicate ? hasPart(predicate, definitions, (part) => operators.includes(part.kind)) : kind === "refines";
}

/** The edits may be in any file of the model. */
export function parseWith(edits: readonly CrashEdit[], model: Model) {
  const { text, files } = editFiles(edits, model.source, model.tree.files);
  const options = { read: storedReader(files), ...choiceOf(model) };
  const file = new Source(model.source.name, text);
  const { spec } = parse(file);
  const joined = spec && joinParts(spec, file, options.read);
  return { spec: joined?.diagnostics.length === 0 ? joined.spec : undefined, file: joined?.source ?? file, options };
}

/** Returns undefined if the result has errors. */
export function compileWith(edits: readonly CrashEdit[], model: Model): Model | undefined {
  const { spec, file, options } = parseWith(edits, model);
  // An abstract spec with the same labels lacks the new ones.
  const modelOf = (tree: Spec) => compileTree(model.language, tree, file, options).model;
  return spec && (modelOf(spec) ?? modelOf(withoutRefinements(spec)));
}

function withoutRefinements(spec: Spec): Spec {
  const declarations = spec.declarations
    .filter(({ kind }) => kind !== "refines")
    .map((each) => (each.kind === "model" ? { ...each, expectations: [] } : each));
  return { ...spec, declarations };
}

/** Lets each new label count as the labels whose steps lead to it, or as those to which its own step leads. */
function withWiderAt(model: Model, added: readonly (readonly number[])[], side: "before" | "after"): Model {
  return replaceExprs(model, "at", (use) => {
    const { labels } = present(model.processes[use.process]);
    const leads = (from: number, to: number): boolean =>
      statementsOf(present(labels[from]).body).some((each) => each.kind === "goto" && each.label === to);
    const wider = closureOf(use.labels, (label) =>
      present(added[use.process]).filter((each) => (side === "before" ? leads(label, each) : leads(each, label))),
    );
    return wider.size === use.labels.length ? use : { ...use, labels: [...wider] };
  });
}
