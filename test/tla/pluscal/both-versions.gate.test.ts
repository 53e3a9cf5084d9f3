import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkFile } from "../../../src/node/check-file.js";
import { compileTlaInput } from "../../../src/node/tla-files.js";
import { checksum } from "../../../src/tla/pluscal/checksum.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";
import { everystep } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

const RAW = `---- MODULE A ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm A { variables x = 0; {
  add: x := x + 1;
  test: assert x \\in {0, 1, 2, 3, 4, 5, 6, 7, 8, 9}
} } *)
Small == x < 2
====
`;
const CONFIG = "SPECIFICATION Spec INVARIANT Small";
const translated = (text: string) => rewriteModule(text).rewritten?.module ?? "";
const MARKED = translated(RAW);
const PLAIN = MARKED.replace(/ \(chksum.*/, "");
const adding = (text: string, value: string) => text.replace("x := x + 1", `x := x + ${value}`);
const edited = (text: string, value: string) => text.replace("x' = x + 1", `x' = x + ${value}`);
const needingEdit = (text: string) => text.replace("x < 2", "x < Limit").replace("Init ==", "Limit == 2\nInit ==");

function saved(text: string, config = CONFIG, others: Record<string, string> = {}): `${string}.tla` {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries({ "A.tla": text, "A.cfg": config, ...others }))
    writeFileSync(join(folder, name), content);
  return `${join(folder, "A")}.tla`;
}

test.each([
  ["fails", "holds", "algorithm", adding(PLAIN, "2")],
  ["holds", "fails", "file", edited(PLAIN, "2")],
  ["holds", "fails", "file", edited(MARKED, "2")],
  ["holds", "holds", "file", adding(PLAIN, "0")],
  ["fails", "fails", "file", edited(adding(PLAIN, "2"), "3")],
  ["fails", "holds", "algorithm", adding(PLAIN, "TRUE")],
  ["fails", "holds", "algorithm", adding(PLAIN, "x'")],
  ["fails", "holds", "algorithm", adding(PLAIN, "2").replace("TLC", "TLC \\* The --algorithm counts.")],
  ["holds", "holds", "file", PLAIN.replace(", TLC", "").replace(/Assert\([^)]*\)/, "TRUE")],
  ["fails", "holds", "algorithm", translated(adding(RAW, "2")).replace("x' = x + 2", "x' = x + 1")],
])("the algorithm %s and the translation %s: the report shows the %s", async (algorithm, file, checked, text) => {
  const { result } = await checkFile(saved(text));
  expect(result.status).toBe([algorithm, file].includes("fails") ? "fails" : "holds");
  expect(result.pluscal).toMatchObject([{ translation: "different", checked, verdicts: { algorithm, file } }]);
});

test("deleted fairness is not assumed", async () => {
  const text = translated("---- MODULE A ----\n(* --algorithm A { fair process (P = 1) { a: skip } } *)\n====");
  const path = saved(text.replace("fair ", ""), "SPECIFICATION Spec PROPERTY Termination");
  expect((await checkFile(path)).result.status).toBe("fails");
});

test("trimmed spaces are no edit of a translation", async () => {
  const text = translated(RAW.replace("--algorithm", "--fair algorithm"));
  expect(text).toContain(", \n");
  const { result } = await checkFile(saved(adding(text, "2").replace(/ +$/gm, "")));
  expect(result).toMatchObject({ status: "fails", pluscal: [{ translation: "outdated" }] });
});

