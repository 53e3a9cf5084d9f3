import { describe, expect, test } from "vitest";
import { check } from "../../src/features/assembly/check.js";
import type { TlaModel } from "../../src/tla/engine/model.js";
import { mayListViews } from "../../src/tla/engine/view.js";
import { checkBoth, modelOf } from "../tla/packed/modules.js";
import { ORBITS, ORDERED_VIEWS, waitsModel } from "../tla/packed/ordered-views.js";

const AS_TLC = { symmetry: "trusted", hasFlatKeys: true } as const;

describe.each(Object.entries(ORDERED_VIEWS))("a view that lists symmetric values %s", (_, view) => {
  test("loses no orbit", async () => {
    const expected = { status: "fails", counts: { states: ORBITS } };
    expect(await checkBoth(waitsModel(view), { continue: true })).toMatchObject(expected);
    expect(await check(waitsModel(view, AS_TLC), { continue: true })).toMatchObject(expected);
  });
});

test("a view of one member does not hide that a claim names it", async () => {
  const body = String.raw`CONSTANTS a, b, c VARIABLE n
    P == {a, b, c}
    Perms == Permutations(P)
    Init == n = [p \in P |-> 0]
    Next == \E p \in P : n' = [n EXCEPT ![p] = (@ + 1) % 4]
    Seen == n[a]
    Low == n[a] < 3`;
  const model = modelOf(body, "CONSTANTS a = a b = b c = c SYMMETRY Perms VIEW Seen INVARIANT Low");
  expect((await checkBoth(model)).status).toBe("fails");
});

test.each([
  "[p \\in P |-> {q \\in {a, b, c} : waits[q] = p}]",
  '<<waits, Ext!Max({last, 1}), TLCGet("level")>>',
  "LET S == {last, 1} IN <<waits, CHOOSE x \\in S : \\A y \\in S : x >= y>>",
])("the text of the view %s shows that it commutes", (view) => {
  expect(mayListViews((waitsModel(view) as TlaModel).machine)).toBe(false);
});
