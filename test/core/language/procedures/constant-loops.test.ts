import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { check } from "../../../../src/index.js";

const specOf = (set: string, caller = "for _ in 1..3 { rpc() }") => `spec S
const K = 2
const Delays = [5, 5]
var asked: 0..9 = 0
def rest = asked..1
procedure rpc() { for _ in ${set} { ask: asked += 1 } }
process P { start: ${caller} }
invariant Counted: P at done => asked == 3 * K`;

it.each(["1..K", "Delays", "(0..K) \\ {1}"])("an outer loop relies on the labels in a loop over %s", async (set) => {
  const { counts, claims } = await check(present(compile(specOf(set)).model));
  expect([counts.states, ...claims.map(({ status }) => status)]).toEqual([8, "holds", "holds"]);
});

it.each([
  ["1..K", { constants: { K: "0" } }],
  ["1..K", { every: ["K"] }],
  ["1..asked", {}],
  ["rest", {}],
])("a loop over %s may be empty with %j", (set, options) => {
  const { model, diagnostics } = compile(specOf(set), options);
  expect(model).toBeUndefined();
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining("must reach a label") }]);
});

it("an empty constant loop is skipped if no loop relies on it", async () => {
  const { model } = compile(specOf("1..K", "rpc()  rpc()  rpc()"), { constants: { K: "0" } });
  expect((await check(present(model))).counts.states).toBe(2);
});
