import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { groupCalls } from "../../../../src/tools/prove/table/group-calls.js";
import { proofTable } from "../../../../src/tools/prove/table/proof-table.js";
import { abbreviate, abbreviationsOf } from "../../../../src/tools/prove/vocabulary/names.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../../../tools/prove/support.js";

useSmallBatches();

const solver = await testSolver();
const options = { every: "N", seconds: AMPLE_SECONDS };

const OWNERS = `spec Owners  const N = 2  type Node = symmetric N
  var owner: Node -> Node? = [_: none]
  procedure take(r: Node, me: Node) {
    get: when owner[r] == none  owner[r] := me
    use: var old = owner[r]  assert old == me  owner[r] := none
  }
  process P(i in Node) { idle: pick r in Node { take(r, i) }  again: take(i, i)  goto idle }
  invariant Mutex: forall p, q in Node: P(p) at take.use and P(q) at take.use and P(p).take.r == P(q).take.r => p == q`;

const KEYS = `spec Keys  const N = 2  type Proc = 1..N
  var held: 1..2 -> bool = [_: false]
  procedure lock(var l: bool) { get: when not l  l := true }
  process P(i in Proc) { var k: 1..2 = any  idle: lock(held[k])  cs: held[k] := false  goto idle }
  invariant Mutex: forall p, q in Proc: P(p) at cs and P(q) at cs and P(p).k == P(q).k => p == q`;

const SCAN = `spec Scan  const N = 3  type Proc = 1..N
  var ready: Proc -> bool = [_: false]
  procedure barrier(i: Proc) { arrive: ready[i] := true  for j in Proc \\ {i} { wait: when ready[j] } }
  process P(i in Proc) { idle: barrier(i) }
  invariant All: forall p, q in Proc: P(p) at done => ready[q]`;

test.each([
  ["P(p).take.r", OWNERS, "when owner[r] == none", "skip"],
  ["held[P(p).k]", KEYS, "l := true", "later: l := true"],
  [".barrier.j", SCAN, "{i}", "{i, 4}"],
])("finds a lemma with %s, and refutes a broken variant", async (part, text, right, wrong) => {
  const { status, lemmas } = await prove({ text }, solver, options);
  expect(status).toBe("proved");
  expect(lemmas?.text).toContain(part);
  expect(new Problem({ text }).withText(present(lemmas).text).compilation.diagnostics).toEqual([]);
  expect(await prove({ text: text.replace(right, wrong) }, solver, options)).toMatchObject({ status: "fails" });
});

const CALLS = `spec Calls  var x: 0..2 = 0  var y: 0..2 = 0
  procedure copy(var into) { look: skip  put: into := y }
  process P { first: copy(y)  second: copy(x) }
  invariant Small: x < 2`;

test.each([
  ["first.copy.put second.copy.put", "copy.put"],
  ["first first.copy.put", "first first.copy.put"],
  ["second.copy.look second.copy.put", "second.copy"],
  ["first.copy.look first.copy.put second.copy.look second.copy.put done", "copy done"],
])("a lemma writes %s as %s", (labels, names) => {
  const process = present(new Problem({ text: CALLS }).model.processes[0]);
  expect(abbreviate(labels.split(" "), abbreviationsOf(process, new Set(process.labels.keys())))).toEqual(
    names.split(" "),
  );
});

test.each([
  ["Reason", []],
  ["Lemma2", []],
  ["Safe", ["W0112"]],
])("a label before a call in %s has the warnings %j", (name, codes) => {
  const { diagnostics } = new Problem({ text: `${CALLS}  invariant ${name}: P at first => x == 0` }).compilation;
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});

test("a written label has the worst cell of its calls", async () => {
  const table = await proofTable({ text: CALLS }, solver, { seconds: AMPLE_SECONDS });
  const cellsOf = (expanded: readonly string[]) => {
    const { columns, rows } = groupCalls(table, expanded);
    return columns.flatMap(({ name, copyOf }, at) => (copyOf ? `${name} ${rows[0]?.cells[at]?.status}` : []));
  };
  expect(cellsOf([])).toEqual(["P.copy.look kept", "P.copy.put broken"]);
  expect(cellsOf(["P.copy.put"])).toEqual(["P.copy.look kept", "P.first.copy.put kept", "P.second.copy.put broken"]);
});
