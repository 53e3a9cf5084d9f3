/*
 * Chooses instances of the pigeonhole axiom that an assignment breaks: weights for which the sizes demand an element
 * that no known point is. It tries the weights 1 and -1 on a few counts, and any weight on their range. That is
 * incomplete, but no proof depends on the choice.
 */

import { present } from "../../../core/base/present.js";
import { lengthOf } from "../terms/count.js";
import {
  and,
  hasQuantifier,
  implies,
  intVariable,
  isNode,
  keyOf,
  le,
  nodesOf,
  type Term,
  type TermNode,
  variablesOf,
} from "../terms/term.js";
import { spend } from "../work.js";
import type { Assignment } from "./assignment.js";
import { Candidates } from "./candidates.js";
import type { Dependent } from "./instances.js";
import { type Counted, type Pigeonhole, pigeonhole, type Weighted } from "./pigeonhole.js";
import { ViolationSearch } from "./violations.js";

/** By the number of counts in an instance, how many it is chosen from. */
const MAX_ROWS = [0, 48, 48, 24, 14, 14];
/** The most counts in an instance that has been narrowed. */
const MAX_NARROWED = 4;

/** A set as the assignment has it. */
interface Row extends Counted {
  readonly value: number;
  /** For each known point, 1 if the set has it. */
  readonly marks: readonly number[];
}

interface CountRow extends Row {
  readonly signs: ReadonlySet<number>;
  readonly range: Row;
  /** True if it depends on the witness of an earlier instance. */
  readonly isLate: boolean;
  /** True if the query itself has it, and not only an instance of a quantifier. */
  readonly isOwn: boolean;
}

interface Table {
  readonly rows: readonly CountRow[];
  readonly points: readonly Term[];
  /** How many of the points, from the first, the query itself names. */
  readonly named: number;
}

interface Instance extends Pigeonhole, Pick<Dependent, "needs"> {
  /** The formulas with quantifiers that say whether the sets have the points that are left out. */
  readonly memberships: readonly Dependent[];
}

type Chosen = readonly (readonly [weight: number, row: CountRow])[];
type Plan = readonly [sets: number, leftOut: number];

/** Weights for which the sizes demand an element that no known point is. */
interface Demand {
  readonly key: string;
  readonly chosen: Chosen;
  /** The chosen counts and their range. */
  readonly sets: Weighted;
  readonly without: readonly Term[];
  /** The greatest weight that an element can have. At 1, the witness is in just the counts with a positive weight. */
  readonly slack: number;
}

export class Counting {
  readonly #made = new Map<string, Instance>();
  readonly #element = intVariable("x");

  /** `width`: the most instances in one round. Each witness costs instances of all quantifiers. */
  constructor(private readonly width: number) {}

  /**
   * Returns the formulas that make the instances true. Their quantifiers need instances in turn. Otherwise the solver
   * can escape a premise, by a wrong value for the membership of a point.
   */
  reasons(assignment: Assignment): Dependent[] {
    return [...this.#made.values()].flatMap(({ premise, conclusion, needs, memberships }) =>
      assignment.value(premise) ? { formula: conclusion, needs } : memberships,
    );
  }

