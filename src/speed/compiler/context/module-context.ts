import { present } from "../../../core/base/present.js";
import { isForced } from "../../../core/base/shortcuts.js";
import type { Span } from "../../../core/base/source.js";
import type { Expr, ExprNode, Model, Process, Stepper, Type } from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { withBounds } from "../../../core/model/values/bounded-types.js";
import type { Cycle } from "../../../core/model/values/recursive-bounds.js";
import type { Value } from "../../../core/model/values/value.js";
import type { EmitTarget, HostFunctions } from "../../abi/abi.js";
import type { StateSymmetry } from "../../symmetry/orbits.js";
import type { Global, Locals } from "../../wasm/function-builder.js";
import type { DefinedFunction, Module } from "../../wasm/module-builder.js";
import type { ValueType } from "../../wasm/opcodes.js";
import { frameWordsOf, type Layout, type Slot } from "../layout/state-layout.js";
import { imageOf, wordsOfImage } from "../layout/value-encoding.js";
import { CallStack } from "./call-stack.js";
import { FunctionContext } from "./function-context.js";
import { Profiling, profilingBytes } from "./profiling.js";

/*
 * The state shared by all functions of a compiled module: the module, its memory, and the locations of errors. Memory
 * is allocated from `base` upwards while code is written: counters, frames (one state for each depth of choices),
 * buffers for wide values, tables.
 */

/** The stack for recursive functions: room for this many states, within these bounds in bytes. */
const SAVED_STATES = 512;
const MIN_SAVED_BYTES = 1 << 22;
const MAX_SAVED_BYTES = 1 << 26;

/** One state for each depth of open choices. An 8-byte read at the last word stays inside the frame. */
export class Frames {
  readonly #addresses: number[] = [];

  constructor(readonly context: ModuleContext) {}

  get bytes(): number {
    return frameWordsOf(this.context.layout) * 4 + 8;
  }

