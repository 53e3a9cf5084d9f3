import { describe, expect, it } from "vitest";
import { formatItf } from "../../../../src/check/report/formats/itf.js";
import { formatJson } from "../../../../src/check/report/formats/json.js";
import { formatJunit, formatOutcome, formatSummary, measureNames } from "../../../../src/check/report/test-results.js";
import { Source } from "../../../../src/core/base/source.js";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import { findingOn } from "../../../../src/core/contracts/finding.js";
import type { Trace } from "../../../../src/core/contracts/result.js";
import type { Type } from "../../../../src/core/model/ir.js";
import { plain } from "../../../../src/core/report/style.js";
import {
  claim,
  functionOf,
  generalsResult,
  mutexTrace,
  result,
  seq,
  set,
  state,
  step,
  variant,
} from "../../../support/results.js";
import { violations } from "../../../support/schema.js";

describe("JSON", () => {
  const source = new Source("a.steps", "spec A\nvar x: bool = true\n");
  const span = { start: 7, end: 10 };
  const faulty = result({
    status: "fails",
    cut: { kind: "time", seconds: 1.5 },
    faults: [
      { fault: { message: "m", kind: "range", span, parts: [] }, during: "A", step: step("A", []), trace: mutexTrace },
    ],
    remarks: [
      findingOn("left side never true", { name: "I", text: "x", span }),
      findingOn("no claim depends on", { what: "channel", name: "c", span }),
      findingOn("cut off by a constraint", { name: "C", outside: 3, span }),
    ],
    constraints: [{ name: "C", outside: 3, example: mutexTrace }],
    claims: [claim("I", "holds within", { within: ["C"], span, doc: "d", reason: "r" })],
  });

  it.each([
    ["a failure", generalsResult],
    ["errors, findings and places", faulty],
  ])("of %s fits the schema", (_, checked) => {
    expect(violations("check", JSON.parse(formatJson(checked, source)))).toEqual([]);
  });

  it("is refused by the tests when something is wrong with it or not described", () => {
    const document = { ...JSON.parse(formatJson(faulty, source)), status: "passes", extra: 1 };
    expect(violations("check", document)).toEqual([
      ": must NOT have additional properties",
      "/status: must be equal to one of the allowed values",
    ]);
  });

  it("has values by name and places by line", () => {
    const document = JSON.parse(formatJson({ ...faulty, faults: [] }, source));
    expect(document.claims[0].at).toEqual({
      file: "a.steps",
      start: { offset: 7, line: 2, column: 1 },
      end: { offset: 10, line: 2, column: 4 },
    });
    expect(document.constraints[0].example.states[1].values).toEqual({
      b: {
        function: [
          [1, false],
          [2, true],
        ],
      },
      k: 1,
      "P.at": {
        function: [
          [1, { variant: "Li4" }],
          [2, { variant: "Li0" }],
        ],
      },
      "P.unchecked": {
        function: [
          [1, { set: [] }],
          [2, { set: [] }],
        ],
      },
    });
  });
});

