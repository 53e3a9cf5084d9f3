import { FALSE, type Kleene, type Lasso, TRUE, truthsAlong } from "../../../check/liveness/lasso.js";
import { type PredicateTable, STOPPING } from "../../../check/liveness/product.js";
import { present } from "../../../core/base/present.js";
import type { RealLoop } from "../../../core/contracts/language/loops.js";
import type { Formula, Formulas } from "../../../core/contracts/ltl.js";
import type { Conjunct, Property } from "../../../core/contracts/temporal.js";
import { type Fault, FaultAt, type Truth } from "../../../core/contracts/transition-system.js";

/*
 * Evaluates temporal formulas on a loop by their definition. It reads the prefix only if that matters. For example,
 * `p ~> q` is true after any prefix if `q` is true in a state of the loop.
 */

/** Evaluates an atom in a state, or on the step to `next`. */
export type AtomTruth<S> = (atom: number, state: S, next?: S) => Truth;

const UNREAD: Fault = { kind: "limit", message: "a state that is not read", span: { start: 0, end: 0 }, parts: [] };
const IN_PREFIX = new FaultAt(UNREAD, 0);

/** Numbers states and steps by their position. */
export function lassoOf({ states, start }: RealLoop<unknown>): Lasso {
  const positions = [...states.keys()].slice(0, -1);
  if (start < positions.length) return { states: positions, steps: positions, start };
  return { states: [...positions, start], steps: [...positions, STOPPING], start };
}

/** @param first the positions before it are unknown */
function tableOf<S>({ states }: RealLoop<S>, truthOf: AtomTruth<S>, first: number): PredicateTable {
  const evaluate = (atom: number, at: number, next?: number): boolean => {
    if (at < first) throw IN_PREFIX;
    const truth = truthOf(atom, present(states[at]), next === undefined ? undefined : states[next]);
    if (typeof truth !== "boolean") throw new FaultAt(truth, at);
    return truth;
  };
  return { ofState: evaluate, ofStep: (atom, step, at) => evaluate(atom, at, step < 0 ? at : at + 1) };
}

/** One unknown state stands for all prefixes, because no formula can count states. */
export function truthAfterAnyPrefix<S>(loop: RealLoop<S>, formula: Formula, all: Formulas, truthOf: AtomTruth<S>) {
  const brief = { states: [present(loop.states[0]), ...loop.states.slice(loop.start)], start: 1 };
  return present(truthsAlong(lassoOf(brief), formula, all, tableOf(brief, truthOf, 1))[0]);
}

export function truthOn<S>(loop: RealLoop<S>, formula: Formula, all: Formulas, truthOf: AtomTruth<S>): Kleene {
  const truth = truthAfterAnyPrefix(loop, formula, all, truthOf);
  if (truth === TRUE || truth === FALSE) return truth;
  return present(truthsAlong(lassoOf(loop), formula, all, tableOf(loop, truthOf, 0))[0]);
}

export function violatedOn<S>(
  loop: RealLoop<S>,
  { conjuncts, formulas }: Pick<Property<S>, "conjuncts" | "formulas">,
  truthOf: AtomTruth<S>,
): Conjunct | undefined {
  return conjuncts.find(
    ({ formula }) => truthOn(loop, formulas.withStutterValue(formula, true), formulas, truthOf) === FALSE,
  );
}
