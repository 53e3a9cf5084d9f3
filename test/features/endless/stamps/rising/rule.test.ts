import { describe, expect, it } from "vitest";
import { present } from "../../../../../src/core/base/present.js";
import { interpret } from "../../../../../src/core/interpreter/engine.js";
import { risingRuleOf } from "../../../../../src/features/endless/stamps/rising.js";
import { modelOf, onlyInitial } from "../../../../support/spec.js";

/** Takes these actions, of which those after `|` are the round. Returns what the rule says. */
function risingOf(text: string, schedule: string) {
  const model = modelOf(`spec S\n${text}`);
  const engine = interpret(model, []);
  const names = schedule.split(" ");
  const states = [onlyInitial(engine)];
  for (const name of names.filter((each) => each !== "|"))
    states.push(present(engine.branches(present(states.at(-1))).find(({ step }) => step.name === name)?.next));
  return risingRuleOf(model, [...model.claims.keys()])?.risingOf({ states, start: names.indexOf("|") });
}

const TWO = "var x: int = 0\nvar y: int = 0\naction X { x += 1 }\naction Y { y += 1 }\n";
const APART = `${TWO}property P: eventually x == y + 2`;
const times = (count: number, name: string): string => Array(count).fill(name).join(" ");

describe("a round repeats for ever", () => {
  it("if all compared numbers rise alike, or only those above a wide gap", () => {
    expect(risingOf(APART, "| X Y")).toEqual({ rises: [{ variables: ["x", "y"], by: 1 }] });
    expect(risingOf(APART, "X X X X | X")).toEqual({ rises: [{ variables: ["x"], by: 1 }] });
  });

  it("if the higher number rises faster", () => {
    expect(risingOf(APART, "X X X X X | X X Y")?.rises).toEqual([
      { variables: ["x"], by: 2 },
      { variables: ["y"], by: 1 },
    ]);
  });

  it("if it raises a number by a multiple of all its divisors", () => {
    const text = `${TWO}property P: eventually x mod 4 == 0 and (x + 1) mod 6 == 0`;
    const rounds = [1, 4, 6, 12].map((count) => risingOf(text, `| ${times(count, "X")}`)?.rises[0]?.by);
    expect(rounds).toEqual([undefined, undefined, undefined, 12]);
  });
});

describe("a round is refused", () => {
  it.each([
    ["with a narrow gap", APART, "X | X"],
    ["if the lower number rises", APART, `${times(9, "X")} | Y`],
    ["if the lower number rises faster", APART, `${times(9, "X")} | Y Y X`],
    ["below a constant of the property", `${TWO}property P: eventually x > 9`, "X X X | X"],
    ["if a number falls", `${TWO}action Down { y -= 1 }\nproperty P: eventually y < -9`, "| X Down"],
    ["if nothing rises", `${TWO}action Stay { skip }`, "| Stay"],
    ["for a number that is added to another", `${TWO}property P: eventually x + y == 9`, "| X"],
    ["for a property with `enabled`", `${TWO}action Z { when x > 9 }\nproperty P: eventually enabled Z`, "| X"],
    ["in a declared range", "var x: 0..99 = 0\naction X { x += 1 }", "| X"],
    [
      "if a number is within the gap in its middle",
      `${APART}\nvar z: int = 0\naction Near { z := y + 2 }\naction Far { z := y }`,
      "X X X X | Near Far X",
    ],
  ])("%s", (_, text, schedule) => expect(risingOf(text, schedule)).toBeUndefined());
});

describe("a constraint", () => {
  it("on the rising number may be left, and is named", () => {
    expect(risingOf(`${TWO}constraint Low: x <= 3`, "| X")?.leaves).toEqual(["Low"]);
  });

  it("is not named if no round can leave it", () => {
    expect(risingOf(`${TWO}constraint Close: x - y <= 3`, "| X Y")).toEqual({ rises: [expect.anything()] });
    expect(risingOf(`${TWO}constraint Low: y <= 3`, "| X")).toEqual({ rises: [expect.anything()] });
  });

  it("on another number has to hold on the whole path", () => {
    expect(risingOf(`${TWO}constraint Low: y <= 1`, "Y Y | X")).toBeUndefined();
    const flag = "var on: bool = false\naction Flip { on := not on }\nconstraint Off: not on";
    expect(risingOf(`${TWO}${flag}`, "| Flip X Flip")).toBeUndefined();
  });

  it("may be left by the path only in a repetition of its round", () => {
    const text = `${APART}\nvar on: bool = false\naction Flip { on := not on }\nconstraint Low: x <= 2`;
    expect(risingOf(text, "Flip X X X X | X")?.leaves).toEqual(["Low"]);
    expect(risingOf(text, "X X X Flip X | X")).toBeUndefined();
  });
});
