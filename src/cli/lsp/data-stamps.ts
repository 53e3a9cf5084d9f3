import { statSync } from "node:fs";
import { attempt } from "../../node/attempt.js";

/**
 * Returns a test of whether a data file has changed since a check began. Logs are too large to compare for each lens.
 *
 * @param began as from `Date.now()`
 */
export function followData(paths: readonly string[], began: number): () => boolean {
  const stamps = paths.map(stampOf);
  const hasChangedMeanwhile = stamps.some((stamp) => Math.floor(stamp) > began);
  return () => hasChangedMeanwhile || paths.some((path, at) => stampOf(path) !== stamps[at]);
}

function stampOf(path: string): number {
  return attempt(() => statSync(path).ctimeMs) ?? 0;
}