  at(depth: number): number {
    while (this.#addresses.length <= depth) this.#addresses.push(this.context.allocate(this.bytes));
    return present(this.#addresses[depth]);
  }
}

export interface DefinitionFunction {
  readonly defined: DefinedFunction;
  /** The type of the result. */
  readonly type: Type;
  readonly mayFail: boolean;
}

/** An expression that is evaluated at most once. */
export interface OnceFunction {
  readonly type: Type;
  readonly evaluate: DefinedFunction;
  readonly value: Global;
  /** See compiler/expressions/calls.ts. */
  readonly state: Global;
  readonly mayFail: boolean;
}

/** The addresses of a constant's image and of its relocations: see compiler/values/constant-data.ts. */
export interface StoredConstant {
  readonly address: number;
  readonly relocations: number | undefined;
}

export class ModuleContext {
  readonly module: Module;
  readonly host: HostFunctions;
  /** The frames of `expand` and `initial`. */
  readonly frames = new Frames(this);
  /** The frames of `enabled` and `taken`, which may be evaluated during an expansion. */
  readonly enabledFrames = new Frames(this);
  readonly #errorLocations = new Map<string, number>();
  readonly #functions = new Map<string, DefinedFunction>();
  readonly definitionFunctions = new Map<string, DefinitionFunction>();
  /** The functions of recursive definitions: see compiler/expressions/recursive-calls.ts. */
  readonly recursiveFunctions = new Map<Cycle, Map<string, DefinedFunction>>();
  #callStack: CallStack | undefined;
  /** Result types of calls, by definition and argument types. */
  readonly callTypes = new Map<string, Type>();
  /** By value and type. */
  readonly storedConstants = new Map<Value, Map<string, StoredConstant>>();
  readonly #onceFunctions = new Map<FunctionContext["counters"], Map<Expr, OnceFunction>>();
  /** The addresses of names, by their numbers: see `Binding.isStored`. */
  readonly storedNames = new Map<number, number>();
  #calleeError: number | undefined;
  /** Undefined if no code uses `orbitChangeFlags`. */
  moved: number | undefined;
  /** Replaces `writeTruth` for predicates that stand for code of another language. */
  ownTruth: ((predicate: Expr, frame: number, next: number | undefined) => DefinedFunction | undefined) | undefined;
  #freshBindings = 0;
  #queue: (() => void)[] | undefined;
  #savedFrames: { readonly top: number; readonly limit: number } | undefined;
  readonly #images = new Map<Type, number>();
  readonly #ranks = new Map<Type, number>();
  readonly #slots: readonly Slot[];
  readonly heap = new Heap(this);
  /** Undefined if costs are not measured. */
  readonly profiling: Profiling | undefined;
  #end: number;

  constructor(
    readonly program: Program,
    readonly layout: Layout,
    { module, host, base }: EmitTarget,
    /** Writes `enabled` and `taken`. It is a parameter because steps import expressions, and these need steps. */
    readonly enabled: (expr: ExprNode<"enabled" | "taken">, f: FunctionContext) => Type,
    /** The symmetric parts of a state under symmetry reduction, else undefined. */
    readonly symmetry: StateSymmetry | undefined = undefined,
  ) {
    this.module = module;
    this.host = host;
    this.#end = Math.ceil(base / 8) * 8;
    // Allocated even if it is unused: a saved search continues with the same addresses, and may use it then.
    const transitions = countTransitions(program.model);
    const rows = this.allocate(profilingBytes(transitions));
    this.profiling = host.now && new Profiling(this, host.now, transitions, rows);
    this.#slots = layout.slots.map(({ type, bit }) => ({ type: withBounds(type), bit }));
  }

  get model(): Model {
    return this.program.model;
  }

  get end(): number {
    return this.#end;
  }

  slot(index: number): Slot {
    return present(this.#slots[index]);
  }

  /** Returns the type of a process's members. Undefined for a single process. */
  memberType({ pc }: Process): Type | undefined {
    const { type } = this.slot(pc);
    return type.kind === "function" ? type.key : undefined;
  }

  /** Runs the work, or queues it if other work is running. So functions that lead to one another need little stack. */
  runOrQueue(work: () => void): void {
    if (this.#queue !== undefined) {
      this.#queue.push(work);
      return;
    }
    const queue = [work];
    this.#queue = queue;
    try {
      // Iteration over an array includes the elements added meanwhile.
      for (const each of queue) each();
    } finally {
      this.#queue = undefined;
    }
  }

  /** Allocates zeroed memory, aligned to 8 bytes. */
  allocate(bytes: number): number {
    const address = this.#end;
    this.#end += Math.ceil(bytes / 8) * 8;
    return address;
  }

  /** A stack that grows upwards: the address of the cell that holds its top, and its limit. */
  get savedFrames(): { readonly top: number; readonly limit: number } {
    if (this.#savedFrames === undefined) {
      const top = this.allocate(4);
      const bytes = Math.min(MAX_SAVED_BYTES, Math.max(MIN_SAVED_BYTES, SAVED_STATES * this.frames.bytes));
      const bottom = this.allocate(bytes);
      this.#savedFrames = { top, limit: bottom + bytes };
      this.module.data(top, new Uint8Array(Uint32Array.of(bottom).buffer));
    }
    return this.#savedFrames;
  }

  get callStack(): CallStack {
    this.#callStack ??= new CallStack(this);
    return this.#callStack;
  }

  /** Address of a cell: 0, or one plus the location of an error in a called definition. */
  get calleeError(): number {
    this.#calleeError ??= this.allocate(4);
    return this.#calleeError;
  }

  /** Returns the expressions that are evaluated once, for these counters. */
  onceFunctions(counters: FunctionContext["counters"]): Map<Expr, OnceFunction> {
    return this.#onceFunctions.getOrInsertComputed(counters, () => new Map());
  }

  /** Address of one byte for each transition: see compiler/steps/branches.ts. */
  get orbitChangeFlags(): number {
    this.moved ??= this.allocate(countTransitions(this.program.model));
    return this.moved;
  }

  /** Returns a binding number that the model does not use. */
  freshBindingNumber(): number {
    this.#freshBindings -= 1;
    return this.#freshBindings;
  }

  /** Returns the location of an error, a number for each span. */
  errorLocation({ start, end }: Span): number {
    return this.#errorLocations.getOrInsert(`${start} ${end}`, this.#errorLocations.size);
  }

  /** Returns the address of the images of small values, 8 bytes each. */
  storeImages(type: Type, values: readonly Value[]): number {
    const wordsOfValue = (value: Value): number[] => [...wordsOfImage(imageOf(value, type), 2)];
    return this.#images.getOrInsertComputed(type, () =>
      this.storeWords(Uint32Array.from(values.flatMap(wordsOfValue))),
    );
  }

  /** Returns the address of a table from images to ranks (32 bits). `values` are in canonical order. */
  storeRanks(type: Type, values: readonly Value[]): number {
    return this.#ranks.getOrInsertComputed(type, () => {
      const words = new Uint32Array(values.length);
      for (const [rank, value] of values.entries()) words[Number(imageOf(value, type))] = rank;
      return this.storeWords(words);
    });
  }

