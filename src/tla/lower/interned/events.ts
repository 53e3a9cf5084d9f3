import type { Local } from "../../../speed/wasm/function-builder.js";
import { remembered } from "./runtime/caches.js";
import { halt } from "./runtime/nodes.js";
import {
  all,
  allNamed,
  any,
  choice,
  differs,
  inTurn,
  load,
  named,
  not,
  plus,
  register,
  routine,
  some,
  store,
  type Word,
  when,
} from "./runtime/words.js";
import { groupSize, image } from "./symmetry.js";

/*
 * Verifies a `SYMMETRY`, like engine/checked-machine.ts. An *event* is the use of a permuted value by its name, or of
 * the order of such values. The code counts at least those of the evaluator that can change a result.
 *
 * Most events do no harm: `Len(log[CHOOSE n \in Node : IsLongest(n)])` is the same for each choice. So a procedure that
 * had one runs again on each image of its inputs. If it always returns the image of its result, its events are taken
 * back, and the result is kept. Otherwise they pass to its caller, and at last to a claim or to step-images.ts.
 */

export const events = register();
/** Not 0 while the code runs on an image. Its events then need no verification of their own. */
export const isInImage = register();

export const countEvent = events.set(plus(events.value, 1));

/** The binary logarithm of the kept results for images. Many permutations often give the same one. */
const IMAGE_BITS = 8;

/** A variable of the next state may have no value yet. */
const imageIfAny = routine((value: Local, permutation: Local) => choice(value, image(value, permutation), 0));

/**
 * Evaluates `run(operands)`, and takes its events back if they are harmless.
 *
 * @param addresses those of all values that it reads besides the operands
 * @param run is written twice
 */
export function withoutHarmlessEvents(
  addresses: readonly number[],
  operands: readonly Local[],
  run: (operands: readonly Word[]) => Word,
): Word {
  const inputs = addresses.map((address) => load(address));
  const storeAll = (values: readonly Word[]): Word =>
    inTurn(...values.map((value, at) => store(addresses[at] ?? 0, value)));
  const takeBack = (before: Local, result: Local): Word =>
    allNamed(inputs, (...originals) => {
      const differsUnder = (permutation: Local): Word => {
        const imagesOf = (values: readonly Local[]) => values.map((value) => imageIfAny(value, permutation));
        const found = allNamed(imagesOf(operands), (...given) =>
          remembered([...given, ...inputs], IMAGE_BITS, run(given)),
        );
        return inTurn(
          storeAll(imagesOf(originals)),
          any([differs(found, imageIfAny(result, permutation)), halt.value]),
        );
      };
      const verify = when(not(some(1, groupSize, differsUnder)), events.set(before));
      return inTurn(isInImage.set(1), verify, storeAll(originals), isInImage.set(0));
    });
  return named(events.value, (before) =>
    named(run(operands), (result) => {
      const isDue = all([differs(events.value, before), not(halt.value), not(isInImage.value)]);
      return inTurn(when(isDue, takeBack(before, result)), result);
    }),
  );
}
