import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { FollowedModule } from "../../../src/cli/explorer-spec.js";
import { acceptColumns } from "../../../src/cli/figures.js";
import { reportFailure } from "../../../src/cli/report-failure.js";
import { runTlc } from "../../../src/cli/tlc/run.js";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckFileOptions, checkFile } from "../../../src/node/check-file.js";
import { confinedHost, startsAt } from "../../../src/node/data-files.js";
import { loadRun, saveRun } from "../../../src/node/saved-run.js";
import { reserveWithin } from "../../../src/node/text-memory.js";
import { compileTlaInput } from "../../../src/node/tla-files.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

let folder = "";
const at = (name: string): string => join(folder, "spec", name);
const put = (name: string, text: string | Buffer): void => writeFileSync(at(name), text);
const textOf = (name: string): string => readFileSync(at(name), "utf8");
const moduleOf = (units: string): string =>
  `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC, Json, CSV, IOUtils\n${units}\n====\n`;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "everystep-data-"));
  mkdirSync(at(""));
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function run(units: string, config = "", options: CheckFileOptions = {}) {
  put("M.tla", moduleOf(units));
  put("M.cfg", config);
  return checkFile(at("M.tla"), { workers: 1, onNotice: () => {}, ...options });
}

/** Returns the status, or the text of the error. */
function assume(formula: string, options: CheckFileOptions = {}): Promise<string> {
  return run(`ASSUME ${formula}`, "", options).then(({ result }) => result.status, String);
}

async function tlc(units: string, config: string, ...flags: string[]) {
  put("M.tla", moduleOf(units));
  put("M.cfg", config);
  const lines: string[] = [];
  const status = await runTlc([at("M.tla"), ...flags], (text) => lines.push(text));
  return { status, text: lines.join("") };
}

const STEPS = "INIT Init NEXT Next CHECK_DEADLOCK FALSE ";
const counter = (guard: string): string => `VARIABLE x\nInit == x = 0\nNext == ${guard} /\\ x' = x + 1\n`;
const [JSON_FILE, LINES, ROWS] = ['JsonDeserialize("d")', 'ndJsonDeserialize("d")', 'CSVRead(<<"a", "b">>, ",", "d")'];

test.each([
  [String.raw`\E i \in 1..3 : Go(x = 0, i)`, 4],
  [String.raw`\E i \in 1..3 : Go(i = 3, i)`, 2],
  [String.raw`\E i \in 1..3 : LET last == i = 3 IN Go(last, i)`, 2],
  [String.raw`\E i \in 1..3 : LET Is(n) == i = n IN By(Is, i)`, 2],
  [String.raw`\E i \in 1..3 : By(LAMBDA n : i = n, i)`, 2],
  [String.raw`\E j \in 1..3 : \E i \in 1..3 : Go(j = 2, i)`, 4],
  [String.raw`\E i \in 1..3 : x' = 1 /\ i = 3`, 2],
  [String.raw`TLCSet(1, 0) /\ \E i \in 1..3 : Go(TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) = 3, i)`, 2],
  [String.raw`\A j \in 1..2 : LET k == IF j = 1 THEN 3 ELSE x' IN \E i \in 1..3 : Go(k = 3, i)`, 2],
  [String.raw`\A j \in 1..2 : \E k \in {IF j = 1 THEN 3 ELSE x'} : \E i \in 1..3 : Go(k = 3, i)`, 2],
  [String.raw`\E i \in {} : Go(1 \div x = 1, i)`, 1],
])("a first guard skips no step of %s", async (next, states) => {
  put("d", "0");
  const units = String.raw`VARIABLE x  Init == x = ${JSON_FILE}  Go(c, i) == c /\ x' = i  By(P(_), i) == Go(P(3), i)`;
  const { result } = await run(`${units}\nNext == ${next}`, STEPS, { engine: "reference", workers: undefined });
  expect([result.faults, result.counts.states]).toEqual([[], states]);
});

test("a first guard evaluates each definition of a LET once, and not 2^40 times", async () => {
  put("d", "0");
  const chain = Array.from({ length: 40 }, (_, at) => `a${at + 1} == a${at} + a${at}`).join(" ");
  const next = String.raw`x < 9 /\ \E i \in 1..3 : LET a0 == x - x ${chain} IN a40 = x /\ x' = i`;
  const units = `VARIABLE x  Init == x = ${JSON_FILE}  Next == ${next}`;
  const { result } = await run(units, STEPS, { engine: "reference", workers: undefined });
  expect([result.faults, result.counts.states]).toEqual([[], 4]);
});

