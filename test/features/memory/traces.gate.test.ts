import { describe, expect, it } from "vitest";
import { toTraceJson } from "../../../src/check/report/formats/json.js";
import { present } from "../../../src/core/base/present.js";
import { check, formatReport, formatTrace, stateGraph } from "../../../src/index.js";
import { completeTrace } from "../../../src/tools/stepping/complete-trace.js";
import { executedText } from "../../../src/tools/stepping/executed-text.js";
import { replay } from "../../../src/tools/stepping/replay.js";
import { createStepper, type StepperStep } from "../../../src/tools/stepping/stepper.js";
import { violations } from "../../support/schema.js";
import { modelOf } from "../../support/spec.js";

/** `Other` assigns all variables, so that no cell is the process's own. */
function specWith(declarations: string, memory = "memory sequential"): string {
  return `spec S
    var x: 0..3 = 0
    var y: 0..3 = 3
    var f: 1..2 -> 0..3 = [_: 0]
    var o: {a: 0..1}? = none
    ${declarations}
    process Other { a: x := 1  b: y := 1  c: f[1] := 1  d: o := none }
    model m { ${memory} }`;
}

function lineOf({ description, changes }: StepperStep): string {
  return [description, ...changes].join(" | ");
}

/** For each of `wanted`, takes the first step whose line contains it. */
function walk(text: string, ...wanted: readonly string[]) {
  const stepper = createStepper(modelOf(text));
  const start = present(stepper.initialStates()[0]);
  let state = start;
  const steps = wanted.map((part) => {
    const step = present(stepper.steps(state).find((each) => lineOf(each).includes(part)));
    state = step.state ?? state;
    return step;
  });
  return { stepper, state, steps, lines: steps.map(lineOf), trace: stepper.trace(start, steps) };
}

describe("the parts of a split step", () => {
  it("show each access and choice once, and the sentence at the last one", () => {
    const spec = specWith(`process P { a says "adds {k}": pick k in 1..2 { x := x + k  if y == 0 { skip } } }`);
    const { lines, trace } = walk(spec, "k = 2", "P:", "P:");
    expect(lines).toEqual([
      "P: in a with k = 2 — P reads x = 0",
      "P: in a — P writes x | x: 0 → 2",
      "P: a → done — adds 2 | reads y = 3",
    ]);
    expect(formatTrace(trace)).toMatch(/adds 2 — P: a → done\s+reads y = 3/);
  });

  it("differ from a jump to the same label, and hide the choices that come later", () => {
    const spec = specWith("process P { a: x := 1  pick k in 1..2 { y := k }  goto a }");
    expect(walk(spec, "P:", "P:").lines).toEqual(["P: in a | x: 0 → 1", "P: a → a with k = 1 | y: 3 → 1"]);
  });

  it("show a call and its return once", () => {
    const spec = specWith(`procedure get(): 0..3 { load: return min({x, y}) }
      process P { var got: 0..3 = 0  a: x := y  got := get() }`);
    const { steps } = walk(spec, "P:", "P:", "P:", "P:");
    expect(steps.flatMap(({ step }) => step.calls ?? []).map(({ kind }) => kind)).toEqual(["call", "return"]);
    expect(steps.at(-1)?.step.to).toBe("done");
  });

  it("show a waiting write, and the read that sees it", () => {
    const { lines } = walk(specWith("process P { a: x := 2  y := x }", "memory tso"), "P:", "P:");
    expect(lines).toEqual(["P: in a | x := 2 waits", "P: in a | reads x = 2"]);
  });

  it.each([
    ["x := 2  y := 2", "tso", ["P:"], "P: in a — P writes x | x := 2 waits"],
    ["x := 0  y := 2", "sequential", ["P:"], "P: in a — P writes x | x := 0"],
    ["when x == 1 or y == 1", "sequential", ["P:", "Other", "P:"], "P: in a — P reads y = 3, and must test again"],
  ])("say their access in a narrated process: %s", (code, level, steps, line) => {
    const spec = specWith(`process P { a says "goes on": ${code} }`, `memory ${level}`);
    expect(walk(spec, ...steps).lines.at(-1)).toBe(line);
  });

  it("give a sentence the message of an earlier part", () => {
    const spec = specWith(`channel box of 0..3
      process Q { a: send 2 to box }
      process P { a says "stores {n}": receive n from box  x := n }`);
    expect(walk(spec, "Q:", "P:", "P:").lines.at(-1)).toBe("P: a → done — stores 2 | x: 0 → 2");
  });

  it("have the text of their read, and only their own statements", () => {
    const { stepper, steps, trace } = walk(specWith("process P { a: y := 1  x := 1 + f[2] }"), "P:", "P:", "P:");
    const { model } = stepper;
    const texts = steps.map((taken, at) => {
      const spans = [...executedText(model, present(trace.states[at]), taken), ...(taken.step.readSpans ?? [])];
      return spans.map((span) => model.source.slice(span)).join(" ");
    });
    expect(texts).toEqual(["a: y := 1", "a: f[2]", "a: x := 1 + f[2]"]);
  });

  it("differ if only one has passed the process's own cell", () => {
    const { stepper, state } = walk(
      specWith(`var n: 1..2 -> 0..3 = [_: 0]
        process P(i in 1..2) { a: x := 1  n[i] := max({n[j] for j in 1..2}) }`),
    );
    const own = stepper.steps(state).filter(({ actor }) => actor === "P(1)");
    expect(own.map(lineOf)).toEqual(["P(1): in a | x: 0 → 1 | knows n[1] = 0", "P(1): in a | x: 0 → 1"]);
    expect(stepper.steps(present(own[0]?.state)).map(lineOf)).toContain("P(1): in a | reads n[2] = 0");
  });
});

