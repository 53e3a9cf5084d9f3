import type { Node } from "ohm-js";
import type { Comparison, NarratedStep, NarrationWord } from "../ast.js";
import { templateOf } from "./expressions.js";
import { exprOf, nameOf, optional, spanOf } from "./ohm-nodes.js";

export function narratedStepOf(step: Node): NarratedStep {
  return {
    owner: nameOf(step.child(0)),
    label: optional(step.child(1), (phrase) => nameOf(phrase.child(1))),
    clauses: step.child(2).children.map((clause) => ({
      word: clause.child(0).sourceString as NarrationWord,
      template: templateOf(clause),
      span: spanOf(clause),
    })),
    span: spanOf(step),
  };
}

export function comparisonOf(phrase: Node): Comparison {
  const [view] = phrase.child(3).children;
  return {
    title: phrase.child(1).sourceString.slice(1, -1),
    model: optional(phrase.child(2), (model) => nameOf(model.child(1))),
    view: view && exprOf(view.child(1)),
    ends: view && optional(view.child(2), (ends) => exprOf(ends.child(1))),
    span: spanOf(phrase),
  };
}
