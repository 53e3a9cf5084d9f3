import { describe, expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import { check, compile } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

/* A metamorphic relation: an expression that is only displayed changes no verdict, wherever it stands. */

const STEPS = "action A { skip }  process P { a: skip }";
const PLACES = [
  `show s = @  ${STEPS}`,
  `show s says "{ @ }"  ${STEPS}`,
  `show s says "yes" if @  ${STEPS}`,
  `narration { A says "{ @ }" }  ${STEPS}`,
  `narration { P.a marks "{ @ }" }  ${STEPS}`,
  `narration { A by "{ @ }" }  ${STEPS}`,
  'action A says "{ @ }" { skip }  process P { a: skip }',
  'action A { skip }  process P { a says "{ @ }": skip }',
];
const ORDERED = "invariant I: {time: 1, id: 0} < {time: 0, id: 1}";

async function outcomeOf(text: string) {
  const { status, claims, faults, counts } = await check(modelOf(text), { continue: true, engine: "reference" });
  return [status, claims.map((each) => each.status), faults.map(({ fault }) => fault.kind), counts.states];
}

describe.each([
  ["the order of fields", "{id: 0, time: 1}.time == 1", ORDERED, "fails"],
  ["the order of fields, by a type", "size((bool -> {id: bool, time: bool})) == 16", ORDERED, "fails"],
  [
    "the keys of a constant",
    "M == m",
    "const M = [1: 2]  var m: 1..2 -> int? = [1: 2]  invariant I: M[5] == none",
    "holds",
  ],
  [
    "the keys of a definition",
    "f == m",
    "def f = [i in 1..1: 2]  var m: int -> int? = [1: 2]  invariant I: f[5] != 3",
    "fails",
  ],
  [
    "the keys of a constant, through a definition without types",
    "two(m) and M == m",
    "def two(g) = g[1] == 2  show t = two(m)  const M = [1: 2]  var m: 1..2 -> int? = [1: 2]  invariant I: M[5] == none",
    "holds",
  ],
  [
    "the type of a parameter",
    "one(m) == 2",
    "def one(g) = g[1]  var m: 1..2 -> int = [_: 2]  var p: 1..2 -> int? = []  invariant I: one(p) != 3",
    "holds",
  ],
])("a displayed expression does not decide %s", (_, displayed, rest, status) => {
  const specWith = (place: string) => `spec S\n${place.replace("@", displayed)}\n${rest}`;

  test.each(PLACES)("%s", async (place) => {
    const bare = await outcomeOf(specWith(STEPS));
    expect(bare[0]).toBe(status);
    expect(await outcomeOf(specWith(place))).toEqual(bare);
  });

  test("it has its value", async () => {
    const { claims } = await check(modelOf(specWith("show s = @  reachable R: true")), { claims: ["R"] });
    expect(claims.find(({ name }) => name === "R")?.trace?.states[0]?.shows[0]).toMatchObject({ value: true });
  });
});

test("a show of an imported file sets no order of fields", async () => {
  const { model } = compile(`spec S\nimport "a.steps"\n${STEPS}\n${ORDERED}`, {
    read: () => "spec Other\nshow s = {id: 0, time: 1}",
  });
  expect((await check(present(model))).status).toBe("fails");
});

test("a sentence can use a name of its step as a map", async () => {
  const { claims } = await check(
    modelOf(`spec S  var m: 1..2 -> bool? = []  var x: bool = false
      action A says "{e == m} {e[1]}" { let e = []  x := true }  invariant I: not x`),
  );
  expect(claims.find(({ name }) => name === "I")?.trace?.states[1]?.step?.says).toBe("true none");
});

test("only a spec whose order of fields differs from that of release 0.4.0 has another identity in checkpoints", () => {
  const marksOf = (shown: string) =>
    interpret(modelOf(`spec S  show s = ${shown}  ${ORDERED}`), [])
      .identity?.()
      .slice(3);
  expect([marksOf("{time: 0, id: 0}"), marksOf("{id: 0, time: 0}")]).toEqual([[], ["without display"]]);
});