describe("a sentence", () => {
  const sentenceAfter = (text: string, code: string, level: string, steps: string) => {
    const spec = specWith(`process P { var v: 0..3 = 0  a says ${text}: ${code} }`, `memory ${level}`);
    const last = present(walk(spec, ...[...steps].map((each) => (each === "P" ? "P:" : "Other:"))).steps.at(-1));
    expect(last.step.isUnfinished).toBeUndefined();
    return last.step.says;
  };

  it.each([
    ['"{x}"', "x := 2", "tso", "P", "2"],
    ['"{x}"', "x := 2", "safe", "P", "2"],
    ['"{x} {y}"', "x := 2  y := x", "tso", "PPP", "2 2"],
    ['"{x}"', "y := x", "sequential", "POP", "0"],
    ['"{x} {y}"', "y := x", "safe  atomic x", "POP", "0 0"],
    ['"zero" if x == 0 else "one"', "y := x", "sequential", "POP", "zero"],
    ['"{x}"', "x := 2  y := 2", "sequential", "POP", "2"],
    ['"{x}"', "x += 2", "sequential", "POP", "2"],
    ['"{f[1]}"', "for j in 1..2 { v += f[j] }", "sequential", "POOOP", "0"],
    ['"{f[1]}"', "let all = f  v := all[1]", "sequential", "POOOP", "0"],
    ['"{f[1]}"', "f := [_: 2]", "sequential", "POOOP", "2"],
    ['"{f[2]}"', "f[2] := 2 + max({f[j] for j in 1..2})", "sequential", "PPP", "2"],
    ['"{o.a}"', "o := {a: 1}  v := o.a  y := 0", "sequential", "PPOOOOP", "1"],
  ])("%s has the values of `%s` under %s", (text, code, level, steps, expected) => {
    expect(sentenceAfter(text, code, level, steps)).toBe(expected);
  });

  it.each([
    ['"{f[1]}"', "when forall j in 1..2: f[j] == 0", "sequential", "POOOP"],
    ['"{x}"', "v := x + x", "sequential", "POP"],
    ['"gives up"', 'either take says "takes {x}" { v := x + x } or { skip }', "sequential", "POP"],
    ['"{x}"', "x := 2  v := x", "sequential", "POP"],
    ['"{x}"', "if x == 0 { f[1] := y }", "sequential except x", "POP"],
  ])("%s is omitted if it could be false of `%s`", (text, code, level, steps) => {
    expect(sentenceAfter(text, code, level, steps)).toBeUndefined();
  });

  it("keeps the process's own cell beside a quantifier", () => {
    const spec = specWith(`var n: 1..3 -> 0..3 = [_: 0]
      process P(i in 1..3) { a: n[i] := 1  b says "has {n[i]}": when forall j in 2..3: n[j] == 0 }`);
    expect(walk(spec, "P(1)", "P(1)", "P(1)").steps.at(-1)?.step.says).toBe("has 1");
  });
});

