import { present } from "../../base/present.js";
import { isExhaustion } from "../../engine/time-slices.js";
import { Random } from "../walk/random-walk.js";
import { type EventModule, TooWide } from "./event-code.js";
import { type Coverage, Levels, type Plan } from "./levels.js";

/*
 * Divides the work among searches by events. Three complete ones run side by side, with 0, 1 and 2 late messages. One
 * that has no further state gives its lane to the next number. In the last lane run ever wider beams.
 */

const SHARES = { complete: [2, 1, 1], beams: 4 };

/** The states of the first beam over all its levels, and the factor by which each one has more. */
const BEAM_STATES = { first: 30_000, growth: 1.1 };

/** The beams take these in turn. Copies raise no number, so they fill a level, and few beams have them. */
const BEAMS = [
  { late: 1, events: 9, hasCopies: false },
  { late: 0, events: 16, hasCopies: false },
  { late: 2, events: 10, hasCopies: false },
  { late: 1, events: 16, hasCopies: true },
  { late: 0, events: 24, hasCopies: false },
  { late: 1, events: 20, hasCopies: false },
  { late: 4, events: 14, hasCopies: true },
];

const MAX_LATE = 32;

/** Handlers may answer each other for ever. */
const DELIVERIES = 32;

/** The work of making the memory and the tables of a search. */
const WORK_OF_START = 2000;

interface Lane {
  readonly share: number;
  work: number;
  search: Levels;
  strides: Generator<void>;
}

export class Portfolio {
  work = 0;
  /** By the number of late messages, what the complete searches have shown. */
  readonly covered = new Map<number, Coverage>();
  /** True if a search was given up for a lack of stack or memory. */
  isExhausted = false;
  #lanes: Lane[];
  readonly #random: Random;
  #nextLate = 0;
  #beams = 0;

  /** @param only the one search to run, in place of all others */
  constructor(
    readonly module: EventModule,
    seed: number,
    readonly only?: Plan,
  ) {
    this.#random = new Random(seed);
    const laneOf = (share: number, plan: Plan): Lane => ({ share, work: 0, ...this.#start(plan) });
    this.#lanes = only
      ? [laneOf(1, only)]
      : [
          ...SHARES.complete.map((share) => laneOf(share, this.#nextComplete())),
          laneOf(SHARES.beams, this.#nextBeam()),
        ];
  }

  /** Works for a few milliseconds in the lane that is most behind. Returns its search, or undefined at the end. */
  advance(): Levels | undefined {
    if (this.#lanes.length === 0) return undefined;
    const lane = this.#lanes.reduce((one, other) => (other.work / other.share < one.work / one.share ? other : one));
    const { search } = lane;
    const before = search.work;
    const end = this.#takeStride(lane);
    const work = search.work - before + (end ? WORK_OF_START : 0);
    lane.work += work;
    this.work += work;
    const { plan, coverage } = search;
    if (coverage && !plan.beam) this.covered.set(plan.late, coverage);
    if (end === undefined) return search;
    const hasAllStates = !plan.beam && coverage?.events === Infinity && !coverage.isLateCut;
    if (this.only || hasAllStates || search.failure) this.#lanes = [];
    else if (end === "exhausted" || this.#nextLate > MAX_LATE) this.#lanes.splice(this.#lanes.indexOf(lane), 1);
    else Object.assign(lane, this.#start(plan.beam ? this.#nextBeam() : this.#nextComplete()));
    return search;
  }

  #takeStride({ strides }: Lane): "done" | "exhausted" | undefined {
    try {
      return strides.next().done ? "done" : undefined;
    } catch (error) {
      if (!(error instanceof TooWide || error instanceof WebAssembly.RuntimeError || isExhaustion(error))) throw error;
      this.isExhausted = true;
      return "exhausted";
    }
  }

  #start(plan: Plan): Pick<Lane, "search" | "strides"> {
    const search = new Levels(this.module, plan);
    return { search, strides: search.run() };
  }

  #nextComplete(): Plan {
    return { late: this.#nextLate++, events: Infinity, deliveries: DELIVERIES };
  }

  #nextBeam(): Plan {
    const count = this.#beams++;
    const { late, events, hasCopies } = present(BEAMS[count % BEAMS.length]);
    // Where few late messages allow only finitely many states, the beams get more too.
    let lowest = 0;
    while (this.covered.get(lowest)?.events === Infinity) lowest += 1;
    const width = Math.ceil((BEAM_STATES.first * BEAM_STATES.growth ** count) / events);
    return { late: lowest + late, events, deliveries: DELIVERIES, beam: { width, hasCopies, random: this.#random } };
  }
}
