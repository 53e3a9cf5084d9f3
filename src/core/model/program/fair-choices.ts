import { type ArmSet, hasArm, wordsFor } from "../../contracts/arms.js";
import { withoutCrash } from "../crashes.js";
import type { Block, Fairness, Model, Statement, StepReference } from "../ir.js";
import { fairGroupsOf } from "../steps.js";
import { hasStatement, targetsIn } from "../visit.js";
import type { Program } from "./program.js";

/*
 * Fairness can force a branch only if a step with fairness stutters. A search records in one bit whether any has. That
 * can be an action, or a step of a process that may end at its own label. It needs a second branch: its own, or that of
 * another step in a declared group. So the busy wait of a fair process does not count.
 */

const known = new WeakMap<Model, ReadonlySet<Block>>();

/** Returns the bodies of these actions and labels. A model has none if fairness matters to none of its claims. */
export function fairChoicesOf(model: Model): ReadonlySet<Block> {
  return known.getOrInsertComputed(model, () => {
    if (!model.claims.some(({ kind }) => kind === "property" || kind === "refines")) return new Set<Block>();
    const select = (kind: StepReference["kind"], index: number, fairness: Fairness, bodies: readonly Block[]) =>
      fairGroupsOf(kind, index, model).length > 0
        ? bodies
        : bodies.filter((body) => fairness !== "none" && mayBranch(body));
    const actions = model.actions.flatMap(({ fairness, body }, index) => select("action", index, fairness, [body]));
    const labels = model.processes.flatMap((process, index) => {
      const staying = process.labels.map(({ body }) => body).filter(mayStay);
      return select("process", index, process.fairness, staying);
    });
    return new Set([...actions, ...labels]);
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

function mayStay(body: Block, label: number): boolean {
  return targetsIn(withoutCrash(body)).includes(label);
}

function mayBranch(body: Block): boolean {
  return hasStatement(withoutCrash(body), ({ kind }) => kind === "either" || kind === "pick" || kind === "receive");
}

const mailboxWords = new WeakMap<Model, number>();

/** Returns where full mailboxes begin in `Counters.arms`. Before them, 0.7.0 stores a bit for fewer fair steps. */
export function firstMailboxWordOf(model: Model): number {
  return mailboxWords.getOrInsertComputed(model, () => {
    const isFormerChoice = (each: Statement) => each.kind === "either" || (each.kind === "pick" && !each.isOfLoop);
    const hasUnusedWord = [...fairChoicesOf(model)].some((body) => hasStatement(withoutCrash(body), isFormerChoice));
    return wordsFor(model.arms?.length ?? 0) + (hasUnusedWord ? 1 : 0);
  });
}

/** Returns the last word of `Counters.arms`, which has only this bit. So it counts as set if a checkpoint lacks it. */
export function stutterWordOf(model: Model): number {
  return firstMailboxWordOf(model) + model.channels.filter(({ max }) => max !== undefined).length;
}

export function hasStuttered(model: Model, arms: ArmSet): boolean {
  return fairChoicesOf(model).size > 0 && hasArm(arms, 32 * stutterWordOf(model));
}
