import { isExhaustion } from "../../engine/time-slices.js";
import { type EventModule, TooWide } from "./event-code.js";
import { type Coverage, Levels, type Plan } from "./levels.js";

/*
 * Divides the work among searches by events. Three of them run side by side, with 0, 1 and 2 late messages. One that
 * has no further state gives its lane to the next number.
 */

const SHARES = [2, 1, 1];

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
  /** By the number of late messages, what the searches have shown. */
  readonly covered = new Map<number, Coverage>();
  /** True if a search was given up for a lack of stack or memory. */
  isExhausted = false;
  #lanes: Lane[];
  #nextLate = 0;

  /** @param only the one search to run, in place of all others */
  constructor(
    readonly module: EventModule,
    readonly only?: Plan,
  ) {
    const laneOf = (share: number, plan: Plan): Lane => ({ share, work: 0, ...this.#start(plan) });
    this.#lanes = only ? [laneOf(1, only)] : SHARES.map((share) => laneOf(share, this.#nextPlan()));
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
    if (coverage) this.covered.set(plan.late, coverage);
    if (end === undefined) return search;
    const hasAllStates = coverage?.events === Infinity && !coverage.isLateCut;
    if (this.only || hasAllStates || search.failure) this.#lanes = [];
    else if (end === "exhausted" || this.#nextLate > MAX_LATE) this.#lanes.splice(this.#lanes.indexOf(lane), 1);
    else Object.assign(lane, this.#start(this.#nextPlan()));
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

  #nextPlan(): Plan {
    return { late: this.#nextLate++, events: Infinity, deliveries: DELIVERIES };
  }
}
