import { type Heap, type Value, ValueError } from "../values/index.js";
import type { DataStore } from "./data/store.js";

/** What a native operator may use besides its arguments. */
export interface NativeContext extends Hooks {
  readonly heap: Heap;
  readonly data: Omit<DataStore, "write">;
  /** Does nothing if the evaluation only repeats an earlier one. */
  readonly write: DataStore["write"];
}

/** The effects that a check provides. */
export interface Hooks {
  /** True if files are written now. Default: never. `isRepeatable`: doing it twice leaves the same file. */
  mayWrite?(isRepeatable: boolean): boolean;
  /** Shows a line of output. */
  print(text: string): void;
  /** Returns a whole number from 0 to `bound - 1`. `isIrrelevant`: all numbers lead to the same result. */
  random(bound: number, isIrrelevant?: boolean): number;
  /** `TLCGet(key)` */
  get(key: Value): Value;
  /** `TLCSet(key, value)` */
  set(key: Value, value: Value): void;
}

/** The argument for a parameter such as `op(_, _)`. Its result may be lazy. */
export type Operator = (...values: Value[]) => Value;

/** An argument that is evaluated only if it is called. Its result may be lazy. */
export type Deferred = () => Value;

/** `value`: forced. `lazy`: a value that may be an unforced set. */
export type ArgumentKind = "value" | "lazy" | "operator" | "deferred";

/** The implementation of a definition whose body is the word `NATIVE`. */
export interface Native {
  readonly arguments: readonly ArgumentKind[];
  /** True if a call must be neither cached nor left out, as it prints, draws a number or uses a register. */
  readonly hasEffect?: true;
  /** How it reaches outside the spec. */
  readonly access?: "read" | "write" | "environment" | "refused";
  /** The result may be a lazy set. */
  run(context: NativeContext, ...args: (Value | Operator | Deferred)[]): Value;
}

/** A built-in module. */
export interface LibraryModule {
  /** The units between the first and the last line of the module. */
  readonly body: string;
  readonly natives?: Readonly<Record<string, Native>>;
}

type ArgumentsOf<Kinds extends readonly ArgumentKind[]> = {
  -readonly [I in keyof Kinds]: Kinds[I] extends "operator" ? Operator : Kinds[I] extends "deferred" ? Deferred : Value;
};

export function native<const Kinds extends readonly ArgumentKind[]>(
  kinds: Kinds,
  run: (context: NativeContext, ...args: ArgumentsOf<Kinds>) => Value,
): Native {
  return { arguments: kinds, run: run as unknown as Native["run"] };
}

export function withEffect(operator: Native): Native {
  return { ...operator, hasEffect: true };
}

export function reading(operator: Native): Native {
  return { ...operator, access: "read" };
}

export function writing(operator: Native): Native {
  return { ...operator, access: "write", hasEffect: true };
}

export function refusal(name: string, reason: string): ValueError {
  return new ValueError("limit", `\`${name}\` is not supported: ${reason}`);
}

/** Returns operators that can be named in a spec, and are errors if they are evaluated. */
export function refused(reason: string, signatures: Record<string, number | ArgumentKind[]>): Record<string, Native> {
  const entries = Object.entries(signatures).map(([name, signature]) => {
    const kinds = typeof signature === "number" ? new Array<ArgumentKind>(signature).fill("deferred") : signature;
    const run = (): never => {
      throw refusal(name, reason);
    };
    return [name, { arguments: kinds, run }];
  });
  return Object.fromEntries(entries);
}
