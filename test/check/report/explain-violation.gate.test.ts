import { expect, test } from "vitest";
import { formatClaimBlock } from "../../../src/check/report/text.js";
import { plain } from "../../../src/core/report/style.js";
import { check, compile } from "../../../src/index.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

/* Where a temporal claim fails, by its form: the lines below its text. */

useSmallBatches();

const lift = (property: string): string => `spec Lift
type P = 1..6
var x: 0..4 = 0
var up: bool = true
var calls: P -> bool = [p in P: false]
fair action Inc { when up and x < 4  x := x + 1 }
fair action Dec { when not up and x > 0  x := x - 1 }
action Flip { when x == 4 or x == 0  up := not up }
def Low(n: int): bool = always x < n
property Claim: ${property}`;

const why = (property: string, engine: "reference" | "generated"): Promise<readonly string[]> =>
  of(lift(property), engine);

const of = async (spec: string, engine: "reference" | "generated"): Promise<readonly string[]> => {
  const { model } = compile(spec, { name: "lift.steps" });
  if (model === undefined) throw new Error("it does not compile");
  const result = await check(model, { engine });
  const claim = result.claims[1];
  if (claim === undefined) throw new Error("no claim");
  const lines = formatClaimBlock(claim, { style: plain, full: false, lanes: false });
  const at = lines.findIndex((line) => line.startsWith("Why: "));
  const end = lines.findIndex((line) => line.startsWith("Fair: "));
  return lines.slice(at + 2, end < 0 ? undefined : end).map((line) => line.trim());
};

test.each<readonly [property: string, ...lines: string[]]>([
  ["not up", "in state 0 `not up` is false"],
  ["x < 3 until x == 4", "`x == 4` never becomes true"],
  [
    "always (up => (up until x == 4))",
    "in state 0 `up` is true",
    "in state 1 `up` is false, and up to there `x == 4` is never true",
  ],
  [
    "if x == 0 then eventually x == 5 else eventually x == 6",
    "in state 0 `x == 0` is true",
    "`x == 5` never becomes true",
  ],
  [
    "if x == 3 then eventually x == 0 else eventually x == 6",
    "in state 0 `x == 3` is false",
    "`x == 6` never becomes true",
  ],
  ["x == 0 => eventually x == 5", "in state 0 `x == 0` is true", "`x == 5` never becomes true"],
  ["always (x == 2 => eventually x == 0)", "in state 2 `x == 2` is true", "from state 2 on, `x == 0` is never true"],
  [
    "exists p in P: eventually calls[p]",
    "for p = 1: `calls[p]` never becomes true",
    "for p = 2: `calls[p]` never becomes true",
    "for p = 3: `calls[p]` never becomes true",
    "for p = 4: `calls[p]` never becomes true",
    "and so on, for 2 more cases",
  ],
  [
    "exists p in 1..2: always x < p",
    "for p = 1: in state 1 `x < p` is false",
    "for p = 2: in state 2 `x < p` is false",
  ],
  [
    "always forall p in P: x == p => eventually x == 0",
    "for p = 1: in state 1 `x == p` is true",
    "for p = 1: from state 1 on, `x == 0` is never true",
  ],
  ["not eventually x == 3", "in state 3 `x == 3` is true"],
  [
    "always x' >= x",
    "`x' >= x` is false of the step from state 5 to state 6",
    "where along the step from state 5 to state 6",
    "x'   is 3",
    "x    is 4",
  ],
  [
    "always (x' < x => eventually up)",
    "`x' < x` is true of the step from state 5 to state 6",
    "from state 5 on, `up` is never true",
  ],
  ["x' < x ~> up", "`x' < x` is true of the step from state 5 to state 6", "from state 5 on, `up` is never true"],
  ["x == 4 ~> x' > 4", "in state 4 `x == 4` is true", "from state 4 on, `x' > 4` is true of no step"],
  ["(always up) ~> x' > 4", "`always up` holds", "`x' > 4` is true of no step"],
  [
    "x' == x + 1 until x == 5",
    "`x' == x + 1` is false of the step from state 0 to state 1",
    "and in state 0 `x == 5` is false",
  ],
  [
    "always (x == 3 and not up => (x' > 1 until x == 0))",
    "in state 6 `x == 3 and not up` is true",
    "`x' > 1` is false of the step from state 7 to state 8",
    "and from state 6 up to state 7 `x == 0` is never true",
  ],
  ["x < 2 until x' > 4", "`x' > 4` is true of no step"],
  [
    "always (x == 3 => (x == 3 until up'))",
    "in state 6 `x == 3` is true",
    "in state 7 `x == 3` is false",
    "and `up'` is true of no step from state 6 up to the one out of state 7",
  ],
  [
    "always (x == 3 => (x == 3 until x == 2))",
    "in state 3 `x == 3` is true",
    "in state 4 `x == 3` is false, and from state 3 up to there `x == 2` is never true",
  ],
  [
    "always (x == 3 => (x == 2 until x == 1))",
    "in state 3 `x == 3` is true",
    "in state 3 neither `x == 2` nor `x == 1` is true",
  ],
  ["always eventually x' > x", "`x' > x` is true of no step"],
  [
    "always not (x == 2 and eventually (not up and eventually x == 0))",
    "in state 2 `x == 2` is true",
    "in state 5 `not up` is true",
    "in state 9 `x == 0` is true",
  ],
  [
    "exists p in 1..2: always (eventually x == p => eventually x == 5)",
    "for p = 1: in state 1 `x == p` is true",
    "for p = 1: `x == 5` never becomes true",
    "for p = 2: in state 2 `x == p` is true",
    "for p = 2: `x == 5` never becomes true",
  ],
  [
    "(exists p in 3..4: eventually x == p) => x == 1",
    "for p = 3: in state 3 `x == p` is true",
    "in state 0 `x == 1` is false",
    "where in state 0",
    "x   is 0",
  ],
  [
    "always (x == 1 => eventually (x == 3 and eventually x' > 4))",
    "in state 1 `x == 1` is true",
    "from state 1 on, `x' > 4` is true of no step",
  ],
  ["not eventually x' < x", "`x' < x` is true of the step from state 5 to state 6"],
  [
    "eventually always x' != x",
    "`x' != x` is false of the step from state 0 to state 1, in each iteration of the loop",
    "where along the step from state 0 to state 1",
    "x'   is 0",
    "x    is 0",
  ],
  [
    "exists p in 1..2: always (x == 3 => exists q in P: eventually calls[q])",
    "for p = 1: in state 3 `x == 3` is true",
    "for p = 1, q = 1: from state 3 on, `calls[q]` is never true",
    "for p = 1, q = 2: from state 3 on, `calls[q]` is never true",
    "and so on, for 4 more cases with p = 1",
    "for p = 2: in state 3 `x == 3` is true",
    "for p = 2, q = 1: from state 3 on, `calls[q]` is never true",
    "for p = 2, q = 2: from state 3 on, `calls[q]` is never true",
    "and so on, for 4 more cases with p = 2",
  ],
  [
    "exists p, q in P: always exists r in P: eventually calls[r]",
    "for p = 1, q = 1, r = 1: `calls[r]` never becomes true",
    "and so on, for 5 more cases with p = 1, q = 1",
    "for p = 1, q = 2, r = 1: `calls[r]` never becomes true",
    "and so on, for 5 more cases with p = 1, q = 2",
    "for p = 1, q = 3, r = 1: `calls[r]` never becomes true",
    "and so on, for 5 more cases with p = 1, q = 3",
    "for p = 1, q = 4, r = 1: `calls[r]` never becomes true",
    "and so on, for 5 more cases with p = 1, q = 4",
    "and so on, for 32 more cases",
  ],
  [
    "always (up => Low(2) or Low(3))",
    "in state 0 `up` is true",
    "for n = 2: in state 2 `x < n` is false",
    "for n = 3: in state 3 `x < n` is false",
  ],
  ["always forall n in 2..3: Low(n)", "for n = 2: in state 2 `x < n` is false", "where in state 2", "x   is 2"],
  [
    "always (x == 4 => exists n in 5..4: Low(n))",
    "in state 4 `x == 4` is true",
    "from state 4 on, `exists n in 5..4: Low(n)` does not hold",
  ],
  [
    "(always x < 2) or (eventually always x > 2)",
    "in state 2 `x < 2` is false",
    "in state 9 `x > 2` is false, and stays so",
  ],
  ["(always x < 5) and (always x < 4)", "in state 4 `x < 4` is false", "where in state 4", "x   is 4"],
  [
    "always (not up => not eventually always not up)",
    "in state 1 `not up` is true",
    "from state 1 on, `always not up` holds",
  ],
  ["always eventually x == 3", "`x == 3` never becomes true"],
  ["x == 4 ~> always x == 4", "in state 4 `x == 4` is true, and from then on, `always x == 4` is never true"],
])("%s", async (property, ...lines) => {
  expect(await why(property, "generated")).toEqual(lines);
  expect(await why(property, "reference")).toEqual(lines);
});

