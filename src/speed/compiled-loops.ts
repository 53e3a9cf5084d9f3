import { present } from "../core/base/present.js";
import { asUnsupported } from "../core/contracts/language/unsupported.js";
import type { Binding, Expr, Model, Type } from "../core/model/ir.js";
import type { Evaluation, Program } from "../core/model/program/program.js";
import { withBoundsFor } from "../core/model/values/bounded-types.js";
import { hasType } from "../core/model/values/domain.js";
import { freeNamesIn } from "../core/model/values/evaluation-rules.js";
import type { Value } from "../core/model/values/value.js";
import { hasPart } from "../core/model/visit.js";
import { NODE_HEADER, WORD_COUNT } from "./abi/heap-layout.js";
import type { Nodes } from "./abi/stored-layout.js";
import { decode, formOf, imageOfWords } from "./compiler/layout/decode-states.js";
import { imageOf, wordsOfImage } from "./compiler/layout/value-encoding.js";
import { type Cell, compileExpression, type ExpressionCode } from "./compiler/single-expression.js";
import { createMemory, Instance } from "./search/runtime/instance.js";

/* Evaluates the costly loops of the interpreter with compiled code (interpreter/semantics/work.ts). */

/** A heap is never freed, so a larger one is replaced. */
const MAX_HEAP_BYTES = 1 << 28;
/** Each kind of input has a module, and each module reserves address space. */
const MAX_MODULES = 4;

interface Loop {
  readonly names: readonly Binding[];
  readonly slots: readonly number[];
  /** By the types of the names. Null if there is no code for them. */
  readonly runners: Map<string, Runner | null>;
}

const loopsByProgram = new WeakMap<Program, Map<Expr, Loop>>();

/** See `Program.evaluateCompiled`. */
export function evaluateCompiled(expr: Expr, at: Evaluation): Value | undefined {
  const { program, environment } = at;
  const loops = loopsByProgram.getOrInsertComputed(program, () => new Map<Expr, Loop>());
  const { names, slots, runners } = loops.getOrInsertComputed(expr, (): Loop => {
    return { names: freeNamesIn(expr), slots: slotsReadBy(expr, program.model), runners: new Map() };
  });
  const values = names.map(({ number }) => environment[number]);
  // A name or a variable may have no value yet, if the loop does not reach it.
  if (!values.every((value) => value !== undefined) || slots.some((slot) => at.values[slot] === undefined))
    return undefined;
  const given = names.map((binding, i) => ({ binding, type: withBoundsFor(present(values[i]), binding.type) }));
  if (!given.every(({ type }, i) => hasType(present(values[i]), type))) return undefined;
  const key = JSON.stringify(given.map(({ type }) => type));
  if (!runners.has(key) && runners.size >= MAX_MODULES) return undefined;
  try {
    const runner = runners.getOrInsertComputed(key, () => new Runner(compileExpression(expr, given, program)));
    if (runner?.isFull) runners.delete(key);
    return runner?.run(values, slots, at);
  } catch (error) {
    const isExhausted = error instanceof RangeError || error instanceof WebAssembly.RuntimeError;
    if (!isExhausted && asUnsupported(error) === undefined) throw error;
    runners.set(key, null);
    return undefined;
  }
}

function slotsReadBy(expr: Expr, { variables, processes, definitions }: Model): readonly number[] {
  const slots = new Set<number>();
  const runsSteps = hasPart(expr, definitions, (part) => {
    if (part.kind === "variable") slots.add(part.slot);
    if (part.kind === "at") slots.add(present(processes[part.process]).pc);
    return part.kind === "enabled" || part.kind === "taken";
  });
  return runsSteps ? [...variables.keys()] : [...slots];
}

class Runner implements Nodes {
  readonly #code: ExpressionCode;
  readonly #instance: Instance;
  /** The images of values that may be passed again, by their types. */
  readonly #images = new Map<Type, WeakMap<object, bigint>>();

  constructor(code: ExpressionCode) {
    this.#code = code;
    this.#instance = new Instance(code.code, createMemory({ end: code.end, hasHeap: true }));
  }

  get isFull(): boolean {
    return this.#instance.heapEnd > MAX_HEAP_BYTES;
  }

  run(
    names: readonly Value[],
    slots: readonly number[],
    { values, next, siteCounters }: Evaluation,
  ): Value | undefined {
    const code = this.#code;
    for (const [at, state] of (next === undefined ? [values] : [values, next]).entries()) {
      const image = slots.reduce((sum, slot) => {
        const { type, bit } = present(code.slots[slot]);
        return sum | (this.#imageOf(present(state[slot]), type) << BigInt(bit));
      }, 0n);
      this.#write(present(code.states[at]), image);
    }
    for (const [at, cell] of code.names.entries()) this.#write(cell, this.#imageOf(present(names[at]), cell.type));
    this.#write(code.result, 0n);
    this.#instance.rehash();
    if (this.#instance.call("evaluate") === 0) return undefined;
    for (const kind of ["evaluated", "witnessed"] as const) {
      const counts = siteCounters?.[kind] ?? new Uint32Array(0);
      for (const [site, count] of this.#read(code[kind], counts.length).entries()) counts[site] ||= count;
    }
    const { address, words, type } = code.result;
    return decode(imageOfWords(this.#read(address, words)), formOf(type), type, this);
  }

  intern(words: Uint32Array): number {
    this.#instance.views.words.set(words, this.#code.buffer / 4);
    const node = this.#instance.call("intern", this.#code.buffer, words.length) >>> 0;
    this.#instance.rehash();
    return node;
  }

  words(node: number): Uint32Array {
    return this.#read(4 * node + NODE_HEADER, this.#instance.views.get(4 * node + WORD_COUNT));
  }

  #imageOf(value: Value, type: Type): bigint {
    if (typeof value !== "object" || value === null) return imageOf(value, type, this);
    const images = this.#images.getOrInsertComputed(type, () => new WeakMap<object, bigint>());
    return images.getOrInsertComputed(value, () => imageOf(value, type, this));
  }

  #write({ address, words }: Omit<Cell, "type">, image: bigint): void {
    this.#instance.views.words.set(wordsOfImage(image, words), address / 4);
  }

  #read(address: number, count: number): Uint32Array {
    return new Uint32Array(this.#instance.views.words.buffer, address, count).slice();
  }
}
