/* Refuses the steps whose meaning on a machine is unclear. */

import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { present } from "../../../core/base/present.js";
import { AccessWalk, walkAsMember } from "../../../core/model/analysis/accesses.js";
import type { Cells } from "../../../core/model/analysis/cells.js";
import { readsOf } from "../../../core/model/analysis/live-locals.js";
import { type LabelPlace, labelAt } from "../../../core/model/analysis/settings.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Action, Block, Expr, Model, Statement } from "../../../core/model/ir.js";
import { blocksOf, ownExpressions, statementsIn } from "../../../core/model/visit.js";
import { Accesses, isAtomicAccess, isBranch, isChoice, splitBlocksOf } from "../accesses.js";
import {
  type Commitment,
  foreignState,
  ghostAssignedTwice,
  localAroundAccess,
  recursiveRead,
  waitAfterChoice,
  waitWithinStep,
} from "./errors.js";

/** Returns the name that stands for all copies of the step after `atomic`. */
export function stepNameOf(step: LabelPlace, model: Model): string {
  const { name, copyOf } = labelAt(step, model);
  return `${present(model.processes[step.process]).name}.${copyOf?.name ?? name}`;
}

/** Maps each statement to a marked one that precedes it on some path, with no barrier between them. */
export function findPredecessors(
  body: Block,
  isMarked: (statement: Statement) => boolean,
  isBarrier?: (statement: Statement) => boolean,
): ReadonlyMap<Statement, Statement> {
  const found = new Map<Statement, Statement>();
  // Returns one item if a path gets through the block, and none otherwise.
  const follow = (block: Block, before: Statement | undefined): (Statement | undefined)[] => {
    let marked = before;
    for (const statement of block) {
      if (statement.kind === "goto") return [];
      if (marked !== undefined) found.set(statement, marked);
      if (isBarrier?.(statement)) marked = undefined;
      const entered = marked ?? (isMarked(statement) ? statement : undefined);
      const blocks = splitBlocksOf(statement);
      const ends = blocks.flatMap((inner) => follow(inner, entered));
      if (ends.length === 0 && blocks.length > 0 && statement.kind !== "for") return [];
      marked = ends.find((end) => end !== undefined) ?? entered;
      if (statement.kind === "for" && marked !== entered) follow(statement.body, marked);
    }
    return [marked];
  };
  follow(body, undefined);
  return found;
}

/** Returns a statement, with all those that belong to its access. */
function partsOf(statement: Statement): readonly Statement[] {
  return isAtomicAccess(statement) ? statementsIn([statement]) : [statement];
}

/** A false `when` forgets the reads of its step. That is right only for the reads of other waits. */
export function findLateWaits(step: LabelPlace, cells: Cells): readonly Diagnostic[] {
  const { model } = cells;
  const accesses = new Accesses(cells, step.process);
  const commitmentOf = (statement: Statement): Commitment | undefined => {
    const { kind, span } = statement;
    if (isAtomicAccess(statement)) return { deed: "uses an `atomic def`", isRead: false, span };
    if (kind === "send" || kind === "receive") return { deed: `${kind}s`, isRead: false, span };
    if (statement.kind === "assign" && !cells.isReplayed(statement, step.process))
      return { deed: `assigns \`${present(model.variables[statement.slot]).name}\``, isRead: false, span };
    if (kind === "when" || kind === "assert" || (statement.kind === "pick" && !statement.isOfLoop)) return undefined;
    const read = ownExpressions(statement).find((expr) => accesses.inExpr(expr) > 0);
    return read && { deed: "reads a shared variable", isRead: true, span: read.span };
  };
  const { body, name } = labelAt(step, model);
  const label = present(name.split(".").at(-1));
  const late = findPredecessors(withoutCrash(body), (each) => commitmentOf(each) !== undefined);
  return [...late].flatMap(([statement, earlier]) => {
    const wait = partsOf(statement).find(({ kind }) => kind === "when");
    return wait ? waitWithinStep(wait.span, stepNameOf(step, model), label, present(commitmentOf(earlier))) : [];
  });
}

/** A blocked choice is made again. That would also take back an `if` that has read a cell since. */
export function findWaitsAfterChoices(step: LabelPlace, cells: Cells): readonly Diagnostic[] {
  const accesses = new Accesses(cells, step.process);
  const body = withoutCrash(labelAt(step, cells.model).body);
  const isEffect = (each: Statement): boolean =>
    "channel" in each || isAtomicAccess(each) || (each.kind === "assign" && !cells.isReplayed(each, step.process));
  const afterChoice = findPredecessors(body, isChoice, isEffect);
  const isRead = (each: Statement): boolean => afterChoice.has(each) && !isEffect(each) && accesses.isPlainRead(each);
  const afterRead = findPredecessors(body, isRead, isEffect);
  const isDecision = (each: Statement): boolean => isBranch(each) && (isRead(each) || afterRead.has(each));
  return [...findPredecessors(body, isDecision, isEffect)]
    .filter(([wait]) => wait.kind !== "when" && accesses.mayBlock(wait))
    .map(([wait, decision]) => {
      const keyword = wait.kind === "pick" && wait.isOfWhen ? "when" : wait.kind;
      return waitAfterChoice(wait.span, keyword, decision.span, stepNameOf(step, cells.model));
    });
}

