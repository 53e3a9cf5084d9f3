import type { Diagnostic } from "../../base/diagnostic.js";
import { Source } from "../../base/source.js";
import { commentedDivisor } from "../errors/warnings.js";
import type * as ast from "../syntax/ast.js";
import { parseWithoutRecovery } from "../syntax/parse.js";
import { scan } from "../syntax/tokens.js";
import { expressionsIn, rootOf } from "../syntax/visit.js";
import type { Type, TypedSpec } from "./typed-spec.js";

/*
 * Finds `N // 2`, which divides in Python. A comment counts if it directly follows a number, and all of it would be
 * code after `div`. Prose does not parse, or has words that the spec lacks.
 */

export function findCommentedDivisors(
  typed: TypedSpec,
  table: Source,
  constantEndingAt: (end: number) => unknown,
): readonly Diagnostic[] {
  const wordsByFile = new Map<Source, ReadonlySet<string>>();
  return numbersBeforeComments(typed, table).flatMap(({ dividend, comment, start }) => {
    const code = comment
      .slice("//".length)
      .replace(/(\/\/|#).*/, "")
      .trim();
    const parts = parseAfterDiv(code);
    const division = parts.findLast((e) => e.kind === "binary" && e.span.start === HEAD.length);
    if (division?.kind !== "binary" || !isPlausible(dividend, division.right, parts, typed)) return [];
    const { source } = table.fileAt(start);
    const words = wordsByFile.getOrInsertComputed(
      source,
      () => new Set(scan(source.text).tokens.map(({ text }) => text)),
    );
    const isKnown = (name: string) => words.has(name) || typed.resolved.globals.has(name);
    if (parts.some((e) => e.kind === "name" && !isKnown(e.text))) return [];
    // `N // 3` is a division even if N is 3.
    const mayStateValue = dividend.kind === "binary";
    if (mayStateValue && Number(code) === constantEndingAt(dividend.span.end)) return [];
    return commentedDivisor({ start, end: start + comment.trimEnd().length }, dividend, code);
  });
}

interface Candidate {
  /** The longest number that ends before the comment. */
  readonly dividend: ast.Expr;
  readonly comment: string;
  readonly start: number;
}

function numbersBeforeComments({ typeOf }: TypedSpec, table: Source): readonly Candidate[] {
  const found = new Map<number, Candidate>();
  const trailing = /([ \t]*)(\/\/.*)/y;
  for (const [dividend, type] of typeOf) {
    if (!mayBeNumber(type)) continue;
    const { start, end } = dividend.span;
    const file = table.fileAt(start);
    trailing.lastIndex = end - file.start;
    const [, gap = "", comment] = trailing.exec(file.source.text) ?? [];
    const isLongest = start < (found.get(end)?.dividend.span.start ?? end);
    if (comment !== undefined && isLongest) found.set(end, { dividend, comment, start: end + gap.length });
  }
  return [...found.values()];
}

/** The parameter of `def half(n) = n // 2` is generic. */
function mayBeNumber(type: Type): boolean {
  return type.kind === "option" ? mayBeNumber(type.of) : ["int", "range", "unknown"].includes(type.kind);
}

const HEAD = "spec S action A { when ";
const NUMERIC: readonly string[] = ["len", "size", "min", "max", "sum", "head"];

/** Returns all expressions of `0 div` and the code, in preorder. Further statements may follow on the line. */
function parseAfterDiv(code: string): readonly ast.Expr[] {
  const source = new Source("", `${HEAD}0 div ${code.replace(/,$/, "")} }`);
  const spec = parseWithoutRecovery(source, { macros: new Set(), declared: new Set() });
  return spec?.declarations.flatMap(expressionsIn) ?? [];
}

const ARITHMETIC: readonly ast.BinaryOperator[] = ["+", "-", "*", "div", "mod"];
const CONNECTIVES: readonly ast.BinaryOperator[] = ["and", "or", "=>", "<=>", "~>"];

/** False for remarks that happen to be code: `const N = 3 // 5`, `n := n + 1 // n <= Max`. */
function isPlausible(dividend: ast.Expr, divisor: ast.Expr, parts: readonly ast.Expr[], typed: TypedSpec): boolean {
  const continuing = parts.filter((e) => e.kind === "binary").filter(({ span }) => span.start === HEAD.length);
  const allowed = dividend.kind === "int" ? ARITHMETIC : [...ARITHMETIC, ...CONNECTIVES];
  if (continuing.some(({ operator }) => !allowed.includes(operator))) return false;
  // In `N - 1 // 4`, only the 1 would be divided. The author of `N div 2 // 3` knows the operator.
  if (dividend.kind === "binary" && ["+", "-", "div"].includes(dividend.operator) && dividend.right.kind === "int")
    return false;
  if (divisor.kind === "int") return divisor.value > 1 && (dividend.kind !== "int" || dividend.value > divisor.value);
  if (dividend.kind === "int") return false;
  if (divisor.kind === "field" || divisor.kind === "index") return rootOf(divisor) !== undefined;
  if (divisor.kind === "paren") return divisor.inner.kind === "binary";
  if (divisor.kind === "call") return NUMERIC.includes(divisor.callee.text) || namesNumber(divisor.callee.text, typed);
  return divisor.kind === "name" && namesNumber(divisor.text, typed);
}

function namesNumber(text: string, { declaredType, bindingType, signature }: TypedSpec): boolean {
  const isNumber = (name: string, type: Type) => name.split(".").at(-1) === text && mayBeNumber(type);
  return (
    [...declaredType].some(([{ name }, type]) => isNumber(name.text, type)) ||
    [...bindingType].some(([{ name }, type]) => isNumber(name, type)) ||
    [...signature].some(([{ name }, { result }]) => isNumber(name, result))
  );
}
