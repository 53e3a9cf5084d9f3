import { ORDERS } from "../../../core/base/channel-order.js";
import { present } from "../../../core/base/present.js";
import type { Block, Channel, Model, Statement } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { statementsIn } from "../../../core/model/visit.js";
import { MAX_ASLEEP, type SleepSetCells, type SleepSetEffect } from "../../abi/abi.js";
import type { Code, Label, Local } from "../../wasm/function-builder.js";
import type { ModuleContext } from "../context/module-context.js";
import type { Profiling } from "../context/profiling.js";
import { isIndependent, isInsideConstraints, type Step, stepsOf } from "./independence.js";

/*
 * SLEEP SETS
 *
 * Branches that lead to a known state are counted but not emitted (P. Godefroid, Partial-Order Methods for the
 * Verification of Concurrent Systems, LNCS 1032, 1996, chapter 5). Here, states are expanded in the order in which they
 * are found. So sleep sets change neither the set of states nor which branch finds a state first.
 *
 * Proof. Consider a search without sleep sets. Step b from state p finds state s. Let a be a step that is independent
 * of b (independence.ts), is enabled in p and comes before b there. A branch of a leads from p to a state q, which is
 * found before s or equals p. In q, b has the same branches as in p. One of them leads to the state that a's branch
 * reaches from s. Since q is expanded before s, that state is known when s is expanded. So a is asleep in s: its
 * branches find nothing there, and the search is the same without them.
 *
 * If a is asleep in p, then its successor q is found before p is expanded, so before s. The rest of the proof is the
 * same. A process that is asleep in p stays asleep in s if its step is independent of b.
 *
 * With constraints, q must be inside them, because states outside are not expanded. So a must not change anything that
 * a constraint reads. State p is inside, because it is expanded.
 *
 * A sleep set is stored as one bit for each of the first MAX_ASLEEP members of processes and actions. If a step has at
 * most one branch, that branch is counted without executing it. Otherwise its branches are executed and counted. During
 * the expansion of a state, the code computes the sleep set after a step from each label, MAX_ASLEEP bits each. Labels
 * that are independent of the same steps share a column.
 */

/** Columns in a 64-bit local, and in total. After a step without a column, the sleep set is empty. */
const COLUMNS = 64 / MAX_ASLEEP;
const MAX_COLUMNS = 32;

/** The most pairs of steps whose independence is computed. With more, there are no sleep sets. */
const MAX_PAIRS = 1 << 22;

/** Which processes may be asleep, and after which steps. */
export interface SleepSetPlan {
  /** For each stepper, the bit of its first member. */
  readonly first: readonly number[];
  /** For each transition, its column, if it has one. */
  readonly columns: readonly (number | undefined)[];
  /** For each transition, a 1 in the columns of the steps that are independent of it, COLUMNS in each number. */
  readonly patterns: readonly (readonly bigint[])[];
  readonly branches: readonly BranchBounds[];
}

export interface BranchBounds {
  readonly mayBlock: boolean;
  readonly mayBranch: boolean;
}

/** Returns undefined if no process can ever be asleep. */
export function sleepSetPlan({ model, members }: Program): SleepSetPlan | undefined {
  const first: number[] = [];
  let count = 0;
  for (const stepper of model.steppers) {
    first.push(count);
    count += stepper.kind === "process" ? present(members[stepper.process]).length : 1;
  }
  if (count < 2 || model.processes.some(({ runsAlone }) => runsAlone)) return undefined;
  const steps = stepsOf(model).flat();
  // Only the first members have a bit.
  const candidates = steps.filter(
    (step) => present(first[step.owner]) < MAX_ASLEEP && isInsideConstraints(step, model),
  );
  const [classes, candidateClasses] = [classesOf(steps), classesOf(candidates)];
  if (classes.size * candidateClasses.size > MAX_PAIRS) return undefined;
  const others = [...candidateClasses.values()];
  const columnsByKey = new Map<string, readonly boolean[]>();
  const columns = new Map<string, number>();
  for (const [name, one] of classes) {
    const row = others.map((other) => isIndependent(one, other));
    const key = String(row);
    if (!row.includes(true) || (columnsByKey.size === MAX_COLUMNS && !columnsByKey.has(key))) continue;
    columnsByKey.set(key, row);
    columns.set(name, [...columnsByKey.keys()].indexOf(key));
  }
  if (columnsByKey.size === 0) return undefined;
  const numbers = new Map([...candidateClasses.keys()].map((name, number) => [name, number]));
  const candidateSet = new Set(candidates);
  const patterns = (step: Step): readonly bigint[] => {
    const number = candidateSet.has(step) ? present(numbers.get(classOf(step))) : -1;
    return patternsOf([...columnsByKey.values()].map((row) => row[number] === true));
  };
  return {
    first,
    columns: steps.map((step) => columns.get(classOf(step))),
    branches: branchBoundsOf(model),
    patterns: steps.map(patterns),
  };
}

