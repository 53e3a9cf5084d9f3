import { expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { plain } from "../../../src/core/report/style.js";
import { refuseOrder } from "../../../src/tools/prove/encode/errors.js";
import { notFair } from "../../../src/tools/prove/progress/rule/errors.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { formatProof } from "../../support/proof-reports.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

/* Obeys the hints of the prover on specs with a bug, as test/advice/before-search.gate.test.ts does. */

const solver = await testSolver();

const proofOf = (text: string, every: readonly string[]) => prove({ text }, solver, { every, seconds: AMPLE_SECONDS });

/** Returns the report, or the hints of a refusal. */
function adviceFor(text: string, every: readonly string[]): Promise<string> {
  return proofOf(text, every).then(
    (result) => formatProof(result, { source: new Source("spec", text), style: plain }),
    (refusal) => JSON.stringify(refusal.diagnostics),
  );
}

const written = (spec: string) => `spec Bug  ${spec.replace(/«(.*?)¦.*?»/g, "$1")}`;
const obeyed = (spec: string) => `spec Bug  ${spec.replace(/«.*?¦(.*?)»/g, "$1")}`;

const QUORUM = "const N = 4  assume N >= 1  init { when 2 * q > N }  invariant Small: q <= 3";

/* If an edit leads to `proved`, the words name the assumption. */
it.each([
  ["Correct the initial values", `var q: 1..«3¦N» = any  ${QUORUM}`, ["N"], "fails"],
  [
    "If the real system never runs with them, add `assume N <= 5`",
    `var q: 1..3 = any  ${QUORUM}  «¦assume N <= 5»`,
    ["N"],
    "proved",
  ],
  [
    "The real system must never run with less",
    "const N = 0  «¦assume N >= 0»  var x: int = N  invariant Covered: x >= 0",
    ["N"],
    "proved",
  ],
])("%s", async (words, spec, every, status) => {
  expect(await adviceFor(written(spec), every)).toContain(words);
  expect((await proofOf(obeyed(spec), every)).status).toBe(status);
});

function refuseUnfair(): never {
  throw notFair({ start: 0, end: 0 }, []);
}

/* In specs this small, a search finds the bug before the refusal is shown. */
it.each([
  [
    "If you give the channel a `max`, real senders must wait while the mailbox is full",
    refuseOrder,
    `channel c of 1..2 «¦max 1»  var last: 1..2 = 1
     action Send(v in 1..2) { send v to c  last := v }
     invariant Fresh: c != [] => head(c) == last`,
  ],
  [
    "If you declare it `fair`, the real system must eventually take it",
    refuseUnfair,
    `var isSaved: bool = false  «¦fair» action UserSaves { isSaved := true }
     property Saved: eventually isSaved  progress Saved { helpful: UserSaves }`,
  ],
])("%s", async (words, refuse, spec) => {
  await expect(async () => refuse()).rejects.toMatchObject({ diagnostic: { hint: expect.stringContaining(words) } });
  expect((await proofOf(written(spec), [])).status).toBe("fails");
  expect((await proofOf(obeyed(spec), [])).status).toBe("proved");
});

it.each([
  ["when not isHeld  isHeld := true", "proved"],
  ["when not isHeld  take: isHeld := true", "fails"],
])("needs no label before `while true`: %s", async (lock, status) => {
  const text = `spec Lock  const N = 2  var isHeld: bool = false
    process P(p in 1..N) { while true { wait: ${lock}  cs: isHeld := false } }
    invariant Alone: forall a, b in 1..N: P(a) at cs and P(b) at cs => a == b and isHeld`;
  expect((await proofOf(text, ["N"])).status).toBe(status);
});
