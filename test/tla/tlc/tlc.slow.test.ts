import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { runTlc } from "../../../src/cli/tlc/run.js";
import { useLanguage } from "../../../src/core/report/values.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const folder = mkdtempSync(join(tmpdir(), "everystep-tlc-"));
cpSync(fileURLToPath(new URL("probes", import.meta.url)), folder, { recursive: true });
const path = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(path(name), "utf8");

afterAll(() => {
  rmSync(folder, { recursive: true });
  useLanguage("steps");
});

async function tlc(module: string, ...flags: string[]): Promise<{ status: number; text: string }> {
  let text = "";
  const status = await runTlc([path(module), ...flags], (part) => {
    text += part;
  });
  return { status, text };
}

function write(name: string, body: string, config: string): string {
  writeFileSync(path(`${name}.tla`), `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, TLC\n${body}\n====\n`);
  writeFileSync(path(`${name}.cfg`), config);
  return name;
}

const counter = "VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = (x + 1) % 3 /\\ y' = y\n";

/** Each `.out` file has the flags, the exit status, and the lines of TLC's output that scripts read. */
describe("the lines and the exit status of TLC", () => {
  /** The lines of TLC that differ here. */
  const differences: Readonly<Record<string, RegExp>> = {
    // Negative numbers are accepted.
    CfgNegative: /^exit/,
    // `-nowarning` changes no count.
    GuardAfterNoWarning: /states generated/,
    // An incomplete successor is neither shown nor counted.
    Unassigned: /^State 2|x = 1|y = null|states generated/,
    // Variables are in the order of their declaration.
    VariableOrder: /^\/\\ a/,
  };
  const names = readdirSync(folder).flatMap((file) => (file.endsWith(".out") ? [file.slice(0, -4)] : []));
  test.each(names)("%s", async (name) => {
    const [head = "", ...lines] = read(`${name}.out`).trimEnd().split("\n");
    const flags = head === "flags: -" ? [] : head.split(" ").slice(1);
    const { status, text } = await tlc(
      name,
      ...flags.map((each) => (/^(states|graph|trace)/.test(each) ? path(each) : each)),
    );
    const printed = [`exit: ${status}`, ...text.split("\n").map((line) => line.replace(/ at \d{4}-.*/, ""))];
    const expected = lines.filter((line) => !differences[name]?.test(line));
    let found = 0;
    for (const line of printed) if (line === expected[found]) found += 1;
    expect(expected.slice(found), text).toEqual([]);
    expect(text.includes("No error has been found")).toBe(status === 0);
  });
});

test.each(["<>FALSE", "[](x = 1 => [](x = 1))"])("a simulation that violates %s ends with 13", async (property) => {
  const name = write("Walked", `${counter}P == ${property}`, "INIT Init NEXT Next PROPERTY P");
  expect((await tlc(name, "-simulate", "num=1")).status).toBe(13);
});

test.each([
  ["PROPERTY Live", [], 255],
  ["PROPERTY Live", ["-simulate", "num=1"], 255],
  ["PROPERTY Live INVARIANT Below2", [], 255],
  ["PROPERTY Live INVARIANT Below1", [], 12],
  ["INVARIANT Moves", [], 76],
  ["", [], 0],
])("an action that omits a variable of its subscript, with %j %j, gives %i", async (config, flags, expected) => {
  const body = String.raw`${counter}Spec == Init /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(x' = 1)
Live == <>(x = 2)  Below1 == x < 1  Below2 == x < 2  Moves == x = 1 => ENABLED <<x' = 0>>_<<x, y>>`;
  const { status, text } = await tlc(write("Omits", body, `SPECIFICATION Spec ${config}`), ...flags);
  expect(status).toBe(expected);
  expect(/^The action formula A .* the variable y occurring in the state formula v\.$/m.test(text)).toBe(status > 12);
});

