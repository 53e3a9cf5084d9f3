import type { Diagnostic } from "../../../base/diagnostic.js";
import { present } from "../../../base/present.js";
import { AccessWalk, changesOf } from "../../../model/analysis/accesses.js";
import type * as ir from "../../../model/ir.js";
import { statementsIn } from "../../../model/visit.js";
import { fairnessSelectsElement, restartMayStutter, waitSelectsElement } from "../../errors/loops.js";
import type * as ast from "../../syntax/ast.js";
import { type Context, lookUp } from "../context.js";
import type { CopiedLabel, Copy } from "./copies.js";

/*
 * A `for` over symmetric values picks each element in the step that begins its iteration. Each fixed order keeps its
 * deadlocks and its fair behaviours if that step is enabled for all elements or for none, also as fairness counts it.
 * So the rest of the step must not block, stutter, or decide whether a `fairness` declaration counts the step.
 */

export interface LoopChoice {
  readonly loop: ast.StatementNode<"for">;
  readonly copy: Copy;
  /** From the choice to the end of the step. */
  readonly rest: ir.Block;
  /** The label of the step, unless the step is known to change the state whenever it has several elements to pick. */
  readonly mayStutterAt: CopiedLabel | undefined;
}

/** Returns an error for each loop that could avoid an order. */
export function checkLoopChoices(model: ir.Model, context: Context): readonly Diagnostic[] {
  const errors = new Map<ast.Statement, Diagnostic>();
  // Inner loops come first, and their labels may also repair the outer ones.
  const reported = new Set<ir.Statement>();
  for (const choice of context.loopChoices) {
    const statements = statementsIn(choice.rest).filter((each) => !reported.has(each));
    const wait = statements.find((each) => mayBlock(each, model));
    const error = wait ? waitSelectsElement(choice.loop, wait) : checkFairness(choice, statements, model, context);
    if (error === undefined) continue;
    errors.set(choice.loop, error);
    for (const each of statements) reported.add(each);
  }
  return [...errors.values()];
}

function mayBlock(statement: ir.Statement, { channels }: ir.Model): boolean {
  if (statement.kind === "send") return present(channels[statement.channel]).max !== undefined;
  return statement.kind === "pick" ? !statement.isOfLoop : statement.kind === "when" || statement.kind === "receive";
}

function checkFairness(
  { loop, copy, mayStutterAt }: LoopChoice,
  statements: readonly ir.Statement[],
  model: ir.Model,
  context: Context,
): Diagnostic | undefined {
  const process = lookUp(copy.layout.process.declaration, context.processOf);
  const { fairness, pc } = present(model.processes[process]);
  const isOwn = ({ kind, index }: ir.StepReference): boolean => kind === "process" && index === process;
  const declarations = model.fairness.filter(({ group }) => group.some(isOwn));
  if (fairness === "none" && declarations.length === 0) return undefined;

  const cells = lookUp(loop, copy.scopes);
  const targets = new Set(statements.flatMap((each) => (each.kind === "goto" ? each.label : [])));
  if (mayStutterAt !== undefined && targets.has(mayStutterAt.index)) {
    const isInLoop = cells.every(({ labels }) => labels.includes(mayStutterAt.index));
    return restartMayStutter(loop, mayStutterAt.statement.name, isInLoop);
  }

  const changed = statements.flatMap((each) => changesOf(each, model)).map(({ slot }) => slot);
  if (targets.size > 1) changed.push(pc);
  const branches = statements.flatMap((each) => (each.kind === "either" && each.names) || []);
  for (const { group, writtenCondition, span } of declarations) {
    const primed = primedSlots(writtenCondition, model);
    const named = group.filter(isOwn).flatMap(({ part }) => part?.branches ?? []);
    const isElementRead = cells.some(({ slot }) => primed.has(slot));
    if (changed.some((slot) => primed.has(slot)) || branches.some((each) => each?.path && named.includes(each.path)))
      return fairnessSelectsElement(loop, span, isElementRead);
  }
  return undefined;
}

function primedSlots(condition: ir.Expr | undefined, model: ir.Model): ReadonlySet<number> {
  const slots = new Set<number>();
  const afterStep = new AccessWalk(model, { access: ({ slot }) => slots.add(slot) });
  const expr = (part: ir.Expr): void => {
    if (part.kind === "prime") afterStep.visitExpr(part.operand);
  };
  if (condition !== undefined) new AccessWalk(model, { access: () => {}, expr }).visitExpr(condition);
  return slots;
}
