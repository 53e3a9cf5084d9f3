import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { runTlc } from "../../../src/cli/tlc/run.js";
import { useLanguage } from "../../../src/core/report/values.js";
import { temporaryFolder } from "../../support/files.js";

/* The flags that add to a model, and what Java takes from the environment. The expected values are those of TLC. */

const RING = String.raw`VARIABLES x, y
Init == x = 0 /\ y = "k"
Up == x < 3 /\ x' = x + 1 /\ y' = y
Back == x = 3 /\ x' = 0 /\ y' = y
Skip == x = 0 /\ x' = 2 /\ y' = y
Next == Up \/ Back \/ Skip
Spec == Init /\ [][Next]_<<x, y>> /\ WF_x(Next)
Small == x < 2
Rests == <>[](x = 0)
Shallow == TLCGet("stats").diameter < 2
Shown == [double |-> 2 * x]`;

const MAIL = String.raw`CONSTANT P
VARIABLES seen, bag
Init == seen = {} /\ bag = <<>>
Next == \E p \in P \ seen : seen' = seen \cup {p} /\ bag' = bag @@ ([from |-> p, to |-> seen] :> {"a", "b"})
Few == seen # P`;

afterEach(() => {
  useLanguage("steps");
  vi.unstubAllEnvs();
});

function write(body: string, config: string, name = "M", folder = temporaryFolder()): string {
  const path = join(folder, name);
  writeFileSync(`${path}.tla`, `---- MODULE ${name} ----\nEXTENDS Integers, TLC\n${body}\n====\n`);
  writeFileSync(`${path}.cfg`, config);
  return path;
}

async function tlc(...args: string[]): Promise<{ status: number; text: string }> {
  const parts: string[] = [];
  const status = await runTlc(args, (part) => parts.push(part));
  return { status, text: parts.join("") };
}

const statesIn = (text: string) => text.match(/^(State \d|Back to|\/\\ ).*/gm) ?? [];

describe("claims on the command line", () => {
  test.each([
    [["-inv", "x < 1"], "__DebuggerExpr__1", 2],
    [["-inv", "x < 9", "-inv", "Small"], "Small", 2],
    [["-inv", "LET S == INSTANCE FiniteSets IN S!Cardinality(1..x) < 3"], "__DebuggerExpr__1", 3],
    [["-invlevel", "3"], "__DebuggerExpr__1", 3],
  ])("%j is violated", async (flags, name, length) => {
    const { status, text } = await tlc(write(RING, "SPECIFICATION Spec"), ...flags);
    expect([status, text.match(/^State/gm)?.length]).toEqual([12, length]);
    expect(text).toContain(`Error: Invariant ${name} is violated.`);
  });

  test.each([
    [["-invlevel", "4"], 0],
    [["-inv", "x <"], 150],
    [["-inv", "z = 1"], 150],
    [["-inv", "TRUE\n====\nASSUME FALSE"], 150],
    [["-invlevel", "many"], 1],
    [["-postCondition", "Shallow"], 1],
    [["-postCondition", "M!Missing"], 150],
    [["-postCondition", "M!Shallow"], 150],
  ])("%j ends with %i", async (flags, expected) => {
    expect((await tlc(write(RING, "SPECIFICATION Spec"), ...flags)).status).toBe(expected);
  });

  test("a postcondition can be in a module that the spec does not use", async () => {
    const folder = temporaryFolder();
    write('Deep == TLCGet("stats").diameter > 10', "", "Post", folder);
    const { status, text } = await tlc(write(RING, "SPECIFICATION Spec", "M", folder), "-postCondition", "Post!Deep");
    expect(status).toBe(10);
    expect(text).toContain("Error: Postcondition Deep at line 3, col 9 to line 3, col 37 of module Post is false.");
  });

  test("that module cannot import the spec", async () => {
    const folder = temporaryFolder();
    write("I == INSTANCE M WITH x <- 0, y <- 0  True == TRUE", "", "Post", folder);
    const { status, text } = await tlc(write(RING, "SPECIFICATION Spec", "M", folder), "-postCondition", "Post!True");
    expect(status).toBe(150);
    expect(text).toContain("M → Post → M");
  });

  test.each([
    ["distinct", 10],
    ["generated", 10],
    ["queue", 10],
    ["initial", 10],
    ["diameter", 0],
  ])("after a simulation, a postcondition on TLCGet(%j) ends with %i", async (key, expected) => {
    const folder = temporaryFolder();
    write(`Known == TLCGet("${key}") >= 0`, "", "Post", folder);
    const flags = ["-simulate", "num=2", "-deadlock", "-postCondition", "Post!Known"];
    expect((await tlc(write(RING, "SPECIFICATION Spec", "M", folder), ...flags)).status).toBe(expected);
  });
});

