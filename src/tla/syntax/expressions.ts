/*
 * A Pratt parser (Pratt, "Top down operator precedence", 1973) in which each operator has a range of precedence.
 * Two operators whose ranges overlap need parentheses, unless they are the same and associative.
 */
import { correcting, type Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Arm, Bound, Expression, Name, Selector } from "./ast.js";
import { parseBraces, parseBrackets, parseKey, parseTuple } from "./brackets.js";
import { type Cursor, nameOf } from "./cursor.js";
import { parseLetDefinitions } from "./definitions.js";
import { precedenceError, syntaxError } from "./errors.js";
import { numberValue, stringValue, type Token } from "./lexer.js";
import { checkAlignment, conflict, EXPRESSION, isDefinitionAt, unexpected } from "./mistakes.js";
import { INFIX, isOperator, type Operator, POSTFIX, PREFIX } from "./operators.js";

const CONJUNCTIVE = ["/\\", "\\E", "LET"];
/** The other tokens whose operand can be a conjunction. */
const LOOSE = ["\\/", "=>", "<=>", "~>", "-+->", "\\A", "\\AA", "\\EE", "CHOOSE", "IF", "CASE", "LAMBDA"];

/** The operator whose right operand is being read. */
interface Pending {
  readonly operator: Operator;
  readonly token: Token;
}

export function parseExpression(cursor: Cursor, pending?: Pending): Expression {
  const outer = cursor.enter();
  const first = cursor.token;
  const isItem = cursor.peek(-1) === cursor.bullet;
  /** The first bullet outside its column. */
  let slip: { readonly warning: Diagnostic; readonly kind: string; readonly isInChain: boolean } | undefined;
  let lastOperator = 0;
  let left = parseOperand(cursor, pending);
  const isList = left.kind === "list";
  let factors: Expression[] | undefined;
  for (;;) {
    const { kind, token } = cursor;
    if (kind === "[") {
      left = { kind: "index", target: left, key: parseKey(cursor), span: cursor.from(first) };
    } else if (cursor.accept(".")) {
      left = { kind: "field", target: left, name: cursor.word(), span: cursor.from(first) };
    } else {
      const infix = INFIX.get(kind);
      const operator = infix ?? POSTFIX.get(kind);
      if (operator === undefined || (pending !== undefined && takesOperand(pending, operator, token))) break;
      const warning = token.isFirstInLine ? checkAlignment(cursor, left.kind === "list") : undefined;
      if (warning !== undefined) {
        // Between the columns of two lists, it may be meant for the outer one.
        const isOfOneList = isItem || checkAlignment(cursor, false) === undefined;
        slip ??= { warning, kind, isInChain: isList ? first.kind === kind && isOfOneList : isItem };
      }
      lastOperator = cursor.index;
      cursor.next();
      const operands: Expression[] = kind === "\\X" && factors !== undefined ? factors : [left];
      if (infix !== undefined) operands.push(parseExpression(cursor, { operator, token }));
      factors = kind === "\\X" ? operands : undefined;
      left = { kind: "apply", name: nameOf(token), operands, span: cursor.from(first) };
    }
    cursor.grow();
  }
  if (
    slip !== undefined &&
    !(slip.isInChain && endsChain(cursor, lastOperator, slip.kind)) &&
    !isConjunction(cursor, first)
  )
    cursor.warnings.push(slip.warning);
  cursor.leave(outer);
  return left;
}

/** True if aligning changes nothing: the last operator is a bullet, and its operand has taken in no other. */
function endsChain({ tokens, index }: Cursor, lastOperator: number, bullet: string): boolean {
  const [last, ...operand] = tokens.slice(lastOperator, index);
  if (last?.kind !== bullet) return false;
  return !operand.some(
    ({ kind, column, isFirstInLine }) => isFirstInLine && kind === bullet && column <= last.column + 2,
  );
}

/** True if the open item, or else the text from `first`, nests only `/\`, `\E` and `LET`. All groupings then agree. */
function isConjunction({ tokens, index, bullet }: Cursor, first: Token): boolean {
  const item = tokens.slice(tokens.lastIndexOf(bullet ?? first, index), index);
  return item.every(({ kind }, at) => {
    if (!CONJUNCTIVE.includes(kind)) return !LOOSE.includes(kind);
    const before = item[at - 1]?.kind ?? "/\\";
    return before === "/\\" || !(INFIX.has(before) || PREFIX.has(before));
  });
}

