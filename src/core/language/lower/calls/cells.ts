import type { Span } from "../../../base/source.js";
import type * as ir from "../../../model/ir.js";
import type { ProcessSymbol } from "../../names/symbols.js";
import type * as ast from "../../syntax/ast.js";
import { type Context, lookUp } from "../context.js";
import { lowerChecked, withTypeCheck } from "../expressions.js";
import { currentInstance } from "../references.js";
import { readTarget, type Target } from "../var-parameters.js";
import { perMember } from "../variables.js";
import { blankOf, withBlank } from "./blanks.js";

/*
 * A cell is a variable that lowering adds: for a local or an argument of a procedure, for a `for` with labels, or for a
 * temporary. Outside its scope it has a fixed value, its blank, so it adds no states.
 */

export interface CellRequest {
  /** Requests with the same process, key and type share a cell. Their scopes must not overlap. */
  readonly key: string;
  /** Without the name of the process. */
  readonly name: string;
  readonly span: Span;
  readonly process: ProcessSymbol | undefined;
  readonly type: ir.Type;
  readonly kind: ir.Scope["kind"];
  /** A constant expression that replaces the blank of the type. */
  readonly constant?: ast.Expr | undefined;
}

export interface Cell extends CellRequest {
  readonly slot: number;
  /** `type`, with `none` if that is the blank. */
  readonly stored: ir.Type;
  /** See `Scope.labels`. */
  readonly labels: number[];
}

export function cellFor(request: CellRequest, context: Context): Cell {
  const { process, type, span, kind } = request;
  const { variables } = context;
  return context.cells.getOrInsertComputed(JSON.stringify([process?.name, request.key, type]), () => {
    const stored = request.constant === undefined ? withBlank(type) : type;
    const labels: number[] = [];
    const wish = process === undefined ? request.name : `${process.name}.${request.name}`;
    let name = wish;
    for (let number = 2; variables.some((each) => each.name === name); number++) name = `${wish}#${number}`;
    const role: ir.VariableRole =
      process === undefined
        ? { kind: "variable" }
        : { kind: "local", process: lookUp(process.declaration, context.processOf) };
    const whole = process === undefined ? stored : perMember(process, stored, context);
    const slot = variables.push({ name, doc: undefined, role, type: whole, scope: { kind, labels }, span }) - 1;
    return { ...request, slot, stored, labels };
  });
}

export function temporaryCell({ text, span }: ast.Name, type: ir.Type, context: Context): Cell {
  const request = { key: `${text} ${span.start}`, name: text, span, process: context.copy?.layout.process };
  return cellFor({ ...request, type, kind: "temporary" }, context);
}

/** Returns the cell of the running member, or of `member`. */
export function targetOfCell(
  { slot, process, stored, type }: Cell,
  span: Span,
  context: Context,
  member?: ir.Expr,
): Target {
  const key = member ?? (process && currentInstance(process, { span }, context));
  if (key === undefined) return { slot, name: span, whole: stored, path: [], type };
  const whole: ir.Type = { kind: "function", key: key.type, value: stored };
  return { slot, name: span, whole, path: [{ kind: "key", key, span }], type };
}

export function readCell(cell: Cell, span: Span, context: Context): ir.Expr {
  return readTarget(targetOfCell(cell, span, context), { type: cell.type, span });
}

/** Returns an assignment that the text does not have. */
export function fillCell(cell: Cell, value: ir.Expr, context: Context): ir.Statement {
  const { span } = value;
  const { slot, path } = targetOfCell(cell, span, context);
  return { kind: "assign", span, slot, path, value: withTypeCheck(value, cell.type), implicit: "fill" };
}

export function blankCells(cells: readonly Cell[], span: Span, context: Context): ir.Block {
  return cells.map((cell): ir.Statement => {
    const { slot, path } = targetOfCell(cell, span, context);
    return { kind: "assign", span, slot, path, value: blankOfCell(cell, span, context), implicit: "blank" };
  });
}

function blankOfCell({ constant, stored }: Cell, span: Span, context: Context): ir.Expr {
  return constant === undefined ? blankOf(stored, span, context) : lowerChecked(constant, stored, context);
}

export function initialiseCells(context: Context): readonly ir.Initialisation[] {
  return [...context.cells.values()].map((cell) => {
    const { slot, span, process } = cell;
    const parameter = process?.parameter && context.binding(process.parameter);
    return { slot, initial: { kind: "value", value: blankOfCell(cell, span, context) }, parameter, span };
  });
}
