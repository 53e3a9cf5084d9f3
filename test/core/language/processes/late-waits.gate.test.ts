import { describe, expect, it } from "vitest";
import { listAdvice } from "../../../../src/check/report/advice/after-check.js";
import { applyRepair } from "../../../../src/check/report/advice/suggestion.js";
import { present } from "../../../../src/core/base/present.js";
import { applyEdits } from "../../../../src/core/contracts/crash-caveat.js";
import { check, compile } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";

const RAISE = "up[i] := true";
const WAIT = "when not up[1 - i]";

const flags = (entry: string, rest = "") => `spec Flags
var up: 0..1 -> bool = [_: false]
fair process T(i in 0..1) {
  enter: ${entry}
  cs: up[i] := false  goto enter
}
invariant Mutex: not (T(0) at cs and T(1) at cs)
${rest}`;

const semaphores = (permits: number, code: string) => `spec Semaphores
var s: 0..1 -> 0..2 = [_: ${permits}]
def P(var n: 0..2) { when n > 0  n -= 1 }
def V(var n: 0..2) { n += 1 }
process T(i in 0..1) { a: ${code} }`;

const messages = (code: string) => `spec Messages
channel c: 0..1 of 0..1
process T(i in 0..1) { a: ${code} }`;

function modelOf(text: string) {
  const { model, diagnostics } = compile(text);
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return present(model);
}

async function run(text: string) {
  const result = await check(modelOf(text), { engine: "reference" });
  return { ...result, remarks: byGroup(result).general.filter(({ code }) => code.startsWith("wait after write")) };
}

