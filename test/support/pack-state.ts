import { present } from "../../src/core/base/present.js";
import type { Value } from "../../src/core/model/values/value.js";
import type { Nodes } from "../../src/speed/abi/stored-layout.js";
import { isScratch, type Layout, packChunks } from "../../src/speed/compiler/layout/state-layout.js";
import { imageOf, wordsOfImage } from "../../src/speed/compiler/layout/value-encoding.js";

/** Packs the values of `Model.variables`. Without `nodes`, returns the words of the whole state. */
export function pack(values: readonly Value[], layout: Layout, nodes?: Nodes): Uint32Array {
  let image = 0n;
  layout.slots.forEach(({ type, bit }, slot) => {
    if (isScratch({ type, bit }, layout)) return;
    image |= imageOf(present(values[slot]), type, nodes) << BigInt(bit);
  });
  const whole = wordsOfImage(image, layout.words);
  return nodes === undefined ? whole : packChunks(whole, layout, nodes, new Uint32Array(layout.packed));
}