describe("a note under `memory tso`", () => {
  const notesAfter = (...steps: string[]) => {
    const spec = specWith("process P { a: x := 2  b: when y > 0 }  process Q { a: when x < 3 }", "memory tso");
    return formatTrace(walk(spec, ...steps).trace).match(/(passes|misses|step \d read).*/g);
  };
  const PASSES = "passes its own waiting write `x := 2` of step 1";
  const MISSES = "misses the waiting write `x := 2` of step 1";

  it.each([
    [
      ["P:", "P:", "Q:", "flush P"],
      [PASSES, MISSES],
    ],
    [["P:", "Q:"], [MISSES]],
    [["P:", "P:", "Other:", "flush Other", "flush P"], [PASSES]],
    [["P:", "Q:", "flush P", "P:"], ["step 2 read `x` before this write"]],
    [["P:", "P:"], null],
  ])("names the write that needs a fence in %j", (steps, notes) => {
    expect(notesAfter(...steps)).toEqual(notes);
  });
});

describe("a report under `memory`", () => {
  const reportOn = async (text: string) => {
    const model = modelOf(`spec S  var f: 1..2 -> 0..1 = [_: 0]\n${text}\nmodel m { memory sequential }`);
    return formatReport(await check(model, { engine: "reference" }), { model });
  };

  it("says if a quantifier reads downwards", async () => {
    const scan = (start: number) => `process W { a: f[${start}] := 1  b: f[${3 - start}] := 1 }
      process P { a: if forall j in 1..2: f[j] == (if j == ${start} then 0 else 1) { bad: skip } }
      invariant Good: not P at bad`;
    expect(await reportOn(scan(2))).toContain("read `f[2]` before `f[1]`");
    expect(await reportOn(scan(1))).not.toContain("every order");
  });

  it("names a half-done step in the verdict", async () => {
    const report = await reportOn("process P { cs: f[1] := 1  f[2] := 1 }  invariant Held: P at cs => f[1] == 0");
    expect(report).toContain("Fails: Held. The trace ends while P is halfway through cs");
  });

  it("does not know a value before its write", () => {
    const spec = specWith("var own: 0..1 = 0  process P { a: own := 1  x := own }");
    expect(formatTrace(walk(spec, "P:").trace)).not.toContain("knows");
  });

  it("lets a safe write begin and end", () => {
    const { trace } = walk(specWith("", "memory safe"), "Other:", "flush");
    expect(formatTrace(trace)).toMatch(/x := 1 begins\s+2 +x := 1 ends/);
  });
});

describe("the reads that a report names", () => {
  it.each([
    ["let old = x  if x == old { assert old > 0 }", "sequential", /✗ +P: a.*\s+reads x = 0\n/],
    ["let k = 1  assert f[k] > 0", "sequential", /✗ +P: a.*\s+reads f\[1\] = 0\n/],
    ["own := 1  b: v := x + own  y := v  c: assert false", "sequential", /knows own = 1; reads x = 0/],
    ["x += 1  b: assert false", "sequential  atomic P.a", /reads x = 0; x := 1\n/],
    ["v := 1  b: x := v  c: assert false", "tso", /b → c\s+x := 1 waits\n/],
  ])("are those of shared cells in `%s`", async (code, level, expected) => {
    const spec = specWith(`var own: 0..1 = 0  process P { var v: 0..3 = 0  a: ${code} }`, `memory ${level}`);
    expect(formatReport(await check(modelOf(spec), { engine: "reference" }))).toMatch(expected);
  });
});

