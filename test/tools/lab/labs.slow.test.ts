import { basename } from "node:path";
import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { format } from "../../../src/tools/editor/format/print.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import type { Grade, Lab } from "../../../src/tools/lab/lab.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { applyMutant, mutantsOf } from "../../../src/tools/mutate/mutants.js";
import { specsIn, textOf } from "../../support/models.js";
import { answers } from "./lab-answers.js";

const nameOf = (file: string): string => basename(file, ".steps");

function labOf(text: string): Lab {
  const { lab, diagnostics } = readLab(text);
  expect(diagnostics).toEqual([]);
  // These tests cover the models and tests of a lab. proofs.slow.test.ts covers its proofs.
  return { ...(lab as Lab), proofs: [] };
}

/** Labs with thousands of states. For the others, the interpreter is done before the compiled engine has started. */
const large = new Set(["Fairness", "DijkstraLab", "BakeryLab", "FenceLab", "ThresholdLab"]);

function grade(lab: Lab, text: string): Promise<Grade> {
  const engine = large.has(lab.spec.name.text) ? "generated" : "reference";
  return gradeAnswer(lab, new Source("answer.steps", text), { hint: false, engine });
}

async function verdictOf(lab: Lab, text: string): Promise<string> {
  const { status, model, cause } = await grade(lab, text);
  return status === "right" ? status : `${status === "wrong" ? model : status}: ${cause}`;
}

/** Whole files for shorter versions of the labs. `everystep test` passes each, often because it edits the checks. */
const files: Readonly<Record<string, string>> = {
  "1-reads-the-switch": "invalid: `safe` may not use `Broken`",
  "2-all-blocked": "lab: a run ends in a deadlock",
  "2-claim-deleted": "lab: `Fits` fails",
  "2-claim-not-named": "lab: `Fits` fails",
  "2-claim-true": "lab: `Fits` fails",
  "2-expects-failure": "lab: `Fits` fails",
  "3-not-inductive": "lab: `Enough` fails",
  "4-no-duplicates": "lab: `NoneTwice` fails",
  "4-only-order-3": "lab: `EachOnce` fails",
  "4-pays-one-order-thrice": "invalid: `isNew` may not use `sent`",
  "5-done-when-true": "lab: a run ends in a deadlock",
  "5-follows-the-hint": "lab: a run ends in a deadlock",
  "6-global-clock": "invalid: `received` may not use `clock`",
  "7-exactly-four": "lab: `Elects` fails",
  "7-exactly-three": "lab: `Elects` fails",
  "8-never-asks": "lab: `Served` fails",
  "8-wait-for-all": "lab: a run ends in a deadlock",
};

it("has answers for every lab, and a cause for every file", () => {
  // proofs.slow.test.ts has the answers to lab 12.
  expect(specsIn("docs/teaching/labs").map(nameOf).sort()).toEqual([...Object.keys(answers), "12-invariant"].sort());
  expect(specsIn("test/tools/lab/answers").map(nameOf).sort()).toEqual(Object.keys(files).sort());
});

it("accepts a quorum that is defined by overlap, which takes exponential time", async () => {
  const text = `def isEnough(votes: int) =
    forall a, b in powerset(Server): size(a) >= votes and size(b) >= votes => a intersect b != {}`;
  const lab = labOf(textOf("docs/teaching/labs/7-quorum.steps"));
  const notes = [expect.stringContaining("too costly for the test `Sizes`")];
  expect(await gradeAnswer(lab, new Source("answer.steps", text))).toMatchObject({ status: "right", notes });
});

it.each([
  ["one case", "{2000}", "`Large` with Size = 2000,"],
  ["all cases together", "1001..1020", "`Large` with Size = 1009,"],
])("counts the work of built-ins in %s of a test", async (_, sizes, where) => {
  const lab = labOf(`spec S
const Size = 1
var x: 0..1 = 0
// @answer
// @start false
def isFine(n: int) = n >= 0
action Flip { x := 1 - x }
invariant I: isFine(x)
model m { holds I }
// @test
// @each Size in ${sizes}
def Large { pick n in 1..Size { assert isFine(n) } }`);
  const answer = new Source(
    "answer.steps",
    "def isFine(n: int) = {k for k in 1..10000} subset of (0..n mod 2) or n >= 0",
  );
  expect(await gradeAnswer(lab, answer)).toMatchObject({ status: "right", notes: [expect.stringContaining(where)] });
});

describe.each(Object.entries(answers))("lab %s", (name, { form, right, wrong, rightMutants = {} }) => {
  const text = textOf(`docs/teaching/labs/${name}.steps`);
  const lab = labOf(text);
  const written = (bodies: string): string => bodies.split(" ;; ").reduce((all, body) => all.replace("$", body), form);

  it("accepts its solution and rejects its start, also as a handout", async () => {
    const handout = handoutOf(lab);
    for (const each of [lab, labOf(handout)]) {
      const { status, notes } = await grade(each, text);
      expect([status, notes]).toEqual(["right", undefined]);
      expect((await grade(each, handout)).status).toBe("wrong");
    }
  });

  it("is formatted, with its marks below the documentation", () => {
    expect(format(lab.source)).toMatchObject({ text });
  });

  it.each(right)("accepts %s", async (bodies) => {
    expect(await verdictOf(lab, written(bodies))).toBe("right");
  });

  it.each(Object.entries(wrong))("rejects %s", async (bodies, cause) => {
    expect(await verdictOf(lab, written(bodies))).toContain(cause);
  });

  for (const [file, cause] of Object.entries(files))
    if (Number.parseInt(file, 10) === Number.parseInt(name, 10))
      it(`rejects the file ${file}`, async () => {
        expect(await verdictOf(lab, textOf(`test/tools/lab/answers/${file}.steps`))).toBe(cause);
      });

  it("rejects each mutant of its solution, except those that are right too", async () => {
    const solution = lab.exercises.map(({ declaration }) => declaration);
    const accepted: string[] = [];
    const statuses = new Set<string>();
    for (const mutant of mutantsOf(lab.spec, lab.source, solution)) {
      const changed = applyMutant(text, mutant);
      const { status } = await grade(lab, changed);
      statuses.add(status);
      const line = changed.slice(
        changed.lastIndexOf("\n", mutant.span.start),
        changed.indexOf("\n", mutant.span.start),
      );
      if (status === "right") accepted.push(line.replace(/^\s*(def .*? = )?/, ""));
    }
    expect(statuses).toContain("wrong");
    expect(accepted).toEqual(Object.keys(rightMutants));
  });
});
