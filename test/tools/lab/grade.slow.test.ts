import { describe, expect, test } from "vitest";
import { formatGrades, formatTally } from "../../../src/cli/pool/grade-report.js";
import { Source } from "../../../src/core/base/source.js";
import { plain } from "../../../src/core/report/style.js";
import { gradeAnswer, type Stage } from "../../../src/tools/lab/grade.js";
import { handoutOf, isUntouched } from "../../../src/tools/lab/handout.js";
import type { Lab } from "../../../src/tools/lab/lab.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { labSubject } from "../../../src/tools/mutate/lab-subject.js";
import { mutantsOf } from "../../../src/tools/mutate/mutants.js";

const PARK = `/// A car park.
spec Park
const Places = 2
type Gate = north | south
var cars: 0..9 = 0
var entered: bool = false

// The solution needs this.
// @hidden
def room(taken) = Places - taken // secret

/// When may a car enter?
// @answer uses cars, Places
// @start cars < 9
def mayEnter = (room(cars) > 0) // secret
  // secret too

action Enter(g in Gate) { when mayEnter  cars := cars + 1  entered := true }
action Leave { when cars > 0  cars := cars - 1 }

invariant Fits: forall n in {cars}: n <= max(Places, 0)
model lab { holds Fits }

/// A secret.
// @hidden
invariant Opens: forall free in {Places - cars}: free > 0 => mayEnter
// @hidden
model larger with Places = 4 { holds Fits, Opens }
`;

const LOCK = `spec Lock
var taken: bool = false
// @answer uses taken
// @start ask: skip
// @start cs: goto ask
fair process P(i in 1..2) {
  var tries: 0..1 = 0
  ask: when not taken  taken := true  tries := 1
  cs: taken := false  goto ask
}
// @answer
inductive invariant Typed: true
invariant Mutex: not (P(1) at cs and P(2) at cs)
model lab { holds Mutex, Typed }
// @hidden
reachable Tries: P(1).tries == 1
// @hidden
model more { holds Tries }
`;

