import type { Span } from "../../core/base/source.js";
import type { BinaryOperator, Expr, UnaryOperator } from "../core.js";

export interface BuiltIn {
  readonly arity: number;
  make(span: Span, operands: readonly Expr[]): Expr;
}

const UNARY: Readonly<Record<string, UnaryOperator>> = {
  "~": "not",
  SUBSET: "subsets",
  UNION: "unionAll",
  DOMAIN: "domain",
  "'": "prime",
  UNCHANGED: "unchanged",
  ENABLED: "enabled",
  "[]": "always",
  "<>": "eventually",
};

const BINARY: Readonly<Record<string, BinaryOperator>> = {
  "=>": "implies",
  "<=>": "equivalent",
  "=": "equal",
  "#": "unequal",
  "\\in": "in",
  "\\notin": "notIn",
  "\\subseteq": "subsetEq",
  "\\cup": "union",
  "\\cap": "intersection",
  "\\": "difference",
  "\\cdot": "compose",
  "~>": "leadsTo",
};

/** For a temporal operator that is not supported, a node with the same parts. Levels and selectors look into it. */
export const insides = new WeakMap<Expr, Expr>();

export function unsupported(operator: string, inside: Expr): Expr {
  const expr: Expr = { kind: "unsupported", span: inside.span, what: `\`${operator}\``, isTemporal: true };
  insides.set(expr, inside);
  return expr;
}

function binary(operator: BinaryOperator): BuiltIn["make"] {
  return (span, [left, right]) => ({ kind: "binary", span, operator, left: left as Expr, right: right as Expr });
}

export const builtIns: ReadonlyMap<string, BuiltIn> = new Map<string, BuiltIn>([
  ["TRUE", { arity: 0, make: (span) => ({ kind: "boolean", span, value: true }) }],
  ["FALSE", { arity: 0, make: (span) => ({ kind: "boolean", span, value: false }) }],
  ["BOOLEAN", { arity: 0, make: (span) => ({ kind: "builtinSet", span, of: "boolean" }) }],
  ["STRING", { arity: 0, make: (span) => ({ kind: "builtinSet", span, of: "string" }) }],
  ["/\\", { arity: 2, make: (span, items) => ({ kind: "and", span, items }) }],
  ["\\/", { arity: 2, make: (span, items) => ({ kind: "or", span, items }) }],
  ["\\X", { arity: 2, make: (span, items) => ({ kind: "product", span, items }) }],
  ["-+->", { arity: 2, make: (span, operands) => unsupported("-+->", binary("leadsTo")(span, operands)) }],
  ...Object.entries(UNARY).map(([name, operator]): [string, BuiltIn] => [
    name,
    { arity: 1, make: (span, [operand]) => ({ kind: "unary", span, operator, operand: operand as Expr }) },
  ]),
  ...Object.entries(BINARY).map(([name, operator]): [string, BuiltIn] => [name, { arity: 2, make: binary(operator) }]),
]);

const spellings = new Map([...Object.entries(UNARY), ...Object.entries(BINARY)].map(([name, each]) => [each, name]));

/** The name of a built-in operator of the tree. */
export function spellingOf(operator: UnaryOperator | BinaryOperator): string {
  return spellings.get(operator) ?? "->";
}
