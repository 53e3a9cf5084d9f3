import type { Model, Statement } from "../../ir/ir.js";
import type { Access, Assignment, Frame, Milestone, StepEvent } from "../semantics/frame.js";

/*
 * Under `memory`, each part of a split step first replays the earlier parts. After its access it runs on to the next
 * one, and undoes that stretch. Only what lies between the two belongs to the part, so a trace shows everything once.
 */

export interface StepPart {
  /** The frame at the end of the branch, with only the records of this part. */
  readonly frame: Frame;
  /** The branches of `either` that this part and the earlier ones have taken. */
  readonly branches: readonly string[];
  /** Present if the step is unfinished. */
  readonly pause?: Milestone["kind"] | undefined;
}

/** A step that is not split is its only part. */
export function partOf(whole: Frame): StepPart {
  const { accesses, trail = [], program } = whole;
  const milestones = (program.model.memory && accesses?.milestones()) ?? [];
  const start = milestones.findLast(({ kind }) => kind === "replayed");
  if (accesses === undefined || start === undefined) return { frame: whole, branches: branchesIn(trail) };
  const pause = milestones.find(({ kind }) => kind === "pause" || kind === "retry")?.kind;
  const end = pause && milestones.findLast(({ kind }) => kind === "kept" || kind === "replayed");
  const frame = whole.startTrail().record(...trail.slice(start.events, end?.events));
  const executed = accesses.executed().slice(0, end?.executed);
  frame.accesses?.addAll(
    withoutLogged(accesses.all().slice(start.accesses, end?.accesses), program.model),
    executed.filter((code, at) => !("kind" in code) || (at >= start.executed && !isBookkeeping(code, program.model))),
  );
  return { frame, branches: branchesIn(trail.slice(0, end?.events)), pause };
}

function branchesIn(trail: readonly StepEvent[]): readonly string[] {
  return trail.flatMap((event) => (event.kind === "branch" ? (event.branch.name ?? []) : []));
}

/** Omits the reads that take no step, such as that of the process's own cell, unless the part has no other access. */
function withoutLogged(accesses: readonly (Access | Assignment)[], { memory, variables }: Model): readonly Access[] {
  const kept: Access[] = [];
  for (const access of accesses) {
    if ("reads" in access && memory?.hidden.includes(access.slot)) kept.length -= Math.min(kept.length, access.reads);
    else kept.push(access);
  }
  const isGlobal = ({ slot }: Access): boolean => variables[slot]?.role.kind === "variable" && !variables[slot]?.scope;
  const isBuffered = ({ kind, slot }: Access): boolean => kind === "write" && variables[slot]?.isBuffer === true;
  return kept.some(isGlobal) || accesses.some(isBuffered) ? kept : accesses;
}

function isBookkeeping(statement: Statement, { memory }: Model): boolean {
  return statement.kind === "assign" && memory?.hidden.includes(statement.slot) === true;
}
