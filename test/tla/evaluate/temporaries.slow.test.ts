import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { oneOf, seeded } from "../../support/mutations.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { countedSearch, specOf, withoutWork } from "./counted-search.js";

/* The shortcuts that leave out temporary values. `SEED` and `SPECS` set the first seed and the number of modules. */

const FIRST = Number(process.env.SEED ?? 0);
const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => FIRST + at);

afterEach(() => void vi.unstubAllEnvs());

function search(body: string, { off = "", force = "", memoises = true, config = "" }) {
  vi.stubEnv("EVERYSTEP_OFF", off).stubEnv("EVERYSTEP_FORCE", force);
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\nCONSTANT P\n${body}\n====`;
  const files = { "M.tla": text, "M.cfg": `INIT Init NEXT Next CONSTANT P = {p1, p2} ${config}` };
  return countedSearch(specOf(files), memoises);
}

const MODES = [{}, { memoises: false }, { force: "scratch" }, { force: "scratch-moves" }, { force: "early-moves" }];

test.each(MODES)("operands at the edges give TLC's results with %o", ({ force = "", memoises = true }) => {
  vi.stubEnv("EVERYSTEP_FORCE", force);
  const text = readFileSync(new URL("Edges.tla", import.meta.url), "utf8").replace("MODULE Edges", "MODULE M");
  const config = "INIT Init NEXT Next CONSTANT m = m INVARIANTS Strings Lists Sums Fields Joins";
  const { outcomes } = countedSearch(specOf({ "M.tla": text, "M.cfg": config }), memoises);
  expect(outcomes.filter((each) => each === true)).toHaveLength(5 * 81);
});

const stepOf = (expression: string): string => `VARIABLES x, y
Init == x \\in 0..3 /\\ y = {}
Next == y = {} /\\ x' = x /\\ y' = {${expression}}`;

test.each([
  ["joins", String.raw`{q \in (x..40) \X (x..40) : q[1] + q[2] = 7}`],
  ["joins", String.raw`{<<a, b>> \in (x..40) \X (x..40) : a + b = 7}`],
  ["joins", String.raw`{q \in [b: x..40, a: 1..50] : q.a - q.b = 7}`],
  ["joins", String.raw`{q \in [b: 0..300, a: 1..250] : q.a - 9 * q.b = 7}`],
  ["joins", String.raw`{q \in (0..300) \X (1..250) : q[2] - 9 * q[1] = 7}`],
])("%s saves work in %s", (off, expression) => {
  const [quick, plain] = [search(stepOf(expression), {}), search(stepOf(expression), { off })];
  expect(withoutWork(quick)).toEqual(withoutWork(plain));
  expect(quick.faults).toEqual([]);
  expect(quick.work).toBeLessThan(0.75 * plain.work);
});

test.each([
  "q.a - 9 * q.b = 7",
  String.raw`q.a = 7 /\ 6 \div (q.b - 4) < 0`,
  String.raw`q.a = 7 /\ q.c = 1`,
  String.raw`q.a = 7 /\ [a |-> q.b, b |-> q.a] \in {r \in [a: 0..300, b: 0..300] : r.a < r.b}`,
])("a large filter with %s has the same initial states and errors", (condition) => {
  const body = String.raw`VARIABLE x
Init == x \in {q \in [b: 0..300, a: 1..250] : ${condition}}
Next == UNCHANGED x`;
  const expected = withoutWork(search(body, { off: "joins" }));
  for (const force of ["", "scratch"]) expect(withoutWork(search(body, { force }))).toEqual(expected);
});

test("a filter that needs its whole tuple builds it once", () => {
  const body = stepOf(String.raw`{q \in (x..9) \X (x..9) : \A i \in 1..9 : q # <<i, 1>>}`);
  expect(search(body, {}).work).toBe(search(body, { off: "joins" }).work);
});