describe("values", () => {
  test.each([
    ["[1.5, -2.7, 1e2, 4294967297, 1700000000123456789]", `${JSON_FILE} = <<1, -2, 100, 1, 1032178965>>`],
    ['{"a": 1, "a": true, "b": "\\u0041\\n", "c": {}}', `${JSON_FILE} = [a |-> TRUE, b |-> "A\\n", c |-> <<>>]`],
    ['{"99": 1, "77": 2, "aq": 3}', `${JSON_FILE}[CHOOSE k \\in DOMAIN ${JSON_FILE} : TRUE] = 1`],
    ["\ufeff1\r\n\r\n2\r3", `${LINES} = <<1, 2, 3>>`],
    [Buffer.from("\ufeff1\r\n2\r\n", "utf16le"), `${LINES} = <<1, 2>>`],
    ["", `${LINES} = <<>>`],
    ['"x", y,z\r\n\r\n1,\n', `${ROWS} = <<[a |-> "\\"x\\"", b |-> " y"], [a |-> "1", b |-> ""]>>`],
    ["1\n2", 'CSVRecords("d") = 2 /\\ CSVRecords("none") = 0'],
  ])("%j: %s", async (text, formula) => {
    put("d", text);
    // A false assumption is an error. A true one about a changed number has no verdict.
    expect(await assume(formula)).toBe(text.includes("4294967297") ? "incomplete" : "holds");
  });

  test.each([
    ["1\n\n[null]", LINES, "line 3 of `d` has `null`"],
    ['1\n{"a": 1', LINES, "line 2 of `d` ends where"],
    ["1\n2", JSON_FILE, "use `ndJsonDeserialize`"],
    ["[".repeat(500), JSON_FILE, "nested more than"],
    ["a;b", ROWS, "has 1 of 2 cells"],
    ['"a,b",c', ROWS, "inside quotes"],
  ])("malformed file %#", async (text, call, message) => {
    put("d", text);
    expect(await assume(`${call} = <<>>`)).toContain(message);
  });
});

test("strings keep the order of the file in a definition that prints", async () => {
  put("d", '["zq", "aq"]');
  const units = `Log == Print(1, ${JSON_FILE})\nASSUME Log[1] = CHOOSE s \\in {Log[1], Log[2]} : TRUE`;
  expect((await run(units)).result.status).toBe("holds");
});

test.each([
  ["2.0, 1.5e3, -0, 100e-2, -2147483648, 2147483647", []],
  ["2147483648, 0.5", ["2147483648, which is read as -2147483648"]],
  ["1.00000000000000000001", ["1.00000000000000000001, which is read as 1"]],
  ["1e-999", ["1e-999, which is read as 0"]],
])("the first changed number of %s has a warning", (numbers, expected) => {
  const data = { files: [{ path: "d", text: `[1,\n${numbers}]` }], strings: [] };
  const options = { name: "M.tla", config: { name: "M.cfg", text: STEPS }, data };
  expect(compileTla(moduleOf(counter(`x < ${JSON_FILE}[x + 1]`)), options).diagnostics).toMatchObject(
    expected.map((end) => ({ code: "W0306", message: `line 2 of \`d\` has the number ${end}` })),
  );
});

