import { describe, expect, test } from "vitest";
import { causality, check, compile, format, formatReport, Source } from "../../../../src/index.js";

const SPEC = `spec Labels

type Proc = 1..2
var clock: Proc -> 0..2 = [p in Proc: 0]

process P(i in Proc) {
  tick says "{i} is first" if clock[3 - i] == 0
       else "{i} is late by {d}" if d > 0
       else "{i} is on time":
    let d = clock[3 - i]
    clock[i] := d + 1
}

invariant Small: clock[2] < 2

show clock(p in Proc) = clock[p]
show ahead(p in Proc) = clock[p] > clock[3 - p]
show role(p in {2}) says "follower"
show finished(p in Proc) says "finished" if P(p) at done
`;

function compiled(text: string) {
  const { model, diagnostics } = compile(text);
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return model;
}

async function failure(text: string) {
  const model = compiled(text);
  const result = await check(model);
  const trace = result.claims.find((claim) => claim.trace !== undefined)?.trace;
  if (trace === undefined) throw new Error("no trace");
  return { model, result, trace };
}

const withCounter = (rest: string): string => `spec S\nvar n: 0..1 = 0\ninvariant Zero: n == 0\n${rest}`;

describe("a sentence with a condition", () => {
  test("is the first whose condition is true after the step", async () => {
    const { trace } = await failure(SPEC);
    expect(trace.states.map(({ step }) => step?.says)).toEqual([undefined, "1 is first", "2 is late by 1"]);
  });

  test.each([
    ['says "a" if n == 0 { n := 1 }', undefined],
    ['says "a" if k == 1 else "b" { either { n := 1 } or { let k = 1; when k == 0 } }', "b"],
    ['says "a" if 1 div (1 - n) == 1 else "b" { n := 1 }', expect.stringContaining("divisor")],
  ])("action A %s", async (rest, said) => {
    const { trace } = await failure(withCounter(`action A ${rest}`));
    expect(trace.states[1]?.step?.says).toEqual(said);
  });

  test("is kept by the formatter", () => {
    const more = 'action A\n    says "a" if true\n    else "b" { skip }\nshow s says "a" if true else "b"\n';
    expect(format(new Source("s.steps", SPEC + more))).toMatchObject({ text: SPEC + more });
  });
});

describe("a show with a parameter", () => {
  test("labels its participant, and the events that change it", async () => {
    const { trace, model } = await failure(SPEC);
    const { columns, columnLabels, events } = causality(trace, model);
    expect(columns).toEqual(["P(1)", "P(2)"]);
    expect(columnLabels).toEqual([["clock 0"], ["clock 0", "follower"]]);
    expect(events.map(({ labels }) => labels)).toEqual([
      ["clock 1", "ahead", "finished"],
      ["clock 2", "ahead", "finished"],
    ]);
  });

  test("labels the member of the process that has its name, if there are several", async () => {
    const processes = "process A(i in {1}) { a: n := n + 1 }\nprocess B(i in {1}) { b: n := n + 1 }";
    const shows = 'show B(i in {1}) says "mine"\nshow other(i in {1}) says "whose?"';
    const { trace, model } = await failure(`spec S\nvar n: 0..2 = 0\ninvariant I: n < 2\n${processes}\n${shows}`);
    expect(causality(trace, model).columnLabels).toEqual([[], ["mine"]]);
  });

  test("is printed only while it says something", async () => {
    const { result, model } = await failure(SPEC);
    expect(formatReport(result, { model }).match(/finished\(\d\):[^;\n]*/g)).toEqual([
      "finished(1): finished",
      "finished(2): finished",
    ]);
  });

  test("has a limited number of lines", async () => {
    const { trace } = await failure(withCounter("action A { n := 1 }\nshow s(i in 1..1000000000, j in {0}) = i"));
    const shows = trace.states[0]?.shows;
    expect(shows?.[0]).toEqual({ name: "s(1, 0)", key: { tuple: [1, 0] }, value: 1 });
    expect(shows?.slice(256)).toEqual([{ name: "s", value: { fault: "a `show` has at most 256 lines" } }]);
  });

  test.each([
    ["show s(i in 0..n) = i", "the set of a `show`"],
    ["show s(i in 0..1 when n == i) = i", "the set of a `show`"],
    ["show s(i: bool) = i", "needs a set to range over"],
    ["show s(i) = i", "needs a set to range over"],
    ['show s says "a" if n', "must be a bool"],
    ['show s says "a" if true else "{m}"', "`m`"],
  ])("%s is refused", (line, words) => {
    const { diagnostics } = compile(withCounter(`action A { n := 1 }\n${line}`));
    expect(diagnostics[0]?.message).toContain(words);
  });
});