test("an event in the next iteration of the loop is reported as such", async () => {
  const spec = lift("(always not (up and eventually (not up and eventually up))) or eventually x == 5").replace(
    "action Flip",
    "fair action Flip",
  );
  for (const engine of ["reference", "generated"] as const) {
    expect(await of(spec, engine)).toEqual([
      "in state 0 `up` is true",
      "in state 1 `not up` is true",
      "in state 0 `up` is true, in the next iteration of the loop",
      "`x == 5` never becomes true",
    ]);
  }
});

test("an error of a predicate of steps is reported with its step", async () => {
  const { model } = compile(
    `spec Queue
var s: seq of 0..3 max 3 = [1, 2]
fair action Take { when s != []  s := tail(s) }
done when s == []
property Bad: always head(s') >= 0`,
    { name: "queue.steps" },
  );
  if (model === undefined) throw new Error("it does not compile");
  for (const engine of ["reference", "generated"] as const) {
    const { faults } = await check(model, { engine });
    expect(faults.map(({ trace }) => trace.states.map(({ step, values }) => [step?.name, values[0]]))).toEqual([
      [
        [undefined, { seq: [1, 2] }],
        ["Take", { seq: [2] }],
        ["Take", { seq: [] }],
      ],
    ]);
  }
});

test.each(["begun => low", "begun => (begun => low)", "if begun then low else true"])(
  "an explanation names the violator, and not the witness of a premise: %s",
  async (claim) => {
    const model = modelOf(`spec S
      var x: 1..2 = 1
      def begun = exists k in 1..2: k == x
      def low = forall k in 1..2: k <= x
      invariant I: ${claim}`);
    expect((await check(model)).claims[1]?.why?.bindings).toEqual([{ name: "k", value: 2 }]);
  },
);
