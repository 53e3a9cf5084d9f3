import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { isBeingDefined, isCalledByValue } from "../../evaluate/recursion.js";
import type { Binding } from "../../evaluate/scope.js";
import { LOOPS } from "../../evaluate/summary.js";
import { definitionOf, homeOf, isRecursiveCall, unfold } from "../../evaluate/unfold.js";
import { ALWAYS, and, type Guarded, NEVER, not } from "../terms/index.js";
import { forced, isLazy } from "../values/access.js";
import { byCases, oneOf } from "../values/cases.js";
import { alternatives, isInterval } from "../values/sets.js";
import type { Symbolic } from "../values/symbolic.js";
import type { Frame } from "./frame.js";
import { cellOf } from "./keys.js";

export function meaningOf(term: Term, { context }: Frame): Term {
  const inner = unfold(term, context.run)?.term;
  if (inner === undefined) throw new Unsupported("a definition that prints or draws", term.expr.span);
  return inner;
}

/** Evaluates a call, `LET` or instance. */
export function named(term: Term, frame: Frame): Symbolic {
  if (isRecursiveCall(term, frame.context.run)) return recursiveCall(term, frame);
  const inner = meaningOf(term, frame);
  const isOwnText = !is(term, "call") || (is(inner, "native") && term.expr.args.length > 0);
  if (isOwnText || LOOPS.has(inner.expr.kind)) return frame.unforced(inner);
  return frame.kept(inner, [], () => frame.unforced(inner));
}

/** An argument that is passed by value fails even if it is not used: the evaluator would give its warnings. */
function recursiveCall(term: TermOf<"call">, frame: Frame): Symbolic {
  const { context, expressions } = frame;
  if (isBeingDefined(term, context)) throw new Unsupported("a recursive function as a value in itself", term.expr.span);
  const { parameters, body } = present(definitionOf(term));
  if (!isCalledByValue(term, context))
    return expressions.recursion.enter(body, [], () => frame.value(meaningOf(term, frame)));
  const values: Symbolic[] = [];
  const bindings = term.expr.args.map((argument): Binding => {
    if (argument.kind === "lambda") return { kind: "term", term: part(term, argument) };
    const value = frame.value(part(term, argument));
    values.push(value);
    return cellOf(value);
  });
  if (frame.run.hasFailed) return frame.run.failed();
  const inner = { expr: body, scope: homeOf(term).with(parameters.map((name, at) => [name, present(bindings[at])])) };
  return frame.kept(inner, [], () => expressions.recursion.enter(body, values, () => frame.value(inner)));
}

/** Evaluates `IF` or `CASE`. The first true guard decides. */
export function conditional(
  term: TermOf<"if"> | TermOf<"case">,
  frame: Frame,
  evaluate: (arm: Term) => Symbolic,
): Symbolic {
  const { run } = frame;
  const { expr } = term;
  const arms = expr.kind === "if" ? [{ guard: expr.condition, value: expr.then }] : expr.arms;
  const other = expr.kind === "if" ? expr.else : expr.other;
  const taken: Guarded<Term>[] = [];
  let isOpen = ALWAYS;
  for (const arm of arms) {
    const holds = isOpen === NEVER ? NEVER : run.under(isOpen, () => frame.truth(part(term, arm.guard)));
    taken.push({ guard: and(isOpen, holds), value: part(term, arm.value) });
    isOpen = and(isOpen, not(holds));
  }
  if (other === undefined) run.fail(isOpen);
  else taken.push({ guard: isOpen, value: part(term, other) });
  const cases = run.map(
    taken.filter(({ guard }) => guard !== NEVER),
    evaluate,
  );
  if (cases.length === 1 || !cases.some(({ value }) => isLazy(run, value))) return oneOf(run, cases);
  if (cases.every(({ value }) => value.kind === "set")) return alternatives(run, cases);
  return byCases(run, cases, (value) => (isInterval(run, value) ? forced(run, value) : value));
}
