/* Evaluates the parts of a step that depend on no state. A name whose value is unknown stays unbound. */

import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { forEachChoice, matches } from "../../../core/interpreter/semantics/binders.js";
import { evaluate } from "../../../core/interpreter/semantics/expressions.js";
import { Frame, UnboundName } from "../../../core/interpreter/semantics/frame.js";
import { withinWork } from "../../../core/interpreter/semantics/work.js";
import { readsState } from "../../../core/model/analysis/levels.js";
import type { Binder, Block, Expr, Initialisation, Label, Process, Statement } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { allStatements } from "../../../core/model/steps.js";
import type { Value } from "../../../core/model/values/value.js";
import { blocksOf, hasStatement, statementsIn, withChildren } from "../../../core/model/visit.js";

/** Beyond these limits, values count as unknown. The first two apply to each evaluation. */
const MAX_WORK = 5000;
const MAX_CHOICES = 64;
const MAX_EVALUATIONS = 20_000;
/** The members of a process that are examined. */
const MAX_MEMBERS = 16;

type IsSought = (statement: Statement) => boolean;

export class KnownValues {
  readonly start: Frame;
  /** By slot: the variables that nothing assigns. */
  readonly #fixed: Map<number, Initialisation>;
  #evaluations = 0;

  constructor(readonly program: Program) {
    this.start = new Frame({ ...program });
    const { initialisations, init } = program.model;
    this.#fixed = new Map(initialisations.map((each) => [each.slot, each]));
    for (const each of [...statementsIn(init), ...allStatements(program.model)])
      if (each.kind === "assign") this.#fixed.delete(each.slot);
  }

  of(expr: Expr, frame: Frame): Value | undefined {
    const fixed = this.#withFixedLocals(expr);
    return this.#attempt([fixed], () => evaluate(fixed, frame));
  }

  /** Replaces each own local that nothing assigns by its initial value: `var right = i mod N + 1`. */
  #withFixedLocals(expr: Expr): Expr {
    if (expr.kind === "apply" && expr.target.kind === "variable" && expr.key.kind === "binding") {
      const local = this.#fixed.get(expr.target.slot);
      if (local?.initial.kind === "value" && local.parameter?.number === expr.key.binding.number)
        return local.initial.value;
    }
    return withChildren(expr, (child) => this.#withFixedLocals(child));
  }

  /** Returns the labels that a member may reach. Members often have roles: `if i == Leader { tell: … }`. */
  labelsOf({ labels }: Process, member: Frame): Label[] {
    const reached = new Set([0]);
    const isGoto = ({ kind }: Statement): boolean => kind === "goto";
    for (const label of reached)
      this.follow(labels[label]?.body ?? [], member.copy(), isGoto, (statement) => {
        if (statement.kind === "goto") reached.add(statement.label);
      });
    return labels.filter((_, at) => reached.has(at));
  }

  /** Visits the sought statements that may run. */
  follow(block: Block, frame: Frame, isSought: IsSought, visit: (statement: Statement, frame: Frame) => void): void {
    for (const statement of block) {
      if (isSought(statement)) visit(statement, frame);
      else if (hasStatement([statement], isSought))
        for (const [inner, entered] of this.enter(statement, frame)) this.follow(inner, entered, isSought, visit);
      if (!this.pass(statement, frame)) return;
    }
  }

  /** Returns a frame for each choice; undefined if the choices are unknown. */
  choicesOf(binders: readonly Binder[], outer: Frame): Frame[] | undefined {
    const sets = binders.map(({ set }) => set);
    return this.#attempt(sets, () => {
      const frame = outer.copy();
      const frames: Frame[] = [];
      forEachChoice(binders, frame, () => frames.push(frame.copy()) <= MAX_CHOICES);
      return frames.length <= MAX_CHOICES ? frames : undefined;
    });
  }

  membersOf(process: number): Frame[] {
    const { model, members } = this.program;
    const parameter = model.processes[process]?.parameter;
    return (members[process] ?? []).slice(0, MAX_MEMBERS).map((member) => {
      const frame = this.start.copy();
      if (parameter !== undefined && member !== undefined) frame.bind(parameter, member);
      return frame;
    });
  }

  /** Binds the names of a `let`. Returns false if the step certainly ends at the statement. */
  pass(statement: Statement, frame: Frame): boolean {
    if (statement.kind === "let") {
      const value = this.of(statement.value, frame);
      return value === undefined || matches(statement.pattern, value, frame);
    }
    return statement.kind === "when" ? this.of(statement.condition, frame) !== false : statement.kind !== "goto";
  }

  /** Returns the blocks that may run, each with its names. A loop over unknown elements runs twice. */
  enter(statement: Statement, frame: Frame): (readonly [Block, Frame])[] {
    if (statement.kind === "for" || statement.kind === "pick") {
      const unknown = statement.kind === "for" ? [frame, frame] : [frame];
      return (this.choicesOf(statement.binders, frame) ?? unknown).map((each) => [statement.body, each]);
    }
    if (statement.kind === "if") {
      const condition = this.of(statement.condition, frame);
      if (condition !== undefined) return [[condition ? statement.then : statement.else, frame]];
    }
    return blocksOf(statement).map((block) => [block, frame]);
  }

  #attempt<T>(exprs: readonly Expr[], compute: () => T): T | undefined {
    const { model } = this.program;
    if (++this.#evaluations > MAX_EVALUATIONS || exprs.some((expr) => readsState(expr, model))) return undefined;
    return unlessThrown([EvaluationFault, UnboundName], () => withinWork(MAX_WORK, compute));
  }
}
