import { afterEach, expect, test, vi } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { requireShortcuts } from "../support/shortcuts.js";

/* Infinite elements sort by their ids, which a restart or a scratch heap would change. */

afterEach(() => vi.unstubAllEnvs());

async function statesWith(step: string, forced: string): Promise<number> {
  vi.stubEnv("EVERYSTEP_FORCE", forced);
  requireShortcuts(["scratch heap"]);
  const text = String.raw`---- MODULE M ----
    EXTENDS Integers, Sequences, TLC
    VARIABLE x
    Ones == {s \in Seq(Nat) : s = <<1>>}
    Costly(k) == \A s \in [1..3 -> 1..6] : Append(s, k) # <<>>
    Take(T) == \E k \in 1..2 : <<k>> \in T /\ (k = 1 => Costly(k)) /\ x' = k
    Init == x = 0 /\ <<2>> \in Seq({x + 2})
    Next == IF x = 0 THEN ${step} ELSE x' = x
    ====`;
  const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Next" } });
  const { counts } = await check(present(model), { engine: "reference" });
  return counts.states;
}

test.each([
  String.raw`\E T \in {Seq({x + 1}), Seq({2})} : Take(T)`,
  String.raw`\E p \in {<<Seq({x + 1})>>} \cup {<<Seq({2})>>} : Take(p[1])`,
  String.raw`\E T \in {{s \in Seq(Nat) : s = <<x + 2>>}, Ones} : Take(T) /\ (x' = 1 => PrintT(x))`,
])("%s loses no successor", async (step) => {
  expect(await statesWith(step, "scratch-moves")).toBe(3);
});

test("CHOOSE takes the same element in each pass of a loop", async () => {
  const choice = String.raw`CHOOSE T \in {Seq({j}), Seq({7 - j})} : TRUE`;
  const step = String.raw`\E j \in 3..4 : x' = IF <<3>> \in (${choice}) THEN 1 ELSE 2`;
  expect(await statesWith(step, "scratch")).toBe(2);
});
