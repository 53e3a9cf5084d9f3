import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { runTlc } from "../../../src/cli/tlc/run.js";
import { useLanguage } from "../../../src/core/report/values.js";
import { temporaryFolder } from "../../support/files.js";

const DEPTH_FIRST = "-Dtlc2.tool.queue.IStateQueue=StateDeque";

const COUNTERS = String.raw`CONSTANT P
VARIABLES f, n
Init == f = [p \in P |-> 0] /\ n \in {0, 1}
Up(p) == f[p] < 2 /\ f' = [f EXCEPT ![p] = @ + 1] /\ n' = 1 - n
Back(p) == f[p] = 2 /\ f' = [f EXCEPT ![p] = 0] /\ n' = n
Next == \E p \in P : Up(p) \/ Back(p)
Spec == Init /\ [][Next]_<<f, n>> /\ WF_f(Next)
Ending == Init /\ [][\E p \in P : Up(p)]_<<f, n>>
Low == \E p \in P : f[p] < 2
LowNext == n' = n \/ Low'
Zero == n = 0
Small == n < 1
Loud == PrintT(<<"P", n>>)
Early == TLCGet("level") < 4
Rising == [][\A p \in P : f'[p] >= f[p]]_f
Same == [][n' = n]_n
Often == []<>(n = 0)
Stays == <>[](n = 0)
Perms == Permutations(P)
View == f`;

afterEach(() => {
  useLanguage("steps");
  vi.unstubAllEnvs();
});

function write(body: string, config?: string): string {
  const path = join(temporaryFolder(), "M");
  writeFileSync(`${path}.tla`, `---- MODULE M ----\nEXTENDS Integers, TLC\n${body}\n====\n`);
  if (config !== undefined) writeFileSync(`${path}.cfg`, config);
  return path;
}

async function tlc(...args: string[]): Promise<{ status: number; text: string }> {
  const parts: string[] = [];
  const status = await runTlc(args, (part) => parts.push(part));
  return { status, text: parts.join("") };
}

/** The exit status, each violated claim with the length of its trace, the number of prints, and the counts. */
async function summaryOf(config: string, ...flags: string[]): Promise<string> {
  const { status, text } = await tlc(write(COUNTERS, `CONSTANT P = {a, b} SPECIFICATION ${config}`), ...flags);
  const blocks = text.split(/^Error: (?:Invariant|Action property) /m).slice(1);
  const traces = blocks.map((block) => `${block[0]}${block.split(/^Error: Temp/m)[0]?.match(/^State/gm)?.length ?? 1}`);
  const counts = /^(\d+) states generated, (\d+) distinct.* (\d+) states left.*\n.* is (\d+)/m.exec(text)?.slice(1);
  return `${status}; ${traces.join("")}; ${text.split('<<"P"').length - 1}; ${counts?.join(" ")}`;
}

describe("the results of TLC", () => {
  test.each([
    [
      "Spec INVARIANT Zero Small Low PROPERTY Rising Same",
      "0; Z1S1Z2S2Z2S2S2S2S3S3S3S3Z3S3Z3S3S3Z3S3R4Z4S4S4Z4S4S4R4R4S4S4S4S4R4R5L5S5S5R5R5Z5S5S5R5R6R6R6R6; 0; 38 18 0 5",
    ],
    ["Spec INVARIANT Loud Low CONSTRAINT Low", "0; L5L5L5L5; 20; 34 16 0 4"],
    ["Ending INVARIANT Zero", "11; Z1Z2Z2Z3Z3Z3Z4Z4Z10; 0; 26 18 1 5"],
    ["Spec INVARIANT Early", "0; E4E4E4E4E5E5; 0; 38 18 0 5"],
    ["Spec INVARIANT Low PROPERTY Stays", "13; L5L5; 0; 38 18 0 5"],
    ["Spec INVARIANT Low SYMMETRY Perms ACTION_CONSTRAINT LowNext", "0; L5L5; 0; 22 10 0 4"],
    ["Spec INVARIANT Low ACTION_CONSTRAINT LowNext", "0; L5L5L5L5; 0; 34 16 0 4"],
  ])("-continue with %s", async (config, expected) => {
    expect(await summaryOf(config, "-continue")).toBe(expected);
  });

  test.each([
    ["Spec INVARIANT Low SYMMETRY Perms", "12; L5; 0; 10 7 2 5"],
    ["Spec VIEW View CONSTRAINT Low", "0; ; 0; 18 8 0 4"],
    ["Spec PROPERTY Often", "0; ; 0; 38 18 0 7"],
    ["Spec PROPERTY Stays", "13; ; 0; 38 18 0 7"],
    ["Spec PROPERTY Stays VIEW View", "13; ; 0; 20 9 0 7"],
    ["Ending INVARIANT Loud", "11; ; 8; 8 8 3 5"],
  ])("depth first with %s", async (config, expected) => {
    expect(await summaryOf(config, DEPTH_FIRST, "-workers", "2")).toBe(expected);
  });

  test("depth first, a state beyond a bound on the level is expanded if a shorter path follows", async () => {
    const body = String.raw`VARIABLE x
Init == x = 0
Next == x' \in CASE x = 0 -> {1, 2} [] x = 2 -> {3} [] x = 4 -> {5} [] OTHER -> {4}
Early == TLCGet("level") < 4
Inv == x # 5`;
    const { status, text } = await tlc(write(body, "INIT Init NEXT Next CONSTRAINT Early INVARIANT Inv"), DEPTH_FIRST);
    expect(status).toBe(12);
    expect(text).toContain("7 states generated, 5 distinct states found");
  });

  test.each(["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"])("%s can choose the queue", async (name) => {
    const expected = await summaryOf("Spec", DEPTH_FIRST);
    expect(await summaryOf("Spec")).not.toBe(expected);
    vi.stubEnv(name, `-javaagent:x ${DEPTH_FIRST}`);
    expect(await summaryOf("Spec")).toBe(expected);
  });
});