describe("warnings", () => {
  test.each([
    ["Continue", ["-continue"], "A claim is violated"],
    ["NoInit", [], "There is no initial state"],
    ["CfgLexError", [], "after the `;` in line 2 is ignored"],
  ])("the status 0 of %s has one, also with -nowarning", async (name, flags, warning) => {
    const { status, text } = await tlc(name, "-nowarning", ...flags);
    expect(status).toBe(0);
    expect(text).toMatch(new RegExp(`^Warning: .*${warning}`, "m"));
  });

  test("liveness behind a constraint has TLC's verdict", async () => {
    const body = "VARIABLE x\nSpec == x = 0 /\\ [][x' = x + 1]_x /\\ WF_x(x' = x + 1)\nP == <>(x < 0)\nC == x < 3";
    const { status, text } = await tlc(write("Bounded", body, "SPECIFICATION Spec PROPERTY P CONSTRAINT C"));
    expect(status).toBe(0);
    expect(text).toContain("never leave the constraint C.\nModel checking completed.");
  });

  test("a search that is stopped has no verdict", async () => {
    const body = `VARIABLE x\nInit == x = 0\nNext == x' = x + 1 /\\ TLCSet("exit", x = 5)`;
    const { text } = await tlc(write("Stopped", body, "INIT Init NEXT Next"));
    expect(text).toContain("there is no verdict");
    expect(text).not.toContain("No error");
  });
});