/** `$N` is a number, `$S` a set, `$J` a filter, `$C` and `$R` its condition, `#` a new name. Some fail or warn. */
const FORMS = {
  N: String.raw`x ; x ; 1 ; 2 ; x + 1 ; 6 \div (x + 1) ; 6 \div x`,
  S: String.raw`0..$N ; {$N, $N} ; 1..x ; {e \in 0..3 : e # x} ; (0..3) \ {$N} ; 0..2 ; {$N} \cup P`,
  C: String.raw`q[1] < q[2] ; q[1] = $N ; q[2] \in $S ; 6 \div q[2] > q[1] ; q[3] = 1 ; q[1] # q[2] /\ $C ; ~($C) ;
    q = <<1, $N>> ; Sum(q[2]) > 1 ; \E # \in $S : # = q[1] \/ $C ; LET # == q[2] IN # # $N ; q[1]' = x ;
    ENABLED (x' = q[1] /\ x' = q[2]) ; (CHOOSE # \in P : TRUE) = q[1] ; [<<1>> EXCEPT ![q[1]] = 2][1] = 2`,
  R: String.raw`q.a < q.b ; q.b = $N ; 6 \div q.b > q.a ; q.c = 1 ; q[1] = 1 ; q.a # q.b /\ $R ; Sum(q.b) > 1 ;
    q = [a |-> 1, b |-> $N] ; q.a' = x ; ENABLED (x' = q.a /\ x' = q.b) ; (CHOOSE # \in P : TRUE) = q.a`,
  J: String.raw`{q \in $S \X $S : $C} ; {q \in $S \X $S \X $S : $C} ; {q \in Pairs($S) : $C} ; Deep(x, $S) ;
    {<<a, b>> \in $S \X $S : LET q == <<a, b>> IN $C} ; {<<a, b>> \in $S \X $S \X $S : a = b} ;
    {q \in Nat \X $S : $C} \cap ((0..2) \X (0..2)) ; {r \in $J \X $S : r[1][2] = r[2]} ;
    {r \in (SUBSET $S) \X $S : r[2] \in r[1]} ; {q \in [b: $S, a: $S] : $R} ; {q \in [a: $S, b: 0..2] : $R} ;
    {<<a, b>> \in [a: $S, b: $S] : a = b} ; {q \in [a: Nat, b: $S] : $R} \cap [a: 0..2, b: 0..2]`,
};

const DEFINITIONS = String.raw`Pairs(S) == S \X S
Perms == Permutations(P)
RECURSIVE Sum(_), Deep(_, _)
Sum(n) == IF n <= 0 THEN 0 ELSE n + Sum(n - 1)
Deep(n, S) == {q \in S \X (0..n) : n = 0 \/ (Cardinality(Deep(n - 1, S)) > q[2] /\ q[1] # q[2])}`;

function randomModule(seed: number): string {
  const random = seeded(seed);
  let names = 0;
  const fill = (form: string): string =>
    form
      .replace(/#(?= \\in| ==| = q)|(?<=IN )#/g, `v${names++}`)
      .replace(/\$([A-Z])/g, (_, inner: keyof typeof FORMS) => `(${fill(oneOf(random, FORMS[inner].split(/ ;\s+/)))})`);
  const steps = Array.from({ length: 4 }, (_, at) => `\\/ y' = <<${at}, ${fill("$J")}>>`);
  return `VARIABLES x, y\n${DEFINITIONS}
Init == x \\in 0..3 /\\ y = <<>>
Next == y = <<>> /\\ x' = x /\\ (\n  ${steps.join("\n  ")})`;
}

test.each(SEEDS)("no value, error or warning depends on the shortcuts with seed %i", (seed) => {
  const body = randomModule(seed);
  const config = seed % 4 === 0 ? "SYMMETRY Perms" : "";
  const expected = withoutWork(search(body, { off: "joins", config, memoises: false }));
  for (const mode of MODES) expect(withoutWork(search(body, { ...mode, config })), body).toEqual(expected);
});

/** `Waste` builds 32 KB, and is 20. The main heap is large from about the 500th state on. */
const wasteful = (step: string): string => String.raw`VARIABLES x, y
Wide == [i \in 1..400 |-> 0]
Waste(n) == Cardinality({[Wide EXCEPT ![i] = n + 1] : i \in 1..20})
Init == x = 0 /\ y = 0
Next == x < 900 /\ x' = x + 1 /\ ${step}`;

test.each([
  ["builds as much in each state", "y' = Waste(x)"],
  ["fails later", String.raw`y' = Waste(x) \div (800 - x)`],
  ["draws later", "y' = Waste(x) + IF x > 700 THEN RandomElement({1}) ELSE 0"],
  ["orders infinite sets later", "y' = Waste(x) + IF x > 700 THEN Len(<<{Nat, Int}>>) ELSE 0"],
  [
    "is interrupted between its successors",
    String.raw`\E k \in 1..2 : y' = k + Waste(x) /\ (x = 700 /\ k = 2 => \A a, b \in 1..1500 : a + b + y > 0)`,
  ],
])("an action that %s has the same steps if it moves early", (_, step) => {
  const expected = withoutWork(search(wasteful(step), { off: "early-moves" }));
  requireShortcuts(["scratch heap"]);
  expect(withoutWork(search(wasteful(step), {}))).toEqual(expected);
});

test("an action returns to the main heap if its memo saves much", () => {
  const body = wasteful(String.raw`y' = Waste(x) + Cardinality({j \in 1..20000 : j ^ 1 < y - y})`);
  const plain = search(body, { off: "early-moves" });
  requireShortcuts(["scratch heap"]);
  const moved = search(body, {});
  expect(withoutWork(moved)).toEqual(withoutWork(plain));
  expect(moved.powers).toBeLessThan(plain.powers + 200_000);
});
