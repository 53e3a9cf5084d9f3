/*
 * Orders the vertices of a graph by its structure alone: colour refinement, and then individualisation of one vertex
 * at a time (McKay and Piperno, "Practical graph isomorphism, II", 2014), without the search over all choices.
 * Colours are hashes. Two vertices with the same one stay two vertices, so a collision can only change an order.
 */

export interface Vertex {
  readonly parts: readonly Vertex[];
  /** True if the order of the parts has no meaning. */
  readonly isBag: boolean;
  /** The number of vertices of the tree that it unfolds to. */
  readonly size: number;
  /** The number of paths to it from the roots. */
  uses: number;
  label: number;
  /** A hash of its label and its parts. */
  colour: number;
  /** A hash of all paths to it. */
  context: number;
}

/** After this many visits of vertices, the remaining ties stay. */
const MAX_VISITS = 3_000_000;

function mix(hash: number, value: number): number {
  const product = Math.imul(Math.imul(hash, 0x9e3779b1) ^ value, 0x85ebca6b);
  const spread = Math.imul(product ^ (product >>> 15), 0xc2b2ae35);
  return spread ^ (spread >>> 13);
}

function hashOf(text: string): number {
  let hash = 1;
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
  return hash;
}

/** Small parts come first, and then much used ones. So most of an order survives a small change of the graph. */
export function compareVertices(one: Vertex, other: Vertex): number {
  return one.size - other.size || other.uses - one.uses || one.colour - other.colour;
}

export class Graph {
  /** Each comes after its parts. */
  readonly #vertices: Vertex[] = [];
  readonly #symbols = new Map<string, Vertex>();
  #visits = 0;

  list(label: string, parts: readonly Vertex[] = []): Vertex {
    return this.#add(label, parts, false);
  }

  bag(label: string, parts: readonly Vertex[]): Vertex {
    return this.#add(label, parts, true);
  }

  /** Returns the one vertex for a kind and a name. Its colour comes from its uses, and not from the name. */
  symbol(kind: string, name: string | number): Vertex {
    return this.#symbols.getOrInsertComputed(`${kind} ${name}`, () => this.list(kind));
  }

  /** Colours all vertices. The symbols of `distinct` get different colours, even if they are symmetric. */
  colour(root: Vertex, distinct: readonly Vertex[]): void {
    for (let round = 1; this.#visits < MAX_VISITS; round++) {
      this.#refine(root);
      const sorted = [...new Set(distinct)].sort(compareVertices);
      const tied = sorted.find(({ colour }, at) => colour === sorted[at + 1]?.colour);
      if (tied === undefined) return;
      tied.label = mix(tied.label, round);
    }
  }

  #add(label: string, parts: readonly Vertex[], isBag: boolean): Vertex {
    const size = parts.reduce((sum, part) => sum + part.size, 1);
    const vertex = { parts, isBag, size, uses: 0, label: hashOf(label), colour: 0, context: 0 };
    this.#vertices.push(vertex);
    return vertex;
  }

  #refine(root: Vertex): void {
    const symbols = [...this.#symbols.values()];
    for (let classes = -1; this.#visits < MAX_VISITS;) {
      this.#hashParts();
      this.#hashContexts(root);
      this.#visits += this.#vertices.length;
      const { size } = new Set(symbols.map(({ colour }) => colour));
      if (size <= classes) return;
      classes = size;
      for (const symbol of symbols) symbol.label = mix(symbol.label, symbol.context);
    }
  }

  #hashParts(): void {
    for (const vertex of this.#vertices) {
      let hash = 0;
      for (const { colour } of vertex.parts) hash = vertex.isBag ? (hash + colour) | 0 : mix(hash, colour);
      vertex.colour = mix(vertex.label, hash);
      vertex.context = 0;
      vertex.uses = 0;
    }
  }

  /** A context is a sum over paths, so it does not matter which equal parts are shared. */
  #hashContexts(root: Vertex): void {
    root.context = 1;
    root.uses = 1;
    for (const { parts, isBag, colour, context, uses } of this.#vertices.toReversed()) {
      parts.forEach((part, at) => {
        part.context = (part.context + Math.imul(context, mix(colour, isBag ? 0 : at) | 1)) | 0;
        part.uses += uses;
      });
    }
  }
}
