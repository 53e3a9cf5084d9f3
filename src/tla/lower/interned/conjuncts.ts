import type { Context, Runtime } from "../../evaluate/context.js";
import { formulaOf } from "../../evaluate/functions.js";
import { is, Level, part, type Term } from "../../evaluate/index.js";
import { isLogical } from "../../evaluate/logic.js";
import { definitionOf, placeOf, resolve } from "../../evaluate/unfold.js";
import type { Value } from "../../values/index.js";

/* What the shortcuts of interned code read from the text of a formula. */

/** Returns the conjuncts of a formula in their order, also those inside its definitions. */
export function* conjunctsOf(formula: Term, context: Context): Generator<Term> {
  const term = opened(formula, context);
  if (term.expr.kind !== "and") yield formula;
  else for (const item of term.expr.items) yield* conjunctsOf(part(term, item), context);
}

/** Like `resolve`. An operator that reads no variable stays whole: see asked-definitions.ts. */
export function opened(term: Term, context: Context): Term {
  return mayBeAsked(term, context) ? term : resolve(term, context);
}

function mayBeAsked(term: Term, { run }: Context): boolean {
  const definition = is(term, "call") ? definitionOf(term) : undefined;
  if (definition === undefined || definition.isInLet) return false;
  const { level, free } = run.analysis.of(definition.body);
  return level === Level.constant && !free.keys().some(({ kind }) => kind === "variable");
}

const RELATIONS: ReadonlySet<string> = new Set(["equal", "unequal", "in", "notIn", "subsetEq", "not"]);

/**
 * Returns the guards at the start of an action that have no branches. The evaluator tests just these, one by one, until
 * one is false. So if one is, and none before it fails, the action has no step and no error.
 */
export function leadingTests(action: Term, context: Context, most: number): readonly Term[] {
  const { analysis } = context.run;
  const tests: Term[] = [];
  for (const conjunct of conjunctsOf(action, context)) {
    const isGuard = analysis.facts(conjunct).level <= Level.state && !analysis.hasEffect(conjunct);
    if (!isGuard || !isUnbranched(resolve(conjunct, context), context) || tests.push(conjunct) === most) break;
  }
  return tests;
}

function isUnbranched(term: Term, context: Context): boolean {
  const { expr } = term;
  if (expr.kind === "unary" || expr.kind === "binary") return RELATIONS.has(expr.operator);
  if (expr.kind === "apply") return formulaOf(part(term, expr.function), context) === undefined;
  return expr.kind === "native" ? isLogical(term) : placeOf(term, context) !== undefined;
}

/** True if a term has a value that passes a test, from the `\E` of an instance or the `\A` of a claim. */
export function hasBoundValue(whole: Term, { analysis }: Runtime, test: (value: Value) => boolean): boolean {
  const terms = new Set([whole]);
  for (const { expr, scope } of terms) {
    for (const name of analysis.of(expr).free.keys()) {
      const binding = analysis.bindingOf(name, scope);
      if (binding?.kind === "value" && test(binding.value)) return true;
      if (binding?.kind === "term") terms.add(binding.term);
    }
  }
  return false;
}
