import type { Expr, RunDeclaration, RunLine, RunStep } from "./ast.js";
import { definedOnly } from "./visit.js";

/** Returns the outermost expressions of a run, in the order of the text. */
export function runExpressions({ lines }: Pick<RunDeclaration, "lines">): readonly Expr[] {
  return lines.flatMap(lineExpressions);
}

function lineExpressions(line: RunLine): readonly Expr[] {
  if ("condition" in line) return [line.condition];
  return "step" in line ? definedOnly([line.count, ...stepExpressions(line.step)]) : [];
}

function stepExpressions(step: RunStep): readonly Expr[] {
  return definedOnly([...step.arguments, step.message, ...step.choices.map(({ value }) => value)]);
}

export function isLoss({ name }: RunStep): boolean {
  return name.text.startsWith("lose ");
}
