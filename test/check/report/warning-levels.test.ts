import { expect, it } from "vitest";
import { levelOfWarning } from "../../../src/check/report/remarks/of-warnings.js";

it("exactly these warnings fail `--strict`", () => {
  const codes = Array.from({ length: 2000 }, (_, number) => `W${String(number).padStart(4, "0")}`);
  expect(codes.filter((code) => levelOfWarning({ code }) === "doubt").join(" ")).toBe(
    "W0104 W0105 W0106 W0107 W0114 W0116 W0201 W0202 W0220 W0221 W0222 W0304 W0305 W0306",
  );
});