/** Returns the effect of a transition of the member with a bit. Only the first 64 bits of columns are used. */
export function sleepSetEffect(plan: SleepSetPlan | undefined, transition: number, bit: number): SleepSetEffect {
  const column = plan?.columns[transition] ?? COLUMNS;
  const pattern = bit < MAX_ASLEEP ? (plan?.patterns[transition]?.[0] ?? 0n) << BigInt(bit) : 0n;
  return { column: column < COLUMNS ? column : undefined, pattern };
}

/** Returns one step of each class, by the name of the class. */
function classesOf(steps: readonly Step[]): ReadonlyMap<string, Step> {
  return new Map(steps.map((step) => [classOf(step), step]));
}

/** Returns the same name for steps that are independent of the same steps. */
function classOf({ owner, kind, uses }: Step): string {
  const sorted = [...uses].toSorted(([one], [other]) => one - other);
  return `${kind === "process" ? owner : ""}: ${sorted.join(" ")}`;
}

function patternsOf(independent: readonly boolean[]): readonly bigint[] {
  const patterns = Array<bigint>(Math.ceil(independent.length / COLUMNS)).fill(0n);
  independent.forEach((each, column) => {
    const at = Math.floor(column / COLUMNS);
    if (each) patterns[at] = present(patterns[at]) | (1n << BigInt(MAX_ASLEEP * (column % COLUMNS)));
  });
  return patterns;
}

function branchBoundsOf(model: Model): readonly BranchBounds[] {
  return model.steppers.flatMap((stepper): readonly BranchBounds[] => {
    if (stepper.kind === "lose") return [{ mayBlock: true, mayBranch: true }];
    if (stepper.kind === "process") {
      const { labels } = present(model.processes[stepper.process]);
      return labels.slice(0, -1).map(({ body }) => blockBounds(body, model));
    }
    const { parameters, body } = present(model.actions[stepper.action]);
    return parameters.length > 0 ? [{ mayBlock: true, mayBranch: true }] : [blockBounds(body, model)];
  });
}

/** Returns bounds that may be too wide: both may be true for a block that always has one branch. */
function blockBounds(block: Block, model: Model): BranchBounds {
  const statements = statementsIn(block);
  return {
    mayBlock: statements.some((each) => mayBlock(each, model.channels)),
    mayBranch: statements.some((each) => mayBranch(each, model.channels)),
  };
}

function mayBlock(statement: Statement, channels: readonly Channel[]): boolean {
  if (statement.kind === "send") return channels[statement.channel]?.max !== undefined;
  return ["when", "pick", "receive", "either"].includes(statement.kind);
}

/** True if the statement itself, without its nested blocks, may have several branches. */
export function mayBranch(statement: Statement, channels: readonly Channel[]): boolean {
  if (statement.kind !== "receive") return statement.kind === "pick" || statement.kind === "either";
  const { order, duplicating, hasFairLoss = false } = present(channels[statement.channel]);
  // The actor is restored after an alternative.
  return !ORDERS[order].isQueue || duplicating || hasFairLoss;
}

/** Code in `expand` that skips processes in the sleep set, and computes the sleep sets of successors. */
export class SleepSets {
  readonly #plan: SleepSetPlan;
  readonly #cells: SleepSetCells;
  readonly #profiling: Profiling | undefined;
  /** The patterns of each transition. */
  readonly #table: number;
  /** The sleep set of the expanded state. */
  readonly #sleepSet: Local;
  /** The sleep sets after each column's steps. */
  readonly #after: readonly Local[];
  /** The number of branches before a step. */
  readonly #before: Local;