describe("flags", () => {
  test("those of Java and of TLC's data structures are ignored, but for the folder of states", async () => {
    const before = readdirSync(folder);
    const java = "-XX:+UseParallelGC -Xss16m -Xmx8g -Dfile.encoding=UTF-8 -cp tla2tools.jar tlc2.TLC";
    const flags = `${java} -lncheck final -cleanup -fp 3 -checkpoint 0 -gzip -metadir ${path("meta")}`.split(" ");
    const { status, text } = await tlc("Constraint.tla", ...flags, "-dumptrace", "tlc", path("trace.tlc"));
    expect(status).toBe(0);
    expect(text).not.toContain("Warning");
    expect(readdirSync(folder).sort()).toEqual([...before, "meta"].sort());
  });

  test.each([
    ["-dfid 3", "`-dfid` is not supported"],
    ["-simulate file=a", "needs a number of runs"],
    ["-dump dot,wavy a", "`-dump wavy` is not supported"],
    ["-dumpTrace xml a", "`-dumpTrace xml` is not supported"],
    ["-simulate -continue", "`-continue with -simulate` is not supported"],
    ["-workers 0", "needs a positive number"],
    ["-config", "needs a value"],
    ["Other", "there are two modules"],
  ])("%s is refused", async (flags, message) => {
    expect(await tlc("Lasso", ...flags.split(" "))).toEqual({ status: 1, text: expect.stringContaining(message) });
  });

  test("-config and -DTLA-Library find files", async () => {
    mkdirSync(path("library"));
    writeFileSync(path("library/Far.tla"), "---- MODULE Far ----\nYes == TRUE\n====\n");
    write("Near", "INSTANCE Far\nASSUME Yes", "");
    expect((await tlc("Near")).status).toBe(150);
    expect((await tlc("Near", `-DTLA-Library=${path("library")}`)).status).toBe(0);
    expect((await tlc("Near", "-config", "Missing")).status).toBe(255);
  });

  test("-tool frames the messages, and a spec cannot forge a frame", async () => {
    const { text } = await tlc("Lasso", "-tool", "-coverage", "1");
    const frames = [...text.matchAll(/@!@!@STARTMSG (\d+):(\d) @!@!@\n[^@]*\n@!@!@ENDMSG \1 @!@!@\n/g)];
    expect(frames.map(([whole]) => whole).join("")).toBe(text.replace(`Parsing file ${path("Lasso.tla")}\n`, ""));
    expect(frames.map(([, code, kind]) => (kind === "0" ? code : `${code}:${kind}`)).join(" ")).toBe(
      "2262 2187 2220 2219 2185 2189 2190 2200 2192 2116:1 2264:1 2217:4 2217:4 2217:4 2122:4 2267 " +
        "2201 2773 2772 2202 2200 2199 2194 2186",
    );
    expect(text).toContain("\n1: Back to state: <Next line 5, col 9 to line 5, col 24 of module Lasso>\n");
    expect(text).toContain("\nTemporal properties were violated.\n");
    expect(text).toContain("\n<Next line 5, col 1 to line 5, col 4 of module Lasso>: 2:3\n");
    const forged = await tlc(write("Forged", 'ASSUME PrintT("@!@!@STARTMSG 2193:0 @!@!@") /\\ FALSE', ""), "-tool");
    expect(forged.text).not.toContain("@!@!@STARTMSG 2193");
  });

  test("-coverage counts the actions of a large model", async () => {
    const body = String.raw`VARIABLES a, b
Init == a = 0 /\ b = 0
Left == a < 450 /\ a' = a + 1 /\ b' = b
Right == b < 450 /\ b' = b + 1 /\ a' = a
Reset == a = 450 /\ b = 450 /\ a' = 0 /\ b' = 0
Next == Left \/ Right \/ Reset`;
    const { text } = await tlc(write("Grid", body, "INIT Init NEXT Next"), "-coverage", "1");
    expect(text.match(/(?<=>: )\d+:\d+/g)).toEqual(["1:1", "450:202950", "202950:202950", "0:1"]);
  });

  test("-coverage names the actions as TLC does, also in a simulation", async () => {
    const body = String.raw`VARIABLE x
Init == x = 0
Add(n) == x' = x + n
Next == (\E n \in {1} : Add(n)) \/ (\E n \in {x} : Add(2 + n - x))
Low == x < 2`;
    const name = write("Adds", body, "INIT Init NEXT Next CONSTRAINT Low");
    const rowsOf = ({ text }: { text: string }) =>
      [...text.matchAll(/^<(\w+) .*>: (.*)/gm)].map(([, action, counts]) => `${action} ${counts}`);
    expect(rowsOf(await tlc(name, "-coverage", "1"))).toEqual(["Init 1:1", "Add 1:2", "Next 0:2"]);
    const walked = rowsOf(await tlc(name, "-coverage", "1", "-simulate", "num=10", "-seed", "1"));
    expect(walked).toEqual(["Init 1:1", "Add 10:20", expect.stringMatching(/^Next 0:1\d$/)]);
  });

  test("-tool names the file of each module, and the place of each error", async () => {
    const parsing = (text: string) => /ENDMSG 2220 @!@!@\n(.*?)@!@!@STARTMSG 2219/s.exec(text)?.[1];
    write("Inner", "Wrong == y + 1", "");
    const { status, text } = await tlc(write("Outer", "INSTANCE Inner", ""), "-tool");
    expect(status).toBe(150);
    expect(parsing(text)).toContain(`Parsing file ${path("Outer.tla")}\nParsing file ${path("Inner.tla")}\n`);
    expect(parsing(text)).toMatch(
      /module Inner\n.*\*\*\* Errors: 1\n\nline 3, col 10 to line 3, col 10 of module Inner\n\nE/s,
    );
    const body = `${counter}ASSUME PrintT("hello")\nInv == <<1>>[2] = x`;
    const failed = await tlc(write("Prints", body, "INIT Init NEXT Next INVARIANT Inv"), "-tool");
    expect(parsing(failed.text)).toBe(`Parsing file ${path("Prints.tla")}\n`);
    expect(failed.text).toMatch(/2185.*"hello".*Line 7, column \d+ to line 7, column \d+ in Prints\n/s);
  });

  test("-difftrace leaves out what stays", async () => {
    const { text } = await tlc(write("Diff", `${counter}I == x < 1`, "INIT Init NEXT Next INVARIANT I"), "-difftrace");
    expect(text).toContain("of module Diff>\n/\\ x = 1\n\n");
  });

  test("-simulate stops at the first violation, and -depth counts steps", async () => {
    const name = write("Walk", `${counter}I == x < 2`, "INIT Init NEXT Next INVARIANT I");
    expect((await tlc(name, "-simulate", "-depth", "2", "-seed", "-7")).status).toBe(12);
    expect((await tlc(name, "-simulate", "num=1000000000000")).status).toBe(12);
    const { status, text } = await tlc(name, "-simulate", "num=5", "-depth", "1");
    expect(status).toBe(0);
    expect(text).toContain("The number of states generated: 10\n");
  });
});

