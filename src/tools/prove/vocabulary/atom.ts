/** `name in set`. The name can be a pattern. */
export interface Binder {
  readonly name: string;
  readonly set: string;
  /** The earlier binders that the set depends on. */
  readonly needs: readonly string[];
}

/** An expression that has a value if its guards are true. */
export interface Reading {
  readonly text: string;
  readonly guards: readonly string[];
  /** The binders that it uses, with those that they need. */
  readonly binders: readonly string[];
}

export type Summand = readonly [factor: number, term: Reading];

/** Compares a sum, or its remainder, with 0. True counts as 1. The test is false if a guard is. */
export interface Test {
  readonly sum: readonly Summand[];
  readonly constant: number;
  readonly relation: "==" | ">";
  readonly modulus?: Reading;
}

/** The names after `at` that stand for labels of procedures, with these labels. Those with more labels come first. */
export type Abbreviations = readonly (readonly [name: string, labels: readonly string[]])[];

interface Group {
  readonly subject: string;
  readonly member: string;
  readonly isUnreachable?: boolean;
  readonly abbreviations?: Abbreviations;
}

/** A condition in the language of specs. Both texts can be operands of `and`. */
export interface Atom {
  readonly text: string;
  readonly negated: string;
  /** About 1 for a plain atom, and more for one that is harder to read or more likely a coincidence. */
  readonly cost: number;
  readonly binders: readonly string[];
  /** Exactly one atom of a group is true. Several of them are written `subject {member, member}`. */
  readonly group?: Group | undefined;
  /** The parts of the texts, if they have guards. */
  readonly guarded?: { readonly guards: readonly string[]; readonly text: string; readonly negated: string };
  /** Means the same as the text. */
  readonly test: Test;
}

/** A lemma is a clause of the atoms of one scope, for all values of its binders. */
export interface Scope {
  readonly binders: readonly Binder[];
  readonly atoms: readonly Atom[];
}

export interface Vocabulary {
  readonly scopes: readonly Scope[];
  /** Equations without free names that are true in all samples. */
  readonly candidates: readonly { readonly text: string; readonly cost: number }[];
  /** See `Sampling.isDeep`. */
  readonly isDeep: boolean;
}

export function bindersText(binders: readonly Binder[]): string {
  return binders.map(({ name, set }) => `${name} in ${set}`).join(", ");
}

/** Returns an expression with the guards and binders of its parts. */
export function composed(text: string, parts: readonly Reading[]): Reading {
  const guards = [...new Set(parts.flatMap((part) => part.guards))];
  return { text, guards, binders: [...new Set(parts.flatMap((part) => part.binders))] };
}

export function atomOf(text: string, negated: string, cost: number, test: Test): Atom {
  const terms = test.sum.map(([, term]) => term);
  const { guards, binders } = composed(text, terms);
  if (guards.length === 0) return { text, negated, cost, binders, test };
  const guard = guards.join(" and ");
  const texts = { text: `(${guard} and ${text})`, negated: `(${guard} => ${negated})` };
  return { ...texts, guarded: { guards, text, negated }, cost: cost + 0.1, binders, test };
}

/** Returns the atom `sum + constant relation 0`, with the negative summands on the right. */
export function linearAtom(sum: readonly Summand[], constant: number, relation: Test["relation"], cost: number): Atom {
  const side = (sign: number): string =>
    sum
      .filter(([factor]) => factor * sign > 0)
      .map(([factor, { text }]) => (factor === sign ? text : `${factor * sign} * ${text}`))
      .join(" + ");
  const [left, right] = [side(1), side(-1)];
  const write = (operator: string, mirrored: string): string => {
    if (left === "") return `${right} ${mirrored} ${constant}`;
    if (right === "") return `${left} ${operator} ${-constant}`;
    if (constant > 0) return `${left} + ${constant} ${operator} ${right}`;
    return `${left} ${operator} ${right}${constant < 0 ? ` + ${-constant}` : ""}`;
  };
  const test = { sum, constant, relation };
  if (relation === "==") return atomOf(write("==", "=="), write("!=", "!="), cost, test);
  return atomOf(write(">", "<"), write("<=", ">="), cost, test);
}

/** Returns the first term minus the others. */
export function difference(first: Reading, ...others: readonly Reading[]): Summand[] {
  return [[1, first], ...others.map((term): Summand => [-1, term])];
}

/** A test whose terms are columns of a row of numbers. */
export interface RowTest {
  readonly factors: readonly number[];
  readonly columns: readonly number[];
  readonly constant: number;
  readonly isEquation: boolean;
  /** A column, or -1. */
  readonly modulus: number;
}

/** Appends the terms that `columns` lacks. */
export function rowTestOf({ sum, constant, relation, modulus }: Test, columns: Reading[]): RowTest {
  const columnOf = (term: Reading): number => {
    const at = columns.findIndex(({ text, guards }) => text === term.text && `${guards}` === `${term.guards}`);
    return at >= 0 ? at : columns.push(term) - 1;
  };
  return {
    factors: sum.map(([factor]) => factor),
    columns: sum.map(([, term]) => columnOf(term)),
    constant,
    isEquation: relation === "==",
    modulus: modulus === undefined ? -1 : columnOf(modulus),
  };
}

export function sumIn({ factors, columns, constant, modulus }: RowTest, row: Float64Array): number {
  let sum = constant;
  for (let at = 0; at < columns.length; at++) sum += (factors[at] ?? 0) * (row[columns[at] ?? 0] ?? 0);
  return modulus < 0 ? sum : sum % (row[modulus] ?? 0);
}

export function isTrueIn(test: RowTest, row: Float64Array): boolean {
  return test.isEquation ? sumIn(test, row) === 0 : sumIn(test, row) > 0;
}

/** The length of a text if each of its words had three letters. So no budget depends on the length of names. */
export function sizeOfText(text: string): number {
  return text.replace(/[\p{L}\p{N}_]+/gu, "abc").length;
}
