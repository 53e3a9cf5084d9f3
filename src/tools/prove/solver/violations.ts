/*
 * Evaluates quantified formulas under an assignment, by branch and bound. The variables get their values one after
 * the other. A branch ends as soon as interval arithmetic shows that the body is true for all remaining values.
 * An exact search also covers the gaps between the candidates, so its answers hold over all integers.
 */

import { type Bounds, isNode, type Term, type TermNode } from "../terms/term.js";
import { spend } from "../work.js";
import type { Assignment } from "./assignment.js";
import type { Candidates } from "./candidates.js";
import { everything, interval, intervalOf, isPoint, maybe, no, point, yes } from "./intervals.js";

/** The most evaluations of bodies in one search. */
const maxEvaluations = 200_000;
/** The most single values that are tried in one gap. */
const maxGapValues = 12;

interface Findings {
  readonly quantifier: TermNode;
  readonly wanted: number;
  readonly tuples: Term[][];
  isComplete: boolean;
}

function gapsBetween(values: Iterable<number>): Bounds[] {
  const ends = [-Infinity, ...[...values].sort((a, b) => a - b), Infinity];
  return ends.slice(1).map((end, index) => interval((ends[index] as number) + 1, end - 1));
}

/** True if the last operand decides a conjunction or a disjunction. */
const isDecided = ({ operator }: TermNode, last: Bounds | undefined) =>
  (operator === "and" && last?.high === 0) || (operator === "or" && last?.low === 1);

export class ViolationSearch {
  private readonly closed = new Map<TermNode, Bounds>();
  private ranges = new Map<Term, Bounds>();
  private evaluations = 0;

  constructor(
    private readonly assignment: Assignment,
    private readonly candidates: Candidates,
    private readonly isExact: boolean,
    /** If true, a tuple also counts as a violation if its truth rests on a count. */
    private readonly doubtsCounts = false,
  ) {}

  /** Returns undefined if the search cannot decide the formula. */
  truthOf(formula: Term): boolean | undefined {
    const result = this.evaluate(formula);
    return isPoint(result) ? result.low === 1 : undefined;
  }

  /** Returns at most `wanted` tuples of terms for which the body of a quantifier is false. */
  violations(quantifier: TermNode, wanted: number): Term[][] {
    return this.search(quantifier, wanted).tuples;
  }

  private search(quantifier: TermNode, wanted: number): Findings {
    const findings: Findings = { quantifier, wanted, tuples: [], isComplete: true };
    const outer = this.ranges;
    this.ranges = new Map(quantifier.loose.map((variable) => [variable, this.rangeOf(variable)]));
    if ([...this.ranges.values()].every(isPoint)) this.branch(findings, []);
    else findings.isComplete = this.evaluate(quantifier.operands[0] as Term).low === 1;
    this.ranges = outer;
    return findings;
  }

  private branch(findings: Findings, tuple: Term[]): void {
    const { quantifier, tuples, wanted } = findings;
    if (tuples.length >= wanted || this.evaluations > maxEvaluations) {
      findings.isComplete = false;
      return;
    }
    const truth = tuple.length === 0 ? undefined : this.truthOf(quantifier.operands[0] as Term);
    if (truth === true) return;
    const variable = quantifier.operands[tuple.length + 1] as TermNode | undefined;
    if (!variable) {
      if (truth === false || (this.doubtsCounts && wanted > 1)) tuples.push(tuple);
      else findings.isComplete = false;
      return;
    }
    const terms = this.candidates.of(quantifier, tuple.length);
    for (const [value, term] of terms) {
      this.ranges.set(variable, point(value));
      this.branch(findings, [...tuple, term]);
    }
    if (this.isExact && variable.sort === "Int") this.cover(findings, tuple, variable, gapsBetween(terms.keys()));
    this.ranges.delete(variable);
  }

  private cover(findings: Findings, tuple: Term[], variable: TermNode, gaps: Bounds[]): void {
    let left = maxGapValues * gaps.length;
    for (const gap of gaps) {
      this.ranges.set(variable, gap);
      if (gap.low > gap.high || this.truthOf(findings.quantifier.operands[0] as Term)) continue;
      if (left-- === 0 || findings.tuples.length >= findings.wanted) {
        findings.isComplete = false;
        return;
      }
      const value = Math.min(Math.max(0, gap.low), gap.high);
      this.ranges.set(variable, point(value));
      this.branch(findings, [...tuple, value]);
      gaps.push(interval(gap.low, value - 1), interval(value + 1, gap.high));
    }
  }

  private rangeOf(variable: TermNode): Bounds {
    return this.ranges.get(variable) ?? (variable.sort === "Bool" ? maybe : everything);
  }

  /** Returns the interval of a term that needs no operands. `open` has the results that depend on the ranges. */
  private lookUp(term: Term, open: Map<TermNode, Bounds>): Bounds | undefined {
    if (!isNode(term) || (term.loose.length === 0 && !term.hasQuantifier && !(this.doubtsCounts && term.hasCount)))
      return point(this.assignment.value(term));
    if (term.operator === "bound") return this.rangeOf(term);
    const known = term.loose.length === 0 ? this.closed : open;
    if (term.operator === "forall" && !known.has(term)) {
      const { tuples, isComplete } = this.search(term, 1);
      known.set(term, tuples.length > 0 ? no : isComplete ? yes : maybe);
    }
    return known.get(term);
  }

  private evaluate(root: Term): Bounds {
    this.evaluations++;
    const open = new Map<TermNode, Bounds>();
    const stack = this.lookUp(root, open) ? [] : [{ node: root as TermNode, operands: [] as Bounds[] }];
    for (let top = stack.at(-1); top; top = stack.at(-1)) {
      const { node, operands } = top;
      const next = node.operands[operands.length];
      if (next === undefined || isDecided(node, operands.at(-1))) {
        const isUnseen = this.doubtsCounts && node.symbol?.member;
        (node.loose.length === 0 ? this.closed : open).set(
          node,
          isUnseen ? node : intervalOf(node, operands, this.assignment),
        );
        stack.pop();
        continue;
      }
      const value = this.lookUp(next, open);
      if (value) operands.push(value);
      else stack.push({ node: next as TermNode, operands: [] });
    }
    spend("instanceNode", 1 + open.size);
    return this.lookUp(root, open) as Bounds;
  }
}
