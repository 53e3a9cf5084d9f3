import { describe, expect, it } from "vitest";
import { action } from "../../../support/action.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph } from "../../../support/meaning.js";
import { PRELUDE, problemsIn } from "../../../support/problems.js";
import { modelOf } from "../../../support/spec.js";

describe("s[a..b]", () => {
  it.each<[string, string]>([
    ["some elements", "[5, 6, 7, 8][2..3] == [6, 7]"],
    ["all elements", "[5, 6][1..2] == [5, 6]"],
    ["one element", "[5, 6][2..2] == [6]"],
    ["none if the range is empty, wherever it lies", "[5, 6][3..2] == [] and [5][9..7] == [] and [][1..0] == []"],
    ["a slice of a slice", "[5, 6, 7, 8][2..4][2..3] == [7, 8]"],
    ["sequences of sequences", "[[1], [], [2, 3]][2..3][2][1..1] == [2]"],
    ["a range in parentheses", "[5, 6, 7][(1..2)] == [5, 6]"],
  ])("gives %s", async (_, condition) => {
    expect(await graph(actionSpec(`assert ${condition}`))).toBe("1 1 1");
  });

  it.each<[string, number, string]>([
    [
      "in place, by each position",
      16,
      action("var s: seq of 0..3 max 4 = [0, 1, 2, 3]", "pick i in domain(s) { s := s[1..i - 1] ++ s[i + 1..len(s)] }"),
    ],
    [
      "of values in nodes",
      16,
      action(
        "var s: seq of set of 0..70 = [{0}, {1, 9}, {2}, {}]",
        "pick i in domain(s) { s := s[1..i - 1] ++ s[i + 1..len(s)] }",
      ),
    ],
    [
      "past the ends",
      6,
      action("var s: seq of 0..3 max 4 = [0, 1]\nvar i: -1..4 = any", "when len(s) == 2 s := s[i..i + 1]"),
    ],
    [
      "past the ends, in nodes",
      6,
      action("var s: seq of 0..90 = [0, 1]\nvar i: -1..4 = any", "when len(s) == 2 s := s[i..i + 1]"),
    ],
    ["of unlike elements", 4, action("var s: seq of (0..3)? max 4 = [0, none, 2]", "s := s[2..len(s)]")],
  ])("comes out the same from both engines: %s", (_, states, text) => {
    expect(agree(modelOf(text), 300)).toBe(states);
  });

  it.each<[string, readonly string[]]>([
    ["action B { q[1..2] := [1] }", ["E0213 q[1..2]"]],
    ["def f = q[idle..2]", ["E0301 idle"]],
    ["def f = q[1..2] == 1", ["E0302 q[1..2] == 1"]],
    ["def f = q with {[1..2]: 1}", ["E0301 1..2"]],
    ["def f = b[1..2]", ["E0301 1..2"]],
    ["def f = s[1..2]", ["E0316 s"]],
    ["def f(a) = a[1..2] def g = f(q) == [1]", []],
    ["def f(a) = a[1..2]", ["E0315 a"]],
    ["def f(a: set of 1..2 -> bool) = a[1..2] and true", []],
  ])("is checked: %s", (text, problems) => {
    expect(problemsIn(`${PRELUDE}\n${text}`)).toEqual(problems);
  });
});
