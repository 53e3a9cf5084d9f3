import type { Model } from "../../model/ir.js";
import type { Access, Assignment, Frame, Milestone, Read, StepEvent } from "../semantics/frame.js";

/*
 * Under `memory`, each part of a split step first replays the earlier parts. After its access it runs on to the next
 * one, and undoes that stretch. Only what lies between the two belongs to the part, so a trace shows everything once.
 */

export interface StepPart {
  /** The frame at the end of the branch, with only the events and accesses of this part. */
  readonly frame: Frame;
  /** The branches of `either` that this part and the earlier ones have taken. */
  readonly branches: readonly string[];
  /** Reads that take no step, such as that of the process's own cell. `frame` lacks them. */
  readonly freeReads?: readonly Read[];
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
  const uses = accesses.all().slice(start.accesses, end?.accesses);
  const freeReads = findFreeReads(uses, program.model);
  frame.accesses?.addAll(uses.filter((use) => !freeReads.some((read) => read === use)));
  return { frame, branches: branchesIn(trail.slice(0, end?.events)), freeReads, pause };
}

function branchesIn(trail: readonly StepEvent[]): readonly string[] {
  return trail.flatMap((event) => (event.kind === "branch" ? (event.branch.name ?? []) : []));
}

/** Returns the reads of globals that go straight into the log. There are none if the part has no other access. */
function findFreeReads(uses: readonly (Access | Read | Assignment)[], { memory, variables }: Model): readonly Read[] {
  const isGlobal = ({ slot }: Access): boolean => variables[slot]?.role.kind === "variable" && !variables[slot]?.scope;
  const logged = uses.flatMap((use, at) =>
    "reads" in use && memory?.hidden.includes(use.slot) ? uses.slice(at - use.reads, at) : [],
  );
  const isAccess = (use: Access): boolean =>
    isGlobal(use) ? !logged.includes(use) : use.kind === "write" && variables[use.slot]?.isBuffer === true;
  return uses.some(isAccess) ? logged.filter((use): use is Read => "span" in use && isGlobal(use)) : [];
}
