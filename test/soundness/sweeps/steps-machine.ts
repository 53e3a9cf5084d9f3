import { present } from "../../../src/core/base/present.js";
import { type Datum, partsOf } from "../../../src/core/contracts/datum.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import { fromDatum, toDatum } from "../../../src/core/model/values/datum.js";
import { heap, initializeHeap } from "../../../src/speed/abi/heap-layout.js";
import type { Nodes } from "../../../src/speed/abi/stored-layout.js";
import { type CompileProgramOptions, compileModel } from "../../../src/speed/compiler/compile.js";
import { decode, formOf, imageOfWords, storageOf } from "../../../src/speed/compiler/layout/decode-states.js";
import { isScratch, keysOf, layoutOf, packChunks } from "../../../src/speed/compiler/layout/state-layout.js";
import { imageOf, wordsOfImage } from "../../../src/speed/compiler/layout/value-encoding.js";
import { listening } from "../../support/compiled.js";
import {
  entriesOf,
  FIELDS,
  isCompound,
  type Outcome,
  type State,
  tuple,
  type Value,
  variant,
} from "./steps-values-oracle.js";

/** The claims that do not have their usual truth, by the kind and index of speed/abi/abi.ts, as in `0.2`. */
export type Verdicts = Record<string, boolean | "error">;

export interface Branch {
  readonly transition: number;
  /** Has all variables. */
  readonly outcome: Outcome;
  readonly verdicts: Verdicts;
}

/** Addresses: of the expanded state, of the words to intern, and of the module's own memory. */
const [STATE, NODE, BASE] = [512, 1024, 1 << 14];

/** Each new memory would cost a garbage collection. So only the latest machine is usable. */
const memory = new WebAssembly.Memory({ initial: 512, maximum: 512 });
const words = new Uint32Array(memory.buffer);

function datumOf(value: Value): Datum {
  if (!isCompound(value)) return value;
  if (value.kind === "function")
    return { function: entriesOf(value).map(([key, held]) => [datumOf(key), datumOf(held)]) };
  const items = value.items.map(datumOf);
  if (value.kind === "variant") return { variant: value.name, arguments: items };
  if (value.kind === "record") return { record: items.map((each, at) => [FIELDS.charAt(at), each]) };
  if (value.kind === "tuple") return { tuple: items };
  return value.kind === "set" ? { set: items } : { seq: items };
}

/** Keeps the order of elements and entries, so that a wrong one shows. */
export function plainOf(datum: Datum): Value {
  if (datum === null || typeof datum !== "object") return datum;
  if ("string" in datum) throw new Error("`.steps` has no strings");
  if ("function" in datum) {
    const held = datum.function.filter(([, value]) => value !== null);
    return { kind: "function", name: "", items: held.map((entry) => tuple(...entry.map(plainOf))) };
  }
  const items = partsOf(datum).map(plainOf);
  if ("variant" in datum) return variant(datum.variant, ...items);
  return { kind: present((["record", "tuple", "set", "seq"] as const).find((kind) => kind in datum)), name: "", items };
}

/**
 * Runs the compiled code of a model on any state, without a search. A variable that a given state lacks has its least
 * value. Throws if the code emits other bits than those of the values that they decode to: a search would count such a
 * state twice.
 */
export class Machine implements Nodes {
  readonly #layout;
  readonly #storage;
  readonly #variables;
  readonly #unusedBits: bigint;
  readonly #exports;
  readonly #chunks = new Map<number, bigint>();
  #emitted: { transition: number; packed: Uint32Array | undefined; verdicts: Verdicts }[] = [];
  #verdicts: Verdicts = {};
  #limit = 0;

