/*
 * Splits a hard query by the values of a few variables, such as the process that takes a step. With a value in place,
 * most of the next state folds to the present one, and so do the parts of an invariant that the step leaves alone.
 */

import { all, eq, type FunctionSymbol, hasQuantifier, substitute, type Term, type Variable } from "../terms/term.js";
import type { Answer, Session } from "./session.js";

const maxCases = 64;
/** A query that needs a larger `rlimit` counts as hard. */
const easyResources = 200_000;

/** Lists all combinations of values for those variables that have few. */
function casesOf(symbols: readonly (Variable | FunctionSymbol)[]): Map<Variable, Term>[] {
  let cases = [new Map<Variable, Term>()];
  for (const symbol of new Set(symbols)) {
    const length = symbol.high - symbol.low + 1;
    if (!("operator" in symbol) || cases.length * length > maxCases) continue;
    cases = cases.flatMap((known) => Array.from({ length }, (_, at) => new Map(known).set(symbol, symbol.low + at)));
  }
  return cases;
}

/** Like `session.check`. Assumptions with quantifiers are not split, since `script` needs their instances. */
export function checkByCases(
  session: Session,
  assumptions: readonly Term[],
  symbols: readonly (Variable | FunctionSymbol)[],
  { milliseconds }: { readonly milliseconds: number },
): Answer {
  const cases = casesOf(symbols);
  if (cases.length === 1 || assumptions.some(hasQuantifier)) return session.check(assumptions, { milliseconds });
  const end = performance.now() + milliseconds;
  const whole = session.scoped(() => session.check(assumptions, { milliseconds, resources: easyResources }));
  if (whole.kind !== "unknown") return whole;
  const core = new Set<Term>();
  for (const values of cases) {
    const special = assumptions.map((assumption) => substitute(assumption, values));
    const answer = session.scoped(() => {
      session.assert(all([...values].map(([variable, value]) => eq(variable, value))));
      return session.check(special, { milliseconds: end - performance.now() });
    });
    if (answer.kind !== "unsat") return answer;
    for (const [at, assumption] of assumptions.entries())
      if (answer.core.includes(special[at] as Term)) core.add(assumption);
  }
  return { kind: "unsat", core: [...core] };
}