describe("-simulate", () => {
  const up = "VARIABLE x\nInit == x = 0\nNext == x < 2 /\\ x' = x + 1\nLow == x < 2\nLive == <>(x = 0)";

  test.each(["", "PROPERTY Live"])("writes a module for each run of each worker %s", async (claim) => {
    const folder = temporaryFolder();
    const flags = ["-simulate", `file=${join(folder, "t")},num=2`, "-depth", "1", "-workers", "2"];
    expect((await tlc(write(up, `INIT Init NEXT Next ${claim}`), ...flags)).status).toBe(0);
    expect(readdirSync(folder).sort()).toEqual(["t_0_0", "t_0_1", "t_1_0", "t_1_1"]);
    const file = join(folder, "t_1_0");
    expect(readFileSync(file, "utf8")).toBe(
      `---------------- MODULE ${file} -----------------\n` +
        "\\* <Init line 4, col 9 to line 4, col 13 of module M>\nSTATE_1 == \nx = 0\n\n\n" +
        `\\* <Next line 5, col 9 to line 5, col 27 of module M>\nSTATE_2 == \nx = 1\n\n\n${"=".repeat(49)}\n`,
    );
  });

  test.each([
    ["1", "INVARIANT Low", 0],
    ["2", "INVARIANT Low", 12],
    ["2", "", 0],
    ["3", "", 11],
  ])("-depth %s counts steps, and does not expand the last state %s", async (depth, claim, status) => {
    const module = write(up, `INIT Init NEXT Next ${claim}`);
    expect((await tlc(module, "-simulate", "num=1", "-depth", depth)).status).toBe(status);
  });
});

describe("tla2sany.SANY", () => {
  test.each([
    ["CONSTANT N ASSUME FALSE", ["-error-codes"], 0, "Linting of module M"],
    ["(* --algorithm A { wrong *)", ["-error-codes"], 0, "Linting of module M"],
    ["A == (1", [], 255, "***Parse Error***"],
    ["INSTANCE Missing", [], 255, "Fatal errors while parsing"],
    ["A == b", [], 0, "*** Errors: 1\n\nline 3, col 6 to line 3, col 6 of module M\n\nUnknown operator: `b'."],
    ["A == b", ["-error-codes"], 4, "Semantic errors:"],
    ["THEOREM []b", ["-error-codes"], 4, "Unknown operator: `b'."],
    ["A(x) == x LEMMA T == A", ["-error-codes"], 4, "*** Errors: 1"],
    ["THEOREM T == LET a == 1 IN a = 1 THEOREM T", ["-error-codes"], 0, "Linting of module M"],
    ["A == b", ["-error-codes", "-s"], 0, "Parsing file"],
    ["VARIABLE x A == (x')'", ["-error-codes"], 4, "Level error"],
    ["VARIABLE x A == (x')'", ["-error-codes", "-l"], 0, "Semantic processing of module M"],
    ["", ["-d"], 255, "`-d` is not supported"],
    ["", ["None.tla"], 255, "Cannot find the specified file None.tla."],
  ])("%s with %j", async (body, flags, status, line) => {
    const found = await tlc("-cp", "tla2tools.jar", "tla2sany.SANY", ...flags, write(""), write(body));
    expect(found).toEqual({ status, text: expect.stringContaining(line) });
  });
});

describe("what a script finds after TLC", () => {
  const FLIP = "VARIABLE x Init == x = 0 Next == x' = 1 - x Zero == x = 0 Unary(a) == a";

  test.each([
    ["states", []],
    ["states", ["-cleanup", "-simulate", "num=1"]],
    ["deep", ["-metadir", "deep/states"]],
  ])("the folder %s exists with %j", async (name, flags) => {
    const path = write(FLIP, "INIT Init NEXT Next");
    const inFolder = (flag: string) => (flag.includes("/") ? join(dirname(path), flag) : flag);
    expect((await tlc(path, ...flags.map(inFolder))).status).toBe(0);
    expect(readdirSync(dirname(path)).sort()).toEqual(["M.cfg", "M.tla", name]);
  });

  test.each([
    ["ALIAS Alias", 0],
    ["ALIAS x", 0],
    ["ALIAS Unary", 0],
    ["ALIAS Alias INVARIANT Zero", 12],
  ])("%s gives a warning and the status %i", async (config, expected) => {
    const { status, text } = await tlc(write(FLIP, `INIT Init NEXT Next ${config}`));
    expect(status).toBe(expected);
    expect(text).toContain("W0303");
    expect(text).not.toContain("did you mean `ALIAS`");
  });
});
