import { present } from "../base/present.js";

/** Maps the name of a symmetric type to the new index of each of its values. Other types stay. */
export type Permutation = ReadonlyMap<string, readonly number[]>;

/**
 * With more permutations than this, labelling orders the members with equal marks: see speed/symmetry/orbits.ts. It is
 * also the limit of a stored search that names none.
 */
export const USUAL_LABELLING_LIMIT = 5040;
/**
 * The limit of a new search if no mark shows some data, such as an `int`. It counts the orders of the tied members in
 * one state. Trying six costs as much as labelling, and trying 24 about three times as much.
 */
export const LOW_LABELLING_LIMIT = 6;

interface SymmetricType {
  readonly name: string;
  readonly size: number;
}

/** Numbers permutations of symmetric types as they are found. The identity is 0. */
export class Permutations {
  /** Every permutation is a product of these. */
  readonly generators: readonly number[];
  readonly #types: readonly SymmetricType[];
  readonly #all: Permutation[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #inverses: number[] = [];

  constructor(types: readonly SymmetricType[]) {
    this.#types = types;
    this.numberOf(new Map());
    this.generators = types.flatMap((type) =>
      Array.from({ length: type.size - 1 }, (_, member) => this.numberOf(transposition(type, 0, member + 1))),
    );
  }

  at(number: number): Permutation {
    return present(this.#all[number]);
  }

  numberOf(by: Permutation): number {
    return this.#add((name, member) => by.get(name)?.[member] ?? member);
  }

  /** Returns the permutation that brings members into an order. `order` lists them type by type. */
  fromOrder(order: ArrayLike<number>): number {
    let at = 0;
    return this.invert(this.#add(() => present(order[at++])));
  }

  /** Returns the permutation that applies `first`, and then `second`. */
  compose(first: number, second: number): number {
    if (first === 0 || second === 0) return first + second;
    return this.#add((name, member) => present(this.#of(second, name)[present(this.#of(first, name)[member])]));
  }

  invert(number: number): number {
    this.#inverses[number] ??= this.#add((name, member) => this.#of(number, name).indexOf(member));
    return this.#inverses[number];
  }

  #of(number: number, name: string): readonly number[] {
    return present(this.at(number).get(name));
  }

  #add(imageOf: (name: string, member: number) => number): number {
    const entries = this.#types.map(
      ({ name, size }) => [name, Array.from({ length: size }, (_, member) => imageOf(name, member))] as const,
    );
    return this.#numbers.getOrInsertComputed(entries.join(), () => this.#all.push(new Map(entries)) - 1);
  }
}

export function transposition({ name, size }: SymmetricType, first: number, second: number): Permutation {
  const to = Array.from({ length: size }, (_, at) => (at === first ? second : at === second ? first : at));
  return new Map([[name, to]]);
}
