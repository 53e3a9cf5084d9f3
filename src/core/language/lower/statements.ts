import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { unwrapped } from "../../model/ir.js";
import { WILDCARD } from "../../model/terms.js";
import { type Call, isTemporary } from "../names/symbols.js";
import { hasSteps, isEndless, isLoop } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { setOperationOf } from "../syntax/set-updates.js";
import { isJump } from "../syntax/statement-kinds.js";
import { lowerEntry, lowerReturn } from "./calls/calls.js";
import { blankCells, fillCell } from "./calls/cells.js";
import { type Position, statementAt } from "./calls/copies.js";
import { expandMacro, lowerMacroReturn, lowerMacrosIn, lowerWhen } from "./calls/macros.js";
import { type Context, INT, lookUp } from "./context.js";
import { isEndOfStep, lowerAfter, lowerEndOfBlock, lowerGoto, ownLabel } from "./continuations.js";
import { lowerChecked, lowerExpr, lowerLet, lowerTemplate, lowerValue, withTypeCheck } from "./expressions.js";
import { lowerFirstIteration } from "./loops-with-steps.js";
import { lowerMailbox, lowerReceive } from "./messages.js";
import { lowerNamedBranch } from "./narration.js";
import { lowerBinders, lowerPattern } from "./patterns.js";
import { noteGuest, type Place } from "./places.js";
import { lowerAssignment, lowerTarget } from "./targets.js";
import { flagsOf, lowerForInStep, lowerTemporary, raiseFlag, unless } from "./temporaries.js";
import { bindsNames, lowerBindingWhen, lowerToMatch } from "./variant-tests.js";

/**
 * Lowers the statements of a block from `from` on, up to the first label: reaching a label is a `goto` that ends the
 * step.
 *
 * @param returned the call in the first statement, if it has just returned
 */
export function lowerBlock(block: ast.Block, from: number, start: Place, context: Context, returned?: Call): ir.Block {
  const lowered: ir.Statement[] = [];
  const dropsDeadCode = context.copy?.layout.dropsDeadCode;
  let place = start;
  for (let index = from; index < block.statements.length; index++) {
    const position = { block, index, outer: place.outer };
    const statement = statementAt(position);
    const call = context.typed.resolved.calls.get(statement);
    if (dropsDeadCode) context.countCopy(statement.span);
    place = noteGuest(statement, statement === returned?.statement ? "result" : "whole", place, context);
    const lowerRest = (inner: Place): ir.Block => lowerBlock(block, index + 1, inner, context);
    const add = (own: ir.Block): ir.Block => {
      place.guest?.previous?.lowered.push(...own);
      lowered.push(...own);
      return lowered;
    };
    if (call !== undefined && call !== returned) return add(lowerEntry(call, place, context));
    const value = statement.kind === "match" ? statement.subject : "value" in statement ? statement.value : undefined;
    if (value !== undefined) add(lowerMacrosIn(value, place, context));
    if (statement.kind === "var" && isTemporary(context.symbol(statement.name)))
      return add(lowerTemporary(statement, place, context, lowerRest));
    if (statement.kind === "when" && bindsNames(statement.condition, context)) {
      add(lowerMacrosIn(statement.condition, place, context));
      const lowerAfterWaits = (waits: ir.Block): ir.Block => {
        place.guest?.previous?.lowered.push(...waits);
        return lowerRest(place);
      };
      return [...lowered, ...lowerBindingWhen(statement, context, lowerAfterWaits)];
    }
    if (statement !== call?.use) add([lowerStatement(statement, position, place, context)].flat());
    if (statement.kind === "label" || isJump(statement) || (dropsDeadCode && isEndOfStep(lowered, context))) break;
    const flags = flagsOf(statement, place);
    if (flags.length > 0) return add(unless(flags, lowerRest(place)));
  }
  return lowered;
}

