import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

/* The members of JSON and the options that the manual names, but that none of its examples shows. */

const FILES = {
  "lot.steps": `spec Lot
var cars: 0..3 = 0
// @answer
def mayEnter = cars < 2
action Enter { when mayEnter  cars += 1 }
action Leave { when cars > 0  either alone { cars -= 1 } or together { cars := 0 } }
invariant Fits: cars <= 2
model lab { holds Fits }
`,
  "answer.steps": "def mayEnter = cars <= 1\n",
  "repeats.jsonl": '{"state": {"cars": 1}}\n{"state": {"cars": 1}}\n',
  "modules/Step.tla": "---- MODULE Step ----\nEXTENDS Naturals\nAfter(n) == (n + 1) % 3\n====\n",
  "Ring.tla": `---- MODULE Ring ----
EXTENDS Step
VARIABLE n
Init == n = 0
Next == n' = After(n)
====
`,
  "Ring.cfg": "INIT Init NEXT Next",
  "ring.jsonl": '{"state": {"n": 1}}\n',
  "Mode.tla": `---- MODULE Mode ----
EXTENDS IOUtils
VARIABLE mode
Init == mode = IOEnv.LOT_MODE
Next == UNCHANGED mode
IsOpen == mode = "open"
====
`,
  "Mode.cfg": "\\* @everystep holds IsOpen\nINIT Init NEXT Next INVARIANT IsOpen",
};

const cwd = temporaryFolder(afterAll);

beforeAll(() => {
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
});

it.each<[string, object]>([
  [
    "grade lot.steps answer.steps --workers 1",
    { format: "everystep-grades", version: 1, lab: expect.any(String), answers: [{ file: "answer.steps" }] },
  ],
  [
    "mutate lot.steps --workers 1",
    { format: "everystep-mutate", models: expect.any(Array), totals: { noticed: expect.any(Number) } },
  ],
  [
    "test lot.steps --workers 1",
    { tests: [{ file: "lot.steps", model: "lab", line: 8, status: "passed", failures: [] }], skipped: [] },
  ],
  ["test Mode.cfg --workers 1 --env LOT_MODE=open", { tests: [{ status: "passed" }] }],
  ["test Mode.cfg --workers 1 --env LOT_MODE=shut", { tests: [{ status: "failed" }] }],
  ["conform lot.steps repeats.jsonl", { status: "fails", matched: 1 }],
  ["conform lot.steps repeats.jsonl --stuttering", { status: "matches", matched: 2 }],
  ["conform Ring.tla ring.jsonl --library modules", { status: "matches", matched: 1 }],
  ["graph Ring.tla --library modules --workers 1", { states: 3 }],
  ["prove lot.steps --why --full --no-lanes --root . --time 1h", { format: "everystep-prove", status: "proved" }],
])("`%s` writes its document", (command, document) => {
  const { stdout } = everystep([...command.split(" "), "--format", "json"], { cwd });
  expect(JSON.parse(stdout)).toMatchObject(document);
});

it("`paths` names the branch that each step has taken", () => {
  const out = temporaryFolder();
  expect(everystep(["paths", "lot.steps", "--out", out], { cwd }).status).toBe(0);
  const states = readdirSync(out).flatMap((name) => JSON.parse(readFileSync(join(out, name), "utf8")).states);
  const leaving = states.filter((state) => state["mbt::actionTaken"] === "Leave");
  const branches = new Set(leaving.map((state) => state["mbt::nondetPicks"].either.value.join()));
  expect(branches).toEqual(new Set(["alone", "together"]));
});
