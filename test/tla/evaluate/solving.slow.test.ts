import { afterEach, describe, expect, test, vi } from "vitest";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { countedSearch, specOf, withoutWork } from "./counted-search.js";

/* Early tests of `Init`, and code that instances share. `SEED` and `SPECS` set the first seed and the modules. */

const FIRST = Number(process.env.SEED ?? 0);
const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 30) }, (_, at) => FIRST + at);

afterEach(() => void vi.unstubAllEnvs());

function search(body: string, { off = "", force = "", memoises = true, config = "" } = {}) {
  vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\nCONSTANT P\n${body}\n====`;
  const files = { "M.tla": text, "M.cfg": `INIT Init NEXT Next CONSTANT P = {p1, p2} ${config}` };
  return countedSearch(specOf(files), memoises);
}

describe("early tests", () => {
  const moduleOf = (init: string, before = ""): string =>
    `VARIABLES a, b, c\n${before}\nInit == ${init}\nNext == FALSE /\\ UNCHANGED <<a, b, c>>`;
  const SEATS = String.raw`a \in [1..5 -> 1..5] /\ b \in [1..5 -> 1..5] /\ c \in [1..5 -> 1..5]`;
  const [A, B, C] = ["a[i] = 6 - i", "b[i] = i", "c[i] = 3"].map((each) => String.raw`(\A i \in 1..5 : ${each})`);

  test.each([
    ["in their order", [SEATS, A, B, C].join(" /\\ "), ""],
    ["in reverse", [SEATS, C, B, A].join(" /\\ "), ""],
    ["in definitions", "TypeOK /\\ Inv", `TypeOK == ${SEATS}\nInv == ${[B, A, C].join(" /\\ ")}`],
    ["under LET and \\E", `LET n == 1 IN \\E k \\in {n} : ${[SEATS, A, C, B].join(" /\\ ")}`, ""],
  ])("find one state among 3,125³ candidates, with conditions %s", (_, init, before) => {
    for (const force of ["", "scratch"]) {
      const { outcomes, work } = search(moduleOf(init, before), { force });
      expect(outcomes).toEqual(["<<5, 4, 3, 2, 1>> <<1, 2, 3, 4, 5>> <<3, 3, 3, 3, 3>>"]);
      expect(work).toBeLessThan(5_000_000);
    }
  });

  const SETS = String.raw`a \in 1..60 /\ b \in 1..30 /\ c \in 1..3`;

  function expectAsInOrder(init: string, force = "") {
    const [early, plain] = [search(moduleOf(init), { force }), search(moduleOf(init), { off: "early-tests" })];
    expect(withoutWork(early), init).toEqual(withoutWork(plain));
    return early;
  }

  test.each([
    ["an error that a later condition guards", String.raw`a + c # 50 + c /\ 1 \div (a - 50) # 7`, 0],
    ["an error in a skipped condition", String.raw`1 \div (a + c - 62) # 7 /\ a = 1`, 1],
    ["an error after a false condition", String.raw`a > 55 /\ 1 \div (b + c - 33) # 7 /\ a = 1`, 1],
    ["an error in an earlier test", String.raw`c > 0 /\ 1 \div (a - 58) # 7 /\ a = 1`, 1],
    ["a warning that is not reached", String.raw`a + c < 9 /\ [[i \in 1..9 |-> 0] EXCEPT ![a] = 1] # <<>>`, 0],
    ["a test that only small values can afford", String.raw`a + c < 9 /\ \A s \in SUBSET (1..a) : 0 \notin s`, 0],
  ])("keep the outcome of %s", (_, conditions, faults) => {
    for (const force of ["", "scratch"]) {
      const found = expectAsInOrder(`${SETS} /\\ ${conditions}`, force);
      expect([found.faults.length, found.warnings.length]).toEqual([faults, 0]);
    }
  });

  test("keep an error in a set that depends on a variable", () => {
    const init = String.raw`a \in 1..60 /\ b \in 1..30 /\ c \in {1 \div (a - 59)} /\ a = 1`;
    expect(expectAsInOrder(init).faults).toHaveLength(1);
  });

  test("can apply a recursive constant function", () => {
    const before = String.raw`f[n \in Nat] == IF n = 0 THEN 0 ELSE f[n - 1] + 1`;
    const text = moduleOf(String.raw`${SETS} /\ f[a] = 59 /\ b + c = 2`, before);
    for (const force of ["", "scratch", "scratch-moves"]) expect(search(text, { force }).outcomes).toEqual(["59 1 1"]);
  });

  test("do not finish a huge constant that no state reaches", () => {
    const before = String.raw`Huge == Cardinality({s \in SUBSET (1..28) : Cardinality(s) = 1})`;
    const init = String.raw`a \in 1..1300 /\ b \in a..1 /\ c = 1 /\ (a > 1 => a < Huge)`;
    expect(search(moduleOf(init, before)).outcomes).toEqual(["1 1 1"]);
  });

  test("evaluate a constant that costs more than one test", () => {
    const before = String.raw`Falling == {f \in [1..5 -> 1..5] : \A i, j \in 1..5 : i < j => f[i] > f[j]}
Only == CHOOSE f \in Falling : \A n \in 1..50000 : n + f[1] > 1`;
    const { outcomes } = search(moduleOf([SEATS, "a = Only", B, C].join(" /\\ "), before));
    expect(outcomes).toEqual(["<<5, 4, 3, 2, 1>> <<1, 2, 3, 4, 5>> <<3, 3, 3, 3, 3>>"]);
  });

  function randomInit(random: Random): string {
    const name = (known: readonly string[]): string => oneOf(random, known);
    const condition = (known: readonly string[]): string => {
      const [x, y, n] = [name(known), name(known), 20 + random(25)];
      return oneOf(random, [
        `${x} % ${2 + random(9)} = 1`,
        `${x} % ${2 + random(9)} = 0`,
        `${x} + ${y} # ${n}`,
        `(${x} < 9 \\/ 1 \\div (${y} - ${n}) # 7)`,
        `1 \\div (${x} + ${y} - ${n + 30}) # 7`,
        `[[i \\in 1..${n} |-> 0] EXCEPT ![${x}] = 1] # <<>>`,
      ]);
    };
    const some = (most: number, ...known: string[]) => Array.from({ length: random(most) }, () => condition(known));
    const last = oneOf(random, [
      "c \\in 1..3",
      "c \\in 1..(1 + (a % 3))",
      "(c = 1 \\/ c = b)",
      "(a < 38 => c = 1) /\\ c \\in 1..2",
    ]);
    const conjuncts = ["a \\in 1..40", "b \\in 1..40", ...some(2, "a", "b"), last, ...some(7, "a", "a", "b", "c")];
    return conjuncts.join(" /\\ ");
  }

  test.each(SEEDS)("keep the states, errors and warnings of random module %i", (seed) => {
    expectAsInOrder(randomInit(seeded(seed)), oneOf(seeded(seed), ["", "scratch", "scratch-moves"]));
  });
});

