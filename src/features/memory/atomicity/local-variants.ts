import { editsOf, placeOf } from "../../../core/base/joined-code.js";
import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { CrashRepair } from "../../../core/contracts/crash-caveat.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { insertion } from "../../../core/language/errors/fixes.js";
import type { Model } from "../../../core/language/model.js";
import { Cells } from "../../../core/model/analysis/cells.js";
import { readsOf } from "../../../core/model/analysis/live-locals.js";
import { isAmong, labelAt } from "../../../core/model/analysis/settings.js";
import type { Expr } from "../../../core/model/ir.js";
import { addLabels, unusedName } from "../../shared/doubts/steps/add-labels.js";
import { asVariant, isLiveness } from "../../shared/doubts/steps/joined-steps.js";
import { statementsOf } from "../../shared/ending.js";
import { withMemory } from "../memory.js";
import { findRefusedFairness } from "../refusals/claims.js";
import { findRecursiveReads, programExprsOf, stepNameOf } from "../refusals/steps.js";
import { findPauses, findWatchedBySteps, type PauseAtLocal } from "./watched-locals.js";

/** A local that changes together with an access. A label before `span` would let the claim see the state between. */
export interface JoinedLocal {
  /** `deadlock` also stands for the assertions and errors of steps. */
  readonly claim: string;
  readonly local: string;
  readonly step: string;
  readonly span: Span;
}

export interface LocalVariants {
  readonly joined: readonly JoinedLocal[];
  /** Parts the steps without new labels, so that `at` and fairness keep their meaning. */
  split(joined: readonly JoinedLocal[]): Outline;
  /** The model is undefined if the spec would have errors with the labels. */
  label(joined: readonly JoinedLocal[]): { readonly model: Outline | undefined; readonly repair: CrashRepair };
}

/** Returns undefined for a model without `memory`. */
export function localVariants(model: Model, claims: readonly string[]): LocalVariants | undefined {
  if (model.memory === undefined || model.tree.skipsFinerSteps) return undefined;
  const { original, settings } = model.memory;
  const cells = new Cells(original, settings.ghosts);
  const steps = original.processes
    .flatMap(({ labels }, process) => labels.map(({ span }, label) => ({ process, label, span })))
    .filter((step) => !labelAt(step, original).isAtomic && !isAmong(settings.atomic, step.process, step.label));
  const watchedBySteps = findWatchedBySteps(original);
  const pausesOf = new Map<JoinedLocal, PauseAtLocal[]>();
  for (const claim of claims) {
    const read = readsOf(exprsOf(claim, original), original);
    const watched = new Set([...read, ...watchedBySteps]);
    // The copies of a statement share one label.
    const byOffset = new Map<number, JoinedLocal>();
    for (const pause of steps.flatMap((step) => findPauses(step, watched, read, cells))) {
      if (!maySplit(pause, claim, cells)) continue;
      const { span } = pause.before;
      const local = present(original.variables[pause.slot]?.name.split(".").at(-1));
      const joined = byOffset.getOrInsertComputed(span.start, () => ({
        claim,
        local,
        span,
        step: stepNameOf(pause, original),
      }));
      pausesOf.getOrInsert(joined, []).push(pause);
    }
  }
  const checksDeadlock = (some: readonly JoinedLocal[]): boolean =>
    !model.isDeadlockAllowed && some.some(({ claim }) => claim === "deadlock");
  return {
    joined: [...pausesOf.keys()],
    split: (some) => {
      const pauses = some.flatMap((each) => present(pausesOf.get(each)));
      return asVariant(present(withMemory(original, settings, pauses).model), checksDeadlock(some));
    },
    label: (some) => writeLabels(some, model, checksDeadlock(some)),
  };
}

/** `deadlock` stands for the assertions. */
function exprsOf(name: string, { claims, processes }: Model): readonly Expr[] {
  const claim = claims.find((each) => each.name === name);
  if (claim) return claim.predicate ? [claim.predicate] : (claim.refinement?.parts ?? []).map(({ value }) => value);
  const statements = processes.flatMap(({ labels }) => labels).flatMap(({ body }) => statementsOf(body));
  return statements.flatMap((each) => (each.kind === "assert" ? each.condition : []));
}

function maySplit(step: PauseAtLocal, claim: string, cells: Cells): boolean {
  const { model } = cells;
  const needsFairness = model.claims.some((each) => each.name === claim && isLiveness(each, model));
  if (needsFairness && findRefusedFairness(step, true, model).length > 0) return false;
  return findRecursiveReads(programExprsOf(labelAt(step, model).body, cells), undefined, cells).length === 0;
}

function writeLabels(joined: readonly JoinedLocal[], model: Model, checksDeadlock: boolean) {
  const { source } = model;
  const labels = joined.map(({ step, span }, at) => {
    const name = unusedName(`${step.split(".").at(-1)}_${at + 2}`, source);
    const statement = source.slice(span).replace(/\s*(\n|\{\s).*/s, " …");
    const advice = `\`${name}:\` before \`${statement}\` ${placeOf(span.start, source)}`;
    return { advice, edits: [insertion(span.start, `${name}: `)] };
  });
  const added = addLabels(editsOf(labels), model);
  const sentences = [
    `To check that, add the label ${labels.map(({ advice }) => advice).join(", and ")}.`,
    ...(added?.sentences ?? ["The spec needs further changes to allow a label there."]),
  ];
  const repair = { advice: sentences.join(" "), edits: added?.edits ?? [] };
  return { repair, model: added && asVariant(withoutSentences(joined, added.model), checksDeadlock) };
}

/** The sentence of a whole step would be false of its first half. */
function withoutSentences(joined: readonly JoinedLocal[], model: Model): Model {
  const processes = model.processes.map((each, process) => ({
    ...each,
    labels: each.labels.map((whole, label) => {
      const name = stepNameOf({ process, label, span: whole.span }, model);
      return joined.some(({ step }) => step === name) ? { ...whole, says: undefined } : whole;
    }),
  }));
  return { ...model, processes };
}
