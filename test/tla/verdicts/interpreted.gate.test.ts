import { expect, test } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { ACCEPTED, INFINITE_VALUES, INSTANCES, MODULES, moduleText, rootText, verdictOf } from "./cases.js";
import { EFFECTS } from "./effect-cases.js";

/* verdicts.gate.test.ts has the same cases for the compiled engine. */

const findModule = (name: string) =>
  MODULES[name] === undefined ? undefined : { name: `${name}.tla`, text: moduleText(name, MODULES[name]) };

test.each([...INSTANCES, ...EFFECTS, ...INFINITE_VALUES, ...ACCEPTED])("$name: $verdict", async (given) => {
  const config = { name: "M.cfg", text: given.config };
  const { model, diagnostics } = compileTla(rootText(given), { name: "M.tla", config, findModule });
  if (model === undefined) return expect(diagnostics.map(({ code }) => code)).toEqual([given.verdict]);
  const result = await check(model, { engine: "reference" });
  const { states } = result.counts;
  expect([verdictOf(result), states]).toEqual([given.verdict, given.states ?? states]);
});