describe("-loadTrace", () => {
  test.each([
    [
      "sets, model values and functions of records",
      MAIL,
      "CONSTANT P = {p, q, r} INIT Init NEXT Next INVARIANT Few",
      12,
    ],
    ["a loop", RING, "SPECIFICATION Spec PROPERTY Rests", 13],
  ])("follows %s", async (_, body, config, status) => {
    const path = write(body, config);
    for (const format of ["json", "tlc"]) {
      const first = await tlc(path, "-dumpTrace", format, `${path}.trace`);
      const second = await tlc(path, "-loadTrace", format, `${path}.trace`);
      expect([second.status, statesIn(second.text)]).toEqual([status, statesIn(first.text)]);
      expect(second.text).toMatch(/ [34] distinct states found/);
    }
  });

  function writeTrace(path: string, values: readonly unknown[]): string {
    const state = values.map((x, at) => [at + 1, { x }]);
    writeFileSync(`${path}.json`, JSON.stringify({ counterexample: { state, action: [] }, vars: ["x"] }));
    return `${path}.json`;
  }

  test("follows a trace that is not the shortest, and visits a state twice", async () => {
    const path = write(RING, "SPECIFICATION Spec");
    const { text } = await tlc(path, "-loadTrace", "json", writeTrace(path, [0, 1, 2, 3, 0, 1]), "-invlevel", "6");
    expect(text.match(/(?<=x = )\d/g)?.join("")).toBe("012301");
  });

  test("says how far the spec can follow, and takes a text for a text", async () => {
    const path = write(RING, "SPECIFICATION Spec");
    const { status, text } = await tlc(path, "-loadTrace", "json", writeTrace(path, [0, 1, "1 + 1", 3]));
    expect([status, /Warning: .*/.exec(text)?.[0]]).toEqual([
      0,
      "Warning: The spec follows only the first 2 of the 4 states of the trace.",
    ]);
  });

  test.each(["", "null", "{}", '{"counterexample":{"state":[[2,{}]],"action":[]}}'])("refuses %j", async (content) => {
    const path = write(RING, "SPECIFICATION Spec");
    writeFileSync(`${path}.json`, content);
    expect((await tlc(path, "-loadTrace", "json", `${path}.json`)).status).toBe(1);
  });
});

describe("dumps", () => {
  test("show the fields of an ALIAS", async () => {
    const path = write(RING, "SPECIFICATION Spec INVARIANT Small ALIAS Shown");
    await tlc(path, "-dump", "dot", path, "-dumpTrace", "json", `${path}.json`);
    expect(readFileSync(`${path}.dot`, "utf8")).toContain('[label="double = 2",tooltip="/\\\\ x = 1\\n');
    expect(JSON.parse(readFileSync(`${path}.json`, "utf8")).vars).toEqual(["double"]);
  });

  test.each([
    ["", 0],
    ["PROPERTY Rests", 4],
  ])("with %j, have %i stuttering steps in the folder of states", async (property, count) => {
    const path = write(RING, `SPECIFICATION Spec ${property}`);
    await tlc(path, "-lncheck", "final", "-dump", "dot,stuttering", "$" + "{metadir}/g", "-metadir", path);
    expect(readFileSync(join(path, "g.dot"), "utf8").split("dashed").length - 1).toBe(count);
  });

  test.each([
    ["tlcaction", "SPECIFICATION Spec ACTION_CONSTRAINT _actionConstraint"],
    ["tlcTESpec", "SPECIFICATION _spec"],
  ])("the module of %s has only the states of the trace", async (format, config) => {
    const path = write(RING, "SPECIFICATION Spec INVARIANT Small");
    await tlc(path, "-dumpTrace", format, `${path}T.tla`);
    writeFileSync(`${path}T.cfg`, config);
    expect((await tlc(`${path}T`, "-deadlock")).text).toContain(" 2 distinct states found");
  });
});

