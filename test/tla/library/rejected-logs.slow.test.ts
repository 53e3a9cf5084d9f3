import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { type CheckFileOptions, checkFile } from "../../../src/node/check-file.js";
import { byGroup } from "../../support/remarks.js";
import { formatHeadline } from "../../support/reports.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const r = String.raw;
const records = (...totals: number[]) => totals.map((total) => JSON.stringify({ op: "add", total }));
const GOOD = records(1, 2, 3, 4).join("\n");
/** The third record is wrong, and equal to the second. */
const BAD = records(1, 2, 2, 4);
const RAW = 'ndJsonDeserialize("log")';
const ADD = r`Is("add") /\ x' = x + 1 /\ x' = Log[at].total`;
const QUIET = "CHECK_DEADLOCK FALSE ";
const POST = `${QUIET}POSTCONDITION AllRead`;
const DEFAULTS = { text: BAD.join("\n"), log: RAW, init: "at = 1", next: r`Empty \/ Add`, more: "", config: "" };
type Case = Partial<typeof DEFAULTS>;

async function run(given: Case, options: CheckFileOptions = {}) {
  const { text, log, init, next, more, config } = { ...DEFAULTS, ...given };
  const folder = mkdtempSync(join(tmpdir(), "everystep-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const module = r`---- MODULE M ----
EXTENDS Integers, Sequences, SequencesExt, TLC, Json, CSV, IOUtils
VARIABLES at, x
Log == ${log}
Pending == at <= Len(Log)
Is(op) == Pending /\ Log[at].op = op /\ at' = at + 1
Empty == Is("empty") /\ x' = 0
Add == ${ADD}
Next == ${next}
Spec == ${init} /\ x = 0 /\ [][Next]_<<at, x>>
AllRead == TLCGet("stats").diameter > Len(Log)
Stop == Pending \/ TLCSet("exit", TRUE)
${more}
====`;
  const files = { "M.tla": module, "M.cfg": `SPECIFICATION Spec ${config}`, log: text };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return (await checkFile(join(folder, "M.tla"), { workers: 1, onNotice: () => {}, ...options })).result;
}

test.each([
  [BAD.join("\n"), [expect.stringMatching(/^none of the first [\d,]+ states has matched record 3 of 4 at log:3/)]],
  [GOOD, []],
])("a search that unlogged steps make endless names the record that it has not matched: %#", async (text, messages) => {
  const next = r`Add \/ (x' = x + 5 /\ UNCHANGED at)`;
  const result = await run({ text, next, config: QUIET }, { maxStates: 500 });
  expect(result.status).toBe("incomplete");
  expect(byGroup(result).general.map(({ message }) => message)).toEqual(messages);
  expect(formatHeadline(result, plain).includes("record 3")).toBe(messages.length > 0);
});

describe("a rejected log", () => {
  test.each<[string, Case]>([
    ["a deadlock", {}],
    ["a postcondition", { config: POST }],
    ["liveness", { more: "P == <>~Pending", config: `${QUIET}PROPERTY P` }],
    ["the queue", { more: 'P == [](Pending => [](Pending => TLCGet("queue") > 0))', config: `${QUIET}PROPERTY P` }],
    ["ENABLED", { more: "P == Pending => ENABLED Next", config: `${QUIET}INVARIANT P` }],
  ])("is explained after %s", async (_, given) => {
    const parts = [
      { text: "x'", value: 3 },
      { text: "Log[at].total", value: 2 },
      { text: "at", value: 3 },
    ];
    const reasons = [{ text: "x' = Log[at].total", line: 8, calls: [{ name: "Add" }], parts }];
    for (const options of [{}, { engine: "reference", workers: undefined }] as const)
      expect((await run(given, options)).rejection).toMatchObject({ file: "log", lines: [3], steps: 2, reasons });
  });

  test("has the reason of a late branch among many", async () => {
    const next = r`at' = at + 1 /\ \E i \in 1..40 : \E j \in 1..1000 : i = 38 + Log[at].total /\ j = 1 /\ x > 0 /\ x' = j`;
    const { rejection } = await run({ next });
    expect([rejection?.reasons[0]?.text, rejection?.isPartial]).toEqual(["x > 0", undefined]);
  });

  test("keeps its whole trace, if that is long", async () => {
    const text = records(...Array.from({ length: 300 }, (_, at) => at + 1), 0).join("\n");
    const { rejection, claims } = structuredClone(await run({ text }));
    expect(rejection?.lines).toEqual([301]);
    expect(claims[0]?.trace?.states[7]).toMatchObject({ step: { name: "Add" }, values: [8, 7] });
  });

  const step = r`at' = at + 1 /\ x' = x + 1`;
  const rows = 'CSVRead(<<"op", "n">>, ",", "log")';
  test.each<[string, number[], Case]>([
    ["blank lines and CRLF", [6], { text: `\r\n${BAD.join("\r\n\r\n")}` }],
    ["a filter", [5], { text: BAD.join('\n{"op":"x"}\n'), log: `SelectSeq(${RAW}, LAMBDA e : e.op # "x")` }],
    ["an offset", [5], { text: records(2, 2, 1, 2, 2, 2).join("\n"), log: `Tail(SubSeq(${RAW}, 2, 6))` }],
    ["sorting", [1], { text: records(4, 2, 1).join("\n"), log: `SortSeq(${RAW}, LAMBDA a, b : a.total < b.total)` }],
    ["a reversed palindrome", [2], { text: records(1, 2, 2, 1).join("\n"), log: `Reverse(${RAW})` }],
    ["a repetition", [1], { text: GOOD, log: r`${RAW} \o ${RAW}` }],
    ["an array", [6], { text: `{"all": [\r\n${BAD.join(",\r\n\n")}]}`, log: 'JsonDeserialize("log").all' }],
    [
      "converted CSV",
      [5],
      {
        text: "op,n\nadd,1\n\nadd,2\nadd,2",
        log: r`LET R == ${rows} IN [i \in 1..3 |-> [op |-> R[i + 1].op, total |-> atoi(R[i + 1].n)]]`,
      },
    ],
    ["equal records behind a fold", [2, 3], { log: `FoldLeft(Append, <<>>, ${RAW})` }],
    ["computed records", [], { log: `FoldLeft(LAMBDA s, e : Append(s, [e EXCEPT !.total = @ + 1]), <<>>, ${RAW})` }],
    ["a wrong first record", [1], { text: records(5, 6).join("\n") }],
    ["a wrong last record", [2], { text: records(1, 6).join("\n") }],
    ["a primed index", [3], { init: "at = 0", next: r`at < 4 /\ ${step} /\ x' = Log[at'].total` }],
    ["a look back", [3], { next: r`Pending /\ (at > 1 => Log[at - 1].total < Log[at].total) /\ Add` }],
    ["a queue", [3], { init: "at = Log", next: r`at # <<>> /\ at' = Tail(at) /\ x' = x + 1 /\ x' = Head(at).total` }],
    ["an early dead end", [3], { next: r`(at = 1 /\ at' = 2 /\ x' = 9) \/ Add` }],
    ["a long detour", [3], { next: r`(at = 1 /\ x > -9 /\ at' = at /\ x' = x - 1) \/ Add` }],
    [
      "an action constraint",
      [3],
      { next: step, more: `C == x' = Log[TLCGet("level")].total`, config: `${POST} ACTION_CONSTRAINT C` },
    ],
    ["a constraint", [3], { next: step, more: "C == at > 1 => x = Log[at - 1].total", config: `${POST} CONSTRAINT C` }],
    [
      "a log for each node",
      [4],
      {
        text: records(1, 2, 3, 6).join("\n"),
        log: r`[n \in 1..2 |-> SelectSeq(${RAW}, LAMBDA e : e.total % 2 = n - 1)]`,
        init: "at = <<1, 1>>",
        next: r`x' = x + 1 /\ \E n \in 1..2 : at[n] < 3 /\ x' = Log[n][at[n]].total /\ at' = [at EXCEPT ![n] = @ + 1]`,
      },
    ],
  ])("has its line with %s", async (_, lines, given) => {
    expect((await run(given)).rejection?.lines).toEqual(lines);
  });

  test.each<[string, Case]>([
    ["a deadlock at the end", { text: GOOD }],
    ["a dead end beside a behaviour that goes on", { text: GOOD, next: r`(at = 1 /\ at' = 2 /\ x' = 9) \/ Add` }],
    ["a lack of fairness", { text: GOOD, more: "P == <>~Pending", config: `${QUIET}PROPERTY P` }],
    ["another invariant", { more: "P == x < 2", config: "INVARIANT P" }],
    ["another use of ENABLED", { more: "P == ENABLED Empty", config: "INVARIANT P" }],
    ["another postcondition", { more: "P == Len(Log) = 9", config: `${QUIET}POSTCONDITION P` }],
    ["a bound in a guard", { text: GOOD, next: r`at < 3 /\ Add` }],
    ["a bound in a constraint", { text: GOOD, more: "C == x < 2", config: `${POST} CONSTRAINT C` }],
    ["a view", { text: GOOD, more: "V == x % 2", config: `${POST} VIEW V` }],
    ["a table", { next: r`Log[at].total < 2 /\ at' \in 1..3 /\ x' = x` }],
    ["a flag at the end", { text: GOOD, next: r`x < 9 /\ (Empty \/ IF at < 4 THEN Add ELSE x' = 9 /\ at' = at)` }],
  ])("is not claimed for %s", async (_, given) => {
    const { status, rejection } = await run(given);
    expect([status, rejection]).toEqual(["fails", undefined]);
  });
});

test.each<[string, RegExp, Case]>([
  ["a true postcondition", /^Holds: the spec has accepted/, { config: POST }],
  ["a false one", /^Fails/, { more: 'P == TLCGet("queue") = 0', config: `${QUIET}POSTCONDITION P` }],
  ["data that is no log", /^Incomplete: stopped/, { next: r`at' = at + 1 /\ x' = x`, config: POST }],
  ["none", /^Incomplete: stopped by the spec/, { config: QUIET }],
  ["an invariant", /^Incomplete.*P is undecided/, { more: "P == x < 9", config: `${POST} INVARIANT P` }],
  ["a check for deadlock", /^Incomplete.*deadlock is undecided/, { config: "POSTCONDITION AllRead" }],
  [
    "unread records",
    /^Incomplete: stopped/,
    { next: r`Add /\ TLCSet("exit", TRUE)`, more: "P == TRUE", config: `${QUIET}POSTCONDITION P` },
  ],
])("a spec that stops the search, with %s", async (_, headline, given) => {
  const result = await run({ ...given, text: GOOD, config: `${given.config} CONSTRAINT Stop` }, { seconds: 600 });
  expect(formatHeadline(result, plain)).toMatch(headline);
  expect(result.cut).toMatchObject({ kind: "exit" });
});