describe("a wait after a write", () => {
  it.each([
    ["in a row", flags(`${RAISE}  ${WAIT}`)],
    ["in an `if`", flags(`${RAISE}  if up[1 - i] { ${WAIT} }`)],
    ["in a loop", flags(`${RAISE}  for j in 0..1 when j != i { when not up[j] }`)],
    ["in a `pick`", flags(`${RAISE}  pick j in 0..1 when not up[j] { skip }`)],
    ["after a `break`", flags(`for j in 0..1 { if j == i { ${RAISE}  break } }  ${WAIT}`)],
    ["with a name that the label ends", flags(`let j = 1 - i  ${RAISE}  when not up[j]`)],
    ["in a definition", flags(`${RAISE}  when isDown(1 - i)`, "def isDown(j) = not up[j]")],
    ["in an argument", flags(`${RAISE}  block(up[1 - i])`, "def block(c: bool) { when not c }")],
    ["with a named condition", flags(`${RAISE}  let free = not up[1 - i]  when free`)],
    ["in a procedure", flags("lock(i)", `procedure lock(i: 0..1) { a: ${RAISE}  ${WAIT} }`)],
    ["in one macro", flags("lock(i)", "def lock(k: 0..1) { let j = 1 - k // other\n up[k] := true\n when not up[j] }")],
    [
      "in nested macros",
      flags(
        "lock(i)",
        `def lock(k: 0..1) { both(up[k], 1 - k) }
         def both(var own: bool, j: 0..1) { own := true  when not up[j] }`,
      ),
    ],
    ["of two semaphores", semaphores(1, "P(s[i])  P(s[1 - i])  b: V(s[0])  V(s[1])")],
    ["of the last iteration", semaphores(1, "for k in [i, 1 - i] { P(s[k]) }  b: V(s[0])  V(s[1])")],
    [
      "of two tokens",
      messages("send 0 to c[i]  b: receive _ from c[i]  receive _ from c[1 - i]  d: send 0 to c[0]  send 0 to c[1]"),
    ],
    [
      "to a local that others read",
      "spec S\nprocess T(i in 0..1) { var up: bool = false  a: up := true  when not T(1 - i).up  b: up := false }",
    ],
    [
      "with symmetry",
      `spec S\ntype Id = symmetric 2\nvar up: set of Id = {}
       process T(i in Id) { a: up := up union {i}  when up == {i}  b: up := up \\ {i} }`,
    ],
  ])("hides a deadlock %s, which its repair shows", async (_, text) => {
    const { status, remarks } = await run(text);
    expect([status, remarks]).toMatchObject(["holds", [{ level: "doubt", claims: ["deadlock"] }]]);
    const repaired = applyEdits(text, present(remarks[0]?.repair).edits);
    expect(modelOf(repaired).tree.lateWaits).toEqual([]);
    expect((await run(repaired)).claims).toContainEqual(expect.objectContaining({ kind: "deadlock", status: "fails" }));
  });

  it("hides starvation", async () => {
    const rest = "done when true\nproperty Served: T(0) at enter ~> exists i in 0..1: T(i) at cs";
    expect((await run(flags(`${RAISE}  ${WAIT}`, rest))).remarks).toMatchObject([
      { level: "doubt", claims: ["Served"] },
    ]);
  });

  it.each([
    ["the wait comes first", flags(`${WAIT}  ${RAISE}`)],
    ["a branch gives up", flags(`${RAISE}  either { ${WAIT} } or { up[i] := false  goto enter }`)],
    ["a `when` tests an old value", flags(`let old = up[1 - i]  ${RAISE}  when not old`)],
    ["a `when` selects a choice", flags(`${WAIT}  pick j in 0..1 { up[j] := true  when j == i }`)],
    ["locks are taken in order", semaphores(1, "P(s[0])  P(s[1])  b: V(s[0])  V(s[1])")],
    ["a `when` selects a message", messages("send i to c[0]  b: receive m from c[0]  when m == i")],
    ["it is in an action", "spec S\nvar n: 0..2 = 0\naction A { n += 1  when n < 2 }\naction B { n := 0 }"],
    ["it limits crashes", "spec S\nvar n: 0..2 = 0\nprocess T { a: skip  on crash { n += 1  when n < 2  goto a } }"],
  ])("gets no remark if %s", async (_, text) => {
    expect(await run(text)).toMatchObject({ status: "holds", remarks: [] });
  });

  it("is examined beside one at which no label can stand", async () => {
    const rest = "var n: 0..4 = 0  process Other(i in 0..1) { a: for j in 0..1, k in {0} { when n < 4  n += 1 } }";
    const { remarks } = await run(flags(`${RAISE}  ${WAIT}`, rest));
    expect(remarks.map(({ code }) => code)).toEqual(["wait after write", "wait after write undecided"]);
  });

  it("is a caveat if no label can stand there", async () => {
    const { remarks } = await run(semaphores(1, "for j in 0..1, k in {0} { P(s[j + k]) }  b: V(s[0])  V(s[1])"));
    expect(remarks).toMatchObject([{ code: "wait after write undecided", level: "caveat" }]);
  });

  it.each([
    ["a rendezvous", semaphores(0, "V(s[i])  P(s[1 - i])")],
    ["an exchange", messages("send i to c[1 - i]  receive _ from c[i]  send i to c[1 - i]  receive _ from c[i]")],
    ["a barrier", "spec S\nvar n: 0..2 = 0\ndef meet { n += 1  when n == 2 }\nprocess T(i in 0..1) { a: meet }"],
  ])("is the first advice on the false deadlock of %s", async (_, text) => {
    const [cause, label] = listAdvice(await run(text), modelOf(text));
    expect(cause?.text).toMatch(/^While .* waits, .* has not happened/);
    expect(await run(applyRepair(text, present(label?.repair)))).toMatchObject({ status: "holds", remarks: [] });
  });

  it("is the first advice on a process that starves at it", async () => {
    const rest = "var turn: 0..1 = 0  property Served: forall i in 0..1: T(i) at enter ~> T(i) at cs";
    const text = flags(`${RAISE}  turn := 1 - i  ${WAIT} or turn == i`, rest);
    const [cause, label, link, fairness] = listAdvice(await run(text), modelOf(text));
    expect(cause?.text).toMatch(/^While .* waits, .* not happened/);
    expect(`${link?.text} ${fairness?.text}`).toMatch(/^If the failure remains .*`strongly fair`/);
    expect(await run(applyRepair(text, present(label?.repair)))).toMatchObject({ status: "holds" });
  });

  it("is not blamed for starvation in another step", async () => {
    const entry = `${WAIT}  ${RAISE}  next: ${RAISE}  ${WAIT}`;
    const text = flags(entry, "property Served: T(0) at enter ~> T(0) at cs");
    expect(listAdvice(await run(text), modelOf(text))[0]?.text).toContain("`strongly fair`");
  });

  it("has a button that shows the hidden deadlock", async () => {
    const text = flags(`${RAISE}  ${WAIT}`);
    const [label] = listAdvice(await run(text), modelOf(text));
    expect(await run(applyRepair(text, present(label?.repair)))).toMatchObject({ status: "fails" });
  });

  it("is not blamed for a deadlock in another step", async () => {
    const text = semaphores(0, "P(s[i])  b: V(s[i])  P(s[1 - i])");
    expect(listAdvice(await run(text), modelOf(text))[0]?.text).toMatch(/are stuck at a/);
  });
});
