import { describe, expect, it } from "vitest";
import {
  check,
  type FormatReportOptions,
  formatReport,
  formatTrace,
  simulate,
  type Trace,
} from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";

async function report(text: string, options: FormatReportOptions = {}): Promise<string[]> {
  const model = modelOf(text);
  const result = await check(model, { engine: "reference" });
  return formatReport(result, { format: "csv", model, ...options })
    .trimEnd()
    .split("\n");
}

async function markdown(text: string, columns?: string[]): Promise<string[]> {
  return (await report(text, { format: "markdown", columns })).map((line) => line.replace(/ +/g, " "));
}

const race = `spec Race
var flag: 1..3 -> bool = [i in 1..3: false]
var node: {term: 0..1, vote: 0..1} = {term: 0, vote: 0}
var still: 0..5 = 5
process P(i in 1..2) {
  var j: 0..1 = 0
  raise says "{i} raises": flag[i] := true  j := 1  node.term := 1
}
show up(i in 1..2) says "{flag[i]}"
show still = still + node.term
invariant One: not (flag[1] and flag[2])`;

describe("the columns of a table", () => {
  it("are by default the parts that change", async () => {
    expect(await report(race)).toEqual([
      "state,step,says,up(1),up(2),show still,P(1),P(2),flag[1],flag[2],node.term,P(1).j,P(2).j,note",
      "0,initial state,,false,false,5,raise,raise,false,false,0,0,0,",
      "1,P(1): raise → done,1 raises,true,false,6,done,raise,true,false,1,1,0,",
      "2,P(2): raise → done,2 raises,true,true,6,done,done,true,true,1,1,1,One fails",
    ]);
  });

  it("are chosen by name or as expressions", async () => {
    const columns = ["P(2)", "P.j", "flag", "up(2)", "still", "show still", "(node)", "One", "0 - still", "P(2)"];
    const lines = await report(race, { columns });
    expect(lines[0]).toBe(
      "state,step,says,P(2),P(1).j,P(2).j,flag[1],flag[2],flag[3],up(2),still,show still,(node),One,0 - still,note",
    );
    expect(lines[3]).toContain('done,1,1,true,true,false,true,5,6,"{term: 1, vote: 0}",false,-5,One fails');
  });

  it("have the reason if an expression has no value", async () => {
    const [, first, second] = await report(race, { columns: ["1 div node.term"] });
    expect(first).toMatch(/,"?\? \(.*\)"?,$/);
    expect(second).toMatch(/,1,$/);
  });

  it("refuse a wrong expression, and one without the model", async () => {
    await expect(report(race, { columns: ["flga[1]"] })).rejects.toThrow(/the column `flga\[1\]` is wrong/);
    await expect(report(race, { columns: ["still + 1"], model: undefined })).rejects.toThrow("the option `model`");
    expect((await report(race, { columns: ["P"], model: undefined }))[0]).toBe("state,step,says,P(1),P(2),note");
  });

  it("warn in another format", async () => {
    const warnings: string[] = [];
    await report(race, { format: "json", columns: ["P"], onWarning: (text) => warnings.push(text) });
    expect(warnings).toEqual(['the option `columns` has no effect: it needs the format "text" or "markdown" or "csv"']);
  });

  it("split a large function only if few elements change", async () => {
    const spec = (change: string) => `spec Wide
      var f: 1..30 -> 0..1 = [i in 1..30: 0]
      action A { ${change} }
      invariant Zero: f[7] == 0`;
    expect((await report(spec("f[7] := 1")))[0]).toBe("state,step,f[7],note");
    expect((await report(spec("f := [i in 1..30: 1]")))[0]).toBe("state,step,f,note");
    expect((await markdown(spec("f := [i in 1..30: 1]")))[5]).toMatch(
      /\| \*\*\\\[1\]: 1, .*\\\[8\]: 1, 22 more\*\* \|$/,
    );
  });
});

