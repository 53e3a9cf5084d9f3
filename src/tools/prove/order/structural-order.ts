/*
 * The solver's work, and the choice of axioms for it, depend on the order in which terms are made and sent. So the
 * prover goes through the parts of a model in an order that follows from their structure, whatever their names and
 * their places in the text are. Each order here is a permutation, and a proof is right for any one.
 */

import { present } from "../../../core/base/present.js";
import type { Initialisation, Model, Type } from "../../../core/model/ir.js";
import { initialExprOf } from "../../../core/model/program/program.js";
import { hasPart } from "../../../core/model/visit.js";
import { compareVertices, type Vertex } from "./graph.js";
import { ModelGraph, typeKeyOf } from "./model-graph.js";

/** The declared positions of a variant and of its fields. */
export interface OrderedVariant {
  readonly variant: number;
  readonly fields: readonly number[];
}

/** The variants of a type in structural order. A record is a single variant. */
export type MemberOrder = readonly OrderedVariant[];

const orders = new WeakMap<Model, StructuralOrder>();

export function orderOf(model: Model): StructuralOrder {
  return orders.getOrInsertComputed(model, () => new StructuralOrder(model));
}

/** Like `items.map`, but calls `change` in the order of `positions`, which has each position once. */
export function mapInOrder<Item, Result>(
  items: readonly Item[],
  positions: readonly number[] | undefined,
  change: (item: Item, at: number) => Result,
): Result[] {
  if (positions === undefined) return items.map(change);
  const results = new Array<Result>(items.length);
  for (const at of positions) results[at] = change(present(items[at]), at);
  return results;
}

function positionsOf(vertices: readonly (Vertex | undefined)[]): number[] {
  const positions = [...vertices.keys()];
  if (vertices.includes(undefined)) return positions;
  return positions.sort((one, other) => compareVertices(present(vertices[one]), present(vertices[other])));
}

export class StructuralOrder {
  readonly #vertices: ReadonlyMap<object, Vertex>;
  readonly #members = new Map<string | undefined, MemberOrder>();

  constructor(model: Model) {
    const { vertices, members } = new ModelGraph(model);
    this.#vertices = vertices;
    // A refinement can use a value as one of another spec's type. Statements name a label by its position.
    if (model.claims.some(({ refinement }) => refinement !== undefined)) members.clear();
    for (const { role, type } of model.variables)
      if (role.kind === "pc") members.delete(present(typeKeyOf(type.kind === "function" ? type.value : type)));
    for (const [key, variants] of members) {
      const withFields = (variant: number) => ({ variant, fields: positionsOf(present(variants[variant]).fields) });
      this.#members.set(key, positionsOf(variants.map(({ tag }) => tag)).map(withFields));
    }
  }

  /** Orders declarations, steppers or expressions. Those of another model keep their order. */
  positions(parts: readonly object[]): number[] {
    return positionsOf(parts.map((part) => this.#vertices.get(part)));
  }

  sorted<Part extends object>(parts: readonly Part[]): Part[] {
    return this.sortedBy(parts, (part) => part);
  }

  sortedBy<Item>(items: readonly Item[], partOf: (item: Item) => object | undefined): Item[] {
    return this.positions(items.map((item) => present(partOf(item)))).map((at) => present(items[at]));
  }

  /** Like `parts.map`, but calls `change` in structural order. */
  map<Part extends object, Result>(parts: readonly Part[], change: (part: Part, at: number) => Result): Result[] {
    return mapInOrder(parts, this.positions(parts), change);
  }

  /** Undefined if the declared order stays. */
  membersOf(type: Type): MemberOrder | undefined {
    return this.#members.get(typeKeyOf(type));
  }

  /**
   * Each comes after those that it reads. One that may have no value keeps its place among all others, because it
   * hides the errors of the later ones.
   */
  initialisationsOf({ initialisations, variables, definitions }: Model): readonly Initialisation[] {
    const reads = (each: Initialisation, { slot }: Initialisation): boolean => {
      const expr = initialExprOf(each);
      return (
        expr !== undefined &&
        hasPart(
          expr,
          definitions,
          (part) => part.kind === "enabled" || (part.kind === "variable" && part.slot === slot),
        )
      );
    };
    const ordered = new Set<Initialisation>();
    const addAll = (some: readonly Initialisation[]): void => {
      for (const each of this.sortedBy(some, ({ slot }) => variables[slot])) {
        if (ordered.has(each)) continue;
        const earlier = initialisations.slice(0, initialisations.indexOf(each));
        addAll(earlier.filter((other) => mayBlock(each) || mayBlock(other) || reads(each, other)));
        ordered.add(each);
      }
    };
    addAll(initialisations);
    return [...ordered];
  }
}

/** No declared type is empty: see `ProofParts.conditions`. */
function mayBlock({ initial }: Initialisation): boolean {
  if (initial.kind !== "in") return false;
  return initial.set.kind !== "domain" && !(initial.set.kind === "set" && initial.set.elements.length > 0);
}
