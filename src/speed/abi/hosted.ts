import type { Callee } from "../wasm/function-builder.js";
import type { Memory } from "../wasm/memory.js";
import type { Module } from "../wasm/module-builder.js";
import type { ArchiveForm, FlatForm } from "./flat-form.js";
import type { NodeStore } from "./node-store.js";
import type { Nodes } from "./stored-layout.js";

/*
 * A language without a compiler can run in the packed search. Its functions (abi.ts) are stubs that call the import
 *
 *   evaluate(operation, first, second) → result
 *
 * Each instance of the module, in any thread, has an evaluator of its own behind that import. The evaluator reads and
 * writes the memory, and calls `emit`, `fault` and `verdict` through exports of the module.
 */

/** The data from which an instance builds its evaluator. It can be cloned. */
export interface HostedCode {
  readonly language: string;
  readonly data: unknown;
  /** The interned values. Without it, each instance has a store of its own. */
  readonly store?: NodeStore | undefined;
  /** True for compiled code that only asks for the results of some operators: see `EvaluatorFactory.answer`. */
  readonly isAsking?: boolean | undefined;
}

/** Code that may need an evaluator. */
export interface MayBeHosted {
  /** True if the code calls `HostFunctions.evaluate`. Then `write` returns `hosted`. */
  readonly isHosted?: boolean | undefined;
  /** True if compiled code may call it. If it does, `write` returns `hosted` with `isAsking`. */
  readonly mayAsk?: boolean | undefined;
}

/** The instance that an evaluator works for. A factory must not use it yet: a checkpoint may replace its heap. */
export interface HostedInstance {
  readonly memory: Memory;
  /** If it is full, the evaluator sets `heap.full` in the memory and throws. */
  readonly store: NodeStore;
  function(name: string): (...numbers: number[]) => number;
}

/** Takes the steps of a state while a search expands it, so that the graph of temporal claims need not repeat them. */
export interface StepRecorder {
  /** See `CompiledStatePredicates.atomNumbers`. */
  readonly atoms: readonly number[];
  /** Begins with the packed state at an address. If it returns false, the other methods must not be called. */
  begin(state: number): boolean;
  /** Adds a branch: the address of its target, and its actor as in `EmittedStatePredicates`. */
  addStep(target: number, actor: number): void;
  /** Follows the last branch. `truthOf` evaluates one of the `atoms` in the state. */
  end(truthOf: (index: number) => number): void;
}

/** Lets an evaluator that memoises compare some of its results with a plain evaluation. */
export interface Sampling {
  /** Returns the number of the state at an address that is being expanded. The sample depends on nothing else. */
  numberOf(state: number): number;
  onDifference(): void;
}

/**
 * What hosted code does when it reaches an effect. `ordered`: it prints on the slow path, and reports an error at
 * `EFFECT` elsewhere and for other effects. `silent`: the same without any output. `thrown`: it throws `Unsupported`.
 */
export type EffectMode = "ordered" | "silent" | "thrown";

/** From here on, the location of an error is this plus the offset of an effect that only the engine can run. */
export const EFFECT = 2 ** 30;

/** A search with this many states avoids starting again in the reference engine. */
export const LATE = 50_000;

export interface SlowPathAccess {
  /** See `LATE`. */
  readonly isLate: boolean;
  /** Calls `act` when the search checks the step that is emitted next. */
  atStep(act: () => void): void;
}

/** Converts between a packed state at an address and one of interned code, which has a word for each variable. */
export interface InternedForm {
  /** @throws Unsupported if interned code lacks one of its values */
  wordsAt(address: number): Uint32Array;
  put(address: number, words: Uint32Array): void;
}

export interface HostEvaluator {
  readonly evaluate: (operation: number, first: number, second: number) => number;
  /**
   * If set, the evaluator calls it after each branch, and stops if it returns false. It may run `checkState`. So a
   * search can take any number of branches from one enumeration.
   */
  afterBranch?: (() => boolean) | undefined;
  /** If set, the evaluator gives it the steps of `expand`. */
  recorder?: StepRecorder | undefined;
  sampling?: Sampling | undefined;
  /** Returns the level of the states that the search finds now, 1 for initial ones. 0 if it must not be used. */
  newLevel?: (() => number) | undefined;
  /** Set while states are evaluated for good, in their order. */
  slowPath?: SlowPathAccess | undefined;
  flatForm(): FlatForm;
  /** @param nodes the heap of interned code for the same spec. The result is valid until that is cleared. */
  internedForm(nodes: Nodes): InternedForm;
  /** @param sealed the `sealedEnd` of the store */
  archiveForm(sealed: number): ArchiveForm;
  /** See `sealFirstChunks`. */
  readonly lastPartOf: (node: number) => number;
}

export interface EvaluatorFactory {
  (data: unknown, instance: HostedInstance): HostEvaluator;
  /** Returns the `evaluate` of code that `isAsking`. */
  answer(data: unknown, instance: Omit<HostedInstance, "store">): HostEvaluator["evaluate"];
}

const factories = new Map<string, EvaluatorFactory>();

/** Lets this thread instantiate the hosted code of a language. */
export function provideEvaluator(language: string, factory: EvaluatorFactory): void {
  factories.set(language, factory);
}

export function factoryOf({ language }: HostedCode): EvaluatorFactory {
  const factory = factories.get(language);
  if (factory === undefined) throw new Error("this thread needs `serve(setup, await loadEvaluator(setup))`");
  return factory;
}

/** Imports `evaluate` if the code needs it. */
export function importEvaluate(module: Module, { isHosted, mayAsk }: MayBeHosted): Callee | undefined {
  if (!isHosted && !mayAsk) return undefined;
  return module.import("env", "evaluate", { parameters: ["i32", "i32", "i32"], results: ["i32"] });
}
