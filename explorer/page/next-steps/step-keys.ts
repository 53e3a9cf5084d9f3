import type { View } from "../../worker/describe-state.js";
import { byProcess } from "./by-process.js";

/**
 * Returns the number of each next step, which is also its key. The first step of the nth process has the number n in
 * every state. Further branches and the steps of actions get the numbers after the last process.
 */
export function stepNumbers({ steps, processes }: Pick<View, "steps" | "processes">): readonly number[] {
  const unused = new Map(processes.map((name, at) => [name, at + 1]));
  let last = processes.length;
  return steps.map(byProcess).map(({ actor }) => {
    const own = unused.get(actor);
    unused.delete(actor);
    return own ?? ++last;
  });
}
