import type { Type } from "../model/ir/types.js";
import type { Datum } from "../values/datum.js";
import type { Engine } from "./engine.js";
import type { NamedValue, TraceStep } from "./result.js";
import type { Fault } from "./transition-system.js";

/**
 * The steps of a model as calls with named arguments, for comparison with a program. A step has several names, from
 * the most specific one outwards: a label and its process, or nested definitions of TLA+.
 */
export interface Calls<S> {
  /** The names of each kind of step. */
  readonly signatures: readonly (readonly Signature[])[];
  /** Lists the branches out of a state in their fixed order. It may leave out those that are not `wanted`. */
  branches(state: S, wanted?: WantedCall): readonly CallBranch<S>[];
  /** Returns the value of one of `Engine.variables`. */
  value(state: S, slot: number): Datum;
  /** Unlike those of `Engine.system`, these never identify states that have different values. */
  hash(state: S): number;
  equals(left: S, right: S): boolean;
  /** Moves states to a new engine, if this one has collected many values that it cannot free. */
  renew?(states: readonly S[]): { readonly engine: Engine<S>; readonly states: readonly S[] } | undefined;
}

export interface Signature {
  /** `Read`, `P.Li3`, `P`, `lose road` */
  readonly name: string;
  readonly parameters: readonly Parameter[];
  /** The other names that its branches bind. */
  readonly choices: readonly Parameter[];
}

export interface Parameter {
  readonly name: string;
  /** Missing in TLA+. */
  readonly type?: Type;
  /** True if a branch may end without binding it. */
  readonly isOptional?: boolean;
}

export interface WantedCall {
  readonly name: string;
  /** Some arguments. A string is the name of a variant, or a string. */
  readonly scalars: ReadonlyMap<string, number | string>;
}

export interface Call {
  readonly name: string;
  readonly args: readonly NamedValue[];
}

/** A branch ends either in a successor or in an error. */
export interface CallBranch<S> {
  readonly next: S | undefined;
  readonly fault: Fault | undefined;
  /** One for each of its names. */
  readonly calls: readonly Call[];
  /** Returns the values of the names that it binds. Of several with one name, the first counts. */
  choices(): readonly NamedValue[];
  describe(): TraceStep;
}

/** Returns a function that converts values, and keeps the last result for each variable. Steps change few of them. */
export function keepingLast<V>(convert: (value: V) => Datum): (value: V, slot: number) => Datum {
  const last: { readonly value: V; readonly datum: Datum }[] = [];
  return (value, slot) => {
    const known = last[slot];
    if (known?.value === value) return known.datum;
    const datum = convert(value);
    last[slot] = { value, datum };
    return datum;
  };
}
