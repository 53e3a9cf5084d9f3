import type { Engine } from "../../core/contracts/engine.js";
import { isExhaustion } from "../../core/contracts/time-slices.js";
import { type Untraced, watchFailures } from "../../core/verdict/untraced.js";
import type { Listeners } from "../options/session.js";
import type { Find } from "./finds.js";

/** Describes a failing run in terms of the given model. If memory or the stack runs out, only its trace is lost. */
export async function keepFailures<S>(
  { engine, restate }: { readonly engine: Engine<S>; restate(found: Untraced): Find },
  { onDecided }: Listeners,
  describe: () => Promise<Untraced>,
): Promise<Find> {
  let untraced: Find | undefined;
  watchFailures(engine, (found) => {
    untraced = restate(found);
    onDecided?.(untraced);
  });
  try {
    return restate(await describe());
  } catch (error) {
    if (untraced === undefined || !isExhaustion(error)) throw error;
    return untraced;
  }
}
