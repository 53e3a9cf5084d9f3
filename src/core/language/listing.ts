import type { Span } from "../base/source.js";
import type { Listing, Rewording } from "../contracts/step-code.js";
import { type Model, routineAt } from "./model.js";
import { toOneLine } from "./quote.js";
import type * as ast from "./syntax/ast.js";
import { AT_LEVEL, levelOf, prefixLevelOf } from "./syntax/operator-precedence.js";
import * as visit from "./syntax/visit.js";

/*
 * Shows what the constants make of the code. With `def busy(j) = not Hasty and flag[j]`, the line `when not busy(j)`
 * reads `when not flag[j]`, and with `Hasty = true` it reads `when true`. No verdict depends on these texts.
 */

interface Folded {
  readonly text: string;
  /** The precedence of its outermost operator. */
  readonly level: number;
  /** Present if constants decide it. A string is the name of a variant. */
  readonly value?: boolean | number | string | undefined;
  /** The constants that it has lost, with their values. */
  readonly settings: readonly string[];
}

type Given = ast.ModelDeclaration["constants"];

const ATOM = 99;
/** Bounds the nesting of unfolded definitions, which may be recursive, and the length of one that is shown. */
const [MAX_DEPTH, MAX_TEXT] = [4, 90];

export function listingAt(label: Span, model: Model): Listing | undefined {
  const routine = routineAt(label, model);
  const statements = routine ? visit.statementsIn(routine.body) : [];
  if (routine === undefined || statements[0] === undefined) return undefined;
  const labels = visit.labelsIn(routine.body);
  const inside = ({ span }: ast.Block): Span => ({ start: span.start + 1, end: span.end - 1 });
  const code = statements.filter(({ kind }) => kind !== "label");
  // Only spaces separate two statements on one line, and a picture does not keep those.
  const joined = code.filter(({ span }) =>
    /^[ \t]+[^\s};/]/.test(model.source.slice({ ...routine.span, start: span.end })),
  );
  const rewordings = [
    ...labels.flatMap(({ name, span, says, within }) => {
      const deadline = within ? ` within ${model.source.slice(within.span)}` : "";
      return says ? { ...span, text: `${name.text}${deadline}:`, settings: [] } : [];
    }),
    ...code.flatMap(visit.statementExpressions).flatMap((expr) => reword(expr, model)),
    ...joined.map(({ span: { end } }) => ({ start: end, end, text: ";", settings: [] })),
  ];
  return {
    span: { start: statements[0].span.start, end: routine.span.end - 1 },
    procedure: routine.kind === "procedure" ? routine.name.text : undefined,
    labels: labels.map(({ name }) => name.span),
    blocks: statements.flatMap(visit.blocksOf).map(inside),
    rewordings: rewordings.sort((one, other) => one.start - other.start),
  };
}

function reword(expr: ast.Expr, model: Model): Rewording[] {
  const declared = visit.declarationsOf(model.tree.spec.declarations, "const");
  const textOf = ({ name, value }: Given[number]): string => `${name.text} = ${model.source.slice(value.span)}`;
  const given = (model.tree.chosen?.constants ?? []).filter((each) => !declared.map(textOf).includes(textOf(each)));
  const [now, usual] = [foldWith(given, expr, model), foldWith([], expr, model)];
  const written = toOneLine(model.source.slice(expr.span));
  const shorten = ({ text }: Folded): string => (text.length > Math.max(MAX_TEXT, written.length) ? written : text);
  const [text, own] = [shorten(now), now.settings.filter((each) => !usual.settings.includes(each))];
  // A definition that cannot be unfolded leaves the text as it is written.
  const isChanged = own.length > 0 && (now.text !== usual.text || now.text === written);
  if (isChanged) return [{ ...expr.span, text, usual: shorten(usual), settings: own }];
  return text === written ? [] : [{ ...expr.span, text, settings: now.value === undefined ? [] : now.settings }];
}

