import { present } from "../../base/present.js";
import { characterAt, type Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { blocksOf, withParts } from "../../model/visit.js";
import type { Call } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { lowerReturn } from "./calls/calls.js";
import { blankCells } from "./calls/cells.js";
import { type Position, statementAt } from "./calls/copies.js";
import { cellsOfFrame } from "./calls/frames.js";
import type { Context } from "./context.js";
import { lowerAdvance } from "./loops-with-steps.js";
import type { Place } from "./places.js";
import { lowerBlock } from "./statements.js";

/*
 * The rest of a step. It runs the statements from a position in their block. On branches that reach no label there, it
 * continues after the surrounding statement, with the next iteration of a surrounding loop, and so on outwards. After
 * its last statement a process is at `done`, and a procedure returns. These pieces are lowered independently, and
 * concatenated. A piece that jumps ends the step, so the next piece runs only on the branches that fall through.
 */

/** `returned`: the call at the position, if it has just returned. */
export function lowerFrom(
  { block, index, outer }: Position,
  place: Place,
  context: Context,
  returned?: Call,
): ir.Block {
  const inBlock = { ...place, outer };
  const own = lowerBlock(block, index, inBlock, context, returned);
  return isEndOfStep(own, context) ? own : [...own, ...lowerEndOfBlock(inBlock, context)];
}

/** Lowers all that follows the end of the block of `place.outer`. */
export function lowerEndOfBlock(place: Place, context: Context): ir.Block {
  const { outer } = place;
  if (outer === undefined) {
    const { kind, declaration } = present(context.copy).routine;
    if (kind === "process") return lowerGoto("done", declaration.span, place, context);
    return lowerReturn(undefined, characterAt(declaration.span.end - 1), place, context);
  }
  const statement = statementAt(outer);
  if (statement.kind === "while") {
    const label = ownLabel(outer);
    return label === undefined ? lowerFrom(outer, place, context) : lowerGoto(label.text, label.span, place, context);
  }
  if (statement.kind !== "for") return lowerAfter(outer, place, context);
  const finished = [...place.finished, { loop: statement, copy: present(context.copy) }];
  return [...lowerAdvance(statement, place, context), ...lowerAfter(outer, { ...place, finished }, context)];
}

/** Leaves the statement at a position. */
export function lowerAfter(position: Position, place: Place, context: Context): ir.Block {
  const statement = statementAt(position);
  const blanks = blankCells(context.copy?.scopes.get(statement) ?? [], statement.span, context);
  return [...blanks, ...lowerFrom({ ...position, index: position.index + 1 }, place, context)];
}

/** Ends the step at a label of the current copy, or at `done`. */
export function lowerGoto(name: string, span: Span, place: Place, context: Context): ir.Block {
  const copy = present(context.copy);
  const label = copy.labels.get(name);
  const kept = cellsOfFrame(copy, label?.position);
  const left = cellsOfFrame(copy, place.outer).filter((cell) => !kept.includes(cell));
  const jump: ir.Statement = { kind: "goto", span, label: label?.index ?? copy.layout.labels.length };
  return [...blankCells(left, span, context), ...place.cleanUp, jump];
}

/** Returns the label directly before a statement. */
export function ownLabel({ block, index }: Position): ast.Name | undefined {
  const before = block.statements[index - 1];
  return before?.kind === "label" ? before.name : undefined;
}

/** True if every branch of the block ends the step. */
export function isEndOfStep(block: ir.Block, context: Context): boolean {
  const last = block.at(-1);
  if (last === undefined || last.kind === "goto") return last !== undefined;
  const forks = context.copy?.layout.dropsDeadCode ? ["if", "either", "match", "pick"] : ["if", "either"];
  const isFork = forks.includes(last.kind) || (last.kind === "pick" && last.isOfWhen === true);
  return isFork && blocksOf(last).every((branch) => isEndOfStep(branch, context));
}

/** Replaces the code that no branch reaches by `goto done`. It may use names that an earlier step has bound. */
export function withoutDeadCode(block: ir.Block, done: number): ir.Block {
  const end = block.findIndex(isNeverPassed);
  const dead = end < 0 ? undefined : block[end + 1];
  const isKept = dead === undefined || dead.kind === "goto";
  const kept: ir.Block = isKept ? block : [...block.slice(0, end + 1), { kind: "goto", span: dead.span, label: done }];
  const prune = (inner: ir.Block): ir.Block => withoutDeadCode(inner, done);
  return kept.map((statement) => withParts(statement, (expr) => expr, prune));
}

function isNeverPassed(statement: ir.Statement): boolean {
  if (statement.kind === "goto") return true;
  const isEndless = statement.kind === "if" && statement.condition.kind === "literal" && statement.condition.value;
  const branches = isEndless ? [statement.then] : blocksOf(statement);
  return statement.kind !== "for" && branches.length > 0 && branches.every((branch) => branch.some(isNeverPassed));
}