describe("shared code", () => {
  const moduleOf = (body: string, states = 6): string => String.raw`VARIABLES x, y
Init == x = 0 /\ y = {}
Step(i, j, p) == LET k == i + j IN ${body}
Next == \/ \E i \in 1..20 : \E j \in 1..13, p \in P : Step(i, j, p)
        \/ \E i \in 1..2 : \E j \in 1..i : x < ${states} /\ x' = x + j /\ y' = {}`;

  test.each([
    ["disabled instances", String.raw`x = 7 * k /\ UNCHANGED <<x, y>>`],
    ["a first guard that some share", String.raw`x + 1 = j /\ i = 3 /\ UNCHANGED <<x, y>>`],
    ["an error in the first guard", String.raw`(x > 0 \/ 1 \div (x - j) = 7) /\ k = 0 /\ UNCHANGED <<x, y>>`],
    ["enabled instances", String.raw`x' = x /\ y = {} /\ x = 2 /\ y' \in {{k % 2}, {-1}}`],
    ["an error after a successor", String.raw`x = i /\ x' = x /\ \E d \in 1..3 : y' = {1 \div (j - d)}`],
    ["a warning", String.raw`x = k /\ x' = [<<x>> EXCEPT ![j] = 0][1] /\ y' = y`],
    ["an infinite set", String.raw`x \in {n \in Nat : n = k} /\ x' = [n \in Nat |-> i][x] /\ y' = y`],
    ["an asymmetry", String.raw`x = k /\ p = (CHOOSE q \in P : TRUE) /\ UNCHANGED <<x, y>>`],
    ["sets that depend on the instance", String.raw`\E d \in 2..i : x = d + j /\ j = 1 /\ x' = 0 /\ y' = {}`],
  ])("has the branches of separate code with %s", (_, body) => {
    requireShortcuts(["shared actions"]);
    const text = `${moduleOf(body)}\nSym == Permutations(P)`;
    const config = "SYMMETRY Sym";
    const separate = withoutWork(search(text, { off: "shared-actions", config }));
    for (const mode of [{}, { memoises: false }, { force: "scratch-moves" }])
      expect(withoutWork(search(text, { ...mode, config }))).toEqual(separate);
  });

  test("gives way to code that keeps a costly constant", () => {
    const text = moduleOf(String.raw`(\A n \in 1..1200 : n # -k) /\ x = -(k ^ 1) /\ UNCHANGED <<x, y>>`, 20);
    expect(search(text).powers).toBeLessThanOrEqual(2 * 520);
  });
});
