import type { Listeners } from "../check/options/session.js";
import { type Untraced, watchFailures } from "../check/outcome/untraced.js";
import type { Engine } from "../engine/engine.js";
import { isExhaustion } from "../engine/time-slices.js";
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
