import type { Span } from "../../core/base/source.js";
import type { Machine } from "./machine.js";
import { specsWithEvents } from "./orbits.js";

/** Less work on images, in expanded states, takes no noticeable time. */
const MIN_WORK = 20_000;
/** A sample stands for at least this many states. */
const STATES_OF_SAMPLE = 64;
const MAX_QUOTED = 60;

/** Reports the actions and claims whose evaluation in the images of states costs more than half of the search. */
export class ImageCosts {
  /** The states so far. */
  expanded = 0;
  /** True to report each at its first cost. */
  isProfiled = false;
  isSampled = false;
  readonly #machine: Machine;
  /** By name. A kept result repeats an event without its cause. */
  readonly #causes = new Map<string, Span>();
  readonly #reported = new Set<string>();
  #latest: Span | undefined;
  #work = 0;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** @param work in expanded states */
  add(name: string, cause: Span | undefined, work: number): void {
    specsWithEvents.add(this.#machine.spec);
    if (cause !== undefined) this.#causes.set(name, cause);
    this.#latest = cause ?? this.#latest;
    this.#work += work;
    const isCostly = this.#work > Math.max(MIN_WORK / (this.isSampled ? STATES_OF_SAMPLE : 1), this.expanded / 2);
    if (!(isCostly || this.isProfiled) || this.#reported.has(name)) return;
    this.#reported.add(name);
    const { spec, effects } = this.#machine;
    const span = this.#causes.get(name) ?? this.#latest;
    const text = span && spec.source.slice(span).replace(/\s+/g, " ");
    const quoted = text && `\`${text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED).trimEnd()} …` : text}\``;
    const reason = `${quoted ?? "an expression"} may tell symmetric values apart`;
    const message = `${reason}, so \`${name}\` is also evaluated in each permuted state`;
    effects.onSlowdown({ name: `SYMMETRY ${name}`, span: span ?? spec.symmetry?.span, message, mayVary: true });
  }
}