describe("access", () => {
  test.each([
    ["d", "IOEnv.LOG"],
    [".", 'IOEnv.LOG \\o "/d"'],
  ])("the variable %s never names a file beside the module", async (value, path) => {
    vi.spyOn(process, "cwd").mockReturnValue(folder);
    vi.stubEnv("LOG", value);
    const read = () => assume(`JsonDeserialize(${path}) = 2`, { env: ["LOG"], allowRead: [folder] });
    put("d", "1");
    expect(await read()).toContain("there is no data file");
    put("../d", "2");
    expect(await read()).toBe("holds");
  });

  test("neither `..` nor a link leaves a folder", async () => {
    put("../d", "1");
    symlinkSync(folder, at("up"));
    symlinkSync(at("../new"), at("dangling"));
    for (const path of ["../d", "up/d"]) {
      expect(await assume(`JsonDeserialize("${path}") = 1`)).toContain("--allow-read");
      expect(await assume(`JsonDeserialize("${path}") = 1`, { allowRead: [folder] })).toBe("holds");
    }
    for (const path of ["../new", "up/new/deep", "dangling"])
      expect(await assume(`JsonSerialize("${path}", <<>>)`, { allowWrite: [at("")] })).toContain("--allow-write");
    expect(existsSync(at("../new"))).toBe(false);
  });

  test("a variable is never hidden without a word", async () => {
    vi.stubEnv("LOG_SIZE", "7");
    expect(await assume('"LOG_SIZE" \\notin DOMAIN IOEnv')).toContain("--env LOG_SIZE");
    expect(await assume('\\A n \\in {"LOG_SIZE"} : n \\notin DOMAIN IOEnv')).toContain("--env LOG_SIZE");
    expect(await assume('IOEnv = [LOG_SIZE |-> "7"]', { env: ["LOG_SIZE"] })).toBe("holds");
    expect(await tlc("ASSUME atoi(IOEnv.LOG_SIZE) = 7", "")).toMatchObject({ status: 0 });
  });

  test.each([
    ['CSVWrite("", <<>>, "never.csv")', "E1440"],
    ['IOExec(<<"true">>).exitValue = 0', "E1441"],
    ['IOEnv.NOT_SET = ""', "E1442"],
  ])("%s in a later step is no violation", async (formula, code) => {
    const units = counter(`(IF x < 2 THEN TRUE ELSE ${formula})`);
    await expect(run(units, STEPS)).rejects.toMatchObject({ diagnostic: { code } });
    expect(await tlc(units, STEPS)).toEqual({ status: 255, text: expect.stringContaining(code) });
  });

  test("without a host, the compilation is refused", () => {
    const options = { name: "M.tla", config: { name: "M.cfg", text: STEPS } };
    expect(compileTla(moduleOf(counter(`x < ${JSON_FILE}`)), options).diagnostics).toMatchObject([{ code: "E1441" }]);
  });
});

describe("variables", () => {
  test.each([
    [["MY_B=a=b c"], "a=b c"],
    [["MY_B="], ""],
    [["MY_B=1", "MY_B=2"], "2"],
    [["MY_B", "MY_B=2"], "2"],
    [["MY_B=2", "MY_B"], "inherited"],
  ])("%j gives %j", async (env, value) => {
    vi.stubEnv("MY_B", "inherited");
    expect((await run(`ASSUME IOEnv.MY_B = "${value}"`, "", { env })).warnings).toEqual([]);
    expect(process.env.MY_B).toBe("inherited");
  });

  const HAS = "Has(n) == n \\in DOMAIN IOEnv\nASSUME";
  test.each([
    ['ASSUME "MY_B" \\notin DOMAIN IOEnv', "MY_B", ["is not set"]],
    ['ASSUME "MY_B" \\notin DOMAIN IOEnv', "MY_C=1", ["names no variable"]],
    ["ASSUME TRUE", "MY_B=1", ["names no variable"]],
    [`${HAS} ~Has("MY_B")`, "MY_BB=1", ["names no variable"]],
    [`${HAS} Has("MY_" \\o ToString(12))`, "MY_12=1", []],
    ['ASSUME \\E n \\in DOMAIN IOEnv : IOEnv[n] = "1"', "MY_B=1", []],
  ])("%j with %s warns of %j", async (units, entry, expected) => {
    const { warnings } = await run(units, "", { env: [entry] });
    expect(warnings).toMatchObject(expected.map((text) => ({ code: "W0307", message: expect.stringContaining(text) })));
  });

  test.each([
    ['ASSUME ("MY_" \\o "B") \\notin DOMAIN IOEnv', ""],
    ['Env == IOEnv  Names == DOMAIN Env  ASSUME ("MY_" \\o "B") \\notin Names', ""],
    ['Has(f, n) == n \\in DOMAIN f  ASSUME ~Has(IOEnv, "MY_" \\o "B")', ""],
    [counter('x < 1 /\\ ("MY_" \\o "B") \\in DOMAIN IOEnv'), STEPS],
    [counter('x < 2 /\\ ("MY_" \\o <<"A", "B">>[x + 1]) \\notin DOMAIN IOEnv'), STEPS],
  ])("a computed name is not hidden in %j", async (units, config) => {
    vi.stubEnv("MY_B", "1");
    await expect(run(units, config)).rejects.toThrow("may not read `MY_B`");
  });

  test("a checkpoint needs the same value, in either form", async () => {
    const resume = (entry: string, seconds?: number) =>
      run(counter("x < atoi(IOEnv.MY_B)"), STEPS, { checkpoint: at("saved"), env: [entry], seconds });
    await resume("MY_B=2000", 0);
    await expect(resume("MY_B=2001")).rejects.toMatchObject({ diagnostic: { code: "E0763" } });
    vi.stubEnv("MY_B", "2000");
    expect((await resume("MY_B")).result.counts.states).toBe(2001);
  });

  test.each([
    ["logs\\a.json", "logs", "\\", true],
    ["logs\\a.json", "logs\\", "\\", true],
    [".\\logs/a.json", ".\\logs", "\\", true],
    ["logs2\\a.json", "logs", "\\", false],
    ["logs\\a.json", "logs", "/", false],
  ])("%s starts at %s with the separator %s: %s", (path, start, separator, expected) => {
    expect(startsAt(path, start, separator)).toBe(expected);
  });
});