/** In `busy := true  x := 1  busy := false`, both assignments join the access, so no claim sees the first. */
export function findLocalsAroundAccess(step: LabelPlace, cells: Cells): readonly Diagnostic[] {
  const { model } = cells;
  const accesses = new Accesses(cells, step.process);
  const body = withoutCrash(labelAt(step, model).body);
  const afterAccess = findPredecessors(body, (each) => accesses.inStatement(each) > 0);
  const predicates = model.claims.flatMap(({ predicate }) => predicate ?? []);
  const isClaimed = (slot: number): boolean => readsOf(predicates, model).has(slot);
  const inBlock = (block: Block): readonly Diagnostic[] => {
    const [at = -1, next] = block.flatMap((each, index) => (accesses.inStep([each]) > 0 ? index : []));
    const access = block[at];
    if (access === undefined || afterAccess.has(access) || accesses.inStep([access]) > 1) return [];
    return block.slice(at + 1, next).flatMap((second) => {
      if (second.kind !== "assign" || second.implicit || !cells.isLocal(second, step.process)) return [];
      const { slot, span } = second;
      const isToLocal = (each: Statement): boolean => each.kind === "assign" && each.slot === slot;
      const first = block.slice(0, at).find(isToLocal);
      if (first === undefined || isToLocal(access) || !isClaimed(slot)) return [];
      return localAroundAccess(span, first.span, present(model.variables[slot]).name, stepNameOf(step, model));
    });
  };
  return [body, ...statementsIn(body).flatMap(blocksOf)].flatMap(inBlock);
}

export function findRepeatedGhost(step: LabelPlace, slot: number, model: Model): readonly Diagnostic[] {
  const isWrite = (statement: Statement): boolean =>
    partsOf(statement).some((each) => each.kind === "assign" && each.slot === slot);
  const { name } = present(model.variables[slot]);
  return [...findPredecessors(withoutCrash(labelAt(step, model).body), isWrite)].flatMap(([second, first]) =>
    isWrite(second) ? ghostAssignedTwice(second.span, first.span, name, stepNameOf(step, model)) : [],
  );
}

/** Leaves out assertions and assignments to ghosts, which are no part of the program. */
export function programExprsOf(block: Block, cells: Cells): readonly Expr[] {
  const isObserver = (each: Statement) =>
    each.kind === "assert" || (each.kind === "assign" && cells.isGhost(each.slot));
  return statementsIn(block)
    .filter((each) => !isObserver(each))
    .flatMap(ownExpressions);
}

/** A label or a local changes together with some access, so a step that reads it would miss interleavings. */
export function findForeignReads(step: LabelPlace, cells: Cells): readonly Diagnostic[] {
  const { model } = cells;
  const errors: Diagnostic[] = [];
  const walk = walkAsMember(model, present(model.processes[step.process]), (access, isOwnKey) => {
    const { name, role, scope } = present(model.variables[access.slot]);
    if (!("process" in role) || scope?.kind === "temporary") return;
    if (role.process === step.process && isOwnKey) return;
    const part = role.kind === "pc" ? "the label" : `the local \`${name}\``;
    errors.push(foreignState(access.span, stepNameOf(step, model), part));
  });
  for (const expr of programExprsOf(labelAt(step, model).body, cells)) walk.visitExpr(expr);
  return errors;
}

/** An action can read labels, as a timeout does: each value of a label lasts for at least one state. */
export function findLocalsInAction({ name, parameters, body }: Action, cells: Cells): readonly Diagnostic[] {
  const errors: Diagnostic[] = [];
  const walk = new AccessWalk(cells.model, {
    access({ slot, span }) {
      const local = present(cells.model.variables[slot]);
      if (local.role.kind === "local") errors.push(foreignState(span, name, `the local \`${local.name}\``));
    },
  });
  for (const expr of [...parameters.map(({ set }) => set), ...programExprsOf(body, cells)]) walk.visitExpr(expr);
  return errors;
}

/** `step` is undefined in `on crash`. */
export function findRecursiveReads(exprs: readonly Expr[], step: string | undefined, cells: Cells): Diagnostic[] {
  const errors: Diagnostic[] = [];
  const expr = (part: Expr): void => {
    if (part.kind !== "call") return;
    const { name, body, result } = present(cells.model.definitions[part.definition]);
    if (result !== undefined && cells.readsCell(body)) errors.push(recursiveRead(part.span, name, step));
  };
  const walk = new AccessWalk(cells.model, { access: () => {}, expr });
  for (const each of exprs) walk.visitExpr(each);
  return errors;
}
