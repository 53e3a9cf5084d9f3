import { present } from "../../base/present.js";
import type { Block, Expr, Model, Process, Statement, StatementNode } from "../ir.js";
import { fairnessExprsOf } from "../steps.js";
import { blocksOf, ownExpressions } from "../visit.js";
import { AccessWalk, walkAsMember } from "./accesses.js";

/* A local is live at a label if some path from there may read it before assigning it. Otherwise it is dead. */

export type Slots = ReadonlySet<number>;

export function readsOf(exprs: readonly Expr[], model: Model): Slots {
  const slots = new Set<number>();
  const walk = new AccessWalk(model, { access: ({ slot }) => slots.add(slot) });
  for (const expr of exprs) walk.visitExpr(expr);
  return slots;
}

/**
 * Returns the variables that anything uses but the process member that owns them. With `enabled` or `taken`, these are
 * all. `show` and narration do not count, because they are evaluated on real traces.
 */
export function findObserved(model: Model, selected: readonly number[]): Slots {
  const observed = new Set(readsOf(listObservers(model, selected), model));
  const ofActions = new AccessWalk(model, { access: ({ slot }) => observed.add(slot) });
  for (const { body } of model.actions) ofActions.visitBlock(body);
  for (const process of model.processes) {
    const walk = walkAsMember(model, process, (each, isOwnKey) => {
      const isOwn = process.locals.includes(each.slot) && isOwnKey;
      if (!isOwn || each.mode === "enabled") observed.add(each.slot);
    });
    for (const { body } of process.labels) walk.visitBlock(body);
  }
  return observed;
}

/** Lists the expressions outside of statements that a check evaluates in its states. */
function listObservers(model: Model, selected: readonly number[]): readonly Expr[] {
  const claims = selected.map((claim) => present(model.claims[claim]));
  return [
    ...[...claims, ...model.constraints].map(({ predicate }) => predicate),
    ...claims.flatMap(({ refinement }) => refinement?.parts.map(({ value }) => value) ?? []),
    ...model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set)),
    ...fairnessExprsOf(model),
    model.done,
  ].filter((expr) => expr !== undefined);
}

/** True if an assignment to a local of the process replaces its whole value. */
export function assignsWhole({ path }: StatementNode<"assign">, { parameter }: Process): boolean {
  return path.length === (parameter === undefined ? 0 : 1);
}

/**
 * Is among the live slots where the step may end at its own label. There an assignment counts as a read, because the
 * old value decides whether the step stutters.
 */
const MAY_STAY = -1;

/**
 * Returns the live slots for each label. The result is valid only for locals that are not observed.
 *
 * @param isStutteringSeen false for a step if a value that only decides whether it stutters is dead
 */
export function findLive(
  process: Process,
  model: Model,
  isStutteringSeen: (step: Block, label: number) => boolean,
): readonly Slots[] {
  const isSeenAt = process.labels.map(({ body }, label) => isStutteringSeen(body, label));
  const live = process.labels.map(() => new Set<number>());
  const reads = new Map<Statement, Slots>();
  const beforeBlock = (block: Block, end: Slots, from: number): Slots =>
    block.reduceRight((after, statement) => before(statement, after, from), end);
  const before = (statement: Statement, after: Slots, from: number): Slots => {
    if (statement.kind === "goto")
      return new Set([
        ...present(live[statement.label]),
        ...(statement.label === from && isSeenAt[from] ? [MAY_STAY] : []),
      ]);
    const isLoop = statement.kind === "for";
    const end = isLoop ? new Set([...after, ...beforeBlock(statement.body, after, from)]) : after;
    const blocks = blocksOf(statement);
    const slots = new Set(isLoop || blocks.length === 0 ? after : []);
    for (const block of blocks) for (const slot of beforeBlock(block, end, from)) slots.add(slot);
    if (statement.kind === "assign") {
      if (assignsWhole(statement, process) && !after.has(MAY_STAY)) slots.delete(statement.slot);
      else slots.add(statement.slot);
    }
    for (const slot of reads.getOrInsertComputed(statement, () => readsOf(ownExpressions(statement), model)))
      slots.add(slot);
    return slots;
  };
  repeatWhileGrowing(live, () => {
    for (const [at, { body }] of [...process.labels.entries()].reverse())
      for (const slot of beforeBlock(body, new Set(), at)) if (slot !== MAY_STAY) present(live[at]).add(slot);
  });
  return live;
}

/** Calls `extend` until it adds nothing to the sets. Returns its last result. */
export function repeatWhileGrowing<T>(sets: readonly Slots[], extend: () => T): T {
  const count = (): number => sets.reduce((sum, { size }) => sum + size, 0);
  for (;;) {
    const before = count();
    const result = extend();
    if (count() === before) return result;
  }
}
