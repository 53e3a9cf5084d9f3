import type { Program } from "../../engine/program.js";
import type { Atom } from "../../engine/temporal.js";
import { EvaluationFault, type Truth } from "../../engine/transition-system.js";
import { type Permutation, permuteUntyped } from "../../values/permute.js";
import { asBoolean, present, same, type Value } from "../../values/value.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame } from "../semantics/frame.js";
import { contains } from "../semantics/sets.js";
import type { State } from "../semantics/state.js";

interface BoundAtom extends Atom {
  readonly text: string;
  readonly environment: readonly Value[];
  /** The values of all names in the expression, as far as they are bound. */
  readonly values: readonly (Value | undefined)[];
}

/** Numbers atoms. Those with the same text are one if their names have the same values: no name shadows another. */
export class Atoms {
  readonly all: BoundAtom[] = [];
  readonly #program: Program;
  readonly #byText = new Map<string, readonly number[]>();

  constructor(program: Program) {
    this.#program = program;
  }

  add(atom: BoundAtom): number {
    const known = this.#find(atom);
    if (known !== undefined) return known;
    this.#byText.set(atom.text, [...(this.#byText.get(atom.text) ?? []), this.all.length]);
    return this.all.push(atom) - 1;
  }

  permute(atom: number, by: Permutation): number | undefined {
    const { text, values, is, has } = present(this.all[atom]);
    const image = (value: Value | undefined) => (value === undefined ? undefined : permuteUntyped(value, by));
    return this.#find({ text, values: values.map(image), is: image(is), has: image(has) });
  }

  evaluate(atom: number, before: State, after: State | undefined): Truth {
    const { expr, environment, is, has } = present(this.all[atom]);
    const frame = new Frame(this.#program, before.values, [...environment], after?.values);
    try {
      if (has !== undefined) return contains(expr, has, frame);
      const value = evaluate(expr, frame);
      return is === undefined ? asBoolean(value) : same(value, is);
    } catch (error) {
      if (error instanceof EvaluationFault) return error.fault;
      throw error;
    }
  }

  #find({ text, values, is, has }: Pick<BoundAtom, "text" | "values" | "is" | "has">): number | undefined {
    return this.#byText.get(text)?.find((number) => {
      const atom = present(this.all[number]);
      return (
        values.every((value, at) => isSame(value, atom.values[at])) && isSame(atom.is, is) && isSame(atom.has, has)
      );
    });
  }
}

function isSame(left: Value | undefined, right: Value | undefined): boolean {
  if (left === undefined || right === undefined) return left === right;
  return same(left, right);
}
