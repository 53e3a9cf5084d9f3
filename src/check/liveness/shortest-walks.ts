import { Numbers } from "../../speed/search/storage/paged-list.js";
import type { FairComponent } from "./fair-cycles.js";
import type { Product } from "./product.js";

/** Vertices of the product, each with the edge that leaves it. */
export type Walk = { readonly vertex: number; readonly edge: number }[];

/** Where a walk may end: at a vertex, or with an edge. */
export interface Goal {
  isThere(vertex: number): boolean;
  isAlong(vertex: number, edge: number, target: number): boolean;
}

/** The most edges of a walk, and the edges that the search may still follow. */
export interface Limits {
  readonly maxLength: number;
  readonly effort: { left: number };
}

/** Finds shortest walks through the product, breadth first. All searches share its lists. */
export class Nearest {
  readonly #product: Product;
  /** By vertex: the number of the latest search that found it. */
  readonly #found: Numbers;
  #search = 0;
  /** The vertices that a search found, in order, each with the index of its predecessor and the edge from there. */
  readonly #vertices: Numbers;
  readonly #before: Numbers;
  readonly #edges: Numbers;

  constructor(product: Product) {
    this.#product = product;
    this.#found = new Numbers(product.arena, product.size);
    this.#vertices = new Numbers(product.arena);
    this.#before = new Numbers(product.arena);
    this.#edges = new Numbers(product.arena);
  }

  /** Returns a shortest walk of at least one edge to a goal. Undefined if there is none within the limits. */
  walk(from: number, vertices: FairComponent["vertices"], goal: Goal, limits: Limits | undefined): Walk | undefined {
    const product = this.#product;
    this.#begin(from);
    let length = 0;
    for (let at = 0, levelEnd = 0; at < this.#vertices.length; at++) {
      const vertex = this.#vertices.at(at);
      if (at > 0 && goal.isThere(vertex)) return this.#walkTo(at);
      if (at === levelEnd) {
        length += 1;
        levelEnd = this.#vertices.length;
      }
      if (limits !== undefined && (length > limits.maxLength || limits.effort.left < 0)) return undefined;
      const edges = product.edges(vertex);
      if (limits !== undefined) limits.effort.left -= edges;
      for (let edge = 0; edge < edges; edge++) {
        const target = product.target(vertex, edge);
        if (!vertices.has(target) || vertices.avoids(product.step(vertex, edge))) continue;
        if (goal.isAlong(vertex, edge, target)) return [...this.#walkTo(at), { vertex, edge }];
        if (this.#found.at(target) !== this.#search) this.#add(target, at, edge);
      }
    }
    throw new Error("internal error: a component in which something is missing");
  }

  #begin(from: number): void {
    this.#search += 1;
    for (const list of [this.#vertices, this.#before, this.#edges]) list.length = 0;
    this.#add(from, 0, 0);
  }

  #add(vertex: number, before: number, edge: number): void {
    this.#found.set(vertex, this.#search);
    this.#vertices.push(vertex);
    this.#before.push(before);
    this.#edges.push(edge);
  }

  #walkTo(index: number): Walk {
    const walk: Walk = [];
    for (let at = index; at > 0; at = this.#before.at(at)) {
      walk.push({ vertex: this.#vertices.at(this.#before.at(at)), edge: this.#edges.at(at) });
    }
    return walk.reverse();
  }
}