/** Folds the tests of constants, and writes out the numbers and variants that are `given`. */
function foldWith(given: Given, root: ast.Expr, { tree, source }: Model): Folded {
  const { declarations } = tree.spec;
  const constants = [...given, ...visit.declarationsOf(declarations, "const")];
  const variants = visit.declarationsOf(declarations, "type").flatMap(visit.variantsIn);
  return fold(root, new Map(), 0);

  function fold(expr: ast.Expr, scope: ReadonlyMap<string, Folded>, depth: number): Folded {
    const children = visit.subexpressions(expr);
    const parts = children.map((each) => fold(each, scope, depth));
    const name = expr.kind === "name" ? expr.text : expr.kind === "call" ? expr.callee.text : "";
    const known = scope.get(name) ?? (depth < MAX_DEPTH ? unfold(name, parts, depth + 1) : undefined);
    if (known !== undefined) return known;
    const settings = parts.flatMap((part) => part.settings);
    const result = parts.some((part) => part.settings.length > 0 || part.value !== undefined) && decide(expr, parts);
    if (result) return { ...result, settings: [...new Set([...settings, ...namesOfNumbers(parts, result)])] };
    let [text, position] = ["", expr.span.start];
    const level = levelIn(expr);
    let isOpen = false;
    const pairs = children.map((child, at) => ({ child, part: parts[at] ?? literal(false) }));
    for (const { child, part } of pairs.sort((one, other) => one.child.span.start - other.child.span.start)) {
      const isOperand = level < ATOM || ("target" in expr && expr.target === child);
      const isNew = part.level !== levelIn(child) && part.text !== toOneLine(source.slice(child.span));
      const isLoose = isOperand && isNew && part.level <= level;
      // A quantifier or an `if` at the end would take in whatever follows.
      isOpen = part.level === 0 && !isLoose && child.span.end === expr.span.end;
      text += source.slice({ start: position, end: child.span.start }) + (isLoose ? `(${part.text})` : part.text);
      position = child.span.end;
    }
    text = toOneLine(text + source.slice({ start: position, end: expr.span.end }));
    const isVariant = expr.kind === "name" && variants.some((each) => each.name.text === name);
    const value = expr.kind === "bool" || expr.kind === "int" ? expr.value : isVariant ? name : undefined;
    return { text, level: isOpen ? 0 : level, value, settings: [...new Set(settings)] };
  }

  /** Returns undefined unless the name is a constant with a simple value, or a definition that folding changes. */
  function unfold(name: string, parts: readonly Folded[], depth: number): Folded | undefined {
    const constant = constants.find((each) => each.name.text === name);
    if (constant !== undefined) {
      const { value, settings } = fold(constant.value, new Map(), depth);
      if (value === undefined) return undefined;
      const isWrittenOut = typeof value === "boolean" || given.includes(constant);
      if (!isWrittenOut) return { text: name, level: ATOM, value, settings: [] };
      return { ...literal(value), settings: settings.length > 0 ? settings : [`${name} = ${value}`] };
    }
    const definition = visit.declarationsOf(declarations, "def").find((each) => each.name.text === name);
    if (definition === undefined || definition.parameters.some(({ pattern }) => pattern)) return undefined;
    // A name that the definition binds would capture that of an argument.
    const bound = visit.allExpressions([definition.body]).flatMap(visit.patternsOf).flatMap(visit.namesIn);
    const isCaptured = parts.some(({ text }) => bound.some((each) => text.split(/[^\p{L}\d_]/u).includes(each.text)));
    const scope = new Map(definition.parameters.map((each, at) => [each.name.text, parts[at] ?? literal(false)]));
    const body = fold(definition.body, scope, depth);
    if (body.settings.every((each) => parts.some(({ settings }) => settings.includes(each)))) return undefined;
    const list = parts.length === 0 ? "" : `(${parts.map(({ text }) => text).join(", ")})`;
    return isCaptured ? { text: name + list, level: ATOM, settings: body.settings } : body;
  }
}

/** Returns the settings of the constants that have kept their names until a comparison has decided the result. */
function namesOfNumbers(parts: readonly Folded[], result: Folded): readonly string[] {
  const lost = parts.filter((part) => part !== result && part.value !== undefined && part.text !== String(part.value));
  return lost.map(({ text, value }) => `${text} = ${value}`);
}

function literal(value: boolean | number | string): Folded {
  return { text: String(value), level: ATOM, value, settings: [] };
}

/** Returns the value of an expression, or the only part that matters, if known values decide that. */
function decide(expr: ast.Expr, [first, second, third]: readonly Folded[]): Folded | undefined {
  const [left, right] = [first?.value, second?.value];
  if (expr.kind === "paren") return first?.level === ATOM ? first : undefined;
  if (expr.kind === "if") return left === undefined ? undefined : left ? second : third;
  if (expr.kind === "unary") return typeof left === "boolean" ? literal(!left) : undefined;
  if (expr.kind !== "binary") return undefined;
  const { operator } = expr;
  if (operator === "=>" && left !== undefined) return left ? second : literal(true);
  if (operator === "and" || operator === "or") {
    const decisive = operator === "or";
    if (left === decisive || right === decisive) return literal(decisive);
    return left !== undefined ? second : right !== undefined ? first : undefined;
  }
  if (left === undefined || right === undefined) return undefined;
  const tests = { "==": left === right, "!=": left !== right, "<": left < right, ">": left > right };
  const value = new Map(Object.entries({ ...tests, "<=": left <= right, ">=": left >= right })).get(operator);
  const isOrdered = typeof left === "number" || operator === "==" || operator === "!=";
  return value === undefined || !isOrdered ? undefined : literal(value);
}

function levelIn(expr: ast.Expr): number {
  if (expr.kind === "binary") return levelOf(expr.operator);
  if (expr.kind === "unary") return prefixLevelOf(expr.operator);
  if (expr.kind === "at" || expr.kind === "is") return AT_LEVEL;
  return ["if", "quantifier", "the", "let", "fold", "match", "with"].includes(expr.kind) ? 0 : ATOM;
}
