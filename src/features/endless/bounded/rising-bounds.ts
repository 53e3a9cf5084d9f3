import { type Axis, type Bounds, boundOf, withBound } from "../../../core/base/bounds.js";
import { present } from "../../../core/base/present.js";
import { isLeftOut } from "../../../core/base/shortcuts.js";
import type { RisingBounds, Scout } from "../../../core/contracts/language.js";

/*
 * Chooses the next rung (docs/internals/ladder.md). A *growth* is the natural logarithm of a factor of states. A rise
 * is *charged* its growth, and its growth for each unit becomes the *price*. The bound with the least charges plus
 * weighted price rises. In bench/models/endless/late_ack.steps, a broadcast first takes `messages` to 3, for 2 × 0.2:
 *
 *   messages  wts  states   cost of messages   of wts            of rid, which no claim reads
 *   3         1     1,396   0.4                0                 4 × 1
 *   3         2     2,976   0.4                0.76 + 4 × 0.76   4 × 1
 *   4         2    44,772   0.6 + 2.48         0.76 + 4 × 0.76   4 × 1
 *
 * The last rise was free, so it is charged the least, and its price counts only up to log 12. So `messages` rises
 * again, and that rung has the bug. With a weight of 0 in place of 4, the rungs before the bug have 4,000,000 states
 * in place of 49,000. With a `MAX_SPEEDUP` of 1, slots.steps needs 28 rungs to reach 3,000 states in place of 7.
 */

/** The sizes of smaller rungs say nothing about the next one, until a bound has room for a broadcast. */
const MIN_STATES = 60;
const MAX_BROADCAST = 8;
/** Searching this many states costs about as much as compiling a rung. */
const CHEAP_STATES = 20_000;
/** The growth at which a rise aims. It is larger below `CHEAP_STATES`. */
const AIM = { least: Math.log(4), most: Math.log(8) };
/** What a rise is charged: enough for all bounds to get their turns, and so little that none waits for long. */
const CHARGE = { least: 0.2, most: Math.log(12) };
/** What the price of the next rise counts, beside the charges. Most bugs need late messages, but few rounds. */
const WEIGHT_OF_PRICE = { messages: 1, others: 4 };
/** The price of a counter that has not risen yet, and that no claim reads. */
const PRICE_OF_UNREAD = 1;
/** A bound that has cut this many rungs in a row rises next, whatever its price. Tiny rungs do not count. */
const MAX_WAIT = 4;
/** A blocking bound rises out of turn until those rises have had this growth in all, and at most so many times. */
const OUT_OF_TURN = { growth: Math.log(30), rises: 4 };
/** The most by which a stride is multiplied. */
const MAX_SPEEDUP = 4;
/** Scouts begin after this many states in all rungs, and get this share of them. */
const SCOUTS = { after: 50_000, share: 1 / 4, bound: 1000 };

const WITHOUT_NUMBERS = ["messages", "lists"] as const;

interface History {
  charged: number;
  /** Of the last rise: its size, and its growth for each unit. */
  stride: number;
  price?: number;
  /** The rungs that it has cut since. */
  waited: number;
  /** The part of `OUT_OF_TURN` that it has used. */
  used: number;
}

export class Rising implements RisingBounds {
  readonly #histories = new Map<Axis, History>();
  #last: { readonly axis: Axis; readonly states: number; readonly isUrgent: boolean } | undefined;
  /** The first rung that is not tiny. */
  #base: Bounds | undefined;
  #states = 0;
  /** The counters in the order of their scouts. */
  readonly #scouted: Axis[] = [];
  scout: Scout | undefined;

  /** @param unread the counters that no claim reads */
  constructor(
    public bounds: Bounds,
    readonly unread: readonly Axis[],
  ) {}