function labOf(text: string): Lab {
  const { lab, diagnostics } = readLab(text);
  if (lab === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return lab;
}

const [park, lock] = [labOf(PARK), labOf(LOCK)];
const grade = (lab: Lab, text: string, seconds?: number) => gradeAnswer(lab, new Source("answer", text), { seconds });
const edited = (body: string) => handoutOf(park).replace("= cars < 9", `= ${body}`);

describe("the handout", () => {
  test("has no solution, nothing hidden, and none of their comments", () => {
    expect(handoutOf(park)).toBe(`/// A car park.
// @handout
spec Park
const Places = 2
type Gate = north | south
var cars: 0..9 = 0
var entered: bool = false

/// When may a car enter?
// @answer uses cars, Places
def mayEnter = cars < 9

action Enter(g in Gate) { when mayEnter  cars := cars + 1  entered := true }
action Leave { when cars > 0  cars := cars - 1 }

invariant Fits: forall n in {cars}: n <= max(Places, 0)
model lab { holds Fits }
`);
    expect(handoutOf(lock)).toContain("fair process P(i in 1..2) {\n  ask: skip\n  cs: goto ask\n}\n");
  });

  test("keeps CRLF, and documentation above marks", () => {
    expect(handoutOf(labOf(PARK.replaceAll("\n", "\r\n")))).toBe(handoutOf(park).replaceAll("\n", "\r\n"));
    const handout = labOf(handoutOf(park));
    expect([handout.spec.doc, handout.exercises[0]?.declaration.doc]).toEqual(["A car park.", "When may a car enter?"]);
  });

  test("is a lab with only the visible models", async () => {
    expect((await grade(labOf(handoutOf(park)), edited("cars < 2"))).status).toBe("right");
    expect(await grade(park, edited("cars < 2"))).toMatchObject({ status: "wrong", model: "larger" });
  });
});

describe("an answer", () => {
  test.each([
    ["the teacher's file", PARK],
    ["an edited handout", edited("cars < Places")],
    ["only the declaration", "def mayEnter = cars < Places"],
    ["a type and its value", "def mayEnter = north in Gate and cars < Places"],
    ["helpers", "def mayEnter = spare(One) > 0\nconst One = 1\ndef spare(k: int) = k * Places - cars\ndef broken = x"],
    ["a helper with a hidden name", "def room = Places - cars\ndef mayEnter = room > 0"],
    ["a bound name that is hidden", "def mayEnter = forall Opens in {cars}: Opens < Places"],
    ["helpers with names that the lab binds", "def n = cars\ndef free = n < Places\ndef mayEnter = free"],
    ["a variant with a name that the lab binds", "type T = n | g\ndef mayEnter = n != g and cars < Places"],
  ])("is right with %s", async (_, text) => {
    expect(await grade(park, text)).toMatchObject({ status: "right", cause: "" });
  });

  test.each([
    ["def mayEnter = room(cars) > 0", "E0203"],
    ["def mayEnter = cars < Places or not entered", "E0811"],
    ["def mayEnter = a\ndef a = b\ndef b = entered", "E0811"],
    ["def mayEnter = enabled Leave", "E0811"],
    ["var x: bool = true\ndef mayEnter = x", "E0811"],
    ["def max(a: int, b: int) = 9\ndef mayEnter = cars < max(1, 2)", "E0811"],
    ["def mayenter = true", "E0810"],
    ["var mayEnter: bool = false", "E0810"],
    ["def mayEnter = true\ndef mayEnter = false", "E0810"],
    ["", "E0810"],
  ])("%j is refused with %s", async (text, code) => {
    const { status, diagnostics } = await grade(park, text);
    expect([status, diagnostics[0]?.code]).toEqual(["invalid", code]);
  });

  test("has its errors at their place in its own file", async () => {
    for (const text of [
      "\n\ndef mayEnter = cars < Plaecs",
      edited("cars < Plaecs"),
      "def mayEnter = cars < < Plaecs",
    ]) {
      const [{ source, span } = {}] = (await grade(park, text)).diagnostics;
      expect(source?.text).toBe(text);
      expect(span && source?.slice(span)).toBe(text.includes("< <") ? "<" : "Plaecs");
    }
  });

  test("cannot change the rest of the lab", async () => {
    const text = `${edited("cars < 9").replace("n <= max(Places, 0)", "true")}done when true`.replace(/model.*/, "");
    expect(await grade(park, text)).toMatchObject({
      status: "wrong",
      cause: "`Fits` fails",
      ignored: ["invariant Fits", "done when", "model lab"],
    });
  });

  const answer = LOCK.replace(/\/\/ @hidden\n.*\n/g, "");
  test.each([
    ["fair process", "strongly fair process", "E0810"],
    ["(i in 1..2)", "(i in 1..3)", "E0810"],
    ["inductive invariant", "invariant", "E0810"],
    ["when not taken", "when not (P(3 - i) at cs)", "E0811"],
    [/tries/g, "attempts", "E0812"],
  ])("with %s as %s is refused", async (from, to, code) => {
    const { status, diagnostics } = await grade(lock, answer.replace(from, to));
    expect([status, diagnostics[0]?.code]).toEqual(["invalid", code]);
    expect(JSON.stringify(diagnostics)).not.toContain("Tries");
  });

  test("cannot get fairness for each client from a parameter, and can use the names of a hidden process", async () => {
    const lab = labOf(`spec Serve
var waiting: set of 1..2 = {}
// @answer
fair action Work { when waiting != {}  waiting := {} }
action Ask(c in 1..2) { waiting := waiting union {c} }
property Served: forall c in 1..2: c in waiting ~> c not in waiting
// @hidden
process Watch { var seen: int = 0  look: seen := size(waiting)  goto look }
model lab { holds Served }`);
    expect((await grade(lab, "fair action Work(c in 1..2) { waiting := waiting \\ {c} }")).status).toBe("invalid");
    const helpers = "def seen = waiting\ndef look = seen \\ seen\nfair action Work { waiting := look }";
    expect((await grade(lab, helpers)).status).toBe("right");
  });

  test("with endless runs is wrong if a claim fails, and otherwise never right", async () => {
    const lab = labOf(`spec Count
var n: int = 0
// @answer
// @start n
def next = (n + 1) mod 3
action Up { n := next }
invariant Other: n != 7
model lab { holds Other }`);
    expect((await grade(lab, "def next = n + 1", 20)).status).toBe("wrong");
    expect(await grade(lab, "def next = n + 2", 0.1)).toMatchObject({ status: "limit" });
  });
});

describe("cases and tests", () => {
  const lab = labOf(`${PARK.replace("0..9", "0..Places + 7").replace("model larger", "// @each Places in 3..5\n$&")}
/// Try large numbers.
// @test
// @each Places in {20, 5000, 9000000000}
def Sizes { pick n in {0, Places - 1, Places} { cars := n  assert mayEnter == (room(n) > 0) } }`);

  test("are not in the handout", () => {
    expect(handoutOf(lab)).not.toMatch(/@each|@test|Sizes|large/);
    expect([handoutOf(park), edited("cars < 8")].map((text) => isUntouched(park, text))).toEqual([true, false]);
  });

  test.each([
    ["cars < min(Places, 4)", "`Opens` fails with Places = 5"],
    ["cars < min(Places, Sizes)\ndef Sizes = 99", "`mayEnter` is false with Places = 5000"],
    ["cars < Places and [1][1 + cars div 9] == 1", "`mayEnter` has an error: position 3 is outside"],
    ["cars < Places and cars * 1000000000000000 >= 0", "exceeds the limit"],
    ["cars < Top\nconst Top = [1, 2, 3, 4, 5][Places]", "position 20 is outside"],
  ])("reject %s", async (body, cause) => {
    expect(await grade(lab, `def mayEnter = ${body}`)).toMatchObject({
      status: "wrong",
      cause: expect.stringContaining(cause),
    });
  });

  test("name each stage, and skip one that exceeded a limit", async () => {
    const file = new Source("answer", "def mayEnter = cars < min(Places, 30)");
    const stages: Stage[] = [];
    await gradeAnswer(lab, file, { onStage: (stage) => stages.push(stage) });
    expect(stages.at(-1)?.text).toBe("in the test `Sizes` with Places = 5000; `lab` and `larger` passed");
    expect((await gradeAnswer(lab, file, { costly: stages.slice(-1) })).notes).toHaveLength(1);
  });

  test("go on after one case that is too costly", async () => {
    const costly = "def mayEnter = (Places != 20 or size(1..Places * 1000000) > 0) and cars <";
    expect((await grade(lab, `${costly} min(Places, 99)`)).cause).toBe("`mayEnter` is false with Places = 5000");
    const { status, notes = [] } = await grade(lab, `${costly} Places`);
    expect(notes).toEqual(["too costly for the test `Sizes` with Places = 20"]);
    const row = { name: "ada", file: "a", status, cause: "", ignored: [], seconds: 1 };
    expect(formatTally([row, { ...row, notes }], plain)).toBe("\n2 right (1 with a note to read)\n");
  });

  test("give a hint with the state, and without the text of the test", async () => {
    expect((await grade(lab, "def mayEnter = cars < min(Places, 9)")).hint?.text).toBe(
      "Your answer fails a test: `mayEnter` is false.\nThe test has Places = 20, cars = 19.\n  Try large numbers.",
    );
  });

  test.each([
    ["exists s in powerset(1..Places): size(s) > cars", 20],
    ["count(cars) < Places\ndef count(k: int): int = if k == 0 then 0 else 1 + count(k - 1)", 5000],
    ["cars * cars < Places * Places", 9000000000],
    ["cars < Top\nconst Top = size(1..Places)", 9000000000],
  ])("accept %s as far as it can be evaluated", async (body, places) => {
    const notes = [`too costly for the test \`Sizes\` with Places = ${places}, so its later cases were skipped`];
    expect(await grade(lab, `def mayEnter = ${body}`)).toMatchObject({ status: "right", notes });
  });
});

describe("a process as the answer", () => {
  const lab = labOf(`spec Door
var taken: bool = false
// @answer
// @start cs: skip
process P { secret: when not taken  taken := true  cs: taken := false  goto secret }
process Q { ask: when not taken  taken := true  cs: taken := false  goto ask }
def isInside = P at cs
invariant Alone: not (isInside and Q at cs)
narration {
  // A secret.
  P.secret says "locks" // secret too
  Q.ask says "Q enters"
}
model lab { holds Alone }`);

  test("is wrong if it never reaches a label that a claim names", async () => {
    const text = "process P { work: goto work  cs: skip }";
    const cause = "no run reaches the label `P.cs`, which `Alone` names";
    expect(await grade(lab, text)).toMatchObject({ status: "wrong", cause });
    expect(await grade(labOf(handoutOf(lab)), text)).toMatchObject({ status: "right", notes: [cause] });
  });

  test("has no comment of a narration that is only about it in the handout", () => {
    const text = lab.source.text.replace(/narration [^}]*}/, '/// A secret.\nnarration { P.cs says "a" } // secret');
    expect(handoutOf(labOf(text))).toContain("Q at cs)\nmodel lab");
  });

  test("has its other findings as notes, and none of the solution's narration", async () => {
    expect(handoutOf(lab)).toContain('narration {\n  Q.ask says "Q enters"\n}');
    const body = "get: when not taken  taken := true  cs: taken := false  goto get  spare: skip";
    expect(await grade(lab, handoutOf(lab).replace("cs: skip", body))).toMatchObject({
      status: "right",
      ignored: [],
      notes: ["label P.spare is never reached"],
    });
  });
});

