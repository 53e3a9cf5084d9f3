import { expect, test } from "vitest";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../tla/packed/modules.js";
import { CODES, checkForced } from "./both.js";

/* Each module sets its trap 4,000 steps deep, beyond the sample from which shapes are inferred. */

useSmallBatches();

const late = (value: string) => `IF x = 4000 THEN ${value} ELSE y`;

const SECOND = "x >= 0 \\/ (x = 4000 /\\ <<1>>[x] = 1)";

interface Trap {
  readonly countsWitnesses?: boolean;
  readonly initial?: string;
  readonly guard?: string;
  readonly next?: string;
  readonly invariant?: string;
  readonly checksDeadlock?: boolean;
}

test.each<[string, Trap, outcome: string, states: number, isLowered: boolean]>([
  ["a violation", { invariant: "x < 4000" }, "Inv", 4001, true],
  ["a deadlock", { checksDeadlock: true }, "deadlock", 5001, true],
  ["an error in a LET", { next: `LET bad == <<1, 2>>[x] IN ${late("bad")}` }, "key", 4001, true],
  ["an unused error", { next: "LET bad == <<1, 2>>[x] IN IF x = 2 THEN bad ELSE y" }, "", 5001, true],
  ["an error in a second disjunct", { guard: SECOND }, "", 5001, true],
  ["the same with the branches of TLC", { guard: SECOND, countsWitnesses: true }, "key", 4002, false],
  ["a number among strings", { invariant: 'x = 4000 => x \\notin {"a", "b"}' }, "type", 4001, true],
  ["a new shape", { next: late('<<"a", {x % 7}>>') }, "", 5001, true],
  ["a warning", { initial: "<<0>>", next: late("[y EXCEPT ![x] = 1]") }, "update outside domain", 5001, false],
  [
    "the order of subsets",
    {
      initial: "{}",
      next: late("CHOOSE s \\in SUBSET {1, 2, 3} : 3 \\in s \\/ Cardinality(s) = 2"),
      invariant: "y # {1, 2}",
    },
    "",
    5001,
    true,
  ],
  [
    "the order of functions",
    {
      initial: "<<0, 0>>",
      next: late("CHOOSE f \\in [1..2 -> 1..2] \\cup [1..2 -> 0..1] : f[1] # f[2]"),
      invariant: "y \\in {<<0, 0>>, <<0, 1>>}",
    },
    "",
    5001,
    true,
  ],
])("lowering keeps the result of %s", async (_, trap, outcome, states, isLowered) => {
  const { initial = "0", guard = "TRUE", next = "y", invariant = "x >= 0", checksDeadlock = false } = trap;
  const body = `VARIABLES x, y
    Init == x = 0 /\\ y = ${initial}
    Next == x < 5000 /\\ (${guard}) /\\ x' = x + 1 /\\ y' = ${next}
    Inv == ${invariant}`;
  const config = `INVARIANT Inv CHECK_DEADLOCK ${checksDeadlock ? "TRUE" : "FALSE"}`;
  for (const code of CODES) {
    const { claims, faults, findings, counts, engine } = byGroup(
      await checkForced(() => modelOf(body, config, { countsWitnesses: trap.countsWitnesses }), {}, code),
    );
    const staysLowered = isLowered || (code === "interning" && trap.countsWitnesses === true);
    const failed = claims.filter(({ status }) => status === "fails").map(({ name }) => name);
    const found = [...failed, ...faults.map(({ fault }) => fault.kind), ...findings.map(({ code }) => code)];
    expect([found.join(), counts.states, engine.isLowered === true], code).toEqual([outcome, states, staysLowered]);
  }
});