  /**
   * Adds the calls that say which sets have the witnesses. The choice reads them, also if no formula has them.
   * A witness that breaks a quantified formula there would hide the need for a proper one.
   */
  withMemberships(relevant: readonly TermNode[]): TermNode[] {
    const witnesses = [...this.#made.values()].map(({ witness }) => witness);
    const points = relevant.filter((node) => witnesses.includes(node));
    const memberships = relevant.flatMap((node) => (node.symbol?.member ? points.map(memberOf(node)) : []));
    return [...relevant, ...nodesOf(memberships).filter(({ symbol, loose }) => symbol && loose.length === 0)];
  }

  /** `own`: the relevant nodes of the query itself. `isWide`: try more sets at once, and leave out all points. */
  axiomsAgainst(
    assignment: Assignment,
    relevant: readonly TermNode[],
    own: readonly TermNode[],
    isWide: boolean,
  ): Term[] {
    const table = this.#tableOf(assignment, relevant, own);
    const { rows, points, named } = table;
    const plansFor = (leftOut: number, ...sets: number[]) => sets.map((each): Plan => [each, leftOut]);
    const plans = isWide
      ? [...plansFor(named, 4), ...plansFor(0, 5), ...(points.length < 5 ? plansFor(points.length, 1, 2) : [])]
      : [...[1, 2, 3].flatMap((sets) => [...plansFor(0, sets), ...plansFor(named, sets)]), ...plansFor(0, 4)];
    const axioms: Term[] = [];
    const choose = (chosen: Chosen, below: number, plan: Plan): void => {
      if (chosen.length === plan[0]) {
        const demand = this.#newDemand(chosen, points, plan[1]);
        if (demand) axioms.push(this.#axiomFor(this.#narrowed(demand, table)));
      } else
        for (const [at, row] of rows.slice(0, below).entries())
          for (const sign of row.signs) if (axioms.length < this.width) choose([...chosen, [sign, row]], at, plan);
    };
    for (const below of new Set([rows.filter(({ isLate }) => !isLate).length, rows.length]))
      for (const plan of plans) if (axioms.length === 0) choose([], Math.min(below, present(MAX_ROWS[plan[0]])), plan);
    return axioms;
  }

  /** Gives the range the least weight that leaves the sum positive. The first `leftOut` points leave all sets. */
  #newDemand(chosen: Chosen, points: readonly Term[], leftOut: number): Demand | undefined {
    spend("visitedTerm", 5 + points.length);
    const rest = ({ marks, value }: Row) => marks.slice(0, leftOut).reduce((a, b) => a - b, value);
    const range = chosen.map(([, row]) => row.range).reduce((a, b) => (b.value > a.value ? b : a));
    const total = chosen.reduce((sum, [weight, row]) => sum + weight * rest(row), 0);
    const most = chosen.reduce((sum, [weight]) => sum + Math.max(weight, 0), 0);
    const share = rest(range) > 0 ? Math.min(Math.ceil(total / rest(range)) - 1, most) : most;
    if (total - share * rest(range) <= 0) return undefined;
    const sets = share === 0 ? chosen : [...chosen, [-share, range] as const];
    const weightAt = (at: number) => sets.reduce((sum, [weight, { marks }]) => sum + weight * (marks[at] ?? 0), 0);
    if (points.some((_, at) => at >= leftOut && weightAt(at) > 0)) return undefined;
    const without = points.slice(0, leftOut);
    const key = `${sets.map(([weight, { size }]) => weight + keyOf(size)).sort()} ${without.map(keyOf)}`;
    return this.#made.has(key) ? undefined : { key, chosen, sets, without, slack: most - share };
  }

  /**
   * Adds counts of the query, while the sizes demand an element of the smaller region too. One witness then serves for
   * all regions around it. The solver's work grows steeply with the number of witnesses.
   */
  #narrowed(demand: Demand, table: Table): Demand {
    const { chosen, without, slack } = demand;
    if (slack === 0 || chosen.length >= MAX_NARROWED) return demand;
    for (const row of table.rows) {
      if (!row.isOwn || chosen.some(([, each]) => each === row)) continue;
      for (const sign of row.signs) {
        const next = this.#newDemand([...chosen, [sign, row]], table.points, without.length);
        if (next && next.slack <= slack) return this.#narrowed(next, table);
      }
    }
    return demand;
  }

