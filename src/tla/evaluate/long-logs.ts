import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Expr } from "../core.js";
import type { Value } from "../values/index.js";
import { loops } from "./binders.js";
import { truth } from "./compile.js";
import { type Context, deferred, type Test } from "./context.js";
import { all, any, not, unchanged } from "./logic.js";
import { expand } from "./names.js";
import { part, type Term } from "./scope.js";
import { Level } from "./summary.js";
import { indicesIn, isRecursiveCall } from "./unfold.js";

/* A spec that follows a log has few states, but large ones, and its claims take nearly all of the time. */

/** The cases that each `\E` may try, in one attempt after the other. */
const BUDGETS = [32, 256, 2048];

interface Attempt {
  budget: number;
  isCut: boolean;
}

/** Compiles a predicate without effects. */
export function truthOnLog(term: Term, context: Context): Test {
  const { level } = context.run.analysis.facts(term);
  if (level === Level.action) return byEarlyWitness(term, context);
  return level === Level.state ? untilChanged(term, context) : truth(term, context);
}

/** A true predicate is evaluated again only if one of its variables has another value. */
function untilChanged(term: Term, context: Context): Test {
  const { run, now } = context;
  const indices = indicesIn(term, run);
  const test = truth(term, context);
  let last: readonly Value[] | undefined;
  return () => {
    if (last?.every((value, at) => value === now.values[indices[at] as number])) return true;
    if (!test()) return false;
    last = indices.map((index) => now.values[index] as Value);
    return true;
  };
}

/** Tries the first cases of all disjuncts before the many later cases of one. Errors in skipped cases go unnoticed. */
function byEarlyWitness(term: Term, context: Context): Test {
  const attempt: Attempt = { budget: 0, isCut: false };
  const early = within(attempt, term, context);
  const complete = deferred(() => truth(term, context));
  return () => {
    try {
      for (const budget of BUDGETS) {
        attempt.budget = budget;
        attempt.isCut = false;
        if (early()) return true;
        if (!attempt.isCut) return false;
      }
    } catch (error) {
      // A skipped case may be a witness, so that the complete evaluation does not reach this error.
      if (!(error instanceof EvaluationFault)) throw error;
    }
    return complete();
  };
}

/** The test implies the term: a quantifier is cut only below `/\`, `\/`, `\E` and `[A]_v`. */
function within(attempt: Attempt, term: Term, context: Context): Test {
  const { expr } = term;
  const { run } = context;
  if (run.analysis.facts(term).level < Level.action || isRecursiveCall(term, run)) return truth(term, context);
  const of = (each: Expr): Test => within(attempt, part(term, each), context);
  if (expr.kind === "and") return all(expr.items.map(of));
  if (expr.kind === "or") return any(expr.items.map(of));
  if (expr.kind === "box") return any([unchanged(part(term, expr.subscript), context), of(expr.action)]);
  if (expr.kind !== "exists")
    return expand(term, context, (inner, own) => within(attempt, inner, own), Level.action) ?? truth(term, context);
  let left = 0;
  const isExhausted = loops(expr.binders, term, context, (scope) => {
    const fails = not(within(attempt, { expr: expr.body, scope }, context));
    return () => --left >= 0 && fails();
  });
  return () => {
    left = attempt.budget;
    if (isExhausted()) return false;
    attempt.isCut ||= left < 0;
    return left >= 0;
  };
}
