import type { Span } from "../../../../core/base/source.js";
import type { Expr } from "../../../../tla/core.js";
import { childrenOf, reachedFrom } from "../../../../tla/evaluate/index.js";
import { intervalOf } from "./arithmetic.js";
import { leastOf } from "./bounds.js";
import { and, isFalse } from "./code.js";
import { translateCondition } from "./conditions.js";
import type { Constants } from "./constants.js";
import { draft } from "./draft.js";
import { translateValue } from "./expressions.js";
import type { Code } from "./node.js";
import { elementTypeOf, member } from "./relations.js";
import { attempt, flattened, open, reaches, type Term } from "./scope.js";
import { Untranslatable } from "./translation.js";
import { soleOf } from "./types.js";
import { boolean, numeral } from "./values.js";
import { freeNames, nodesOf } from "./walk.js";

/** `span` is the text that a verdict quotes. It implies the conjunct. */
export type Assumption = Term & { readonly span: Span };

/** True if its text means something else, or nothing, outside its place. */
function hasLocalNames({ expr: root, scope }: Term): boolean {
  const isLocal = (expr: Expr): boolean => {
    if (expr.kind !== "call" || expr.target.kind !== "definition") return false;
    const known = scope.globals.spec.names.get(expr.target.name);
    return expr.target.isInLet || known?.kind !== "definition" || known.body !== expr.target.body;
  };
  return scope.names.size > 0 || [...reachedFrom([root])].some(isLocal);
}

/** True if the root module gives a name in its text another meaning. No verdict could quote such an assumption. */
function hasHiddenNames({ expr, scope }: Term): boolean {
  const own =
    expr.kind === "call" && expr.target.kind === "definition" && !expr.target.isInLet ? expr.target : undefined;
  const known = own && scope.globals.spec.names.get(own.name);
  if (known !== undefined && (known.kind !== "definition" || known.body !== own?.body)) return true;
  return childrenOf(expr).some((child) => hasHiddenNames({ expr: child, scope }));
}

/** Returns the conjuncts of the `ASSUME`s that depend on a symbolic constant. */
export function assumptionsOf(constants: Constants): readonly Assumption[] {
  const isSymbolic = (term: Term) => reaches(term, (expr) => expr.kind === "call" && constants.isSymbolic(expr.target));
  const all = constants.spec.assumptions.map(({ expr }) => ({ expr, scope: constants.root })).filter(isSymbolic);
  return all
    .filter((each) => !hasHiddenNames(each))
    .flatMap(({ expr, scope }) =>
      flattened("and", expr, scope)
        .filter(isSymbolic)
        .map((each) => ({ ...each, span: (hasLocalNames(each) ? expr : each.expr).span })),
    );
}

/** Lets each symbolic integer start where the assumptions do. If they give no start, that is 1, or a smaller sample. */
export function settleLeastValues(constants: Constants, assumptions: readonly Term[]): void {
  // One bound can follow from another.
  for (const term of [...assumptions, ...assumptions]) attempt(() => raiseLeast(constants, term));
  for (const each of constants.integers.values()) {
    if (each.least === -Infinity) each.least = Math.min(1, each.sample);
  }
}

function raiseLeast(constants: Constants, { expr, scope }: Term): void {
  const raise = (name: Expr, least: () => number): void => {
    const opened = open(name, scope).expr;
    const integer = opened.kind === "call" ? constants.integers.get(opened.target) : undefined;
    if (integer !== undefined) integer.least = Math.max(integer.least, least());
  };
  if (expr.kind === "binary" && expr.operator === "subsetEq" && expr.left.kind === "set") {
    for (const left of expr.left.items) raiseLeast(constants, { expr: { ...expr, operator: "in", left }, scope });
  } else if (expr.kind === "binary" && expr.operator === "in") {
    raise(expr.left, () => {
      const set = translateValue(expr.right, scope);
      const part = soleOf(elementTypeOf(set));
      const least = leastOf(part?.kind === "integer" ? part.lo : undefined);
      return least > -Infinity && isFalse(member(numeral(least), set)) ? least + 1 : least;
    });
  } else if (expr.kind === "native" && /^([<>]=?|\\[lg]eq)$/.test(expr.name)) {
    const [small, large] = (/<|leq/.test(expr.name) ? expr.args : expr.args.toReversed()) as [Expr, Expr];
    raise(large, () => leastOf(intervalOf(translateValue(small, scope)).lo) + (expr.name.length === 1 ? 1 : 0));
  }
}

/** Returns undefined to drop it, which only makes a proof harder. It must not depend on the cut, or be an error. */
export function translateAssumption({ expr, scope }: Term, { subsets }: Constants): Code | undefined {
  const code = attempt(() => translateCondition(expr, scope, { claimed: true }));
  if (code instanceof Untranslatable || code.dependsOnCut || code.hasError) return undefined;
  // The prover makes an error in an assumption about a set an obligation.
  if ([...subsets.values()].some(({ id }) => freeNames(code).has(id))) return code;
  const nodes = [...nodesOf(code)];
  const mayFailOnNone = nodes.some(({ kind }) => kind === "none") && nodes.some(failsOnNone);
  return nodes.every(isPlain) && !mayFailOnNone ? code : undefined;
}

/** Lets the guard test that an `ASSUME` which a verdict quotes as a whole implies the conjuncts that were assumed. */
export function recordQuoted(constants: Constants): void {
  const { spec, root: scope, assumptions } = constants;
  for (const { expr } of spec.assumptions) {
    const conjuncts = assumptions.filter((each) => each.span === expr.span && each.expr !== expr);
    const codes = conjuncts.flatMap((each) => translateAssumption(each, constants) ?? []);
    if (codes.length === 0) continue;
    attempt(() => draft.recording.addValue({ expr, scope }, boolean(and([translateCondition(expr, scope), ...codes]))));
  }
}

/** True if the node needs a number or a record. It may get an option, without a test. */
function failsOnNone(node: Code): boolean {
  if (node.kind !== "infix") return node.kind === "field";
  return ["+", "-", "*", "div", "mod", "..", "<", ">", "<=", ">="].includes(node.operator);
}

const PLAIN: readonly Code["kind"][] = [
  "boolean",
  "natural",
  "name",
  "atom",
  "none",
  "wildcard",
  "linear",
  "not",
  "if",
  "set",
  "tuple",
  "record",
  "field",
  "withField",
  "match",
  "arm",
  "site",
  "filter",
  "image",
  "let",
];

/** True if the node is no quantifier, and has a value for all operands of the right types. */
function isPlain(node: Code): boolean {
  if (node.kind === "call") return node.parts.length === 0;
  if (node.kind !== "infix") return PLAIN.includes(node.kind);
  const divisor = node.operator === "div" || node.operator === "mod" ? node.parts[1] : undefined;
  return divisor === undefined || (divisor.kind === "natural" && divisor.value > 0);
}
