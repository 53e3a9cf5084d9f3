import { expect, onTestFinished, test, vi } from "vitest";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { checkOnLocalCluster, modelOf } from "./checker.js";
import { moduleOf } from "./models.js";

/* Searches on both sides of the real thresholds of memoised and stored values, against results from JavaScript. */

const STEPS = 12;
const listOf = <T>(length: number, item: (at: number) => T) => Array.from({ length }, (_, at) => item(at));

/** A window that slides over `total` elements. */
function selections(total: number): string {
  const size = total - STEPS;
  const selected = (step: number) => listOf(size, (at) => at + step - 9).filter((e) => e % 3 !== step % 2);
  const counts = listOf(STEPS + 1, (step) => selected(step).filter((e) => e > 3).length);
  return String.raw`VARIABLES step, s
Init == step = 0 /\ s = [v : -9..${size - 10}]
Change == s' = (s \ {[v |-> step - 9]}) \cup {[v |-> step + ${size - 9}]}
Right == \E p \in 0..1 : p = step % 2 /\ Cardinality({e \in s : e.v % 3 # p /\ e.v > 3}) = <<${counts}>>[step + 1]`;
}

/** Only the last of many reads differs between states. */
function reads(size: number): string {
  const counts = listOf(STEPS + 1, (step) => size - (step % 2));
  return String.raw`VARIABLES step, f
Init == step = 0 /\ f = [i \in 1..${size} |-> i]
Change == f' = [f EXCEPT ![${size}] = -@]
Positive == Cardinality({i \in 1..${size} : f[i] > 0})
Right == Positive = <<${counts}>>[step + 1]`;
}

function keptNumbers(count: number): string {
  const names = listOf(count, (at) => `v${at}`);
  const numbers = [27, 28, 29, 30].flatMap((bits) => [2 ** bits - 1, 2 ** bits, -(2 ** bits), -(2 ** bits) - 1]);
  return String.raw`VARIABLES step, ${names}
Right == ${names.map((name, at) => `${name} = ${numbers[at] ?? -at}`).join(" /\\ ")}
Init == step = 0 /\ Right
Change == UNCHANGED <<${names}>>`;
}

const alone = (model: Outline) => check(model, { engine: "generated" });
/** A cluster writes and reads each state in its flat form. */
const onCluster = (model: Outline) => checkOnLocalCluster(() => model, {}, { partitions: 2 });

test.each([
  ["MAX_ELEMENTS", alone, selections, [33, 1024, 1025]],
  ["MAX_PATH and MAX_CHILDREN", alone, reads, [256, 257, 4097]],
  ["MAX_COPIED and MAX_SMALL", onCluster, keptNumbers, [30, 33]],
])("%s", async (_, search, bodyOf, sizes) => {
  requireShortcuts([search === alone ? "memo" : "cluster"]);
  vi.stubEnv("EVERYSTEP_OFF", "lowering");
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const size of sizes) {
    const body = String.raw`${bodyOf(size)}
Next == step < ${STEPS} /\ step' = step + 1 /\ Change`;
    const model = modelOf(moduleOf(body, "INIT Init NEXT Next INVARIANT Right CHECK_DEADLOCK FALSE"));
    const { claims, counts, engine } = await search(model);
    // A check that notices a wrong memoised result starts again without the memo.
    expect(engine).toEqual({ name: "generated" });
    expect([size, claims.at(-1)?.status, counts.states]).toEqual([size, "holds", STEPS + 1]);
  }
});
