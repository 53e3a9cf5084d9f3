/* Evaluates terms without a solver. */

import { checkedValue, operate } from "../../src/tools/prove/terms/evaluate.js";
import {
  type FunctionSymbol,
  isNode,
  nodesOf,
  type Scalar,
  type Term,
  type TermNode,
} from "../../src/tools/prove/terms/term.js";

/** The meaning of functions and quantifiers. */
export interface World {
  call(symbol: FunctionSymbol, keys: readonly Scalar[]): Scalar;
  /** The integers that a quantifier ranges over. */
  readonly integers: readonly Scalar[];
}

export type Evaluator = (values: ArrayLike<Scalar>, world?: World) => Scalar[];

interface Instruction {
  readonly node: TermNode;
  readonly target: number;
  readonly sources: readonly number[];
  /** For a quantifier, the instructions that depend on its variables. */
  readonly body: readonly Instruction[];
}

class Machine {
  readonly registers: Scalar[] = [];
  readonly read = (register: number) => this.registers[register] as Scalar;
  private readonly places = new Map<Term, number>();

  placeOf(term: Term): number {
    if (!this.places.has(term)) this.places.set(term, this.registers.push(isNode(term) ? false : term) - 1);
    return this.places.get(term) as number;
  }

  /** Compiles the nodes that can be evaluated once the `outer` and the `inner` variables have values, and no sooner. */
  compile(roots: readonly Term[], outer: readonly Term[], inner: readonly Term[]): Instruction[] {
    const known = [...outer, ...inner];
    const isDue = ({ loose }: TermNode) =>
      loose.every((variable) => known.includes(variable)) &&
      (inner.length === 0 || loose.some((variable) => inner.includes(variable)));
    const nodes = nodesOf(roots, (node) => inner.length === 0 || node.loose.length > 0);
    const missing = nodes.find((node) => node.operator === "variable" && !this.places.has(node));
    if (missing) throw new Error(`${missing.name} is not an input`);
    return nodes
      .filter((node) => node.operator !== "variable" && node.operator !== "bound" && isDue(node))
      .map((node) => ({
        node,
        target: this.placeOf(node),
        sources: node.operands.map((operand) => this.placeOf(operand)),
        body: node.operator === "forall" ? this.compile(node.operands, node.loose, node.operands.slice(1)) : [],
      }));
  }

  run(instructions: readonly Instruction[], world: World | undefined): void {
    const { registers, read } = this;
    for (const instruction of instructions) {
      const { node, target, sources } = instruction;
      if (!node.symbol && node.operator !== "forall") registers[target] = operate(node.operator, sources, read);
      else if (!world) throw new Error("functions and quantifiers need a world");
      else if (node.symbol) registers[target] = checkedValue(node.symbol, world.call(node.symbol, sources.map(read)));
      else registers[target] = this.holdsForAll(instruction, 1, world);
    }
  }

  private holdsForAll(quantifier: Instruction, position: number, world: World): boolean {
    const { node, sources, body } = quantifier;
    const register = sources[position];
    if (register === undefined) {
      this.run(body, world);
      return this.read(sources[0] as number) === true;
    }
    const values = (node.operands[position] as TermNode).sort === "Bool" ? [false, true] : world.integers;
    return values.every((value) => {
      this.registers[register] = value;
      return this.holdsForAll(quantifier, position + 1, world);
    });
  }
}

/** Returns a function from the values of the inputs to those of the outputs. It throws for a value out of bounds. */
export function compileTerms(inputs: readonly TermNode[], outputs: readonly Term[]): Evaluator {
  const machine = new Machine();
  const inputPlaces = inputs.map((input) => machine.placeOf(input));
  const instructions = machine.compile(outputs, [], []);
  const outputPlaces = outputs.map((output) => machine.placeOf(output));
  return (values, world) => {
    for (let index = 0; index < inputs.length; index++) {
      machine.registers[inputPlaces[index] as number] = checkedValue(inputs[index] as TermNode, values[index]);
    }
    machine.run(instructions, world);
    return outputPlaces.map(machine.read);
  };
}
