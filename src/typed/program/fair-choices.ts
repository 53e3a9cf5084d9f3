import { cached } from "../../base/cached.js";
import { type ArmSet, hasArm, wordsFor } from "../../engine/arms.js";
import { withoutCrash } from "../ir/crashes.js";
import type { Block, Model, StepReference } from "../ir/ir.js";
import { eachStatement } from "../ir/visit.js";

/*
 * A fair choice is a step with fairness that has an `either` or a `pick`, and may end at its own label. If one of its
 * branches stutters, fairness forces another. A search records in one bit whether any of them has stuttered.
 */

const known = new WeakMap<Model, ReadonlySet<Block>>();

/** Returns the bodies of these actions and labels. A model has none if fairness matters to none of its claims. */
export function fairChoicesOf(model: Model): ReadonlySet<Block> {
  return cached(known, model, () => {
    if (!model.claims.some(({ kind }) => kind === "property" || kind === "refines")) return new Set<Block>();
    const actions = model.actions
      .filter(({ fairness }, index) => fairness !== "none" || isInFairGroup("action", index, model))
      .filter(({ body }) => mayChooseToStay(body, undefined));
    const labels = model.processes
      .filter(({ fairness }, index) => fairness !== "none" || isInFairGroup("process", index, model))
      .flatMap((process) => process.labels.filter(({ body }, label) => mayChooseToStay(body, label)));
    return new Set([...actions, ...labels].map(({ body }) => body));
  });
}

/** True if a `fairness` declaration names the action or the process. */
function isInFairGroup(kind: StepReference["kind"], index: number, { fairness }: Model): boolean {
  return fairness.some(({ group }) => group.some((step) => step.kind === kind && step.index === index));
}

function mayChooseToStay(body: Block, label: number | undefined): boolean {
  let hasChoice = false;
  let mayStay = label === undefined;
  eachStatement(withoutCrash(body), {
    statement: (each) => {
      hasChoice ||= each.kind === "either" || (each.kind === "pick" && !each.isOfLoop);
      mayStay ||= each.kind === "goto" && each.label === label;
    },
  });
  return hasChoice && mayStay;
}

/** Returns the word of `Counters.arms` that has only this bit. So it counts as set if a checkpoint lacks it. */
export function stutterWordOf(model: Model): number {
  return wordsFor(model.arms?.length ?? 0);
}

export function hasStuttered(model: Model, arms: ArmSet): boolean {
  return fairChoicesOf(model).size > 0 && hasArm(arms, 32 * stutterWordOf(model));
}