  constructor(model: Model, options: CompileProgramOptions = {}) {
    const program = programOf(model);
    const layout = layoutOf(program);
    this.#layout = layout;
    this.#storage = storageOf(program, layout);
    this.#variables = model.variables.flatMap((variable, at) => {
      const slot = present(layout.slots[at]);
      if (isScratch(slot, layout)) return [];
      const [{ type }, { name }, form] = [slot, variable, formOf(slot.type)];
      const [values, images] = [new Map<bigint, Value>(), new Map<Value, bigint>()];
      const read = (image: bigint): Value => {
        const value = decode(image, form, type, this, keysOf(variable, program));
        if (imageOf(value, type, this) !== image) throw new Error(`a value of ${name} has two encodings`);
        return plainOf(toDatum(value));
      };
      const write = (value: Value) => imageOf(fromDatum(datumOf(value), type), type, this);
      const bit = BigInt(slot.bit);
      return {
        name,
        mask: ((1n << BigInt(form.width)) - 1n) << bit,
        read: (state: bigint) => values.getOrInsertComputed(BigInt.asUintN(form.width, state >> bit), read),
        write: (value: Value) => images.getOrInsertComputed(value, write) << bit,
      };
    });
    this.#unusedBits = this.#variables.reduce((bits, { mask }) => bits & ~mask, -1n);

    const { module, host } = listening();
    const written = compileModel(program, [...model.claims.keys()], options).write({ module, host, base: BASE });
    const { initial, expand, checkState, mayTerminate } = written;
    for (const [name, callee] of Object.entries({ initial, expand, checkState, mayTerminate, ...written.heap }))
      module.export(name, callee);
    words.fill(0, 0, present(words[heap.next / 4]) / 4);
    // With few buckets, the table of the heap has collisions and grows.
    initializeHeap(words, written.end, 4);
    const env = {
      memory,
      emit: (at: number, transition: number) => this.#add(transition, words.slice(at / 4, at / 4 + layout.packed)),
      fault: (transition: number) => this.#add(transition, undefined),
      verdict: (kind: number, index: number, truth: number) => {
        this.#verdicts[`${kind}.${index}`] = [false, true][truth] ?? "error";
      },
    };
    this.#exports = new WebAssembly.Instance(new WebAssembly.Module(module.encode()), { env }).exports;
  }

  initial(): Branch[] {
    return this.#run("initial", Number.POSITIVE_INFINITY);
  }

  /** Stops the code after `limit` branches. */
  successors(state: State, limit = Number.POSITIVE_INFINITY): Branch[] {
    this.#load(state);
    return this.#run("expand", limit);
  }

  check(state: State): { verdicts: Verdicts; isInside: boolean; mayTerminate: boolean | "error" } {
    this.#load(state);
    this.#verdicts = {};
    const isInside = this.#call("checkState", STATE, 0) === 1;
    const mayTerminate = [false, true][this.#call("mayTerminate", STATE)] ?? "error";
    return { verdicts: this.#verdicts, isInside, mayTerminate };
  }

  /** Returns the state in the form that `Engine.stateOf` takes. */
  dataOf(state: State): readonly Datum[] {
    this.#load(state);
    return this.#storage.values(words.slice(STATE / 4, STATE / 4 + this.#layout.packed), this);
  }

  intern(node: Uint32Array): number {
    words.set(node, NODE / 4);
    return node.length === 0 ? 0 : this.#call("intern", NODE, node.length);
  }

  words(number: number): Uint32Array {
    return words.subarray(number + 2, number + 2 + present(words[number + 1]));
  }

  #call(name: string, ...numbers: number[]): number {
    return (this.#exports[name] as (...numbers: number[]) => number)(...numbers);
  }

  #add(transition: number, packed: Uint32Array | undefined): boolean {
    this.#emitted.push({ transition, packed, verdicts: this.#verdicts });
    this.#verdicts = {};
    return this.#emitted.length === this.#limit;
  }

  #run(name: string, limit: number): Branch[] {
    [this.#emitted, this.#verdicts, this.#limit] = [[], {}, limit];
    this.#call(name, STATE);
    return this.#emitted.map(({ transition, packed, verdicts }) => ({
      transition,
      outcome: packed === undefined ? "error" : this.#decode(packed),
      verdicts,
    }));
  }

  #load(state: State): void {
    let image = 0n;
    for (const { name, write } of this.#variables) if (state[name] !== undefined) image |= write(state[name]);
    packChunks(wordsOfImage(image, this.#layout.words), this.#layout, this, words.subarray(STATE / 4));
  }

  #decode(packed: Uint32Array): State {
    const { chunks } = this.#layout;
    let image = imageOfWords(packed.subarray(chunks.length));
    for (let at = chunks.length - 1; at >= 0; at--) {
      const chunk = this.#chunks.getOrInsertComputed(present(packed[at]), (node) => imageOfWords(this.words(node)));
      image = (image << BigInt(32 * present(chunks[at]).words)) | chunk;
    }
    if ((image & this.#unusedBits) !== 0n) throw new Error("a bit outside all variables is set");
    const state: Record<string, Value> = {};
    for (const { name, read } of this.#variables) state[name] = read(image);
    return state;
  }
}