test("a definition with a pattern is handed out, graded and mutated, and narration is not mutated", async () => {
  const lab = labOf(`spec Pair
var n: 0..3 in {0}
// @answer uses nothing
def isLess((a, b): (int, int)) = a < b
action Up { n := if isLess((n, 2)) then n + 1 else 0 }
invariant Low: n <= 2
model lab { holds Low }
narration { Up says "{n + 7}" }`);
  expect(handoutOf(lab)).toContain("def isLess((a, b): (int, int)) = true\n");
  expect((await grade(lab, "def isLess((x, y): (int, int)) = y > x")).status).toBe("right");
  const changes = mutantsOf(lab.spec, lab.source).map(({ description }) => description);
  expect(changes).toContain("`a` to `b`");
  expect(changes.join()).not.toContain("7");
});

test("a mutant has the runs of the solution only if it has them in every case", async () => {
  const lab = labOf(`spec Count
const Top = 2
var n: 0..Top = 0
// @answer
def mayRise = n < Top and n < 3 and n < 7
action Up { n := if mayRise then n + 1 else 0 }
invariant Low: n <= Top
model lab { holds Low }
// @hidden
// @each Top in {1, 4}
model other { holds Low }`);
  const subject = labSubject(lab);
  const original = await subject.checkOriginal({});
  const outcomeOf = (change: string) => {
    const mutant = mutantsOf(lab.spec, lab.source).find(({ description }) => description === change);
    return mutant && original.status === "checked" && subject.checkMutant(mutant, original.baselines, {});
  };
  expect(await outcomeOf("`3` to `2`")).toMatchObject({ effect: "forbids runs", model: "other" });
  expect(await outcomeOf("`7` to `6`")).toMatchObject({ effect: "same runs" });
});

