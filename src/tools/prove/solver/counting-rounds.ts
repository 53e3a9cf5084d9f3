import { hasCount } from "../terms/count.js";
import { le, nodesOf, type Term, type TermNode } from "../terms/term.js";
import type { Assignment } from "./assignment.js";
import { Counting } from "./counting.js";
import type { Instances } from "./instances.js";
import { comparisonAxiom, sumAxiom } from "./sum-axiom.js";

const MAX_ROUNDS = 600;
const MAX_WIDE_ROUNDS = 8;
const MAX_COMPARED_SUMS = 8;
/** Instances can bring new terms for ever. After this many rounds of them, the counts get a turn. */
const MAX_DEEP_ROUNDS = 6;
/** Needless witnesses can bog the solver down. So a query starts anew with another width, and with more work. */
const WIDTHS = [1, 4, 2];
const FIRST_SECONDS = 10;

/** Adds the calls under quantifiers. The ballot b of "a quorum has voted in b" may be an argument of no other call. */
function withOpenCalls(nodes: readonly TermNode[]): TermNode[] {
  const bodies = nodes.flatMap(({ operator, operands }) => (operator === "forall" ? operands : []));
  return [...nodes, ...nodesOf(bodies, ({ loose }) => loose.length > 0).filter(({ symbol }) => symbol)];
}

/** One attempt at a query with counts. It chooses the axioms for each round, the cheap kinds first. */
export class CountingRounds {
  /** Those that the solver has been given. */
  readonly axioms = new Set<Term>();
  secondsLeft: number;
  readonly #counting: Counting;
  readonly #sums = new Map<TermNode, Term>();
  readonly #comparisons = new Map<string, Term>();
  #rounds = 0;
  #deepRounds = 0;
  #wideRounds = 0;

  constructor(
    private readonly instances: Instances,
    private readonly formulas: readonly Term[],
    private readonly attempt = 0,
  ) {
    this.#counting = new Counting(WIDTHS[attempt % WIDTHS.length] ?? 1);
    this.secondsLeft = FIRST_SECONDS * (attempt + 1);
  }

  isAbout(formulas: readonly Term[]): boolean {
    return formulas.length === this.formulas.length && formulas.every((each, at) => each === this.formulas[at]);
  }

  next(): CountingRounds {
    return new CountingRounds(this.instances, this.formulas, this.attempt + 1);
  }

  /** Returns none if it gives up. The assignment need not be a solution then. */
  axiomsAgainst(assignment: Assignment): readonly Term[] {
    if (this.#rounds++ > MAX_ROUNDS) return [];
    const { instances } = this;
    const formulas = [...this.formulas, ...this.#sums.values(), ...this.#comparisons.values()];
    const own = instances.relevantNodes(formulas, assignment);
    const sums = own.filter((node) => node.symbol?.summand && !this.#sums.has(node));
    if (sums.length > 0) return sums.map((node) => this.#sums.getOrInsertComputed(node, sumAxiom));
    const plain = instances.axiomsAgainst(assignment, own, "query");
    if (plain.length > 0) return plain;
    const deep = instances.deepNodes(formulas, this.#counting.reasons(assignment), assignment);
    const found = instances.axiomsAgainst(assignment, this.#counting.withMemberships(deep), "query");
    const instantiate = () => found.filter((axiom) => !hasCount(axiom));
    const count = () => this.#counting.axiomsAgainst(assignment, deep, own, false);
    const kinds = [
      ...(this.#deepRounds < MAX_DEEP_ROUNDS ? [instantiate, count] : [count, instantiate]),
      // These bring further counts, and each of those brings further witnesses.
      () => found,
      () => instances.axiomsAgainst(assignment, deep, "query", true),
      () => this.#counting.axiomsAgainst(assignment, deep, own, true),
      () => this.#compareSums(assignment),
      () => (formulas.some(hasCount) ? [] : instances.axiomsAgainst(assignment, withOpenCalls(deep), "query")),
      () => (this.#wideRounds++ < MAX_WIDE_ROUNDS ? instances.axiomsAgainst(assignment, deep, "limits") : []),
    ];
    for (const kind of kinds) {
      const axioms = kind();
      if (axioms.length === 0) continue;
      this.#deepRounds = kind === instantiate ? this.#deepRounds + 1 : 0;
      return axioms;
    }
    return [];
  }

  /** Returns new axioms for the pairs of sums of which the assignment makes the first one larger. */
  #compareSums(assignment: Assignment): readonly Term[] {
    const sums = [...this.#sums.keys()].slice(0, MAX_COMPARED_SUMS);
    return sums.flatMap((one) =>
      sums.flatMap((other) => {
        const key = `${one.id} ${other.id}`;
        if (this.#comparisons.has(key) || assignment.value(le(one, other)) !== false) return [];
        const axiom = this.#comparisons.getOrInsertComputed(key, () => comparisonAxiom(one, other));
        return axiom === true ? [] : [axiom];
      }),
    );
  }
}
