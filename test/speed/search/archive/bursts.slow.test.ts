import { expect, test, vi } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { Shelf } from "../../../support/shelf.js";
import { comparable, modelOf } from "../../../tla/packed/modules.js";
import { checkArchived } from "./archived.js";

/* Many cheap states make the batches large. The next level builds more values than there is memory. */

const MEMORY = 2 ** 24;
const NEVER = [Number.POSITIVE_INFINITY, 1] as const;

const tla = (stored: string, built: string, claims = "") =>
  modelOf(
    `VARIABLES x, y, f
  Pad == [i \\in 1..1000 |-> 0]
  Init == x = 0 /\\ y = 0 /\\ f = <<>>
  Next == \\/ x = 0 /\\ x' \\in 1..600 /\\ UNCHANGED <<y, f>>
          \\/ x > 0 /\\ y = 0 /\\ y' = 1 /\\ UNCHANGED <<x, f>>
          \\/ y > 0 /\\ f = <<>> /\\ \\E k \\in 1..10 : f' = <<x, k>> \\o ${stored} /\\ UNCHANGED <<x, y>>
  Last == f # <<>> => SubSeq(f \\o ${built}, 1, 2) # <<600, 7>>
  Early == [][x = 1 => f' = f]_f`,
    `INVARIANT Last ${claims}`,
  );

const steps = (stored: string, built: string) =>
  present(
    compile(
      `spec Burst
var x: int = 0
var f: seq of int = []
def pad(n: int): seq of int = if n == 0 then [7] else pad(n - 1) ++ pad(n - 1)
const Pad = pad(10)
action Spread(i in 1..600) { when x == 0  x := i }
action Swell(k in 1..10) { when x > 0 and f == []  f := [x, k] ++ ${stored} }
invariant Last: f == [] or (f ++ ${built} != Pad and not (f[1] == 600 and f[2] == 7))`,
      { name: "burst.steps" },
    ).model,
  );

test.each([
  ["the successors of TLA+", () => tla("Pad", "<<>>")],
  ["the successors of TLA+ on the slow path", () => tla("Pad", "<<>>", "PROPERTY Early")],
  ["a claim of TLA+", () => tla("<<>>", "Pad")],
  ["the successors of .steps", () => steps("Pad", "[0]")],
  ["a claim of .steps", () => steps("[0]", "Pad")],
])("a batch whose values exceed the memory does not end the search: %s", async (_, model) => {
  const options = { continue: true };
  const result = await checkArchived(model(), NEVER, { disk: new Shelf(), memory: MEMORY }, options);
  expect(result.cut).toBeUndefined();
  expect(comparable(result)).toEqual(comparable(await check(model(), options)));
});

test("the steps of a batch are not recorded with values that were dropped in it", async () => {
  const text = `VARIABLE f
    Init == f = <<>>
    Next == IF Len(f) < 3 THEN \\E k \\in 1..5 : f' = Append(f, k) ELSE f' = IF f[3] = 4 THEN <<f[1]>> ELSE f
    Built == f \\o [i \\in 1..20000 |-> 0] # <<>>
    Settles == WF_f(Next) => <>[](Len(f) = 3)`;
  const model = () => modelOf(text, "INVARIANT Built PROPERTY Settles");
  vi.stubEnv("EVERYSTEP_FORCE", "archive");
  const result = await check(model(), { continue: true, disk: new Shelf(), memory: 2 * MEMORY });
  vi.unstubAllEnvs();
  expect(comparable(result)).toEqual(comparable(await check(model(), { continue: true })));
});

test("records stay valid if the values are dropped while they are accepted", async () => {
  const options = { continue: true, maxStates: 900 };
  const model = () => steps("[0]", "Pad");
  const result = await checkArchived(model(), [2, 2], { allowance: 2 ** 16, shards: 2 }, options);
  expect(comparable(result)).toEqual(comparable(await check(model(), options)));
});
