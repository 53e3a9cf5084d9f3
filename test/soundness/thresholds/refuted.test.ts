import { afterEach, expect, test, vi } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { checkWithBoth } from "../../support/statuses.js";
import { checkOnLocalCluster, modelOf, simulate } from "./checker.js";
import { moduleOf } from "./models.js";

/* Small specs whose verdict depends on code that few specs reach. */

afterEach(() => void vi.unstubAllEnvs());

const COSTLY_STEP = String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == \/ x < 5 /\ x' = x + 1 /\ y' = y
        \/ x = 4 /\ x' = 0 /\ y' = 1
Costly == \A i \in 1..40 : <<i, x', {i, -i}>> # <<0, x, {}>>
Rises == [][Costly /\ x' > x]_x`;

const STALE_LABELS = String.raw`VARIABLE x
Last == 17
Start == x < 3 /\ x' = x + 1
Climb == x \in 3..(Last - 1) /\ x' = x + 1
Spin == x >= Last /\ x' = 2 * Last + 1 - x
Spec == x = 0 /\ [][Start \/ Climb \/ Spin]_x /\ WF_x(Start) /\ WF_x(Climb) /\ WF_x(Spin)
Ends == <>(x = 99)`;

const MANY_ATOMS = String.raw`VARIABLE token
Next == token' = IF token = 16 THEN 2 ELSE token + 1
Spec == token = 2 /\ [][Next]_token /\ WF_token(Next)
Visits == \A station \in 1..17 : []<>(token >= station)`;

const MANY_BRANCHES = String.raw`VARIABLE x
Fan == x = 0 /\ \E k \in 1..1024 : x' = 1 + (k % 2)
Leave == x = 0 /\ x' = 3
Back == x \in 1..2 /\ x' = 0
Spec == x = 0 /\ [][Fan \/ Leave \/ Back]_x /\ WF_x(Fan) /\ WF_x(Leave) /\ WF_x(Back)
Returns == []<>(x = 0)`;

const LARGE_UNION = String.raw`VARIABLE x
Init == x = 0
Next == x' = (CHOOSE f \in [1..2 -> 2..258] \cup [1..2 -> 1..2] \cup [1..2 -> 3..4] : TRUE)[1]
Even == x # 1`;

test.each([
  ["a step property on the scratch heap", "scratch", COSTLY_STEP, "INIT Init NEXT Next PROPERTY Rises"],
  ["fairness after a drop of the values", "archive", STALE_LABELS, "SPECIFICATION Spec PROPERTY Ends"],
  ["the 17th atom", "", MANY_ATOMS, "SPECIFICATION Spec PROPERTY Visits"],
  ["the 1,025th branch, with fairness", "", MANY_BRANCHES, "SPECIFICATION Spec PROPERTY Returns"],
  ["the least element of a large union", "", LARGE_UNION, "INIT Init NEXT Next INVARIANT Even"],
])("%s", async (_, forced, body, config) => {
  vi.stubEnv("EVERYSTEP_FORCE", forced);
  // On a slow machine, the clock would move the search to other code.
  vi.stubEnv("EVERYSTEP_OFF", "lowering");
  if (forced !== "") requireShortcuts([forced === "scratch" ? "scratch heap" : "dropped values"]);
  if (config.startsWith("SPECIFICATION")) requireShortcuts(["step log"]);
  const { claims, engine } = await check(modelOf(moduleOf(body, `${config} CHECK_DEADLOCK FALSE`)), diskIfForced());
  expect([claims.at(-1)?.status, engine]).toEqual(["fails", { name: "generated" }]);
});

test("a cluster keeps all bits of a number", async () => {
  const body = String.raw`VARIABLE x Init == x = 0 Next == \E k \in 0..30 : x' \in {2^k, -(2^k)}`;
  const model = modelOf(moduleOf(body, "INIT Init NEXT Next"));
  expect((await checkOnLocalCluster(() => model, {}, { partitions: 2 })).counts.states).toBe(63);
});

const LOOP_CONDITION = `spec LoopCondition

// The condition is evaluated once, so the loop pays twice.
process Clerk {
  var paid: 0..2 = 0

  start: skip
  for k in 1..2 when paid == 0 {
    pay: paid := paid + 1
  }
}

invariant Once: Clerk.paid <= 1`;

const MOVED_KEY = `spec MovedKey

var slots: 1..2 -> 0..1 = [k in 1..2: 0]

// slot stays slots[1], although the call advances the cursor.
procedure put(var slot: 0..1, var cursor: 1..2) {
  advance: cursor := 2
  store:   slot := 1
}

process Writer {
  var next: 1..2 = 1

  start: put(slots[next], next)
}

invariant FirstIsFree: slots[1] == 0`;

test.each([
  ["the condition of a loop with labels", LOOP_CONDITION],
  ["the key of a `var` argument", MOVED_KEY],
])("%s is evaluated once", async (_, text) => {
  expect((await checkWithBoth(text)).claims.at(-1)?.status).toBe("fails");
});

test.each([
  ["INVARIANT", "x + y < 4", "fails"],
  ["PROPERTY", String.raw`[][\E k \in 1..3000 : k = 1000 * y' /\ k < 3000]_y`, "fails"],
  ["PROPERTY", String.raw`[][\E k \in 1..3000 : k = 1000 * y']_y`, "holds"],
])("with a data file, %s %s %s", async (section, claim, status) => {
  const files = moduleOf(
    String.raw`INSTANCE Json VARIABLES x, y
Init == x = JsonDeserialize("first.json") /\ y = 0
Next == \E k \in 1..3 : y < 3 /\ k = y + 1 /\ y' = k /\ x' = x
Claim == ${claim}`,
    `INIT Init NEXT Next ${section} Claim CHECK_DEADLOCK FALSE`,
  );
  const host = { read: () => "1", write: () => false, environment: () => ({}) };
  const result = await check(modelOf(files, { host }), { engine: "reference", continue: true });
  expect([result.claims.at(-1)?.status, result.counts.states]).toEqual([status, 4]);
});

test.each([
  ["0..2000", "1777"],
  ["SUBSET (1..11)", "{2, 11}"],
  ["[1..7 -> 0..2]", "<<2, 0, 1, 2, 2, 0, 2>>"],
  [String.raw`(1..40) \X (1..50)`, "<<40, 3>>"],
])("a walk finds the only enabled element of %s", async (set, element) => {
  const body = String.raw`VARIABLE x Init == x = 0 Next == \E e \in ${set} : (x = 1 \/ <<e, x>> = <<${element}, 0>>) /\ x' = 1`;
  const model = modelOf(moduleOf(body, "INIT Init NEXT Next"));
  expect(await simulate(model, { runs: 1, steps: 1, engine: "reference" })).toMatchObject({
    status: "no violation found",
    steps: 1,
  });
});
