import { present } from "../../../core/base/present.js";
import { type Atom, atomOf, difference, isTrueIn, linearAtom, rowTestOf, type Summand, sumIn } from "./atom.js";
import { isQuantity } from "./comparisons.js";
import { constantSums } from "./null-space.js";
import type { Survey } from "./survey.js";
import { asOperand, cheapest, pairsOf, type Term } from "./term.js";

type Rows = readonly Float64Array[];

const MAX_COLUMNS = 64;
const MAX_CASES = 24;
const MIN_CASE_ROWS = 8;
const MAX_CASE_ROWS = 200;
const MAX_COMPARED = 14;

/** Finds the arithmetic atoms that the samples of a scope suggest. There are too many to list all of them. */
export class Relations {
  readonly #terms: readonly Term[];
  readonly #rows: Rows;
  readonly #numbers: readonly Term[];
  readonly #constants: readonly Term[];
  readonly #slacks: readonly Term[];
  /** The rows at each label, and those in which a Boolean has one value. */
  readonly #cases: readonly Rows[];

  /** `terms` are the columns of the rows. */
  constructor(terms: readonly Term[], usable: readonly Term[], rows: Rows, survey: Survey) {
    this.#terms = terms;
    this.#rows = rows;
    const numbers = usable.filter((term) => isQuantity(term, survey) && term.role !== "derived");
    this.#numbers = cheapest(numbers, MAX_COLUMNS).filter((term) => this.#varies(term) || term.role !== "total");
    this.#constants = usable.filter(({ role }) => role === "constant");
    this.#slacks = usable.filter(({ role }) => role === "slack");
    const conditions = usable.filter(({ type }) => type.kind === "bool");
    this.#cases = cheapest(conditions, MAX_CASES)
      .flatMap((term) => {
        const column = terms.indexOf(term);
        return (term.group ? [1] : [0, 1]).map((truth) => rows.filter((row) => row[column] === truth));
      })
      .filter(({ length }) => length >= MIN_CASE_ROWS && length < rows.length)
      .map((all) => all.filter((_, at) => at % Math.ceil(all.length / MAX_CASE_ROWS) === 0));
  }

