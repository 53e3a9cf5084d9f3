import { cached } from "../../base/cached.js";
import { type ArmSet, hasArm, wordsFor } from "../../engine/arms.js";
import { withoutCrash } from "../ir/crashes.js";
import type { Block, Model, StepReference } from "../ir/ir.js";
import { eachStatement } from "../ir/visit.js";
import type { Program } from "./program.js";

/*
 * Fairness can force a branch only if a step with fairness stutters. A search records in one bit whether any has. That
 * can be an action, or a step of a process that may end at its own label.
 */

const known = new WeakMap<Model, ReadonlySet<Block>>();

/** Returns the bodies of these actions and labels. A model has none if fairness matters to none of its claims. */
export function fairChoicesOf(model: Model): ReadonlySet<Block> {
  return cached(known, model, () => {
    if (!model.claims.some(({ kind }) => kind === "property" || kind === "refines")) return new Set<Block>();
    const actions = model.actions.filter(
      ({ fairness }, index) => fairness !== "none" || isInFairGroup("action", index, model),
    );
    const labels = model.processes
      .filter(({ fairness }, index) => fairness !== "none" || isInFairGroup("process", index, model))
      .flatMap((process) => process.labels.filter(({ body }, label) => mayStay(body, label)));
    return new Set([...actions, ...labels].map(({ body }) => body));
  });
}

/**
 * Returns a program with the same layout, whose channels do not duplicate. A receiver that ignores a duplicate could
 * stutter for ever. That is no choice of the design: without an end to duplicates, no later message need arrive.
 */
export function withoutDuplicates(program: Program): Program {
  const { model } = program;
  if (!model.channels.some(({ duplicating }) => duplicating)) return program;
  const channels = model.channels.map((channel) => ({ ...channel, duplicating: false }));
  return { ...program, model: { ...model, channels } };
}

/** True if a `fairness` declaration names the action or the process. */
function isInFairGroup(kind: StepReference["kind"], index: number, { fairness }: Model): boolean {
  return fairness.some(({ group }) => group.some((step) => step.kind === kind && step.index === index));
}

function mayStay(body: Block, label: number): boolean {
  let isTarget = false;
  eachStatement(withoutCrash(body), {
    statement: (each) => {
      isTarget ||= each.kind === "goto" && each.label === label;
    },
  });
  return isTarget;
}

/**
 * Returns the word of `Counters.arms` that has only this bit. So it counts as set if a checkpoint lacks it. The unused
 * words before it are those in which 0.7.0 has a bit for fewer steps, and its full mailboxes.
 */
export function stutterWordOf(model: Model): number {
  const unused = fairChoicesOf(model).size > 0 ? 1 + model.channels.filter(({ max }) => max !== undefined).length : 0;
  return wordsFor(model.arms?.length ?? 0) + unused;
}

export function hasStuttered(model: Model, arms: ArmSet): boolean {
  return fairChoicesOf(model).size > 0 && hasArm(arms, 32 * stutterWordOf(model));
}
