import type { FieldDeclaration, Node, TypeDeclaration, TypeExpr, VariantDeclaration } from "../syntax/ast.js";
import { PrintContext } from "./context.js";
import { exprDoc } from "./expressions.js";
import { bracketed } from "./lists.js";
import { align, type Doc, group, line, nest, render } from "./pretty-printer.js";

export function typeDoc(type: TypeExpr, ctx: PrintContext): Doc {
  switch (type.kind) {
    case "boolType":
      return "bool";
    case "intType":
      return "int";
    case "namedType":
      return type.name.text;
    case "rangeType":
      return [exprDoc(type.low, ctx), "..", type.high === undefined ? "" : exprDoc(type.high, ctx)];
    case "symmetricType":
      return ["symmetric ", exprDoc(type.size, ctx)];
    case "recordType":
      return bracketed("{", type.fields, "}", type.span, ctx, fieldDoc);
    case "tupleType":
      return bracketed("(", type.items, ")", type.span, ctx, typeDoc);
    case "variantsType":
      return type.hasLeadingBar ? group(false, align(barredDoc(type.variants, ctx))) : variantsDoc(type.variants, ctx);
    case "optionType":
      return [isLooserThanOption(type.of) ? parenthesise(type.of, ctx) : typeDoc(type.of, ctx), "?"];
    case "setType":
      return ["set of ", elementDoc(type.of, ctx)];
    case "seqType":
      return seqDoc(type, ctx);
    case "functionType":
      return [elementDoc(type.key, ctx), " -> ", typeDoc(type.value, ctx)];
  }
}

function seqDoc({ of, max }: Extract<TypeExpr, { kind: "seqType" }>, ctx: PrintContext): Doc {
  if (max === undefined) return ["seq of ", elementDoc(of, ctx)];
  const element = mayTakeMax(of) ? parenthesise(of, ctx) : elementDoc(of, ctx);
  return ["seq of ", element, " max ", exprDoc(max, ctx)];
}

/** Prints the type after `set of` or before `->`. A function type needs parentheses there. */
function elementDoc(type: TypeExpr, ctx: PrintContext): Doc {
  return type.kind === "functionType" ? parenthesise(type, ctx) : typeDoc(type, ctx);
}

function isLooserThanOption({ kind }: TypeExpr): boolean {
  return kind === "setType" || kind === "seqType" || kind === "functionType" || kind === "optionType";
}

/** True if the type ends in a `seq of` or a range without bound, which may take a following `max`. */
export function mayTakeMax(type: TypeExpr): boolean {
  switch (type.kind) {
    case "rangeType":
      return type.high === undefined;
    case "seqType":
      return type.max === undefined || mayTakeMax(type.of);
    case "setType":
      return mayTakeMax(type.of);
    case "functionType":
      return mayTakeMax(type.value);
    default:
      return false;
  }
}

/** Prints the type at the end of a declaration. `(0..)` keeps its parentheses: the next word might become its bound. */
export function lastTypeDoc(type: TypeExpr, declaration: Node, ctx: PrintContext): Doc {
  const last = lastPartOf(type);
  const isOpen = last.kind === "rangeType" && last.high === undefined;
  const isBare = ctx.source !== undefined && last.span.end === declaration.span.end;
  return isOpen && !isBare ? parenthesise(type, ctx) : typeDoc(type, ctx);
}

function lastPartOf(type: TypeExpr): TypeExpr {
  if (type.kind === "functionType") return lastPartOf(type.value);
  return type.kind === "setType" || (type.kind === "seqType" && type.max === undefined) ? lastPartOf(type.of) : type;
}

export function parenthesise(type: TypeExpr, ctx: PrintContext): Doc {
  return ["(", typeDoc(type, ctx), ")"];
}

/** `name: T` */
function fieldDoc({ name, type }: FieldDeclaration, ctx: PrintContext): Doc {
  return [`${name.text}: `, typeDoc(type, ctx)];
}

function variantDoc({ name, fields, span }: VariantDeclaration, ctx: PrintContext): Doc {
  if (fields.length === 0) return name.text;
  return [name.text, bracketed("(", fields, ")", { start: name.span.end, end: span.end }, ctx, fieldDoc)];
}

/** Prints variants that each follow a bar. The lines break with the surrounding group. */
function barredDoc(variants: readonly VariantDeclaration[], ctx: PrintContext): Doc {
  return variants.map((variant, index): Doc => {
    const before = index === 0 ? [] : [...ctx.takeComments(variant.span.start), line];
    return [...before, "| ", align(variantDoc(variant, ctx))];
  });
}

/** Prints what follows `type T =`. Variants with a leading bar share that line, or all stand below it. */
export function definitionDoc(declaration: TypeDeclaration, ctx: PrintContext): Doc {
  const { name, definition } = declaration;
  if (definition.kind !== "variantsType" || !definition.hasLeadingBar)
    return [" ", lastTypeDoc(definition, declaration, ctx)];
  const hasBreak = ctx.hasLineBreak(name.span.end, definition.span.end);
  const comments = ctx.takeComments((definition.variants[0] ?? definition).span.start);
  return group(hasBreak, nest(2, ...comments, line, barredDoc(definition.variants, ctx)));
}

function variantsDoc(variants: readonly VariantDeclaration[], ctx: PrintContext): Doc {
  const docs = variants.map((variant, index): Doc => {
    const comments = index === 0 ? [] : ctx.takeComments(variant.span.start);
    const doc = variantDoc(variant, ctx);
    return index === 0 ? doc : [...comments, nest(-2, line, "| ", align(doc))];
  });
  const first = variants[0];
  const last = variants.at(-1);
  const hasBreak = first !== undefined && last !== undefined && ctx.hasLineBreak(first.span.end, last.span.start);
  return group(hasBreak, align(...docs));
}

export function typeText(type: TypeExpr): string {
  return render(typeDoc(type, new PrintContext(undefined, [])), Number.POSITIVE_INFINITY).trimEnd();
}