test.each([
  ["x = 2", "", 0],
  ["x = 2 /\\ x' = 0", "", 0],
  ["x = 3", "", 10],
  ["x' = x + 2", "", 10],
  ["x = 2", "CONSTRAINT Small", 10],
  ["x = 1 /\\ x' = 2", "ACTION_CONSTRAINT First", 10],
])("_POSSIBLE %s %s has the status %i", async (predicate, section, status) => {
  const body = `${counter}P == ${predicate}\nSmall == x < 2\nFirst == x = 0`;
  expect((await tlc(write("Possible", body, `INIT Init NEXT Next _POSSIBLE P ${section}`))).status).toBe(status);
});

test("a primed level is that of the successor", async () => {
  const next = `Next == x < 3 /\\ x' = TLCGet("level")'`;
  const body = `VARIABLE x\nInit == x = 1\n${next}\nI == x = TLCGet("level")`;
  const { status, text } = await tlc(write("Level", body, "INIT Init NEXT Next INVARIANT I"), "-deadlock");
  expect([status, /\d+ distinct states found/.exec(text)?.[0]]).toEqual([0, "3 distinct states found"]);
});

test("-simulate names the actions of a trace through a wide range, and prints its progress", async () => {
  const body =
    "VARIABLE x\nInit == x = 0\nAdd == \\E n \\in 1..1000000000 : x' = x + n\nNext == x' = x \\/ Add\nI == x < 9";
  const name = write("Drawn", body, "INIT Init NEXT Next INVARIANT I");
  expect((await tlc(name, "-simulate", "-seed", "1")).text).toMatch(
    /State 2: <Add .*\nProgress: \d+ states checked, 1 traces/s,
  );
  const { text } = await tlc(write(name, body, "INIT Init NEXT Next"), "-simulate", "num=4", "-depth", "1", "-tool");
  expect(text).toMatch(/ 2209:0 .*\nProgress\(4\) at .*: 8 states generated, -1 distinct/);
});

describe("-simulate with liveness", () => {
  const actions = String.raw`VARIABLE x
Turn == x < 3 /\ x' = (x + 1) % 3
Leave == x = 2 /\ x' = 9
Up == x' = x + 1
Safe == x = 0 /\ [][Turn \/ Leave]_x
Parity == x % 2
Small == x < 3
P == <>(x = 9)`;
  const run = (spec: string, section = "", depth = "8") => {
    const name = write("Live", `${actions}\nSpec == ${spec}`, `SPECIFICATION Spec PROPERTY P ${section}`);
    return tlc(name, "-simulate", "num=20", "-depth", depth, "-seed", "1", "-deadlock");
  };

  test.each([
    ["Safe", "", 13, "Stuttering"],
    ["Safe /\\ WF_x(Turn) /\\ WF_x(Leave)", "", 13, "Back to state 1: <Turn"],
    ["Safe /\\ WF_x(Turn) /\\ SF_x(Leave)", "", 0, ""],
    ["Safe /\\ WF_x(Turn) /\\ SF_x(Leave)", "CONSTRAINT Small", 0, ""],
    ["x = 0 /\\ [][Up]_x /\\ WF_x(Up)", "", 0, ""],
    ["x = 0 /\\ [][Up]_x /\\ WF_x(Up)", "VIEW Parity", 0, ""],
    ["x = 0 /\\ [][Up]_x", "INVARIANT Small", 12, ""],
    ["x = RandomElement({0, 1}) /\\ [][Turn]_x", "", 13, ""],
    ["Safe /\\ WF_x(Turn /\\ <<1>>[x] = 1)", "", 75, "Evaluating property P failed"],
    [`x = 0 /\\ [][IF TLCGet("level") < 20 THEN Turn ELSE Up]_x /\\ WF_x(Turn \\/ Up)`, "", 0, "P is not checked"],
  ])("%s %s has the status %i", async (spec, section, status, text) => {
    expect(await run(spec, section)).toEqual({ status, text: expect.stringContaining(text) });
  });

  test("an endless walk is checked", async () => {
    expect((await run("x = 0 /\\ [][Turn]_x /\\ WF_x(Turn)", "", "-1")).status).toBe(13);
  });
});

