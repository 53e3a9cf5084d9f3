import { expect, it } from "vitest";
import { adviseOnUnchecked } from "../../../src/check/report/advice/command.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../support/spec.js";

it("offers no command for a claim that the model refuses", async () => {
  const model = modelOf(`spec S  var x: 0..2 = 0  process P(i in 1..2) { a: x := x + 0 }
    invariant Low: x <= 2
    invariant High: x >= 0
    invariant Can: enabled P(1) or true
    model m { memory sequential  holds Low }`);
  expect(adviseOnUnchecked(await check(model), model)).toEqual([
    expect.stringMatching(/^To check High, .* --claim High`/),
  ]);
});
