import { unlessThrown } from "../../../../core/base/unless-thrown.js";
import { EvaluationFault } from "../../../../core/contracts/transition-system.js";
import type { Expr } from "../../../../tla/core.js";
import type { Enumerator } from "../../../../tla/evaluate/walks/enumerators.js";
import type { Heap, Value } from "../../../../tla/values/index.js";
import * as values from "../../../../tla/values/index.js";
import { operand } from "../../../../tla/values/lazy-sets.js";
import * as nodes from "../../../../tla/values/nodes.js";
import { MAX_LISTED } from "../../concrete/large-numbers.js";
import { spend } from "../../work.js";

/** How the evaluator treats large and infinite sets. */
export interface Listing {
  /** The most elements that all loops visit together. */
  readonly visits: number;
  /** If given, a choice from a large set tries only these values. */
  readonly witnesses?: (() => readonly Value[]) | undefined;
  /**
   * The loops that may end without all elements of their set. Any other one then ends in a `limit`. With `all`, no
   * witness lies beyond the cut, as in the translation.
   */
  readonly partial: "all" | "choices" | "none";
}

const NODES_PER_VISIT = 2;

/** Returns undefined after an error of the spec. */
export function attempt<T>(run: () => T): T | undefined {
  return unlessThrown([values.ValueError, EvaluationFault], run);
}

/** Runs the loops of the evaluator with counted work. They list `Nat` and `Int` up to a cut. Membership has none. */
export class Loops implements Enumerator {
  #listing: Listing | undefined;
  #left = 0;

  constructor(
    readonly heap: Heap,
    readonly cut: number,
    readonly choices: ReadonlySet<Expr>,
  ) {}

  begin(listing: Listing): void {
    this.#listing = listing;
    this.renew();
  }

  /** Restores the visits of the listing. */
  renew(): void {
    this.#left = this.#listing?.visits ?? 0;
  }

  each(given: Value, at: Expr, visit: (element: Value) => boolean): boolean {
    const { heap } = this;
    if (this.#listing === undefined) return values.forEach(heap, given, visit);
    const { witnesses, partial } = this.#listing;
    const set = partial === "all" ? this.#finitePart(given) : given;
    const counted = (element: Value): boolean => {
      spend("interpretedNode", NODES_PER_VISIT);
      if (--this.#left < 0) throw new values.ValueError("limit", "the evaluation takes too long");
      return visit(element);
    };
    const [isChoice, isListable] = [this.choices.has(at), values.isEnumerable(heap, set)];
    // The loop that builds a finite filter has the same text as a choice from it, and its result may be kept.
    const mayNarrow = isChoice && witnesses !== undefined && at.kind !== "filter";
    const isWhole = isListable ? !(mayNarrow && this.#isLarge(set)) : at.kind === "choose" || partial === "all";
    if (isWhole) return values.forEach(heap, set, counted);
    const hasEnded = witnesses
      ? witnesses().every((each) => !attempt(() => values.contains(heap, set, each)) || counted(each))
      : values.forEach(heap, this.#finitePart(set), counted);
    if (!hasEnded || partial === "all" || (partial === "choices" && isChoice)) return hasEnded;
    throw new values.ValueError("limit", `the result depends on all elements of ${values.brief(heap, set)}`);
  }

  #isLarge(set: Value): boolean {
    // Counting a union would list its elements.
    const isUnion = (this.heap.header(set) & nodes.TAG) === nodes.UNION;
    if (isUnion && [0, 1].some((at) => this.#isLarge(operand(this.heap, set, at)))) return true;
    return (attempt(() => values.cardinality(this.heap, set)) ?? Number.POSITIVE_INFINITY) > MAX_LISTED;
  }

  #finitePart(set: Value): Value {
    const { heap, cut } = this;
    if (values.isEnumerable(heap, set)) return set;
    const part = (index: number): Value => this.#finitePart(operand(heap, set, index));
    const first = operand(heap, set, 0);
    switch (heap.header(set) & nodes.TAG) {
      case nodes.NATURALS:
        return values.interval(heap, 0, cut);
      case nodes.INTEGERS:
        return values.interval(heap, -cut, cut);
      case nodes.SUBSETS:
        return values.subsets(heap, part(0));
      case nodes.FUNCTIONS:
        return values.functionSet(heap, first, part(1));
      case nodes.PRODUCT: {
        const factors = values.elementsOf(heap, first).map((_, at) => part(1 + at));
        return values.recordSet(heap, first, factors);
      }
      case nodes.UNION:
        return values.union(heap, part(0), part(1));
      case nodes.INTERSECTION:
      case nodes.DIFFERENCE:
      case nodes.FILTERED:
        return values.filtered(heap, part(0), (element) => values.contains(heap, set, element));
      default:
        return set;
    }
  }
}
