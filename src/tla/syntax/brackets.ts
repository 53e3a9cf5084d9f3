/* The expressions in `{ }`, `[ ]` and `<< >>`. */
import type { Bound, Expression, Field, Update } from "./ast.js";
import { type Cursor, isWord } from "./cursor.js";
import { syntaxError } from "./errors.js";
import { parseBound, parseExpression, parseSubscript, plainNames } from "./expressions.js";
import type { Token } from "./lexer.js";
import { unexpected } from "./mistakes.js";

export function parseBraces(cursor: Cursor): Expression {
  const opening = cursor.next();
  if (cursor.accept("}")) return { kind: "set", items: [], span: cursor.from(opening) };
  const isBound = isBoundAhead(cursor);
  const stringsBefore = cursor.strings.length;
  const items = cursor.list(parseExpression);
  const [head] = items;
  if (head === undefined || items.length > 1 || !cursor.accept(":")) {
    return { kind: "set", items, span: cursor.close("}", opening) };
  }
  const bound = isBound ? asBound(head) : undefined;
  if (bound !== undefined) {
    const body = parseExpression(cursor);
    return { kind: "filter", bound, body, span: cursor.close("}", opening) };
  }
  // TLC interns the strings of the bounds before those of the body.
  const stringsOfBody = cursor.strings.splice(stringsBefore);
  const bounds = cursor.list(parseBound);
  for (const string of stringsOfBody) cursor.strings.push(string);
  return { kind: "map", bounds, body: head, span: cursor.close("}", opening) };
}

/** Reads the expression `x \in S` or `<<x, y>> \in S` as a bound. */
function asBound(expression: Expression): Bound | undefined {
  if (expression.kind !== "apply" || expression.name.text !== "\\in") return undefined;
  const [left, set] = expression.operands;
  const names = left && plainNames(left.kind === "tuple" ? left.items : [left]);
  return names && { names, isTuple: left?.kind === "tuple", set };
}

/** True before `x, y \in` and `<<x, y>> \in`. */
function isBoundAhead(cursor: Cursor): boolean {
  const isTuple = cursor.at("<<");
  let distance = isTuple ? 1 : 0;
  while (cursor.peek(distance).kind === "name" && cursor.peek(distance + 1).kind === ",") distance += 2;
  if (cursor.peek(distance++).kind !== "name") return false;
  return (!isTuple || cursor.peek(distance++).kind === ">>") && cursor.peek(distance).kind === "\\in";
}

export function parseBrackets(cursor: Cursor): Expression {
  const opening = cursor.next();
  const separator = cursor.peek(1).kind;
  if ((separator === "|->" || separator === ":") && isWord(cursor.token)) {
    const fields = cursor.list(() => parseField(cursor, separator));
    return { kind: separator === ":" ? "records" : "record", fields, span: cursor.close("]", opening) };
  }
  if (isBoundAhead(cursor)) {
    const bounds = cursor.list(parseBound);
    cursor.expect("|->", opening);
    const body = parseExpression(cursor);
    return { kind: "function", bounds, body, span: cursor.close("]", opening) };
  }
  const head = parseExpression(cursor);
  if (cursor.accept("->")) {
    const range = parseExpression(cursor);
    if (cursor.at(",")) {
      throw syntaxError(cursor.token, "expected `]`, found `,`", { hint: "write a record as `[a |-> 1, b |-> 2]`" });
    }
    return { kind: "functions", domain: head, range, span: cursor.close("]", opening) };
  }
  if (cursor.accept("EXCEPT")) {
    const updates = cursor.list(parseUpdate);
    return { kind: "except", target: head, updates, span: cursor.close("]", opening) };
  }
  if (cursor.accept("]_")) return parseAction(cursor, opening, head);
  if (!cursor.at("]") && !cursor.at(",")) throw unexpected(cursor, "`->`, `EXCEPT` or `]_`", opening);
  const hint = "write `[Next]_vars` for a step, `<<a, b>>` for a sequence, and `[a |-> 1]` for a record";
  throw syntaxError({ start: opening.start, end: cursor.token.end }, "these square brackets form no expression", {
    hint,
  });
}

function parseField(cursor: Cursor, separator: string): Field {
  const name = cursor.word();
  cursor.expect(separator);
  return { name, value: parseExpression(cursor) };
}

function parseUpdate(cursor: Cursor): Update {
  cursor.expect("!");
  const path: Expression[] = [];
  do {
    if (cursor.accept(".")) {
      const { text, span } = cursor.word();
      path.push({ kind: "string", value: text, span });
    } else if (cursor.at("[")) path.push(parseKey(cursor));
    else throw unexpected(cursor, "`[key]` or `.field`");
  } while (cursor.at(".") || cursor.at("["));
  cursor.expect("=");
  return { path, value: parseExpression(cursor) };
}

/** Reads `[a]`, or `[a, b]` as a tuple. */
export function parseKey(cursor: Cursor): Expression {
  const opening = cursor.next();
  const items = cursor.list(parseExpression);
  cursor.expect("]", opening);
  return items.length === 1 && items[0] !== undefined ? items[0] : { kind: "tuple", items, span: cursor.from(opening) };
}

export function parseTuple(cursor: Cursor): Expression {
  const opening = cursor.next();
  const items = cursor.at(">>") ? [] : cursor.list(parseExpression);
  if (items.length === 1 && items[0] !== undefined && cursor.accept(">>_"))
    return parseAction(cursor, opening, items[0]);
  return { kind: "tuple", items, span: cursor.close(">>", opening) };
}

function parseAction(cursor: Cursor, opening: Token, action: Expression): Expression {
  const outer = cursor.enter();
  const subscript = parseSubscript(cursor);
  cursor.leave(outer);
  const brackets = opening.kind === "[" ? "[]" : "<<>>";
  return { kind: "action", brackets, action, subscript, span: cursor.from(opening) };
}