describe("the last row of a table", () => {
  const blink = (fairness: string) => `spec Blink
    var n: 0..3 = 0
    ${fairness} action Up { n := if n == 2 then 1 else n + 1 }
    property Ends: eventually n == 3`;

  it("goes back to the start of a loop", async () => {
    expect((await markdown(blink("fair"))).slice(4)).toEqual([
      "| 0 | initial state | 0 |",
      "| 1 | Up ← *the loop begins here* | **1** |",
      "| 2 | Up | **2** |",
      "| ↻ | Up ← *back to state 1, for ever* | **1** |",
    ]);
    expect((await report(blink("fair"))).at(-1)).toBe('1,Up,1,"back to state 1, for ever: Ends fails"');
  });

  it("stays for ever", async () => {
    expect((await markdown(blink(""))).at(-1)).toBe("| ↻ | stays here for ever | 0 |");
  });

  it("is a step that ends in an error", async () => {
    const climb = "spec Climb var n: 0..1 = 0 action Up { n := n + 1 }";
    expect((await report(climb)).at(-1)).toBe(",Up,,ends in an error: error in Up");
    expect((await report(climb, { format: "svg" })).join("")).toContain("error in Up");
  });
});

it("shows only the changes of a long set in Markdown, and its whole value in CSV", async () => {
  const text = `spec Bag
    var s: set of 0..40 = {i in 0..40: i < 20}
    var n: 0..2 = 0
    action A { if n == 0 { s := (s \\ {3}) union {33} }  n := n + 1 }
    invariant Few: n < 2`;
  expect((await markdown(text)).slice(-2)).toEqual(["| 1 | A | **− 3, + 33** | **1** |", "| 2 | A | … | **2** |"]);
  expect((await report(text)).at(-1)).toContain("18, 19, 33}");
});

it("has the last run of a simulation without a failure", async () => {
  const model = modelOf("spec Up var n: int = 0 action Up { n := n + 1 }");
  const result = await simulate(model, { engine: "reference", runs: 1, steps: 2, seed: 1 });
  expect(formatReport(result, { format: "csv" })).toBe("state,step,n,note\n0,initial state,0,\n1,Up,1,\n2,Up,2,\n");
});

describe("text of a spec", () => {
  const traceOf = (said: string): Trace => ({
    variables: [],
    states: [{ step: undefined, values: [], shows: [{ name: "s", value: { said } }] }],
  });

  it.each([
    ["=1+1", "'=1+1"],
    ["  @SUM(A1)", "'  @SUM(A1)"],
    ["+1", "'+1"],
    ["-1+2", "'-1+2"],
    ["＝1", "'＝1"],
    ["\t=1", "␉=1"],
    ["\r=1", "␍=1"],
    ['a",=1', '"a"",=1"'],
    ["a;=1", '"a;\'=1"'],
    ["1-2", "'1-2"],
    ["1/2", "'1/2"],
    ["007", "'007"],
    ["May 1", "'May 1"],
    ["9007199254740991", "'9007199254740991"],
    ["-12", "-12"],
    ["1 waits; 2 enters", '"1 waits; 2 enters"'],
    ["a-b = 1/2", "a-b = 1/2"],
  ])("%j is %j in CSV", (text, field) => {
    expect(formatTrace(traceOf(text), { format: "csv" }).split("\n")[1]).toBe(`0,initial state,${field},`);
  });

  it.each([
    ["<img src=x>", "\\<img src=x>"],
    ["![a](b)", "!\\[a](b)"],
    ["a \\| b\nc", "a \\\\\\| b␊c"],
    ["*a* _b_ `c` ~d~ $e$ f_g", "\\*a\\* \\_b\\_ \\`c\\` \\~d\\~ \\$e\\$ f_g"],
    ["&lt;", "\\&lt;"],
    ["www.a.example me@a.example #1", "www&#8288;.a.example me@&#8288;a.example #&#8288;1"],
    ["https://a.example", "https:&#8288;/&#8288;/a.example"],
  ])("%j is %j in Markdown", (text, cell) => {
    const line = formatTrace(traceOf(text), { format: "markdown" }).split("\n")[2];
    expect(line?.replace(/ +/g, " ")).toBe(`| 0 | initial state | ${cell} |`);
  });
});
