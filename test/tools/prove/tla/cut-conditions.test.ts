import { expect, it } from "vitest";
import type { Bound } from "../../../../src/core/contracts/types.js";
import type { Model } from "../../../../src/core/language/model.js";
import { cutConditions } from "../../../../src/tools/prove/tla/cut-conditions.js";

it.each<[string, Bound, Bound, boolean[]]>([
  ["N <= Cut", "N", "Cut", [true]],
  ["3 <= Cut - N", 3, { operator: "-", left: "Cut", right: "N" }, [true]],
  ["Cut <= N", "Cut", "N", [false]],
  ["0 <= N - Cut", 0, { operator: "-", left: "N", right: "Cut" }, [false]],
  ["1 <= Cut mod 2", 1, { operator: "mod", left: "Cut", right: 2 }, [false]],
  ["Top <= Cut", "Top", "Cut", [false]],
  ["2 <= N", 2, "N", []],
])("tells whether `%s` allows all large cuts", (text, low, high, expected) => {
  const model = { proof: { conditions: [{ low, high }] } } as unknown as Model;
  const found = cutConditions({ name: "N", from: 1, conditions: [text] }, model, ["Cut", "Top"]);
  expect(found.map(({ allowsAllLarge }) => allowsAllLarge)).toEqual(expected);
});
