import { afterEach, expect, test, vi } from "vitest";
import { Product } from "../../src/check/liveness/product.js";
import { simulate } from "../../src/check/simulation/simulate.js";
import { check } from "../../src/features/assembly/check.js";
import { languageOf } from "../../src/speed/language.js";
import { Memo } from "../../src/tla/memo/index.js";
import { modelOf as stepsModel } from "../support/spec.js";
import { modelOf } from "../tla/packed/modules.js";

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

const LAMPS = String.raw`CONSTANT P VARIABLE on
Init == on = {}
Next == \E p \in P : on' = on \cup {p}
Known == \A p \in on : p \in P
Perms == Permutations(P)`;
const lamps = (isNewestFirst = false) =>
  modelOf(LAMPS, "CONSTANT P = {a, b, c} SYMMETRY Perms INVARIANT Known", { isNewestFirst });

const CLERK = `spec Clerk
fair process Clerk {
  var read: 0..1 = 0

  get: either { read := 0 } or { read := 1 }
  rest: skip
}
property Ends: eventually Clerk at done`;

test.each([
  ["", "generated", 4],
  ["compiler", "reference", 4],
  ["symmetry", "generated", 8],
  ["all", "reference", 8],
])("with EVERYSTEP_OFF=%s, the %s engine visits %i states", async (off, engine, states) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  expect(await check(lamps())).toMatchObject({ status: "holds", engine: { name: engine }, counts: { states } });
});

test.each(["", "all"])("EVERYSTEP_OFF=%s reaches reductions, liveness, walks and the memo", async (off) => {
  vi.stubEnv("EVERYSTEP_OFF", off);
  const clerk = stepsModel(CLERK);
  const compile = vi.spyOn(languageOf(clerk), "compile");
  const grow = vi.spyOn(Product.prototype, "grow");
  const register = vi.spyOn(Memo.prototype, "register");
  await simulate(clerk, { runs: 1 });
  const { status, counts } = await check(clerk, { reduce: true });
  await check(lamps(true));
  const required = await check(lamps(), { engine: "generated" });
  expect([status, counts.states, required.engine.name]).toEqual(["holds", off ? 5 : 3, "generated"]);
  expect([compile, register, grow].map(({ mock }) => mock.calls.length > 0)).toEqual([!off, !off, !!off]);
});