test("reports name the files that were read, also during the search", async () => {
  for (const name of "01") put(name, "3");
  const checked = await run(counter('x < JsonDeserialize(ToString(x % 2)) + CSVRecords("none")'), STEPS);
  expect(checked.report).toMatch(/^M, reading 0 and 1\n/);
  saveRun(at("run"), checked);
  expect(loadRun(at("run")).result.dataFiles).toEqual(["0", "1"]);
  expect((await simulate(checked.model, { runs: 1 })).dataFiles).toEqual(["0", "1"]);
});

test("`explore` follows a data file, even if an assumption about it is false", async () => {
  put("d", "1");
  await assume(`${JSON_FILE} = 1`);
  const followed = new FollowedModule(at("M.tla"), {});
  expect((await followed.readIfChanged())?.data?.files).toEqual([{ path: "d", text: "1" }]);
  expect(await followed.readIfChanged()).toBeUndefined();
  put("d", "22");
  expect((await followed.readIfChanged())?.data?.files).toEqual([{ path: "d", text: "22" }]);
});

test.each([
  ['CSVRead(<<"a">>, ",", PATH \\o "-none") = <<>>', "E1442"],
  ['JsonDeserialize(PATH) = <<"NaN", "Infinity", "-Infinity">>', "E1443"],
])("only `tlc` has %s", async (template, code) => {
  put("d", "[NaN, Infinity, -Infinity]");
  const formula = template.replace("PATH", JSON.stringify(at("d")));
  expect(await tlc(`${counter("x < 2")}Inv == x >= 0 /\\ ${formula}`, `${STEPS}INVARIANT Inv`)).toMatchObject({
    status: 0,
  });
  expect(await assume(formula)).toContain(code);
});

describe("memory", () => {
  const runLarge = (units: string, options: CheckFileOptions = {}) => {
    put("d", "");
    truncateSync(at("d"), 2 ** 26);
    return run(counter("x < 3") + units, `${STEPS}INVARIANT I`, { memory: 2 ** 27, ...options });
  };

  test.each([`ASSUME ${LINES} = <<>>\nI == x < 9`, `I == Len(${LINES}) > x`])(
    "a large file leaves %s incomplete",
    async (units) => {
      const { result, report, model } = await runLarge(units, { checkpoint: at("saved") });
      expect(result).toMatchObject({ status: "incomplete", cut: { kind: "memory", limit: 2 ** 27 } });
      expect(result.claims[1]).toMatchObject({ name: "I", status: "undecided" });
      expect(report).toContain("the data of `d` does not fit into 128 MiB");
      expect(acceptColumns(model, {})).toBe(true);
    },
  );

  test("a file is read if its bytes and its text fit", () => {
    put("d", `1${" ".repeat(2 ** 21)}`);
    vi.spyOn(process.memoryUsage, "rss").mockReturnValue(2 ** 30 - 5 * 2 ** 20);
    expect(confinedHost(at("M.tla"), { memory: 2 ** 30 }).read("d")).toHaveLength(2 ** 21 + 1);
  });

  test("a large file that the search reads leaves it incomplete", async () => {
    const { result } = await runLarge('I == x < 2 \\/ ndJsonDeserialize(IF x = 2 THEN "d" ELSE "e") = <<>>');
    expect(result).toMatchObject({ status: "incomplete", cut: { kind: "memory" } });
  });

  test("any other use of the model ends with the status of a limit", async () => {
    const { model } = await runLarge(`ASSUME ${LINES} = <<>>\nI == x < 9`);
    const error = await check(model).catch((thrown) => thrown);
    expect(error).toMatchObject({ diagnostic: { code: "E1444" } });
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    expect(reportFailure(error, [])).toBe(3);
  });

  test.each([
    [JSON_FILE, `[${"1,".repeat(10_000)}1]`],
    [LINES, "1\n".repeat(10_000)],
    [ROWS, "1,2\n".repeat(10_000)],
  ])("%s stops while it parses", (call, text) => {
    const host = { read: () => text, write: () => true, environment: () => ({}), reserve: reserveWithin(1) };
    const options = { name: "M.tla", config: { name: "M.cfg", text: "" }, host };
    expect(compileTla(moduleOf(`ASSUME Len(${call}) > 0`), options).model?.tla?.dataError?.message).toContain(
      "does not fit",
    );
  });
});

