import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { replay, writeModel } from "./replay.js";

/*
 * The module defines names of the standard modules, has names and strings that look like code, and values that TLC
 * cannot compare. Its first CHOOSE depends on the order in which TLC meets the fields, and the second on model values.
 */
const AWKWARD = String.raw`CONSTANTS P, Data
Records == {[apple |-> 1, zed |-> 2], [apple |-> 2, zed |-> 1]}
VARIABLES zed, seen, mix, apple
Trace == 1
Print == 9
Init == zed = 0 /\ seen = {} /\ mix = 0 /\ apple = CHOOSE r \in Records : TRUE
Next == \E p \in P \ seen :
  /\ seen' = seen \cup {p} /\ zed' = (CHOOSE q \in P \ seen : TRUE) /\ apple' = <<apple, 0 - 1>>
  /\ \/ mix' = [k \in {"IF", "a |-> 1, b", "\"\n====\n(* \\"} |-> p]
     \/ mix' = 3
Few == seen # P \/ Print \notin Data \/ Print > 5`;

test.skipIf(process.platform === "win32")("the printed call reaches the violation, with the values of --const", () => {
  const folder = writeModel(AWKWARD, "CONSTANTS P = {b} Data = {} INIT Init NEXT Next INVARIANT Few", "it's $(>x)");
  const constants = "--const 'P={Any,b,c}' --const Data=Nat --const Print=1+2";
  const { written, replayed } = replay(folder, `check */M.tla --no-deadlock ${constants}`);
  expect([written.status, replayed.status]).toEqual([1, 12]);
  expect(replayed.stdout).toMatch(/Invariant Few is violated.*State 4.*seen = \{b, Any, c\}.* 4 distinct states/s);
  expect(readdirSync(folder).sort()).toEqual(["Find.tla", "it's $(>x)", "states"]);
});
