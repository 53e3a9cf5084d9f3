import { present } from "../../core/base/present.js";
import { Unsupported } from "../../core/contracts/language/unsupported.js";
import type { StateStorage } from "../../speed/abi/abi.js";
import type { Nodes } from "../../speed/abi/stored-layout.js";
import type { ModuleContext } from "../../speed/compiler/context/module-context.js";
import { storageOf, unpack } from "../../speed/compiler/layout/decode-states.js";
import { pushPacked } from "../../speed/compiler/steps/pack-states.js";
import type { Callee } from "../../speed/wasm/function-builder.js";
import { toDatum, type Value } from "../values/index.js";
import type { TypedSpec } from "./code.js";
import { type Cell, decode, encode, type Place } from "./shapes/places.js";

/* The table from which lowered code reads the initial states that the evaluator has listed. */

type Placed = TypedSpec & { readonly cells: readonly Cell[]; readonly places: readonly Place[] };

const MAX_IMAGES = 1 << 12;

/** Returns the words of unpacked states in a row. `values` has their variables in a row. */
export function encodeStates({ machine, places, layout }: Placed, values: Int32Array): Uint32Array {
  const { words } = layout;
  const table = new Uint32Array((values.length / places.length) * words);
  const bits = layout.slots.map(({ bit }) => bit);
  const fresh = new Uint32Array(words);
  const put = ({ slot, low }: Cell, number: number): void => {
    if (slot < 0) return;
    const bit = bits[slot] as number;
    fresh[bit >> 5] = (fresh[bit >> 5] as number) | ((number - low) << (bit & 31));
  };
  for (const [variable, place] of places.entries()) {
    const images = new Map<Value, Uint32Array>();
    for (let from = variable, to = 0; from < values.length; from += places.length, to += words) {
      const value = values[from] as Value;
      let image = images.get(value);
      if (image === undefined) {
        for (let word = 0; word < words; word++) fresh[word] = 0;
        if (!encode(machine.heap, place, value, put))
          throw new Unsupported("an initial state outside the saved shapes", undefined);
        if (images.size < MAX_IMAGES) images.set(value, fresh.slice());
        image = fresh;
      }
      for (let word = 0; word < words; word++)
        table[to + word] = (table[to + word] as number) | (image[word] as number);
    }
  }
  return table;
}

/** It mirrors `encodeStates`. The general decoder would take 6 % of the time of Viaduck, for the guard. */
export function storageOfValues({ machine: { heap }, cells, places, program, layout }: Placed): StateStorage {
  const storage = storageOf(program, layout);
  const idReader = (nodes: Nodes) => (state: Uint32Array) => {
    const words = unpack(state, storage.layout, nodes);
    const numbers = cells.map(({ slot, low, high }) => {
      const { bit } = present(layout.slots[slot]);
      const mask = -1 >>> Math.clz32(high - low);
      return low + ((present(words[bit >> 5]) >>> (bit & 31)) & mask);
    });
    return Int32Array.from(places, (place) => decode(heap, place, numbers));
  };
  return {
    ...storage,
    idReader,
    values: (state, nodes) => Array.from(idReader(nodes)(state), (id) => toDatum(heap, id)),
  };
}

/**
 * `initial()` emits the states of a table.
 *
 * @param prepare turns a row in the first frame into a state
 */
export function writeInitial(
  table: Uint32Array,
  context: ModuleContext,
  representative: Callee | undefined,
  prepare?: Callee,
): Callee {
  const { words } = context.layout;
  const { defined, code, f } = context.beginFunction([], []);
  f.frame = f.frames.at(0);
  const [start, row] = [context.storeWords(table), code.local("i32")];
  f.forEachIndex(table.length / words, (at) => {
    code
      .get(at)
      .elementAddress(4 * words, start)
      .set(row);
    f.copyState(row, f.frame);
    if (prepare !== undefined) code.call(prepare);
    if (representative !== undefined) code.i32(f.frame).call(representative);
    pushPacked(f, true);
    code.i32(-1).call(context.host.emit);
    code.if("none", () => code.op("return"));
  });
  return defined;
}
