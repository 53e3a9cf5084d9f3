/** What a search within bounds limits: all waiting messages together, each number without a bound, and each list. */
export const DIMENSIONS = ["messages", "numbers", "lists"] as const;

export type Dimension = (typeof DIMENSIONS)[number];

/** The greatest value in each dimension. One that is missing has no bound. */
export interface Bounds {
  readonly messages?: number | undefined;
  readonly numbers?: number | undefined;
  readonly lists?: number | undefined;
  /** Replaces `numbers` for the named variable, and for those that share its numbers. In a rung, it is greater. */
  readonly counters?: { readonly [variable: string]: number } | undefined;
  /** The most events of a run: steps that take no message out of a channel. It mixes only with the next two. */
  readonly events?: number | undefined;
  /** The most messages in flight at an event. */
  readonly late?: number | undefined;
  /** The most steps in a row that are no events. */
  readonly deliveries?: number | undefined;
}

/** The bounds of a search by events. */
export const EVENT_BOUNDS = ["events", "late", "deliveries"] as const;

export type EventBound = (typeof EVENT_BOUNDS)[number];

export function isByEvents(bounds: Bounds): boolean {
  return EVENT_BOUNDS.some((name) => bounds[name] !== undefined);
}

/** Returns why no search has these bounds, or undefined. */
export function explainInvalidBounds(
  bounds: Bounds,
  { hasChannels, isTimed }: { readonly hasChannels: boolean; readonly isTimed: boolean },
): string | undefined {
  const name = EVENT_BOUNDS.find((each) => bounds[each] !== undefined);
  const [other] = listAxes(bounds);
  if (name === undefined) return undefined;
  if (other !== undefined) return `one search cannot bound both \`${name}\` and \`${other}\``;
  if (isTimed) return `\`${name}\` is a bound of the search by events, which would miss the timeouts of a timed spec`;
  return hasChannels ? undefined : `\`${name}\` is a bound for specs with channels, and this spec has none`;
}

/** Stands among the constraints of a claim that holds within the line `bounded`. No spec can declare this name. */
export const MODEL_BOUNDS = "the bounds of the model";

export const INVALID_BOUNDS = "E0655";

export const KINDS_OF_BOUNDS = "bound `messages`, `numbers` and `lists`, or else `events`, `late` and `deliveries`";

/** One bound, by its name in `--bounded`. */
export type Axis = Dimension | `numbers.${string}`;

function counterOf(axis: string): string {
  return axis.slice("numbers.".length);
}

function isDimension(axis: Axis): axis is Dimension {
  return DIMENSIONS.some((each) => each === axis);
}

export function boundOf(bounds: Bounds, axis: Axis): number | undefined {
  if (isDimension(axis)) return bounds[axis];
  const { counters = {}, numbers } = bounds;
  return Object.hasOwn(counters, counterOf(axis)) ? counters[counterOf(axis)] : numbers;
}

export function withBound(bounds: Bounds, axis: Axis | EventBound, most: number): Bounds {
  if (!axis.startsWith("numbers.")) return { ...bounds, [axis]: most };
  return { ...bounds, counters: { ...bounds.counters, [counterOf(axis)]: most } };
}

/** A later value of a name replaces an earlier one. */
export function boundsFrom(written: readonly (readonly [Axis | EventBound, number])[]): Bounds {
  return written.reduce<Bounds>((bounds, [name, most]) => withBound(bounds, name, most), {});
}

/** Returns the bounds that are written. */
export function listAxes(bounds: Bounds): readonly Axis[] {
  const counters = Object.keys(bounds.counters ?? {}).map((name): Axis => `numbers.${name}`);
  return [...DIMENSIONS.filter((name) => bounds[name] !== undefined), ...counters];
}

/** True if each run within the inner bounds is within the outer ones. */
export function includesBounds(outer: Bounds, inner: Bounds): boolean {
  const isAtLeast = (one = Infinity, other = Infinity): boolean => one >= other;
  const axes = [...listAxes(outer), ...listAxes(inner)];
  return (
    EVENT_BOUNDS.every((name) => isAtLeast(outer[name], inner[name])) &&
    axes.every((axis) => isAtLeast(boundOf(outer, axis), boundOf(inner, axis)))
  );
}

/** Returns the value of `--bounded`: `messages=3,numbers=2,numbers.term=4`. */
export function formatBounds(bounds: Bounds): string {
  const byEvents = EVENT_BOUNDS.filter((name) => bounds[name] !== undefined).map((name) => `${name}=${bounds[name]}`);
  return [...listAxes(bounds).map((axis) => `${axis}=${boundOf(bounds, axis)}`), ...byEvents].join(",");
}

/** Returns the line of a model: `bounded messages 3, numbers 2, numbers.term 4`. */
export function formatBoundedLine(bounds: Bounds): string {
  return `bounded ${formatBounds(bounds).replaceAll("=", " ").replaceAll(",", ", ")}`;
}

/**
 * Returns the least number above `tooLow` that is enough, by bisection. Each greater one has to be enough too. It tests
 * neither end.
 */
export function leastEnough(tooLow: number, enough: number, isEnough: (bound: number) => boolean): number {
  let [low, high] = [tooLow, enough];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (isEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}

export function hasNumbers({ numbers, counters }: Bounds): boolean {
  return (numbers ?? counters) !== undefined;
}