describe("ITF", () => {
  const int: Type = { kind: "int" };
  const colour: Type = {
    kind: "variants",
    name: "Colour",
    variants: ["red", "green"].map((name) => ({ name, fields: [] })),
  };
  const letter: Type = {
    kind: "variants",
    name: "Letter",
    variants: [
      { name: "Ask", fields: [{ name: "at", type: int }] },
      { name: "Stop", fields: [] },
    ],
  };
  const none = { tag: "None", value: { tag: "UNIT" } };
  const one = { "#bigint": "1" };
  const ask = { tag: "Ask", value: { at: one } };
  const stop = { tag: "Stop", value: { tag: "UNIT" } };
  /** Type, its notation in Apalache, and values with their forms. */
  const kinds: readonly (readonly [Type, string, ...(readonly [Datum, unknown])[]])[] = [
    [{ kind: "bool" }, "Bool", [true, true]],
    [{ kind: "range", low: -3, high: 3 }, "Int", [-3, { "#bigint": "-3" }]],
    [{ kind: "symmetric", name: "Who", size: 2 }, "Str", [variant("Who#1"), "Who#1"]],
    [colour, "Str", [variant("red"), "red"]],
    [letter, "Ask({ at: Int }) | Stop({ tag: Str })", [variant("Ask", 1), ask], [variant("Stop"), stop]],
    [{ kind: "record", fields: [{ name: "at", type: int }] }, "{ at: Int }", [{ record: [["at", 1]] }, { at: one }]],
    [
      { kind: "tuple", items: [int, colour] },
      "<<Int, Str>>",
      [{ tuple: [1, variant("red")] }, { "#tup": [one, "red"] }],
    ],
    [
      { kind: "option", of: { kind: "set", of: int } },
      "None({ tag: Str }) | Some(Set(Int))",
      [null, none],
      [set(1), { tag: "Some", value: { "#set": [one] } }],
    ],
    [{ kind: "seq", of: letter, max: 3 }, "Seq(Ask({ at: Int }) | Stop({ tag: Str }))", [seq(variant("Stop")), [stop]]],
    [
      { kind: "function", key: colour, value: { kind: "option", of: int } },
      "(Str -> (None({ tag: Str }) | Some(Int)))",
      [
        functionOf([variant("red"), null], [variant("green"), 1]),
        {
          "#map": [
            ["red", none],
            ["green", { tag: "Some", value: one }],
          ],
        },
      ],
    ],
  ];

  it.each(kinds.map(([type, notation, ...values]) => ({ type, notation, values })))(
    "has a value of $notation in one form",
    ({ type, notation, values }) => {
      const trace: Trace = {
        variables: [{ name: "v", role: "variable", process: undefined, type }],
        states: values.map(([value]) => state(undefined, [value])),
      };
      const document = JSON.parse(formatItf({ title: "I fails", trace }, "a.steps"));
      expect(document["#meta"].varTypes).toEqual({ v: notation });
      expect(document.states.map(({ v }: { readonly v: unknown }) => v)).toEqual(values.map(([, form]) => form));
    },
  );

  it("shows what the trace shows, and each step", () => {
    const trace: Trace = {
      variables: [{ name: "v", role: "variable", process: undefined, type: int }],
      states: [state(undefined, [1]), state(step("A", [1], { says: "A acts" }), [1])],
      loop: { start: 1, back: undefined, fairness: [] },
    };
    expect(JSON.parse(formatItf({ title: "I fails", trace }, "a.steps"))).toEqual({
      "#meta": {
        format: "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        source: "a.steps",
        description: "I fails",
        varTypes: { v: "Int" },
      },
      vars: ["v"],
      loop: 1,
      states: [
        { "#meta": { index: 0 }, v: one },
        { "#meta": { index: 1, action: "A(1)", says: "A acts" }, v: one },
      ],
    });
  });

  it("finds the types of a run that was saved without them in its values", () => {
    const rows: readonly Datum[][] = [
      [null, seq(), seq(variant("Stop")), { record: [["a", null]] }, functionOf([1, true])],
      [1, seq(set(1)), seq(variant("Ask", 1)), { record: [["a", { tuple: [1, true] }]] }, functionOf([1, false])],
    ];
    const trace: Trace = {
      variables: ["a", "b", "c", "d", "e"].map((name) => ({ name, role: "variable", process: undefined })),
      states: rows.map((row) => state(undefined, row)),
    };
    const document = JSON.parse(formatItf({ title: "I fails", trace }, "a.steps"));
    expect(document["#meta"].varTypes).toEqual({
      a: "None({ tag: Str }) | Some(Int)",
      b: "Seq(Set(Int))",
      c: "Seq(Stop({ tag: Str }) | Ask({ value1: Int }))",
      d: "{ a: None({ tag: Str }) | Some(<<Int, Bool>>) }",
      e: "(Int -> Bool)",
    });
    expect(document.states[0]).toMatchObject({ a: none, c: [stop], d: { a: none } });
    expect(document.states[1]).toMatchObject({
      a: { tag: "Some", value: one },
      c: [{ tag: "Ask", value: { value1: one } }],
    });
  });
});

const counts = { states: 90, initial: 2, steps: 182, depth: 21, outside: 0 };
const passed = { file: "specs/a.steps", model: "two", line: 7, failures: [], counts, seconds: 0.25 };
const failed = {
  file: "specs/a.steps",
  model: "three",
  line: 9,
  failures: ["expected `holds I`, but <it> fails", "expected `states 9`, but there are 8"],
  counts,
  seconds: 1,
};
const wrong = {
  file: "b&c.steps",
  model: undefined,
  failures: ["error E0101: x\nin line 2\u0001"],
  counts: undefined,
  seconds: 0,
};

describe("test outcomes", () => {
  it("are lines with aligned counts", () => {
    const column = measureNames([passed, failed, wrong]);
    expect([passed, failed, wrong].map((outcome) => formatOutcome(outcome, column, plain))).toEqual([
      "✓ specs/a.steps two     90 states, 250 ms",
      "✗ specs/a.steps three   90 states, 1.00 s\n    expected `holds I`, but <it> fails\n    expected `states 9`, but there are 8",
      "✗ b&c.steps\n    error E0101: x\n    in line 2\u0001",
    ]);
    expect(formatSummary([passed, failed, wrong], plain)).toBe("1 passed, 2 failed");
    expect(formatSummary([passed], plain)).toBe("1 passed");
  });

  it("are a JUnit file", () => {
    expect(formatJunit([passed, failed, wrong])).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="everystep" tests="3" failures="2" errors="0" time="1.250">
  <testsuite name="specs/a.steps" file="specs/a.steps" tests="2" failures="1" errors="0" time="1.250">
    <testcase name="two" classname="specs.a" file="specs/a.steps" line="7" time="0.250"/>
    <testcase name="three" classname="specs.a" file="specs/a.steps" line="9" time="1.000">
      <failure message="expected \`holds I\`, but &#60;it&#62; fails; expected \`states 9\`, but there are 8">expected \`holds I\`, but &#60;it&#62; fails
expected \`states 9\`, but there are 8
    at three (specs/a.steps:9:1)</failure>
    </testcase>
  </testsuite>
  <testsuite name="b&#38;c.steps" file="b&#38;c.steps" tests="1" failures="1" errors="0" time="0.000">
    <testcase name="spec" classname="b&#38;c" file="b&#38;c.steps" line="1" time="0.000">
      <failure message="error E0101: x">error E0101: x
in line 2␁
    at spec (b&#38;c.steps:1:1)</failure>
    </testcase>
  </testsuite>
</testsuites>
`);
  });

  it("have class names that a reader can split at dots", () => {
    const names = ["/a/b.steps", "../b/c.steps", "./d.steps", "e\\f.steps"].map(
      (file) => /classname="([^"]*)"/.exec(formatJunit([{ ...passed, file }]))?.[1],
    );
    expect(names).toEqual(["a.b", "b.c", "d", "e.f"]);
  });
});