  /** Returns the equations that are true in all rows. */
  equations(): Atom[] {
    const numbers = this.#numbers.filter(({ cost }) => cost < 0.4);
    return [...this.#equationsIn(this.#rows, numbers, 0.9), ...this.#congruences()];
  }

  /** Returns inequalities, and the equations of single cases. */
  others(): Atom[] {
    const plain = this.#numbers.filter(({ cost, role }) => cost <= 0.1 && role !== "cell");
    const cells = this.#numbers.filter(({ role, binders }) => role === "cell" && binders.length === 0);
    const equations = this.#cases
      .flatMap((rows) => this.#equationsIn(rows, [...plain, ...cells], 1.2))
      .filter(({ test: { sum, constant } }) => sum.length > (constant === 0 ? 2 : 1) && sum.length <= 5);
    const compared = plain.filter((term) => this.#varies(term)).slice(0, MAX_COMPARED);
    const bounds = pairsOf(compared).flatMap(([one, other]) => [
      ...this.#offsets(one, other),
      ...this.#offsets(other, one),
      ...this.#sumBounds(one, other, compared),
    ]);
    return [...equations, ...bounds, ...this.#slacks.flatMap((slack) => this.#reserves(slack))];
  }

  /** Returns equations for the filled cells of a ring: `p < count => ring[(head + p) mod K] == first + p`. */
  windows(): { text: string; cost: number }[] {
    const distance = this.#numbers.find(({ index }) => index !== undefined);
    const cells = this.#numbers.filter(({ role, cost, binders }) => role === "cell" && cost > 0 && binders.length > 0);
    if (distance?.type.kind !== "range" || cells.length === 0) return [];
    const { low, high } = distance.type;
    const counters = this.#numbers.filter(({ cost, binders }) => cost === 0 && binders.length === 0);
    const lengths = [
      ...counters.map((count) => difference(count)),
      ...pairsOf(counters).flatMap(([one, other]) => [difference(one, other), difference(other, one)]),
    ].filter((length) => this.#greatest(length, this.#rows) <= high - low + 1);
    const all = lengths.map((length) => {
      const guard = linearAtom([...length, [-1, distance]], low, ">", 0);
      const test = rowTestOf(guard.test, [...this.#terms]);
      const rows = this.#rows.filter((row) => isTrueIn(test, row));
      const [equation] = cells
        .flatMap((cell) => this.#equationsIn(rows, [distance, ...counters, cell], 0))
        .filter(({ test: { sum } }) => cells.some((cell) => cell === sum[0]?.[1]));
      return { size: equation ? rows.length : 0, text: `${guard.text} => ${equation?.text}`, cost: 1 };
    });
    const widest = Math.max(MIN_CASE_ROWS, ...all.map(({ size }) => size));
    return all.filter(({ size }) => size === widest).slice(0, 1);
  }

  #varies(term: Term): boolean {
    const column = this.#terms.indexOf(term);
    return this.#rows.some((row) => row[column] !== this.#rows[0]?.[column]);
  }

  /** Returns the greatest value of a sum, or any value above the limit. */
  #greatest(sum: readonly Summand[], rows: Rows, limit = Infinity): number {
    const test = rowTestOf({ sum, constant: 0, relation: ">" }, [...this.#terms]);
    let greatest = -Infinity;
    for (const row of rows) {
      const value = sumIn(test, row);
      if (value > greatest) greatest = value;
      if (greatest > limit) break;
    }
    return greatest;
  }

  #equationsIn(rows: Rows, numbers: readonly Term[], cost: number): Atom[] {
    const columns = numbers.map((term) => this.#terms.indexOf(term));
    const defined = columns.filter((column) => rows.every((row) => Number.isInteger(row[column])));
    return (rows.length === 0 ? [] : constantSums(rows, defined)).flatMap((vector) => {
      const sum = [...vector].map(([column, factor]) => [Number(factor), present(this.#terms[column])] as const);
      // Few rows satisfy an equation with large factors by chance.
      if (rows.length < 8 * defined.length && sum.some(([factor]) => Math.abs(factor) > 2)) return [];
      // Clauses say this more plainly.
      if (sum.every(([, { role, cost }]) => role === "total" && cost > 0.1)) return [];
      const value = this.#greatest(sum, rows.slice(0, 1));
      return [this.#compared(sum, value, cost + 0.05 * sum.length)];
    });
  }

  /** Returns `sum == value`, with the name of a related constant that has this value. */
  #compared(sum: readonly Summand[], value: number, cost: number): Atom {
    const name = this.#nameOf(Math.abs(value), sum);
    return name ? linearAtom([...sum, [-Math.sign(value), name]], 0, "==", cost) : linearAtom(sum, -value, "==", cost);
  }

  #nameOf(value: number, sum: readonly Summand[]): Term | undefined {
    const sorts = this.#numbers.filter((term) => sum.some(([, each]) => each === term)).map(({ sort }) => sort);
    return this.#constants.find(
      (term) =>
        value > 1 &&
        this.#rows[0]?.[this.#terms.indexOf(term)] === value &&
        sorts.some(({ constants }) => constants.has(term.text)),
    );
  }

  /** Returns `one > other + d` for the bounds d of the difference. */
  #offsets(one: Term, other: Term): Atom[] {
    const sum = difference(one, other);
    const isRelated = one.sort.is(other.sort) && one.role !== "total" && other.role !== "total";
    const cost = 1.45 + one.cost + other.cost;
    const overall = this.#greatest(sum, this.#rows);
    if (one.role === "total" && other.role === "total") return [];
    if (!isRelated) return overall === 0 ? [linearAtom(sum, 0, ">", cost)] : [];
    const inCases = this.#cases.map((rows) => this.#greatest(sum, rows, 1)).filter((bound) => bound === 1);
    const small = [...new Set([overall, ...inCases])].filter((bound) => [-2, 1, 2].includes(bound));
    // The samples may never reach a large constant.
    const named = this.#constants.filter(
      ({ text }) => one.sort.offsets.has(text) || this.#nameOf(overall, sum)?.text === text,
    );
    return [
      ...small.map((bound) => linearAtom(sum, -bound, ">", cost + 0.1 * Math.abs(bound))),
      ...named.flatMap((term) => [
        linearAtom(difference(one, other, term), 0, ">", cost),
        linearAtom([[1, other], ...difference(term, one)], 0, ">", cost),
      ]),
    ];
  }

  /** Returns the bounds of `one + other` by a third number that all rows keep, and some reach. */
  #sumBounds(one: Term, other: Term, numbers: readonly Term[]): Atom[] {
    const isAdditive = ({ role, sort }: Term): boolean => role !== undefined || sort.isAmount;
    if (this.#numbers.length > 6 && !isAdditive(one) && !isAdditive(other)) return [];
    const isAtMostZero = (sum: readonly Summand[]): boolean => this.#greatest(sum, this.#rows, 0) <= 0;
    const both = [one, other].map((term): Summand => [1, term]);
    const cost = 1.6 + one.cost + other.cost;
    const bounds = [...numbers, ...this.#constants].flatMap((third) => {
      if (third === one || third === other) return [];
      const isImplied = [one, other].some((term) => isAtMostZero(difference(third, term)));
      const sums: Summand[][] = isImplied ? [] : [[...both, [-1, third]], difference(third, one, other)];
      return sums
        .filter((sum) => this.#greatest(sum, this.#rows, 0) === 0)
        .map((sum) => linearAtom(sum, 0, ">", cost + third.cost));
    });
    return this.#greatest(both, this.#rows, 1) === 1 ? [linearAtom(both, -1, ">", cost), ...bounds] : bounds;
  }

  /**
   * Strengthens a claimed bound by one or two numbers that fit into its slack in all rows, and fill it in some. For
   * `served <= Rate * now`, that may be `tokens <= Rate * now - served`.
   */
  #reserves(slack: Term): Atom[] {
    const numbers = this.#numbers.filter((term) => this.#varies(term)).slice(0, MAX_COMPARED);
    return [...numbers.map((term) => [term]), ...pairsOf(numbers)].flatMap((parts: readonly Term[]) => {
      const sum: Summand[] = [...parts.map((term): Summand => [1, term]), [-1, slack]];
      const greatest = this.#greatest(sum, this.#rows, 0);
      const cost = parts.reduce((total, term) => total + term.cost + 0.1, 1.3);
      // The slack of a strict inequality is at least 1.
      return greatest === 0 || greatest === -1 ? [linearAtom(sum, -greatest, ">", cost)] : [];
    });
  }

  /** Returns a true equation `z mod K == x mod K` for each z, or else `z mod K == (x + y) mod K`. */
  #congruences(): Atom[] {
    const numbers = this.#numbers.filter(({ cost, index }) => cost === 0 && !index).slice(0, MAX_COMPARED);
    const sums = [...numbers.map((term) => [term]), ...pairsOf(numbers)];
    const holds = ({ test }: Atom): boolean => {
      const inRow = rowTestOf(test, [...this.#terms]);
      return this.#rows.length > 0 && this.#rows.every((row) => isTrueIn(inRow, row));
    };
    return this.#constants.flatMap((modulus) =>
      numbers
        .filter(({ sort }) => sort.moduli.has(modulus.text))
        .flatMap(
          (result) =>
            sums
              .filter((sum) => !sum.includes(result) && !holds(linearAtom(difference(result, ...sum), 0, "==", 0)))
              .flatMap((sum) => [0, 1].map((offset) => congruence(result, sum, offset, modulus)))
              .find(holds) ?? [],
        ),
    );
  }
}

function congruence(result: Term, sum: readonly Term[], offset: number, modulus: Term): Atom {
  const added = [...sum.map(({ text }) => text), ...(offset === 0 ? [] : [offset])].join(" + ");
  const sides = [result.text, added].map((text) => `${asOperand(text)} mod ${asOperand(modulus.text)}`);
  const test = { sum: difference(result, ...sum), constant: -offset, relation: "==", modulus } as const;
  return atomOf(sides.join(" == "), sides.join(" != "), 1.2, test);
}
