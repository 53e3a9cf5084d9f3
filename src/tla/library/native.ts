import type { Heap, Value } from "../values/index.js";

/** What a native operator may use besides its arguments. */
export interface NativeContext {
  readonly heap: Heap;
  /** Shows a line of output. */
  print(text: string): void;
  /** Returns a whole number from 0 to `bound - 1`. */
  random(bound: number): number;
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
  /** The result may be a lazy set. */
  run(context: NativeContext, ...args: (Value | Operator | Deferred)[]): Value;
}

/** A built-in module. */
export interface LibraryModule {
  /** The units between the first and the last line of the module. */
  readonly body: string;
  readonly natives?: Readonly<Record<string, Native>>;
}
