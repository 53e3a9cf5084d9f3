import { limits } from "../../../base/limits.js";
import { present } from "../../../base/present.js";
import { callsTooDeep, tooManyCopies } from "../../errors/calls.js";
import {
  type CallGraph,
  followPath,
  labelledName,
  numberedName,
  proceduresBelow,
  withCallees,
} from "../../names/label-paths.js";
import type { Call, Control, ProcessSymbol, Routine } from "../../names/symbols.js";
import { startsInLoop } from "../../processes/labels.js";
import { hasSteps } from "../../processes/paths.js";
import type * as ast from "../../syntax/ast.js";
import { blocksOf, statementsIn } from "../../syntax/visit.js";
import { ConstantError } from "../bounds.js";
import { type Context, type Instance, lookUp } from "../context.js";
import type { Cell } from "./cells.js";
import { findEnteredLoops } from "./entered-loops.js";

/*
 * A process has a copy of a procedure's labels for each chain of calls that leads to it. So a label determines the
 * whole stack, and no return address is stored. The copies form a tree, whose root is the body of the process.
 */

/** A statement in a body, with the statements around it. */
export interface Position {
  readonly block: ast.Block;
  readonly index: number;
  readonly outer: Position | undefined;
}

export interface Copy {
  readonly layout: Layout;
  readonly routine: Routine;
  /** Undefined for the root. */
  readonly caller: { readonly copy: Copy; readonly call: Call; readonly position: Position } | undefined;
  /** The parts of the path after `at` that means this copy alone. */
  readonly path: readonly string[];
  /** Undefined for the root. */
  readonly instance: Instance | undefined;
  readonly labels: Map<string, CopiedLabel>;
  readonly callees: Map<Call, Copy>;
  /** The cell of each name, of each stored key of a `var` argument, and of the pending elements of each loop. */
  readonly cells: Map<ast.Node, Cell>;
  /** The cells that last for the whole call, under the declaration, and those of each loop. */
  readonly scopes: Map<ast.Node, Cell[]>;
}

export interface CopiedLabel {
  /** Into `Process.labels`. */
  readonly index: number;
  readonly name: string;
  readonly statement: ast.StatementNode<"label">;
  readonly copy: Copy;
  readonly position: Position;
}

/** The labels of a process. */
export interface Layout {
  readonly process: ProcessSymbol;
  /** The root is the first. */
  readonly copies: Copy[];
  /** In source order, with those of a copy in the place of its call. Without `done`. */
  readonly labels: CopiedLabel[];
  /**
   * True if code that no step reaches must be left out, because it may lack a result or never end. Other processes keep
   * it: checkpoints store the numbers of its arms.
   */
  readonly dropsDeadCode: boolean;
  readonly enteredLoops: Control["nonEmptyLoops"];
}

export const COPIES: CallGraph<Copy> = {
  routineOf: ({ routine }) => routine,
  calleeOf: ({ callees }, call) => lookUp(call, callees),
};

/** @throws ConstantError if there are too many copies */
export function layOut(process: ProcessSymbol, context: Context): Layout {
  const isInlining = (s: ast.Statement): boolean =>
    s.kind === "break" || s.kind === "continue" || (s.kind === "for" && hasSteps(s, context.typed.resolved));
  const dropsDeadCode =
    process.calls.length > 0 ||
    startsInLoop(process.declaration) ||
    statementsIn(process.declaration.body).some(isInlining);
  const layout: Layout = {
    process,
    copies: [],
    labels: [],
    dropsDeadCode,
    enteredLoops: findEnteredLoops(process, context),
  };
  addCopy({ layout, routine: process, caller: undefined, path: [], instance: undefined }, context);
  return layout;
}

function addCopy(head: Pick<Copy, "layout" | "routine" | "caller" | "path" | "instance">, context: Context): Copy {
  const copy: Copy = { ...head, labels: new Map(), callees: new Map(), cells: new Map(), scopes: new Map() };
  copy.layout.copies.push(copy);
  addLabels(copy.routine.declaration.body, undefined, copy, context);
  return copy;
}

function addLabels(block: ast.Block, outer: Position | undefined, copy: Copy, context: Context): void {
  const { layout } = copy;
  // The first label is the initial one, even if an `on crash` with a call stands before it.
  const rank = ({ kind }: ast.Statement): number => (kind === "crash" ? 1 : 0);
  for (const [index, statement] of [...block.statements.entries()].toSorted(([, a], [, b]) => rank(a) - rank(b))) {
    const position = { block, index, outer };
    const call = context.typed.resolved.calls.get(statement);
    if (call !== undefined) copy.callees.set(call, addCallee({ copy, call, position }, context));
    if (statement.kind === "label") {
      const name = [...copy.path, statement.name.text].join(".");
      const label = { index: layout.labels.length, name, statement, copy, position };
      layout.labels.push(label);
      copy.labels.set(statement.name.text, label);
    }
    for (const inner of blocksOf(statement)) addLabels(inner, position, copy, context);
  }
}

function addCallee(caller: NonNullable<Copy["caller"]>, context: Context): Copy {
  const { copy, call } = caller;
  const { layout } = copy;
  const { span } = (stackOf(copy)[1]?.caller ?? caller).call.name;
  if (copy.path.length >= limits.callDepth.value) throw new ConstantError(callsTooDeep(span));
  context.copiedLabels += Math.max(1, call.procedure.labels.length);
  if (context.copiedLabels > limits.copiedLabels.value) throw new ConstantError(tooManyCopies(span, "copiedLabels"));
  const substitution = context.inCopy(copy, () => context.substitutionWithDisplay(call.use));
  const { parameter } = layout.process;
  const instance = { substitution, bindings: new Map(parameter && [[parameter, context.binding(parameter)]]) };
  const path = [...copy.path, nameOfCall(call, copy.routine)];
  return addCopy({ layout, routine: call.procedure, caller, path, instance }, context);
}

/** Returns the simplest part of a path that means only this call. */
function nameOfCall(call: Call, caller: Routine): string {
  const others = [caller, ...proceduresBelow(caller)].flatMap(({ calls }) => calls).filter((each) => each !== call);
  const isOnly = others.every(({ procedure }) => procedure !== call.procedure);
  return isOnly ? call.procedure.name : (labelledName(call) ?? numberedName(call, caller));
}

/** Returns the copies from the root to this one. */
export function stackOf(copy: Copy): readonly Copy[] {
  return [...(copy.caller === undefined ? [] : stackOf(copy.caller.copy)), copy];
}

/** Returns the statements around a position and the one at it, the innermost first. */
export function statementsAround(innermost: Position | undefined): readonly ast.Statement[] {
  const found: ast.Statement[] = [];
  for (let position = innermost; position !== undefined; position = position.outer) found.push(statementAt(position));
  return found;
}

export function statementAt({ block, index }: Position): ast.Statement {
  return present(block.statements[index]);
}

/** Returns the indices of the labels of a copy and of those below it. */
export function labelsWithin(copy: Copy): readonly number[] {
  const labels = withCallees([copy], COPIES).flatMap((each) => [...each.labels.values()]);
  return labels.map(({ index }) => index).toSorted((a, b) => a - b);
}

/** Returns the indices of the labels that a name after `at` means. */
export function labelsOfPath(path: string, { copies, labels }: Layout): readonly number[] {
  if (path === "done") return [labels.length];
  return followPath(path, copies.slice(0, 1), COPIES).flatMap(({ node, label }) =>
    label === undefined ? labelsWithin(node) : lookUp(label, node.labels).index,
  );
}
