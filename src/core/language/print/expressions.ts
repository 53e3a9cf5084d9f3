import type { Span } from "../../base/source.js";
import type { Binder, Expr, ExprNode, Pattern, StepReference, Template, Update } from "../syntax/ast.js";
import { levelOf } from "../syntax/operator-precedence.js";
import { levelsOf } from "../syntax/progress.js";
import { PrintContext } from "./context.js";
import { bracketed, commaSeparated, isOpened } from "./lists.js";
import { allEntries, entriesDoc, namedFieldsDoc } from "./maps.js";
import { align, type Doc, group, isBroken, join, line, nest, render } from "./pretty-printer.js";
import { typeDoc } from "./types.js";

export function exprDoc(expr: Expr, ctx: PrintContext): Doc {
  const comments = ctx.takeComments(expr.span.start);
  const doc = uncommentedDoc(expr, ctx);
  return comments.length === 0 ? doc : [...comments, doc];
}

function uncommentedDoc(expr: Expr, ctx: PrintContext): Doc {
  switch (expr.kind) {
    case "int":
      return expr.text ?? String(expr.value);
    case "bool":
      return String(expr.value);
    case "none":
      return "none";
    case "name":
      return expr.text;
    case "call":
      if (expr.fields !== undefined) return namedFieldsDoc(expr, expr.fields, ctx);
      return [
        expr.callee.text,
        bracketed("(", expr.arguments, ")", { start: expr.callee.span.end, end: expr.span.end }, ctx, exprDoc),
      ];
    case "enabled":
    case "taken":
      return ["isDeadline" in expr ? "deadline of " : `${expr.kind} `, stepReferenceDoc(expr.step, ctx)];
    case "index":
      return [exprDoc(expr.target, ctx), keysDoc(expr.keys, { start: expr.target.span.end, end: expr.span.end }, ctx)];
    case "suffix":
      return [exprDoc(expr.target, ctx), "[", exprDoc(expr.from, ctx), "..]"];
    case "field":
      return [exprDoc(expr.target, ctx), ".", expr.name.text];
    case "prime":
      return [exprDoc(expr.operand, ctx), "'"];
    case "unary":
      return [expr.operator === "-" ? "-" : `${expr.operator} `, exprDoc(expr.operand, ctx)];
    case "binary":
      return binaryDoc(expr, ctx);
    case "at": {
      const levels = levelsOf(expr).map(({ labels, hasBraces }) => {
        const names = labels.map(({ text }) => text).join(", ");
        return hasBraces ? `{${names}}` : names;
      });
      return [exprDoc(expr.process, ctx), expr.isNegated ? " not at " : " at ", levels.join(" > ")];
    }
    case "is":
      return [exprDoc(expr.subject, ctx), " is ", patternText(expr.pattern)];
    case "with":
      return withDoc(expr, ctx);
    case "quantifier":
      return scopeDoc([expr.quantifier, " ", bindersDoc(expr.binders, ctx)], expr.binders.at(-1)?.span, expr.body, ctx);
    case "the":
      return scopeDoc(
        ["the ", patternText(expr.pattern), " in ", exprDoc(expr.set, ctx)],
        expr.set.span,
        expr.body,
        ctx,
      );
    case "let": {
      const head = ["let ", patternText(expr.pattern), " = ", exprDoc(expr.value, ctx), ":"];
      const comments = ctx.takeComments(expr.body.span.start);
      const hasBreak = ctx.hasLineBreak(expr.value.span.end, expr.body.span.start);
      return group(hasBreak, align(head, ...comments, line, exprDoc(expr.body, ctx)));
    }
    case "fold": {
      const start = ["fold ", expr.accumulator.text, " = ", exprDoc(expr.initial, ctx), " for "];
      const range = [patternText(expr.pattern), " in ", exprDoc(expr.set, ctx), conditionDoc(expr.condition, ctx)];
      return scopeDoc([start, range], (expr.condition ?? expr.set).span, expr.body, ctx);
    }
    case "if":
      return ifDoc(expr, ctx);
    case "filter": {
      const head = ["{", patternText(expr.pattern), " in ", exprDoc(expr.set, ctx)];
      return [scopeDoc(head, expr.set.span, expr.predicate, ctx), ...ctx.takeComments(expr.span.end - 1), "}"];
    }
    case "map": {
      const doc = [exprDoc(expr.element, ctx), " for ", bindersDoc(expr.binders, ctx)];
      return expr.hasBraces ? ["{", doc, "}"] : doc;
    }
    case "seqMap":
      return ["[", exprDoc(expr.element, ctx), " for ", bindersDoc(expr.binders, ctx), "]"];
    case "function":
      return [scopeDoc(["[", bindersDoc(expr.binders, ctx)], expr.binders.at(-1)?.span, expr.body, ctx), "]"];
    case "set":
      return bracketed("{", expr.elements, "}", expr.span, ctx, exprDoc);
    case "seq":
      return bracketed("[", expr.elements, "]", expr.span, ctx, exprDoc);
    case "entries":
      return entriesDoc(expr, ctx);
    case "tuple":
      return bracketed("(", expr.items, ")", expr.span, ctx, exprDoc);
    case "record":
      return recordDoc(expr, ctx);
    case "match":
      return matchDoc(expr, ctx);
    case "typeSet":
      return expr.type.kind === "boolType" ? "bool" : ["(", typeDoc(expr.type, ctx), ")"];
    case "paren":
      return ["(", align(exprDoc(expr.inner, ctx), ...ctx.takeComments(expr.span.end - 1)), ")"];
  }
}