  raise(cutting: readonly Axis[], states: number, covered: Bounds | undefined, blocking: readonly Axis[] = []): void {
    const { bounds } = this;
    if (this.#last !== undefined) this.#learn(this.#last.axis, this.#last.states, states, this.#last.isUrgent);
    const exits = covered && isWithin(bounds, covered) ? cutting.filter((each) => isExit(each, covered)) : [];
    if (states > MIN_STATES) for (const each of cutting) this.#historyOf(each).waited += 1;
    const overdue = cutting.filter((each) => this.#historyOf(each).waited >= MAX_WAIT);
    const urgent = cutting.filter((each) => blocking.includes(each) && this.#historyOf(each).used < 1);
    const candidates = [exits, urgent, overdue].find((axes) => axes.length > 0) ?? cutting;
    const axis = least(candidates, (each) => this.#costOf(each));
    const bound = present(boundOf(bounds, axis));
    const toExit = covered && exits.length > 0 ? present(boundOf(covered, axis)) + 1 - bound : 1;
    const isUrgent = urgent.includes(axis);
    const stride = Math.max(toExit, isUrgent ? 1 : this.#strideOf(axis, bound, states));
    Object.assign(this.#historyOf(axis), { stride, waited: 0 });
    this.#last = { axis, states, isUrgent };
    this.bounds = withBound(bounds, axis, bound + stride);

    this.#states += states;
    if (states > MIN_STATES) this.#base ??= bounds;
    const isScoutDue = this.#states >= SCOUTS.after && cutting.length > 1 && covered === undefined;
    this.scout = isScoutDue && !isLeftOut("scouts") ? this.#nextScout(cutting) : undefined;
  }

  /** Frees one counter of the first useful rung. The counters take turns, first those that a claim reads. */
  #nextScout(cutting: readonly Axis[]): Scout | undefined {
    const counters = cutting.filter((each) => each.startsWith("numbers."));
    if (counters.length === 0 || this.#base === undefined) return undefined;
    const axis = least(counters, (each) => 2 * this.#scouted.lastIndexOf(each) + Number(this.unread.includes(each)));
    this.#scouted.push(axis);
    const bounds = withBound(this.#base, axis, present(boundOf(this.bounds, axis)) + SCOUTS.bound);
    return { bounds, maxStates: Math.ceil(SCOUTS.share * this.#states) };
  }

  #historyOf(axis: Axis): History {
    return this.#histories.getOrInsert(axis, { charged: 0, stride: 1, waited: 0, used: 0 });
  }

  #learn(axis: Axis, before: number, states: number, isUrgent: boolean): void {
    const history = this.#historyOf(axis);
    const growth = Math.log(Math.max(1, states / Math.max(1, before)));
    if (isUrgent) history.used += Math.max(growth / OUT_OF_TURN.growth, 1 / OUT_OF_TURN.rises);
    // The first room for a late message multiplies the states, which says little about later rises.
    const isFree = axis === "messages" && history.price === undefined;
    history.charged += clamp(isFree ? 0 : growth, CHARGE);
    const isTelling = axis !== "messages" || before > MIN_STATES || present(this.bounds.messages) > MAX_BROADCAST;
    if (isTelling) history.price = growth / history.stride;
  }

  #costOf(axis: Axis): number {
    const { charged, price = this.unread.includes(axis) ? PRICE_OF_UNREAD : 0 } = this.#historyOf(axis);
    return charged + Math.min(price, CHARGE.most) * WEIGHT_OF_PRICE[axis === "messages" ? axis : "others"];
  }

  #strideOf(axis: Axis, bound: number, states: number): number {
    const { price, stride } = this.#historyOf(axis);
    if (price === undefined) return 1;
    // After some rises without growth, the next broadcast fits.
    const most = axis === "messages" ? Math.max(2, bound / 3) : MAX_SPEEDUP * stride;
    return Math.floor(Math.min(most, clamp(Math.log(CHEAP_STATES / states), AIM) / price));
  }
}

function isWithin(bounds: Bounds, covered: Bounds): boolean {
  return WITHOUT_NUMBERS.every((each) => (bounds[each] ?? 0) <= (covered[each] ?? Infinity));
}

/** True if this bound can rise beyond the covered ones. */
function isExit(axis: Axis, covered: Bounds): boolean {
  return boundOf(covered, axis) !== undefined;
}

function least(axes: readonly Axis[], costOf: (axis: Axis) => number): Axis {
  return axes.reduce((one, other) => (costOf(other) < costOf(one) ? other : one));
}

function clamp(value: number, range: { readonly least: number; readonly most: number }): number {
  return Math.min(range.most, Math.max(range.least, value));
}
