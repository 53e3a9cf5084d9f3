import { expect, it } from "vitest";
import { formatProfile } from "../../src/check/report/profile.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { checkThenWalk } from "../support/random-runs.js";

function history(invariant: string) {
  const module = `---- MODULE M ----\nEXTENDS Naturals, Sequences\nVARIABLE h
Init == h = <<>>  Next == \\E m \\in 1..3 : h' = Append(h, m)  Inv == ${invariant}\n====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Inv" };
  return present(compileTla(module, { name: "M.tla", config }).model);
}

it.each([
  [30, "fails"],
  [1000, "incomplete"],
])("random runs through a growing log stay short: a bug at %i elements gives %s", async (length, status) => {
  expect((await checkThenWalk(history(`Len(h) < ${length}`), { maxStates: 110_000 })).status).toBe(status);
});

it("the rows of a profile add up to the whole", () => {
  const phases = { start: 1, compile: 1, prepare: 1, search: 2, behaviours: 1, conclude: 1, total: 10 };
  const text = formatProfile({ engine: "reference", workers: [], steps: [], ...phases }, plain);
  expect(text).toMatch(/3(\.0*)? s +all else/);
});
