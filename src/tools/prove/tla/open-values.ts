import type { Span } from "../../../core/base/source.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import { buildersAt } from "../../../tla/builders.js";
import type { Expr, ExprNode } from "../../../tla/core.js";
import { nativeOf } from "../../../tla/library/index.js";
import { definitionOf } from "../../../tla/modules/context.js";

/*
 * A check takes one value where TLA+ allows several, but a proof has to cover all. These functions change a resolved
 * module in place, so that every engine stops there with an error.
 */

/** `CHOOSE` is a function of the set of its candidates. For the texts of some sets, this has the chosen position. */
export type Choices = ReadonlyMap<string, number>;

/** The native operators whose results follow from their arguments, without an order of the elements of a set. */
const DETERMINED_MODULES = ["Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "Bitwise", "Relation", "Graphs"];
const DETERMINED = `Assert Print PrintT TLCEval :> @@ Permutations Range IsInjective kSubset Max Min SetToSeqs SeqOf
  Contains IsPrefix SelectInSubSeq SelectLastInSubSeq FoldLeft FoldRight ApaFoldSeqLeft`.split(/\s+/);

export function isChoice(expr: Expr): boolean {
  if (expr.kind === "native") return !DETERMINED_MODULES.includes(expr.module) && !DETERMINED.includes(expr.name);
  return expr.kind === "choose" || (expr.kind === "case" && expr.arms.length > 1);
}

/** Registers, random values, the clock and files make a step depend on more than its state. */
export function forbidEffect(expr: Expr): void {
  if (expr.kind !== "native" || !isChoice(expr)) return;
  const { hasEffect, access } = nativeOf(expr.module, expr.name) ?? {};
  if (hasEffect || access) replace(expr, stop(expr.span));
}

export function forbidChoice(expr: Expr, choices: Choices): void {
  if (expr.kind === "case") replace(expr, withOneArm(expr));
  else if (expr.kind === "choose" && expr.binder.set !== undefined) replace(expr, withFixedCandidate(expr, choices));
  else replace(expr, stop(expr.span));
}

function replace(expr: Expr, by: Expr): void {
  for (const key of Object.keys(expr)) Reflect.deleteProperty(expr, key);
  Object.assign(expr, by);
}

function stop(span: Span): Expr {
  return { kind: "unsupported", what: "a value that TLA+ leaves open", isTemporal: false, span };
}

/** Each guard becomes `guard /\ (a later guard => stop)`. */
function withOneArm(expr: ExprNode<"case">): Expr {
  const { and, or, binary } = buildersAt(expr.span);
  const arms = expr.arms.map((arm, at): typeof arm => {
    const items = expr.arms.slice(at + 1).map(({ guard }) => guard);
    if (items.length === 0) return arm;
    return { ...arm, guard: and([arm.guard, binary(or(items), "implies", stop(expr.span))]) };
  });
  return { ...expr, arms };
}

/** Takes the only candidate, or that of `choices`. Otherwise it fails an assertion that names the candidates. */
function withFixedCandidate({ binder, body, span }: ExprNode<"choose">, choices: Choices): Expr {
  const { parameter, use, text, tuple, entry, binary } = buildersAt(span);
  const all = { ...definitionOf({ text: "all", span }, "", { kind: "filter", binder, body, span }), isInLet: true };
  const native = (module: string, name: string, ...args: Expr[]): Expr => ({
    kind: "native",
    module,
    name,
    args,
    span,
  });
  const integer = (value: number): Expr => ({ kind: "integer", value, span });
  const set = use(all);
  const count = native("FiniteSets", "Cardinality", set);
  const key = tuple([text("candidates"), count, set]);
  const only: Expr = {
    kind: "choose",
    binder: { names: [parameter("one")], isTuple: false, set },
    body: { kind: "boolean", value: true, span },
    span,
  };
  const fixed = [...choices].map(([known, position]): ExprNode<"case">["arms"][number] => ({
    guard: binary(native("TLC", "ToString", key), "equal", text(known)),
    value: entry(native("SequencesExt", "SetToSeq", set), integer(position)),
  }));
  const arms = [{ guard: binary(count, "equal", integer(1)), value: only }, ...fixed];
  const other = native("TLC", "Assert", { kind: "boolean", value: false, span }, key);
  return { kind: "let", definitions: [all], body: { kind: "case", arms, other, span }, span };
}

/** Returns all ways to fix one more choice, if the error is the assertion of `withFixedCandidate`. */
export function extendChoices(choices: Choices, { kind, message }: Fault): readonly Choices[] {
  const [, key, count] = /(<<"candidates", (\d+), .*>>)$/s.exec(message) ?? [];
  if (kind !== "assert" || key === undefined || choices.has(key)) return [];
  return Array.from({ length: Number(count) }, (_, at) => new Map([...choices, [key, at + 1]]));
}
