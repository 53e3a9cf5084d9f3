/* A watched local may change together with a read before it, but with no write before it, and no access after it. */

import { type Cells, placeOf } from "../../../core/model/analysis/cells.js";
import { assignsWhole, findObserved, readsOf } from "../../../core/model/analysis/live-locals.js";
import { type LabelPlace, labelAt, type Pause } from "../../../core/model/analysis/settings.js";
import { crashBlockOf, withoutCrash } from "../../../core/model/crashes.js";
import type { Expr, Model, Statement, StatementNode } from "../../../core/model/ir.js";
import { ownExpressions } from "../../../core/model/visit.js";
import { statementsOf } from "../../shared/ending.js";
import { Accesses, isChoice } from "../accesses.js";
import { findPredecessors } from "../refusals/steps.js";

export interface PauseAtLocal extends Pause {
  readonly slot: number;
}

type Test = (statement: Statement) => boolean;

/** Returns the slots that another process or `on crash` reads, and the locals that survive a restart. */
export function findWatchedBySteps(model: Model): readonly number[] {
  const atCrashes = model.processes.flatMap((process) => {
    const crash = crashBlockOf(process) ?? [];
    const isRestart: Test = (each) => each.kind === "goto" && process.labels[each.label]?.body.length !== 0;
    const restart = crash.findIndex((each) => statementsOf([each]).some(isRestart));
    const resets = crash.slice(0, restart).filter((each) => each.kind === "assign");
    const isKept = (slot: number): boolean =>
      !model.variables[slot]?.scope && !resets.some((each) => each.slot === slot && assignsWhole(each, process));
    const kept = restart < 0 ? [] : process.locals.filter(isKept);
    return [...readsOf(statementsOf(crash).flatMap(ownExpressions), model), ...kept];
  });
  return [...findObserved({ ...model, constraints: [], fairness: [], done: undefined }, []), ...atCrashes];
}

/** Returns the pauses that part the `watched` locals from the accesses of a step, but none of the `ghosts`. */
export function findPauses(
  step: LabelPlace,
  watched: ReadonlySet<number>,
  ghosts: ReadonlySet<number>,
  cells: Cells,
): PauseAtLocal[] {
  const { process } = step;
  const label = labelAt(step, cells.model);
  const body = withoutCrash(label.body);
  const isGhost: Test = (each) => each.kind === "assign" && cells.isGhost(each.slot);
  const reads: Test = (each) => !isGhost(each) && ownExpressions(each).some((expr) => mustRead(expr, process, cells));
  const isWatched = (each: Statement): each is StatementNode<"assign"> =>
    each.kind === "assign" && !each.implicit && watched.has(each.slot) && cells.isLocal(each, process);
  const assignments = statementsOf(body).filter(isWatched);
  if (assignments.length === 0) return [];

  const accesses = new Accesses(cells, process);
  const after = (isMarked: Test, isBarrier?: Test) => [...findPredecessors(body, isMarked, isBarrier).keys()];
  const isAccess: Test = (each) => accesses.inStatement(each) > 0;
  const isWrite: Test = (each) => "channel" in each || (each.kind === "assign" && cells.shared.has(each.slot));
  const isKeptGhost: Test = (each) => each.kind === "assign" && isGhost(each) && ghosts.has(each.slot);
  const accessed = after(isAccess);
  const isEarlyGhost: Test = (ghost) =>
    isKeptGhost(ghost) && !accessed.includes(ghost) && after((each) => each === ghost).some(isAccess);
  const beginsAccess: Test = (each) => isAccess(each) || isEarlyGhost(each);
  const afterWrite = after(isWrite, (each) => reads(each) || isWatched(each));
  const withoutRead = [body[0], ...after((each) => isWrite(each) || (each === body[0] && !reads(each)), reads)];
  const pauses = assignments.flatMap((local) => {
    if (reads(local) || !withoutRead.includes(local) || cells.isReplayed(local, process)) return [];
    const next = after((each) => each === local, isAccess).filter(beginsAccess);
    return [...(afterWrite.includes(local) ? [local] : []), ...next].map((before) => ({ before, slot: local.slot }));
  });

  // A replay would repeat the return for a monitor. The search for races at calls covers the code after it.
  const running = (label.copyOf?.calls ?? []).map(({ path }) => path);
  const returned = after(
    (each) => each.kind === "let" && each.event?.kind === "return" && running.includes(each.event.call.path),
  );
  const afterEarlyGhost = after(isEarlyGhost, isAccess);
  const chosen = after(isChoice, isWrite);
  const mayPause: Test = (before) => {
    const restUpTo = (isEnd: Test) => (isEnd(before) ? [before] : [before, ...after((each) => each === before, isEnd)]);
    const movesGhost =
      afterEarlyGhost.includes(before) || (!isEarlyGhost(before) && restUpTo(isAccess).some(isKeptGhost));
    const bindsChoice = chosen.includes(before) && restUpTo(isWrite).some((each) => accesses.mayBlock(each));
    return !movesGhost && !bindsChoice && !returned.includes(before);
  };
  return pauses.filter(({ before }) => mayPause(before)).map((pause) => ({ ...step, ...pause }));
}

/** True only if each evaluation makes an access. */
function mustRead(expr: Expr, process: number, cells: Cells): boolean {
  if (expr.kind === "check" || expr.kind === "not") return mustRead(expr.operand, process, cells);
  if ("left" in expr) return mustRead(expr.left, process, cells);
  const slot = placeOf(expr)?.slot;
  return slot !== undefined && cells.isCell(slot) && cells.singleWriterOf(slot) !== process;
}
