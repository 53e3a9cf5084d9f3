import { present } from "../../base/present.js";
import { NODE_HEADER, WORD_COUNT } from "../../engine/abi/heap-layout.js";
import { type Nodes, noNodes } from "../../engine/abi/stored-layout.js";
import { asUnsupported } from "../../engine/abi/unsupported.js";
import { ORIGIN_BYTES } from "../../engine/branch-origin.js";
import { createMemory, Instance } from "../../search/runtime/instance.js";
import { STORED_BRANCHES, walkCode } from "../../search/walk/walk-code.js";
import { compileModel } from "../../typed/compiler/compile.js";
import { unpackValues } from "../../typed/compiler/layout/decode-states.js";
import { layoutOf } from "../../typed/compiler/layout/state-layout.js";
import { State } from "../../typed/interpreter/semantics/frame.js";
import { Interpreter } from "../../typed/interpreter/semantics/interpreter.js";
import type { Program } from "../../typed/program/program.js";

/** A reachable state. Constraints are ignored, and branches that end in an error are left out. */
export interface Reached {
  /** Equal for equal states. */
  readonly key: string;
  decode(): State;
  expand(): Branches;
}

/** Valid until the next state is expanded. */
export interface Branches {
  readonly count: number;
  /** The cost of the expansion, in evaluated terms. */
  readonly work: number;
  take(branch: number): Reached;
  transitionOf(branch: number): number;
}

const MAX_INTERPRETED_BRANCHES = 5000;
const MAX_SPREAD_WORDS = 2000;

/** Returns a function that lists the initial states. It uses compiled code if the spec allows that. */
export function stateSpaceOf(program: Program): () => Branches {
  const initial = interpreted(new Interpreter(program, { invariants: [], reachables: [], stepInvariants: [] }));
  // Compiled code would enumerate all initial states, however many there are.
  if (initial.count >= MAX_INTERPRETED_BRANCHES) return () => initial;
  try {
    return compiled(program);
  } catch (error) {
    if (asUnsupported(error) === undefined && !(error instanceof RangeError)) throw error;
    return () => initial;
  }
}

function interpreted(system: Interpreter, from?: State): Branches {
  const states: State[] = [];
  const transitions: number[] = [];
  const add = (state: State, transition: number): boolean => {
    transitions.push(transition);
    return states.push(state) < MAX_INTERPRETED_BRANCHES;
  };
  if (from === undefined) system.initial({ state: (state) => add(state, 0), fault: () => false });
  else system.successors(from, { step: add, fault: () => false });
  const take = (branch: number): Reached => {
    const state = present(states[branch]);
    return { key: `${state.hash}`, decode: () => state, expand: () => interpreted(system, state) };
  };
  const transitionOf = (branch: number): number => present(transitions[branch]);
  return { count: states.length, work: from === undefined ? 1 : 30 * (states.length + 1), take, transitionOf };
}

function compiled(program: Program): () => Branches {
  const code = walkCode(compileModel(program, []), false);
  const { plan } = code;
  const layout = layoutOf(program);
  const instance = new Instance(code.code, createMemory(code), { fault: () => 0, verdict: () => {} });
  const { views } = instance;
  const read = (address: number, count: number) => new Uint32Array(views.words.buffer, address, count).slice();
  const nodes: Nodes = { ...noNodes, words: (node) => read(4 * node + NODE_HEADER, views.get(4 * node + WORD_COUNT)) };
  const storeSuccessors = (from: Uint32Array | undefined, first: number): number => {
    instance.rehash();
    views.put(plan.branches, 0);
    views.put(plan.firstStored, first);
    if (from !== undefined) views.words.set(from, plan.current / 4);
    instance.call(from === undefined ? "initial" : "expand", plan.current);
    return views.get(plan.branches);
  };
  const expand = (from?: Uint32Array): Branches => {
    let first = 0;
    const count = storeSuccessors(from, first);
    const placeOf = (branch: number): number => {
      if (branch < first || branch >= first + STORED_BRANCHES) {
        first = branch;
        storeSuccessors(from, first);
      }
      return branch - first;
    };
    const transitionOf = (branch: number): number => views.get(plan.origins + ORIGIN_BYTES * placeOf(branch));
    const take = (branch: number): Reached => {
      const words = read(plan.successors + placeOf(branch) * plan.state, plan.state / 4);
      const decode = (): State => new State(unpackValues(words, layout, code.layout, program, nodes));
      return { key: keyOf(words), decode, expand: () => expand(words) };
    };
    return { count, work: 8 + count / 32, take, transitionOf };
  };
  // Finding the initial states can be costly: few of all families of sets satisfy an `assume`.
  const { count, work, take, transitionOf } = expand();
  const initial = Array.from({ length: count }, (_, branch) => [take(branch), transitionOf(branch)] as const);
  const at = (branch: number) => present(initial[branch]);
  return () => ({ count, work, take: (branch) => at(branch)[0], transitionOf: (branch) => at(branch)[1] });
}

/** Two characters for each word. Printing the numbers would take longer than the step. */
function keyOf(words: Uint32Array): string {
  if (words.length > MAX_SPREAD_WORDS) return words.join();
  const halves: number[] = [];
  for (const word of words) halves.push(word & 0xffff, word >>> 16);
  return String.fromCharCode(...halves);
}
