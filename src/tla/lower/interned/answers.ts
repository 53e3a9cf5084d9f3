import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import { NODE_HEADER, WORD_COUNT } from "../../../speed/abi/heap-layout.js";
import type { HostEvaluator, HostedInstance } from "../../../speed/abi/hosted.js";
import type { Memory } from "../../../speed/wasm/memory.js";
import type { Definition, Spec } from "../../core.js";
import type { MachineOptions } from "../../engine/machine.js";
import { value } from "../../evaluate/compile.js";
import { Cell } from "../../evaluate/context.js";
import { Evaluator } from "../../evaluate/index.js";
import { type NativeContext, nativeOf, type Operator } from "../../library/index.js";
import { force, Heap, type Value, ValueError, valuesOf } from "../../values/index.js";
import { decode, encoder } from "./constants.js";

/* Runs operators for interned code, in any thread. questions.ts is the other side. */

/** `HostedCode.data` of a module that asks. */
export interface AskedOperators {
  /** One without a module is no native, but one of `Spec.names`. */
  readonly operators: readonly { readonly module: string | undefined; readonly name: string }[];
  /** Defined if there is such an operator. */
  readonly source: { readonly input: Spec["input"]; readonly options: MachineOptions } | undefined;
  /** `Spec.order` */
  readonly order: readonly string[];
}

/** The values and answers so far are dropped once they take this many bytes, and this multiple of the largest. */
const ROOM = { bytes: 1 << 23, factor: 4 };

/** Returns `evaluate(operator, tuple)`: the word of the result for a tuple of arguments, or 0 after an error. */
export function answer(
  resolve: (source: NonNullable<AskedOperators["source"]>) => Spec,
  data: unknown,
  instance: Omit<HostedInstance, "store">,
): HostEvaluator["evaluate"] {
  const { operators, order, source } = data as AskedOperators;
  let spec: Spec | undefined;
  const specOf = (): Spec => {
    spec ??= resolve(present(source));
    return spec;
  };
  let known: Answers | undefined;
  let running = 0;
  // An answer that builds a large constant would have to do so again after each drop.
  let largest = 0;
  return (number, tuple) => {
    if (known === undefined || (running === 0 && known.heap.bytes > ROOM.bytes + ROOM.factor * largest))
      known = new Answers(order, instance, specOf);
    const [answers, before] = [known, known.heap.bytes];
    running += 1;
    try {
      return (
        unlessThrown([ValueError, EvaluationFault, Unsupported], () =>
          answers.of(number, present(operators[number]), tuple),
        ) ?? 0
      );
    } finally {
      running -= 1;
      largest = Math.max(largest, answers.heap.bytes - before);
    }
  };
}

class Answers {
  readonly heap: Heap;
  readonly #tokens: readonly string[];
  /** By operator, and by the tuple of its arguments. */
  readonly #results: Map<Value, Value>[] = [];
  readonly #definitions = new Map<string, (values: readonly Value[]) => Value>();
  #evaluator: Evaluator | undefined;
  readonly #nodes: ReturnType<typeof nodesIn>;

  constructor(
    order: readonly string[],
    private readonly instance: Omit<HostedInstance, "store">,
    private readonly specOf: () => Spec,
  ) {
    this.heap = Heap.create(order);
    this.#tokens = [...this.heap.ranks.keys()];
    this.#nodes = nodesIn(instance.memory);
  }

  of(number: number, { module, name }: AskedOperators["operators"][number], word: number): number {
    const { heap } = this;
    const tuple = this.#decode(word);
    this.#results[number] ??= new Map();
    const results = this.#results[number];
    if (module === undefined) {
      const definition = this.#definitions.getOrInsertComputed(name, () => this.#compile(name));
      return this.#encode(results.getOrInsertComputed(tuple, () => definition(valuesOf(heap, tuple))));
    }
    const native = present(nativeOf(module, name));
    const run = (): Value => {
      const values = valuesOf(heap, tuple);
      let operators = 0;
      const args = native.arguments.map((kind) =>
        kind === "operator" ? this.#operator(`asking operator ${number} ${operators++}`) : present(values.shift()),
      );
      // A pure operator uses only the heap.
      return force(heap, native.run({ heap } as NativeContext, ...args));
    };
    return this.#encode(native.arguments.includes("operator") ? run() : results.getOrInsertComputed(tuple, run));
  }

  #compile(name: string): (values: readonly Value[]) => Value {
    const spec = this.specOf();
    const hooks = { print: refuse, random: refuse, get: refuse, set: refuse };
    this.#evaluator ??= new Evaluator(spec, this.heap, { hooks, onWarning: refuse });
    const { body, parameters } = spec.names.get(name) as Definition;
    const cells = parameters.map(() => new Cell());
    const { scope } = this.#evaluator.term(body);
    const inner = scope.with(parameters.map((each, at) => [each, { kind: "cell", cell: present(cells[at]) }]));
    const code = value({ expr: body, scope: inner }, this.#evaluator.plainContext());
    return (values) => {
      for (const [at, cell] of cells.entries()) cell.value = present(values[at]);
      return force(this.heap, code());
    };
  }

  #operator(name: string): Operator {
    const compiled = this.instance.function(name);
    return (...values) => {
      const word = compiled(...values.map((each) => this.#encode(force(this.heap, each))));
      if (word === 0) throw new Unsupported("an operator that fails", undefined);
      return this.#decode(word);
    };
  }

  /** A young node is soon another, so no word is remembered. */
  #decode(word: number): Value {
    return decode(this.heap, this.#tokens, this.#nodes, word, new Map());
  }

  #encode(given: Value): number {
    const [push, finish] = [this.instance.function("asking push"), this.instance.function("asking finish")];
    return encoder(this.heap, new Map(), (node) => {
      for (const word of node) push(word);
      return finish(node.length);
    })(given);
  }
}

/** Only the evaluator of the check reports a warning. */
function refuse(): never {
  throw new Unsupported("an effect or a warning", undefined);
}

/** Reads the nodes of compiled code. */
export function nodesIn(memory: Memory): { words(number: number): Uint32Array } {
  let all: Uint32Array = new Uint32Array(0);
  const viewUpTo = (end: number): Uint32Array => {
    // A thread does not learn at once that another has enlarged the memory.
    if (end > all.length && 4 * end > memory.buffer.byteLength) memory.grow(0);
    if (end > all.length) all = new Uint32Array(memory.buffer);
    return all;
  };
  return {
    words(number) {
      const first = number + NODE_HEADER / 4;
      const end = first + present(viewUpTo(first)[number + WORD_COUNT / 4]);
      return viewUpTo(end).subarray(first, end);
    },
  };
}
