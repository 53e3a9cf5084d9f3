import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import { isOfStates } from "./persistence.js";

/*
 * A formula may be about particular members of a symmetric type, like a case of `forall p: P(p) ~> Q(p)`. A permutation
 * maps its atoms to those about other members. The results are the *instances* of the formula. A symmetric spec
 * satisfies all of them or none.
 */

/** Returns the image of a numbered item under a numbered permutation. Permutation 0 is the identity. */
export type Action = (item: number, permutation: number) => number;

export function memoize(action: Action): Action {
  const images: number[][] = [];
  return (item, permutation) => {
    if (permutation === 0) return item;
    while (images.length <= permutation) images.push([]);
    const known = images[permutation] ?? [];
    known[item] ??= action(item, permutation);
    return known[item];
  };
}

export interface FormulaOrbit {
  readonly formula: Formula;
  readonly atoms: readonly number[];
  /** For each instance, the atoms that replace `atoms`. */
  readonly instances: readonly (readonly number[])[];
  readonly permuteInstance: Action;
}

/** An orbit may have this many instances even if it stands for fewer formulas. */
const FEW_INSTANCES = 24;

/** The most conjuncts into which a disjunction is multiplied out. */
const MAX_CONJUNCTS = 1024;

/**
 * Returns orbits that are all true exactly if the conjuncts are. Returns undefined if one has too many instances.
 *
 * @param permuteAtom returns -1 if there is no such atom. Then the result is undefined, too
 */
export function formulaOrbits(
  conjuncts: readonly Formula[],
  formulas: Formulas,
  permuteAtom: Action,
  generators: readonly number[],
): FormulaOrbit[] | undefined {
  const parts = conjuncts.flatMap((conjunct) => split(conjunct, formulas));
  const covered = new Set<string>();
  const orbits: FormulaOrbit[] = [];
  for (const formula of parts) {
    const { shape, atoms } = shapeOf(formula, formulas);
    if (covered.has(`${shape} ${atoms}`)) continue;
    const orbit = beginOrbit(formula, atoms, permuteAtom);
    // The iteration includes the instances that it adds.
    for (const [instance, images] of orbit.instances.entries()) {
      if (images.includes(-1) || instance >= Math.max(FEW_INSTANCES, parts.length)) return undefined;
      covered.add(`${shape} ${images}`);
      for (const generator of generators) orbit.permuteInstance(instance, generator);
    }
    orbits.push(orbit);
  }
  return orbits;
}

/** Returns an orbit with the formula itself. `permuteInstance` adds the other instances. */
function beginOrbit(formula: Formula, atoms: readonly number[], permuteAtom: Action): FormulaOrbit {
  const instances = [atoms];
  const numbers = new Map([[atoms.join(), 0]]);
  const permuteInstance = memoize((instance, permutation) => {
    const images = (instances[instance] ?? []).map((atom) => permuteAtom(atom, permutation));
    return numbers.getOrInsertComputed(images.join(), () => instances.push(images) - 1);
  });
  return { formula, atoms, instances, permuteInstance };
}

/** Splits a formula into conjuncts, which are about fewer members. `always` and `or` distribute over `and`. */
function split(formula: Formula, formulas: Formulas): readonly Formula[] {
  const node = formulas.node(formula);
  if (node.kind === "release" && node.left === formulas.false)
    return split(node.right, formulas).map((part) => formulas.always(part));
  if ((node.kind !== "and" && node.kind !== "or") || isOfStates(formula, formulas)) return [formula];
  const [left, right] = [split(node.left, formulas), split(node.right, formulas)];
  if (node.kind === "and") return [...left, ...right];
  if (Math.min(left.length, right.length) > 1 || left.length * right.length > MAX_CONJUNCTS) return [formula];
  return left.flatMap((one) => right.map((other) => formulas.or(one, other)));
}

/** Returns the atoms of a formula, and a text of it in which their positions in that list replace them. */
function shapeOf(formula: Formula, formulas: Formulas): { readonly shape: string; readonly atoms: readonly number[] } {
  const [atoms, parts] = [new Map<number, number>(), new Map([[formula, 0]])];
  const positionIn = (known: Map<number, number>, item: number): number =>
    known.get(item) ?? known.set(item, known.size).size - 1;
  const nodes: object[] = [];
  for (const part of parts.keys()) {
    const node = formulas.node(part);
    if ("left" in node) nodes.push([node.kind, positionIn(parts, node.left), positionIn(parts, node.right)]);
    else nodes.push(node.kind === "literal" ? { ...node, atom: positionIn(atoms, node.atom) } : node);
  }
  return { shape: JSON.stringify(nodes), atoms: [...atoms.keys()] };
}
