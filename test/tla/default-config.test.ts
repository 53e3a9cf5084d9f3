import { expect, it } from "vitest";
import { present } from "../../src/base/present.js";
import { Walk } from "../../src/explore/walk.js";
import { createStepper } from "../../src/index.js";
import { plain } from "../../src/report/style.js";
import { compileTla } from "../../src/tla/index.js";

const compile = (body: string) => compileTla(`---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`, { name: "M.tla" });
const steps = "VARIABLE x Init == x = 0 Next == x' = x";
const formula = "x = 0 /\\ [][x' = x]_x";

it.each([
  [`${steps} Spec == ${formula} Constraint == x < 1`, ["SPECIFICATION Spec"]],
  [`${steps} Other == ${formula}`, ["INIT Init", "NEXT Next"]],
  [`VARIABLE x One == ${formula}`, ["SPECIFICATION One"]],
  [`VARIABLE x One == ${formula} Two == ${formula}`, undefined],
  [
    "(* --algorithm A { variable v; { v := 1 } } *)",
    ["SPECIFICATION Spec", "CONSTANT defaultInitValue = defaultInitValue"],
  ],
])("takes only the evident behaviour of %s", (body, entries) => {
  expect(compile(body).model?.defaultConfig).toEqual(entries);
});

it("reports the errors of the module, and then the options for its constants", () => {
  expect(compile(`CONSTANT N ${steps} A == y`).diagnostics).toMatchObject([{ code: "E0902" }]);
  const { diagnostics } = compile(`CONSTANT Procs ${steps} A == x \\in Procs`);
  expect(diagnostics).toMatchObject([{ hint: expect.stringContaining("--const 'Procs={1, 2}'") }]);
});

it("prints in a module without variables", async () => {
  const walk = new Walk(createStepper(present(compile("F(n) == n * n").model)), { style: plain });
  expect(await walk.answer("print F(4)")).toEqual({ text: "F(4) is 16\n", isError: false });
});
