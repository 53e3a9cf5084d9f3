import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

const lock = "examples/lock.steps";

it.each<[string, string[], number, string]>([
  ['{"action": "Acquire"}', [], 0, "matches"],
  ['{"action": "Release"}', [], 1, "fails"],
  ['{"action": "Release"}', ["--unlogged", "1"], 0, "matches"],
  ['{"action": "Release"}', ["--unlogged", "1", "--unlogged-action", "Release"], 1, "fails"],
  ['{"time": 1}', ["--ignore", "time"], 0, "matches"],
  ["{}", ["--max-states", "2"], 3, "undecided"],
  ["", [], 2, "E0790"],
  ["{", [], 2, "E0791"],
  ['{"time": 1}', [], 2, "E0792"],
])("conform of %s with %j ends with %i", (input, flags, status, word) => {
  const outcome = everystep(["conform", lock, "-", "--format", "json", ...flags], { input });
  const document = JSON.parse(outcome.stdout);
  expect([outcome.status, status === 2 ? document.diagnostics[0].code : document.status]).toEqual([status, word]);
});

it("conform refuses a missing log, a folder, and an option without effect", () => {
  const calls = [["none.jsonl"], ["examples"], ["examples/lock.jsonl", "--unlogged-action", "Release"]];
  const outcomes = calls.map((args) => everystep(["conform", lock, ...args]));
  expect(outcomes.map(({ status }) => status)).toEqual([2, 2, 2]);
  expect(outcomes.map(({ stderr }) => /E07\d\d|needs/.exec(stderr)?.[0])).toEqual(["E0701", "E0703", "needs"]);
});

it("paths replaces its own files and no others", () => {
  const out = join(temporaryFolder(), "new/paths");
  expect(everystep(["paths", lock, "--out", out]).status).toBe(0);
  expect(readdirSync(out)).toEqual(["Lock-1.itf.json", "Lock-2.itf.json", "Lock-3.itf.json"]);
  writeFileSync(join(out, "notes.txt"), "mine");
  expect(everystep(["paths", lock, "--out", out, "--max-steps", "4"]).stdout).toContain("the budget ended");
  expect(readdirSync(out)).toEqual(["Lock-1.itf.json", "notes.txt"]);
  writeFileSync(join(out, "Lock-2.itf.json"), "mine");
  expect(everystep(["paths", lock, "--out", out])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("E0795"),
  });
  expect(readdirSync(out)).toHaveLength(3);
  expect(everystep(["paths", lock, "--out", join(out, "notes.txt")]).status).toBe(2);
});

it("paths refuses a model whose paths would fill the disk", () => {
  const folder = temporaryFolder();
  const text = "spec S  var n: 0..9999 = 0  action Up { when n < 9999  n := n + 1 }  action Reset { n := 0 }";
  writeFileSync(join(folder, "s.steps"), text);
  expect(everystep(["paths", "s.steps", "--out", "out"], { cwd: folder }).stderr).toContain("E0793");
  expect(readdirSync(folder)).toEqual(["s.steps"]);
});

it("types replaces its own file and no other", () => {
  const folder = temporaryFolder();
  const [out, { stdout }] = [join(folder, "types.ts"), everystep(["types", lock])];
  for (const _ of [1, 2]) expect(everystep(["types", lock, "--out", out]).status).toBe(0);
  expect(readFileSync(out, "utf8")).toBe(stdout);
  writeFileSync(out, `// mine\n${stdout}`);
  expect(everystep(["types", lock, "--out", out]).stderr).toContain("E0795");
  mkdirSync(join(folder, "sub"));
  expect(everystep(["types", lock, "--out", join(folder, "sub")]).status).toBe(2);
  expect(everystep(["types", "bench/models/Ledger.tla"]).stderr).toContain("E0770");
});

it("conform accepts the paths of a TLA+ module", () => {
  const out = temporaryFolder();
  const module = "bench/models/Ledger.tla";
  expect(everystep(["paths", module, "--out", out, "--max-states", "2", "--max-steps", "3"]).status).toBe(0);
  expect(everystep(["conform", module, join(out, readdirSync(out)[0] ?? "")]).stdout).toMatch(/^Matches/);
});
