/** The layout of a state in memory, as `everystep layout` prints it. */
export interface StateLayout {
  readonly spec: string;
  readonly model: string | undefined;
  readonly words: number;
  /** Number of words that the search stores for each state. It is less than `words` if groups of words are interned. */
  readonly packed: number;
  readonly variables: readonly VariableLayout[];
  /** Decimal logarithm of the number of type-correct states, up to `Infinity`; undefined if that is infinite. */
  readonly magnitude: number | undefined;
}

export interface VariableLayout {
  readonly name: string;
  /** The type as laid out: mailboxes are sequences. */
  readonly type: string;
  readonly bits: number;
  /** True if the value, or a part of it, is an index into the table of distinct values. */
  readonly interned: boolean;
  /** Index of the first word and, from its lowest bit, of the first bit. */
  readonly word: number;
  readonly bit: number;
}
