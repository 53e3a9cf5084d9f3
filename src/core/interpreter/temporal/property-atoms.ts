import { Map as ImmutableMap, List } from "immutable";
import { present } from "../../base/present.js";
import type { Permutation } from "../../contracts/permutations.js";
import { resultOrFault, type Truth } from "../../contracts/transition-system.js";
import type { Binding, Expr } from "../../model/ir.js";
import type { ExprAtom } from "../../model/program/atoms.js";
import type { Program } from "../../model/program/program.js";
import { freeNamesIn } from "../../model/values/evaluation-rules.js";
import { permuteUntyped } from "../../model/values/permute.js";
import { asBoolean, same, type Value } from "../../model/values/value.js";
import { evaluate } from "../semantics/expressions.js";
import { Frame, type State } from "../semantics/frame.js";
import { contains } from "../semantics/sets.js";

/** An expression up to its position in the text and its names, and the values of its free names in order. */
export type Meaning = List<string | Value>;

const shapes = new WeakMap<Expr, { readonly shape: string; readonly free: readonly Binding[] }>();

/** Expressions with equal meanings have equal values in every state. Equal texts need not: see primed-parameters.ts. */
export function meaningOf(expr: Expr, frame: Frame): Meaning {
  const { shape, free } = shapes.getOrInsertComputed(expr, () => ({ shape: shapeOf(expr), free: freeNamesIn(expr) }));
  return List([shape, ...free.map((binding) => frame.lookUp(binding))]);
}

export function shapeOf(expr: Expr): string {
  const names = new Map<number, number>();
  return JSON.stringify(expr, (key, part) => {
    if (key === "span" || key === "site") return undefined;
    return key === "binding" || key === "accumulator" ? names.getOrInsert(part.number, names.size) : part;
  });
}

/** Numbers the atoms of a property. Those with the same meaning are one. */
export class Atoms {
  readonly all: ExprAtom[] = [];
  readonly #program: Program;
  readonly #keys: List<string | Value | undefined>[] = [];
  readonly #numbers = ImmutableMap<List<string | Value | undefined>, number>().asMutable();

  constructor(program: Program) {
    this.#program = program;
  }

  add(atom: ExprAtom, meaning: Meaning): number {
    const key = List([atom.is, atom.has, ...meaning]);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.all.length);
    this.#keys.push(key);
    return this.all.push(atom) - 1;
  }

  permute(atom: number, by: Permutation): number | undefined {
    const key = present(this.#keys[atom]);
    return this.#numbers.get(key.map((part) => (typeof part === "object" ? permuteUntyped(part, by) : part)));
  }

  evaluate(atom: number, before: State, after: State | undefined): Truth {
    const { expr, names, is, has } = present(this.all[atom]);
    const frame = new Frame(this.#program, before.values, undefined, after?.values).bindAll(names);
    return resultOrFault(() => {
      if (has !== undefined) return contains(expr, has, frame);
      const value = evaluate(expr, frame);
      return is === undefined ? asBoolean(value) : same(value, is);
    });
  }
}
