import { afterEach, expect, test, vi } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { CompiledWalker } from "../../../../src/speed/search/walk/compiled-walker.js";
import { modelOf } from "../../../support/spec.js";
import { modelOf as tlaModelOf } from "../../../tla/packed/modules.js";

/*
 * The heap is cleared before every step. The number of branches depends on the interned values, and each invariant
 * compares them with values that are built anew. So a wrong copy changes the walks or the verdicts.
 */

afterEach(() => vi.restoreAllMocks());

async function expectWalksOfInterpreter(model: Parameters<typeof simulate>[0]): Promise<void> {
  const { prototype } = CompiledWalker;
  const { expand } = prototype;
  const expansions = vi.spyOn(prototype, "expand").mockImplementation(function (this: CompiledWalker) {
    this.collectGarbage();
    return expand.call(this);
  });
  const recoveries = vi.spyOn(prototype, "recoverFrom");
  const options = { seed: 5, runs: 2, steps: 12 };
  const result = await simulate(model, { ...options, engine: "generated" });
  expect(result).toEqual(await simulate(model, { ...options, engine: "reference" }));
  expect(result).toMatchObject({ status: "no violation found", steps: 24 });
  expect(expansions.mock.calls.length).toBeGreaterThan(24);
  // After a recovery the interpreter takes the walk.
  expect(recoveries).not.toHaveBeenCalled();
}

test.each([
  ["no interned value", "0..9", "n"],
  ["nested collections", "set of seq of int", "{[n], [9 - n, 2], []}"],
  ["nodes between other fields", "seq of (bool, set of int, int)", "[(true, {n, 70}, -1), (false, {}, n)]"],
  ["a union", "Message", "if n mod 2 == 0 then Plain(n) else Listed([n], true)"],
  ["chunks", "0..199 -> seq of int", "[k in 0..199: [k, n]]"],
])("a .steps state with %s survives clearing the heap", async (_, type, value) => {
  const model = modelOf(`spec T
    type Log = seq of int
    type Message = Plain(a: int) | Listed(b: Log, c: bool)
    def valueOf(n: int): ${type} = ${value}
    var x: 0..3 = 0
    var v: ${type} = valueOf(0)
    var old: ${type} = valueOf(0)
    var oldX: 0..3 = 0
    action Set(y in 0..3) { when valueOf(y) != v  old := v  oldX := x  x := y  v := valueOf(y) }
    invariant Same: v == valueOf(x) and old == valueOf(oldX)`);
  await expectWalksOfInterpreter(model);
});

test.each([
  ["large and negative numbers", "<<n - 2, 2147483647 - n>>", ""],
  ["strings and model values", '[name |-> ToString(n), tags |-> {"b", "a", ToString(n + 10)}, owner |-> M]', ""],
  ["nested functions", "[s \\in SUBSET (0..n) |-> <<s, {}>>]", ""],
  ["a view", "{{n}, {}}", "VIEW View"],
  ["an action constraint", "{{n}, {}}", "ACTION_CONSTRAINT Moves"],
])("a TLA+ state with %s survives clearing the heap", async (_, value, config) => {
  const body = `CONSTANT M
    VARIABLES x, v, oldX, old
    ValueOf(n) == ${value}
    Init == x = 0 /\\ v = ValueOf(0) /\\ oldX = 0 /\\ old = v
    Next == \\E y \\in 0..3 : ValueOf(y) # v /\\ x' = y /\\ v' = ValueOf(y) /\\ oldX' = x /\\ old' = v
    Same == v = ValueOf(x) /\\ old = ValueOf(oldX)
    View == <<v, old>>
    Moves == x' # x`;
  await expectWalksOfInterpreter(tlaModelOf(body, `CONSTANT M = M INVARIANT Same ${config}`));
});
