import { unlessThrown } from "../../base/unless-thrown.js";
import { expressionText } from "../../contracts/datum-text.js";
import { EvaluationFault, type Part } from "../../contracts/transition-system.js";
import { isBitOperator } from "../../model/bits.js";
import type { Expr } from "../../model/ir.js";
import { spelledOut } from "../../model/short-forms.js";
import { toDatum } from "../../model/values/datum.js";
import { wordsOf } from "../../model/values/words.js";
import { childrenOf } from "../../model/visit.js";
import { evaluate } from "./expressions.js";
import type { Frame } from "./frame.js";
import { PART_WORK, withinWork } from "./work.js";

/** Maximum number of parts. The trace shows the whole state. */
const MAX_PARTS = 12;

/** Collects parts in order, each text once. It skips literals and parts whose evaluation fails or takes long. */
export class InformativeParts {
  readonly list: Part[] = [];
  /** The number of details, which leave room for the other parts. */
  #details = 0;

  add(expr: Expr, frame: Frame): void {
    const text = spelledOut(expr, (span) => frame.text(span));
    if (text === "" || isAddedByLowering(expr)) return;
    if (this.list.length - this.#details >= MAX_PARTS || this.list.some((part) => part.text === text)) return;
    // Such a part may fail in the same way, and would then be explained in turn.
    if (frame.activation !== undefined && frame.summaryOf(expr).hasRecursion) return;
    const value = unlessThrown([EvaluationFault], () => withinWork(PART_WORK, () => toDatum(evaluate(expr, frame))));
    if (value !== undefined && expressionText(value) !== text)
      this.list.push({ text, value, ...wordsOf(frame.program.model).ofExpr(expr) });
  }

  /** Adds the parts of the body of a definition. */
  addDetails(parts: readonly Part[]): void {
    for (const part of parts) {
      const isKnown = expressionText(part.value) === part.text || this.list.some(({ text }) => text === part.text);
      if (isKnown || this.#details >= MAX_PARTS) continue;
      this.list.push(part);
      this.#details += 1;
    }
  }

  /** Adds the informative parts of expressions: names, look-ups and calls, but not literals. */
  addWithin(exprs: readonly Expr[], frame: Frame, also: readonly Expr["kind"][] = []): void {
    for (const expr of exprs) {
      if (isStoredKey(expr, frame)) continue;
      // Lowering puts a `let` around a `fold` over a computed sequence, and around `s[i..]`.
      const inner = expr.kind === "let" && expr.body.span.start === expr.span.start ? expr.body : expr;
      const { kind } = inner.kind === "fold" || (inner.kind === "builtin" && inner.name === "slice") ? inner : expr;
      const isOnBits = expr.kind === "arithmetic" && isBitOperator(expr.operator);
      if (REPORTED.has(kind) || isOnBits || also.includes(expr.kind)) this.add(expr, frame);
      if (isStandIn(expr, frame)) this.add(expr, frame);
      else this.addWithin(evaluableParts(expr), frame, also);
    }
  }
}

/** The key of a `var` argument has the text of an expression whose value may have changed since the call. */
function isStoredKey(expr: Expr, frame: Frame): boolean {
  const variable = expr.kind === "apply" ? expr.target : expr;
  const stored = variable.kind === "variable" ? frame.program.model.variables[variable.slot] : undefined;
  return stored?.scope?.kind === "hidden" && stored.name !== "now";
}

/** See `Model.standIns`. */
export function isStandIn(expr: Expr, { program }: Frame): boolean {
  const { standIns = [] } = program.model;
  return (
    standIns.some(({ start, end }) => start === expr.span.start && end === expr.span.end) && !isAddedByLowering(expr)
  );
}

/** True for the positions or elements of a sequence that a name ranges over. They have the text of the sequence. */
function isAddedByLowering(expr: Expr): boolean {
  const hasSameText = ({ span }: Expr): boolean => span.start === expr.span.start && span.end === expr.span.end;
  return ["builtin", "element", "set", "map"].includes(expr.kind) && childrenOf(expr).some(hasSameText);
}

/** Returns the informative parts of the operands of a failed expression, including the names bound around it. */
export function informativePartsOf(operands: readonly Expr[], frame: Frame): readonly Part[] {
  const parts = new InformativeParts();
  for (const operand of operands) parts.add(operand, frame);
  parts.addWithin(operands, frame, ["binding"]);
  return parts.list;
}

const REPORTED: ReadonlySet<Expr["kind"]> = new Set<Expr["kind"]>([
  "constant",
  "variable",
  "apply",
  "element",
  "field",
  "call",
  "recursiveCall",
  "builtin",
  "at",
  "enabled",
  "taken",
  "quantifier",
  "filter",
  "map",
  "fold",
  "the",
  "prime",
]);

/** Returns the parts that bind no further names and belong to the same state. A path has only its keys. */
function evaluableParts(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "quantifier":
    case "map":
    case "function":
      return expr.binders.slice(0, 1).map((binder) => binder.set);
    case "the":
    case "filter":
      return [expr.binder.set];
    case "fold":
      return expr.viewOf === undefined ? [expr.initial, expr.binder.set] : [];
    case "let":
      return [expr.value];
    case "match":
      return [expr.subject];
    case "enabled":
      return expr.step.arguments.filter((argument) => argument !== undefined);
    case "prime":
      return [];
    case "apply":
      // The key of a process's own local has no text of its own.
      if (expr.target.kind === "variable" && expr.key.span.start === expr.target.span.start) return [];
      return [...keysOfPath(expr.target), expr.key];
    case "element":
      return [...keysOfPath(expr.target), expr.index];
    case "field":
      return keysOfPath(expr.target);
    default:
      return childrenOf(expr);
  }
}

function keysOfPath(target: Expr): readonly Expr[] {
  switch (target.kind) {
    case "variable":
    case "constant":
    case "prime":
      return [];
    case "fold":
      return target.viewOf === undefined ? [target] : [];
    case "require":
      return keysOfPath(target.operand);
    case "apply":
    case "element":
    case "field":
      return evaluableParts(target);
    default:
      return [target];
  }
}
