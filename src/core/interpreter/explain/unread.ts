import { isInside } from "../../base/source.js";
import type { Expr, Model } from "../../model/ir.js";
import { hasPart, ownExpressions } from "../../model/visit.js";
import { isPlace } from "../semantics/access.js";
import type { Assignment, Frame, Read } from "../semantics/frame.js";

/**
 * Returns the variables whose collections a step changes without using their elements. It may test whether they are
 * empty, and filter them. A diagram shows the messages that such a step removes as lost.
 */
export function findUnread(uses: readonly (Read | Assignment)[], frame: Frame): ReadonlySet<number> {
  const { model } = frame.program;
  const writes = uses.filter((use) => use.kind === "write");
  const unread = new Set(writes.flatMap(({ slot, old }) => (typeof old === "object" && old !== null ? slot : [])));
  if (unread.size === 0) return unread;
  const conditions = frame.accesses?.executed().flatMap((code) => ("kind" in code ? ownExpressions(code) : [])) ?? [];
  const isTest = ({ span }: Read): boolean =>
    [...new Set(conditions)].some((each) =>
      hasPart(each, model.definitions, (part) => isInside(span, testedBy(part, model)?.span ?? NOWHERE)),
    );
  // A step that takes the head of a queue and then acts has received it, even if the message has no content.
  const isFiltered = ({ slot, span }: Read): boolean =>
    writes.some(
      (write) =>
        write.slot === slot && isInside(span, write.expr.span) && (writes.length === 1 || isFilter(write.expr)),
    );
  for (const use of uses)
    if (use.kind === "read" && unread.has(use.slot) && !isFiltered(use) && !isTest(use)) unread.delete(use.slot);
  return unread;
}

const NOWHERE = { start: -1, end: -1 };

function isFilter(expr: Expr): boolean {
  if (expr.kind === "check") return isFilter(expr.operand);
  return expr.kind === "difference" ? isFilter(expr.right) : expr.kind === "filter";
}

/** Returns the place `s` of `s != {}`, `s == []`, `size(s) > 0` and `len(s) >= 1`. */
function testedBy(expr: Expr, model: Model): Expr | undefined {
  if (expr.kind !== "equal" && expr.kind !== "compare") return undefined;
  const { left, right } = expr;
  const bound = expr.kind === "compare" && (expr.operator === ">=" || expr.operator === "<") ? 1 : 0;
  const isCount = left.kind === "builtin" && (left.name === "size" || left.name === "len");
  const isEmpty =
    right.kind === "literal" ? isCount && right.value === bound : "elements" in right && right.elements.length === 0;
  const place = isCount ? left.arguments[0] : left;
  return isEmpty && place && isPlace(place, model) ? place : undefined;
}
