import { expect, it } from "vitest";
import { describeRising } from "../../../../../src/check/report/rising-loop.js";
import { present } from "../../../../../src/core/base/present.js";
import { check } from "../../../../../src/features/assembly/check.js";
import { compileSpec } from "../../../../support/models.js";
import { modelOf } from "../../../../support/spec.js";
import { FOLDER, hangNamed, requireRising, seekHang } from "./support.js";

it.each([
  ["clock_hides_hang", 1, [{ variables: ["now"], by: 1 }]],
  ["primary_by_mod", 3, [{ variables: ["view"], by: 3 }]],
  [
    "two_rates",
    1,
    [
      { variables: ["produced"], by: 2 },
      { variables: ["consumed"], by: 1 },
    ],
  ],
])("finds the shortest loop of %s", async (name, length, rises) => {
  const model = hangNamed(name);
  expect(requireRising(model, await seekHang(model, 1))).toMatchObject({ length, rises });
});

it("finds no loop in which a number catches up", async () => {
  expect(await seekHang(present(compileSpec(`${FOLDER}/traps/hare.steps`).model), 1)).toBeUndefined();
});

it("lets later rounds leave a constraint on the rising number, after a finite search", async () => {
  const model = hangNamed("clock_hides_hang", "constraint Early: now <= 4");
  const { claims, exact } = await check(model, { maySeekBugs: true });
  expect(exact).toBe(true);
  expect(requireRising(model, claims[1]).leaves).toEqual(["Early"]);
});

it.each(["x < 9 until b", "always eventually x < 9"])(
  "names the constraint that a violation of `%s` leaves",
  async (formula) => {
    const model = modelOf(`spec S  var x: int = 0  var b: bool = false
      fair action Up { x += 1 }  constraint Low: x <= 3  property P: ${formula}`);
    const { claims } = await check(model, { maySeekBugs: true });
    const { trace } = requireRising(model, claims[1]);
    expect(describeRising(trace)).toContain(
      "This behaviour may leave the constraint Low, but the spec allows its steps.",
    );
  },
);
