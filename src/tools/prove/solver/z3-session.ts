/* Incremental queries to Z3. A query with quantifiers is decided in rounds, each of which adds instances. */

import { Deadline } from "../deadline.js";
import { hasCount } from "../terms/count.js";
import { Script, standaloneQuery } from "../terms/smt-lib.js";
import {
  all,
  hasQuantifier,
  isNode,
  nodesOf,
  type Scalar,
  type Sort,
  type Term,
  type TermNode,
  within,
} from "../terms/term.js";
import { uncounted } from "../work.js";
import { Assignment } from "./assignment.js";
import { Connection, type Context } from "./connection.js";
import { CountingRounds } from "./counting-rounds.js";
import { Instances, type Reach } from "./instances.js";
import { patternsOf } from "./patterns.js";
import type { Answer, CheckOptions, Limits, Session, Solver } from "./session.js";
import { satisfiedBy } from "./solution.js";
import { Witnesses } from "./witnesses.js";

/** The most rounds for each reach, in the order in which they are tried. Instances can bring new terms for ever. */
type Rounds = readonly (readonly [Reach, number])[];

const roundsForProofs: Rounds = [
  ["query", 300],
  ["axioms", 20],
  ["limits", 8],
];
const roundsForSolutions: Rounds = [["numbers", 30]];
/** The bounds on the ranges of quantifiers under which a real solution is sought. */
const smallSizes = [3, 8];
const moderate = { low: -(2 ** 20), high: 2 ** 20 };
/** Z3's own quantifier reasoning often does not end. This is its `rlimit`. */
const quantifierResources = 1_000_000;

const unknown: Answer = { kind: "unknown", reason: "the solver reached a limit or gave up" };

interface Query {
  /** The assumptions, with witnesses. */
  readonly assumed: readonly Term[];
  /** Returns the limits for the next search. */
  limits(): Limits;
}

class Z3Session implements Session {
  private readonly connection: Connection;
  private readonly commands = new Script("atoms");
  private readonly witnesses = new Witnesses();
  private readonly assertions: { readonly formula: Term; readonly taken: number }[] = [];
  private readonly axioms = new Set<Term>();
  private readonly instances = new Instances(this.axioms);
  private readonly literals = new Map<Term, string>();
  /** True if the last query was decided by instances alone. */
  private hasEnoughInstances = false;
  /** The last query with counts. The solver has dropped its axioms. */
  private counting: CountingRounds | undefined;

  constructor(
    private readonly newContext: () => Context,
    private readonly defaults: CheckOptions,
  ) {
    this.connection = new Connection(newContext());
    // After a `push`, Z3 uses its incremental solver, which starts faster.
    this.connection.send("(push 1)");
  }

  assert(formula: Term): void {
    const opened = this.witnesses.open(formula, this.assertions.at(-1)?.taken ?? 0);
    this.assertions.push(opened);
    this.commands.assert(opened.formula);
  }

  scoped<Result>(body: () => Result): Result {
    const [assertions, axioms, literals] = [this.assertions.length, this.axioms.size, this.literals.size];
    const pop = this.commands.push();
    try {
      return body();
    } finally {
      pop();
      this.assertions.length = assertions;
      for (const axiom of [...this.axioms].slice(axioms)) this.axioms.delete(axiom);
      for (const formula of [...this.literals.keys()].slice(literals)) this.literals.delete(formula);
      this.hasEnoughInstances = false;
    }
  }

  check(assumptions: readonly Term[] = [], options: CheckOptions = {}): Answer {
    const end = new Deadline((options.milliseconds ?? this.defaults.milliseconds ?? Infinity) / 1000, options.stopTime);
    const resources = options.resources ?? this.defaults.resources;
    const assumed = this.withWitnesses(assumptions);
    const query = { assumed, limits: () => ({ milliseconds: 1000 * end.secondsLeft, resources }) };
    const isCounting = options.isDeep || this.formulasWith(assumed).some(hasCount);
    const answer = isCounting ? this.checkCounts(query) : this.refine(query, roundsForProofs);
    this.hasEnoughInstances = answer.kind === "unsat";
    if (answer.kind === "unsat") {
      return { kind: "unsat", core: assumptions.filter((_, index) => answer.core.includes(assumed[index] as Term)) };
    }
    if (isCounting || answer.kind === "unknown" || answer.isReal || !(options.confirm ?? this.defaults.confirm ?? true))
      return answer;
    return this.smallSolution(query) ?? (this.isRefutedByZ3(query) ? { kind: "unsat", core: assumptions } : answer);
  }

  script(assumptions: readonly Term[] = []): string {
    return uncounted(() => this.scriptOf(assumptions));
  }

  private scriptOf(assumptions: readonly Term[]): string {
    const formulas = this.formulasWith(this.withWitnesses(assumptions));
    if (formulas.some(hasCount) || this.counting?.isAbout(formulas))
      return standaloneQuery([...formulas, ...this.axioms, ...(this.counting?.axioms ?? [])], "atoms");
    if (!formulas.some(hasQuantifier)) return standaloneQuery(formulas, "atoms");
    return this.hasEnoughInstances
      ? standaloneQuery([...formulas, ...this.axioms], "atoms")
      : standaloneQuery(formulas, "kept");
  }

  close(): void {
    this.connection.close();
  }

  private formulasWith(assumed: readonly Term[]): Term[] {
    return [...this.assertions.map(({ formula }) => formula), ...assumed];
  }

  private withWitnesses(assumptions: readonly Term[]): Term[] {
    let taken = this.assertions.at(-1)?.taken ?? 0;
    return assumptions.map((assumption) => {
      const opened = this.witnesses.open(assumption, taken);
      taken = opened.taken;
      return opened.formula;
    });
  }

