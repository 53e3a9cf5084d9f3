import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { plain } from "../../../src/core/report/style.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { formatHint } from "../../../src/tools/lab/hint-text.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { solutionOf } from "../../../src/tools/mutate/lab-subject.js";
import { mutantsOf } from "../../../src/tools/mutate/mutants.js";

const files: Readonly<Record<string, string>> = {
  "lib/room.steps": `spec Room
import "limits.steps"
const Places = 2
type Gate = north | south
def room(taken) = Places - taken
def fits(cars) = forall n in {cars}: n <= capped(Places)
def Require(condition: bool) { when condition }
`,
  "lib/limits.steps": "spec Limits\ndef capped(x) = min(x, 9)\n",
  "secret.steps": "spec Secret\ndef isFree(cars, places) = cars < places\ndef isOdd(cars) = 4 div (3 - cars) < 9\n",
};

function parkText(prefix = "", uses = `cars, ${prefix}Places`): string {
  return `spec Park
import "lib/room.steps"${prefix && ` as ${prefix[0]}`}
// @hidden
import "secret.steps"
var cars: 0..9 = 0
// @answer${uses && ` uses ${uses}`}
def mayEnter = cars < ${prefix}Places
action Enter(g in ${prefix}Gate) { ${prefix}Require(mayEnter)  cars := cars + 1 }
action Leave { when cars > 0  cars := cars - 1 }
invariant Fits: ${prefix}fits(cars)
model lab { holds Fits }
// @hidden
invariant Opens: isFree(cars, ${prefix}Places) => mayEnter
// @hidden
model larger with ${prefix}Places = 4 { holds Fits, Opens }
`;
}

function read(text: string, paths: string[] = []) {
  const readFile = (path: string): string => {
    paths.push(path);
    const found = files[path];
    if (found === undefined) throw new Error("there is no such file");
    return found;
  };
  return readLab(text, { name: "park.steps", read: readFile });
}

function labOf(text: string, paths?: string[]) {
  const { lab, diagnostics } = read(text, paths);
  if (lab === undefined) throw new Error(diagnostics[0]?.message);
  return lab;
}

async function grade(text: string, answer: string): Promise<string> {
  const { status, cause } = await gradeAnswer(labOf(text), new Source("answer.steps", answer));
  return `${status} ${cause}`.trim();
}

describe.each(["", "R."])("a lab that imports with the prefix `%s`", (p) => {
  it.each([
    [`def mayEnter = cars != ${p}Places`, "right"],
    ["def mayEnter = cars < 2", "wrong `Opens` fails"],
    [`def mayEnter = cars <= ${p}Places`, "wrong `Fits` fails"],
    [`def mayEnter = ${p}room(cars) > 0`, `invalid \`mayEnter\` may not use \`${p}room\``],
    [`def left = ${p}room(cars)\ndef mayEnter = left > 0`, `invalid \`mayEnter\` may not use \`${p}room\``],
    [`def mayEnter = ${p}north in ${p}Gate and cars < ${p}Places`, "right"],
    // The helpers have the names of a definition, a bound name and a built-in function in imported files.
    ["def capped(x) = 99\ndef mayEnter = cars < min(capped(1), 3)", "wrong `Fits` fails"],
    [`const n = 0\nconst x = 0\ndef mayEnter = cars + n + x < ${p}Places`, "right"],
    ["def min(a, b) = 99\ndef mayEnter = cars < 3 and min(1, 2) > 0", "wrong `Fits` fails"],
    ["def fits(c) = true\ndef mayEnter = cars < 3 and fits(cars)", p ? "wrong `Fits` fails" : "invalid"],
    // A hidden import has no names for the answer, and the answer is free to choose them.
    [`def mayEnter = isFree(cars, ${p}Places)`, "invalid"],
    [`def isFree(c) = c < ${p}Places\ndef mayEnter = isFree(cars)`, "right"],
    ["def isFree(a, b) = false\ndef mayEnter = isFree(1, 1) or cars < 2", "wrong `Opens` fails"],
  ])("grades %j", async (answer, expected) => {
    expect((await grade(parkText(p), answer)).slice(0, expected.length)).toBe(expected);
  });

  it("lets an answer use all visible imports without `uses`", async () => {
    expect(await grade(parkText(p, ""), `def mayEnter = ${p}room(cars) > 0`)).toBe("right");
    expect(await grade(parkText(p, ""), "def mayEnter = isFree(cars, 2)")).toMatch(/^invalid/);
  });

  it("has a handout that is a lab with the visible imports", async () => {
    const handout = handoutOf(labOf(parkText(p)));
    expect(handout).toContain('import "lib/room.steps"');
    expect(handout).not.toContain("secret");
    const answer = handout.replace("= true", `= cars < ${p}Places`);
    expect(await gradeAnswer(labOf(parkText(p)), new Source("a.steps", answer))).toMatchObject({
      status: "right",
      ignored: [],
    });
    expect(await grade(handout, answer)).toBe("right");
  });

  it("has mutants only in its own text", () => {
    const lab = labOf(parkText(p));
    const mutants = [
      mutantsOf(lab.spec, lab.source, solutionOf(lab), lab.read),
      mutantsOf(lab.spec, lab.source, undefined, lab.read),
    ];
    expect(mutants.map(({ length }) => length > 3)).toEqual([true, true]);
    expect(mutants.flat().filter(({ span }) => span.end > lab.source.text.length)).toEqual([]);
  });
});

it("never reads the import of an answer", async () => {
  const paths: string[] = [];
  const answer = 'spec Park\nimport "mine.steps"\ndef mayEnter = mine(cars)\n';
  const { diagnostics } = await gradeAnswer(labOf(parkText(), paths), new Source("a.steps", answer));
  expect(diagnostics).toMatchObject([{ hint: expect.stringContaining('`import "mine.steps"` has no effect') }]);
  expect(paths).not.toContain("mine.steps");
});

it("refuses a lab whose handout would use a hidden import", () => {
  const { diagnostics } = read(parkText().replace("cars > 0", "isFree(0, cars)"));
  expect(diagnostics).toMatchObject([{ code: "E0803", message: expect.stringContaining("`isFree` is hidden") }]);
});

it("shows no text of a hidden import in a hint", async () => {
  const lab = labOf(parkText().replace("Opens: ", "Opens: (cars == 0 or isOdd(cars)) and "));
  const { cause, hint } = await gradeAnswer(lab, new Source("a.steps", "def mayEnter = cars < Places"));
  expect(cause).toContain("a hidden part of the lab");
  expect(hint && formatHint(hint, plain)).not.toContain("div");
});
