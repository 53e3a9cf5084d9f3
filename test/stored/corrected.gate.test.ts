import { cpSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { acceptedFingerprints, fingerprintOf } from "../../src/cli/cluster/run-files.js";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import { workerExpander } from "../../src/features/assembly/cluster-search.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { checkFile } from "../../src/node/check-file.js";
import { folderWith } from "../cli/specs.js";
import { modelOf } from "../support/spec.js";
import { runInProcess, traceInProcess } from "./trace-in-process.js";

/* A search on a cluster that an earlier release began is continued only if its spec still has the same meaning. */

function isMarked(model: Outline): boolean {
  const expander = workerExpander(model, undefined, false);
  return (
    fingerprintOf(expander, model) !== fingerprintOf(expander, { ...model, isCorrected: false, readsLostFrames: false })
  );
}

test.each([
  ["{a: 0, b: 0}", false],
  ["{b: 0, a: 0}", true],
])("the show %s changes the fingerprint: %s", (shown, expected) => {
  const text = `spec S  var x: 0..1 = 0  show s = ${shown}  invariant I: {a: x, b: 1} < {a: 1, b: 0}`;
  expect(isMarked(modelOf(text))).toBe(expected);
});

test.each([
  ["x := P.k", true],
  ["x := P.write.b", true],
  ["x := Q.write.b", false],
  ["when P at write", false],
  ["for k in 1..2 { x := k  write(k)  again: skip }", false],
  ["later: x := P.k", false],
])("`on crash { %s }` changes the fingerprint: %s", (recovery, expected) => {
  const text = `spec S  var x: 1..2 = 1
    procedure write(b: 1..2) { put: x := b }
    process P { start: for k in 1..2 { write(k) }  on crash { ${recovery}  goto done } }
    process Q { start: write(x) }`;
  expect(isMarked(modelOf(text))).toBe(expected);
});

test.each([
  ["other", false],
  ["job", true],
])("a macro that binds `%s` changes the fingerprint: %s", (name, expected) => {
  const text = String.raw`---- MODULE M ----
(* --algorithm M { variables x = 0, y = 0;
  macro Inner() { with (${name} \in {1, 2}) { x := ${name} } }
  macro Outer(job) { y := job; Inner() }
  { a: Outer(1) } } *)
====`;
  const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "SPECIFICATION Spec" } });
  expect(isMarked(present(model))).toBe(expected);
});

test.each([
  ["x := P(3 - i).write.b", true],
  ["let j = 3 - i  x := page(j)", true],
  ["for j in 1..2 { if j != i { x := P(j).k } }", true],
  ["pick j in 1..2 { when j != i  x := page(j) }", true],
  ["when exists j in 1..2: j != i and P(j).k == 2", true],
  ["when forall j in 1..2: j == i or page(j) == 2", true],
  ["x := sum(page(j) for j in {m in 1..2: m != i and P(m) at write})", true],
  ["when forall j in 1..2: j != i or page(j) == 2", false],
  ["when exists j in 1..2: j != x and P(j).k == 2", false],
  ["when exists j, m in 1..2: j != i and P(m).k == 2", false],
  ["x := P(i).write.b", false],
  ["x := P(2).k", false],
  ["x := P(x).k", false],
  ["x := page(3 - i)  x := page(x)", false],
  ["x := page(page(3 - i))", false],
  ["for j in 1..2 { x := page(j) }", false],
  ["when exists j in 1..2: P(j).k == 2", false],
])("`on crash { %s }` has the states that 0.6.0 gave it: %s", (recovery, expected) => {
  const model = modelOf(`spec S  var x: 1..2 = 1  def page(m: 1..2) = P(m).write.b
    procedure write(b: 1..2) { put: x := b }
    process P(i in 1..2) { start: for k in 1..2 { write(k)  more: skip }  on crash { ${recovery}  goto done } }`);
  expect(model.readsLostFrames).toBe(true);
  expect(interpret(model, []).formerIdentity?.()?.hasSameStates).toBe(expected);
  const expander = workerExpander(model, undefined, false);
  const former = fingerprintOf(expander, { ...model, readsLostFrames: false });
  expect(acceptedFingerprints(expander, model).includes(former)).toBe(expected);
});

const CRASHES = fileURLToPath(new URL("crashes", import.meta.url));

test("a checkpoint of 0.6.0 is resumed, or starts again if a crash reads its own calls", async () => {
  const folder = folderWith({});
  cpSync(CRASHES, folder, { recursive: true });
  const resume = (name: string) =>
    checkFile(join(folder, `${name}.steps`), { checkpoint: join(folder, `${name}.saved`), workers: 1 });
  expect((await resume("peer")).result.counts).toMatchObject({ states: 58_368, steps: 353_280 });
  const saved = ["--checkpoint", join(folder, "pages.saved"), "--workers", "1"];
  expect(await runInProcess("check", [join(folder, "pages.steps"), ...saved])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("The search starts again"),
  });
});

test("a saved run is drawn with a step that a correction has removed", async () => {
  const drawn = await traceInProcess(join(CRASHES, "oldrun.run"), ["--format", "svg"]);
  expect(drawn).toMatchObject({ status: 0, stderr: "", stdout: expect.stringContaining("crash") });
});
