import type { Node } from "ohm-js";
import type { ProgressLine, StepGroup } from "../ast.js";
import { conditionOf } from "./expressions.js";
import { bindersOf, exprOf, listOf, optional, spanOf, stepReferenceOf } from "./ohm-nodes.js";

export function stepGroupOf(phrase: Node): StepGroup {
  return {
    group: listOf(phrase.child(0)).map(stepReferenceOf),
    condition: optional(phrase.child(1), conditionOf),
    span: spanOf(phrase),
  };
}

export function progressLineOf(line: Node): ProgressLine {
  const form = line.child(0);
  const span = spanOf(form);
  if (form.ctorName === "ProgressLine_while")
    return { kind: "while", binders: [], items: [exprOf(form.child(2))], span };
  if (form.ctorName === "ProgressLine_least")
    return { kind: "least", binders: bindersOf(form.child(1)), items: [exprOf(form.child(3))], span };
  const binders = optional(form.child(1), bindersOf) ?? [];
  const items = listOf(form.child(3));
  return form.ctorName === "ProgressLine_helpful"
    ? { kind: "helpful", binders, items: items.map(stepGroupOf), span }
    : { kind: "decreases", binders, items: items.map(exprOf), span };
}
