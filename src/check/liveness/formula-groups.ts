import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import type { FairGroups } from "./fairness.js";
import { isOfStates } from "./persistence.js";

/*
 * An automaton doubles with each conjunct `always eventually p`, but a fair group adds only a bit. So such conjuncts
 * become groups (O. Lichtenstein and A. Pnueli, "Checking that finite state concurrent programs satisfy their linear
 * specification", POPL 1985). All atoms of steps must be false on stuttering steps.
 */

export interface FormulaGroup {
  readonly strength: "weak" | "strong";
  /** A state predicate. */
  readonly enabled: Formula;
  /** Atoms of steps. A step belongs to the group if one is true. */
  readonly taken: readonly number[];
}

/** Returns the group to which exactly the behaviours are fair that satisfy the formula, if there is one. */
export function groupOf(formula: Formula, formulas: Formulas): FormulaGroup | undefined {
  const often = oftenPart(formula, formulas);
  const weak = often === undefined ? undefined : splitMoment(often, formulas);
  if (weak !== undefined) return { strength: "weak", enabled: formulas.not(weak.state), taken: weak.steps };
  const disjuncts = operandsOf("or", formula, formulas);
  const [stable, second] = disjuncts.flatMap((each) => stablePart(each, formulas) ?? []);
  if (stable === undefined || second !== undefined || !isOfStates(stable, formulas)) return undefined;
  const recurring = disjuncts.flatMap((each) => oftenPart(each, formulas) ?? []);
  const strong = splitMoment(disjunction(recurring, formulas), formulas);
  if (recurring.length + 1 < disjuncts.length || strong?.state !== formulas.false) return undefined;
  return { strength: "strong", enabled: formulas.not(stable), taken: strong.steps };
}

/** Returns the groups of a spec, also if formulas state its fairness. */
export function fairGroupsOf<S>({ assumed, fairness }: TemporalSemantics<S>): FairGroups {
  if (assumed === undefined) return fairness;
  const { formulas, assumptions } = assumed;
  const conjuncts = assumptions.conjuncts.flatMap(({ formula }) => operandsOf("and", formula, formulas));
  const groups = conjuncts.flatMap((each) => groupOf(each, formulas) ?? []);
  const groupsOf = (actor: number): number[] =>
    groups.flatMap(({ taken }, group) => (taken.some((atom) => assumptions.truthOfActor(atom, actor)) ? group : []));
  return { groups, groupsOf };
}

/** Lists the atoms of the literals about states, with repeats. */
export function stateAtomsIn(formula: Formula, formulas: Formulas): number[] {
  const node = formulas.node(formula);
  if (node.kind === "literal") return node.about === "state" ? [node.atom] : [];
  return "left" in node ? [...stateAtomsIn(node.left, formulas), ...stateAtomsIn(node.right, formulas)] : [];
}

/** A conjunction, sorted by the forms of its conjuncts. */
export interface SortedConjunction {
  readonly groups: readonly FormulaGroup[];
  /** Eventually, `within` is always true, and no atom of `avoided` is. */
  readonly within: Formula;
  readonly avoided: readonly number[];
  /** True if groups, `within` and `avoided` say all. */
  readonly isAboutLoop: boolean;
  /** All but the groups. */
  readonly rest: Formula;
}

export function sortConjuncts(conjunction: Formula, formulas: Formulas): SortedConjunction {
  const groups: FormulaGroup[] = [];
  const avoided: number[] = [];
  let [within, stable, others] = [formulas.true, formulas.true, formulas.true];
  for (const conjunct of operandsOf("and", conjunction, formulas)) {
    const part = stablePart(conjunct, formulas);
    const left = part === undefined ? undefined : splitMoment(formulas.not(part), formulas);
    const group = groupOf(conjunct, formulas);
    if (part !== undefined && left !== undefined) {
      within = formulas.and(within, formulas.not(left.state));
      stable = formulas.and(stable, part);
      avoided.push(...left.steps);
    } else if (group !== undefined) groups.push(group);
    else others = formulas.and(others, conjunct);
  }
  const rest = formulas.and(others, formulas.eventually(formulas.always(stable)));
  return { groups, within, avoided, isAboutLoop: others === formulas.true, rest };
}

/** A conjunction of disjunctions is multiplied out up to this many cases. */
const MAX_CASES = 64;

/** Returns conjunctions whose disjunction is the formula. Predicates and groups stay whole. */
export function casesOf(formula: Formula, formulas: Formulas): readonly Formula[] {
  const { kind } = formulas.node(formula);
  if ((kind !== "and" && kind !== "or") || isOfStates(formula, formulas)) return [formula];
  const operands = operandsOf(kind, formula, formulas);
  if (kind === "or")
    return groupOf(formula, formulas) ? [formula] : operands.flatMap((each) => casesOf(each, formulas));
  let cases: readonly Formula[] = [formulas.true];
  for (const operand of operands) {
    const own = casesOf(operand, formulas);
    const factors = cases.length > 1 && cases.length * own.length > MAX_CASES ? [operand] : own;
    cases = cases.flatMap((before) => factors.map((each) => formulas.and(before, each)));
  }
  return cases;
}

export function operandsOf(kind: "and" | "or", formula: Formula, formulas: Formulas): Formula[] {
  const node = formulas.node(formula);
  if (node.kind !== kind) return [formula];
  return [...operandsOf(kind, node.left, formulas), ...operandsOf(kind, node.right, formulas)];
}

/** Returns p of `always eventually p`. */
function oftenPart(formula: Formula, formulas: Formulas): Formula | undefined {
  const outer = formulas.node(formula);
  if (outer.kind !== "release" || outer.left !== formulas.false) return undefined;
  const inner = formulas.node(outer.right);
  return inner.kind === "until" && inner.left === formulas.true ? inner.right : undefined;
}

/** Returns p of `eventually always p`. */
function stablePart(formula: Formula, formulas: Formulas): Formula | undefined {
  const negation = oftenPart(formulas.not(formula), formulas);
  return negation === undefined ? undefined : formulas.not(negation);
}

/** Splits a disjunction of a state predicate and atoms of steps. Undefined for any other formula. */
function splitMoment(formula: Formula, formulas: Formulas): { state: Formula; steps: number[] } | undefined {
  const states: Formula[] = [];
  const steps: number[] = [];
  for (const each of operandsOf("or", formula, formulas)) {
    const node = formulas.node(each);
    if (isOfStates(each, formulas)) states.push(each);
    else if (node.kind === "literal" && !node.isNegated) steps.push(node.atom);
    else return undefined;
  }
  return { state: disjunction(states, formulas), steps };
}

function disjunction(all: readonly Formula[], formulas: Formulas): Formula {
  return all.reduce((left, right) => formulas.or(left, right), formulas.false);
}
