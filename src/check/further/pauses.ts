import type { CheckResult } from "../../engine/result.js";
import type { InternalOptions, Pause, PausedSearch } from "../options.js";

/** The result of a pause. The layers between the search and `check` pass it on as it is. */
export interface Replacement extends CheckResult {
  readonly isFromPause: true;
}

export function withPause(options: InternalOptions, pause: Pause | undefined): InternalOptions {
  return pause === undefined ? options : { ...options, pauses: [...(options.pauses ?? []), pause] };
}

/** Runs the pauses until one of them returns a result. */
export async function runPauses(
  { pauses = [] }: InternalOptions,
  search: PausedSearch,
): Promise<Replacement | undefined> {
  for (const pause of pauses) {
    const result = await pause(search);
    if (result !== undefined) return { ...result, isFromPause: true };
  }
  return undefined;
}

export function isReplacement(result: object): result is Replacement {
  return "isFromPause" in result;
}

export function withoutMark({ isFromPause, ...result }: Replacement): CheckResult {
  return result;
}