  private literalFor(formula: Term): string {
    const name = this.literals.get(formula) ?? `a${this.literals.size}`;
    if (!this.literals.has(formula)) this.commands.assume(name, formula);
    this.literals.set(formula, name);
    return name;
  }

  /** Runs one search of Z3, with the quantified formulas as atoms. */
  private solve({ assumed, limits }: Query): Assignment | Answer {
    const names = assumed.map((formula) => this.literalFor(formula));
    this.connection.send(this.commands.take());
    const status = this.connection.check(`(check-sat-assuming (${names.join(" ")}))`, limits());
    if (status === "unknown") return unknown;
    if (status === "unsat") {
      const core = this.connection.core(names);
      return { kind: "unsat", core: assumed.filter((formula) => core.has(this.literalFor(formula))) };
    }
    return new Assignment(new Map([...this.valuesOf("Int"), ...this.valuesOf("Bool")]));
  }

  private valuesOf(sort: Sort): [TermNode, Scalar][] {
    const constants = this.commands.constants().filter(([node]) => node.sort === sort);
    const names = constants.map(([, name]) => name);
    const values = this.connection.values(names, sort);
    return constants.map(([node], index) => [node, values[index] as Scalar]);
  }

  private refine(query: Query, rounds: Rounds): Answer {
    const formulas = this.formulasWith(query.assumed);
    const roundsLeft = new Map(rounds);
    for (;;) {
      const result = this.solve(query);
      if (!(result instanceof Assignment)) return result;
      if (!formulas.some(hasQuantifier) || !this.addAxioms(result, formulas, roundsLeft))
        return satisfiedBy(result, formulas);
    }
  }

  /** A query that is repeated with a higher limit goes on from its axioms. */
  private checkCounts({ assumed, limits }: Query): Answer {
    const formulas = this.formulasWith(assumed);
    if (!this.counting?.isAbout(formulas)) this.counting = new CountingRounds(this.instances, formulas);
    for (; ; this.counting = this.counting.next()) {
      const rounds = this.counting;
      const end = new Deadline(rounds.secondsLeft);
      const ofAttempt = (): Limits => {
        const { milliseconds = Infinity, resources } = limits();
        return { milliseconds: Math.min(milliseconds, 1000 * end.secondsLeft), resources };
      };
      const answer = this.scoped(() => this.refineCounts({ assumed, limits: ofAttempt }, rounds));
      rounds.secondsLeft = end.secondsLeft;
      if (answer.kind !== "unknown" || rounds.secondsLeft > 0) return answer;
    }
  }

  /** Like `refine`, with instances of the pigeonhole axiom. Its `sat` is never real. */
  private refineCounts(query: Query, rounds: CountingRounds): Answer {
    const { axioms } = rounds;
    for (let added: readonly Term[] = [...axioms]; ;) {
      for (const axiom of added) for (const set of [axioms, this.axioms]) set.add(axiom);
      this.commands.assert(all(added));
      const result = this.solve(query);
      if (!(result instanceof Assignment)) return result;
      added = rounds.axiomsAgainst(this.withModerateValues(query, result));
      if (added.length === 0) return { ...satisfiedBy(result, []), isReal: false };
    }
  }

  /** The choice of axioms calculates with doubles, so it misses some if Z3 has chosen the end of a wide range. */
  private withModerateValues({ assumed, limits }: Query, found: Assignment): Assignment {
    const huge = [...found.constants].filter(([, value]) => Math.abs(Number(value)) > moderate.high ** 2);
    if (huge.length === 0) return found;
    const other = this.solve({ assumed: [...assumed, all(huge.map(([node]) => within(node, moderate)))], limits });
    return other instanceof Assignment ? other : found;
  }

  /** Returns false if there is no new axiom against the assignment. */
  private addAxioms(assignment: Assignment, formulas: readonly Term[], roundsLeft: Map<Reach, number>): boolean {
    const relevant = this.instances.relevantNodes(formulas, assignment);
    for (const [reach, left] of roundsLeft) {
      const axioms = left > 0 ? this.instances.axiomsAgainst(assignment, relevant, reach) : [];
      if (axioms.length === 0) continue;
      roundsLeft.set(reach, left - 1);
      for (const axiom of axioms) this.axioms.add(axiom);
      this.commands.assert(all(axioms));
      return true;
    }
    return false;
  }

  /** Looks for a real solution in which the quantifiers have so few values that all get an instance. */
  private smallSolution({ assumed, limits }: Query): Answer | undefined {
    const quantifiers = nodesOf(this.formulasWith(assumed), hasQuantifier).filter((node) => node.operator === "forall");
    const ends = quantifiers.flatMap(patternsOf).flatMap((pattern) => pattern.limits.filter(isNode));
    for (const size of [...smallSizes, Infinity]) {
      const isSmall = all(ends.map((end) => within(end, { low: -size, high: size })));
      const answer = this.scoped(() => this.refine({ assumed: [...assumed, isSmall], limits }, roundsForSolutions));
      if (answer.kind !== "unsat") return answer.kind === "sat" && answer.isReal ? answer : undefined;
    }
    return undefined;
  }

  private isRefutedByZ3({ assumed, limits }: Query): boolean {
    const connection = new Connection(this.newContext());
    try {
      const script = new Script("kept");
      for (const formula of this.formulasWith(assumed)) script.assert(formula);
      connection.send(script.take());
      const { milliseconds, resources = Infinity } = limits();
      return (
        connection.check("(check-sat)", { milliseconds, resources: Math.min(resources, quantifierResources) }) ===
        "unsat"
      );
    } finally {
      connection.close();
    }
  }
}

export const z3Solver = (newContext: () => Context): Solver => ({
  open: (options = {}) => new Z3Session(newContext, options),
});
