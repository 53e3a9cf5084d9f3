import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import type { Addition } from "./additions.js";
import { byRole, type Text } from "./text.js";
import type { Type } from "./types.js";

/** What a relation needs of its specs. */
export interface Needs {
  readonly isSymmetric?: boolean;
  /** No evaluation ends in an error. */
  readonly isTotal?: boolean;
  /** Nothing depends on the order of variants or fields. */
  readonly isOrderFree?: boolean;
  /** `meaning`: each step can be written as a predicate. Default: some specs have a `similar` abstract spec. */
  readonly abstract?: "none" | "same" | "similar" | "meaning";
  readonly addition?: Addition;
  /** A definition is also evaluated as a query. */
  readonly isQueried?: boolean;
  /** Factors for the weights of forms. */
  readonly weights?: Readonly<Record<string, number>>;
}

/** A variable, a local or a bound name. */
export interface Name {
  readonly id: string;
  readonly text: Text;
  readonly type: Type;
}

export interface Scope {
  readonly names: readonly Name[];
  readonly locals?: readonly Name[];
  /** Inside a `for` over symmetric values: the variable that it assigns, and the names that must be among its keys. */
  readonly loop?: { readonly variable: Name; readonly keys: readonly Name[] } | undefined;
  readonly mayUseEnabled?: boolean;
}

export interface Process {
  readonly name: string;
  readonly parameters: readonly Name[];
  readonly locals: readonly Name[];
  readonly labels: readonly string[];
}

export interface Channel {
  readonly name: Name;
  readonly key: Type | undefined;
  readonly message: Type;
  readonly isAbstractFifo: boolean;
}

/** A definition or macro. `use` prints a call, or the inlined body. */
export interface Definition {
  readonly parameters: readonly Name[];
  readonly result: Type | "statement";
  readonly use: (values: readonly Text[]) => Text;
}

/** A name, a weight and a way to draw. The weight `false` excludes the form. */
export type Form<T> = readonly [name: string, weight: number | false, draw: () => T];

/** The random choices for one spec, and its declarations so far. */
export class Draw {
  readonly below: Random;
  readonly isSymmetric: boolean;
  readonly nodes: number;
  readonly mayFail: boolean;
  readonly abstract: NonNullable<Needs["abstract"]>;
  /** True if the two fields of a record have each other's name in the abstract spec. */
  readonly hasSwappedFields: boolean;
  readonly limit: number;
  readonly variables: Name[] = [];
  readonly processes: Process[] = [];
  readonly channels: Channel[] = [];
  readonly actions: { readonly name: string; readonly parameters: readonly Type[] }[] = [];
  readonly definitions: Definition[] = [];
  readonly #factors = new Map<string, number>();
  #names = 0;
  /** Bounds the size of a spec. */
  callsLeft = 6;

  constructor(
    seed: number,
    readonly needs: Needs,
  ) {
    this.below = seeded(seed);
    this.isSymmetric = needs.isSymmetric ?? this.isOneIn(3);
    this.nodes = this.oneOf([2, 2, 3]);
    this.abstract = needs.abstract ?? (this.isOneIn(5) ? "similar" : "none");
    this.mayFail = !needs.isTotal && this.isOneIn(5);
    this.hasSwappedFields = this.mayDeviate && this.isOneIn(4);
    this.limit = this.below(2);
  }

  get mayDeviate(): boolean {
    return this.abstract === "similar" || this.abstract === "meaning";
  }

  isOneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  oneOf<T>(items: readonly T[]): T {
    return oneOf(this.below, items);
  }

  several<T>(least: number, most: number, draw: (index: number) => T): T[] {
    return Array.from({ length: least + this.below(most - least + 1) }, (_, index) => draw(index));
  }

  /** Each spec favours some forms and neglects others, so that rare forms also occur together (swarm testing). */
  form<T>(...forms: readonly Form<T>[]): T {
    const weights = forms.map(([name, weight]) => (weight || 0) * this.#factorOf(name));
    let left = this.below(weights.reduce((sum, weight) => sum + weight));
    for (const [at, [, , draw]] of forms.entries()) {
      left -= weights[at] ?? 0;
      if (left < 0) return draw();
    }
    throw new Error("no form has a weight");
  }

  #factorOf(name: string): number {
    const factor = this.#factors.get(name) ?? this.oneOf([1, 4, 4, 4, 20]) * (this.needs.weights?.[name] ?? 1);
    this.#factors.set(name, factor);
    return factor;
  }

  /** Draws a part that is sometimes another one in the abstract spec. */
  deviating(draw: () => Text): Text {
    return this.mayDeviate && this.isOneIn(8) ? byRole(draw(), draw()) : draw();
  }

  id(prefix: string): string {
    return `${prefix}${this.#names++}`;
  }

  bound(type: Type): Name {
    const id = this.id("x");
    return { id, type, text: ({ values, suffix }) => values[id] ?? id + suffix };
  }

  /** `path` leads to the value if the concrete spec stores it inside another one. */
  variable(type: Type, path = ""): Name {
    const id = this.id("v");
    return { id, type, text: ({ values, role }) => values[id] ?? (role === "abstract" ? id : id + path) };
  }
}

export function within(scope: Scope, ...names: readonly Name[]): Scope {
  return { ...scope, names: [...scope.names, ...names] };
}
