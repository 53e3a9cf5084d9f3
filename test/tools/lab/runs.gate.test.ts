import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";

const labWith = (above: string): string => `spec Park
var cars: 0..3 = 0
// @answer
def mayEnter = cars < 2
action Enter { when mayEnter  cars += 1 }
${above}
run full in model secret { Enter  Enter  refused Enter }
/// The cars fit.
invariant Fits: cars <= 2
model lab { holds Fits }
// @hidden
model secret { holds Fits }
`;

describe("a run in a lab", () => {
  it("is no part of the handout", () => {
    const handout = handoutOf(present(readLab(labWith("/// Two cars fill it.")).lab));
    expect(handout).toContain("cars += 1 }\n/// The cars fit.\ninvariant Fits");
    expect(handout).not.toMatch(/secret|fill/);
  });

  it("does not pass its mark on to the next declaration", () => {
    expect(readLab(labWith("// @hidden")).diagnostics.map(({ code }) => code)).toEqual(["E0801"]);
  });
});
