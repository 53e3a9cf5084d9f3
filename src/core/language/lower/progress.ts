import { present } from "../../base/present.js";
import { isInside, type Span } from "../../base/source.js";
import type * as ir from "../../model/ir.js";
import { boundInProgressBlock } from "../errors/proofs.js";
import { progressLineText } from "../print/progress.js";
import type * as ast from "../syntax/ast.js";
import { ConstantError, checkType } from "./bounds.js";
import type { Context } from "./context.js";
import { lowerValue } from "./expressions.js";
import { lowerGroup } from "./fairness.js";
import { lowerBinders } from "./patterns.js";

export function lowerProgress({ claim, lines, span }: ast.ProgressDeclaration, context: Context): ir.Progress {
  checkBoundsIn(span, context);
  const [first] = lines;
  const wait =
    first?.kind === "while" ? { condition: lowerValue(present(first.items[0]), context), span: first.span } : undefined;
  return { claim: claim.text, wait, lines: lines.flatMap((line) => lowerLine(line, context)), span };
}

/** A type such as `(2..N -> bool)` would exclude N = 1 from the proofs of all claims. */
function checkBoundsIn(block: Span, context: Context): void {
  const { conditions = [], names = [] } = context.symbolic ?? {};
  const known = conditions.length;
  for (const written of context.typed.writtenType.keys())
    if (isInside(written.span, block)) checkType(written, context);
  const added = conditions[known];
  if (added !== undefined) throw new ConstantError(boundInProgressBlock(added.span, names));
}

function lowerLine(line: ast.ProgressLine, context: Context): readonly ir.ProgressLine[] {
  const headOf = (item: ast.Expr | ast.StepGroup) => ({
    binders: lowerBinders(line.binders, context),
    text: progressLineText(line, item),
    span: item.span,
  });
  switch (line.kind) {
    case "while":
      return [];
    case "decreases":
      return line.items.map((item) => ({ kind: "decreases", ...headOf(item), measure: lowerValue(item, context) }));
    case "least":
      return line.items.map((item) => ({ kind: "least", ...headOf(item), key: lowerValue(item, context) }));
    case "helpful":
      return line.items.map((item) => ({
        kind: "helpful",
        ...headOf(item),
        group: lowerGroup(item.group, context),
        condition: item.condition && lowerValue(item.condition, context),
      }));
  }
}
