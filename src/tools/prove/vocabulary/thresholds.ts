import { present } from "../../../core/base/present.js";
import type { Expr } from "../../../core/model/ir.js";
import { freeNamesIn } from "../../../core/model/values/evaluation-rules.js";
import { childrenOf } from "../../../core/model/visit.js";
import { contentsOf } from "./collections.js";
import { placesOf } from "./places.js";
import { namesIn } from "./scopes.js";
import type { Survey } from "./survey.js";
import { type Bound, cheapest, conditionOf, distinct, type Index, isScalar, type Term, termOf } from "./term.js";
import { OPPOSITES } from "./written.js";

/*
 * Applies the thresholds of a spec, such as `2 * size(votes[p]) > N`, to sets that it never names. A quorum that a
 * process has seen and forgotten lives on as "the processes that have voted for v, or are traitors".
 *
 * A *cost* ranks terms, and the cheapest are kept. A plain variable costs 0. So a set of the spec, like `votes[p]`,
 * comes before a comprehension, like `{w in Node: vote[w] == v}`, and that before the same with `w in Traitors or`.
 *
 * A term has its text, and no tree, because a lemma is compiled from text. So the tests of its form read that text. A
 * threshold needs a name and exactly one `<` or `>`, whose opposite negates it. A condition on the member `w` names it
 * once, or twice in `vote[w] == v or vote[w] == none`. `{w in Node: w in votes[p]}` is shortened to `votes[p]`.
 */

const MAX_THRESHOLDS = 4;
const MAX_SETS = 10;
const COST = 0.2;
const COMPREHENSION_COST = 0.6;
/** Stands for the count. No expression contains it. */
const HOLE = "\0";

/** A comparison of a count with constants. */
export interface Threshold {
  readonly text: string;
  readonly negated: string;
  /** What is counted. */
  readonly index: Index;
}

/** Returns none for fixed sizes, at which lemmas compare sizes with numbers. */
export function thresholdsOf(survey: Survey): Threshold[] {
  if (!survey.isGeneral) return [];
  const all = [...survey.flow.expressions.keys()].flatMap((expr): Threshold[] => {
    if (expr.kind !== "compare") return [];
    const [count, ...others] = childrenOf(expr).flatMap((side) => variablePartsOf(side, survey));
    const set = count && others.length === 0 ? countedSet(count, survey) : undefined;
    if (count === undefined || set === undefined) return [];
    const index = survey.indices.find(({ sort }) => sort.is(survey.flow.of(set).element)) ?? survey.indices[0];
    const before = survey.textOf({ span: { start: expr.span.start, end: count.span.start } });
    const text = before + HOLE + survey.textOf({ span: { start: count.span.end, end: expr.span.end } });
    // A comparison with a numeral says no more than a lemma about a few processes.
    if (index === undefined || !/[a-z]/i.test(text) || text.match(/[<>]/g)?.length !== 1) return [];
    return [{ text, negated: text.replace(/[<>]=?/, (operator) => present(OPPOSITES[operator])), index }];
  });
  return distinct(all).slice(0, MAX_THRESHOLDS);
}

function variablePartsOf(expr: Expr, survey: Survey): Expr[] {
  if (expr.kind === "arithmetic") return childrenOf(expr).flatMap((part) => variablePartsOf(part, survey));
  const isFixed = expr.kind === "builtin" && fixedSets(survey).includes(survey.textOf(present(expr.arguments[0])));
  return !isFixed && (survey.readsState(expr) || freeNamesIn(expr).length > 0) ? [expr] : [];
}

/** Looks through definitions and `let`. */
function countedSet(expr: Expr | undefined, survey: Survey): Expr | undefined {
  if (expr?.kind === "call") return countedSet(survey.model.definitions[expr.definition]?.body, survey);
  if (expr?.kind === "binding") return countedSet(survey.flow.namedValues.get(expr.binding.number), survey);
  if (expr?.kind === "fold") return expr.binder.set;
  return expr?.kind === "builtin" && expr.name === "size" ? expr.arguments[0] : undefined;
}

/** Returns the names of the constant sets. */
function fixedSets({ model, order }: Survey): string[] {
  const isConstant = (name: string): boolean =>
    model.tree.spec.declarations.some((each) => each.kind === "const" && each.name.text === name);
  return order
    .sorted([...model.constants, ...model.variables])
    .flatMap(({ name, type }) => (type.kind === "set" && isConstant(name) ? [name] : []));
}

