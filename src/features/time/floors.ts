import type { Span } from "../../core/base/source.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import type { Spans } from "../../core/language/lower/time/instants.js";
import type { Turns } from "../../core/language/model.js";
import { MAX_STORED_INT } from "../../core/model/values/domain.js";
import type { Instant } from "./shapes.js";

/* Collects what comparisons and stores require of the places, and finds the highest floors that satisfy it. */

interface Store {
  readonly value: Instant;
  readonly place: string;
  readonly span: Span;
}

export class Floors {
  readonly turns: Turns = { ages: new Map(), varying: new Set() };
  readonly #floors = new Map<string, number>();
  readonly #stores: Store[] = [];

  /** @param fixed the spans of the places whose floors cannot be lowered */
  constructor(readonly fixed: Spans = new Map()) {}

  /** Makes a value true wherever it is above `least`. Returns true if that has lowered a floor. */
  keepAbove(least: number, { blurs }: Instant, at: { readonly span: Span }): boolean {
    const lower = Object.entries(blurs).filter(([place, offset]) => least - offset < this.#floorOf(place));
    for (const [place, offset] of lower) {
      if (least - offset < -MAX_STORED_INT) throw new Refusal("unboundedDuration", at);
      if (this.fixed.has(place)) throw new Refusal("beyondFloor", at);
      this.#floors.set(place, least - offset);
    }
    return lower.length > 0;
  }

  /** Notes that a comparison changes when the value falls to `least`. */
  addTurn(least: number, { blurs }: Instant): void {
    for (const [place, offset] of Object.entries(blurs))
      this.turns.ages.getOrInsertComputed(place, () => new Set()).add(least - offset);
  }

  addStore(store: Store): void {
    this.#stores.push(store);
  }

  /** Both loops are those of Bellman and Ford: a change after one round for each place shows a cycle. */
  solve(): Spans {
    const places = new Set(this.#stores.map(({ place }) => place));
    for (let round = 0; ; round++) {
      const lowering = this.#stores.filter((each) => this.keepAbove(this.#floorOf(each.place), each.value, each));
      if (lowering.length === 0) break;
      const moving = lowering.find(({ value }) => Object.values(value.blurs).some((offset) => offset > 0));
      if (round > places.size && moving) throw new Refusal("fallsBehind", moving);
    }
    const tops = new Map<string, number>();
    for (let round = 0, isRising = true; isRising; round++) {
      isRising = false;
      for (const { value, place } of this.#stores) {
        const top = Math.max(...Object.entries(value.sources).map(([from, by]) => (tops.get(from) ?? 0) + by));
        if (top <= (tops.get(place) ?? 0)) continue;
        tops.set(place, round > places.size || top > MAX_STORED_INT ? Infinity : top);
        isRising = true;
      }
    }
    const found = [...places, ...this.#floors.keys()].map(
      (place) => [place, { low: this.#floorOf(place), high: tops.get(place) ?? 0 }] as const,
    );
    return new Map([...found, ...this.fixed]);
  }

  #floorOf(place: string): number {
    return this.#floors.get(place) ?? this.fixed.get(place)?.low ?? 0;
  }
}