describe("writes", () => {
  test("an empty path allows none", async () => {
    expect(await assume("TRUE", { allowWrite: [""] })).toContain("is empty");
    expect(await tlc("", "", "--allow-write", "")).toEqual({ status: 255, text: expect.stringContaining("is empty") });
  });

  test("a trace does not repeat them, and reads see them", async () => {
    const guard = '(CSVRecords("o") = 0 => CSVWrite("x", <<>>, "o")) /\\ CSVWrite("%2$s,%s", <<x, "a">>, "o")';
    const { result } = await run(`${counter(guard)}Inv == x < 2`, `${STEPS}INVARIANT Inv`, { allowWrite: [folder] });
    expect([result.status, textOf("o")]).toEqual(["fails", 'x\n"a",0\n"a",1\n']);
  });

  test.each([
    ["TRUE", 'CSVWrite("x", <<>>, "o") /\\ CSVRecords("o") < 3'],
    ['CSVWrite("x", <<>>, "o")', 'CSVRecords("o") < 3'],
  ])("an invariant sees them at each visit of a state outside: %s, %s", async (guard, claim) => {
    const next = `(${guard} /\\ x' = 9) \\/ (x < 2 /\\ x' = x + 1)`;
    const units = `VARIABLE x\nInit == x = 0\nNext == ${next}\nSmall == x < 9\nInv == x = 9 => ${claim}`;
    const { result } = await run(units, `${STEPS}INVARIANT Inv CONSTRAINT Small`, { allowWrite: [folder] });
    expect([result.status, textOf("o")]).toEqual(["fails", "x\nx\nx\n"]);
  });

  test("a long search that starts again for one appends once", async () => {
    const units = `VARIABLE x\nInit == x \\in 1..50010\nNext == x' = x\nInv == x = 50005 => CSVWrite("%s", <<x>>, "o")`;
    const { result } = await run(units, `${STEPS}INVARIANT Inv`, { allowWrite: [folder] });
    expect([result.status, textOf("o")]).toEqual(["holds", "50005\n"]);
  });

  test("constant definitions read before assumptions write", async () => {
    const units = 'Old == CSVRecords("d")\nASSUME ndJsonSerialize("d", <<1, {2}>>) /\\ Old = 0 /\\ CSVRecords("d") = 2';
    await run(units, "", { allowWrite: [folder] });
    expect(textOf("d")).toBe("1\n[2]\n");
  });

  test("a constant definition keeps its value under SYMMETRY", async () => {
    put("d", "[5]");
    const units = `CONSTANT K\nAll == Permutations(K)\nOld == ${JSON_FILE}[1]\nASSUME JsonSerialize("d", <<1>>)
${counter("x < Old")}Inv == x < 3`;
    const config = `${STEPS}INVARIANT Inv CONSTANT K = {a, b} SYMMETRY All`;
    expect((await run(units, config, { allowWrite: [folder] })).result.status).toBe("fails");
  });

  test("Serialize follows its options", async () => {
    const units = `W(s, o) ==
  Serialize(s, "o", [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<o>>]).exitValue
ASSUME <<W("-", "APPEND"), W("abc", "CREATE"), W("x", "WRITE")>> = <<1, 0, 0>>
ASSUME <<W("-", "CREATE_NEW"), W("d", "APPEND")>> = <<1, 0>>
ASSUME Deserialize("o", [format |-> "TXT", charset |-> "UTF-8"]).stdout = "xbcd"`;
    await run(units, "", { allowWrite: [folder] });
    expect(textOf("o")).toBe("xbcd");
  });

  test("an alias writes once for each state of a trace of `tlc`", async () => {
    const units = `${counter("TRUE")}Inv == x < 2\nShow == [w |-> CSVWrite("%s", <<x>>, ${JSON.stringify(at("o"))})]`;
    const { status } = await tlc(units, `${STEPS}INVARIANT Inv ALIAS Show`, "--allow-write", folder);
    expect([status, textOf("o")]).toEqual([12, "0\n1\n2\n"]);
  });
});