describe("TLCGet about the run", () => {
  const body = String.raw`VARIABLE x
Init == x = 0
A(n) == x = 0 /\ x' = n
B == x > 0 /\ x' = x + 1
Next == B \/ \E n \in {1} : A(n)
I == x < 2
Name == TLCGet("action").name
C == PrintT(<<x, Name>>)
AC == PrintT(<<Name, Name'>>)
Shown == [by |-> Name]
Partial == [n |-> TLCGet("action").context.n]
ASSUME TLCGet("revision").timestamp > 1700000000
ASSUME {<<a.name, a.location.beginLine>> : a \in TLCGet("spec").actions} = {<<"A", 5>>, <<"B", 6>>}
ASSUME {i.name : i \in TLCGet("spec").invariants} = {"I"} /\ TLCGet("spec").impliedtemporals = {}`;
  const lines = async (section: string, pattern: RegExp, ...flags: string[]) =>
    (await tlc(write("About", body, `INIT Init NEXT Next INVARIANT I ${section}`), ...flags)).text.match(pattern);

  test("an ALIAS knows the action, and warns where it fails", async () => {
    expect(await lines("ALIAS Shown", /^(by =|Warning).*/gm)).toEqual(['by = "Init"', 'by = "A"', 'by = "B"']);
    expect(await lines("ALIAS Partial", /ALIAS fails|^. = \d/gm)).toEqual(["ALIAS fails", "x = 0", "n = 1", "x = 2"]);
    expect(await lines("ALIAS I", /not a record/g)).toHaveLength(1);
  });

  test("a constraint knows it only in a simulation, which prints each line once", async () => {
    expect(await lines("CONSTRAINT C", /^<<1.*/gm)).toEqual(['<<1, "UnnamedAction">>']);
    expect(await lines("CONSTRAINT C", /^<<.*/gm, "-simulate")).toEqual(['<<0, "Init">>', '<<1, "A">>', '<<2, "B">>']);
    expect(await lines("ACTION_CONSTRAINT AC", /^<<.*/gm, "-simulate")).toEqual(['<<"Init", "A">>', '<<"A", "B">>']);
  });
});

