import type { Node } from "ohm-js";
import type { Span } from "../../../base/source.js";
import type {
  Binder,
  Block,
  Declaration,
  Expr,
  Name,
  Pattern,
  RunDeclaration,
  Statement,
  StepReference,
  TypeExpr,
} from "../ast.js";

/* Typed access to the operations of `tree.ts`. Ohm's nodes carry operations as properties without a type. */

export const declarationOf = (node: Node): Declaration | RunDeclaration => node.declaration();
export const typeOf = (node: Node): TypeExpr => node.type();
export const exprOf = (node: Node): Expr => node.expr();
export const patternOf = (node: Node): Pattern => node.pattern();
export const statementOf = (node: Node): Statement => node.statement();
export const blockOf = (node: Node): Block => node.block();
export const bindersOf = (node: Node): readonly Binder[] => node.binders();
export const stepReferenceOf = (node: Node): StepReference => node.stepReference();

export function spanOf(node: Node): Span {
  return { start: node.source.startIdx, end: node.source.endIdx };
}

export function nameOf(node: Node): Name {
  return { text: nameText(node), span: spanOf(node) };
}

/** Returns a name in Unicode normal form, so that equal names with differently encoded accents are equal. */
export function nameText(node: Node): string {
  return node.sourceString.normalize("NFC");
}

export function listOf(node: Node): readonly Node[] {
  return node.asIteration().children;
}

export function optional<T>(node: Node, build: (child: Node) => T): T | undefined {
  const child = node.children[0];
  return child === undefined ? undefined : build(child);
}

/** Returns the path in a string. Its span includes the quotes. */
export function fileOf(node: Node): { readonly text: string; readonly span: Span } {
  return { text: node.sourceString.slice(1, -1), span: spanOf(node) };
}

export function withinOf(deadline: Node): { readonly within: Expr } {
  return { within: exprOf(deadline.child(1)) };
}