/** Reads the body of a binder. Up to the last use of its names, no operator can be a bullet of a list around it. */
function parseScope(cursor: Cursor, names: readonly Name[]): Expression {
  const { index, bullet, warnings } = cursor;
  const earlier = warnings.length;
  const body = parseExpression(cursor);
  if (bullet === undefined || warnings.length === earlier) return body;
  const lastUse = lastUseIn(cursor.tokens.slice(index, cursor.index), names);
  const harmless = outerJunctionsOf(body).filter((start) => start < lastUse);
  const mayBeBullet = ({ span, notes: [list] }: Diagnostic): boolean =>
    list?.span?.start !== bullet.start || !harmless.includes(present(span).start);
  for (const warning of warnings.splice(earlier).filter(mayBeBullet)) warnings.push(warning);
  return body;
}

/** Returns the offsets of each infix `/\` and `\/` that no `=>`, `ELSE` or the like has taken into its operand. */
function outerJunctionsOf(body: Expression): readonly number[] {
  if (body.kind === "let" || (body.kind === "quantifier" && body.operator === "\\E"))
    return outerJunctionsOf(body.body);
  if (body.kind !== "apply" || !["/\\", "\\/"].includes(body.name.text)) return [];
  return [body.name.span.start, ...body.operands.flatMap(outerJunctionsOf)];
}

/** Returns an offset, or -1. A field is no use, nor is a name that another quantifier binds again. */
function lastUseIn(tokens: readonly Token[], names: readonly Name[]): number {
  const bound = new Set(names.map(({ text }) => text));
  let last = -1;
  for (const [at, { kind, text, start }] of tokens.entries()) {
    const before = tokens[at - 1]?.kind;
    if (before === "\\A" || before === "\\E") bound.delete(text);
    if (kind === "name" && bound.has(text) && before !== "." && tokens[at + 1]?.kind !== "|->") last = start;
  }
  return last;
}

/** True if the operand between two operators belongs to the left one. */
function takesOperand({ operator: left, token }: Pending, right: Operator, rightToken: Token): boolean {
  if (left.low > right.high || (left === right && left.isLeftAssociative)) return true;
  if (left.high < right.low) return false;
  throw conflict(token, rightToken);
}

function parseOperand(cursor: Cursor, pending: Pending | undefined): Expression {
  const { kind, token } = cursor;
  switch (kind) {
    case "name":
      return parseNameOrLabel(cursor, pending);
    case "number":
      return { kind, value: numberValue(cursor.next()), span: cursor.from(token) };
    case "decimal":
      return { kind, text: cursor.next().text, span: cursor.from(token) };
    case "string": {
      const value = stringValue(cursor.next());
      cursor.strings.push(value);
      return { kind, value, span: cursor.from(token) };
    }
    case "@":
      cursor.next();
      return { kind: "at", span: cursor.from(token) };
    case "(":
    case "{":
    case "[":
    case "<<":
      return parseSubscript(cursor);
    case "WF_":
    case "SF_":
      return parseFairness(cursor);
    case "IF":
      return parseIf(cursor);
    case "CASE":
      return parseCase(cursor);
    case "LET": {
      const definitions = parseLetDefinitions(cursor);
      const names = definitions.flatMap((each) => ("name" in each ? each.name : []));
      return { kind: "let", definitions, body: parseScope(cursor, names), span: cursor.from(token) };
    }
    case "\\A":
    case "\\E":
    case "\\AA":
    case "\\EE":
      return parseQuantifier(cursor, kind);
    case "CHOOSE":
      return parseChoose(cursor);
    default:
      return parseOperatorFirst(cursor, pending);
  }
}

/** Reads an operand that starts with an operator: a bullet list, a prefix form, or a call such as `+(1, 2)`. */
function parseOperatorFirst(cursor: Cursor, pending: Pending | undefined): Expression {
  const { kind, token } = cursor;
  if ((kind === "/\\" || kind === "\\/") && token.text.length <= 2) return parseList(cursor, kind);
  const operator = kind === "-." ? undefined : PREFIX.get(kind === "-" ? "-." : kind);
  if (operator !== undefined) {
    if (kind === "-" && pending !== undefined && pending.operator.low > operator.high) {
      const before = `\`${pending.token.text}\``;
      throw precedenceError(token, `a minus sign after ${before} needs parentheses`, { hint: "write `(-x)`" });
    }
    cursor.next();
    const operands = [parseExpression(cursor, { operator, token })];
    return { kind: "apply", name: { ...nameOf(token), text: operator.name }, operands, span: cursor.from(token) };
  }
  const isCall = isOperator(kind) && cursor.peek(1).kind === "(";
  if (isCall || (cursor.isInProof && (kind === "step" || isOperator(kind)))) return parseName(cursor);
  throw unexpected(cursor, EXPRESSION);
}