  constructor(context: ModuleContext, code: Code, plan: SleepSetPlan, cells: SleepSetCells) {
    this.#profiling = context.profiling;
    this.#plan = plan;
    this.#cells = cells;
    this.#table = context.storeWords(new Uint32Array(BigUint64Array.from(plan.patterns.flat()).buffer));
    this.#sleepSet = code.local("i32");
    this.#before = code.local("i32");
    this.#after = present(plan.patterns[0]).map(() => code.local("i64"));
    // A released local may not be zero.
    for (const after of this.#after) code.i64(0).set(after);
    code.i32(cells.expanded).memory("i32.load").set(this.#sleepSet);
  }

  /** Returns the code for a member of a stepper. */
  entryOf(stepper: number, member: number): SleepSetEntry {
    const bit = present(this.#plan.first[stepper]) + member;
    return {
      unlessAsleep: (code, transitions, body) => {
        if (bit < MAX_ASLEEP) this.#unlessAsleep(code, bit, transitions, body);
        else body();
      },
      emitBranches: (code, transition, body) => {
        this.#storeNext(code, transition);
        body();
        if (bit < MAX_ASLEEP) this.#collect(code, bit, transition);
      },
    };
  }

  #unlessAsleep(code: Code, bit: number, from: Transitions, body: () => void): void {
    const branches = this.#plan.branches.slice(from.first, from.first + from.count);
    const mayBranch = branches.some((each) => each.mayBranch);
    code.block("none", (done) => {
      code.block("none", (awake) => {
        code.get(this.#sleepSet).i32(1 << bit);
        code.op("i32.and", "i32.eqz").brIf(awake);
        code.block("none", (several) => this.#countOne(code, bit, from, { done, several }));
        if (mayBranch) code.i32(this.#cells.countOnly).i32(1).memory("i32.store");
      });
      body();
      if (mayBranch) code.i32(this.#cells.countOnly).i32(0).memory("i32.store");
    });
  }

  /** Counts the branch and goes to `done` if there is exactly one. Goes to `several` if there may be more. */
  #countOne(code: Code, bit: number, { first, count, label }: Transitions, to: { done: Label; several: Label }): void {
    const branches = this.#plan.branches.slice(first, first + count);
    const branching = branches.reduce((bits, each, at) => (each.mayBranch ? bits | (1n << BigInt(at)) : bits), 0n);
    if (count > 64 || branches.every((each) => each.mayBranch)) return;
    const transition = code.local("i32");
    label();
    code.set(transition);
    if (branching !== 0n) {
      code
        .i64(branching)
        .get(transition)
        .op("i64.extend_i32_u", "i64.shr_u", "i32.wrap_i64")
        .i32(1)
        .op("i32.and")
        .brIf(to.several);
    }
    code.add(transition, first);
    this.#count(code, transition);
    this.#stayAsleep(code, bit, transition);
    code.br(to.done);
    code.release(transition);
  }

  /** Stores the sleep set after the coming step. */
  #storeNext(code: Code, transition: number): void {
    const { next, branches: emitted } = this.#cells;
    const column = this.#plan.columns[transition];
    code.i32(next);
    if (column === undefined) code.i32(0);
    else {
      code.get(present(this.#after[Math.floor(column / COLUMNS)])).i64(MAX_ASLEEP * (column % COLUMNS));
      code
        .op("i64.shr_u", "i32.wrap_i64")
        .i32((1 << MAX_ASLEEP) - 1)
        .op("i32.and");
    }
    code.memory("i32.store");
    if (this.#plan.branches[transition]?.mayBlock !== false) code.i32(emitted).memory("i32.load").set(this.#before);
  }

  /** If the transition has branches, its process is asleep after independent steps. */
  #collect(code: Code, bit: number, transition: number): void {
    const isAlwaysEnabled = this.#plan.branches[transition]?.mayBlock === false;
    this.#after.forEach((after, at) => {
      const pattern = present(this.#plan.patterns[transition]?.[at]) << BigInt(bit);
      if (pattern === 0n) return;
      code.get(after).i64(pattern);
      if (!isAlwaysEnabled) {
        code.i64(0).i32(this.#cells.branches).memory("i32.load");
        code.get(this.#before).op("i32.ne", "select");
      }
      code.op("i64.or").set(after);
    });
  }

  /** Counts a branch that is not emitted. The parent state has counted it as tried. */
  #count(code: Code, transition: Local): void {
    code.addAt(this.#cells.branches, 1);
    this.#profiling?.countSkipped(code, transition);
  }

  /** A process that is asleep stays asleep after an independent step. */
  #stayAsleep(code: Code, bit: number, transition: Local): void {
    const size = 8 * this.#after.length;
    this.#after.forEach((after, at) => {
      code.get(after).get(transition).i32(size).op("i32.mul");
      code
        .memory("i64.load", this.#table + 8 * at)
        .i64(bit)
        .op("i64.shl", "i64.or")
        .set(after);
    });
  }
}

/** Writes the code for one process of the sleep sets: a member of a process, an action, or the losses of a channel. */
export interface SleepSetEntry {
  /** Runs the body, which emits the process's branches. If the process is asleep, they are only counted. */
  unlessAsleep(code: Code, transitions: Transitions, body: () => void): void;
  /** Runs the body, which emits the branches of one of the process's transitions. */
  emitBranches(code: Code, transition: number, body: () => void): void;
}

export interface Transitions {
  readonly first: number;
  readonly count: number;
  /** Pushes the index of the enabled transition, from 0 on. */
  readonly label: () => void;
}
