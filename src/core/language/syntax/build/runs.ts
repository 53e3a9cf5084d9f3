import type { Node } from "ohm-js";
import { cover } from "../../../base/source.js";
import type { RunDeclaration, RunLine, RunStep } from "../ast.js";
import { stepArgumentOf } from "./expressions.js";
import { exprOf, listOf, nameOf, nameText, optional, spanOf } from "./ohm-nodes.js";

export function runOf(phrase: Node): RunDeclaration {
  const head = phrase.child(0);
  return {
    kind: "run",
    name: nameOf(head.child(1)),
    doc: undefined,
    model: optional(head.child(2), (model) => nameOf(model.child(2))),
    lines: phrase.child(1).child(0).children.map(lineOf),
    span: spanOf(phrase),
  };
}

function lineOf(line: Node): RunLine {
  const form = line.child(0);
  const { start } = spanOf(form);
  const last = form.child(form.numChildren - 1);
  if (form.ctorName === "RunLine_fails") return { kind: "fails", claim: nameOf(last), span: spanOf(form) };
  if (last.ctorName !== "RunStep") {
    const condition = exprOf(last);
    const kind = form.ctorName === "RunLine_until" ? "until" : "expect";
    return { kind, condition, span: { start, end: condition.span.end } };
  }
  const step = stepOf(last.child(0));
  const span = { start, end: step.span.end };
  if (form.ctorName === "RunLine_repeat") return { kind: "step", step, count: exprOf(form.child(0).child(1)), span };
  return { kind: form.ctorName === "RunLine_step" ? "step" : "refused", step, span };
}

function stepOf(form: Node): RunStep {
  const span = spanOf(form);
  if (form.ctorName === "RunStep_lose") {
    return {
      name: { text: `lose ${nameText(form.child(1))}`, span: cover(spanOf(form.child(0)), spanOf(form.child(1))) },
      arguments: optional(form.child(2), (key) => listOf(key.child(1)).map(stepArgumentOf)) ?? [],
      message: optional(form.child(3), (message) => stepArgumentOf(message.child(1))),
      branches: [],
      choices: [],
      span,
    };
  }
  const choiceOf = (choice: Node) => ({ name: nameOf(choice.child(0)), value: exprOf(choice.child(2)) });
  return {
    name: { text: nameText(form.child(0)).replace(/\s+/, " "), span: spanOf(form.child(0)) },
    arguments: optional(form.child(1), (list) => listOf(list.child(0).child(1)).map(stepArgumentOf)) ?? [],
    ...optional(form.child(2), (labels) => labelsOf(labels.child(0))),
    branches: optional(form.child(3), (list) => listOf(list.child(1)).map(nameOf)) ?? [],
    choices: optional(form.child(4), (list) => listOf(list.child(1)).map(choiceOf)) ?? [],
    span,
  };
}

function labelsOf(form: Node): Pick<RunStep, "from" | "to" | "isUnfinished"> {
  if (form.ctorName === "RunLabels_unfinished") return { from: nameOf(form.child(2)), isUnfinished: true };
  return { from: nameOf(form.child(1)), to: optional(form.child(2), (target) => nameOf(target.child(1))) };
}
