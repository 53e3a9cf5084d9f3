import type { PrintContext } from "../../../../core/language/print/context.js";
import { exprDoc, stepReferenceDoc } from "../../../../core/language/print/expressions.js";
import { braced, type SequenceItem, sequence } from "../../../../core/language/print/lists.js";
import { type Doc, group, join } from "../../../../core/language/print/pretty-printer.js";
import type { RunDeclaration, RunLine, RunStep } from "../../../../core/language/syntax/ast.js";
import { isLoss } from "../../../../core/language/syntax/runs.js";

export function runItem(run: RunDeclaration, ctx: PrintContext): SequenceItem {
  return { span: run.span, documentation: run.doc, doc: () => runDoc(run, ctx) };
}

/** Each line stands alone, because the next one could continue the name of a step such as `expect`. */
function runDoc({ name, model, lines, span }: RunDeclaration, ctx: PrintContext): Doc {
  const head = `run ${name.text} ${model === undefined ? "" : `in model ${model.text} `}`;
  if (lines.length === 0 && !ctx.hasComments(span.end)) return [head, "{ }"];
  const items = lines.map((line) => ({ span: line.span, doc: () => lineDoc(line, ctx) }));
  const docs = sequence(items, { start: (model ?? name).span.end, end: span.end - 1 }, ctx, false);
  return [head, group(true, braced(docs, false))];
}

function lineDoc(line: RunLine, ctx: PrintContext): Doc {
  if ("condition" in line) return [`${line.kind} `, exprDoc(line.condition, ctx)];
  if (line.kind === "fails") return `fails ${line.claim.text}`;
  const repeat = line.count === undefined ? "" : ["repeat ", exprDoc(line.count, ctx), " times "];
  return [line.kind === "refused" ? "refused " : repeat, (isLoss(line.step) ? lossDoc : stepDoc)(line.step, ctx)];
}

function lossDoc({ name, arguments: keys, message }: RunStep, ctx: PrintContext): Doc {
  const docs = keys.map((key) => (key === undefined ? "_" : exprDoc(key, ctx)));
  return [
    name.text,
    keys.length === 0 ? "" : ["[", join(docs, ", "), "]"],
    message ? [": ", exprDoc(message, ctx)] : "",
  ];
}

function stepDoc(step: RunStep, ctx: PrintContext): Doc {
  const { from, to, isUnfinished, branches, choices } = step;
  return [
    stepReferenceDoc(step, ctx),
    from === undefined ? "" : `: ${isUnfinished ? "in " : ""}${from.text}`,
    to === undefined ? "" : ` -> ${to.text}`,
    branches.length === 0 ? "" : ` (${branches.map(({ text }) => text).join(", ")})`,
    choices.map(({ name, value }, at) => [at === 0 ? " with " : ", ", `${name.text} = `, exprDoc(value, ctx)]),
  ];
}
