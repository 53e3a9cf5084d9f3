import { expect, onTestFinished, test } from "vitest";
import { useSmallBatches } from "../../support/small-batches.js";
import { ReadyThreads } from "../../support/threads.js";
import { modelOf } from "../../tla/packed/modules.js";
import { checkForced, checkSwitched } from "./both.js";

/* Pure operators of a spec that have no code. Each result must be that of the evaluator alone. */

useSmallBatches();

const HASH = "Hash(k) == ((k + 1100000000) % 2000000011) % 97";

const ringWith = (definitions: string, invariant: string) => String.raw`VARIABLES x, y
  ${definitions}
  Init == x \in 0..399 /\ y = 0
  Next == x' = x /\ y' = Hash(x + y)
  Inv == ${invariant}`;

function checkRing(definitions: string, invariant: string) {
  return checkForced(() => modelOf(ringWith(definitions, invariant), "INVARIANT Inv"), {}, "interning");
}

test.each([
  ["an error", String.raw`Hash(k) == (1100000000 \div (450 - k)) % 97`, "TRUE", "fails"],
  ["a large number", HASH, "y < 97", "holds"],
  ["a violation", HASH, "Hash(x) # y \\/ y = 0 \\/ x < 300", "fails"],
  [
    "a recursion",
    "RECURSIVE Hash(_)  Hash(k) == IF k < 97 THEN (k + 1100000000) % 97 ELSE Hash(k - 96)",
    "TRUE",
    "holds",
  ],
  [
    "a second one",
    String.raw`${HASH}  IsRow(s, n) == s \in UNION {Seq(0..k) : k \in {n, 96}}`,
    "IsRow(<<y>>, x)",
    "holds",
  ],
])("interned code asks for an operator with %s", async (_, definitions, invariant, expected) => {
  const { status, engine } = await checkRing(definitions, invariant);
  expect([status, engine.isLowered]).toEqual([expected, true]);
});

test("each thread answers", async () => {
  const own = new ReadyThreads();
  const threads = Object.assign(new ReadyThreads(), { fork: () => own });
  onTestFinished(() => [own, threads].forEach((each) => void each.end()));
  const body = String.raw`VARIABLES x, y  ${HASH}
    Init == x \in 1..100 /\ y = -1
    Next == \E i \in 1..200 : y < 0 /\ x' = x /\ y' = Hash(x + i)`;
  const model = () => modelOf(body, "CHECK_DEADLOCK FALSE");
  const { counts, engine } = await checkSwitched("FORCE", model(), { workers: 2, threads }, "interning");
  expect([counts, engine.isLowered, own.started]).toEqual([(await checkSwitched("OFF", model())).counts, true, 1]);
});

test.each([
  [
    "skips a costly argument",
    String.raw`Pick(k, other) == IF k >= 0 THEN (k + 1100000000) % 97 ELSE other
    Hash(k) == Pick(k, \E i, j \in 1..(60000 + y) : i + j = 1)`,
    "holds",
  ],
  ["reads the state", "Hash(k) == (k + x + 1100000000) % 97", "holds"],
  ["warns", "Hash(k) == (k + 1100000000 + [<<1>> EXCEPT ![IF k = 450 THEN 2 ELSE 1] = 0][1]) % 97", "holds"],
])("the evaluator searches if the operator %s", async (_, definition, expected) => {
  const { status, engine } = await checkRing(definition, "TRUE");
  expect([status, engine.isLowered]).toEqual([expected, undefined]);
});
