import type * as ir from "../../model/ir.js";
import { followBranchPath } from "../names/step-parts.js";
import type * as ast from "../syntax/ast.js";
import { COPIES, labelsOfPath } from "./calls/copies.js";
import { BOOL, type Context, LoweredTerms, lookUp } from "./context.js";
import { lowerValue } from "./expressions.js";
import { lowerBinders } from "./patterns.js";
import { lowerStepReference } from "./references.js";

/** Lowers `A.x or B when q` as `A or B when (taken A.x or taken B) and q`. So only `taken` has to know about parts. */
export function lowerFairness(declaration: ast.FairnessDeclaration, context: Context): ir.FairnessGroup {
  const { strength, span } = declaration;
  const binders = lowerBinders(declaration.binders, context);
  const group = lowerGroup(declaration.group, context);
  const writtenCondition = declaration.condition && lowerValue(declaration.condition, context);
  const written = { strength, binders, group, writtenCondition, span };
  if (group.every(({ part }) => part === undefined)) return { ...written, condition: writtenCondition };
  const terms = new LoweredTerms(span, context);
  const taken = terms.join("or", ...group.map((step) => terms.node("taken", BOOL, { step })));
  return { ...written, condition: writtenCondition ? terms.join("and", taken, writtenCondition) : taken };
}

export function lowerGroup(group: readonly ast.StepReference[], context: Context): readonly ir.StepReference[] {
  return group.map((step) => ({
    ...lowerStepReference(step, context),
    ...(step.part && { part: lowerPart(step.name, step.part, context) }),
  }));
}

function lowerPart(owner: ast.Name, { text }: ast.Name, context: Context): ir.StepPart {
  const symbol = context.symbol(owner);
  if (symbol.kind !== "process") return { text, labels: [], branches: [text] };
  const layout = lookUp(symbol, context.layouts);
  const { nodes, name } = followBranchPath(text, layout.copies.slice(0, 1), COPIES);
  return { text, labels: labelsOfPath(text, layout), branches: nodes.map(({ path }) => [...path, name].join(".")) };
}
