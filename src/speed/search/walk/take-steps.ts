import { present } from "../../../core/base/present.js";
import type { Policy } from "./policies.js";

/** The current state of a walk. */
export interface Cursor {
  /** Returns the number of branches to choose from, or 0 to end the walk. */
  expand(): number;
  move(branch: number): void;
}

/** The loop of all walks. Returns the number of steps, which is less than `length` if the walk has ended. */
export function takeSteps<C extends Cursor>(cursor: C, policy: Policy<C>, length: number): number {
  let taken = 0;
  for (; taken < length; taken++) {
    const count = cursor.expand();
    if (count === 0) break;
    cursor.move(policy(count, cursor));
  }
  return taken;
}

/** An array, or a list that computes only the chosen successor. */
export type Successors<S> = Pick<readonly S[], "length" | "at">;

/** Yields the states after `start`, up to one without successors. A state is expanded after it has been yielded. */
export function* walkFrom<S, Start = S>(
  start: Start,
  successorsOf: (state: S | Start) => Successors<S>,
  policy: Policy,
  length: number,
): Generator<S> {
  let state: S | undefined;
  let successors: Successors<S> = [];
  const cursor: Cursor = {
    expand() {
      successors = successorsOf(state ?? start);
      return successors.length;
    },
    move(branch) {
      state = successors.at(branch);
    },
  };
  for (let left = length; left > 0 && takeSteps(cursor, policy, 1) > 0; left--) yield present(state);
}