describe("simulations", () => {
  test("-generate checks only the successors that it takes", async () => {
    const body = String.raw`VARIABLE x
ASSUME TLCGet("config").mode = "generate" /\ TLCGet("config").depth = 10 /\ TLCGet("config").traces = 5
Init == x = 0
Next == x' \in 1..9
Loud == x = 0 \/ PrintT("seen")`;
    const path = write(body, "INIT Init NEXT Next INVARIANT Loud");
    const { status, text } = await tlc(path, "-generate", "num=5", "-depth", "10");
    expect([status, text.match(/"seen"/g)?.length]).toEqual([0, 50]);
    expect(text).toContain("The number of states generated: 51\n");
  });

  test("-generate first draws an action, and goes on if any successor is inside the constraints", async () => {
    const body = String.raw`VARIABLE x
Init == x = 0
Next == x' = -1 \/ x' \in 99..199
Inside == x < 100
Loud == x # -1 \/ PrintT("rare")`;
    const path = write(body, "INIT Init NEXT Next INVARIANT Loud CONSTRAINT Inside");
    const { text } = await tlc(path, "-generate", "num=2", "-depth", "100", "-seed", "1");
    expect(text).toContain("The number of states generated: 201\n");
    expect(text.match(/"rare"/g)?.length).toBeGreaterThan(70);
  });

  const COUNTING = String.raw`VARIABLE x
Init == x = 0 /\ TLCSet(1, 0) /\ PrintT("listed")
Up == x % 2 = 0 /\ x' \in {x + 1, x + 3}
Down == x % 2 = 1 /\ x' \in {x - 1, x + 1}
Next == Up \/ Down
Count == TLCSet(1, TLCGet(1) + 1)
Never == x = 0
Early == TLCGet("stats").traces < 3 \/ TLCGet("level") < 4 \/ ~PrintT(<<TLCGet("diameter"), TLCGet("stats").behavior>>)
Total == PrintT(<<TLCGet(1), TLCGet("stats").traces>>)`;

  test.each([
    ["-generate", "CONSTRAINT Count", "<<51, 5>>"],
    ["-generate", "ACTION_CONSTRAINT Count", "<<50, 5>>"],
    ["-generate", "INVARIANT Count", "<<51, 5>>"],
    ["-simulate", "INVARIANT Count", "<<101, 5>>"],
    ["-generate", "CONSTRAINT Never ACTION_CONSTRAINT Count", "<<0, 5>>"],
    ["-simulate", "CONSTRAINT Count", "<<101, 5>>"],
  ])("%s has the effects of `Init` once, and those of %s for each checked step", async (flag, section, total) => {
    const path = write(COUNTING, `INIT Init NEXT Next POSTCONDITION Total CHECK_DEADLOCK FALSE ${section}`);
    const { status, text } = await tlc(path, flag, "num=5", "-depth", "10");
    expect([status, text.match(/^("listed"|<<.*)/gm)]).toEqual([0, ['"listed"', total]]);
  });

  describe.each(["-generate", "-simulate"])("%s treats initial states as TLC does", (flag) => {
    test.each([
      ["`Init` counts", String.raw`TLCSet(1, TLCGet(1) + 1) /\ x = TLCGet(1)`, "Count", "x % 100 = 1", 0],
      ["`Init` reads what steps count", "x = TLCGet(1)", "Count", String.raw`TLCGet("level") > 1 \/ x = 0`, 0],
      ["an invariant reads it", String.raw`x = 0 /\ TLCSet(1, 0)`, "Count", "x = 0 => TLCGet(1) < 3", 0],
      ["one of many violates an invariant", String.raw`x \in 1..200`, "TRUE", "x # 1", 12],
      ["most are outside a constraint", String.raw`x \in 1..40`, "x < 2 \\/ x > 100", "x # 301", 12],
    ])("%s", async (_, init, constraint, invariant, status) => {
      const body = `VARIABLE x ASSUME TLCSet(1, 0)
Count == TLCSet(1, TLCGet(1) + 1)
Init == ${init}
Next == x' = x + 100
Inside == ${constraint}
Inv == ${invariant}`;
      const path = write(body, "INIT Init NEXT Next INVARIANT Inv CONSTRAINT Inside");
      expect((await tlc(path, flag, "num=3", "-depth", "5", "-seed", "1")).status).toBe(status);
    });
  });

  test.each(["-generate", "-simulate"])("%s tells the number of the run, also to its replay", async (flag) => {
    const { status, text } = await tlc(write(COUNTING, "INIT Init NEXT Next INVARIANT Early"), flag, "-depth", "10");
    expect([status, text.match(/^State/gm)?.length]).toEqual([12, 4]);
    expect(text).toMatch(/<<3, \[(?=.*id \|-> 3)(?=.*Up \|-> 2)(?=.*Down \|-> 1)/);
  });

  test("the options for statistics and schedules only get a warning", async () => {
    const { status, text } = await tlc(write(RING, "SPECIFICATION Spec"), "-simulate", "num=1,stats=full,sched=rl");
    expect([status, text.match(/^Warning/gm)?.length]).toEqual([0, 2]);
  });
});

describe("modules that Java finds", () => {
  function writeApart(): { path: string; library: string } {
    const library = join(temporaryFolder(), "my modules");
    mkdirSync(library);
    write("Yes == TRUE", "", "Far", library);
    return { path: write("INSTANCE Far\nASSUME Yes", ""), library };
  }

  test.each([
    ["JAVA_TOOL_OPTIONS", '-XX:+UseG1GC -DTLA-Library="DIR"'],
    ["_JAVA_OPTIONS", "'-DTLA-Library=DIR' -unknown"],
    ["JDK_JAVA_OPTIONS", '-cp "DIR"'],
    ["CLASSPATH", "DIR"],
  ])("through %s", async (variable, value) => {
    const { path, library } = writeApart();
    vi.stubEnv(variable, value.replace("DIR", library));
    expect((await tlc(path)).status).toBe(0);
    expect((await tlc("-enableassertions", "tla2sany.drivers.SANY", path)).status).toBe(0);
  });

  test("-cp replaces CLASSPATH, and the hint names a flag of tlc", async () => {
    const { path, library } = writeApart();
    vi.stubEnv("CLASSPATH", library);
    const { status, text } = await tlc("-cp", "far.jar", "tlc2.TLC", path);
    expect(status).toBe(150);
    expect(text).toMatch(/`-DTLA-Library=DIR`\. Jars are not read/);
  });
});

test("the end of each phase is printed before the output of the next", async () => {
  const body = String.raw`VARIABLE x
Init == x = 0 \/ x = 0
Next == PrintT("step") /\ x' = 1 - x
Spec == Init /\ [][Next]_x /\ WF_x(x' = 1 - x)
Often == []<>(x = 1)`;
  const { text } = await tlc(write(body, "SPECIFICATION Spec PROPERTY Often"));
  expect(text.match(/^(Finished computing[^:]*: \d|"step"|Progress|Checking|Searched)/gm)).toEqual([
    "Finished computing initial states: 2",
    '"step"',
    '"step"',
    "Progress",
    "Checking",
    "Searched",
  ]);
});
