import { present } from "../../../core/base/present.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { differenceOfSizes } from "../compare-sizes.js";
import type { Deadline } from "../deadline.js";
import { compareEncoding } from "../guard/compare.js";
import { printSize, type Size } from "../problem.js";
import type { Argument } from "../progress/rule/rule.js";
import type { ProofVerdict } from "../result.js";
import { withSession } from "../solver/session.js";
import type { Induction } from "./induction.js";

/** The spec at one value of the symbolic constant. */
export interface FixedSize {
  readonly size: Size;
  readonly model: Model;
  /** Compiled with this value as the sample of the symbolic constant. */
  readonly symbolic: Model;
  readonly induction: Induction;
}

/**
 * Returns the verdict on some claims and on the absence of errors. No other file makes the verdict `proved`.
 *
 * @param sizes empty exactly if no integer is symbolic
 * @param further like `FixedSize.symbolic`, with other values of the constants on which the sizes agree
 */
export function grantProved(
  induction: Induction,
  claims: readonly number[],
  sizes: readonly FixedSize[],
  deadline: Deadline,
  further: readonly Model[] = [],
): ProofVerdict {
  const { solver, obligations } = induction;
  const { system } = obligations;
  const withheld = (reason: string): ProofVerdict => ({ status: "undecided", reason });
  const gap = gapIn(induction, claims, deadline);
  if (gap !== undefined) return withheld(gap);
  if (system.constants.size > 0 && sizes.length === 0) return withheld("no fixed size confirms the proof");
  const unconfirmed = new Set<string>();
  const compareWith = (model?: Model): string | undefined => {
    const comparison = compareEncoding(system, claims, { solver, model });
    for (const name of comparison.unconfirmed) unconfirmed.add(name);
    return comparison.difference;
  };
  for (const fixed of sizes) {
    const doubt = gapIn(fixed.induction, claims, deadline) ?? compareWith(fixed.model);
    if (doubt !== undefined) return withheld(`for ${printSize(fixed.size)}, ${doubt}`);
  }
  const difference =
    sizes.length === 0
      ? compareWith()
      : differenceOfSizes([...sizes.map((each) => each.symbolic), ...further])?.message;
  if (difference !== undefined) return withheld(difference);
  return { status: "proved", ...(unconfirmed.size > 0 && { unconfirmed: [...unconfirmed] }) };
}

/**
 * Returns the verdict on some claims and on the absence of errors; undefined unless the search shows them.
 *
 * @param results of the checks of an `Unbounded` model: one for each of its cases
 */
export function grantProvedBySearch(
  results: readonly CheckResult[],
  names: readonly string[],
): ProofVerdict | undefined {
  const isComplete = ({ status, exact, counts, faults }: CheckResult): boolean =>
    status === "holds" && exact && counts.initial > 0 && counts.outside === 0 && faults.length === 0;
  const hasClaims = ({ claims }: CheckResult): boolean =>
    names.every((name) => claims.some((each) => each.name === name && each.status === "holds"));
  if (results.length === 0 || !results.every(isComplete) || !results.every(hasClaims)) return undefined;
  const states = results.reduce((sum, { counts }) => sum + counts.states, 0);
  return { status: "proved", method: "search", states, uses: [], usesLemmas: false };
}

/** Returns the verdict on a property, or on freedom from deadlock; undefined unless all its premises are proved. */
export function grantProgress(
  { premises }: Argument,
  verdictOn: (premise: string) => ProofVerdict | undefined,
  errors: ProofVerdict,
): ProofVerdict | undefined {
  const proved = premises.flatMap(({ name }) => verdictOn(name) ?? []).filter(({ status }) => status === "proved");
  if (premises.at(-1)?.kind !== "end" || proved.length < premises.length || errors.status !== "proved")
    return undefined;
  const { method, states, mayBeEmpty } = proved.find((each) => each.method === "search") ?? present(proved[0]);
  const unconfirmed = [...new Set(proved.flatMap((each) => each.unconfirmed ?? []))];
  return {
    status: "proved",
    method,
    states,
    mayBeEmpty,
    uses: [...new Set(proved.flatMap((each) => each.uses ?? []))],
    usesLemmas: proved.some((each) => each.usesLemmas),
    ...(unconfirmed.length > 0 && { unconfirmed }),
  };
}

/** Returns why a proof is incomplete or empty. With a symbolic constant, the fixed sizes show an initial state. */
function gapIn(induction: Induction, claims: readonly number[], deadline: Deadline): string | undefined {
  if (!induction.isDischarged(claims)) return "an obligation is open";
  const { obligations, solver } = induction;
  const { system, assumptions, initial } = obligations;
  const formulas = [assumptions, system.constants.size > 0 || initial.guard];
  const answer = withSession(solver, (session) => session.check(formulas, deadline.limits));
  if (answer.kind === "sat" && answer.isReal) return undefined;
  return answer.kind === "unsat" ? "the spec has no initial state" : "the solver found no initial state";
}