describe("a wait in a split step", () => {
  it("says that it reads again, and lists no read for that decision", () => {
    const { lines } = walk(specWith("process P { a: when x == 1 or y == 1 }"), "P:", "Other", "P:", "P:");
    expect(lines.slice(2)).toEqual(["P: in a, must test again | reads y = 3", "P: a → done | reads x = 1"]);
  });

  it.each([
    "when x == 1 or y == 1",
    "when exists k in 1..2: f[k] == 1",
    "pick k in {j in 1..2: f[j] == 1} { x := k }",
    "either { when x == 1 or y == 1 } or { when x == 0 and y == 2 }",
  ])("is explained as without `memory`: %s", (wait) => {
    const process = `process P { a: ${wait} }`;
    const [split, whole] = [walk(specWith(process), "P:"), walk(specWith(process, ""))];
    expect(split.stepper.blocked(split.state)).not.toEqual([]);
    expect(split.stepper.blocked(split.state)).toEqual(whole.stepper.blocked(whole.state));
  });
});

describe("an error in a split step", () => {
  it.each(["x := f[y]", "x := y + o.a", "x := x + y + 1", "y += 1", "x := 1  assert x == y"])(
    "is explained as without `memory`: %s",
    (code) => {
      const faultUnder = (memory: string) => {
        const { stepper, state } = walk(specWith(`process P { a: ${code} }`, memory));
        let [step] = stepper.steps(state);
        while (step?.state) [step] = stepper.steps(step.state);
        return present(step?.fault);
      };
      expect(faultUnder("memory sequential")).toEqual(faultUnder(""));
    },
  );
});

describe("a trace under `memory`", () => {
  const spec = specWith(`process P(i in 1..2) { a: x := 2 + max({f[j] for j in 1..2}) }
    invariant Small: x < 2`);
  const reads = ["P(2): in a | reads f[2]", "P(1): in a | reads f[2]"];

  it("gets its log back from JSON, although its states look alike", () => {
    const { stepper, trace } = walk(spec, ...reads);
    const json = toTraceJson(trace);
    const states = json.states.map((state) => ({ ...state, values: Object.values(state.values) }));
    expect(completeTrace({ ...json, states, loop: undefined }, stepper)).toEqual(trace);
  });

  it("is replayed with the same reads after an edit", () => {
    const { trace, lines } = walk(spec, ...reads);
    const { stepper } = walk(spec.replace("var x", "var added: bool = false\nvar x"));
    expect(replay(stepper, trace)?.steps.map(lineOf)).toEqual(lines);
  });

  it("has its reads and no log in each format", async () => {
    const model = modelOf(spec);
    const result = await check(model);
    const trace = present(result.claims.find(({ name }) => name === "Small")?.trace);
    const json = formatReport(result, { source: model.source, format: "json" });
    const texts = [
      json,
      formatTrace(trace, { full: true }),
      ...(["itf", "mermaid", "markdown"] as const).map((format) => formatReport(result, { format })),
      JSON.stringify(await stateGraph(modelOf(specWith("process P { a: x := f[1] }")))),
    ];
    for (const text of texts) {
      expect(text).toMatch(/reads f\W+1\W+= 0/);
      expect(text).not.toMatch(/\b(log|mark|effect|t)#\d/);
    }
    expect(violations("check", JSON.parse(json))).toEqual([]);
  });
});

describe("the legend of a report", () => {
  const reportOf = async (code: string): Promise<string> => {
    const spec = specWith(`var own: 0..1 = 0  process P { var v: 0..3 = 0  a: ${code}  c: assert false }`);
    return formatReport(await check(modelOf(spec), { engine: "reference" }));
  };

  it.each([
    ["x += 1", ["`in a`: that statement is not finished, because each shared read or write is a step."]],
    [
      "own := 1  b: v := x + own  y := v",
      [
        "`in b`: that statement is not finished, because each shared read or write is a step.",
        "`knows own = 1`: no other process writes this, so reading it takes no step.",
      ],
    ],
    ["x := 1", null],
  ])("explains only the notation that the trace of `%s` has", async (code, legend) => {
    expect((await reportOf(code)).match(/^`.*/gm)).toEqual(legend);
  });
});