function keysDoc(keys: readonly Expr[], span: Span, ctx: PrintContext): Doc {
  return bracketed("[", keys, "]", span, ctx, exprDoc);
}

function scopeDoc(head: Doc, last: Span | undefined, body: Expr, ctx: PrintContext): Doc {
  return [head, valueAfterSign(":", last?.end ?? body.span.start, body, ctx)];
}

/**
 * Prints a value after a sign such as `=` or `:`. It goes on the next line if the author put it there or there is no
 * room. Brackets whose elements have lines of their own open on the line of the sign.
 */
export function valueAfterSign(sign: string, from: number, value: Expr, ctx: PrintContext): Doc {
  const comments = ctx.takeComments(value.span.start);
  const hasBreak = ctx.hasLineBreak(from, value.span.start);
  const doc = (): Doc => exprDoc(value, ctx);
  if (!hasBreak && comments.length === 0 && isOpenedOnSameLine(value, ctx)) return [sign, " ", doc()];
  return group(hasBreak, sign, ...comments, nest(2, line, doc()));
}

function isOpenedOnSameLine(expr: Expr, ctx: PrintContext): boolean {
  switch (expr.kind) {
    case "set":
    case "seq":
      return isOpened(expr.elements, expr.span, ctx);
    case "entries":
      return isOpened(allEntries(expr), expr.span, ctx);
    case "tuple":
      return isOpened(expr.items, expr.span, ctx);
    case "call":
      return isOpened(expr.fields ?? expr.arguments, { start: expr.callee.span.end, end: expr.span.end }, ctx);
    case "record":
      return isOpened(
        expr.fields.map(({ name }) => name),
        expr.span,
        ctx,
      );
    case "match":
      return isOpened(expr.arms, { start: expr.subject.span.end, end: expr.span.end }, ctx, true);
    default:
      return false;
  }
}

/** Operators of one precedence break together, each at the start of its line. */
function binaryDoc(expr: ExprNode<"binary">, ctx: PrintContext): Doc {
  if (expr.operator === "..") return [exprDoc(expr.left, ctx), "..", exprDoc(expr.right, ctx)];
  const links = chainOf(expr);
  const [first, ...rest] = links;
  if (first === undefined) return "";
  const docs: Doc[] = [exprDoc(first.operand, ctx)];
  let previous = first.operand;
  // If an operand breaks its lines, the operators around it break theirs.
  let hasBreak = docs.some(isBroken);
  for (const { operator, operand } of rest) {
    hasBreak ||= ctx.hasLineBreak(previous.span.end, operand.span.start);
    const comments = ctx.takeComments(operand.span.start);
    const doc = exprDoc(operand, ctx);
    hasBreak ||= isBroken(doc);
    docs.push(...comments, line, operator === "& ~" ? operator : `${operator} `, align(doc));
    previous = operand;
  }
  return group(hasBreak, align(...docs));
}

interface Link {
  readonly operator: string;
  readonly operand: Expr;
}

/** Returns the operands of one precedence. Only `=>` and long rows of an associative operator nest to the right. */
function chainOf(expr: ExprNode<"binary">): readonly Link[] {
  const level = levelOf(expr.operator);
  const links: Link[] = [];
  const open: Link[] = [{ operator: "", operand: expr }];
  for (let link = open.pop(); link !== undefined; link = open.pop()) {
    const { operator, operand } = link;
    if (operand.kind === "binary" && levelOf(operand.operator) === level) {
      open.push({ operator: operand.operator, operand: operand.right }, { operator, operand: operand.left });
    } else links.push(link);
  }
  return links;
}

function ifDoc(expr: ExprNode<"if">, ctx: PrintContext): Doc {
  const docs: Doc[] = [];
  let hasBreak = ctx.hasComments(expr.span.end);
  let rest: Expr = expr;
  while (rest.kind === "if") {
    const condition = exprDoc(rest.condition, ctx);
    const then: Expr = rest.then;
    const otherwise: Expr = rest.else;
    docs.push("if ", condition, valueAfterSign(" then", rest.condition.span.end, then, ctx));
    hasBreak ||= ctx.hasLineBreak(then.span.end, otherwise.span.start) || !ctx.isOnOneLine(then.span);
    hasBreak ||= ctx.hasLineBreak(rest.condition.span.end, then.span.start);
    docs.push(...ctx.takeComments(otherwise.span.start), line, "else ");
    rest = otherwise;
  }
  return group(hasBreak, align(...docs, align(exprDoc(rest, ctx))));
}

