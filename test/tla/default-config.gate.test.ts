import { expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { proposeConfig } from "../../src/features/assembly/tla/internal.js";
import { createStepper } from "../../src/index.js";
import { Walk } from "../../src/tools/stepping/walk.js";

const compile = (body: string) => compileTla(`---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`, { name: "M.tla" });
const steps = "VARIABLE x Init == x = 0 Next == x' = x";
const formula = "x = 0 /\\ [][x' = x]_x";

it.each([
  [`${steps} Spec == ${formula} Constraint == x < 1`, ["SPECIFICATION Spec"]],
  [`${steps} Other == ${formula}`, ["INIT Init", "NEXT Next"]],
  [`${steps} Fair == Init /\\ [][Next]_x /\\ WF_x(Next)`, ["SPECIFICATION Fair"]],
  [`VARIABLE x One == ${formula}`, ["SPECIFICATION One"]],
  [`VARIABLE x One == ${formula} Two == ${formula}`, undefined],
  [
    "(* --algorithm A { variable v; { v := 1 } } *)",
    ["SPECIFICATION Spec", "CONSTANT defaultInitValue = defaultInitValue"],
  ],
])("takes only the evident behaviour of %s", (body, entries) => {
  expect(compile(body).model?.tla?.defaultConfig).toEqual(entries);
});

const inherited = (body: string) => ({
  name: "M.tla",
  findModule: () => ({ name: "B.tla", text: `---- MODULE B ----\n${body}\n====` }),
});
const base = `${steps} Spec == Init /\\ [][Next]_x`;
const wider = "Wider == Init /\\ [][Next \\/ x' = 7]_x";

it.each([
  [base, "EXTENDS B", [], "Spec"],
  [base, `EXTENDS B ${wider}`, [], "Wider"],
  [base, `VARIABLE x INSTANCE B ${wider}`, [], "Wider"],
  [steps, `EXTENDS B ${wider}`, [], "Wider"],
  [base, `EXTENDS B ${wider}`, ["Wider"], "Spec"],
  [base, "EXTENDS B A == INSTANCE B Refines == A!Spec", [], "Spec"],
  [base, `EXTENDS B ${wider} Fair == Spec /\\ WF_x(Next)`, [], undefined],
  [base, `EXTENDS B Own == ${formula}`, [], undefined],
  [steps, `EXTENDS B Own == ${formula}`, [], undefined],
  [`VARIABLE x Spec == ${formula}`, "EXTENDS B Init == x = 1 Next == x' = 2", [], undefined],
])("inherits %s in %s, with the claims %j", (parent, body, claims, taken) => {
  const { model } = compileTla(`---- MODULE M ----\n${body}\n====`, { ...inherited(parent), claims });
  expect(model?.tla?.defaultConfig).toEqual(taken && [`SPECIFICATION ${taken}`]);
});

it("proposes the specification of the root module", () => {
  const text = `---- MODULE M ----\nEXTENDS B OwnSpec == ${formula}\n====`;
  expect(proposeConfig(text, inherited(base))).toEqual(["SPECIFICATION OwnSpec"]);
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

it.each([
  ["true", "TRUE"],
  ["{False}", "FALSE"],
])("refuses the constant %s, unless there is a configuration", (On, meant) => {
  const [text, options] = [`---- MODULE M ----\nCONSTANT On ${steps}\n====`, { name: "M.tla", constants: { On } }];
  expect(compileTla(text, options).diagnostics).toMatchObject([{ code: "E0902", hint: `write \`${meant}\`` }]);
  expect(compileTla(text, { ...options, config: { name: "M.cfg", text: "INIT Init NEXT Next" } }).model).toBeDefined();
});
