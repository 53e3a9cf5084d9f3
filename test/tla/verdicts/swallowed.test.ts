import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckOptions, check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";

const { raw } = String;

async function remarksOn(next: string, options: CheckOptions = {}, config = "CHECK_DEADLOCK FALSE") {
  const text = raw`---- MODULE M ----
EXTENDS Integers
VARIABLES todo, n
Init == todo = {1, 2} /\ n = 0
Start(i) == todo' = todo \ {i} /\ n' = n
Tick == n < 2 /\ n' = n + 1 /\ todo' = todo
Next ==
${next}
Claim == n < 5000
====`;
  const file = { name: "M.cfg", text: `INIT Init NEXT Next INVARIANT Claim ${config}` };
  const result = await check(present(compileTla(text, { name: "M.tla", config: file }).model), options);
  return byGroup(result).general;
}

const SWALLOWED = raw`\E i \in todo : Start(i) \/ Tick`;

describe.each([undefined, "reference"] as const)("with the engine %s", (engine) => {
  it.each([
    [SWALLOWED, raw`(\E i \in todo : Start(i)) \/ …`],
    [raw`\E i \in todo : (Start(i)) \lor (Tick)`, raw`(\E i \in todo : (Start(i))) \/ …`],
    [`\\/ \\E i \\in todo : Start(i)\n \\/ Tick`, raw`(\E i \in todo : Start(i)) \/ …`],
    [`\\E i \\in todo : /\\ i > 0\n                /\\ Start(i)\n\\/ Tick`, raw`/\ Start(i)) \/ …`],
    [`\\E i \\in todo : \\/ Start(i)\n                \\/ Start(1)\n\\/ Tick`, raw`\/ Start(1)) \/ …`],
    [raw`\E i \in todo : LET j == i IN Start(j) \/ Tick`, raw`IN Start(j)) \/ …`],
    [raw`\E i \in todo : Start(i) \/ \E j \in {1} : Start(i + j) \/ Tick`, raw`: Start(i + j)) \/ …`],
    [raw`\E j \in {1}, i \in todo : Start(i) \/ Tick`, "`{1}` or `todo` is empty"],
    [raw`\E j \in {1, 2} : (\E i \in todo \cap {j} : Start(i) \/ (n = j /\ n' = 0 /\ todo' = todo)) \/ Tick`, "{j}"],
    [raw`LET A(S) == \E i \in S : Start(i) \/ Tick IN IF n < 9 THEN n >= 0 /\ A(todo) ELSE FALSE`, "`S` is empty"],
    [raw`\E i \in {} : Start(i) \/ Tick`, "`{}` is empty"],
    [raw`\E i \in todo : Start(i) \/ Tick \/ Start(3 - i)`, "move it before"],
    [raw`\E i \in {n} \ {4000} : (n' = i + 1 /\ todo' = todo) \/ (n > 9 /\ n' = 0 /\ todo' = todo)`, "4000"],
  ])("doubts %s", async (next, advice) => {
    const doubt = { code: "swallowed disjunct", level: "doubt", claims: ["Claim"] };
    expect(await remarksOn(next, { engine })).toMatchObject([{ ...doubt, message: expect.stringContaining(advice) }]);
  });
});

it.each([
  raw`\E i \in todo : Start(i) \/ (todo # {} /\ Tick)`,
  raw`\E i \in todo : Start(i) \/ UNCHANGED <<todo, n>>`,
  raw`Tick \/ ${SWALLOWED}`,
])("only notes %s, which loses no step", async (next) => {
  expect(await remarksOn(next)).toMatchObject([{ code: "disjunct may be swallowed", level: "note" }]);
});

it("shows it once beside the deadlock that it causes", async () => {
  const long = SWALLOWED.replace("Tick", raw`(n < 50 /\ n' = n + 1 /\ todo' = todo)`);
  expect(await remarksOn(long, {}, "")).toMatchObject([{ level: "doubt" }]);
});

it("only notes it after a cut-off", async () => {
  expect(await remarksOn(SWALLOWED, { maxStates: 2 })).toMatchObject([{ level: "note" }]);
});

it.each([
  raw`(\E i \in todo : Start(i)) \/ Tick`,
  raw`\E i \in todo : (Start(i) \/ Tick)`,
  `\\/ \\E i \\in todo : Start(i)\n\\/ Tick`,
  `\\E i \\in todo : \\/ Start(i)\n                \\/ Tick`,
  `\\E i \\in todo : /\\ todo' = todo \\ {i}\n                /\\ n' = 1 \\/ n' = 2`,
  raw`\E i \in {1, 2} : Start(i) \/ Tick`,
  raw`\E i \in todo \cup {3} : Start(i) \/ Tick`,
  raw`\E i \in todo : Start(i) \/ (i = 1 /\ Tick)`,
  raw`\E i \in todo : LET T == i = 1 /\ Tick IN Start(i) \/ T`,
  raw`todo # {} /\ ${SWALLOWED}`,
  raw`(\E i \in todo : i = 1 \/ n = 0) /\ Start(1)`,
])("says nothing about %s", async (next) => {
  expect(await remarksOn(next)).toEqual([]);
});
