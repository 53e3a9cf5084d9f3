import type { PrintContext } from "../../../../core/language/print/context.js";
import { bindersDoc, exprDoc, patternText, valueAfterSign } from "../../../../core/language/print/expressions.js";
import { bracketed } from "../../../../core/language/print/lists.js";
import { type Doc, group, line, nest } from "../../../../core/language/print/pretty-printer.js";
import { typeDoc } from "../../../../core/language/print/types.js";
import type { Expr, LinearizableDeclaration, OperationArm } from "../../../../core/language/syntax/ast.js";
import { CLAUSES } from "../../../../core/language/syntax/visit.js";

export function linearizableDoc(claim: LinearizableDeclaration, ctx: PrintContext): Doc {
  const { name, object, type, initial, maxPending, arms, span } = claim;
  const braces = { start: (maxPending ?? initial).span.end, end: span.end };
  return [
    `linearizable ${name.text} from ${object.text}: `,
    typeDoc(type, ctx),
    valueAfterSign(" =", type.span.end, initial, ctx),
    group(false, clauseDoc("pending max", maxPending, ctx)),
    " ",
    bracketed("{", arms, "}", braces, ctx, armDoc, line),
  ];
}

/** Each clause has its own line if the arm is too long, or if the author wrote it on several. */
function armDoc(arm: OperationArm, ctx: PrintContext): Doc {
  const patterns = arm.patterns.map((pattern) => patternText(pattern));
  const clauses = CLAUSES.map((word) => (word === "pick" ? pickDoc(arm, ctx) : clauseDoc(word, arm[word], ctx)));
  const hasBreak = ctx.hasLineBreak(arm.span.start, arm.span.end);
  return [`${arm.procedure.text}(${patterns.join(", ")})`, group(hasBreak, ...clauses)];
}

function pickDoc({ pick = [] }: OperationArm, ctx: PrintContext): Doc {
  const [first] = pick;
  if (first === undefined) return "";
  return nest(2, ...ctx.takeComments(first.span.start), line, "pick ", bindersDoc(pick, ctx));
}

function clauseDoc(words: string, value: Expr | undefined, ctx: PrintContext): Doc {
  if (value === undefined) return "";
  return nest(2, ...ctx.takeComments(value.span.start), line, `${words} `, exprDoc(value, ctx));
}
