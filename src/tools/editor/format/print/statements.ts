import type { Span } from "../../../../core/base/source.js";
import type { PrintContext } from "../../../../core/language/print/context.js";
import {
  bindersDoc,
  exprDoc,
  lineOf,
  patternText,
  saysLines,
  valueAfterSign,
} from "../../../../core/language/print/expressions.js";
import { braced, bracketed, type SequenceItem, sequence } from "../../../../core/language/print/lists.js";
import {
  type Doc,
  group,
  hardLine,
  join,
  line,
  nest,
  rowsDoc,
} from "../../../../core/language/print/pretty-printer.js";
import { typeDoc } from "../../../../core/language/print/types.js";
import type {
  Arm,
  Block,
  Expr,
  Branch as NamedBlock,
  Statement,
  StatementNode,
} from "../../../../core/language/syntax/ast.js";
import { blocksOf } from "../../../../core/language/syntax/visit.js";

/** Column of labels: that of the statements of a process without labels. */
const LABEL_COLUMN = 2;
const MAX_LABEL_WIDTH = 10;

/** Returns the indentation of the statements of a body; labels increase it. */
export function bodyIndent(statements: readonly Statement[]): number {
  const widths = labelWidths(statements, 0);
  return widths.length === 0 ? 2 : LABEL_COLUMN + Math.max(2, ...widths);
}

/** Returns the width that each label needs: text, colon and blank, less its indentation. */
function labelWidths(statements: readonly Statement[], depth: number): readonly number[] {
  return statements.flatMap((statement) => {
    if (statement.kind !== "label")
      return blocksOf(statement).flatMap((body) => labelWidths(body.statements, depth + 1));
    if (isLong(statement)) return [2];
    return [statement.name.text.length + 2 - 2 * depth];
  });
}

export function statementItems(statements: readonly Statement[], ctx: PrintContext): readonly SequenceItem[] {
  return statements.map((statement, index) => ({
    span: statement.span,
    doc: () => statementDoc(statement, ctx),
    ...joinOf(statement, statements[index + 1], ctx),
  }));
}

/** A short label has its statement beside it; a longer one only if the author put it there. */
function joinOf(statement: Statement, next: Statement | undefined, ctx: PrintContext): Pick<SequenceItem, "joins"> {
  if (statement.kind !== "label" || next === undefined || next.kind === "label" || next.kind === "crash") return {};
  if (!isLong(statement)) return { joins: "always" };
  const isBeside = ctx.source !== undefined && !ctx.hasLineBreak(statement.span.end, next.span.start);
  return isBeside ? { joins: "if it fits" } : {};
}

export function withinText({ within }: { readonly within?: Expr }): string {
  return within === undefined ? "" : ` within ${lineOf(within)}`;
}

function isLong({ name, within, says }: StatementNode<"label">): boolean {
  return (says ?? within) !== undefined || name.text.length > MAX_LABEL_WIDTH;
}

/** True if the author wrote the block on one line. Without a source, true if it is short. */
function isOneLiner(block: Block, ctx: PrintContext): boolean {
  if (ctx.source === undefined) return block.statements.length <= 1;
  return ctx.isOnOneLine(block.span);
}

export function inside({ start, end }: Span): Span {
  return { start: start + 1, end: end - 1 };
}

/** Prints a block inside a group that breaks all its braces or none. */
function blockDoc(block: Block, ctx: PrintContext, isFlat: boolean): Doc {
  return braced(sequence(statementItems(block.statements, ctx), inside(block.span), ctx, isFlat), isFlat);
}

function withBody(head: Doc, block: Block, ctx: PrintContext): Doc {
  return [head, " ", blockGroup(block, ctx)];
}

export function blockGroup(block: Block, ctx: PrintContext): Doc {
  const isFlat = isOneLiner(block, ctx) && !ctx.hasComments(block.span.end);
  return group(!isFlat, blockDoc(block, ctx, isFlat));
}