test("a wrong translation of pcal.trans is replaced, with its reason", async () => {
  const algorithm = "variable stack = <<0>>; process (P = 1) { a: stack := <<>> }";
  const right = translated(`---- MODULE A ----\n(* --algorithm A { ${algorithm} } *)\nSmall == stack # <<>>\n====`);
  const wrong = right.replace("stack' = <<>>", "stack' = [stack EXCEPT ![1] = <<>>]");
  const sum = checksum(wrong.split(/.*TRANSLATION.*/)[1]?.replaceAll("\n", "") ?? "");
  const { result, warnings } = await checkFile(saved(wrong.replace(/(?<=tla\) = ")\w+/, sum)));
  expect(result).toMatchObject({ status: "fails", pluscal: [{ translation: "outdated" }] });
  expect(warnings[0]?.notes[0]?.message).toBe("`pcal.trans` assigns `stack[self]` here");
});

test.each([
  ["E1401", adding(MARKED, "1 y := 2")],
  ["E1401", adding(PLAIN, "1 y := 2")],
  ["E1404", adding(MARKED, "1; y := 2")],
  ["E1402", adding(PLAIN, "1; x := 2")],
  ["E0902", adding(PLAIN, "y")],
  ["E0902", adding(PLAIN, "line")],
  ["E0902", PLAIN.replace("test: ", "").replace("Small ==", "Fair == WF_vars(test)\nSmall ==")],
  ["E0902", adding(PLAIN, "(1 ++ 1)")],
  ["E1430", adding(MARKED, "2").replace("END TRANSLATION", "")],
  ["E085", adding(PLAIN, "")],
  ["E0910", PLAIN.replace("x = 0;", "x = 0, y;")],
])("a changed algorithm is refused with %s, unless the file is chosen or stored", async (code, text) => {
  await expect(checkFile(saved(text))).rejects.toThrow(code);
  const { result, input } = await checkFile(saved(text), { pluscal: "file" });
  expect(result.status).toBe("holds");
  expect(input && (await compileTlaInput({ ...input, pluscal: "auto" })).model).toBeDefined();
});

test.each([
  ["a definition", needingEdit(MARKED)],
  ["a definition, without checksums", needingEdit(PLAIN)],
  ["a bound", translated(RAW.replace("x = 0", "x \\in Nat")).replace("/\\ x \\in Nat", "/\\ x = 0")],
  [
    "a variable",
    PLAIN.replace("TLC", "TLC\nVARIABLE h").replace(
      /Spec == .*/,
      "Spec == Init /\\ h = 0 /\\ [][Next /\\ h' = h]_<<vars, h>>",
    ),
  ],
  [
    "all of it",
    adding(RAW, "if").replace(
      "Small",
      "\\* BEGIN TRANSLATION\nVARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x\n\\* END TRANSLATION\nSmall",
    ),
  ],
])("a module that needs its edited translation for %s keeps its verdict", async (_, text) => {
  const { result, report } = await checkFile(saved(text));
  expect(result.status).toBe("holds");
  expect(report).toContain("Checked the translation in");
});

test("a module that needs its edits does not hide the algorithm of another", async () => {
  const text = adding(PLAIN, "2").replace("Small ==", "B == INSTANCE B\nSmall ==");
  const path = saved(text, CONFIG, { "B.tla": needingEdit(MARKED).replace("MODULE A", "MODULE B") });
  expect((await checkFile(path)).result.status).toBe("fails");
});

test.each([
  ["holds", PLAIN],
  ["fails", edited(PLAIN, "10")],
])("a checkpoint resumes the search of the algorithm, after a translation that %s", async (file, text) => {
  const path = saved(text.replace("add: x := x + 1", "add: while (x < 5000) x := x + 1"), "SPECIFICATION Spec");
  const checkpoint = `${path}.checkpoint`;
  // The profile is the last event of the first search.
  const stop = new AbortController();
  const first = await checkFile(path, {
    checkpoint,
    signal: stop.signal,
    onProfile: () => stop.abort(),
    onNotice() {},
  });
  expect(first.result.pluscal?.[0]?.verdicts).toEqual({ file, algorithm: "incomplete" });
  const { result } = await checkFile(path, { resume: checkpoint });
  expect(result.pluscal?.[0]?.verdicts).toEqual({ file, algorithm: "fails" });
  expect([result.counts.states, existsSync(checkpoint)]).toEqual([file === "holds" ? 5002 : 2, false]);
});

test("a saved run has the algorithm that fails", () => {
  const path = saved(adding(PLAIN, "1; again: x := 7"));
  expect(everystep(["check", path, "--workers", "2", "--out", `${path}.run`]).status).toBe(1);
  expect(everystep(["trace", `${path}.run`, "--format", "csv", "--column", "ENABLED again"]).stdout).toMatch(/true/i);
});

const TWINS =
  "---- MODULE A ----\n(* --algorithm A { process (P = 1) { a: skip } process (Q = 2) { a: skip } } *)\nSmall == TRUE\n====";

test.each([
  ["W0201", adding(PLAIN, "0")],
  ["W0201", adding(MARKED, "0")],
  ["W0201", MARKED.replace(/.*TRANSLATION.*/g, "")],
  ["W0201", MARKED.replace("--algorithm", "-- algorithm")],
  ["W0221", translated(TWINS)],
  ["W0305", "---- MODULE A ----\nVARIABLES x, y\nSpec == x = TRUE /\\ y = 0 /\\ [][x' = ~x /\\ y' = y]_x\n===="],
])("--strict fails on %s", (code, text) => {
  const path = saved(text, "SPECIFICATION Spec");
  const { status, stdout } = everystep(["check", path, "--strict"]);
  expect([status, everystep(["check", path]).status]).toEqual([1, 0]);
  expect(stdout).toContain(`Strict: the warning ${code} counts as a failure.`);
});

test("--pluscal file and tlc take the translation alone", () => {
  const path = saved(adding(PLAIN, "2"));
  expect(everystep(["check", path, "--pluscal", "file", "--strict"]).status).toBe(0);
  expect(everystep(["tlc", path]).status).toBe(0);
});
