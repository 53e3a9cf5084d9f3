import type { Span } from "../../../../core/base/source.js";
import type { Parts } from "./parts/parts.js";
import type { Atom, Representation } from "./representation.js";

/** What a `CHOOSE` with several candidates is: an error, any of them, or the first or last in TLC's order. */
export type Choices = "unique" | "any" | "first" | "last";

/** The doubts of the sites of a `CHOOSE`: it needs a sole candidate always, with `unique`, or not. */
export const LARGE_CHOICE = "a `CHOOSE` with several candidates that are sequences, or vary in size or kind";
export const OPEN_CHOICE = "a `CHOOSE` without exactly one candidate";
export const ANY_CHOICE = "a `CHOOSE` whose condition is an error for some elements";
/** The name that the last kind binds: see `ProofParts.freeChoice`. */
export const FREE_CHOICE = "any_0";

export interface TranslateOptions {
  /** Default: `unique`. */
  readonly choices?: Choices | undefined;
  /** Names of invariants and properties of the spec. Default: all. */
  readonly claims?: readonly string[] | undefined;
  /** The TLA+ constants that stay symbolic. */
  readonly every?: readonly string[] | undefined;
}

/** Thrown for what has no translation. `what` completes "`prove` cannot take …". */
export class Untranslatable extends Error {
  constructor(
    readonly what: string,
    /** Missing only if an option is at fault. */
    public span?: Span | undefined,
    readonly help?: string | undefined,
  ) {
    super(what);
    this.name = "Untranslatable";
  }
}

/** Thrown if the elements of a sort of numbers are more than names. The translation starts again without that sort. */
export class UsedAsNumbers extends Error {
  constructor(readonly sort: Sort) {
    super(`the elements of ${sort.name} are used as numbers`);
  }
}

export const RECURSION_HELP =
  "a recursive call may change only one argument, to `n - 1` or `Tail(s)`, or to `S \\ {x}` in a sum or union; " +
  "for an accumulator, use `FoldLeft` of SequencesExt, and for a maximum, `CHOOSE`; `everystep check` needs neither";

export function refuse(what: string, span?: Span, help?: string): never {
  throw new Untranslatable(what, span, help);
}

export interface Translated {
  readonly name: string;
  readonly id: string;
  /** In `Spec.source`, like every span here. */
  readonly span: Span;
}

/** A constant set whose elements are only names: the type `id = 1..n`. It is finite and nonempty. */
export interface Sort {
  readonly name: string;
  readonly id: string;
  /** Those of the configuration. If the size varies, the spec names none of them but `first`. */
  readonly elements: readonly (Atom | number)[];
  /** Present if they are numbers: the proof covers none below this. Other sorts are disjoint. */
  readonly least?: number | undefined;
  /** The constant that is assumed to be an element, and is the first. */
  readonly first?: string | undefined;
  /** True if `--every` names it. */
  readonly isFirstVaried?: boolean | undefined;
  /** The id of the constant n, if it varies. */
  readonly size: string | undefined;
}

/** A constant of the translation that stays symbolic. `sample` is its value in the text. */
export type SymbolicConstant = { readonly name: string; readonly id: string } & (
  | {
      readonly kind: "integer";
      readonly sample: number;
      /** The proof covers no smaller value. */
      readonly least: number;
    }
  /** The size of the `Sort` with this name, from 1. */
  | { readonly kind: "size"; readonly sample: number }
  /**
   * A quantifier over `Nat` ranges over `0..id`, and one over `Int` over `-id..id`. Membership is not cut. A later cut
   * that `isOfSets` bounds the sets of numbers that are no sorts.
   */
  | { readonly kind: "cut"; readonly sample: number; readonly isOfSets?: boolean }
  /** Any set of such elements, which may be sets. `within` is the TLA+ set of them, unless an `ASSUME` states it. */
  | { readonly kind: "subset"; readonly of: Representation; readonly within?: string | undefined }
);

/** A part of the text, and where it comes from. Sites nest: take the shortest one around an error. */
export interface Site {
  readonly start: number;
  readonly end: number;
  readonly span: Span;
  /** Present where the translation takes an error although a check may not: "a `CHOOSE` with several candidates". */
  readonly doubt?: string | undefined;
}

/**
 * A `.steps` spec with the behaviours of a TLA+ spec, unless one of its steps or claims ends in an error. It may skip
 * an error in a value that nothing reads, such as another entry of an applied `[k \in S |-> e]`.
 */
export interface Translation {
  readonly text: string;
  /** The ids to give to the prover. */
  readonly every: readonly string[];
  /** `Spec`, or `Init and Next`. */
  readonly specification: string;
  /** Its conjuncts that a proof ignores, other than fairness. */
  readonly dropped: readonly Span[];
  /** In the order of `Spec.variables`. The text may have another order, and more variables. */
  readonly variables: readonly (Translated & { readonly of: Representation })[];
  readonly constants: readonly SymbolicConstant[];
  readonly sorts: readonly Sort[];
  /** The constants that are any finite, nonempty set of the integers from `least` on, which may be `-Infinity`. */
  readonly numberSets: readonly { readonly name: string; readonly least: number }[];
  /** The members of all enums. */
  readonly atoms: readonly { readonly id: string; readonly atom: Atom }[];
  /** All declared types. `name` is that of a TLA+ constant or definition that is exactly this set. */
  readonly types: readonly { readonly id: string; readonly of: Representation; readonly name?: string | undefined }[];
  /** An `INVARIANT`, or a `PROPERTY` of the form `[]P` or `[][A]_v`. */
  readonly claims: readonly (Translated & { readonly kind: "invariant" | "step invariant" })[];
  readonly refusedClaims: readonly {
    readonly name: string;
    readonly what: string;
    readonly span: Span;
    readonly help?: string | undefined;
    /** True for a temporal property of another form. */
    readonly isTemporal: boolean;
  }[];
  /** Several can have one name. */
  readonly actions: readonly Translated[];
  readonly sites: readonly Site[];
  /** Writes them at the first call. */
  parts(): Parts;
  /** The conjuncts of `ASSUME`s that depend on a symbolic constant. A replay has to check the unused ones too. */
  readonly assumptions: readonly { readonly span: Span; readonly isUsed: boolean }[];
  /** The definitions in use that the configuration replaces, and the text of each replacement. */
  readonly overrides: readonly { readonly name: string; readonly by: string; readonly isKept: boolean }[];
}
