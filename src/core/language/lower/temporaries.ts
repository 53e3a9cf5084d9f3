import type { Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { jumpsOf } from "../processes/paths.js";
import type * as ast from "../syntax/ast.js";
import { blankCells, targetOfCell, temporaryCell } from "./calls/cells.js";
import { asKind, BOOL, type Context } from "./context.js";
import { isEndOfStep } from "./continuations.js";
import { lowerChecked } from "./expressions.js";
import { lowerFor } from "./loops.js";
import { booleanLiteral } from "./patterns.js";
import type { Place } from "./places.js";
import { withAnyBounds } from "./range-checks.js";
import { lowerBlock } from "./statements.js";
import { readTarget, type Target } from "./var-parameters.js";

/*
 * A temporary is a cell that is blank between steps. It is assigned before it is read, so no step depends on its value
 * in a state. So the iterations of a loop share its cell without depending on each other: see `temporariesWithin`.
 * In a `for` within a step, `break` and `continue` set temporaries that guard the rest of the loop. So does
 * `return` in a macro.
 */

interface Temporary {
  readonly name: ast.Name;
  readonly type: ir.Type;
  readonly initial: ir.Expr;
  readonly shownAs?: ir.Binding;
}

/** Lowers the scope of a temporary, and blanks it on each way out. */
function withTemporary(
  { name, type, initial, shownAs }: Temporary,
  place: Place,
  context: Context,
  lowerScope: (target: Target, inner: Place) => ir.Block,
): ir.Block {
  const { span } = name;
  const cell = temporaryCell(name, type, context);
  const target = targetOfCell(cell, span, context);
  const blanks = blankCells([cell], span, context).map((blank) => ({ ...blank, shownAs }));
  const scope = lowerScope(target, { ...place, cleanUp: [...blanks, ...place.cleanUp] });
  const assign: ir.Statement = { kind: "assign", span, slot: target.slot, path: target.path, value: initial };
  return [assign, ...scope, ...(isEndOfStep(scope, context) ? [] : blanks)];
}

/** Lowers `var x = e` with the rest of its block. Without a declared type, its value has no bounds. */
export function lowerTemporary(
  { name, type: declared, value }: ast.StatementNode<"var">,
  place: Place,
  context: Context,
  lowerRest: (inner: Place) => ir.Block,
): ir.Block {
  const symbol = asKind(context.symbol(name), "binding");
  const type = declared === undefined ? withAnyBounds(context.bindingType(symbol)) : context.bindingType(symbol);
  const temporary = { name, type, initial: lowerChecked(value, type, context), shownAs: context.binding(symbol) };
  return withTemporary(temporary, place, context, (target, inner) => {
    // After a `return`, another copy of the same statement may follow within this scope.
    const outer = context.targets.get(symbol);
    context.targets.set(symbol, target);
    const rest = lowerRest(inner);
    if (outer !== undefined) context.targets.set(symbol, outer);
    return rest;
  });
}

/** Lowers the scope of the flag for a kind of jump. Without such a jump, there is no flag. */
export function withFlag(
  jump: ast.Statement | undefined,
  place: Place,
  context: Context,
  lower: (flag: Target | undefined, inner: Place) => ir.Block,
): ir.Block {
  if (jump === undefined) return lower(undefined, place);
  const { kind: text, span } = jump;
  const flag = { name: { text, span }, type: BOOL, initial: booleanLiteral(false, span) };
  return withTemporary(flag, place, context, lower);
}

/** Lowers a `for` without labels and calls. */
export function lowerForInStep(loop: ast.StatementNode<"for">, outer: Place, context: Context): ir.Block {
  const jumps = jumpsOf(loop.body.statements);
  const first = (word: string) => jumps.find(({ kind }) => kind === word);
  return withFlag(first("break"), outer, context, (isLeft, place) => {
    const lowerBody = (): ir.Block =>
      withFlag(first("continue"), place, context, (isSkipped, inner) => {
        const loops = [...place.loops, { break: isLeft, continue: isSkipped }];
        return lowerBlock(loop.body, 0, { ...inner, loops }, context);
      });
    const exits = [isLeft, first("return") && place.macro?.hasReturned].filter((flag) => flag !== undefined);
    if (exits.length === 0) return lowerFor(loop, lowerBody, context);
    // After an exit, the sets of later names are not evaluated either.
    const lowerFrom = ([binder, ...others]: readonly ast.Binder[]): ir.Block =>
      binder === undefined
        ? lowerBody()
        : lowerFor({ ...loop, binders: [binder] }, () => unless(exits, lowerFrom(others)), context);
    return lowerFrom(loop.binders);
  });
}

export function raiseFlag({ slot, path }: Target, span: Span): ir.Block {
  return [{ kind: "assign", span, slot, path, value: booleanLiteral(true, span) }];
}

/** Returns the flags that a statement may raise. */
export function flagsOf(statement: ast.Statement, { loops, macro }: Place): readonly Target[] {
  const flags: Partial<Record<string, Target | undefined>> = { ...loops.at(-1), return: macro?.hasReturned };
  if (!Object.values(flags).some(Boolean)) return [];
  return [...new Set(jumpsOf([statement]).flatMap(({ kind }) => flags[kind] ?? []))];
}

export function unless(flags: readonly Target[], block: ir.Block): ir.Block {
  if (block.length === 0) return [];
  return flags.reduce((then, flag): ir.Block => {
    const node = { type: BOOL, span: flag.name };
    const condition: ir.Expr = { kind: "not", ...node, operand: readTarget(flag, node) };
    return [{ kind: "if", span: node.span, condition, then, else: [] }];
  }, block);
}
