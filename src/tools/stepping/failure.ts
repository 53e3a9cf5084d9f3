import type { TitledTrace } from "../../check/report/titled-traces.js";
import type { Span } from "../../core/base/source.js";

/** What goes wrong at the end of a trace. */
export interface Failure extends Pick<TitledTrace, "violated" | "why" | "history" | "error" | "failing"> {
  /** What has the error, if it is no step: `invariant Safe`. */
  readonly errorIn?: string | undefined;
  /** The place of the error. */
  readonly span?: Span | undefined;
}

export function formatFailure({ violated, error }: Failure): string | undefined {
  return error ?? (violated === undefined || violated === "deadlock" ? violated : `${violated} is violated`);
}
