/* Definitions, declarations and instances, in modules and in `LET`. */
import type { Declaration, Definition, Instance, Name, Recursive, Substitution } from "./ast.js";
import { type Cursor, nameOf } from "./cursor.js";
import { parseArgument, parseBound, parseExpression } from "./expressions.js";
import type { Token } from "./lexer.js";
import { unexpected } from "./mistakes.js";
import { INFIX, isOperator, POSTFIX, PREFIX } from "./operators.js";

/** True if the next tokens can start a definition, or a definition with a mistake. */
export function isAtDefinition(cursor: Cursor): boolean {
  const second = cursor.peek(1).kind;
  if (cursor.at("name")) return ["==", "(", "["].includes(second) || INFIX.has(second) || POSTFIX.has(second);
  return PREFIX.has(cursor.kind) && second === "name" && cursor.peek(2).kind === "==";
}

/** `first` is the `LOCAL` before the definition, if there is one. */
export function parseDefinition(cursor: Cursor, first: Token = cursor.token): Definition {
  const isLocal = first.kind === "LOCAL";
  if (cursor.at("name") && cursor.peek(1).kind === "[") {
    const name = cursor.name();
    const bounds = cursor.enclosed(parseBound, "]");
    cursor.expect("==");
    return { kind: "function", isLocal, name, bounds, body: parseExpression(cursor), span: cursor.from(first) };
  }
  const { name, parameters } = parseHead(cursor);
  cursor.expect("==");
  if (cursor.at("INSTANCE")) {
    const instance = parseInstance(cursor);
    return { kind: "namedInstance", isLocal, name, parameters, instance, span: cursor.from(first) };
  }
  return { kind: "operator", isLocal, name, parameters, body: parseExpression(cursor), span: cursor.from(first) };
}

function parseHead(cursor: Cursor): { readonly name: Name; readonly parameters: readonly Declaration[] } {
  const parameter = (): Declaration => ({ name: cursor.name(), arity: 0 });
  if (PREFIX.has(cursor.kind)) return { name: nameOf(cursor.next()), parameters: [parameter()] };
  const left = parameter();
  const { kind } = cursor;
  if (POSTFIX.has(kind) && cursor.peek(1).kind === "==") return { name: nameOf(cursor.next()), parameters: [left] };
  if (INFIX.has(kind) && cursor.peek(2).kind === "==") {
    return { name: nameOf(cursor.next()), parameters: [left, parameter()] };
  }
  return { name: left.name, parameters: kind === "(" ? cursor.enclosed(parseDeclaration, ")") : [] };
}

/** Reads `x`, `F(_, _)`, `_ + _`, `-. _` or `_ ^+`. */
export function parseDeclaration(cursor: Cursor): Declaration {
  if (PREFIX.has(cursor.kind) && cursor.peek(1).kind === "_") {
    const name = nameOf(cursor.next());
    cursor.next();
    return { name, arity: 1 };
  }
  if (cursor.accept("_")) {
    if (POSTFIX.has(cursor.kind)) return { name: nameOf(cursor.next()), arity: 1 };
    if (!INFIX.has(cursor.kind)) throw unexpected(cursor, "an infix or postfix operator");
    const name = nameOf(cursor.next());
    cursor.expect("_");
    return { name, arity: 2 };
  }
  const name = cursor.name();
  if (!cursor.at("(")) return { name, arity: 0 };
  return { name, arity: cursor.enclosed(() => cursor.expect("_"), ")").length };
}

export function parseRecursive(cursor: Cursor): Recursive {
  const first = cursor.next();
  return { kind: "recursive", declarations: cursor.list(parseDeclaration), span: cursor.from(first) };
}

/** `first` is the `LOCAL` before `INSTANCE`, if there is one. */
export function parseInstance(cursor: Cursor, first: Token = cursor.token): Instance {
  cursor.next();
  const module = cursor.word();
  const substitutions = cursor.accept("WITH") ? cursor.list(parseSubstitution) : [];
  return { kind: "instance", isLocal: first.kind === "LOCAL", module, substitutions, span: cursor.from(first) };
}

function parseSubstitution(cursor: Cursor): Substitution {
  const name = isOperator(cursor.kind) ? nameOf(cursor.next()) : cursor.name();
  cursor.expect("<-");
  return { name, value: parseArgument(cursor) };
}

/** Reads from `LET` to `IN`. */
export function parseLetDefinitions(cursor: Cursor): (Definition | Recursive)[] {
  const opening = cursor.next();
  const definitions: (Definition | Recursive)[] = [];
  do {
    definitions.push(cursor.at("RECURSIVE") ? parseRecursive(cursor) : parseDefinition(cursor));
  } while (cursor.at("RECURSIVE") || isAtDefinition(cursor));
  cursor.expect("IN", opening);
  return definitions;
}