function withDoc({ target, updates, span }: ExprNode<"with">, ctx: PrintContext): Doc {
  const doc = exprDoc(target, ctx);
  return [doc, " with ", bracketed("{", updates, "}", { start: target.span.end, end: span.end }, ctx, updateDoc)];
}

function updateDoc(update: Update, ctx: PrintContext): Doc {
  if (update.kind === "field") return [update.name.text, ": ", exprDoc(update.value, ctx)];
  return [keysDoc(update.keys, update.span, ctx), ": ", exprDoc(update.value, ctx)];
}

function recordDoc({ fields, span }: ExprNode<"record">, ctx: PrintContext): Doc {
  const items = fields.map(({ name, value }) => ({ name, value, span: name.span }));
  return bracketed("{", items, "}", span, ctx, (field) => [field.name.text, ": ", exprDoc(field.value, ctx)]);
}

function matchDoc({ subject, arms, span }: ExprNode<"match">, ctx: PrintContext): Doc {
  const head = ["match ", exprDoc(subject, ctx), " "];
  const braces = { start: subject.span.end, end: span.end };
  return [
    head,
    bracketed(
      "{",
      arms,
      "}",
      braces,
      ctx,
      ({ pattern, body }) => [patternText(pattern), valueAfterSign(":", pattern.span.end, body, ctx)],
      line,
    ),
  ];
}

/** `A(p, _)` */
export function stepReferenceDoc({ name, arguments: list, part }: StepReference, ctx: PrintContext): Doc {
  const path = part === undefined ? "" : `.${part.text}`;
  if (list.length === 0) return name.text + path;
  const docs = list.map((argument) => (argument === undefined ? "_" : exprDoc(argument, ctx)));
  return [name.text, "(", join(docs, ", "), ")", path];
}

/** Prints an expression without comments on one line of any length. */
export function lineOf(expr: Expr): string {
  return render(exprDoc(expr, new PrintContext(undefined, [])), Number.POSITIVE_INFINITY).trimEnd();
}

/** Prints `says` with its sentences. Each `else` begins a line if the author began one between any two of them. */
export function saysLines(says: Template, ctx: PrintContext, word = "says"): readonly string[] {
  const lines: string[] = [];
  let end = says.span.end;
  for (let each: Template | undefined = says; each !== undefined; each = each.otherwise) {
    const condition = each.condition === undefined ? "" : ` if ${lineOf(each.condition)}`;
    lines.push(`${each === says ? word : "else"} ${templateText(each)}${condition}`);
    end = each.span.end;
  }
  return lines.length > 1 && ctx.hasLineBreak(says.span.end, end) ? lines : [lines.join(" ")];
}

/** Prints a string with its expressions on one line of any length. It contains no comments. */
function templateText({ parts }: Template): string {
  const texts = parts.map((part) => {
    if (typeof part === "string") return part.replaceAll("{", "{{");
    const text = lineOf(part);
    return text.startsWith("{") ? `{ ${text} }` : `{${text}}`;
  });
  return `"${texts.join("")}"`;
}

export function patternText(pattern: Pattern): string {
  switch (pattern.kind) {
    case "wildcard":
      return "_";
    case "name":
      return pattern.text;
    case "none":
      return "none";
    case "bool":
      return String(pattern.value);
    case "int":
      return pattern.text ?? String(pattern.value);
    case "equal":
      return `== ${lineOf(pattern.value)}`;
    case "variant": {
      const { name, fields } = pattern;
      const parts = pattern.arguments
        .map(patternText)
        .map((text, at) => (fields ? `${fields[at]?.text}: ${text}` : text));
      return parts.length === 0 ? name.text : `${name.text}(${parts.join(", ")})`;
    }
    case "record":
      return `{${pattern.fields.map((field) => `${field.name.text}: ${patternText(field.pattern)}`).join(", ")}}`;
    case "tuple":
      return `(${pattern.items.map(patternText).join(", ")})`;
  }
}

/** `x, y in S, z in T` */
export function bindersDoc(binders: readonly Binder[], ctx: PrintContext): Doc {
  return commaSeparated(binders, ctx, binderDoc);
}

export function bindersInParentheses(binders: readonly Binder[], ctx: PrintContext): Doc {
  return binders.length === 0 ? "" : ["(", bindersDoc(binders, ctx), ")"];
}

function binderDoc({ patterns, set, condition }: Binder, ctx: PrintContext): Doc {
  return [join(patterns.map(patternText), ", "), " in ", exprDoc(set, ctx), conditionDoc(condition, ctx)];
}

/** ` when p` */
export function conditionDoc(condition: Expr | undefined, ctx: PrintContext): Doc {
  return condition === undefined ? "" : [" when ", exprDoc(condition, ctx)];
}
