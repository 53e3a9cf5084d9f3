import { mismatch } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import { isInProgressBlock } from "../syntax/progress.js";
import { checkStepGroup } from "./calls.js";
import { inferBinders } from "./collections.js";
import type { Inference } from "./context.js";
import { check, infer } from "./expressions.js";
import { requireOrdered } from "./order.js";
import type { Type } from "./typed-spec.js";
import { BOOL, INT, isNumeric } from "./unify.js";

/* The proof rule needs finite sets. Every set is finite, because only a finite type can be used as one. */

/** Requires that all claims are inferred. */
export function inferProgress(t: Inference, { lines }: ast.ProgressDeclaration): void {
  for (const line of lines) {
    inferBinders(t, line.binders, `\`${line.kind}\``, "a set or a sequence");
    switch (line.kind) {
      case "while":
        for (const condition of line.items) check(t, condition, BOOL, "the condition of a `while` must be a bool");
        break;
      case "decreases":
        for (const measure of line.items) checkMeasure(t, measure);
        break;
      case "helpful":
        for (const group of line.items) checkStepGroup(t, group);
        break;
      case "least":
        for (const key of line.items) requireOrdered(t, key, infer(t, key), "`least`");
        break;
    }
  }
}

/** The blocks of a refined spec are never lowered, and need not fit the types that its constants are given. */
export function excuseAbstractProgress({ numbers, diagnostics, resolved }: Inference): void {
  if (numbers === undefined) return;
  const kept = diagnostics.filter(({ span }) => !isInProgressBlock(span, resolved.spec));
  diagnostics.splice(0, diagnostics.length, ...kept);
}

const MEASURES = "a measure must be an int, a bool or a set";

const INSTEAD: Partial<Record<Type["kind"], string>> = {
  tuple: "write its parts with commas and without parentheses: `decreases: a, b`",
  seq: "for its length, write `len(…)`",
  function: "for a measure for each key, write `decreases(k in S): m[k]`",
  variants: "give each variant a number with `match`",
};

function checkMeasure(t: Inference, measure: ast.Expr): void {
  const checkKnown = (type: Type): void => {
    if (isNumeric(type) || type.kind === "bool" || type.kind === "set") return;
    t.report(mismatch(measure, t.describe.value(type), MEASURES, INSTEAD[type.kind]));
  };
  const type = infer(t, measure);
  t.whenKnown(type, checkKnown, () => t.reportMismatch(measure, type, INT, MEASURES));
}