  function<const Parameters extends readonly ValueType[]>(
    parameters: Parameters,
    results: readonly ValueType[],
    exported?: string,
  ): DefinedFunction<Parameters> {
    return this.module.function({ parameters, results }, exported);
  }

  /** Adds a function that counts no sites. Returns it with the context in which to write its body. */
  beginFunction<const Parameters extends readonly ValueType[]>(parameters: Parameters, results: readonly ValueType[]) {
    const defined = this.function(parameters, results);
    return { defined, code: defined.code, f: new FunctionContext(this, defined.code, undefined) };
  }

  /** Returns the function with this name. On first use, `write` writes its body. */
  define<const Parameters extends readonly ValueType[]>(
    name: string,
    parameters: Parameters,
    results: readonly ValueType[],
    write: (f: FunctionContext, ...parameters: Locals<Parameters>) => void,
  ): DefinedFunction {
    const known = this.#functions.get(name);
    if (known !== undefined) return known;
    const { defined, code, f } = this.beginFunction(parameters, results);
    this.#functions.set(name, defined);
    write(f, ...code.parameters);
    return defined;
  }

  storeWords(words: Uint32Array): number {
    const address = this.allocate(words.byteLength);
    this.module.data(address, new Uint8Array(words.slice().buffer));
    return address;
  }
}

/** Size of the buffer for new nodes. The largest set that the language allows fits, with two words per element. */
export const BUFFER_BYTES = 1 << 23;

/** Functions and memory for interned values, written on first use. */
class Heap {
  readonly #context: ModuleContext;
  readonly #regions = new Map<string, number>();
  functions: { readonly intern: DefinedFunction; readonly rehash: DefinedFunction } | undefined;
  /** True if loops free each pass, however little they have built. */
  readonly freesAlways = isForced("passes");
  #temporary: Global | undefined;

  constructor(context: ModuleContext) {
    this.#context = context;
  }

  /** Holds the address from which nodes may be freed, or 0 if none may: see compiler/values/passes.ts. */
  get temporary(): Global {
    this.#temporary ??= this.#context.module.global("i32");
    return this.#temporary;
  }

  /** Address of the cell with the number of buffer bytes in use. */
  get top(): number {
    return this.region("top", 4);
  }

  /** Address of the buffer in which nodes are built, used as a stack. */
  get buffer(): number {
    return this.region("buffer", BUFFER_BYTES);
  }

  /** Address of the words of a small element while it is added to a node. */
  get element(): number {
    return this.region("element", 8);
  }

  region(name: string, bytes: number): number {
    return this.#regions.getOrInsertComputed(name, () => this.#context.allocate(bytes));
  }
}

export function countTransitions(model: Model): number {
  return model.steppers.reduce((sum, stepper) => sum + transitionsOf(stepper, model), 0);
}

/** Counts the transitions: one for an action, one for a lossy channel, and one for each label of a process. */
export function transitionsOf(stepper: Stepper, { processes }: Model): number {
  return stepper.kind === "process" ? present(processes[stepper.process]).labels.length - 1 : 1;
}