function statementDoc(statement: Statement, ctx: PrintContext): Doc {
  switch (statement.kind) {
    case "label": {
      const { name, says } = statement;
      const head = name.text + withinText(statement);
      if (says === undefined) return { kind: "label", text: `${head}:`, column: LABEL_COLUMN };
      const lines = saysLines(says, ctx).map((sentence, at, all): Doc => {
        const text = sentence + (at === all.length - 1 ? ":" : "");
        return at === 0
          ? { kind: "label", text: `${head} ${text}`, column: LABEL_COLUMN }
          : { kind: "label", text, column: LABEL_COLUMN + head.length + 1 };
      });
      return join(lines, hardLine());
    }
    case "assign": {
      const { target, value, operator = ":" } = statement;
      return [exprDoc(target, ctx), valueAfterSign(` ${operator}=`, target.span.end, value, ctx)];
    }
    case "skip":
    case "break":
    case "continue":
      return statement.kind;
    case "return":
      return statement.value === undefined ? "return" : ["return ", exprDoc(statement.value, ctx)];
    case "var": {
      const { name, type, value } = statement;
      const head = [`var ${name.text}`, type === undefined ? "" : [": ", typeDoc(type, ctx)]];
      return [head, valueAfterSign(" =", (type ?? name).span.end, value, ctx)];
    }
    case "when":
      return ["when ", exprDoc(statement.condition, ctx)];
    case "assert": {
      const { condition, says } = statement;
      const head = ["assert ", exprDoc(condition, ctx)];
      if (says === undefined) return head;
      const comments = ctx.takeComments(says.span.start);
      const hasBreak = ctx.hasLineBreak(condition.span.end, says.span.start);
      return [head, group(hasBreak, nest(2, ...comments, line, join(saysLines(says, ctx), hardLine())))];
    }
    case "let": {
      const { pattern, value } = statement;
      const body = valueAfterSign(" =", pattern.span.end, value, ctx);
      return ["let ", patternText(pattern), body];
    }
    case "if":
      return branchesDoc(
        [
          ...statement.branches.map(({ condition, body }, index) => ({
            head: (): Doc => [index === 0 ? "if " : "else if ", exprDoc(condition, ctx), " "],
            body,
          })),
          ...(statement.else === undefined ? [] : [{ head: (): Doc => "else ", body: statement.else }]),
        ],
        ctx,
      );
    case "either":
      return branchesDoc(
        statement.branches.map((body, index) => ({
          head: () => [headOf(index === 0 ? "either" : "or", body, ctx), " "],
          body,
        })),
        ctx,
      );
    case "crash":
      return withBody(headOf("on", statement.body, ctx), statement.body, ctx);
    case "pick":
    case "for":
      return withBody([statement.kind, " ", bindersDoc(statement.binders, ctx)], statement.body, ctx);
    case "while":
      return withBody(["while ", exprDoc(statement.condition, ctx)], statement.body, ctx);
    case "goto":
      return `goto ${statement.label.text}`;
    case "send":
      return ["send ", exprDoc(statement.message, ctx), " to ", exprDoc(statement.channel, ctx)];
    case "receive":
      return ["receive ", patternText(statement.pattern), " from ", exprDoc(statement.channel, ctx)];
    case "match":
      return matchDoc(["match ", exprDoc(statement.subject, ctx), " "], statement.arms, statement.span, ctx);
    case "macro": {
      const { name, arguments: given, span } = statement;
      if (given.length === 0) return statement.hasEmptyParentheses ? `${name.text}()` : name.text;
      return [name.text, bracketed("(", given, ")", { start: name.span.end, end: span.end }, ctx, exprDoc)];
    }
  }
}

/** Prints an `on crash` in the column of labels. `indent`: that of the other statements, from this column. */
export function outdentedCrashDoc(body: NamedBlock, indent: number, ctx: PrintContext): Doc {
  const head = headOf("on", body, ctx);
  const items = statementItems(body.statements, ctx).map((item) => ({ ...item, indent }));
  const isFlat = isOneLiner(body, ctx) && !ctx.hasComments(body.span.end);
  return [head, " ", group(!isFlat, braced(sequence(items, inside(body.span), ctx, isFlat), isFlat))];
}

function headOf(word: string, { name, says }: NamedBlock, ctx: PrintContext): string {
  return [word, name?.text ?? [], says ? saysLines(says, ctx) : []].flat().join(" ");
}

interface Branch {
  readonly head: () => Doc;
  readonly body: Block;
}

/** Prints `if … else …` and `either … or …`: all branches on one line, each on its own, or all braces broken. */
function branchesDoc(branches: readonly Branch[], ctx: PrintContext): Doc {
  // A comment before the first brace moves after it, where it ends the line.
  const hasComment = ctx.hasComments(branches[0]?.body.span.start ?? 0);
  const isFlat = !hasComment && branches.every(({ body }) => isOneLiner(body, ctx));
  const isStacked = isFlat && branches.some(({ body }, index) => isBelow(branches[index - 1], body, ctx));
  const rows = branches.map(({ head, body }, index) => ({
    comments: index === 0 ? [] : ctx.takeComments(body.span.start),
    doc: [head(), blockDoc(body, ctx, isFlat)],
  }));
  return isStacked ? { kind: "rows", rows } : group(!isFlat, rowsDoc(rows, false));
}

function isBelow(previous: Branch | undefined, body: Block, ctx: PrintContext): boolean {
  return previous !== undefined && ctx.hasLineBreak(previous.body.span.end, body.span.start);
}

function matchDoc(head: Doc, arms: readonly Arm<Block>[], span: Span, ctx: PrintContext): Doc {
  const isFlat = ctx.isOnOneLine(span);
  const items = arms.map((arm, index) => ({
    span: arm.span,
    doc: (): Doc => [patternText(arm.pattern), ": ", blockGroup(arm.body, ctx), index < arms.length - 1 ? "," : ""],
  }));
  const start = arms[0]?.span.start ?? span.end;
  const docs = sequence(items, { start, end: span.end - 1 }, ctx, isFlat, " ");
  return group(!isFlat, head, braced(docs, isFlat));
}
