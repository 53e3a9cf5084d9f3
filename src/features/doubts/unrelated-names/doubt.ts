import { present } from "../../../core/base/present.js";
import { findingOn } from "../../../core/contracts/finding.js";
import { type Remark, withoutRemarks } from "../../../core/contracts/remark.js";
import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import { asWritten, isImported, type Model } from "../../../core/language/model.js";
import { AccessWalk, type StateAccess } from "../../../core/model/analysis/accesses.js";
import type { Action, Block, Expr, Process, Statement } from "../../../core/model/ir.js";
import { initialExprOf, slotsWrittenIn } from "../../../core/model/program/program.js";
import { fairnessExprsOf } from "../../../core/model/steps.js";
import { summaryOf } from "../../../core/model/values/evaluation-rules.js";
import { statementsIn } from "../../../core/model/visit.js";

/*
 * Finds the declarations that no claim depends on. The dependencies are overestimated, so that no declaration is
 * reported wrongly. A claim depends on what it reads. If it depends on a variable, it also depends on everything that a
 * step which writes the variable reads: in guards and values alike, the label of the process, and the source of the
 * initial value. `done when`, constraints, fairness and `assert` count as claims, because they affect the result.
 * `says` and `show` do not. A constant that a type uses determines the possible values, and is never reported.
 * Nor is an imported constant: a spec may use only a part of a library. The names of a procedure, a loop or a step
 * are left to the warnings about unused names.
 */

export const unrelatedNames: Doubt<Model> = {
  find: ({ exact }, { original }) => (exact && original.claims.length > 0 ? findUnrelated(asWritten(original)) : []),
  // Dropping a constraint can leave a variable or a constant without a reader.
  renumbered: { carry: (found) => withoutRemarks(found, ({ code }) => code === "no claim depends on") },
};

/** Returns the variables and constants that no claim depends on; none if this is unknown or there are no claims. */
export function findUnrelated(model: Model): Remark[] {
  if (model.claims.length === 0 || model.claims.some(({ predicate }) => predicate === undefined)) return [];
  const needed = new Cone(model);
  const variables = model.variables.flatMap(({ name, role, scope, span }, slot): Remark[] => {
    if (role.kind === "pc" || scope !== undefined || needed.slots.has(slot)) return [];
    return [findingOn("no claim depends on", { what: role.kind === "channel" ? "channel" : "variable", name, span })];
  });
  const constants = model.constants.flatMap(({ name, inTypes, span }, index): Remark[] => {
    if (inTypes || isImported(span, model) || needed.constants.has(index)) return [];
    return [findingOn("no claim depends on", { what: "constant", name, span })];
  });
  return [...constants, ...variables].sort((left, right) => left.span.start - right.span.start);
}

/** True if the statement may disable a branch. */
function mayExclude(statement: Statement, model: Model): boolean {
  if (statement.kind === "send") return present(model.channels[statement.channel]).max !== undefined;
  if (statement.kind === "pick") return statement.binders.some(({ set }) => set.kind !== "domain");
  return statement.kind === "when" || statement.kind === "receive";
}

/** The variables and constants that claims depend on. */
class Cone {
  readonly slots = new Set<number>();
  readonly constants = new Set<number>();
  readonly #visited = new Set<Expr | Block>();
  readonly #model: Model;
  readonly #walk: AccessWalk;
  /** For each slot, the functions that add what its writers read. */
  readonly #writers: (() => void)[][];

  constructor(model: Model) {
    this.#model = model;
    this.#walk = new AccessWalk(model, {
      access: (access) => this.#addAccess(access),
      expr: (expr) => this.#addReferenced(expr),
    });
    this.#writers = model.variables.map(() => []);
    for (const each of model.initialisations)
      this.#addWriter([], [each.slot], () => this.#addExpr(initialExprOf(each)));
    this.#addWriter(model.init, [], () => this.#addBlock(model.init));
    this.#addInitialGuards();
    for (const action of model.actions) this.#addWriter(action.body, [], () => this.#addAction(action));
    for (const process of model.processes) {
      for (const { body } of process.labels)
        this.#addWriter(body, [process.pc], () => this.#addProcess(process, [{ body }]));
    }
    for (const { predicate } of [...model.claims, ...model.constraints]) this.#addExpr(predicate);
    for (const { condition } of model.assumptions) this.#addExpr(condition);
    this.#addExpr(model.done);
    for (const expr of fairnessExprsOf(model)) this.#addExpr(expr);
    // Iteration over a set includes the elements added meanwhile.
    for (const slot of this.slots) for (const addReads of present(this.#writers[slot])) addReads();
  }

  #addWriter(body: Block, alsoWritten: readonly number[], addReads: () => void): void {
    if (statementsIn(body).some(({ kind }) => kind === "assert")) addReads();
    for (const slot of [...alsoWritten, ...slotsWrittenIn(body, this.#model)]) this.#writers[slot]?.push(addReads);
  }

  /** A guard of `init`, or an empty set of initial values, excludes values of the variables before it. */
  #addInitialGuards(): void {
    const model = this.#model;
    if (statementsIn(model.init).some((statement) => mayExclude(statement, model))) this.#addBlock(model.init);
    for (const { initial } of model.initialisations)
      if (initial.kind === "in" && summaryOf(initial.set, model).isFlexible) this.#addExpr(initial.set);
  }

  #addAction({ parameters, body }: Action): void {
    for (const { set } of parameters) this.#addExpr(set);
    this.#addBlock(body);
  }

  #addProcess(process: Process, labels: readonly { readonly body: Block }[] = process.labels): void {
    this.slots.add(process.pc);
    this.#addExpr(process.set);
    for (const { body } of labels) this.#addBlock(body);
  }

  #addBlock(block: Block): void {
    if (this.#visited.has(block)) return;
    this.#visited.add(block);
    this.#walk.visitBlock(block);
  }

  #addExpr(expr: Expr | undefined): void {
    if (expr === undefined || this.#visited.has(expr)) return;
    this.#visited.add(expr);
    this.#walk.visitExpr(expr);
  }

  #addAccess({ slot, mode }: StateAccess): void {
    // A send is a guard if the mailbox may be full, and then reads it.
    const isGuard =
      mode === "send" && this.#model.channels.some((each) => each.slot === slot && each.max !== undefined);
    if (isGuard || mode === "read" || mode === "receive") this.slots.add(slot);
  }

  #addReferenced(expr: Expr): void {
    const { constants, actions, processes } = this.#model;
    if (expr.kind === "constant") {
      this.constants.add(expr.index);
      this.#addExpr(constants[expr.index]?.value);
    }
    if (expr.kind === "at") this.#addExpr(present(processes[expr.process]).set);
    // A change of any variable can decide whether a step is taken.
    if (expr.kind === "taken") for (const slot of this.#model.variables.keys()) this.slots.add(slot);
    if (expr.kind !== "enabled" && expr.kind !== "taken") return;
    if (expr.step.kind === "action") this.#addAction(present(actions[expr.step.index]));
    else this.#addProcess(present(processes[expr.step.index]));
  }
}