describe("data as input", () => {
  test.each([
    ['JsonDeserialize("0")', "generated"],
    ["JsonDeserialize(ToString(x % 2))", "reference"],
  ])("a saved run has %s", async (call, engine) => {
    for (const name of "01") put(name, "3");
    const checked = await run(counter(`x < ${call}`), STEPS);
    expect(checked.result).toMatchObject({ counts: { states: 4 }, engine: { name: engine } });
    saveRun(at("run"), checked);
    for (const name of "01") rmSync(at(name));
    const { model } = await compileTlaInput(present(loadRun(at("run")).input));
    expect((await check(present(model))).counts.states).toBe(4);
  });

  test("a saved run keeps half of a surrogate pair", async () => {
    put("d", String.raw`"a\ud83d"`);
    const checked = await run(
      `VARIABLE x  Init == x = ${JSON_FILE}  Next == x' = x  Inv == x = ""`,
      `${STEPS}INVARIANT Inv`,
    );
    saveRun(at("run"), checked);
    expect(loadRun(at("run")).result.claims[1]?.trace?.states[0]?.values).toEqual([{ string: "a\ud83d" }]);
  });

  test("a checkpoint needs the same data", async () => {
    const resume = (seconds?: number) => run(counter(`x < ${JSON_FILE}`), STEPS, { checkpoint: at("saved"), seconds });
    put("d", "5000");
    await resume(0);
    put("d", "5001");
    await expect(resume()).rejects.toMatchObject({
      diagnostic: { code: "E0763", message: expect.stringContaining("`d`") },
    });
    put("d", "5000");
    expect((await resume()).result.counts.states).toBe(5001);
  });
});

describe("long logs", () => {
  test.each([
    ["[][\\E n \\in -3000..3 : x' = n]_x", "holds"],
    ["[][\\E n \\in -3000..2 : x' = n]_x", "fails"],
    ["[][~\\E n \\in -100..1 : x' = n]_x", "fails"],
    ["[][(\\E n \\in -100..3 : x' = n) \\/ x' = 1 \\div 0]_x", "holds"],
    ["[](x < 3)", "fails"],
    ["[](ENABLED Next)", "fails"],
  ])("%s %s", async (formula, status) => {
    put("d", "3");
    const units = `${counter(`x < ${JSON_FILE}`)}P == ${formula}`;
    expect((await run(units, `${STEPS}PROPERTY P`, { engine: "reference", workers: undefined })).result.status).toBe(
      status,
    );
  });

  test("StateDeque follows one behaviour to its end", async () => {
    const units = `VARIABLE s\nInit == s = <<>>\nNext == \\E n \\in 1..2 : s' = Append(s, n)
Stop == Len(s) = 30 => TLCSet("exit", TRUE)
Matched == TLCGet("stats").diameter = 31
Short == [](Len(s) = 5 => [](Len(s) < 20))`;
    const [config, flag] = [`${STEPS}CONSTRAINT Stop`, "-Dtlc2.tool.queue.IStateQueue=StateDeque"];
    const text = expect.stringMatching(/No error has been found.*61 distinct/s);
    expect(await tlc(units, `${config} POSTCONDITION Matched`, flag)).toEqual({ status: 0, text });
    expect((await tlc(units, `${config} PROPERTY Short`, flag)).text).toContain("Short was violated");
  });
});
