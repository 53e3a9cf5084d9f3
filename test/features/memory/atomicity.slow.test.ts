import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { checkWithCaveats } from "../../../src/check/caveats.js";
import { checkClaims, searchToEnd } from "../../../src/check/check-claims.js";
import { listUnmet } from "../../../src/check/expectations.js";
import { type InternalOptions, splitOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import { applyEdits } from "../../../src/core/contracts/crash-caveat.js";
import { splitVariants } from "../../../src/features/memory/atomicity/split-variants.js";
import { type CheckResult, check, compile } from "../../../src/index.js";
import { needsCheck } from "../../../src/tools/prove/findings-stage.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { withoutFinerSteps } from "../../support/finer-steps.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

const counter = (body: string, rest = "") => `spec Counter
import "sync.steps"
const N = 2
var n: int = 0
var lock: Lock = newLock
process P(i in 1..N) { ${body} }
invariant Total: (forall i in 1..N: P(i) at done) => n == N
${rest}`;

const mutex = (variables: string, body: string) => `spec Lock
${variables}
process P(i in 0..1) { ${body} }
invariant Mutex: not (P(0) at cs and P(1) at cs)`;

const peterson = (entry: string) =>
  mutex(
    "var up: 0..1 -> bool = [_: false]  var turn: 0..1 = 0",
    `ask: ${entry}  wait: when not up[1 - i] or turn == i  cs: up[i] := false  goto ask`,
  );

const remarkIn = ({ remarks }: CheckResult) => remarks.find(({ code }) => code === "depends on atomicity");

describe("a claim that depends on an atomic step", () => {
  it.each([
    ["Total depends on P.add", "machine { memory sequential }", counter("add: n += 1")],
    ["Mutex depends on P.ask", "machine { memory sequential }", peterson("turn := 1 - i  up[i] := true")],
    [
      "Total depends on P.late",
      "machine { memory sequential }",
      counter("a: mutexLock(lock, i)  b: mutexUnlock(lock, i)  late: n += 1"),
    ],
    [
      "Total depends on P.bump.add",
      "machine2 with N = 3 { memory sequential  fails Total }",
      counter("a: bump()", "procedure bump() { add: n += 1 }  invariant Up: n >= 0  model machine with N = 3 {}"),
    ],
    [
      "Total depends on P.add",
      "machine { memory sequential  atomic P.take }",
      counter("take: when free > 0  free -= 1  add: n += 1", "var free: int = 2"),
    ],
    [
      "Total depends on P.all",
      "machine { memory sequential }",
      counter("all: when free  free := false  free := true  n += 1", "var free: bool = true"),
    ],
    [
      "an assertion depends on P.a",
      "machine { memory sequential }",
      "spec A  var x: int = 0  process P(i in 1..2) { a: x := i  assert x == i }",
    ],
  ])("%s, and the model %s shows it", async (start, declaration, text) => {
    const result = await check(modelOf(text));
    const { message, level, repair, evidence } = present(remarkIn(result));
    expect([result.status, level, message]).toEqual(["holds", "caveat", `${start} being atomic`]);
    expect(repair?.advice).toContain(`\`model ${declaration}\``);

    const { model } = compile(applyEdits(text, present(repair).edits), { model: evidence?.model });
    const { status, claims, faults } = await check(present(model));
    expect(status).toBe("fails");
    expect(claims.filter((each) => each.status === "fails")).toEqual(evidence?.claims);
    expect(faults).toEqual(evidence?.faults);
  });

  it.each([
    ["a right lock", peterson("up[i] := true  turn := 1 - i")],
    ["a step within a lock", counter("a: mutexLock(lock, i)  b: n += 1  c: mutexUnlock(lock, i)")],
    ["a half-done step", counter("a: if i == 1 { n := N  m := N }", "var m: int = 0  invariant Same: m == n")],
  ])("is sought in vain for %s", async (_, text) => {
    const model = modelOf(text);
    expect(splitVariants(model, ["Mutex", "Total"])).toBeDefined();
    const result = await check(model);
    expect([result.status, remarkIn(result)]).toEqual(["holds", undefined]);
  });

  it.each([
    ["a test-and-set", counter("a: when n < N  n += 1")],
    ["a swap", counter("var old: int = 0  var mine: int = N  a: old := n  n := mine")],
    ["a set", counter("a: n += 1  seen := seen union {i}", "var seen: set of int = {}")],
    ["a wait after a write", counter("a: n += 1  when n > 0")],
    ["an action", counter("a: n += 1", "action A { n := n }")],
    ["a step that a model lists", counter("a: n += 1", "model whole {}  model m { memory tso  atomic P.a }")],
    [
      "a step of a procedure that a model lists",
      counter("a: bump()", "procedure bump() { add: n += 1 }  model whole {}  model m { memory tso  atomic bump.add }"),
    ],
    ["a model with `memory`", counter("a: n += 1", "model m { memory sequential  atomic P.a }")],
  ])("is not sought for %s", (_, text) => {
    expect(splitVariants(modelOf(text), ["Total"])).toBeUndefined();
  });

  it("gets a model that passes `test` despite a later deadlock, and the line that keeps the step whole", async () => {
    const rest = "invariant Up: n >= 0  process Q { a: skip  b: skip  c: when n == N }";
    const text = counter("a: n += 1", rest);
    const { advice, edits } = present(remarkIn(await check(modelOf(text)))?.repair);
    expect(advice).toMatch(/fails Total {2}deadlock }.*one instruction, write `atomic P.a`/);
    const model = modelOf(applyEdits(text, edits));
    expect(listUnmet(await check(model, { continue: true }), present(model.chosen))).toEqual([]);
  });

  it("needs `--continue` if the model has an earlier deadlock", async () => {
    const text = counter("a: m += 1  n += 1  b: when m == N  c: skip", "var m: int = 0");
    const { advice, edits } = present(remarkIn(await check(modelOf(text)))?.repair);
    expect(advice).toContain("`--model machine --continue`");
    const { claims } = await check(modelOf(applyEdits(text, edits)), { continue: true });
    expect(claims.find(({ name }) => name === "Total")?.status).toBe("fails");
  });

  it.each([
    ["{ memory sequential }", "own"],
    ["{ memory sequential  fails Total in 4 steps  states 12 }", "own"],
    ["with N = 1 { memory sequential }", "machine"],
    ["{ memory sequential except n }", "machine"],
  ])("beside `model own %s` is shown by the model %s", async (rest, name) => {
    const result = await check(modelOf(counter("a: n += 1", `model whole {}  model own ${rest}`)));
    expect(remarkIn(result)?.repair?.advice).toContain(`check with \`--model ${name}\``);
  });

  it("is named, but not sought again, if its variants are long to compile", async () => {
    const text = readFileSync("test/features/memory/locks/szymanski.steps", "utf8");
    const remark = remarkIn(await check(modelOf(text, "broken_whole")));
    expect(remark?.message).toBe("Mutex depends on P.door being atomic");
    expect(remark?.repair?.advice).toContain("`--model broken --continue`");
  });

  it("is sought after a proof", () => {
    const problem = new Problem({ text: peterson("turn := 1 - i  up[i] := true") });
    expect(needsCheck(problem, [{ kind: "invariant", name: "Mutex", status: "proved" }])).toBe(true);
  });

  it("is not sought for random specs", () => {
    expect(splitVariants(withoutFinerSteps(modelOf(counter("a: n += 1"))), ["Total"])).toBeUndefined();
  });

  it("is found in a record, also after a wait for another field", async () => {
    const text = `spec S  var r: {n: int, isOpen: bool} = {n: 0, isOpen: true}
      process P(i in 1..2) { a: when r.isOpen  r.n += 1 }
      invariant Total: (forall i in 1..2: P(i) at done) => r.n == 2`;
    expect(remarkIn(await check(modelOf(text)))?.message).toBe("Total depends on P.a being atomic");
  });

  it.each<[string, string, string, InternalOptions]>([
    ["depends on atomicity", "max-states", "n += 1", {}],
    ["atomicity undecided", "max-states", "m += 1  n := N", {}],
    ["atomicity undecided", "interrupted", "n += 1", { signal: AbortSignal.abort() }],
  ])("adds only `%s` after the cut-off %s of `%s`", async (code, kind, step, limits) => {
    const model = modelOf(counter(`a: ${step}`, "var m: int = 0  model large with N = 12 {}"));
    const first = await checkClaims(model);
    const cuts: (string | undefined)[] = [];
    const { general, remarks, ...result } = byGroup(
      await checkWithCaveats(
        model,
        splitOptions(limits),
        async () => first,
        async (variant, options) => {
          const found = await searchToEnd(variant, options);
          cuts.push(found.cut?.kind);
          return found;
        },
      ),
    );
    expect(cuts).toEqual([kind]);
    expect(general).toMatchObject([{ code }]);
    expect({ ...result, general: [], remarks: remarks.filter((each) => !general.includes(each)), seconds: 0 }).toEqual({
      ...byGroup(first),
      seconds: 0,
    });
  });
});

it.each(["y := 1", "t := x"])("a local around `%s` does not hide the race of another step", async (access) => {
  const model = modelOf(`spec S
    var x: 0..2 = 0  var y: 0..1 = 0
    process P(i in 1..2) {
      var busy: bool = false  var t: 0..2 = 0
      look: busy := true  ${access}  busy := false
      add: t := x  x := t + 1
    }
    invariant Idle: not P(1).busy
    invariant Counted: (forall i in 1..2: P(i) at done) => x == 2`);
  expect(remarkIn(await check(model))?.repair?.advice).toContain("atomic P.look  fails Counted");
});

it("a huge step stays whole, and does not hide the race of another step", async () => {
  const chain = Array.from({ length: 200 }, (_, at) => `if x == ${at + 1} { x := 0 }`).join(" else ");
  const model = modelOf(counter(`look: ${chain}  add: n += 1`, "var x: int = 0"));
  expect(splitVariants(model, ["Total"])?.steps.map(({ name }) => name)).toEqual(["P.add"]);
  expect(remarkIn(await check(model))?.repair?.advice).toContain("memory sequential  atomic P.look");
});
