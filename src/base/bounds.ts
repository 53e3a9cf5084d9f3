/** What a search within bounds limits: all waiting messages together, each number without a bound, and each list. */
export const DIMENSIONS = ["messages", "numbers", "lists"] as const;

export type Dimension = (typeof DIMENSIONS)[number];

/** The greatest value in each dimension. One that is missing has no bound. */
export interface Bounds {
  readonly messages?: number | undefined;
  readonly numbers?: number | undefined;
  readonly lists?: number | undefined;
}

/** Returns the value of `--bounded`: `messages=3,numbers=2`. */
export function formatBounds(bounds: Bounds): string {
  return DIMENSIONS.flatMap((name) => (bounds[name] === undefined ? [] : `${name}=${bounds[name]}`)).join(",");
}
