import type { Datum } from "./datum.js";
import type { Engine } from "./engine.js";
import type { NamedValue, TraceStep, Wait } from "./result.js";
import type { Fault } from "./transition-system.js";
import type { Type } from "./types.js";

/**
 * The steps of a model as calls with named arguments, for comparison with a program. A step has several names, the
 * preferred one first: a label and its process, or nested definitions of TLA+.
 */
export interface Calls<S> {
  /** The names of each kind of step. */
  readonly signatures: readonly (readonly Signature[])[];
  /** The constants, and the definitions without parameters. `Engine.query` refuses those that are about steps. */
  readonly definitions: readonly string[];
  /** The declared types, with the fields of the records. The `Type` of a record has no name. */
  readonly types?: readonly { readonly name: string; readonly fields: readonly string[] }[];
  /**
   * Lists the branches out of a state in their fixed order. It may leave out those that are not `wanted`.
   *
   * @param most the number of branches of one action after which it may stop, blocked ones included
   */
  branches(state: S, wanted?: WantedCall, most?: number): readonly CallBranch<S>[];
  /** Returns conditions that block a call. */
  waits(state: S, wanted: WantedCall): readonly Wait[];
  /** Returns the value of one of `Engine.variables`. */
  value(state: S, slot: number): Datum;
  /** The indices of the variables whose sequences have no order: channels that are not `fifo`. */
  readonly bags?: readonly number[];
  /** The name of the choice that lists the named branches of a step, if the language has them. */
  readonly branchChoice?: string;
  /** An operator by which the spec draws random values, so that its steps are not all that it allows. */
  readonly random?: string | undefined;
  /** Unlike those of `Engine.system`, these never identify states that have different values. */
  hash(state: S): number;
  equals(left: S, right: S): boolean;
  /** Moves states to a new engine, if this one has collected many values that it cannot free. */
  renew?(states: readonly S[]): { readonly engine: Engine<S>; readonly states: readonly S[] } | undefined;
}

export interface Signature {
  /** `Read`, `P.Li3`, `P.rpc.await`, `P`, `lose road` */
  readonly name: string;
  readonly parameters: readonly Parameter[];
  /** The other names that its branches bind. */
  readonly choices: readonly Parameter[];
}

export interface Parameter {
  readonly name: string;
  /** Missing in TLA+, and for a `var` parameter of a procedure, whose value is a string such as `locks[2]`. */
  readonly type?: Type;
  /** The types that it has in other calls of a generic procedure. */
  readonly otherTypes?: readonly Type[];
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
  /** Returns the names that it binds, with their values. Those in the text of the call with this name come first. */
  choices(name: string): readonly NamedValue[];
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
