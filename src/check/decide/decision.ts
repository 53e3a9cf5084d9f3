import type { Status } from "../../core/contracts/result.js";

declare const brand: unique symbol;

/** What has come through `decide`. Each headline, and the exit status 0 of a verdict, needs this type. */
export type Decided<R> = R & { readonly [brand]: true };

export interface Verdict {
  readonly status: Status;
}

/** A verdict, with the worst result and the compilation that its spans and traces belong to. */
export type Decision<C, R> = Decided<Verdict & { readonly result: Decided<R>; readonly compilation: C }>;

const WORST_LAST: readonly Status[] = ["holds", "incomplete", "fails"];

export function isWorse(one: Status, other: Status): boolean {
  return WORST_LAST.indexOf(one) > WORST_LAST.indexOf(other);
}