describe("files", () => {
  test("-dump dot,snapshot writes the graph twice", async () => {
    await tlc("Constraint", "-dump", "dot,snapshot", path("twice"));
    expect(read("twice_snapshot.dot")).toBe(read("twice.dot"));
  });

  test("-dump writes the states", async () => {
    await tlc("Constraint", "-dump", path("all"));
    expect(read("all.dump")).toBe("State 1:\nx = 0\n\nState 2:\nx = 1\n\n");
  });

  test("-dump dot writes the graph, and -dumpTrace the counterexample", async () => {
    await tlc("Dumps", "-dump", "dot,actionlabels", path("g"), "-dumpTrace", "json", path("t.json"));
    expect(read("g.dot")).toContain(String.raw`1 [label="/\\ x = 0\n/\\ y = <<{m}, (0 :> \"s\")>>",style = filled]`);
    expect(read("g.dot")).toContain('\n1 -> 2 [label="A(1)",color="black",fontcolor="black"];\n');
    const state = [0, 1].map((x) => [x + 1, { x, y: [["m"], { 0: "s" }] }]);
    const location = { beginLine: 6, beginColumn: 9, endLine: 6, endColumn: 24, module: "Dumps" };
    const action = [[state[0], { name: "A", location, context: { i: 1 }, parameters: ["i"] }, state[1]]];
    expect(JSON.parse(read("t.json"))).toEqual({ counterexample: { action, state }, vars: ["x", "y"] });
  });

  test("-dump dot,constrained adds the excluded steps, each with its constraint", async () => {
    const body = "VARIABLE x\nInit == x = 0\nNext == x' \\in {x + 1, 0}\nSmall == x < 2\nUp == x' >= x";
    const name = write("Excluded", body, "INIT Init NEXT Next CONSTRAINT Small ACTION_CONSTRAINT Up");
    await tlc(name, "-dump", "dot,constrained,actionlabels", path("c"));
    expect(read("c.dot").match(/^(\d -> )?-\d \[label="[^"]*"/gm)).toEqual([
      '2 -> -1 [label="Next\\nline 7, col 7 to line 7, col 13 of module Excluded"',
      '-1 [label="x = 0"',
      '2 -> -2 [label="Next\\nline 6, col 10 to line 6, col 14 of module Excluded"',
      '-2 [label="x = 2"',
    ]);
    await tlc(name, "-dump", "dot", path("c"));
    expect(read("c.dot")).not.toContain("x = 2");
  });

  test("-dump has the states of a depth-first search that stops itself", async () => {
    const body = `VARIABLE x\nInit == x = 1\nNext == x' \\in {2 * x, 2 * x + 1}\nStop == x = 15 => TLCSet("exit", TRUE)`;
    const name = write("Deep", body, "INIT Init NEXT Next CONSTRAINT Stop");
    await tlc(name, "-Dtlc2.tool.queue.IStateQueue=StateDeque", "-dump", path("deep"));
    expect(
      read("deep.dump")
        .match(/(?<=x = )\d+/g)
        ?.join(),
    ).toBe("1,2,3,6,7,14,15");
  });

  test("-dumpTrace tla defines CounterExample, and replaces its own file", async () => {
    const [first, second] = [0, 1].map((x) => `<<${x + 1}, [x |-> ${x}, y |-> <<{m}, (0 :> "s")>>]>>`);
    const place = '[beginLine |-> 6, beginColumn |-> 9, endLine |-> 6, endColumn |-> 24, module |-> "Dumps"]';
    const action = `[name |-> "A", location |-> ${place}, context |-> [i |-> 1], parameters |-> <<"i">>]`;
    const value = `[action |-> {<<${first}, ${action}, ${second}>>}, state |-> {${first}, ${second}}]`;
    for (const _ of [1, 2]) expect((await tlc("Dumps", "-dumpTrace", "tla", path("Found.tla"))).status).toBe(12);
    expect(read("Found.tla")).toBe(
      `---- MODULE Found ----\nLOCAL INSTANCE TLC\n\nCounterExample == \n\t${value}\n\n====\n`,
    );
  });

  test("the engine is named before the verdict, but not to a tool", async () => {
    expect((await tlc("Constraint")).text).toContain("\nSearched by the compiled engine.\nModel checking completed.");
    expect((await tlc("Constraint", "-tool")).text).not.toContain("Searched by");
  });

  test("-userFile gets the output of Print", async () => {
    const { text } = await tlc("Post", "-userFile", path("user.txt"));
    expect([read("user.txt"), text.includes("\n<<3, 3>>")]).toEqual(["<<3, 3>>\n", false]);
  });

  test.each(["json", "tla", "dot"])("-dumpTrace %s creates the folders of its file", async (format) => {
    const name = write("Folders", `${counter}Low == x < 2`, "INIT Init NEXT Next INVARIANT Low");
    expect((await tlc(name, "-dumpTrace", format, path(`${format}/new/trace`))).status).toBe(12);
    expect(read(`${format}/new/trace`)).toContain("Next");
  });

  test("the options of -dump dot may have capitals", async () => {
    const name = write("Capitals", counter, "INIT Init NEXT Next");
    expect((await tlc(name, "-dump", "dot,actionLabels,Colorize", path("capitals"))).status).toBe(0);
    expect(read("capitals.dot")).toContain('[label="Next",color="2"');
  });

  test("no file of the model is replaced", async () => {
    const before = read("Dumps.cfg");
    expect((await tlc("Dumps", "-dumpTrace", "json", path("Dumps.cfg"))).status).toBe(255);
    expect(read("Dumps.cfg")).toBe(before);
  });
});

test.each([
  ["x = <<1>>[2]", "x' = x", "", 75],
  ["x = 0", "x' = 1 \\div x", "", 255],
  ["x = 0", `x' = x + "a"`, "", 75],
  ["x = 0", "x' = 1", `INVARIANT P == x = "a"`, 75],
  ["x = 0", "x' = 1", `INVARIANT P == Assert(x = 0, "a")`, 76],
  ["x = 0", "x' = 1", `PROPERTY P == [][x' = "a"]_x`, 75],
  ["x = 0", "x' = 1", "PROPERTY P == x = 1", 13],
])("%s, %s, %s has the status %i", async (init, next, claim, status) => {
  const body = `VARIABLE x\nInit == ${init}\nNext == ${next}\n${claim.replace(/^\w+ /, "")}`;
  expect((await tlc(write("Wrong", body, `INIT Init NEXT Next ${claim.split("==")[0]}`))).status).toBe(status);
});
