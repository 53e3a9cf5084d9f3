import type { Span } from "../../base/source.js";
import type * as ir from "../../typed/ir/ir.js";
import type { ProcessSymbol } from "../names/symbols.js";
import { crashOf } from "../processes/labels.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf } from "../syntax/visit.js";
import { type Context, lookUp } from "./context.js";
import { lowerValue } from "./expressions.js";
import { lowerNamedBranch, lowerNarration } from "./narration.js";
import { labelIndex } from "./references.js";
import { lowerBlock, ownLabel } from "./statements.js";

/*
 * Lowers a process to labelled steps. The step at a label L runs the statements after L in its block. On branches that
 * reach no label there, it continues after the surrounding `if` or `either`, at the condition of a surrounding `while`,
 * and so on outwards. After the last statement the process is at `done`. Each of these pieces is lowered independently,
 * and they are concatenated. A piece that jumps ends the step, so the next piece runs only on the branches that fall
 * through.
 */

/** The continuation of a block: the position after the surrounding statement, or the condition of a loop. */
interface Continuation {
  readonly block: ast.Block;
  /** Index at which `block` continues: after the surrounding statement, or at the surrounding `while` itself. */
  readonly index: number;
  readonly next: Continuation | undefined;
}

interface LabelPosition {
  readonly label: ast.StatementNode<"label">;
  readonly after: Continuation;
}

export function lowerProcess(declaration: ast.ProcessDeclaration, pc: number, context: Context): ir.Process {
  const process = context.process(declaration);
  const positions: LabelPosition[] = [];
  collectLabels(declaration.body, undefined, positions);
  const labels = positions.map(({ label, after }): ir.Label => {
    const body = withCrash(lowerFrom(after, process, declaration.span, context), label, process, context);
    const narration = lowerNarration(declaration.name, label.name, label.says, context);
    return { name: label.name.text, body, ...narration, span: label.name.span };
  });
  const { parameter } = process;
  return {
    name: process.name,
    doc: declaration.doc,
    fairness: declaration.fairness,
    ...(crashOf(declaration) && { mayCrash: true }),
    parameter: parameter === undefined ? undefined : context.binding(parameter),
    set: declaration.parameter === undefined ? undefined : lowerValue(declaration.parameter.set, context),
    pc,
    locals: process.locals.map((local) => lookUp(local.declaration, context.slotOf)),
    labels: [...labels, { name: "done", body: [], says: undefined, span: declaration.name.span }],
    span: declaration.span,
  };
}

/** Returns `either { step } or { crash }` if the process can crash. */
function withCrash(
  step: ir.Block,
  label: ast.StatementNode<"label">,
  process: ProcessSymbol,
  context: Context,
): ir.Block {
  const crash = crashOf(process.declaration);
  if (crash === undefined) return step;
  const { span, body } = crash;
  const branches = [step, lowerBlock(body, 0, process, context)];
  const marks = [context.arms.of({ span: label.name.span, statements: [] }, "label"), context.arms.of(body, "crash")];
  return [
    { kind: "either", span, branches, marks, names: [undefined, lowerNamedBranch(body, context)], hasCrash: true },
  ];
}

/** Collects the labels of a block and of nested blocks, in source order, with the continuation of each. */
function collectLabels(block: ast.Block, next: Continuation | undefined, positions: LabelPosition[]): void {
  block.statements.forEach((statement, index) => {
    const after = { block, index: index + 1, next };
    if (statement.kind === "label") positions.push({ label: statement, after });
    const continuation = statement.kind === "while" ? { block, index, next } : after;
    for (const inner of blocksOf(statement)) collectLabels(inner, continuation, positions);
  });
}

function lowerFrom(after: Continuation, process: ProcessSymbol, end: Span, context: Context): ir.Block {
  const lowered: ir.Statement[] = [];
  for (let position: Continuation | undefined = after; position !== undefined; position = position.next) {
    const label = position === after ? undefined : loopLabel(position);
    if (label !== undefined)
      return [...lowered, { kind: "goto", span: label.span, label: labelIndex(process, label.text) }];
    lowered.push(...lowerBlock(position.block, position.index, process, context));
    if (isEndOfStep(lowered.at(-1))) return lowered;
  }
  return [...lowered, { kind: "goto", span: end, label: process.labels.length }];
}

/** Returns the label of the `while` at this position, if it has its own. */
function loopLabel(position: Continuation): ast.Name | undefined {
  return position.block.statements[position.index]?.kind === "while"
    ? ownLabel(position.block, position.index)
    : undefined;
}

/** True if every branch of the statement ends the step. */
function isEndOfStep(statement: ir.Statement | undefined): boolean {
  switch (statement?.kind) {
    case "goto":
      return true;
    case "if":
      return isEndOfStep(statement.then.at(-1)) && isEndOfStep(statement.else.at(-1));
    case "either":
      return statement.branches.every((branch) => isEndOfStep(branch.at(-1)));
    default:
      return false;
  }
}
