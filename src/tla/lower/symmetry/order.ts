import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import type { Callee } from "../../../speed/wasm/function-builder.js";
import { type Heap, kindOf } from "../../values/index.js";
import type { Cell, Place } from "../shapes/places.js";
import type { StateAt } from "./cells.js";

/** `isLess()` compares the variables of two states in turn, in the order of values/order.ts. */
export function defineIsLess(
  context: ModuleContext,
  heap: Heap,
  places: readonly Place[],
  one: StateAt,
  other: StateAt,
): Callee {
  const defined = context.function([], ["i32"]);
  const { code } = defined;
  const [left, right] = code.locals("i32", "i32");
  const decideBy = (push: (state: StateAt) => void): void => {
    push(one);
    push(other);
    code.set(right).tee(left).get(right).op("i32.ne");
    code.if("none", () => code.get(left).get(right).op("i32.lt_s", "return"));
  };
  const compareSets = (bits: readonly Cell[]): void => {
    if (bits.length > 0) decideBy((state) => state.pushCount(code, bits));
    for (const bit of bits) decideBy((state) => state.push(code, bit).op("i32.eqz"));
  };
  const compare = ({ shape, tag, length, entries, bits }: Place): void => {
    // Model values and Booleans are less than integers, but have greater tags.
    const early = shape.atoms.filter((atom) => kindOf(heap, atom) !== "string").length;
    if (early > 0)
      decideBy((state) =>
        state
          .push(code, tag, shape.high + 1)
          .i32(early)
          .op("i32.ge_u"),
      );
    for (const cell of [tag, length]) if (cell !== undefined) decideBy((state) => state.push(code, cell));
    compareSets([...bits.values()]);
    compareSets([...entries.values()].flatMap(({ flag }) => flag ?? []));
    for (const { place } of entries.values()) compare(place);
  };
  places.forEach(compare);
  code.i32(0);
  return defined;
}
