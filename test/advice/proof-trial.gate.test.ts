import { expect, it } from "vitest";
import { check } from "../../src/agenda/check.js";
import { present } from "../../src/base/present.js";
import { compileTla } from "../../src/languages/tla/index.js";
import { commandFlagsOf } from "../../src/node/file-check.js";
import { adviseOnSize } from "../../src/report/advice/large-search.js";
import { modelOf } from "../support/spec.js";

function batches(choice: string) {
  const text = `---- MODULE M ----
EXTENDS Naturals, Sequences
VARIABLES rows, clock
Init == rows = {} /\\ clock = 0
Write == rows' = rows \\cup {[at |-> clock, via |-> <<1>>]}
Pull(batch) == rows' = rows \\cup {[at |-> clock, via |-> r.via \\o <<2>>] : r \\in batch}
Next == clock' = clock + 1 /\\ (Write \\/ ${choice})
Dated == \\A r \\in rows : r.at < clock
====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Dated" };
  return present(compileTla(text, { name: "M.tla", config }).model);
}

it.each([
  ["Write", ["Dated"]],
  ["\\E batch \\in SUBSET rows : Pull(batch)", []],
])("the trial of TLA+ includes the encoder: %s", async (choice, claims) => {
  const { tryProver } = await commandFlagsOf(batches(choice), {});
  expect(tryProver?.(["Dated"])).toEqual({ claims, isStopped: false });
});

it("the trial of a long translation is stopped, and leaves all claims", async () => {
  const choice = Array.from({ length: 1500 }, (_, at) => `(clock = ${at} /\\ Write)`).join(" \\/ ");
  const { tryProver } = await commandFlagsOf(batches(choice), {});
  expect(tryProver?.(["Dated"])).toEqual({ claims: ["Dated"], isStopped: true });
});

it.each([true, false])("the advice admits a refusal only if the trial was stopped: %s", async (isStopped) => {
  const model = modelOf("spec S  var n: int = 0  action Up { n += 1 }  invariant I: n * n >= 0");
  const result = await check(model, { maxStates: 100 });
  const advice = adviseOnSize(result, model, { tryProver: (claims) => ({ claims, isStopped }) });
  expect(advice.at(-1)).toContain("everystep prove");
  expect(advice.at(-1)?.includes("may refuse")).toBe(isStopped);
});