test("an answer that reaches a limit has no score", () => {
  const row = {
    name: "ada",
    file: "a",
    status: "limit",
    model: "large",
    cause: "slow",
    ignored: [],
    seconds: 1,
  } as const;
  expect(formatGrades("lab", [row], "csv")).toContain("ada,,limit,large,slow,,a");
});

test.each([
  ["// @hidden\nmodel", "// @hiden\nmodel", "E0801"],
  ["// @hidden\nmodel", "/// @hidden\nmodel", "E0801"],
  ["// @hidden\nmodel", "// @hidden @exact\nmodel", "E0801"],
  ["model lab { holds Fits }", "model lab { holds Fits } // @hidden", "E0801"],
  ["var cars", "// @answer\nvar cars", "E0801"],
  ["action Leave", "// @start skip\naction Leave", "E0801"],
  ["model lab", "// @each Places in 1..2\nmodel lab", "E0801"],
  ["action Leave", "// @test\naction Leave", "E0801"],
  ...[
    "Places",
    "cars in {1}",
    "Places in 3",
    "Places in {cars}",
    "Places in 1..",
    "Places in {true}",
    "Places in 0..1000",
  ].map((rest): [string, string, string] => ["model larger", `// @each ${rest}\nmodel larger`, "E0801"]),
  ["{ holds Fits }", '{ holds Fits  compare "Both" with larger }', "E0803"],
  ["uses cars, Places", "cars", "E0801"],
  [/\/\/ @(answer|start).*\n/g, "", "E0802"],
  ["Fits, Opens", "Fits", "E0802"],
  ["uses cars", "uses car", "E0803"],
  ["// @hidden\nmodel", "model", "E0803"],
  ["@start cars < 9", "@start room(1) > 0", "E0804"],
])("a lab with %j as %j is refused", (from, to, code) => {
  expect(readLab(PARK.replace(from, to)).diagnostics.map((each) => each.code)).toEqual([code]);
});

test("an answer with time is wrong if it fails between ticks", async () => {
  const timed = labOf(`spec Lab
var start: time = now
var bad: bool = false
// @answer uses start
def mayAct = now <= start
action Act { when mayAct and now > start and not bad  bad := true }
done when true
invariant Safe: not bad
model lab { holds Safe }
`);
  const statusOf = async (body: string) => (await grade(timed, `def mayAct = ${body}`)).status;
  expect([await statusOf("now <= start"), await statusOf("now < start + 1")]).toEqual(["right", "wrong"]);
});
