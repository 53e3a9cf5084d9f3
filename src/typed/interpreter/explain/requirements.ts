import { present } from "../../../base/present.js";
import { FAR, gapBetween, type Requirement } from "../../../engine/nearest-first.js";
import { resultOrFault } from "../../../engine/transition-system.js";
import type { Block, Expr } from "../../ir/ir.js";
import type { BlockingPoint } from "../semantics/branches.js";
import { evaluate, holds } from "../semantics/expressions.js";
import type { Frame } from "../semantics/frame.js";
import { bindArguments } from "../semantics/sets.js";

/** Lists the guards and mailboxes that a branch has passed, and the conjuncts of the adjacent guards that follow. */
export function requirementsAt(point: BlockingPoint, frame: Frame): readonly Requirement[] {
  const executed = frame.accesses?.executed() ?? [];
  const blocks = executed.filter((code): code is Block => Array.isArray(code));
  const quiet = frame.withoutTrail();
  const passed = executed.slice(0, -1).flatMap((code) => {
    if (!("kind" in code)) return [];
    if (code.kind === "when") return conjunctsOf(code.condition, quiet, true);
    const isOfState = code.kind === "pick" && code.binders.some(({ set }) => frame.summaryOf(set).isFlexible);
    return code.kind === "receive" || isOfState ? { text: `${code.span.start}`, gap: 0 } : [];
  });
  if (point.kind !== "when") return [...passed, { text: `${point.span.start}`, gap: FAR }];
  const open: Requirement[] = [];
  const block = blocks.findLast((each) => each.includes(point)) ?? [point];
  for (const statement of block.slice(block.indexOf(point))) {
    if (statement.kind !== "when") break;
    open.push(...conjunctsOf(statement.condition, quiet, false));
  }
  return [...passed, ...open];
}

/** A conjunct after a false one can have an error. It then counts as false. */
function conjunctsOf(expr: Expr, frame: Frame, isPassed: boolean): readonly Requirement[] {
  if (expr.kind === "and") return [expr.left, expr.right].flatMap((side) => conjunctsOf(side, frame, isPassed));
  const isFixed = !frame.summaryOf(expr).isFlexible;
  const text = frame.text(expr.span);
  const found = resultOrFault(() => {
    const body = expr.kind === "call" ? present(frame.program.model.definitions[expr.definition]).body : undefined;
    if (expr.kind === "call" && body?.kind === "and" && !isFixed)
      return conjunctsOf(body, isPassed ? frame : bindArguments(expr, frame), isPassed);
    if (isPassed || holds(expr, frame)) return [{ text, gap: 0, isFixed }];
    const [left, right] = expr.kind === "compare" ? [expr.left, expr.right].map((side) => evaluate(side, frame)) : [];
    return [{ text, gap: gapBetween(left, right), isFixed }];
  });
  return Array.isArray(found) ? found : [{ text, gap: FAR, isFixed }];
}
