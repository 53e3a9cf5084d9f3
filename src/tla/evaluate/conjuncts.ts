import type { Expr } from "../core.js";
import type { ValueSite } from "../memo/index.js";
import { TRUE } from "../values/index.js";
import { booleanOf, truth } from "./compile.js";
import type { Context, Memoising, Test } from "./context.js";
import { is, part, type Term } from "./scope.js";
import { isCostly, maySite, needsSite, valueSite } from "./sites.js";
import { Level } from "./summary.js";
import { indicesIn, isRecursiveCall, placeOf, resolve, unfold } from "./unfold.js";

/*
 * Compiles an invariant or a constraint as a list of sites. One tree for `A /\ B` would be the product of the trees of
 * `A` and `B`, and most conjuncts of a type invariant are decided by one variable.
 */

const MAX_DEPTH = 8;
/** A conjunct that reaches no more variables is a site however cheap it is: see memo/recent.ts. */
const FEW_VARIABLES = 2;

type Conjunct = Test | ValueSite;

export function conjunctsOf(term: Term, context: Context, depth: number): Term[] {
  const { run } = context;
  if (depth === MAX_DEPTH || run.analysis.facts(term).level === Level.constant) return [term];
  if (is(term, "and")) return term.expr.items.flatMap((item) => conjunctsOf(part(term, item), context, depth + 1));
  const unfolded = isRecursiveCall(term, run) ? undefined : unfold(term, run);
  // Arguments and the definitions of a `LET` keep their values only in code that includes them.
  return unfolded === undefined || unfolded.bound.length > 0 ? [term] : conjunctsOf(unfolded.term, context, depth + 1);
}

const SIZES = new Set(["Cardinality", "BagCardinality", "Len"]);

/** True for arithmetic on the sizes of variables. That is quicker than a look into a table of their many values. */
function isOfSizes(given: Term, context: Context, depth = 0): boolean {
  const term = resolve(given, context);
  if (context.run.analysis.isFixed(term) || placeOf(term, context) !== undefined) return true;
  const test = (each: Expr): boolean => depth < MAX_DEPTH && isOfSizes(part(term, each), context, depth + 1);
  if (is(term, "unary")) return term.expr.operator === "domain" && test(term.expr.operand);
  if (!is(term, "native")) return false;
  return (term.expr.module === "Naturals" || SIZES.has(term.expr.name)) && term.expr.args.every(test);
}

export function stateTruth(term: Term, context: Context): Test {
  const { memo } = context.memo as Memoising;
  const tests = conjunctsOf(term, context, 0).map((each): Conjunct => {
    const variables = indicesIn(each, context.run);
    const isCheap = !isCostly(each, context) && !isOfSizes(each, context);
    if (needsSite(each, context) || (isCheap && variables.length <= FEW_VARIABLES && maySite(each, context))) {
      return valueSite(each, context, (inner, own) => booleanOf(truth(inner, own)));
    }
    return truth(each, context);
  });
  if (tests.length === 1 && typeof tests[0] === "function") return tests[0];
  return () => {
    for (let at = 0; at < tests.length; at++) {
      const test = tests[at] as Conjunct;
      if (typeof test === "function" ? !test() : memo.valueOf(test) !== TRUE) return false;
    }
    return true;
  };
}
