import { present } from "../../../base/present.js";
import { isInside, type Span } from "../../../base/source.js";
import type * as ir from "../../../model/ir.js";
import {
  type Change,
  hasPart,
  ownExpressions,
  statementsIn,
  withChildren,
  withHoles,
  withParts,
} from "../../../model/visit.js";
import type * as ast from "../../syntax/ast.js";
import { type Context, readBinding } from "../context.js";
import { lowerNamedBranch } from "../narration.js";
import { blankCells, type Cell } from "./cells.js";
import type { CopiedLabel } from "./copies.js";
import { isMemberRead } from "./lasting-names.js";

/*
 * A crash loses the calls and loops in progress, but its block reads their names as they were: `P.write.b`, `P.k`. So
 * a cell that it reads keeps its value until the `goto`, or until a new call needs the cell.
 *
 * A loop of the block can share its cell with a lost loop, and `P.write.b` may stand for that cell. So the new element
 * waits in a binding until the block calls or jumps. Code after an entry is private, and thus reads no such stand-in.
 */

/** The cells that still have their values at the crash, each with the assignment that waits for it. */
type Held = ReadonlyMap<Cell, ir.StatementNode<"assign"> | undefined>;

/** Adds to a lowered `on crash` the blanks of the cells that are in use at the crash. */
export function loseFrames(cells: readonly Cell[], recovery: ir.Block, span: Span, context: Context): ir.Block {
  const read = cells.filter((cell) => isReadIn(recovery, cell, context));
  const unread = cells.filter((cell) => !read.includes(cell));
  for (const { slot } of read) context.cellsReadAtCrash.add(slot);
  const held: Held = new Map(read.map((cell) => [cell, undefined]));
  return [...blankCells(unread, span, context), ...holdCells(recovery, held, context)];
}

function isReadIn(block: ir.Block, { slot }: Cell, { definitions }: Context): boolean {
  const exprs = statementsIn(block).flatMap(ownExpressions);
  const isRead = (part: ir.Expr): boolean => part.kind === "variable" && part.slot === slot && isMemberRead(part);
  return exprs.some((expr) => hasPart(expr, definitions, isRead));
}

/** A nested block that assigns a cell ends the step, so it changes nothing for the statements after it. */
function holdCells(block: ir.Block, atStart: Held, context: Context): ir.Block {
  if (atStart.size === 0) return block;
  const held = new Map(atStart);
  const release = (isDue: (cell: Cell) => boolean, span: Span): ir.Block =>
    [...held].flatMap(([cell, waiting]) => {
      if (waiting === undefined && !isDue(cell)) return [];
      held.delete(cell);
      return waiting ?? blankCells([cell], span, context);
    });
  return block.flatMap((original) => {
    const statement = withHeldCells(original, held, context);
    if (statement.kind === "goto") return [...release(() => true, statement.span), statement];
    if (statement.kind === "let" && statement.event?.kind === "call") {
      const { declaration } = statement.event.call;
      return [...release(({ span }) => isInside(span, declaration), statement.span), statement];
    }
    if (statement.kind !== "assign") return statement;
    const cell = [...held.keys()].find(({ slot }) => slot === statement.slot);
    if (cell === undefined) return statement;
    if (statement.implicit === "blank") {
      held.set(cell, undefined);
      return [];
    }
    const binding = context.newBinding(cell.name, cell.type);
    held.set(cell, { ...statement, value: readBinding(binding, statement.span) });
    // The sentence of a branch can use the name of a loop only if the step records it.
    const isOfLoop = isInside(cell.span, present(cell.process).declaration.span);
    const { span, value } = statement;
    return { kind: "let", span, pattern: { kind: "binding", binding }, value, ...(!isOfLoop && { isParameter: true }) };
  });
}

function withHeldCells(statement: ir.Statement, held: Held, context: Context): ir.Statement {
  const change = (expr: ir.Expr): ir.Expr => {
    for (const [cell, waiting] of held)
      if (waiting !== undefined && isPlainRead(expr, cell)) return { ...waiting.value, span: expr.span };
    return withChildren(expr, change);
  };
  const changed = withParts(statement, change, (inner) => holdCells(inner, held, context));
  if (changed.kind !== "either" || changed.names === undefined) return changed;
  return { ...changed, names: changed.names.map((name) => withSentences(name, change)) };
}

function withSentences(branch: ir.NamedBranch | undefined, change: Change): ir.NamedBranch | undefined {
  if (branch === undefined) return undefined;
  const { says, marks, by } = branch;
  return { ...branch, says: withHoles(says, change), marks: withHoles(marks, change), by: withHoles(by, change) };
}

/** A sentence is evaluated after its step. In that of a crash, the label of the crash decides what `P.write.b` is. */
export function narrateCrash(body: ast.Branch, label: CopiedLabel, context: Context): ir.NamedBranch | undefined {
  const { declaration, parameter } = label.copy.layout.process;
  const isRunning = ({ process, instance }: ir.ExprNode<"at">): boolean =>
    process === context.processOf.get(declaration) &&
    (parameter === undefined || (instance?.kind === "binding" && instance.binding === context.binding(parameter)));
  const change = (expr: ir.Expr): ir.Expr =>
    expr.kind === "at" && isMemberRead(expr) && isRunning(expr)
      ? { kind: "literal", type: expr.type, span: expr.span, value: expr.labels.includes(label.index) }
      : withChildren(expr, change);
  return withSentences(lowerNamedBranch(body, context), change);
}

/** True for `k`, but not for `P.k`. */
function isPlainRead(expr: ir.Expr, { slot, process, type, stored }: Cell): boolean {
  const entry = expr.kind === "require" && stored !== type ? expr.operand : expr;
  const whole = entry.kind === "apply" && process?.parameter !== undefined ? entry.target : entry;
  return whole.kind === "variable" && whole.slot === slot && !isMemberRead(whole);
}
