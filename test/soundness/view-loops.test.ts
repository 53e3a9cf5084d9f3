import { afterEach, expect, test, vi } from "vitest";
import { Product } from "../../src/check/liveness/product.js";
import { check } from "../../src/features/assembly/check.js";
import { TRUSTED_VIEW } from "../tla/packed/modules.js";
import { modelOf } from "../tla/random/compare-lowered.js";

afterEach(() => void vi.restoreAllMocks());

/** The view hides `h`, so a step that changes only `h` leads back to its state. */
function checkUnderView(last: string, property: string) {
  const text = String.raw`---- MODULE M ----
EXTENDS Integers
VARIABLES x, h
Next == IF x < 2 THEN x' = x + 1 /\ h' = h ELSE ${last}
Spec == x = 0 /\ h = 0 /\ [][Next]_<<x, h>> /\ WF_<<x, h>>(Next)
Seen == x
Live == ${property}
====`;
  return check(modelOf({ "M.tla": text, "M.cfg": "SPECIFICATION Spec VIEW Seen PROPERTY Live" }, TRUSTED_VIEW));
}

const PROPERTIES = ["[]<>(x = 0)", "x = 1 ~> (x = 2 /\\ <>(x = 0))"];

test.each(PROPERTIES)("a fair loop within one view violates %s", async (property) => {
  expect((await checkUnderView("x' = x /\\ h' = 1 - h", property)).status).toBe("fails");
});

test.each(PROPERTIES)("without such a step, %s needs no product", async (property) => {
  const grow = vi.spyOn(Product.prototype, "grow");
  const { status } = await checkUnderView("x' = 0 /\\ h' = 1 - h", property);
  expect([status, grow.mock.calls.length]).toEqual(["holds", 0]);
});
