import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../../src/check/check-claims.js";
import { compile } from "../../../../../src/features/assembly/steps/compile.js";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { failuresOf, modelOf, search, variantOf } from "./compare.js";

useSmallBatches();

const BOTH = ", lossy, duplicating";
const START = `spec T\nchannel c: bool of 0..3${BOTH}\nvar x: 0..3 = 0\nvar y: bool = false\n`;

function cover(text: string) {
  const { model, names } = variantOf(modelOf(text), true);
  return search(model, names, "generated");
}

describe("covering", () => {
  test("takes each step that only adds a message at once", async () => {
    const text = `${START}action Post(k in bool, n in 0..3) { send n to c[k] }\ndone when true`;
    const { status, counts, unexplored } = await cover(text);
    expect([status, counts.states, unexplored]).toEqual(["holds", 9, 0]);
  });

  test("counts its comparisons, which outgrow its steps if no set covers another", async () => {
    const post = "action Post(k in bool, n in 0..3) { when x < 3  x += 1  send n to c[k] }";
    const { model, names } = variantOf(modelOf(`${START}${post}\ndone when true`), true);
    let comparisons = 0;
    const { counts } = await checkClaims(
      model,
      { claims: names, engine: "generated", stepsPerTurn: 16 },
      async (at) => {
        comparisons = at.counts.comparisons;
        return undefined;
      },
    );
    expect(comparisons).toBeGreaterThan(5 * counts.steps);
  });

  const wide = "var wide: (int, int, int) = (0, 0, 0)\n";
  test.each([
    ["other messages", "either { send 1 to c[true] } or { send 2 to c[true] }", "receive 2 from c[true]", ""],
    ["more messages", "send 1 to c[true]  either { skip } or { send 2 to c[true] }", "receive 2 from c[true]", ""],
    ["another mailbox", "either { send 1 to c[true] } or { send 1 to c[false] }", "receive 1 from c[false]", ""],
    [
      "other high bits",
      "either { wide := (0, 1, 0) } or { wide := (0, 65537, 0) }",
      "when wide == (0, 65537, 0)",
      wide,
    ],
  ])("keeps a later state with %s", async (_, first, second, more) => {
    const steps = `action A { when x == 0  x := 1  ${first} }\naction B { ${second}  y := true }`;
    expect(failuresOf(await cover(`${START}${more}${steps}\ndone when true\ninvariant I: not y`))).toEqual(["I"]);
  });

  test("keeps the other branches beside a step that changes the rest and adds a message", async () => {
    const steps = "action A { when x == 0  x := 1  send 1 to c[true] }\naction B { when x == 0  y := true }";
    expect(failuresOf(await cover(`${START}${steps}\ndone when true\ninvariant I: not y`))).toEqual(["I"]);
  });

  test("tells messages of two words apart", async () => {
    const text = `spec T\nchannel c of (int, int)${BOTH}\nvar x: 0..2 = 0
      action A(a in 0..1, b in 0..1) { when x == 0  x := 1  send (a, b) to c }
      action B { receive (1, 1) from c  x := 2 }
      done when true\ninvariant I: x < 2`;
    expect(failuresOf(await cover(text))).toEqual(["I"]);
  });

  test("leaves the order of a `fifo` channel in the rest", async () => {
    const steps = `channel d of 1..2, fifo
      action A { when x == 0  x := 1  either { send 1 to d  send 2 to d } or { send 2 to d  send 1 to d } }
      action B { when x == 1  x := 2  receive 2 from d  y := true }`;
    expect(failuresOf(await cover(`${START}${steps}\ndone when true\ninvariant I: not y`))).toEqual(["I"]);
  });

  test.each([
    [3, []],
    [2, ["I"]],
  ])("works under symmetry, with at most %i votes", async (most, failures) => {
    const found = await cover(`spec T\ntype Node = symmetric 3\nchannel votes of Node${BOTH}
      var heard: set of Node = {}
      action Vote(n in Node) { send n to votes }
      action Count { receive n from votes  heard += {n} }
      invariant I: size(heard) <= ${most}`);
    expect([failuresOf(found), found.symmetry?.permutations, found.symmetry?.unreduced]).toEqual([
      failures,
      6,
      undefined,
    ]);
  });

  test("keeps the symmetry of mailboxes whose messages name their sender", async () => {
    const found = await cover(`spec T\ntype Node = symmetric 3\nchannel inbox: Node of Node${BOTH}
      var heard: set of Node = {}
      action Tell(m in Node, n in Node) { when m != n  send m to inbox[n] }
      action Hear(n in Node) { receive m from inbox[n]  heard += {m} }
      invariant I: heard != Node`);
    expect([failuresOf(found), found.symmetry?.permutations, found.symmetry?.unreduced]).toEqual([["I"], 6, undefined]);
  });

  test("gives no plain verdict if a constraint or a limit cuts it", async () => {
    const text = `${START}action A { when x < 3  x += 1 }\ndone when true\n`;
    expect((await cover(`${text}constraint Low: x < 2`)).claims[0]?.status).toBe("holds within");
    const { model } = variantOf(modelOf(text), true);
    expect((await checkClaims(model, { maxStates: 3 })).cut?.kind).toBe("max-states");
  });
});

describe("`step refines`", () => {
  const read = () => "spec Count\nvar n: 0..3 = 0\naction Up { when n < 3  n += 1 }";
  const modelWith = (step: number, mapping: string) => {
    const text = `${START}action Post { send ${step} to c[y] }\naction Get { receive n from c[y]  x := min(3, x + n) }
      step refines Count from "count.steps" with { n = ${mapping} }`;
    const { model } = compile(text, { read });
    if (model === undefined) throw new Error(text);
    return model;
  };

  test.each([false, true])("is checked with sets. Covering: %s", async (isCovering) => {
    const statusOf = async (step: number) =>
      (await search(variantOf(modelWith(step, "x"), isCovering).model, ["Count"], "generated")).claims[1]?.status;
    expect([await statusOf(1), await statusOf(2)]).toEqual(["holds", "fails"]);
  });

  test("is refused if its mapping reads a set", () => {
    expect(variantOf(modelWith(1, "min(3, len(c[y]))")).claims).toEqual([]);
  });
});
