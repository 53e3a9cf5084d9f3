import { present } from "../../../core/base/present.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import { State } from "../../../core/interpreter/semantics/frame.js";
import { Interpreter } from "../../../core/interpreter/semantics/interpreter.js";
import type { Program } from "../../../core/model/program/program.js";
import { type Nodes, noNodes } from "../../../speed/abi/stored-layout.js";
import { compileModel } from "../../../speed/compiler/compile.js";
import { unpackValues } from "../../../speed/compiler/layout/decode-states.js";
import { layoutOf } from "../../../speed/compiler/layout/state-layout.js";
import { CompiledWalker } from "../../../speed/search/walk/compiled-walker.js";
import { walkCode } from "../../../speed/search/walk/walk-code.js";

/** A reachable state. Constraints are ignored, and branches that end in an error are left out. */
export interface Reached {
  /** Equal for equal states. */
  readonly key: string;
  /** That of the step to it. */
  readonly transition: number;
  decode(): State;
  expand(): Branches;
}

/** Valid until the next state is expanded. */
export interface Branches {
  readonly length: number;
  /** The cost of the expansion, in evaluated terms. */
  readonly work: number;
  at(branch: number): Reached;
  transitionOf(branch: number): number;
}

const MAX_INTERPRETED_BRANCHES = 5000;
const MAX_SPREAD_WORDS = 2000;

/** Returns a function that lists the initial states. It uses compiled code if the spec allows that. */
export function stateSpaceOf(program: Program): () => Branches {
  const initial = interpreted(new Interpreter(program, { invariants: [], reachables: [], stepInvariants: [] }));
  // Compiled code would enumerate all initial states, however many there are.
  if (initial.length >= MAX_INTERPRETED_BRANCHES) return () => initial;
  try {
    return compiled(program);
  } catch (error) {
    if (asUnsupported(error) === undefined && !(error instanceof RangeError)) throw error;
    return () => initial;
  }
}

function interpreted(system: Interpreter, from?: State): Branches {
  const states: Reached[] = [];
  const add = (state: State, transition: number): boolean => {
    states.push({
      get key() {
        return `${state.hash}`;
      },
      transition,
      decode: () => state,
      expand: () => interpreted(system, state),
    });
    return states.length < MAX_INTERPRETED_BRANCHES;
  };
  if (from === undefined) system.initial({ state: (state) => add(state, 0), fault: () => false });
  else system.successors(from, { step: add, fault: () => false });
  return listed(states, from === undefined ? 1 : 30 * (states.length + 1));
}

function compiled(program: Program): () => Branches {
  const walker = new CompiledWalker(walkCode(compileModel(program, []), false));
  const layout = layoutOf(program);
  const nodes: Nodes = { ...noNodes, words: (node) => walker.wordsOfNode(node) };
  const transitionOf = (branch: number): number => walker.originOf(branch).transition;
  const at = (branch: number): Reached => {
    const words = walker.wordsOf(branch);
    const decode = (): State => new State(unpackValues(words, layout, walker.code.layout, program, nodes));
    return { key: keyOf(words), transition: transitionOf(branch), decode, expand: () => expand(words) };
  };
  const expand = (from?: Uint32Array): Branches => {
    const length = walker.expandAt(from);
    return { length, work: 8 + length / 32, at, transitionOf };
  };
  // Finding the initial states can be costly: few of all families of sets satisfy an `assume`.
  const { length, work } = expand();
  const initial = Array.from({ length }, (_, branch) => at(branch));
  return () => listed(initial, work);
}

function listed(states: readonly Reached[], work: number): Branches {
  const at = (branch: number): Reached => present(states[branch]);
  return { length: states.length, work, at, transitionOf: (branch) => at(branch).transition };
}

/** Two characters for each word. Printing the numbers would take longer than the step. */
function keyOf(words: Uint32Array): string {
  if (words.length > MAX_SPREAD_WORDS) return words.join();
  const halves: number[] = [];
  for (const word of words) halves.push(word & 0xffff, word >>> 16);
  return String.fromCharCode(...halves);
}