  #axiomFor({ key, chosen, sets, without }: Demand): Term {
    const needs = chosen.map(([, { size }]) => size).filter(isNode);
    const memberships = without
      .flatMap((point) =>
        chosen.map(([, { has }]) => ({ formula: has(point), needs: [...needs, ...variablesOf([point])] })),
      )
      .filter(({ formula }) => hasQuantifier(formula));
    const instance = { ...pigeonhole(sets, without), needs, memberships };
    this.#made.set(key, instance);
    return implies(instance.premise, instance.conclusion);
  }

  #tableOf(assignment: Assignment, relevant: readonly TermNode[], own: readonly TermNode[]): Table {
    const value = (term: Term) => Number(assignment.value(term));
    const witnesses = new Set([...this.#made.values()].map(({ witness }) => witness));
    const byValues = new Map<string, { node: TermNode; signs: Set<number>; isLate: boolean }>();
    for (const [node, sign] of signsOf(relevant, assignment).sort(([a], [b]) => a.id - b.id)) {
      const create = () => ({
        node,
        signs: new Set<number>(),
        isLate: nodesOf([node]).some((part) => witnesses.has(part)),
      });
      byValues.getOrInsertComputed(`${node.symbol?.id} ${node.operands.map(value)}`, create).signs.add(sign);
    }
    const counts = [...byValues.values()].sort((a, b) => Number(a.isLate) - Number(b.isLate)).slice(0, MAX_ROWS[1]);

    const elementsIn = elementFinder(
      counts.map(({ node }) => memberOf(node)(this.#element)),
      this.#element,
    );
    const pointsOf = (node: TermNode) => (witnesses.has(node) ? node : elementsIn(node));
    const byValue = new Map<number, Term>();
    for (const point of own.flatMap(pointsOf)) byValue.getOrInsert(value(point), point);
    const [further, ofQuery] = [relevant.flatMap(pointsOf), new Set<Term>(own)];
    for (const point of further) if (!isNode(point) || ofQuery.has(point)) byValue.getOrInsert(value(point), point);
    const named = byValue.size;
    for (const point of further) byValue.getOrInsert(value(point), point);
    const points = [...byValue.values()];

    const search = new ViolationSearch(assignment, new Candidates(assignment, relevant), false);
    const rowOf = (size: Term, has: Counted["has"]): Row => {
      return {
        size,
        has,
        value: value(size),
        marks: points.map((point) => Number(search.truthOf(has(point)) ?? false)),
      };
    };
    const rows = counts.map(({ node, signs, isLate }) => {
      const [low, high] = node.operands as [Term, Term];
      const range = rowOf(lengthOf(low, high), (x) => and(le(low, x), le(x, high)));
      return { ...rowOf(node, memberOf(node)), signs, isLate, isOwn: ofQuery.has(node), range };
    });
    return { rows, points, named };
  }
}

function memberOf({ symbol, operands }: TermNode): Counted["has"] {
  return (element) => present(symbol?.member)(operands, element);
}

/**
 * Returns a function that lists the terms of a call at the places where some conditions have their element. A term that
 * is compared with the element stands for it, like the sender in `exists m in sent: m.by == element`.
 */
function elementFinder(conditions: readonly Term[], element: TermNode): (call: TermNode) => Term[] {
  const nodes = nodesOf(conditions);
  const aliases = new Set<Term>([element]);
  for (const alias of aliases) {
    const equations = nodes.filter(({ operator, operands }) => operator === "=" && operands.includes(alias));
    for (const side of equations.flatMap(({ operands }) => operands))
      if (isNode(side) && side.loose.length > 0) aliases.add(side);
  }
  const termsOf = (call: TermNode) => (call.symbol ? [call, ...call.operands] : []);
  const placeOf = (call: TermNode, at: number) => `${call.symbol?.id} ${at}`;
  const places = new Set(
    nodes.flatMap((call) => termsOf(call).flatMap((term, at) => (aliases.has(term) ? placeOf(call, at) : []))),
  );
  return (call) => termsOf(call).filter((_, at) => places.has(placeOf(call, at)));
}

/** Lists the counts that the assignment needs to be large, with 1, or small, with -1. */
function signsOf(relevant: readonly TermNode[], assignment: Assignment): [TermNode, number][] {
  const found: [TermNode, number][] = [];
  const visit = (term: Term, ...signs: number[]): void => {
    if (!isNode(term) || term.sort !== "Int" || !term.hasCount) return;
    const { operator, operands } = term;
    const [a, b, c] = operands as [Term, Term, Term];
    const isScaled = (operator === "*" || operator === "div") && operands.some((part) => Number(part) > 0);
    if (term.symbol?.member) for (const sign of signs) found.push([term, sign]);
    else if (operator === "ite") visit(assignment.value(a) ? b : c, ...signs);
    else if (operator === "-") {
      visit(a, ...signs);
      visit(b, ...signs.map((sign) => -sign));
    } else for (const part of operands) visit(part, ...(operator === "+" || isScaled ? signs : [1, -1]));
  };
  for (const node of relevant) {
    for (const [at, part] of node.operands.entries()) {
      if (node.operator === "=" || node.symbol) visit(part, 1, -1);
      if (node.operator === "<=") visit(part, (at === 1) === assignment.value(node) ? 1 : -1);
    }
  }
  return found;
}