function lowerStatement(
  statement: ast.Statement,
  position: Position,
  place: Place,
  context: Context,
): ir.Statement | ir.Block {
  const { span } = statement;
  const inside = { ...place, outer: position };
  const inner = (body: ast.Block): ir.Block => lowerBlock(body, 0, inside, context);
  const jumpTo = ({ text }: ast.Name): ir.Block => lowerGoto(text, span, place, context);
  switch (statement.kind) {
    case "skip":
    case "crash":
      return [];
    case "label":
      return jumpTo(statement.name);
    case "goto":
      return jumpTo(statement.label);
    case "break":
    case "continue":
      return lowerLoopExit(statement, place, context);
    case "return":
      if (place.macro !== undefined) return lowerMacroReturn(statement, place, context);
      return lowerReturn(statement.value, span, place, context);
    case "var": {
      const cell = lookUp(statement.name, present(context.copy).cells);
      // A proof by induction does not know that the cell is blank already.
      if (cell.constant !== undefined) return blankCells([cell], span, context);
      return fillCell(cell, lowerExpr(statement.value, context), context);
    }
    case "assign":
      if (statement.operator !== undefined) return lowerIncrement(statement, statement.operator, context);
      return lowerAssignment(statement, context);
    case "when":
      return lowerWhen(statement, place, context);
    case "assert": {
      const condition = lowerValue(statement.condition, context);
      return { kind: "assert", span, condition, says: context.inDisplay(() => lowerTemplate(statement.says, context)) };
    }
    case "let":
      return { kind: "let", span, ...lowerLet(statement, context) };
    case "if": {
      const branches = statement.branches.map(({ condition, body }, at, { length }) => ({
        uses: lowerMacrosIn(condition, place, context),
        test: bindsNames(condition, context) ? lowerToMatch(condition, context) : lowerValue(condition, context),
        then: inner(body),
        marks: [context.arms.of(body, "if", condition), at + 1 < length ? [] : context.arms.of(statement.else, "else")],
      }));
      const last = statement.else === undefined ? [] : inner(statement.else);
      return branches.reduceRight<ir.Block>((rest, { uses, test, then, marks }) => {
        if ("kind" in test) return [...uses, { kind: "if", span, condition: test, then, marks, else: rest }];
        const arms = [
          { pattern: test.pattern, body: then },
          { pattern: WILDCARD, body: rest },
        ];
        return [...uses, { kind: "match", span, subject: test.subject, arms, marks }];
      }, last);
    }
    case "either": {
      const marks = statement.branches.map((body) => context.arms.of(body, "either"));
      const branches = statement.branches.map(inner);
      const names = statement.branches.map((branch) => lowerNamedBranch(branch, context));
      return { kind: "either", span, branches, marks, ...(names.some(Boolean) && { names }) };
    }
    case "pick":
      return { kind: "pick", span, binders: lowerBinders(statement.binders, context), body: inner(statement.body) };
    case "for":
      if (hasSteps(statement, context.typed.resolved)) return lowerFirstIteration(statement, inside, context);
      return lowerForInStep(statement, inside, context);
    case "while": {
      const uses = lowerMacrosIn(statement.condition, place, context);
      const condition = lowerValue(statement.condition, context);
      // Every iteration reaches a label: one inside the body, or the loop's own, which is reached before each test.
      const own = ownLabel(position);
      const dropsDeadCode = context.copy?.layout.dropsDeadCode;
      const body = inner(statement.body);
      const then =
        own === undefined || (dropsDeadCode && isEndOfStep(body, context)) ? body : [...body, ...jumpTo(own)];
      if (dropsDeadCode && isEndless(statement)) return then;
      const marks = [context.arms.of(statement.body, "while", statement.condition)];
      return [...uses, { kind: "if", span, condition, then, else: [], marks }];
    }
    case "send": {
      const { channel, key, message } = lowerMailbox(statement.channel, context);
      return { kind: "send", span, channel, key, message: lowerChecked(statement.message, message, context) };
    }
    case "receive":
      return lowerReceive(statement, context);
    case "match": {
      const subject = lowerExpr(statement.subject, context);
      const arms = statement.arms.map((arm) => ({
        pattern: lowerPattern(arm.pattern, context),
        body: inner(arm.body),
      }));
      const marks = statement.arms.map(({ body, pattern }) => context.arms.of(body, "match", pattern));
      return { kind: "match", span, subject, arms, marks };
    }
    case "macro":
      return expandMacro(statement, place, context);
  }
}

/** Lowers `x += e` like `x := x + e`, or for a set like `x := x union e`. */
function lowerIncrement(statement: ast.StatementNode<"assign">, operator: "+" | "-", context: Context): ir.Statement {
  const { target, value, span } = statement;
  if (unwrapped(context.typeOf(target)).kind === "set")
    return lowerAssignment({ ...statement, value: setOperationOf(statement) }, context);
  const { slot, path, type } = lowerTarget(target, context);
  const sides = { left: lowerValue(target, context), right: lowerValue(value, context) };
  const result: ir.Expr = { kind: "arithmetic", type: INT, span, operator, ...sides };
  return { kind: "assign", span, slot, path, value: withTypeCheck(result, type) };
}

/** A loop with labels continues within the step, with the code after it or with its next iteration. */
function lowerLoopExit(
  { kind, span }: ast.StatementNode<"break" | "continue">,
  place: Place,
  context: Context,
): ir.Block {
  const flag = place.loops.at(-1)?.[kind];
  if (flag !== undefined) return raiseFlag(flag, span);
  let loop = present(place.outer);
  while (!isLoop(statementAt(loop))) loop = present(loop.outer);
  return kind === "break" ? lowerAfter(loop, place, context) : lowerEndOfBlock({ ...place, outer: loop }, context);
}
