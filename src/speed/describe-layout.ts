import { programOf } from "../core/interpreter/semantics/program.js";
import { type Model, typeName } from "../core/model/ir.js";
import { magnitudeOf } from "../core/model/values/domain.js";
import { isScratch, layoutOf } from "./compiler/layout/state-layout.js";
import { hasInterned, widthOf } from "./compiler/layout/value-encoding.js";
import type { StateLayout } from "./state-layout.js";

/**
 * Returns the layout of a model's states.
 *
 * @throws Unsupported if the compiled engine does not support the type of a variable
 */
export function stateLayout(model: Model): StateLayout {
  const layout = layoutOf(programOf(model));
  const { words, packed } = layout;
  const slots = layout.slots.filter((slot) => !isScratch(slot, layout));
  const variables = slots.map(({ type, bit }, index) => ({
    name: model.variables[index]?.name ?? "",
    type: typeName(type),
    bits: widthOf(type),
    interned: hasInterned(type),
    word: Math.floor(bit / 32),
    bit: bit % 32,
  }));
  const magnitude = magnitudeOf({ kind: "tuple", items: slots.map(({ type }) => type) });
  return { spec: model.name, model: model.chosen?.name || undefined, words, packed, variables, magnitude };
}
