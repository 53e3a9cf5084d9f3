import { expect, test } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { describeRungs } from "../../../../src/check/report/remarks/ladder.js";
import { check } from "../../../../src/features/assembly/check.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

test.each([
  ["a record", "{n: int} = {n: 0}", "r.n"],
  ["a function", "bool -> int = [b in bool: 0]", "r[true]"],
  ["a number", "int = 0", "r"],
])("a rung names its lower bound if %s can fall", async (_, declaration, number) => {
  const options: InternalOptions = { bounded: { numbers: 2 } };
  const model = modelOf(`spec Signed
    var r: ${declaration}
    action Up { ${number} += 1 }
    action Down { ${number} -= 1 }
    invariant NotDeep: ${number} > -9`);
  expect(describeRungs(await check(model, options)).join("\n")).toContain("between -2 and 2");
});
