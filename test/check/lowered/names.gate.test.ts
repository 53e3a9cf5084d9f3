import { expect, test } from "vitest";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../tla/packed/modules.js";
import { checkForced } from "./both.js";

/* Lowering keeps the results of terms, and computes constants once. Each module has one step where that could show. */

useSmallBatches();

interface Trap {
  readonly definitions?: string;
  readonly initial?: string;
  readonly action?: string;
  readonly invariant?: string;
  readonly config?: string;
}

function checkTrap(trap: Trap) {
  const { definitions = "", initial = "y = 0", action = "y' = y", invariant = "y = y", config = "" } = trap;
  const body = String.raw`VARIABLES x, y
    ${definitions}
    Init == x = 0 /\ ${initial}
    Next == x <= 100 /\ x' = x + 1 /\ IF x = 100 THEN ${action} ELSE y' = y
    Inv == x > 100 => (${invariant})`;
  return checkForced(() => modelOf(body, `INVARIANT Inv CHECK_DEADLOCK FALSE ${config}`));
}

const INSTANCES = String.raw`---- MODULE I ----
  VARIABLE v
  CONSTANT c
  D == {v + i : i \in {c}}
  ====
  J(k) == INSTANCE I WITH v <- y, c <- k
  K == INSTANCE I WITH v <- y + 1, c <- 2`;

test.each<[string, Trap, successors: number]>([
  [
    "a definition in both states",
    { definitions: "D == {i + y : i \\in 1..2}", action: "y' \\in 0..3 /\\ D' \\cap D = {}" },
    2,
  ],
  [
    "a LET after two assignments",
    { action: "LET d == \\E i \\in {1, 2} : y' + 0 = i IN (y' = 1 \\/ y' = 3) /\\ d = TRUE" },
    1,
  ],
  [
    "ENABLED in both states",
    { definitions: "A == y = 2 /\\ y' = 0", action: "y' \\in 0..3 /\\ (ENABLED A)' /\\ ~ENABLED A" },
    1,
  ],
  [
    "ENABLED of a name and of a value",
    { definitions: "E(v) == ENABLED (v = 7)", action: "y' \\in 0..1 /\\ E(y') /\\ \\A v \\in {y'} : ~E(v)" },
    2,
  ],
  ["ENABLED in a loop", { action: "\\E i \\in (y - 40)..40 : ENABLED (y' \\in 1..70 /\\ y' = 2 * i) /\\ y' = i" }, 35],
  ["three instances", { definitions: INSTANCES, action: "y' \\in J(1)!D \\cup J(2)!D \\cup K!D" }, 3],
  [
    "operators with the names of native ones",
    { definitions: "Five(s) == 5 Max(S) == 3", action: "y' \\in Max({y})..Len(<<y>>)", config: "CONSTANT Len <- Five" },
    3,
  ],
  [
    "equal functions from different operators",
    {
      initial: "y = <<1>>",
      action: "y' = Tail(y) \\/ y' = [i \\in DOMAIN y \\ {1} |-> 2] \\/ y' = (2 :> 1) @@ y \\/ y' = Append(y, 1)",
    },
    2,
  ],
])("lowering keeps the successors of %s", async (_, trap, successors) => {
  const { counts, engine } = await checkTrap(trap);
  expect([counts.states, engine.isLowered]).toEqual([101 + successors, true]);
});

const WARNS = "x = 100 => [<<1>> EXCEPT ![2] = 1] = <<1>>";

test.each([`[]<>(${WARNS})`, `<>[][${WARNS}]_x`])("lowering keeps the warning of a constant in %s", async (formula) => {
  const { findings } = byGroup(await checkTrap({ definitions: `P == ${formula}`, config: "PROPERTY P" }));
  expect(findings.map(({ code }) => code)).toContain("update outside domain");
});

test.each(["{y} \\in Chosen", "y = Named[x % 2]"])("lowering notices that %s breaks a SYMMETRY", async (invariant) => {
  const { findings } = byGroup(
    await checkTrap({
      definitions: String.raw`CONSTANTS a, b, P
      Symmetry == Permutations(P)
      Chosen == {s \in SUBSET P : (CHOOSE p \in P : TRUE) \in s}
      Named == [n \in Nat |-> a]`,
      initial: "y \\in P /\\ Cardinality(Chosen) = 2",
      invariant,
      config: "CONSTANTS a = a b = b P = {a, b} SYMMETRY Symmetry",
    }),
  );
  expect(findings.map(({ code }) => code)).toEqual(["symmetry broken"]);
});