/** Returns `p in Traitors`. It is cheap, because most lemmas about a quorum protocol are about loyal processes. */
export function faultTerms(scope: readonly Bound[], survey: Survey): Term[] {
  const { model, flow, order } = survey;
  return order
    .sortedBy(model.proof?.sets?.slots ?? [], (slot) => model.variables[slot])
    .flatMap((slot) => {
      const { name } = present(model.variables[slot]);
      return scope
        .flatMap(({ terms }) => terms)
        .filter(({ sort }) => sort.is(flow.variable(slot).element))
        .map((term) => conditionOf(`${term.text} in ${name}`, `${term.text} not in ${name}`, [term], -0.7));
    });
}

/** Returns each threshold for the sets that depend on all the binders of a scope. */
export function quorumTerms(thresholds: readonly Threshold[], scope: readonly Bound[], survey: Survey): Term[] {
  if (scope.length > 2) return [];
  return thresholds.flatMap(({ text, negated, index }) =>
    setsOver(index, scope, survey).flatMap((set) => {
      const fill = (template: string): string => template.replace(HOLE, () => `size(${set.text})`);
      const terms = [conditionOf(fill(text), fill(negated), [], COST + set.cost)];
      // Among three processes, "no majority" would stand in for "at most one".
      if (set.cost === 0) terms.push(conditionOf(fill(`${HOLE} > 1`), fill(`${HOLE} <= 1`), [], COST / 2));
      return terms.map((term) => ({ ...term, binders: scope.map(({ name }) => name) }));
    }),
  );
}

function setsOver(index: Index, scope: readonly Bound[], survey: Survey): { text: string; cost: number }[] {
  const name = survey.freshName(["w", "u"], namesIn(scope));
  const member: Term = { ...termOf(name, index.type, index.sort), binders: [name], index };
  const places = placesOf([...scope, { name, set: index.set, needs: [], terms: [member] }], survey).filter(
    ({ cost }) => cost === 0,
  );
  const fixed = fixedSets(survey).map((set) => `${name} in ${set}`);
  const conditions = [...places, ...contentsOf(places, survey), ...choicesOf(name, places, survey)].filter(
    ({ type, binders, text }) =>
      type.kind === "bool" &&
      binders.includes(name) &&
      binders.length === scope.length + 1 &&
      text.split(/\W+/).filter((word) => word === name).length === (text.endsWith(" == none") ? 2 : 1) &&
      !/ (subset of|intersect) |\{\}$/.test(text) &&
      (scope.length > 0 || !text.startsWith("(exists")) &&
      !fixed.includes(text),
  );
  const sets = conditions.flatMap(({ text, guards, cost }) => {
    const condition = [...guards.filter((guard) => guard !== `${text.split(" == ")[0]} != none`), text].join(" and ");
    if (condition.startsWith(`${name} in `)) return [{ text: condition.slice(`${name} in `.length), cost: 0 }];
    return [condition, ...fixed.map((each) => `${each} or ${condition}`)].map((each, at) => ({
      text: `{${name} in ${index.set}: ${each}}`,
      cost: COMPREHENSION_COST + Math.min(cost, 0.3) + (at > 0 ? 0.05 : 0),
    }));
  });
  return cheapest(distinct(sets), MAX_SETS);
}

/** Returns `vote[w] == v` for the related values, and for an optional vote also "or it still can be". */
function choicesOf(name: string, places: readonly Term[], survey: Survey): Term[] {
  const scalars = places.filter((term) => isScalar(term) && term.text !== name && term.role === undefined);
  return scalars
    .filter(({ binders }) => binders.includes(name))
    .flatMap((own) =>
      scalars
        .filter(({ binders, sort }) => !binders.includes(name) && sort.is(own.sort))
        .filter(({ guards, sort }) => guards.length === 0 || (guards.length === 1 && !survey.isIndex(sort)))
        .flatMap((value) => {
          const equal = `${own.text} == ${value.text}`;
          const texts = own.guards.length === 1 ? [equal, `${equal} or ${own.text} == none`] : [equal];
          const cost = value.index === undefined ? 0.1 : 0;
          return texts.map((text, at) =>
            conditionOf(text, `not (${text})`, [own, { ...value, guards: [] }], cost + 0.2 * at),
          );
        }),
    );
}
