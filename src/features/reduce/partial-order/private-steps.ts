/* Finds the labels whose steps nothing else can influence or observe, except through the messages that they move. */

import { present } from "../../../core/base/present.js";
import { isChange, type StateAccess, walkAsMember } from "../../../core/model/analysis/accesses.js";
import type { Block, Expr, Model, Process } from "../../../core/model/ir.js";
import { targetsIn } from "../../../core/model/visit.js";

interface Use extends StateAccess {
  /** True for a local or the label of the running member. */
  readonly isOwn: boolean;
}

export class PrivateSteps {
  readonly #model: Model;
  readonly #uses = new Map<Block, readonly Use[]>();
  /** The slots that are read or assigned, other than by their owner, by `at`, by `send` and by `receive`. */
  readonly #observed = new Set<number>();
  /** The slots that a step changes, and those that one changes which is not of their owner. */
  readonly #changed = new Set<number>();
  readonly #changedByOthers = new Set<number>();
  /** The sets of labels that `at` tests, by the slot of the label. */
  readonly #tested = new Map<number, (readonly number[])[]>();

  /** `done when` is left out: it is evaluated only in states without a step, and all of those are visited. */
  constructor(model: Model, claims: readonly number[]) {
    this.#model = model;
    for (const claim of claims) this.#visit([present(model.claims[claim]?.predicate)], []);
    for (const { predicate } of model.constraints) this.#visit([predicate], []);
    for (const { parameters, body } of model.actions) {
      const sets = parameters.map(({ set }) => set);
      this.#visit(sets, body);
    }
    for (const { slot } of model.channels) this.#changed.add(slot);
    for (const process of model.processes) {
      this.#changed.add(process.pc);
      for (const { body } of process.labels) this.#uses.set(body, this.#visit([], body, process));
    }
  }

  isPrivate({ pc, labels }: Process, label: number): boolean {
    const { body } = present(labels[label]);
    const isCrossed = (set: readonly number[]) =>
      targetsIn(body).some((to) => set.includes(to) !== set.includes(label));
    if (this.#observed.has(pc) || this.#tested.get(pc)?.some(isCrossed)) return false;
    return present(this.#uses.get(body)).every((use) =>
      isChange(use)
        ? !this.#observed.has(use.slot)
        : !(use.isOwn ? this.#changedByOthers : this.#changed).has(use.slot),
    );
  }

  #visit(exprs: readonly Expr[], body: Block, running?: Process): readonly Use[] {
    const uses: Use[] = [];
    const slots = running === undefined ? [] : [running.pc, ...running.locals];
    const add = (access: StateAccess, hasOwnKey: boolean) =>
      uses.push({ ...access, isOwn: slots.includes(access.slot) && hasOwnKey });
    const walk = walkAsMember(this.#model, running, add, { expr: (expr) => this.#addLabelTest(expr) });
    for (const expr of exprs) walk.visitExpr(expr);
    walk.visitBlock(body);
    for (const use of uses) this.#addUse(use);
    return uses;
  }

  #addUse({ slot, mode, isOwn }: Use): void {
    if (mode === "assign") this.#changed.add(slot);
    if (mode === "assign" && !isOwn) this.#changedByOthers.add(slot);
    const isHidden = isOwn || mode === "send" || mode === "receive" || (mode === "read" && this.#isLabel(slot));
    if (mode === "enabled" || !isHidden) this.#observed.add(slot);
  }

  #addLabelTest(expr: Expr): void {
    if (expr.kind === "variable" && this.#isLabel(expr.slot)) this.#observed.add(expr.slot);
    if (expr.kind === "at")
      this.#tested.getOrInsert(present(this.#model.processes[expr.process]).pc, []).push(expr.labels);
  }

  #isLabel(slot: number): boolean {
    return this.#model.variables[slot]?.role.kind === "pc";
  }
}
