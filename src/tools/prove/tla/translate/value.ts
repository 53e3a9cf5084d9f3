import type { Expr } from "../../../../tla/core.js";
import type { Bound } from "./bounds.js";
import type { Binding, Code } from "./node.js";
import type { Scope } from "./scope.js";
import type { Type } from "./types.js";

/** A translated expression. The optional members tell more than its code. */
export interface Value extends Details {
  readonly type: Type;
  /** Writes it in the representation of a type that contains its own. */
  as(type: Type): Code;
}

export interface Details {
  /** True if it cannot be an error. Only then may a result follow from its type alone. */
  readonly isSafe?: boolean | undefined;
  /** Returns a condition that is true, or has the errors of the value. It needs no code of a lazy set. */
  readonly evaluate?: (() => Code) | undefined;
  /** For a literal atom, number or element: a key that differs from that of each other one. */
  readonly literal?: string | undefined;
  /** Its value, if it is a constant integer. */
  readonly bound?: Bound | undefined;
  /** Those of a tuple, or the fields of a record in the order of their names. */
  readonly items?: readonly Value[] | undefined;
  /** Those of a `+` or a union. */
  readonly operands?: readonly [Value, Value] | undefined;
  /** Those of an `IF`. */
  readonly cases?: readonly [condition: Code, ifTrue: Value, ifFalse: Value] | undefined;
  /** The variable, or the part of one, that holds it. */
  readonly place?: Code | undefined;
  /** Present if it is the value at `base` after one assignment. */
  readonly change?: Change | undefined;

  /** Present if it is a `SelectSeq`. The prover takes that only of a short sequence, but these parts of any. */
  readonly selection?: { readonly positions: () => Value; readonly items: () => Value } | undefined;

  /* In the step of a recursion: */
  /** Present if it stands for the definition or its parameter. Returns the value of a use. */
  readonly recur?: ((args: readonly Expr[], scope: Scope) => Value) | undefined;
  /** `CHOOSE x \in set : TRUE` */
  readonly chosen?: Value | undefined;
  /** `Head(sequence)` */
  readonly head?: Value | undefined;

  /* Of sets. `has` and `ways` are right only if the set is no error, and may not notice one: see strict.ts. */
  readonly members?: readonly Value[] | undefined;
  readonly has?: ((value: Value) => Code) | undefined;
  /** Each call binds new names. */
  readonly ways?: ((name: string) => readonly Way[]) | undefined;
  /** True if it is safe, and its elements are exactly the values of their type, at every size. */
  readonly isExact?: boolean | undefined;
  /** True if its code is costly, or refused because it may be infinite. */
  readonly isLazy?: boolean | undefined;
  /** True if TLC does not list it when it evaluates it. A filter of it then tests only the elements that are used. */
  readonly isUnbuilt?: boolean | undefined;
  /** True if each of its errors is one of a head or a guard of its `ways`. */
  readonly failsInWays?: boolean | undefined;
  /** True if it is `1..n`, for some n. */
  readonly isFromOne?: boolean | undefined;
  readonly size?: Bound | undefined;
  /** S, if it is `SUBSET S`. */
  readonly base?: Value | undefined;
}

export interface Change {
  readonly base: Code;
  /** Unless this is true, nothing is assigned. */
  readonly guard: Code;
  readonly place: Code;
  readonly code: () => Code;
}

export interface Head extends Binding {
  /** True if the set cannot be an error. Otherwise it is evaluated even if no element can matter. */
  readonly isSafe?: boolean | undefined;
  /** Present if the pattern is a name. */
  readonly binds?: { readonly type: Type } | undefined;
}

/** Some elements of a set: `value`, for all bindings of the heads that satisfy the guard. */
export interface Way<T = Value> {
  readonly heads: readonly Head[];
  readonly guard: Code;
  readonly value: T;
  /** True if it reaches only some elements, and each one from some cut of `Nat` on. */
  readonly isCut?: boolean | undefined;
}
