import type { Deadline } from "../deadline.js";
import { type Size, sizeFrom } from "../problem.js";
import type { Session, Solution } from "../solver/session.js";
import { le, nodesOf, not, oldestFirst, sum, type Term, type TermNode, within } from "../terms/term.js";

/** `System.constants` has the order of the text, but its terms were made in structural order. */
export function orderedConstants(constants: ReadonlyMap<string, Term>): [name: string, term: Term][] {
  return oldestFirst(constants, ([, term]) => term);
}

/** Like `leastSolution`, for the sum of the symbolic constants. */
export function leastSize(
  session: Session,
  formulas: readonly Term[],
  constants: ReadonlyMap<string, Term>,
  known: Solution,
  deadline: Deadline,
): Size {
  const solution = leastSolution(
    session,
    formulas,
    sum(orderedConstants(constants).map(([, term]) => term)),
    known,
    deadline,
  );
  return sizeFrom([...constants].map(([name, term]) => [name, Number(solution.value(term))]));
}

/** The solver may name a size of many thousands although a small one exists, so this bound is tried first. */
const SMALL = 16;

/** Returns the solution of some formulas with the least value of a term, or the least one found in time. */
export function leastSolution(
  session: Session,
  formulas: readonly Term[],
  term: Term,
  known: Solution,
  deadline: Deadline,
) {
  let solution = known;
  const best = (): number => Number(solution.value(term));
  const lowerTo = (bound: number): boolean => {
    const answer = session.check([...formulas, le(term, bound)], { ...deadline.limits, confirm: false });
    if (answer.kind === "sat") solution = answer.solution;
    return answer.kind === "sat";
  };
  if (best() > SMALL) lowerTo(SMALL);
  for (let stride = 1; stride >= 1 && Number.isSafeInteger(best() - stride) && !deadline.isOver;)
    stride = lowerTo(best() - stride) ? 2 * stride : stride / 2;
  return solution;
}

/** The ranges in which a number is tried, in this order. */
const RANGES = [
  ...[0, 1, 2, 3, 5, 9].map((high) => ({ low: 0, high })),
  ...[9, 30, 120, 1200, 12_000, 1.2e6, 2 ** 31 - 1].flatMap((high) => [
    { low: -1, high },
    { low: -high, high },
  ]),
];

function preference(unknown: TermNode, level: number): Term {
  if (unknown.sort === "Bool") return level > 0 || not(unknown);
  const range = RANGES[level];
  return range === undefined || within(unknown, range);
}

/**
 * Returns a solution of the session's assertions in which the unknowns of `formula` are false or near 0, or undefined
 * if there is none in time. Each unsat core widens the narrowest range in it.
 */
export function smallSolution(session: Session, formula: Term, deadline: Deadline): Solution | undefined {
  const isUnknown = ({ operator, loose }: TermNode) => ["variable", "apply"].includes(operator) && loose.length === 0;
  const wishes = nodesOf([formula])
    .filter(isUnknown)
    .map((unknown) => ({ unknown, level: 0 }));
  const termOf = ({ unknown, level }: (typeof wishes)[number]) => preference(unknown, level);
  while (!deadline.isOver) {
    for (const wish of wishes) while (termOf(wish) === false) wish.level += 1;
    const answer = session.check(wishes.map(termOf), { ...deadline.limits, confirm: false });
    if (answer.kind !== "unsat") return answer.kind === "sat" ? answer.solution : undefined;
    const [narrowest] = wishes
      .filter((wish) => termOf(wish) !== true && answer.core.includes(termOf(wish)))
      .sort((one, other) => one.level - other.level);
    if (narrowest === undefined) break;
    narrowest.level += 1;
  }
  return undefined;
}
