import type { Expr, ExprNode } from "../../../../tla/core.js";
import { isTestBeforeAssertion } from "../../../../tla/evaluate/choices.js";
import { and, implies, isFalse, isTrue, not, or, site, TRUE } from "./code.js";
import { draft } from "./draft.js";
import { bindings, setsOf, translateValue } from "./expressions.js";
import type { Code, Quantifier } from "./node.js";
import { evaluationOfPrinted } from "./printed.js";
import { quantify } from "./relations.js";
import { asserts, at, attempt, isComputedOnce, isOfUser, open, reaches, type Scope } from "./scope.js";
import { isInOrder, quantifyStrictly, skippedByLoop } from "./strict.js";
import { Untranslatable } from "./translation.js";
import type { Value } from "./value.js";
import { areSafe, asSet, boolean, codeOf, evaluationOf, only } from "./values.js";

/* The connectives and quantifiers. */

const OPEN_ORDER = "a quantifier whose body is an error for some of its elements";
const LATER_BRANCH = "a guard `A \\/ B` whose B is an error while A is true, as TLC evaluates both";

/** Where a condition stands. */
export interface Position {
  /** The kind of quantifier that could be moved from here to an enclosing one over a cut of `Nat`. */
  readonly merging?: Quantifier | undefined;
  /** The claim around it fails unless it has this value. */
  readonly claimed?: boolean | undefined;
  /** True in a guard, where TLC takes each part of a `\/` and each element of an `\E` as a branch. */
  readonly isBranching?: boolean | undefined;
}

export function translateCondition(expr: Expr, scope: Scope, position?: Position): Code {
  return codeOf(translateBoolean(expr, scope, position));
}

export function translateBoolean(expr: Expr, scope: Scope, position: Position = {}): Value {
  return draft.recording.addValue({ expr, scope }, booleanOf(expr, scope, position), position.claimed);
}

function booleanOf(given: Expr, outer: Scope, position: Position): Value {
  const { expr, scope } = open(given, outer);
  return at(given.span, outer, () => {
    if (expr.kind === "and" || expr.kind === "or") return junction(expr, scope, position);
    if (expr.kind === "forall" || expr.kind === "exists")
      return at(expr.span, scope, () => quantified(expr, scope, position));
    if (expr.kind === "unary" && expr.operator === "not")
      return negation(translateBoolean(expr.operand, scope, opposite(position)));
    if (expr.kind !== "binary" || expr.operator !== "implies") {
      const value = only(translateValue(given, outer, position.isBranching), "boolean");
      return boolean(codeOf(value), value.isSafe);
    }
    const premise = translateBoolean(expr.left, scope, opposite(insideOf(position, false)));
    const code = codeOf(premise);
    if (isFalse(code)) return boolean(TRUE);
    const conclusion = translateBoolean(expr.right, scope, position);
    return boolean(implies(code, codeOf(conclusion)), areSafe([premise, conclusion]));
  });
}

export const negation = (value: Value): Value => boolean(not(codeOf(value)), value.isSafe);

function opposite({ merging, claimed }: Position): Position {
  return {
    merging: merging && (merging === "forall" ? "exists" : "forall"),
    claimed: claimed === undefined ? undefined : !claimed,
  };
}

/** Returns the position of a part of a conjunction or disjunction. */
function insideOf(position: Position, isConjunction: boolean): Position {
  return position.claimed === isConjunction ? position : { ...position, claimed: undefined };
}

function junction(expr: ExprNode<"and" | "or">, scope: Scope, position: Position): Value {
  const { kind, items, span } = expr;
  const parts: Value[] = [];
  const isClaimed = kind === "and" && position.claimed && isOfUser(span, scope);
  function* codes(): Iterable<Code> {
    for (const item of items) {
      const part = translateBoolean(item, scope, insideOf(position, kind === "and"));
      parts.push(part);
      const code = codeOf(part);
      // A report names the conjunct of a claim that a step breaks.
      yield isClaimed && code.kind !== "boolean" ? site(code, item.span) : code;
    }
  }
  const code = draft.spend((kind === "and" ? and : or)(codes()));
  const hasBranches = kind === "or" && position.isBranching && !isTestBeforeAssertion(expr) && !isComputedOnce(scope);
  if (!hasBranches) return boolean(code, areSafe(parts));
  const later = and(items.slice(1).map((item, i) => evaluationOfBranch(item, scope, position, parts[i + 1])));
  if (isTrue(later)) return boolean(code, areSafe(parts));
  return boolean(draft.spend(and([site(later, span, LATER_BRANCH), code])));
}

/**
 * The value of the branch may not matter, so a `CHOOSE` in it may have several candidates, as in a message. That skips
 * some parts, so a branch with an `Assert` is evaluated as a whole.
 */
function evaluationOfBranch(expr: Expr, scope: Scope, position: Position, known: Value | undefined): Code {
  if (asserts({ expr, scope })) return evaluationOf([known ?? translateBoolean(expr, scope, position)]);
  const value = known ?? attempt(() => translateBoolean(expr, scope, position));
  if (value instanceof Untranslatable) return evaluationOfPrinted(expr, scope);
  const mayBeOpen = !value.isSafe && reaches({ expr, scope }, ({ kind }) => kind === "choose");
  return mayBeOpen ? evaluationOfPrinted(expr, scope) : evaluationOf([value]);
}

/** A quantifier stops at its first witness. If TLC may go on, or take another order, all elements are evaluated. */
function quantified({ kind, binders, body, span }: ExprNode<Quantifier>, scope: Scope, position: Position): Value {
  const isAll = kind === "forall";
  const isMerged = position.merging === kind;
  const sets = setsOf(binders, scope);
  const ways = bindings(binders, scope, sets).map((way) => {
    const inner = { ...insideOf(position, isAll), merging: way.isCut || isMerged ? kind : undefined };
    return { ...way, value: translateBoolean(body, way.value, inner) };
  });
  const bodies = ways.map(({ value }) => value);
  const mayFail = !areSafe([...bodies, ...sets.filter((set) => set.isUnbuilt || set.failsInWays)]);
  const hasTlcOrder = ways.length === 1 && ways.every(({ heads }) => isInOrder(heads)) && !sets.some((set) => set.ways);
  const hasLoop = ways.length > 1 || ways.some(({ heads }) => heads.length > 0);
  const stopsLikeTlc = hasTlcOrder && (isAll || !position.isBranching || isComputedOnce(scope));
  const mayMissError = hasLoop && mayFail && !stopsLikeTlc && position.claimed !== isAll;
  const loop = mayMissError
    ? site(quantifyStrictly(kind, ways, isMerged), span, OPEN_ORDER)
    : quantify(kind, ways, codeOf, isMerged);
  const code = and([evaluationOf(skippedByLoop(sets)), loop]);
  return boolean(code, areSafe([...sets.map(asSet), ...bodies]));
}
