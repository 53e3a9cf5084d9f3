import { expect, test } from "vitest";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { Observed } from "../../../src/tla/lower/shapes/observed.js";
import { type Cell, decode, encode, placeOf } from "../../../src/tla/lower/shapes/places.js";
import { pooled, withMargins } from "../../../src/tla/lower/shapes/widen.js";
import { show, type Value, valuesOf } from "../../../src/tla/values/index.js";
import { modelOf } from "../packed/modules.js";

test.each([
  ['0, 3, "a", TRUE', '-1, 100, "b", FALSE, {}, <<>>'],
  ["<<>>, <<1>>, <<0, 1>>", "<<0, 0, 0>>, 2 :> 1, <<7>>"],
  ["<<0, 1>>, <<1, 0>>", "<<>>, <<1>>"],
  ["<<>>, 2 :> 0, <<0>>, [a |-> {}]", "[b |-> {}], [a |-> {1}], {}"],
  ["[a |-> 0], [a |-> 1, b |-> <<>>], {}, {{1}, {}}, 0", "[b |-> <<>>], {{2}}, <<>>"],
])("the shape of %s encodes them, and none of %s", (inside, outside) => {
  const body = `VARIABLES x, y Init == x = <<${inside}>> /\\ y = <<${outside}>> Next == UNCHANGED <<x, y>>`;
  const { machine } = modelOf(body, "") as TlaModel;
  const { heap } = machine;
  const lists: (readonly Value[])[] = [];
  machine.initial({
    state: () => lists.push(...Array.from(machine.now, (x) => valuesOf(heap, x))) > 0,
    fault: () => false,
  });
  const [members = [], others = []] = lists;
  const observed = new Observed({ heap, parts: 0, changes: 0 });
  for (const value of members) observed.add(value);
  const cells: Cell[] = [];
  const place = placeOf(withMargins(heap, pooled(heap, observed.shape()), 0), cells);
  const decoded = (value: Value): string | undefined => {
    const state = cells.map(({ low }) => low);
    const fits = encode(heap, place, value, ({ slot }, number) => slot < 0 || state.splice(slot, 1, number));
    return fits ? show(heap, decode(heap, place, state)) : undefined;
  };
  expect(members.length).toBeGreaterThan(1);
  expect(members.map(decoded)).toEqual(members.map((value) => show(heap, value)));
  expect(others.map(decoded)).toEqual(others.map(() => undefined));
});