function parseList(cursor: Cursor, operator: "/\\" | "\\/"): Expression {
  const { token: first, bullet: outer } = cursor;
  const items: Expression[] = [];
  do {
    cursor.bullet = cursor.next();
    items.push(parseExpression(cursor));
  } while (cursor.token.kind === operator && cursor.token.column === first.column && cursor.token.text.length <= 2);
  cursor.lastBullet = cursor.bullet;
  cursor.bullet = outer;
  return { kind: "list", operator, items, span: cursor.from(first) };
}

function parseNameOrLabel(cursor: Cursor, pending: Pending | undefined): Expression {
  const head = parseName(cursor);
  if (!cursor.at("::")) return head;
  const parameters = head.kind === "apply" ? plainNames(head.operands) : undefined;
  if (head.kind !== "apply" || parameters === undefined) {
    throw syntaxError(head.span, "this is no label", { hint: "write `name :: e` or `name(x, y) :: e`" });
  }
  cursor.next();
  const body = parseExpression(cursor, pending);
  return { kind: "label", name: head.name, parameters, body, span: cursor.from(head.span) };
}

/** Returns the names that the expressions consist of, or undefined if one of them is more than a name. */
export function plainNames(expressions: readonly Expression[]): Name[] | undefined {
  const names = expressions.flatMap((each) => (each.kind === "apply" && each.operands.length === 0 ? [each.name] : []));
  return names.length === expressions.length ? names : undefined;
}

/** Reads `x`, `Op(a)` or `I(a)!Op!1`. The next token is a name or an operator. */
function parseName(cursor: Cursor): Expression {
  const first = cursor.next();
  const name = nameOf(first);
  const operands = parseOperands(cursor);
  const span = cursor.from(first);
  if (!cursor.at("!")) return { kind: "apply", name, operands, span };
  const selectors: Selector[] = [{ kind: "name", name, operands, span }];
  while (cursor.at("!")) selectors.push(parseSelector(cursor));
  return { kind: "select", selectors, span: cursor.from(first) };
}

function parseSelector(cursor: Cursor): Selector {
  const bang = cursor.next();
  const { kind, token } = cursor;
  if (kind === "=" && !(cursor.peek(1).kind === "(" && cursor.peek(1).start === token.end)) {
    const hint = correcting("write `#` or `/=`", "replace", "#");
    throw syntaxError({ start: bang.start, end: token.end }, "`!=` is no operator", { hint });
  }
  if (kind === "(") return { kind: "operands", operands: parseOperands(cursor), span: cursor.from(token) };
  if (kind === "number") return { kind: "position", position: numberValue(cursor.next()), span: cursor.from(token) };
  if (kind === "<<" || kind === ">>" || kind === "@" || kind === ":") return { kind, span: nameOf(cursor.next()).span };
  const name = isOperator(kind) ? nameOf(cursor.next()) : cursor.name();
  return { kind: "name", name, operands: parseOperands(cursor), span: cursor.from(token) };
}

function parseOperands(cursor: Cursor): Expression[] {
  if (!cursor.at("(")) return [];
  const opening = cursor.next();
  const operands = cursor.list(parseArgument);
  cursor.expect(")", opening);
  return operands;
}

const AFTER_ARGUMENT = new Set(
  ", ) IN LOCAL INSTANCE THEOREM ASSUME ASSUMPTION AXIOM CONSTANT VARIABLE RECURSIVE ---- ==== header".split(" "),
);

/** Reads an expression, a `LAMBDA` or a bare operator. */
export function parseArgument(cursor: Cursor): Expression {
  const { kind, token } = cursor;
  if (isOperator(kind) && (AFTER_ARGUMENT.has(cursor.peek(1).kind) || isDefinitionAt(cursor, 1))) {
    return { kind: "apply", name: nameOf(cursor.next()), operands: [], span: cursor.from(token) };
  }
  if (!cursor.accept("LAMBDA")) return parseExpression(cursor);
  const parameters = cursor.list(() => cursor.name());
  cursor.expect(":", token);
  return { kind: "lambda", parameters, body: parseExpression(cursor), span: cursor.from(token) };
}

