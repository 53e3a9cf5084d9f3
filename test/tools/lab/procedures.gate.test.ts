import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";

const LOCK = `spec Lock
var held: bool = false
var inside: 0..2 = 0
// @hidden
procedure secret() { spin: when not held  held := true }
procedure pause() { rest: skip }
procedure peek(): int { look: return inside }
// @answer uses held, pause
procedure acquire(me: int): bool { secret()  return true }
process P(i in 1..2) {
  var n: 0..2 = 0
  top: while true {
    let ok = acquire(n)
    if ok { break }
  }
  enter: inside += 1  n := max(n, 1)
  leave: inside -= 1  held := false
}
invariant Mutex: inside <= 1
reachable Waits: P(1) at acquire
reachable Ends: P(1) at done
model m { holds Mutex, Waits, Ends }
`;

function labOf(text: string) {
  const { lab, diagnostics } = readLab(text, { read: () => "spec S\nprocedure nap() { doze: skip }" });
  if (lab === undefined) throw new Error(diagnostics[0]?.message);
  return lab;
}

const grade = (text: string, answer: string) => gradeAnswer(labOf(text), new Source("answer.steps", answer), {});
const acquire = (body: string): string => `procedure acquire(me: int): bool { ${body}\n return true }\n`;
const TAKE = "a: when not held  held := true";

describe("a lab with procedures", () => {
  it("has a handout without the solution", () => {
    const handout = handoutOf(labOf(LOCK));
    expect(handout).toContain("procedure acquire(me: int): bool {\n  start: goto start\n}");
    expect(handout).not.toMatch(/secret|spin/);
  });

  it.each([
    [acquire(`pause()  ${TAKE}`), /^right/],
    [acquire(`${TAKE}  if me > 5 { never: skip }`), /^right/],
    [`${acquire("secret()")}procedure secret() { ${TAKE} }`, /^right/],
    [acquire("a: when not held  b: held := true"), /^wrong.*Mutex/],
    [handoutOf(labOf(LOCK)), /^wrong/],
    [acquire("secret()"), /^invalid/],
    [acquire(`let k = peek()  ${TAKE}`), /^invalid.*peek/],
    [`${acquire("own()")}procedure own() { a: inside := 0 }`, /^invalid.*inside/],
    [`${acquire("own(inside)")}procedure own(var x: int) { a: x := 0 }`, /^invalid.*inside/],
    [acquire("a: when P(1).acquire.me == 0"), /^invalid.*`P`/],
    [acquire(TAKE).replace("me:", "var me:"), /^invalid.*not a `var` parameter/],
    [`${acquire("a: break")}def break { skip }`, /^invalid.*the lab uses `break`/],
    [`${acquire("let k = max(1, 2)")}procedure max(x: int, y: int): int { a: return 0 }`, /^invalid.*`max`/],
    [`atomic ${acquire(TAKE)}`, /^invalid.*not an `atomic procedure`/],
    [`${acquire("own()")}atomic procedure own() { ${TAKE} }`, /^invalid.*not an `atomic procedure`/],
    [acquire("a: if held { goto done }"), /^invalid/],
  ])("grades %s", async (answer, expected) => {
    const { status, cause } = await grade(LOCK, answer);
    expect(`${status}: ${cause}`).toMatch(expected);
  });

  it.each([
    ["n := (n + 1) mod 3", "var t = n  t += 1  n := t mod 3", "right"],
    ["var u = n + 1  n := u mod 3", "n := (n + 1) mod 3", "right"],
    ["var u = n + 1  n := u mod 3", "var t = {n}  if t != {1} { n := (n + 1) mod 3 }", "wrong"],
    ["n := (n + 1) mod 3", "var t = n  t += 2  n := t mod 3", "wrong"],
  ])("compares the runs of %s and %s without temporaries", async (solution, answer, status) => {
    for (const user of ["action A { Turn }", "process P(i in 1..2) { a: Turn  goto a }"]) {
      const lab = `spec T\nvar n: 0..2 = 0\n// @answer\ndef Turn { ${solution} }\n${user}
invariant I: n < 3\n// @exact\nmodel m { holds I }`;
      expect(await grade(lab, `def Turn { ${answer} }`)).toMatchObject({ status });
    }
  });

  const HIDDEN = `spec H
// @hidden
import "s.steps"
var cells: 1..2 -> 0..9 = [k in 1..2: 0]
// @hidden
const Magic = 3
// @answer
procedure put(var cell: int, v: int) { write: cell := v }
// @hidden
procedure probe(code: int) { go says "whisper": put(cells[Magic - 2], Magic * 2 + 1) }
// @hidden
process T { var k: 1..2 = 2  begin: probe(4711)  nap()  put(cells[2], k + Magic) }
// @hidden
invariant Stored: T at nap.doze => cells[1] == 7
// @hidden
model m { holds Stored }
`;

  it("lets an answer use the name of a procedure from a hidden file", async () => {
    const answer = "procedure put(var cell: int, v: int) { nap: cell := v }";
    expect(await grade(HIDDEN, answer)).toMatchObject({ status: "right" });
  });

  it.each([
    "v: int) { a: skip }",
    "v: int) { a: assert cell > v }",
    "v: int) { a: when cell > v }",
    "v: int) { a: cell := v * 9 }",
    "v: int) { cell := v  a: skip }",
    "v: 0..1) { a: cell := v }",
    "v) { a: cell := v }",
    "v: bool) { a: when v }",
  ])("shows no text of a hidden call to %s", async (rest) => {
    const result = await grade(HIDDEN, `procedure put(var cell: int, ${rest}`);
    expect(result.status).not.toBe("right");
    const shown = JSON.stringify(result, (key, value) => (["source", "seconds"].includes(key) ? undefined : value));
    expect(shown.match(/.{0,90}(Magic|whisper|\b4711).{0,30}/g)).toBeNull();
  });
});
