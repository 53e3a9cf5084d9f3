import {
  clashes,
  domainOf,
  elementsOf,
  type Heap,
  type Kind,
  kindOf,
  type Value,
  valuesOf,
} from "../../values/index.js";
import { and, type Graph, type Guarded, type Node, some } from "../terms/index.js";
import { guardedOf, type Members } from "./symbolic.js";

/** Constants that differ only in atoms of the same kind, or in the sizes of sets. */
interface Sort {
  readonly id: number;
  readonly kind: Kind;
  readonly example: Value;
  /** Those of the values of a function, or the distinct ones of the elements of a set. */
  readonly parts: readonly Sort[];
  readonly clashing: Map<Sort, boolean>;
}

/** Finds the elements of sets that the evaluator refuses to compare, without trying all pairs. */
export class Clashes {
  readonly #byValue = new Map<Value, Sort>();
  readonly #byKey = new Map<string, Sort>();
  readonly #groups = new WeakMap<Members, Map<Sort, Guarded<Value>[]>>();

  constructor(
    private readonly heap: Heap,
    private readonly graph: Graph,
  ) {}

  /** Returns the condition that an element of one set clashes with one of the other. */
  between(a: Members, b: Members): Node {
    const found: Node[] = [];
    const others = [...this.#groupsOf(b).keys()];
    for (const [sort, group] of this.#groupsOf(a)) {
      if (!others.some((other) => this.#mayClash(sort, other))) continue;
      for (const { guard, value } of group) found.push(and(guard, this.with(value, b)));
    }
    return some(found);
  }

  /** Returns the condition that a constant clashes with an element. */
  with(constant: Value, members: Members): Node {
    const own = this.#sortOf(constant);
    const found: Node[] = [];
    this.#groupsOf(members).forEach((group, sort) => {
      if (!this.#mayClash(own, sort)) return;
      for (const { guard, value } of group) {
        this.graph.tick();
        if (clashes(this.heap, constant, value)) found.push(guard);
      }
    });
    return some(found);
  }

  #groupsOf(members: Members): Map<Sort, Guarded<Value>[]> {
    const sortOf = ({ value }: Guarded<Value>): Sort => this.#sortOf(value);
    return this.#groups.getOrInsertComputed(members, () => Map.groupBy(guardedOf(members), sortOf));
  }

  #sortOf(example: Value): Sort {
    return this.#byValue.getOrInsertComputed(example, () => {
      const { heap } = this;
      const kind = kindOf(heap, example);
      const inside = kind === "set" ? elementsOf(heap, example) : kind === "function" ? valuesOf(heap, example) : [];
      const sorts = inside.map((value) => this.#sortOf(value));
      const parts = kind === "set" ? [...new Set(sorts)] : sorts;
      const domain = kind === "function" ? domainOf(heap, example) : "";
      // The header has the type of a model value.
      const key = `${heap.header(example)} ${domain} ${parts.map(({ id }) => id)}`;
      return this.#byKey.getOrInsertComputed(key, () => ({
        id: this.#byKey.size,
        kind,
        example,
        parts,
        clashing: new Map(),
      }));
    });
  }

  #mayClash(a: Sort, b: Sort): boolean {
    return a.clashing.getOrInsertComputed(b, () => this.#compare(a, b));
  }

  #compare(a: Sort, b: Sort): boolean {
    const { heap } = this;
    const kind = a.kind === b.kind ? a.kind : undefined;
    if (kind === "set") return a.parts.some((one) => b.parts.some((other) => this.#mayClash(one, other)));
    if (kind === "function" && domainOf(heap, a.example) === domainOf(heap, b.example))
      return a.parts.some((part, at) => this.#mayClash(part, b.parts[at] as Sort));
    return clashes(heap, a.example, b.example);
  }
}