/** Reads a name or an expression in brackets, as after `WF_` or `]_`. */
export function parseSubscript(cursor: Cursor): Expression {
  const { kind, token } = cursor;
  if (kind === "name") return parseName(cursor);
  if (kind === "{") return parseBraces(cursor);
  if (kind === "[") return parseBrackets(cursor);
  if (kind === "<<") return parseTuple(cursor);
  if (!cursor.accept("(")) throw unexpected(cursor, "a subscript such as `vars` or `<<x, y>>`");
  const inner = parseExpression(cursor);
  cursor.expect(")", token);
  return inner;
}

function parseFairness(cursor: Cursor): Expression {
  const first = cursor.next();
  const operator = first.kind === "WF_" ? "WF" : "SF";
  const isNamed = cursor.at("name");
  const subscript = parseSubscript(cursor);
  if (cursor.at("(")) {
    return { kind: "fairness", operator, subscript, action: parseSubscript(cursor), span: cursor.from(first) };
  }
  // In `WF_vars(A)`, the action has been read as the argument of `vars`.
  const last = subscript.kind === "select" ? subscript.selectors.at(-1) : subscript;
  const [action, ...others] = last?.kind === "apply" || last?.kind === "name" ? last.operands : [];
  if (!isNamed || action === undefined || others.length > 0 || last === undefined || !("name" in last)) {
    const hint = `write \`${operator}_vars(Action)\``;
    throw syntaxError(cursor.from(first), `\`${first.text}\` needs a subscript and one action`, { hint });
  }
  const { name } = last;
  const span = { start: subscript.span.start, end: name.span.end };
  const bare = { name, operands: [], span: name.span };
  const rest: Expression =
    subscript.kind === "select"
      ? { kind: "select", selectors: subscript.selectors.with(-1, { kind: "name", ...bare }), span }
      : { kind: "apply", ...bare };
  return { kind: "fairness", operator, subscript: rest, action, span: cursor.from(first) };
}

function parseIf(cursor: Cursor): Expression {
  const first = cursor.next();
  const condition = parseExpression(cursor);
  cursor.expect("THEN", first);
  const ifTrue = parseExpression(cursor);
  cursor.expect("ELSE", first);
  return { kind: "if", condition, ifTrue, ifFalse: parseExpression(cursor), span: cursor.from(first) };
}

function parseCase(cursor: Cursor): Expression {
  const first = cursor.next();
  const arms: Arm[] = [];
  let other: Expression | undefined;
  do {
    const condition = arms.length > 0 && cursor.accept("OTHER") ? undefined : parseExpression(cursor);
    cursor.expect("->", first);
    const value = parseExpression(cursor);
    if (condition === undefined) other = value;
    else arms.push({ condition, value });
  } while (other === undefined && cursor.accept("[]"));
  return { kind: "case", arms, other, span: cursor.from(first) };
}

function parseQuantifier(cursor: Cursor, operator: "\\A" | "\\E" | "\\AA" | "\\EE"): Expression {
  const first = cursor.next();
  const bounds: Bound[] =
    operator.length === 3 ? [{ names: cursor.list(() => cursor.name()), isTuple: false, set: undefined }] : [];
  if (bounds.length === 0) bounds.push(parseBound(cursor, "optional"));
  while (bounds[0]?.set !== undefined && cursor.accept(",")) bounds.push(parseBound(cursor));
  cursor.expect(":", first);
  const names = bounds.flatMap((each) => each.names);
  return { kind: "quantifier", operator, bounds, body: parseScope(cursor, names), span: cursor.from(first) };
}

function parseChoose(cursor: Cursor): Expression {
  const first = cursor.next();
  const bound = parseBound(cursor, "optional");
  const second = bound.isTuple ? undefined : bound.names[1];
  if (second !== undefined) {
    throw syntaxError(second.span, "`CHOOSE` binds one name", { hint: "write `CHOOSE <<x, y>> \\in S \\X T : P`" });
  }
  cursor.expect(":", first);
  return { kind: "choose", bound, body: parseScope(cursor, bound.names), span: cursor.from(first) };
}

/** Reads `x, y \in S` or `<<x, y>> \in S`. */
export function parseBound(cursor: Cursor, set?: "optional"): Bound {
  const { token } = cursor;
  const isTuple = cursor.accept("<<");
  const names = cursor.list(() => cursor.name());
  if (isTuple) cursor.expect(">>", token);
  if (set === "optional" && (cursor.at(":") || (cursor.isInProof && !cursor.at("\\in")))) {
    return { names, isTuple, set: undefined };
  }
  cursor.expect("\\in");
  return { names, isTuple, set: parseExpression(cursor) };
}
